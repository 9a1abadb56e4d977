import Basics
import Engine
import KubeAPI

/// What kept something from coming. An absence has no record of its own: what is known is from
/// whom it was expected, and what was done meanwhile to that process, its machine, its links, or
/// to what lies between.
extension World {
  /// The inputs that were in force at some time of the window and could keep this process from being
  /// heard, the latest first: those that struck it, its machine or its links, or else those that
  /// struck what everything goes through: load balancer, API servers, etcd; of these first what
  /// silenced the only ones it asks.
  func suppressors(of process: Process, from start: Tick, to end: Tick) -> [RecordedInput] {
    let inForce = faults(from: start, to: end)
    let direct = inForce.filter { strikes($0, process) }
    // A kubelet hears its container runtime through a socket.
    if process.role == .containerRuntime { return direct.filter { !$0.isBetweenMachines } }
    if !direct.isEmpty { return direct }
    let between = installedProcesses.filter {
      $0.role == .apiServer || $0.role == .etcd || $0.role == .loadBalancer
    }
    let found = inForce.filter { recorded in between.contains { strikes(recorded, $0) } }
    let beside = localPath(of: process)
    let isNear = { (recorded: RecordedInput) in
      recorded.silences && beside.contains { strikes(recorded, $0) }
    }
    return found.filter(isNear) + found.filter { !isNear($0) }
  }

  /// What a master's own component asks, and no other: the API server beside it, and with stacked
  /// etcd the member beside that. Empty for who goes through the load balancer.
  func localPath(of process: Process) -> [Process] {
    guard let server = localServer(of: process.id) else { return [] }
    let member = processes.etcd[etcd.endpoints[processes[server].index]]
    return spec.etcd == .stacked ? [processes[server], processes[member]] : [processes[server]]
  }

  /// The inputs that could keep a process silent since its last sign, the one that did first: who is
  /// silenced by something that lasts is not silenced again by what comes after it.
  func silencers(of process: Process, since: Tick, until: Tick) -> [RecordedInput] {
    let found = suppressors(of: process, from: since, to: until)
    let first = found.last { recorded in
      recorded.at >= since && strikes(recorded, process) && recorded.silences
        && self.end(of: recorded) ?? .distantFuture >= until
    }
    guard let first else { return found }
    return [first] + found.filter { $0.record != first.record }
  }

  /// The inputs in force that could keep a member of etcd from having the word of a majority: what
  /// struck members, their disks and the links between them. What struck the one that waits comes
  /// first, and of that the latest.
  func suppressors(
    ofMajorityFor waiting: ProcessID?, from start: Tick, to end: Tick
  ) -> [RecordedInput] {
    let members = etcdHosts
    let found = faults(from: start, to: end).filter { strikesMembers($0, members) }
    guard let process = waiting.map({ processes[$0] }) else { return found }
    return found.filter { strikes($0, process) } + found.filter { !strikes($0, process) }
  }

  /// The inputs in force that could hold up what etcd writes to the disk of a host, the latest
  /// first: a slow disk, and a process that stood still while the disk was done.
  func suppressors(ofDisk host: String, from start: Tick, to end: Tick) -> [RecordedInput] {
    faults(from: start, to: end).filter { recorded in
      guard case .fail(let fault) = recorded.input else { return false }
      switch (fault.target, fault.effect) {
      case (.disk(let name), .slow): return name == host
      case (.process(let name, let binary), .pause): return name == host && binary == "etcd"
      default: return false
      }
    }
  }

  /// The newest input in force that keeps packets from going between two machines.
  func cut(between a: Host, _ b: Host) -> RecordedInput? {
    recordedInputs.last { recorded in
      guard case .fail(let fault) = recorded.input else { return false }
      let isBetween =
        switch (fault.target, fault.effect) {
        case (.link(let from, let to, _), .cut), (.link(let from, let to, _), .flap):
          (from, to) == (a.name, b.name) || (from, to) == (b.name, a.name)
        case (.host(let name), .cut): name == a.name || name == b.name
        case (.zone(let zone), .cut): (a.zone == zone) != (b.zone == zone)
        default: false
        }
      return isBetween && end(of: recorded) == nil
    }
  }

  /// What was wrong by somebody's doing at some time of the window, the latest first.
  private func faults(from start: Tick, to end: Tick) -> [RecordedInput] {
    recordedInputs.reversed().filter { recorded in
      guard recorded.at <= end else { return false }
      switch recorded.input {
      case .fail: return (self.end(of: recorded) ?? .distantFuture) > start
      case .kill, .hold, .drop: return recorded.at >= start - .seconds(1)
      default: return false
      }
    }
  }

  /// Whether an input is about members of etcd, or what they say to one another.
  private func strikesMembers(_ recorded: RecordedInput, _ members: [String]) -> Bool {
    switch recorded.input {
    case .kill(let host, let binary): return binary == "etcd" && members.contains(host)
    case .hold(let id), .drop(let id): return processes[id.process].role == .etcd
    case .fail(let fault):
      if case .pressure = fault.effect { return false }
      switch fault.target {
      case .host(let name), .cloud(let name): return members.contains(name)
      // One wrong value is no hindrance: the member does not know of it.
      case .disk(let name): return members.contains(name) && fault.effect != .corruptValue
      case .process(let name, let binary): return binary == "etcd" && members.contains(name)
      case .link(let from, let to, _): return members.contains(from) && members.contains(to)
      case .zone(let zone): return members.contains { host(named: $0)?.zone == zone }
      case .clock, .container: return false
      }
    default: return false
    }
  }

  /// Whether an input is about this process, its machine, or a link of its machine.
  func strikes(_ recorded: RecordedInput, _ process: Process) -> Bool {
    switch recorded.input {
    case .kill(let name, let binary):
      return name == hosts[process.host].name && binary == process.role.name
    case .hold(let id), .drop(let id): return id.process == process.id
    case .fail(let fault): return strikes(fault, process)
    default: return false
    }
  }

  func strikes(_ fault: Fault, _ process: Process) -> Bool {
    if case .pressure = fault.effect { return false }
    let host = hosts[process.host]
    switch fault.target {
    case .host(let name), .cloud(let name): return name == host.name
    case .process(let name, let binary): return name == host.name && binary == process.role.name
    case .link(let from, let to, _): return from == host.name || to == host.name
    case .zone(let name): return name == host.zone
    case .disk(let name): return name == host.name && process.role == .etcd
    case .clock(let name): return name == host.name
    default: return false
    }
  }

  /// The processes whose silence an absence is about: the one it names, or every one of the role.
  func expected(from name: String, by waiting: ProcessID?) -> [Process] {
    if let one = process(named: name) { return [one] }
    let all = installedProcesses.filter { $0.role.name == name }
    if name == "kube-apiserver", let waiting {
      let own = all.filter { $0.host == processes[waiting].host }
      if !own.isEmpty { return own }
    }
    return Array(all)
  }
}

extension RecordedInput {
  /// Nothing is heard of what it struck for as long as it is in force. A link may be another than
  /// the one that counts, and what is late or lost at times comes in the end.
  var silences: Bool {
    guard case .fail(let fault) = input else { return false }
    if case .link = fault.target { return false }
    switch fault.effect {
    case .powerOff, .shutdown, .cut, .stop, .terminate, .pause, .removeManifest: return true
    default: return false
    }
  }

  /// A fault of the network or of a clock: processes of one machine hear one another all the same.
  fileprivate var isBetweenMachines: Bool {
    guard case .fail(let fault) = input else { return false }
    switch (fault.target, fault.effect) {
    case (.link, _), (.clock, _), (_, .cut): return true
    default: return false
    }
  }
}
