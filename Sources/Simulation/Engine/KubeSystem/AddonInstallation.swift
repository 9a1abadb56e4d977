import Basics
import ControllerRuntime
import KubeAPI
import KubeProxy
import MVCC
import SimulationKernel

/// The progress of the last phases of `kubeadm init`.
struct AddonInstallation: Sendable {
  /// After this many attempts, kubeadm slows down and stops waiting for the masters.
  static let attemptLimit: Int = 240

  var attempts: Int = 0
  var isActive: Bool = false

  var isExpectedSoon: Bool { isActive && attempts < Self.attemptLimit }
}

// kubeadm creates whatever is missing, so a lost or refused request is sent again.
extension World {
  mutating func beginAddonInstallation() {
    guard spec.hasKubeSystem, !spec.isBare, !processes.apiServers.isEmpty, !addons.isActive else {
      return
    }
    addons = AddonInstallation(attempts: 0, isActive: true)
    schedule(.control(.installAddons), to: processes.user, at: now + .seconds(10), cause: .none)
  }

  /// A snapshot without a trace of kubeadm comes from another kind of cluster, and would be of no
  /// use here without the add-ons. In any other, what is missing stays missing.
  mutating func installAddons(ifForeign snapshot: MVCC.Store) {
    let settings = KubeadmManifests.configuration.filter { $0.key.name == "kubeadm-config" }
    let isFromKubeadm = (settings + KubeadmManifests.addons).contains { object in
      let key = Key(Self.storageKey(of: object.reference))
      return (try? snapshot.range(RangeRequest(prefix: key, serializable: true)))?.kvs.isEmpty
        == false
    }
    if !isFromKubeadm { beginAddonInstallation() }
  }

  mutating func installAddons() {
    func absent(_ objects: [APIObject]) -> [APIObject] {
      objects.filter { object($0.kind, $0.key) == nil }
    }
    let configuration: [APIObject] = absent(
      KubeadmManifests.configuration.filter { spec.hasCloud || $0.kind != .storageClass }.map {
        $0.kind == .storageClass ? spec.like?.storageClass(from: $0) ?? $0 : $0
      })
    let workloads: [APIObject] = absent(KubeadmManifests.addons)
    guard !configuration.isEmpty || !workloads.isEmpty else {
      addons.isActive = false
      hangUp(processes.user)
      return
    }
    let isServing: Bool = loadBalancer.backends.contains {
      $0.isUp && isAPIServerReady(on: hosts[processes[$0.server].host].name)
    }
    if isServing {
      create(configuration)
      if !addons.isExpectedSoon || configuration.isEmpty && mastersTakePods { create(workloads) }
    }
    addons.attempts += 1
    let wait: Span = addons.isExpectedSoon ? .milliseconds(500) : .seconds(10)
    schedule(.control(.installAddons), to: processes.user, at: now + wait, cause: .none)
  }

  /// In a real cluster CoreDNS starts before any worker joins. Here all machines boot at once, so
  /// the installation waits for one ready master per replica, to keep CoreDNS off the workers.
  private var mastersTakePods: Bool {
    let powered: [Host] = masterHosts.map { hosts[$0] }.filter(\.isPowered)
    let open: Int = powered.count { host in
      guard let node: Node = object(.node, ObjectKey(name: host.name))?.node else { return false }
      return node.isReady
        && !node.spec.taints.contains { $0.key.hasPrefix("node.") }
    }
    return open >= min(2, powered.count)
  }

  /// The request IDs are outside the user's range, so the responses are dropped.
  private mutating func create(_ objects: [APIObject]) {
    for (index, object) in objects.enumerated() {
      var request: APIRequest = APIRequest(
        .create, object.kind, namespace: object.key.namespace, name: object.key.name)
      request.user = "kubeadm"
      request.body = .object(self[systemOf: 0].expanded(object))
      let id: RequestID = 1 << 60 | events << 8 | UInt64(index)
      sendToServer(processes.user, .apiRequest(0, id, request), cause: .none)
    }
  }

  /// Whether a pod on `host` reaches a DNS server through the kube-dns Service.
  public func resolvesNames(from host: HostID) -> Bool {
    guard spec.hasKubeSystem else { return true }
    return dnsServers(seenFrom: host).contains { outcome(from: host, to: $0) == nil }
  }

  /// Whether some of a node's lookups go to a DNS server that does not answer it.
  package func losesLookups(from host: HostID) -> Bool {
    dnsServers(seenFrom: host).contains { outcome(from: host, to: $0) != nil }
  }

  private func dnsServers(seenFrom host: HostID) -> [Backend] {
    let dns = Frontend(ip: "10.96.0.10", port: 53, protocolName: "UDP")
    return proxyRules(on: host)?.backends(of: dns) ?? []
  }
}
