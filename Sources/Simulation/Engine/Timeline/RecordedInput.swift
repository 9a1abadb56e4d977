import Basics
import KubeAPI

/// Something that came from outside: what a person, a scenario or a door did to the world.
public struct RecordedInput: Sendable {
  /// Its record in the trace, from which all that follows is caused.
  public let record: TraceID
  public let at: Tick
  public let input: Input
}

extension RecordedInput {
  /// `FAULT worker-2 loses power`, `kubectl: create /api/v1/…`, for people.
  public func text(in world: World) -> String {
    switch input {
    case .fail(let fault): return "FAULT \(fault.text)"
    case .kill(let host, let process): return "FAULT \(process) on \(host) is killed"
    case .heal(let target): return "\(target.text) is healed"
    case .request(let request):
      return "\(request.clientName): \(request.verb.rawValue) \(request.path)"
    default: return world.trace[record]?.record.note.message ?? "an input"
    }
  }

  /// Something wrong, and not a wish.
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

  /// When a fault was healed, or replaced by another of the same target; nil while it is in force.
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

  /// What was done to a member's disk that ends the member, not the write or the start at which it
  /// finds out; nil where its disk is as it should be.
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
