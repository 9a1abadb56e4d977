import Engine
import Story

/// What a scene has cost on a cluster with one etcd topology.
package struct SceneEnding: Sendable, Equatable {
  package let topology: ClusterSpec.EtcdTopology
  package let chart: Chart

  package init(topology: ClusterSpec.EtcdTopology, chart: Chart) {
    self.topology = topology
    self.chart = chart
  }
}
