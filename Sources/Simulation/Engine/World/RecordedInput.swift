import Basics
import KubeAPI

/// An input that the user, a scenario or a gateway applied to the world.
public struct RecordedInput: Sendable {
  /// The input's trace record, which is the root cause of its effects.
  public let record: TraceID
  public let at: Tick
  public let input: Input
}

extension RecordedInput {
  /// A description for display: `FAULT worker-2 loses power`, `kubectl: create /api/v1/…`.
  public func text(in world: World) -> String {
    switch input {
    case .fail(let fault): return "FAULT \(fault.text)"
    case .kill(let host, let process): return "FAULT \(process) on \(host) is killed"
    case .heal(let target): return "\(target.noun) is healed"
    case .request(let request):
      return "\(request.clientName): \(request.verb.rawValue) \(request.path)"
    default: return world.trace[record]?.record.note.message ?? "an input"
    }
  }

  /// Whether the input injects a failure: a fault, a kill, or a held or dropped message.
  public var isFault: Bool {
    switch input {
    case .fail, .kill, .hold, .drop: true
    default: false
    }
  }
}

extension World {
  /// The input that made this record.
  public func recordedInput(of record: TraceID) -> RecordedInput? {
    guard record != .none else { return nil }
    var low = recordedInputs.startIndex
    var high = recordedInputs.endIndex
    while low < high {
      let middle = (low + high) >> 1
      if recordedInputs[middle].record < record { low = middle + 1 } else { high = middle }
    }
    return low < recordedInputs.endIndex && recordedInputs[low].record == record
      ? recordedInputs[low] : nil
  }

  /// When a fault was healed or replaced by another on the same target; nil while it is active.
  package func end(of recorded: RecordedInput) -> Tick? {
    guard case .fail(let fault) = recorded.input else { return recorded.at }
    for index in recordedInputs.indices where recordedInputs[index].record > recorded.record {
      switch recordedInputs[index].input {
      case .heal(let target) where target == fault.target: return recordedInputs[index].at
      case .healAll: return recordedInputs[index].at
      case .fail(let other) where other.target == fault.target: return recordedInputs[index].at
      default: break
      }
    }
    return nil
  }

  /// The machine that `recorded` switches on again after a power cut or a shutdown; nil if the input
  /// does anything else.
  package func machinePoweredOn(by recorded: RecordedInput) -> String? {
    guard case .heal(.host(let name)) = recorded.input else { return nil }
    for earlier in recordedInputs.reversed() where earlier.record < recorded.record {
      switch earlier.input {
      case .heal(.host(name)), .healAll: return nil
      case .fail(let fault) where fault.target == .host(name):
        if fault.effect == .powerOff || fault.effect == .shutdown { return name }
      default: break
      }
    }
    return nil
  }

  /// The record of the active disk fault that makes a member exit; nil if there is none. The exit
  /// is attributed to it, not to the write or start that detects it.
  func diskFaultRecord(_ member: Int) -> TraceID? {
    let host = hosts[processes[processes.etcd[member]].host].name
    return recordedInputs.last { recorded in
      guard case .fail(let fault) = recorded.input, fault.target == .disk(host),
        end(of: recorded) == nil
      else { return false }
      return fault.effect == .full || fault.effect == .corruptLog
    }?.record
  }
}
