import Engine
import KubeAPI
import MVCC

/// Finds configuration that a workload has missed. Environment variables and subPath mounts are read
/// once, when a container starts.
struct StaleConfiguration {
  private let world: World

  init(_ world: World) { self.world = world }

  func reading(ofConfigurationOf workload: ObjectReference) -> Reading {
    guard let pod = Readings(world).runningPod(of: workload) else { return .absent }
    let sources = pod.sourcesReadOnce
    guard !sources.isEmpty, let started = revision(of: pod.reference) else { return .absent }
    // A pod's status is written when a container starts, so a later change has certainly been missed.
    for (source, way) in sources where revision(of: source) ?? 0 > started {
      let old = world.revisions(of: source).last { $0.revision <= started }?.object?.json()["data"]
      guard old != world.object(source.kind, source.key)?.json()["data"] else { continue }
      return .fails(
        "\(source.phrase) was changed after the pods of \(workload.phrase) started, and \(way) never updated",
        urgency: .staleConfiguration)
    }
    return .works
  }

  /// The ConfigMaps and Secrets that a workload's containers read only when they start.
  func sources(of workload: ObjectReference) -> [ObjectReference] {
    Readings(world).runningPod(of: workload)?.sourcesReadOnce.map(\.source) ?? []
  }

  private func revision(of object: ObjectReference) -> Int64? {
    world.store?.get(Key(World.storageKey(of: object)))?.modRevision
  }
}

extension Pod {
  fileprivate var sourcesReadOnce: [(source: ObjectReference, way: String)] {
    guard let spec = boxed.json()["spec"] else { return [] }
    var found: [(source: ObjectReference, way: String)] = []
    func add(_ kind: ResourceKind, _ name: JSONValue?, _ way: String) {
      guard let name = name?.stringValue else { return }
      found.append((ObjectReference(kind, ObjectKey(namespace: key.namespace, name: name)), way))
    }
    let variables = "environment variables are"
    let mount = "a subPath mount is"
    for container in spec.items("containers") {
      for source in container.items("env").compactMap({ $0["valueFrom"] })
        + container.items("envFrom")
      {
        add(.configMap, (source["configMapKeyRef"] ?? source["configMapRef"])?["name"], variables)
        add(.secret, (source["secretKeyRef"] ?? source["secretRef"])?["name"], variables)
      }
      for used in container.items("volumeMounts") where !used.string("subPath").isEmpty {
        let volume = spec.items("volumes").first { $0["name"] == used["name"] }
        add(.configMap, volume?["configMap"]?["name"], mount)
        add(.secret, volume?["secret"]?["secretName"], mount)
      }
    }
    return found
  }
}
