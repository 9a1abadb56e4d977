import Engine
import Story

/// What a scene has cost on a cluster with one etcd topology.
package struct SceneEnding: Sendable {
  package let topology: ClusterSpec.EtcdTopology
  package let ending: Ending

  package init(topology: ClusterSpec.EtcdTopology, ending: Ending) {
    self.topology = topology
    self.ending = ending
  }
}
