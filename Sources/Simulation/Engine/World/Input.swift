import Basics
import Etcd
import KubeAPI
import SimulationKernel

/// Inputs: everything that comes into the world from outside.
public enum Input: Sendable {
  // Boxed where the payload is large: a timeline keeps every input it was given.
  /// A person's request, as from kubectl.
  indirect case request(APIRequest)
  indirect case fail(Fault)
  /// Undo the faults of a target.
  indirect case heal(Fault.Target)
  case healAll
  /// Sets the requests per second on a Service or workload.
  indirect case load(Load)
  /// A process is killed once; its supervisor starts it again.
  case kill(host: String, process: String)
  /// A client outside the cluster turns to the etcd member on a host; answered with its number.
  case etcdOpen(member: String)
  /// It asks something; answered with the request's number. See `takeEtcdEvents`.
  case etcdRequest(client: UInt64, EtcdRequest)
  /// It hangs up: its watches end.
  case etcdClose(client: UInt64)
  /// A message under way, or one held back, arrives now.
  case deliver(DeliveryID)
  /// A message under way is held back until it is delivered or dropped.
  case hold(DeliveryID)
  /// A message is lost.
  case drop(DeliveryID)
  /// A member is stopped, its data directory replaced by one made of a snapshot, and it is started
  /// again: `etcdutl snapshot restore` on its host.
  indirect case etcdRestore(EtcdRestore)
  /// The etcd of a host is started anew with an empty data directory and
  /// `--initial-cluster-state existing`: it joins a cluster that has added it.
  case etcdJoin(host: String)
  /// The etcd of a host restarts with its data as the only member: `--force-new-cluster`.
  case etcdForceNewCluster(host: String)
  /// A new worker or master joins. An empty name or zone is chosen by `World.withDefaults`.
  indirect case addMachine(ClusterSpec.Machine)
  /// A worker or master leaves the cluster for good.
  case removeMachine(name: String)
}

extension Input {
  /// The same with its target under its one name.
  fileprivate var canonical: Input {
    switch self {
    case .fail(let fault): .fail(Fault(fault.target.canonical, fault.effect))
    case .heal(let target): .heal(target.canonical)
    default: self
    }
  }
}

extension World {
  /// Applies an input now. The number of a request is what `takeAnswer` wants; that of an etcd
  /// client or of its request is found in its events.
  @discardableResult
  public mutating func apply(_ input: Input) throws(FaultProblem) -> UInt64? {
    let input = input.canonical
    let before = trace.total
    let answer = try carryOut(input)
    // What made no record, as a read, is nobody's cause.
    for entry in trace.after(TraceID(before)) where entry.record.note.kind == .input {
      recordedInputs.append(RecordedInput(record: entry.id, at: now, input: input))
      break
    }
    return answer
  }
}
