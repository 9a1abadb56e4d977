import Engine

/// Who acts: a controller, a component, the user, or a program outside the simulation.
package struct Actor: Sendable, Hashable {
  /// The form of the verb that goes with it. What the user has done is told in the past tense.
  package enum Grammar: Sendable { case singular, plural, past }

  /// For a column: `replicaset`, `kubelet`.
  package let name: String
  /// For the start of a sentence: `The ReplicaSet controller`, `etcd`, `You`.
  package let subject: String
  package private(set) var isController: Bool = false
  package private(set) var isOutside: Bool = false
  /// Whether it is a command that the user has started, and that goes on by itself.
  package private(set) var isCommand: Bool = false
  package private(set) var grammar: Grammar = .singular
  /// Whether each master has one, which acts by itself.
  package private(set) var hasReplicasOfItsOwn: Bool = false

  /// For the middle of a sentence: `the ReplicaSet controller`.
  package var inSentence: String { subject.prefix(1).lowercased() + subject.dropFirst() }

  package static let user: Actor = Actor("you", "You", .past)
  /// What applies the first manifests, before the user has done anything.
  package static let opening: Actor = Actor("kubectl", "kubectl apply", .singular)
  package static let machine: Actor = Actor("machine", "The machine", .singular)
  package static let systemd: Actor = Actor("systemd", "systemd", .singular)
  package static let dns: Actor = Actor("CoreDNS", "CoreDNS", .singular)

  private static let kinds: [String] = [
    "Deployment", "ReplicaSet", "StatefulSet", "DaemonSet", "Job", "CronJob", "EndpointSlice",
  ]
  /// The controllers that the documentation of Kubernetes does not call by their own names.
  private static let knownAs: [String: String] = [
    "node-lifecycle": "node controller", "horizontal-pod-autoscaler": "autoscaler",
    "service-lb": "cloud controller", "kubelet": "kubelet",
    "garbage-collector": "garbage collector",
    "pod-garbage-collector": "pod collector", "csi-provisioner": "CSI provisioner",
    "csi-attacher": "CSI attacher", "replicationcontroller": "replication controller",
  ]
  /// The names that are not spelt as plain words.
  private static let spellings: [String: String] = [
    "attachdetach": "attach-detach", "ttl-after-finished": "TTL-after-finished", "ttl": "TTL",
    "persistentvolume": "PersistentVolume", "pv-protection": "PV protection",
    "pvc-protection": "PVC protection", "resourcequota": "ResourceQuota",
    "serviceaccount": "ServiceAccount", "serviceaccount-token": "token", "node-ipam": "node IPAM",
    "clusterrole-aggregation": "ClusterRole aggregation", "taint-eviction": "taint-eviction",
    "endpointslice-mirroring": "EndpointSlice mirroring",
  ]
  private static let longestOutsideName: Int = 32

  private init(_ name: String, _ subject: String, _ grammar: Grammar) {
    self.name = name
    self.subject = subject
    self.grammar = grammar
  }

  package init(_ role: Process.Role) {
    let hasProperName = [.etcd, .kubeProxy].contains(role)
    self.init(role.longName, (hasProperName ? "" : "The ") + role.longName, .singular)
    hasReplicasOfItsOwn = ![.kubelet, .kubeProxy, .loadBalancer, .cloud, .user].contains(role)
  }

  /// - Parameter controller: its name in the controller manager, such as `replicaset-controller`.
  package init(controller: String) {
    let stem = controller.replacing("-controller", with: "")
    let words = Self.spellings[stem] ?? stem.replacing("-", with: " ")
    let kind = Self.kinds.first { $0.lowercased() == stem }
    let title = Self.knownAs[stem] ?? (kind ?? words) + " controller"
    let name = Self.knownAs[stem] ?? (stem == "attachdetach" ? words : stem)
    self.init(name, "The " + title, .singular)
    isController = stem != "kubelet"
  }

  /// - Parameter words: the program and its verb, such as `kubectl drain`.
  package init(command words: String) {
    self.init(words, words, .singular)
    isCommand = true
  }

  /// - Parameter program: the name that the client gave itself, which may be any text.
  package init(outside program: String) {
    let printable = program.unicodeScalars.lazy.filter { $0 >= " " && $0 < "\u{7F}" }
    let name = String(String.UnicodeScalarView(printable.prefix(Self.longestOutsideName)))
    self.init(name, name, .singular)
    isOutside = true
  }
}
