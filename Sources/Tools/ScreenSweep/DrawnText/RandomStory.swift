import Basics
import Branching
import Engine
import KubeAPI

/// Up to three actions that nobody chose: faults, kubectl, and lines in a node's shell.
package struct RandomStory: Sendable {
  package struct Action: Sendable {
    package enum Kind: Sendable {
      case fault(Fault)
      case kubectl(String)
      case shell(String, host: String)
    }

    let kind: Kind
    /// How long after the action before it.
    let delay: Span

    package init(_ kind: Kind, after delay: Span = .seconds(1)) {
      self.kind = kind
      self.delay = delay
    }

    var text: String {
      switch kind {
      case .fault(let fault): "fail " + fault.words.joined(separator: " ")
      case .kubectl(let line): "kubectl " + line
      case .shell(let line, let host): "ssh \(host) \(line)"
      }
    }

    /// Whether it breaks a machine or a component, and so can be blamed.
    var isFault: Bool { if case .kubectl = kind { false } else { true } }

    /// Returns false if the cluster has no such target.
    @discardableResult fileprivate func perform(on timeline: inout Timeline) -> Bool {
      timeline.advance(to: timeline.now + delay)
      do {
        switch kind {
        case .fault(let fault): _ = try timeline.apply(.fail(fault))
        case .kubectl(let line): timeline.type(line)
        case .shell(let line, let host):
          _ = try timeline.apply(.ssh(NodeLogin(host: host, terminal: 1, command: "sudo " + line)))
        }
      } catch { return false }
      return true
    }
  }

  package private(set) var actions: [Action]
  private let start: World

  private static let mostActions: Int = 3
  private static let delays: [Span] = [.milliseconds(300), .seconds(15), .seconds(70)]
  private static let loops: [String] = ["deployment", "replicaset", "scheduler", "endpointslice"]
  private static let kubectlLines: [String] = [
    "scale deployment web --replicas=5", "scale deployment web --replicas=1",
    "set image deployment/web *=nginx:1.28", "set image deployment/web *=nginx:nope",
    "set resources deployment/web --requests=cpu=64", "delete pod -l app=web --wait=false",
    "drain worker-1 --ignore-daemonsets", "taint node worker-2 repair=yes:NoExecute",
    "set selector service web app=wbe",
  ]
  private static let linesOnAnyNode: [String] = [
    "systemctl stop kubelet", "systemctl stop containerd", "reboot",
  ]
  private static let linesOnMaster: [String] = [
    "kube-scheduler", "kube-controller-manager", "kube-apiserver", "etcd",
  ].map { "mv /etc/kubernetes/manifests/\($0).yaml /root/" }

  package init(_ actions: [Action], in world: World) {
    self.actions = actions
    start = world
  }

  /// The seed also chooses one master or three, and stacked or external etcd.
  package init(seed: UInt64) throws {
    self.init([], in: try Situation.shop(seed: seed, etcd: seed % 4 == 3 ? .external : .stacked))
    var chance = PRNG(seed: seed)
    var timeline = Timeline(start)
    let count = 1 + max(chance.index(below: Self.mostActions), chance.index(below: 2))
    while actions.count < count {
      let kind = Self.anyKind(in: timeline.world, &chance)
      let action = Action(kind, after: chance.pick(Self.delays))
      var tried = timeline
      guard action.perform(on: &tried) else { continue }
      timeline = tried
      actions.append(action)
    }
  }

  package var name: String { actions.map(\.text).joined(separator: ", then ") }

  /// The first actions. The time of one that is left out still passes.
  func timeline(ofFirst count: Int, keeping isKept: (Int) -> Bool = { _ in true }) -> Timeline {
    var timeline = Timeline(start)
    for (index, action) in actions.prefix(count).enumerated() {
      if isKept(index) {
        action.perform(on: &timeline)
      } else {
        timeline.advance(to: timeline.now + action.delay)
      }
    }
    return timeline
  }

  private static func anyKind(in world: World, _ chance: inout PRNG) -> Action.Kind {
    enum Source { case menu, kubectl, shell }
    switch chance.pick([Source.menu, .menu, .menu, .kubectl, .kubectl, .shell]) {
    case .menu:
      let target = chance.pick(targets(in: world, &chance))
      return .fault(Fault(target, chance.pick(target.effects)))
    case .kubectl: return .kubectl(chance.pick(kubectlLines))
    case .shell:
      let host = chance.pick(world.objects(.node).map(\.key.name) + ["master-1"])
      let isMaster = world.spec.masters.contains { $0.name == host }
      return .shell(chance.pick(linesOnAnyNode + (isMaster ? linesOnMaster : [])), host: host)
    }
  }

  /// One of each kind, but two of the machines and of the processes.
  private static func targets(in world: World, _ chance: inout PRNG) -> [Fault.Target] {
    let host = chance.pick(Array(world.hosts))
    let other = chance.pick(Array(world.hosts))
    let processes = host.processes.map { world.processes[$0].role.name }
    let pods = world.userObjects(.pod).prefix(1).map { "container/" + $0.key.text }
    let texts = [
      "node/" + host.name, "node/" + other.name, "disk/" + host.name, "clock/" + host.name,
      "link/\(host.name)/\(other.name)", "link/\(host.name)->\(other.name)", "zone/" + host.zone,
      "cloud/" + host.name, "loop/" + chance.pick(loops),
    ]
    let some = processes.isEmpty ? [] : [chance.pick(processes), chance.pick(processes)]
    return (texts + pods + some.map { "process/\(host.name)/\($0)" }).compactMap {
      Fault.Target($0)
    }
  }
}

extension PRNG {
  fileprivate mutating func pick<Element>(_ choices: [Element]) -> Element {
    choices[index(below: choices.count)]
  }
}
