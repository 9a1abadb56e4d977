import Basics
import Engine
import KubeAPI

extension RecordedInput {
  /// What the user did, as a clause: `you cut the power of worker-2`.
  func clause(in world: World) -> String {
    if let machine = world.machinePoweredOn(by: self) { return "you powered on \(machine)" }
    return input.clause(by: "you") ?? "you made a change (\(text(in: world)))"
  }
}

extension Input {
  /// Nil for an input that has no words of its own.
  package func clause(by actor: String) -> String? {
    switch self {
    case .fail(let fault): return "\(actor) \(fault.pastAction)"
    case .kill(let host, let process): return "\(actor) killed \(process) on \(host)"
    case .heal(let target): return "\(actor) healed \(target.noun)"
    case .healAll: return "\(actor) healed all faults"
    case .load(let load):
      return "\(actor) set the load on \(load.target.key.name) to \(load.rate) requests/s"
    case .role(let role, let isTaken):
      return "\(actor) \(isTaken ? "took over" : "handed back") the \(role.title)"
    case .etcdRestore: return "\(actor) restored an etcd snapshot"
    case .addMachine(let machine): return "\(actor) added \(machine.name)"
    case .removeMachine(let name): return "\(actor) removed \(name)"
    case .request(let request):
      var name: String = request.name
      if case .object(let body) = request.body { name = body.key.name }
      let object: String = name.isEmpty ? request.kind.plural : "\(request.kind.singular) \(name)"
      let verb = request.subresource == .eviction ? "evict" : request.verb.rawValue
      return "\(request.options.origin?.client ?? actor) asked to \(verb) \(object)"
    default: return nil
    }
  }
}
