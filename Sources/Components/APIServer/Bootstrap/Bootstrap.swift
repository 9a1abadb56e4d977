import Basics
import KubeAPI

/// The purpose of a request that the server sends to itself through its loopback client.
enum OwnTask: Sendable, Equatable {
  case defaultObject
  case namespace(String)
  case kubernetesService
  case kubernetesSlice
  case identityLease
  case expiredLease
  case tokenUse
  case finalizeDefinition(String)
}

/// Creates the system namespaces and the `kubernetes` Service if they are missing. Pods find the
/// API servers through that Service.
extension APIServer {
  static let systemNamespaces = ["kube-system", "kube-public", "kube-node-lease", "default"]

  /// The post-start hooks wait for etcd. The one that checks the Services' addresses stands for all.
  public var hasRunStartupHooks: Bool { isReady || cache(.service).isReady }

  mutating func bootstrap(_ time: HostTime, into effects: inout Effects) {
    ensureNamespaces(time, into: &effects)
    policy.uncheckedDefaults = DefaultPolicy.kinds
    ensureDefaults(time, into: &effects)
    reconcileMasters(time, into: &effects)
    becomeReady(into: &effects)
  }

  mutating func ensureNamespaces(_ time: HostTime, into effects: inout Effects) {
    for name in Self.systemNamespaces where cache(.namespace).get(ObjectKey(name: name)) == nil {
      var request = APIRequest(.create, .namespace, name: name)
      request.body = .object(Namespace(name: name).boxed)
      own(.namespace(name), request, time, into: &effects)
    }
  }

  /// Sends a loopback request, which is handled like a client's request.
  mutating func own(
    _ task: OwnTask, _ request: APIRequest, _ time: HostTime, into effects: inout Effects
  ) {
    var request = request
    request.user = Self.loopbackUser
    let cause = effects.cause
    let id = begin(.own(task), request, time, into: &effects)
    route(id, time, into: &effects)
    effects.because(cause)
  }

  /// Marks the server ready once the system namespaces are in its watch cache.
  mutating func becomeReady(into effects: inout Effects) {
    guard !isReady else { return }
    isReady = Self.systemNamespaces.allSatisfy {
      cache(.namespace).get(ObjectKey(name: $0)) != nil
    }
    if isReady {
      effects.note(.lifecycle, nil, .process("kube-apiserver", host: configuration.name, .ready))
    }
  }
}
