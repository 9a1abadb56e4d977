import Engine
import KubeAPI

extension ClusterView {
  /// The cloud's load balancers, each with the name of its Service.
  package var cloudBalancers: [(service: String, address: String)] {
    world.cloud.loadBalancers.map { ($0.1.service.name, $0.1.ip) }
  }

  /// The number of PersistentVolumes that are disks in the cloud.
  package var cloudDiskCount: Int {
    world.objects(.persistentVolume).count {
      $0.view(as: PersistentVolume.self)?.csi?.driver == CloudDriver.name
    }
  }
}
