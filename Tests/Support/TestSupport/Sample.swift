/// Which cases of a long sweep are played. Consecutive offsets go through all of them.
package struct Sample: Sendable {
  private let offset: UInt64

  package init(offset: UInt64) { self.offset = offset }

  package func of<Case>(_ cases: [Case], takingEvery step: Int) -> [Case] {
    let first = Int(offset % UInt64(max(min(step, cases.count), 1)))
    return stride(from: first, to: cases.count, by: step).map { cases[$0] }
  }

  package func of<Case>(_ cases: [Case], count: Int) -> [Case] {
    let first = Int(offset % UInt64(max(cases.count, 1)))
    return Array((cases[first...] + cases[..<first]).prefix(count))
  }
}
