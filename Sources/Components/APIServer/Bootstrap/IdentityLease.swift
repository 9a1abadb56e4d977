import Basics
import KubeAPI

/// The Lease in kube-system by which a server shows that it exists. Nobody competes for it.
struct IdentityLease: Sendable {
  /// What the server last heard about its Lease.
  enum Knowledge: Sendable {
    case unknown
    case absent
    case stored(APIObject)
  }

  var knowledge: Knowledge = .unknown
  var isAsking: Bool = false
  /// When the server next looks for the Leases of servers that are gone.
  var nextCollection: Tick = .zero

  /// The values are from controlplane/apiserver/server.go.
  static let seconds: Int32 = 3600
  static let collectionInterval: Span = .hours(1)
  static let namespace: String = "kube-system"
  static let label: String = "apiserver.kubernetes.io/identity"
  static let component: String = "kube-apiserver"
  /// The pause between the requests of one renewal, if it takes several.
  static let retry: Span = .milliseconds(200)

  /// The name is a hash of the host's name, so it stays the same across restarts.
  static func name(on host: String) -> String {
    var message: [UInt8] = []
    for text in [host, component] {
      let length = UInt16(clamping: text.utf8.count)
      message += [UInt8(length >> 8), UInt8(length & 0xFF)]
      message += text.utf8
    }
    return "apiserver-" + base32(SHA256.hash(message).prefix(16))
  }

  /// In lower case, and without padding.
  private static func base32(_ bytes: ArraySlice<UInt8>) -> String {
    let alphabet = Array("abcdefghijklmnopqrstuvwxyz234567")
    let padded = bytes.map { Int($0) } + [0]
    var text = ""
    for bit in stride(from: 0, to: bytes.count * 8, by: 5) {
      let high = padded[bit / 8] << 8
      let pair = high | padded[bit / 8 + 1]
      let shift = 11 - bit % 8
      text.append(alphabet[(pair >> shift) % alphabet.count])
    }
    return text
  }
}

extension APIServer {
  /// Reads, creates or renews the Lease, whichever is next.
  mutating func renewIdentity(_ time: HostTime, into effects: inout Effects) {
    guard let instance = configuration.instance, !identity.isAsking else { return }
    var request: APIRequest
    switch identity.knowledge {
    case .unknown:
      request = Self.leaseRequest(.get, IdentityLease.name(on: configuration.name))
    case .absent:
      let lease = newIdentityLease(of: instance, at: time.wall)
      request = Self.leaseRequest(.create, lease.metadata.name)
      request.body = .object(lease.boxed)
    case .stored(let object):
      guard var lease = object.lease else { return }
      lease.spec.leaseDurationSeconds = IdentityLease.seconds
      lease.spec.renewTime = time.wall
      request = Self.leaseRequest(.update, lease.metadata.name)
      request.body = .object(lease.boxed)
    }
    identity.isAsking = true
    own(.identityLease, request, time, into: &effects)
  }

  mutating func identityAnswered(
    _ verb: APIRequest.Verb, _ response: APIResponse, into effects: inout Effects
  ) {
    identity.isAsking = false
    var needsAnotherRequest = false
    switch response {
    case .object(let object):
      identity.knowledge = .stored(object)
      needsAnotherRequest = verb == .get
    case .status(let status) where status.reason == .notFound:
      identity.knowledge = .absent
      needsAnotherRequest = verb != .create
    case .status(let status) where status.reason == .conflict:
      identity.knowledge = .unknown
      needsAnotherRequest = true
    default: identity.knowledge = .unknown
    }
    if needsAnotherRequest {
      effects.arm(TimerID(tag: TimerTag.identity), after: IdentityLease.retry)
    }
  }

  /// Deletes the other servers' Leases that have expired.
  mutating func collectIdentities(_ time: HostTime, into effects: inout Effects) {
    guard time.monotonic >= identity.nextCollection else { return }
    identity.nextCollection = time.monotonic + IdentityLease.collectionInterval
    let ownName = IdentityLease.name(on: configuration.name)
    for (_, object) in cache(.lease).objects where object.key.namespace == IdentityLease.namespace {
      guard let lease = object.lease, lease.metadata.name != ownName,
        lease.metadata.labels[IdentityLease.label] == IdentityLease.component
      else { continue }
      let duration = Span.seconds(Int(lease.spec.leaseDurationSeconds ?? 0))
      if let renewed = lease.spec.renewTime, renewed + duration >= time.wall { continue }
      var request = Self.leaseRequest(.delete, lease.metadata.name)
      request.options.preconditionResourceVersion = object.resourceVersion
      own(.expiredLease, request, time, into: &effects)
    }
  }

  private func newIdentityLease(of instance: UID, at time: Timestamp) -> Lease {
    let name = IdentityLease.name(on: configuration.name)
    var lease = Lease(name: name, namespace: IdentityLease.namespace)
    lease.metadata.labels[IdentityLease.label] = IdentityLease.component
    lease.metadata.labels["kubernetes.io/hostname"] = configuration.name
    lease.spec.holderIdentity = name + "_" + instance.text
    lease.spec.leaseDurationSeconds = IdentityLease.seconds
    lease.spec.renewTime = time
    return lease
  }

  private static func leaseRequest(_ verb: APIRequest.Verb, _ name: String) -> APIRequest {
    APIRequest(verb, .lease, namespace: IdentityLease.namespace, name: name)
  }
}
