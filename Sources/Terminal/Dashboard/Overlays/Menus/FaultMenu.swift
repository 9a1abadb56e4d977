import Basics
import Engine
import Inspection
import KubeAPI
import SessionInterface

/// What the fault menu is about.
enum FaultSubject: Sendable, Hashable {
  case host(String)
  case process(host: String, name: String)
  case pod(UID)
  /// Any other API object.
  case object(ObjectReference)
  case link(String, String)
  case loop(Fault.Target)

  func title(in context: LayerContext) -> String {
    switch self {
    case .host(let name): name
    case .process(let host, let name): "\(name) on \(host)"
    case .pod(let uid): context.observation.pods[uid]?.key.text ?? "a pod"
    case .object(let object): "\(object.kind.singular) \(object.key.name)"
    case .link(let a, let b): "the link \(a) - \(b)"
    case .loop(let loop): loop.noun
    }
  }
}

struct FaultMenu: ContextReader {
  let context: LayerContext

  /// The subject of `F`: the selected line of a sheet, or else the row that keys act on.
  var subject: FaultSubject? {
    if let subject = context.overlays.lastSheet?.sheet.selectedTarget.flatMap(Self.subject) {
      return subject
    }
    if case .pod(let uid)? = context.subject { return .pod(uid) }
    if case .object(let kind, let key)? = context.subject {
      return .object(ObjectReference(kind, key))
    }
    if case .loop(let role)? = context.subject, !role.isControlPlane { return agent(role) }
    return context.subject?.faultTarget.flatMap(Self.subject)
  }

  /// That of the first worker that is on.
  private func agent(_ role: Process.Role) -> FaultSubject? {
    let node = observation.nodes.first { $0.isWorker && $0.isPowered } ?? observation.nodes.first
    return node.map { .process(host: $0.name, name: role.name) }
  }

  private static func subject(of target: Fault.Target) -> FaultSubject? {
    switch target {
    case .host(let name), .disk(let name), .clock(let name), .cloud(let name): .host(name)
    case .process(let host, let name): .process(host: host, name: name)
    case .link(let from, let to, _): .link(from, to)
    case .loop: .loop(target)
    case .zone, .container: nil
    }
  }

  func open() -> [LayerAction] {
    guard let subject else {
      return [.say("select a node, a pod, a member or a process first", .warn)]
    }
    return [.openMenu(.faults(subject))]
  }

  func items(_ subject: FaultSubject) -> [MenuItem] {
    switch subject {
    case .host(let name): hostItems(name) + processList(ofHost: name)
    case .process(let host, let name): processItems(host, name)
    case .pod(let uid): podItems(uid)
    case .object(let object): ObjectMenu(context: context).items(for: object)
    case .link(let a, let b): linkItems(a, b)
    case .loop(let loop): [item("h", "Hold", Fault(loop), detail: likeness(ofHolding: loop))]
    }
  }

  private func likeness(ofHolding loop: Fault.Target) -> String {
    if loop == .scheduler { return "like no scheduler on every master" }
    return (loop.nameInFlag.map { "like --controllers=*,-\($0) " } ?? "") + "on every master"
  }

  /// A menu item that injects the fault, or heals it if it is already active.
  private func item(
    _ key: Unicode.Scalar, _ title: String, _ fault: Fault, detail: String? = nil
  ) -> MenuItem {
    let isActive = observation.faults.contains {
      $0.target == fault.target && $0.effect.name == fault.effect.name
    }
    if isActive { return MenuItem(key, "Undo (\(title.lowercased()))", .heal(fault.target)) }
    let cost = FaultCost(context: context)
    return MenuItem(
      key, title, detail ?? cost.summary(of: fault), warning: cost.warning(before: fault) ?? "",
      .fault(fault))
  }

  /// The menu items that the faults' definitions give for a target.
  private func entries(
    _ target: Fault.Target, in section: Fault.MenuSection = .general, prefix: String = ""
  ) -> [MenuItem] {
    target.effects.compactMap { effect in
      let fault = Fault(target, effect)
      guard let use = fault.use, use.section == section else { return nil }
      return item(use.key, prefix + use.title, fault, detail: use.detail)
    }
  }

  // MARK: Machines

  /// Power off, isolate, drain, cordon and terminate.
  private static let keysForClass: [Unicode.Scalar] = ["o", "c", "D", "C", "X"]

  /// What a class uses, what can be undone, and the processes.
  func firstItems(ofHost name: String) -> [MenuItem] {
    let all = hostItems(name)
    let more = MenuItem("m", "More", "links, the clock, and others", .menu(.moreFaults(name)))
    return all.filter(Self.comesFirst) + [more] + processList(ofHost: name)
  }

  func moreItems(ofHost name: String) -> [MenuItem] {
    let rest = hostItems(name).filter { !Self.comesFirst($0) }
    let isEmptyHeading = { (index: Int) in rest[index...].prefix(2).allSatisfy { $0.act == nil } }
    return rest.indices.filter { !isEmptyHeading($0) }.map { rest[$0] }
  }

  private static func comesFirst(_ item: MenuItem) -> Bool {
    if case .input(.heal, _)? = item.act { return true }
    return item.key.map(keysForClass.contains) == true
  }

  private func hostItems(_ name: String) -> [MenuItem] {
    guard let host = timeline.world.host(named: name) else { return [] }
    let isNode = host.role == .master || host.role == .worker
    var items = [MenuItem.heading("Power")]
    if host.isPowered {
      items += entries(.host(name), in: .power)
    } else {
      items.append(
        MenuItem(
          "o", "Power on (start)", .input(.heal(.host(name)), said: "\(name) is powered on")))
    }
    items += entries(.host(name))
    items += [.heading("Network")] + entries(.host(name), in: .network)
    items.append(
      MenuItem("l", "A link to another machine", "cut, delay, loss, flap", .menu(.linkTo(name))))
    if host.role == .master {
      items += [.heading("Certificates")] + entries(.host(name), in: .certificates)
    }
    items += diskItems(name)
    items += [.heading("Clock")] + entries(.clock(name))
    if isNode { items += nodeItems(name, host) }
    if host.role != .loadBalancer {
      items += [.heading("Log in"), MenuItem("I", "Shell", "ssh", .kubectl("ssh " + name))]
    }
    return items
  }

  private func processList(ofHost name: String) -> [MenuItem] {
    guard let host = timeline.world.host(named: name) else { return [] }
    var items = [MenuItem.heading("Processes")]
    let keys = Array("1234567890".unicodeScalars)
    for (index, id) in host.processes.prefix(10).enumerated() {
      let process = timeline.world.processes[id]
      let role = process.role.name
      let status = ProcessStatus(of: process, in: timeline.world)
      items.append(
        MenuItem(
          keys[index], role, status.word, .menu(.faults(.process(host: name, name: role)))))
    }
    return items
  }

  private func diskItems(_ name: String) -> [MenuItem] {
    guard observation.members.contains(where: { $0.name == name }) else { return [] }
    return [.heading("etcd disk")] + entries(.disk(name))
  }

  private func nodeItems(_ name: String, _ host: Host) -> [MenuItem] {
    let isCordoned = observation.nodes.named(name)?.isCordoned ?? false
    let pods = context.timeline.world.podsThatADrainEvicts(from: name)
    var items: [MenuItem] = [
      .heading("kubectl"),
      MenuItem(
        "D", "Drain", "evicts \(counted(pods, "pod"))",
        .kubectl("drain \(name) --ignore-daemonsets --delete-emptydir-data")),
      isCordoned
        ? MenuItem("C", "Uncordon", "allows new pods", .kubectl("uncordon \(name)"))
        : MenuItem("C", "Cordon", "no new pods", .kubectl("cordon \(name)")),
      MenuItem(
        "T", "Taint", "NoExecute: evicts pods without a toleration",
        .kubectl("taint nodes \(name) \(Leftovers.taintKey)=yes:NoExecute")),
    ]
    items += [.heading("The node's resources and files")] + entries(.host(name), in: .pressure)
    items += [.heading("Cloud and zone")] + entries(.cloud(name))
    return items + entries(.zone(host.zone), prefix: "Zone \(host.zone): ")
  }

  // MARK: Processes

  private func processItems(_ host: String, _ name: String) -> [MenuItem] {
    guard let machine = timeline.world.host(named: host),
      let process = timeline.world.process(named: name, on: machine.id)
    else { return [] }
    let target = Fault.Target.process(host: host, name: name)
    var items: [MenuItem] = []
    switch process.state {
    case .stopped, .starting:
      items.append(
        MenuItem("s", "Start", .input(.heal(target), said: "\(name) on \(host) is started")))
      if process.state == .starting {
        items.append(item("h", "Stop (no restart)", Fault(target, .stop)))
      }
    case .paused:
      items.append(
        MenuItem("p", "Continue (SIGCONT)", .input(.heal(target), said: "\(name) is resumed")))
    case .running:
      items.append(
        MenuItem(
          "x", "Kill (crash)", "restarts automatically",
          .input(.kill(host: host, process: name), said: "\(name) on \(host) is killed")))
      items += entries(target, in: .signals)
    }
    if process.isStaticPod { items += entries(target, in: .manifest) }
    items += entries(target)
    if name == Process.Role.etcd.name {
      items += diskItems(host)
      items += [.heading("Links of \(host) to other members")]
      let keys = Array("123456".unicodeScalars)
      for (index, other) in observation.members.filter({ $0.name != host }).prefix(6).enumerated() {
        items.append(MenuItem(keys[index], other.name, .menu(.faults(.link(host, other.name)))))
      }
    }
    items += [
      .heading("Machine"), MenuItem("m", host, .menu(.faults(.host(host)))),
    ]
    return items
  }

  // MARK: Links

  func linkItems(from host: String) -> [MenuItem] {
    timeline.world.hosts.filter { $0.name != host && $0.isInCluster }
      .map { MenuItem(nil, $0.name, $0.ip, .menu(.faults(.link(host, $0.name)))) }
  }

  private func linkItems(_ a: String, _ b: String) -> [MenuItem] {
    let both = Fault.Target.link(from: a, to: b, isOneWay: false).canonical
    let oneWay = [
      item("o", "Cut one way: \(a) to \(b)", Fault(.link(from: a, to: b, isOneWay: true))),
      item("i", "Cut one way: \(b) to \(a)", Fault(.link(from: b, to: a, isOneWay: true))),
    ]
    var items = entries(both)
    items.insert(contentsOf: oneWay, at: 1)
    return items
  }

  // MARK: Pods

  private func podItems(_ uid: UID) -> [MenuItem] {
    guard let seen = observation.pods[uid],
      let pod = timeline.world.object(.pod, seen.key)?.pod
    else { return [] }
    var items = pod.spec.containers.flatMap { containerItems($0, of: pod, seen.key) }
    if pod.spec.containers.count > 1 { items = Self.lettered(items) }
    items += [
      .heading("kubectl"),
      MenuItem("D", "Delete", "", .kubectl("delete pod \(pod.metadata.name)" + namespaceFlag(pod))),
      MenuItem(
        "I", "Shell", "exec -it",
        .kubectl("exec -it \(pod.metadata.name)\(namespaceFlag(pod)) -- sh")),
      .heading("Node"),
    ]
    if seen.node.isEmpty {
      items.append(MenuItem("n", "none yet", warning: "it is not bound to a node", nil))
    } else {
      items.append(MenuItem("n", seen.node, .menu(.faults(.host(seen.node)))))
    }
    return items
  }

  private func containerItems(
    _ container: Container, of pod: Pod, _ key: ObjectKey
  ) -> [MenuItem] {
    let target = Fault.Target.container(pod: key, name: container.name)
    let hasProbe = [
      "readiness": container.readinessProbe != nil, "liveness": container.livenessProbe != nil,
      "startup": container.startupProbe != nil,
    ]
    var items = [MenuItem.heading("Container \(container.name)")]
    for effect in target.effects {
      let fault = Fault(target, effect)
      guard let use = fault.use else { continue }
      if case .probes = effect, let name = effect.words.last, hasProbe[name] == false { continue }
      items.append(item(use.key, use.title, fault, detail: use.detail))
    }
    return items + [badImage(pod, container)]
  }

  /// Reassigns the items' keys so that they are unique across a pod's containers.
  private static func lettered(_ items: [MenuItem]) -> [MenuItem] {
    let letters = Array("abcdefghilmnoprstuvwxyz".unicodeScalars)
    var items = items
    for (number, at) in items.indices.filter({ items[$0].key != nil }).enumerated() {
      items[at].key = letters[min(number, letters.count - 1)]
    }
    return items
  }

  private func namespaceFlag(_ pod: Pod) -> String {
    pod.key.flag(besides: status.commands.namespace)
  }

  /// A menu item that sets a nonexistent image tag on the pod's workload, or on the pod if it has
  /// none.
  private func badImage(_ pod: Pod, _ container: Container) -> MenuItem {
    let image = String(container.image.prefix { $0 != ":" && $0 != "@" }) + Leftovers.badTag
    var what = "pod/" + pod.metadata.name
    if let owner = pod.metadata.controller, ["StatefulSet", "DaemonSet"].contains(owner.kind) {
      what = owner.kind.lowercased() + "/" + owner.name
    } else if let owner = pod.metadata.controller, owner.kind == "ReplicaSet" {
      let key = ObjectKey(namespace: pod.metadata.namespace, name: owner.name)
      what = "replicaset/" + owner.name
      if let set = timeline.world.object(.replicaSet, key)?.replicaSet,
        let above = set.metadata.controller, above.kind == "Deployment"
      {
        what = "deployment/" + above.name
      }
    }
    return MenuItem(
      "i", "Bad image", "for \(what)",
      .kubectl("set image \(what) \(container.name)=\(image)" + namespaceFlag(pod)))
  }
}
