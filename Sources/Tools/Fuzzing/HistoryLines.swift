import Basics
import KubeAPI
import Linearizability

/// Exports a history for external checkers: one JSON operation per line, in call order.
///
///     {"client":3,"op":"put","key":"k1","value":"v17","call":12.034117,"return":12.035200,
///      "result":"ok","revision":40,"seed":7}
///
/// - `op` is put, get, delete or cas.
/// - `value` is the value written, or for a get the value read (null if the key is absent).
/// - A cas has `expected` (null if the key must be absent), and `found` after a mismatch.
/// - A delete has `existed`, which says whether the key was present.
/// - `result` is ok, mismatch (cas only), failed (certainly had no effect) or unknown (may take
///   effect at any time after `call`, or never; `return` is null).
///
/// Times are in virtual seconds. Keys are independent, and each is initially absent.
public enum HistoryLines {
  public static func text(_ history: [Operation], seed: UInt64) -> String {
    let inOrder = history.enumerated().sorted {
      ($0.element.call, $0.offset) < ($1.element.call, $1.offset)
    }
    return inOrder.map { line($0.element, seed: seed) + "\n" }.joined()
  }

  private static func line(_ operation: Operation, seed: UInt64) -> String {
    var fields = JSONObject([("client", .integer(Int64(operation.client)))])
    func value(_ text: String?) -> JSONValue { text.map { .string($0) } ?? .null }
    func name(_ op: String) {
      fields["op"] = .string(op)
      fields["key"] = .string(operation.key)
    }
    switch operation.action {
    case .put(let text):
      name("put")
      fields["value"] = .string(text)
    case .get: name("get")
    case .delete: name("delete")
    case .compareAndSwap(let expected, let text):
      name("cas")
      fields["expected"] = value(expected)
      fields["value"] = .string(text)
    }
    var result = "ok"
    switch operation.outcome {
    case .unknown: result = "unknown"
    case .failed: result = "failed"
    case .put, .swapped: break
    case .got(let text): fields["value"] = value(text)
    case .deleted(let any): fields["existed"] = .bool(any)
    case .notSwapped(let found):
      result = "mismatch"
      fields["found"] = value(found)
    }
    fields["call"] = number(operation.call)
    fields["return"] = operation.outcome == .unknown ? .null : number(operation.end)
    fields["result"] = .string(result)
    if operation.revision > 0 { fields["revision"] = .integer(operation.revision) }
    fields["seed"] = .unsigned(seed)
    return JSONValue.object(fields).text()
  }

  /// Formats a time as seconds with microsecond precision.
  private static func number(_ tick: Tick) -> JSONValue {
    let fraction = String(tick.microseconds % 1_000_000)
    let zeros = String(repeating: "0", count: 6 - fraction.count)
    return .number("\(tick.microseconds / 1_000_000).\(zeros)\(fraction)")
  }
}
