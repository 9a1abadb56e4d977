import Basics
import ControllerRuntime
import KubeAPI

/// The next time at which each key must be reconciled although nothing has changed, and why.
struct Wakeups: Sendable {
  private var planned: LookupTable<ObjectKey, Deadline> = LookupTable()

  subscript(key: ObjectReference) -> Deadline? { planned[key.key] }

  /// Called at the start of a reconcile, which then plans again.
  mutating func clear(_ key: ObjectReference, _ context: inout ControllerContext) {
    planned.removeValue(forKey: key.key)
    context.withdraw(key)
  }

  /// The earliest plan for a key wins.
  mutating func plan(
    _ key: ObjectReference, after span: Span, _ topic: Deadline.Topic, _ words: String,
    _ context: inout ControllerContext
  ) {
    let due: Tick = context.now + span
    if let earlier: Tick = planned[key.key]?.due, earlier <= due { return }
    planned[key.key] = Deadline(topic, due: due, key, words)
    context.enqueue(key, after: span)
  }

  func digest(into digest: inout Digest) {
    digest.combine(table: planned) { $0.combine($1.due) }
  }
}
