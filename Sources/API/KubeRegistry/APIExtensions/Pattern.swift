/// A regular expression in Go's syntax. It is matched without backtracking, in time proportional to
/// the text, so that no schema can stall the simulation.
struct Pattern {
  enum Problem: Error {
    case invalid(String)
    /// Valid in Go, but it uses flags or Unicode classes, or is too large.
    case unsupported
  }

  /// Jumps are relative, so that programs can be joined and repeated.
  enum Instruction {
    case scalar([ClosedRange<UInt32>], isNegated: Bool)
    case fork(Int)
    case jump(Int)
    case start
    case end
    case wordBoundary(Bool)
  }

  private let program: [Instruction]
  private let ignoresCase: Bool

  init(_ text: String) throws(Problem) {
    ignoresCase = text.hasPrefix("(?i)")
    var parser: PatternParser = PatternParser(text.dropFirst(ignoresCase ? 4 : 0))
    program = try parser.parse()
  }

  /// Whether it matches anywhere in the text.
  func matches(_ text: String) -> Bool {
    let scalars: [UInt32] = text.unicodeScalars.map(\.value)
    func isWord(_ index: Int) -> Bool {
      scalars.indices.contains(index) && PatternParser.word.contains { $0.contains(scalars[index]) }
    }
    var visitedAt: [Int] = Array(repeating: -1, count: program.count)
    var threads: [Int] = []
    for position in 0...scalars.count {
      var advanced: [Int] = []
      threads.append(0)
      while let index: Int = threads.popLast() {
        if index == program.count { return true }
        guard visitedAt[index] != position else { continue }
        visitedAt[index] = position
        switch program[index] {
        case .fork(let offset): threads += [index + 1, index + offset]
        case .jump(let offset): threads.append(index + offset)
        case .start: if position == 0 { threads.append(index + 1) }
        case .end: if position == scalars.count { threads.append(index + 1) }
        case .wordBoundary(let isWanted):
          if (isWord(position - 1) != isWord(position)) == isWanted { threads.append(index + 1) }
        case .scalar(let ranges, let isNegated):
          if position < scalars.count, includes(scalars[position], ranges) != isNegated {
            advanced.append(index + 1)
          }
        }
      }
      threads = advanced
    }
    return false
  }

  private func includes(_ scalar: UInt32, _ ranges: [ClosedRange<UInt32>]) -> Bool {
    let otherCase: UInt32 = ignoresCase && (97...122).contains(scalar | 32) ? scalar ^ 32 : scalar
    return ranges.contains { $0.contains(scalar) || $0.contains(otherCase) }
  }
}
