import Basics
import Engine
import KubeAPI
import Kubelet

// The files from which kubelets run static pods.
extension Triage {
  /// A kubelet asks for a refused mirror pod again every minute.
  private static let mostSearchedRecords: Int = 2_000

  var manifestTroubles: [Trouble] {
    world.nodes.sortedKeys.flatMap { manifestTroubles(on: world.hosts[$0]) }
  }

  package func manifestTroubles(on host: Host) -> [Trouble] {
    guard world.process(.kubelet, on: host.id)?.isRunning == true else { return [] }
    let manifests = world.nodes[host.id]?.manifests ?? []
    return manifests.compactMap { refusal(of: $0, on: host) ?? missingMirror(of: $0, on: host) }
  }

  /// Nil also if a component is down for lack of this file, because that is one trouble.
  private func refusal(of manifest: StaticManifest, on host: Host) -> Trouble? {
    guard let error = manifest.refusal else { return nil }
    let isComponents = host.processes.contains {
      ProcessDiagnosis(world).misconfiguration(of: world.processes[$0])?.problem
        == .manifestRefused(path: manifest.path, error: error)
    }
    return isComponents ? nil : .refusedManifest(node: host.name, path: manifest.path, error: error)
  }

  private func missingMirror(of manifest: StaticManifest, on host: Host) -> Trouble? {
    guard manifest.component == nil, let key = manifest.mirrorKey(on: host.name),
      world.object(.pod, key) == nil
    else { return nil }
    let refusals = world.trace.newest(1, scanning: Self.mostSearchedRecords) {
      $0.record.note.subject?.key == key && $0.record.note.mirrorRefusal != nil
    }
    return refusals.first?.record.note.mirrorRefusal.map { .refusedMirror(key, error: $0) }
  }
}

extension Note {
  fileprivate var mirrorRefusal: String? {
    if case .failsToMirror(let error)? = decision { error } else { nil }
  }
}
