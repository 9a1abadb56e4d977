/// A regular expression or a glob, in Go's syntax or in POSIX's.
///
/// The standard library's `Regex` can take exponential time. This is Pike's machine, which reads the
/// text once, so no schema or script can stall the simulation.
package struct Pattern {
  /// Jumps are relative, so that programs can be joined and repeated.
  enum Instruction {
    case set([ClosedRange<Character>], isNegated: Bool)
    /// Goes both ways, and prefers a match of the first.
    case split(Int, Int)
    case save(Int)
    case start, end
    case wordBoundary(Bool)
  }

  typealias Program = [Instruction]
  /// The whole match, and then each group; nil for a group that took no part.
  package typealias Match = [Range<Int>?]

  static let word: [ClosedRange<Character>] = ["0"..."9", "A"..."Z", "_"..."_", "a"..."z"]

  var program: Program = []
  var groups: Int = 0
  package var ignoresCase: Bool = false

  /// Whether the whole text matches.
  package func matches(_ text: String) -> Bool {
    run([.start] + program + [.end], on: Array(text)) != nil
  }

  /// Whether any part matches. As in Go, each Unicode scalar is a character.
  package func occurs(in text: String) -> Bool {
    run(program, on: text.unicodeScalars.map(Character.init)) != nil
  }

  package func firstMatch(in text: [Character], from start: Int = 0) -> Match? {
    run(program, on: text, from: start)
  }

  /// The leftmost match, and of those the preferred one.
  func run(_ program: Program, on text: [Character], from start: Int = 0) -> Match? {
    func isWord(_ index: Int) -> Bool {
      text.indices.contains(index) && Self.word.contains { $0.contains(text[index]) }
    }
    var visitedAt = [Int](repeating: -1, count: program.count)
    // The preferred thread comes last.
    var threads: [(counter: Int, saved: [Int])] = []
    var best: [Int]?
    for position in start..<text.count + 1 {
      if best == nil {
        threads.insert((0, [position] + repeatElement(-1, count: 2 * groups + 1)), at: 0)
      }
      if threads.isEmpty { break }
      var advanced: [(counter: Int, saved: [Int])] = []
      while var (counter, saved) = threads.popLast() {
        guard counter < program.count else {
          saved[1] = position
          best = saved
          break
        }
        guard visitedAt[counter] != position else { continue }
        visitedAt[counter] = position
        switch program[counter] {
        case .set(let ranges, let isNegated):
          if position < text.count, contains(text[position], in: ranges) != isNegated {
            advanced.append((counter + 1, saved))
          }
          continue
        case .split(let first, let second):
          threads.append((counter + second, saved))
          counter += first - 1
        case .save(let slot): saved[slot] = position
        case .start: guard position == 0 else { continue }
        case .end: guard position == text.count else { continue }
        case .wordBoundary(let isWanted):
          guard (isWord(position - 1) != isWord(position)) == isWanted else { continue }
        }
        threads.append((counter + 1, saved))
      }
      threads = advanced.reversed()
    }
    guard let best else { return nil }
    return (0...groups).map {
      let (low, high) = (best[2 * $0], best[2 * $0 + 1])
      return low >= 0 && low <= high ? low..<high : nil
    }
  }

  private func contains(_ character: Character, in ranges: [ClosedRange<Character>]) -> Bool {
    let forms = ignoresCase ? character.lowercased() + character.uppercased() : String(character)
    return forms.contains { form in ranges.contains { $0.contains(form) } }
  }
}

extension Pattern.Program {
  func or(_ other: Self) -> Self {
    [.split(1, count + 2)] + self + [.split(other.count + 1, other.count + 1)] + other
  }

  /// - Parameter most: nil for no limit.
  func repeated(_ least: Int, to most: Int?) -> Self {
    let required = Self(repeatElement(self, count: least).joined())
    guard let most else { return required + [.split(1, count + 2)] + self + [.split(-count, 1)] }
    return required + repeatElement([.split(1, count + 1)] + self, count: most - least).joined()
  }
}
