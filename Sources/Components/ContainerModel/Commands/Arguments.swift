import Basics
import KubeAPI

/// A command line, split into options and operands as `getopt_long` does. A command lists the
/// options that it handles, and any other makes it "not simulated".
package struct Arguments: Sendable {
  package let program: String
  package private(set) var operands: [String] = []
  private var options: [(names: [Substring], value: String)] = []

  package init(program: String) { self.program = program }

  /// Nil if an option is not accepted.
  ///
  /// - Parameters:
  ///   - accepted: `-rf` stands for two switches, `force|f` for one with two names, and `n=` for an
  ///     option with a value. `*` accepts any switch, for a program whose result is assumed anyway.
  ///   - stopsAtOperand: what follows the first operand is another program's command line.
  package init?(_ words: [String], _ accepted: String = "", stopsAtOperand: Bool = false) {
    program = words.first?.baseName ?? ""
    let entries = accepted.split(separator: " ").flatMap {
      $0.first == "-" ? $0.dropFirst().map { String($0)[...] } : [$0]
    }
    func entry(_ name: Substring) -> Substring? {
      entries.first { $0.split { "|=".contains($0) }.contains(name) }
    }
    func awaitsValue(_ word: some StringProtocol) -> Bool {
      word.first == "-" && entry(String(word.dropFirst())[...])?.last == "="
    }
    // As in `tail -5`.
    let isCounting = program == "head" || program == "tail"
    let typed = zip(words, words.dropFirst()).map { before, word in
      // In `awk -F=` and `cut -d=`, the sign is the value, and the parser would take it for a joint.
      let isOption = before != "--" && !awaitsValue(before)
      if isOption, word.count == "-F=".count, word.last == "=", awaitsValue(word.dropLast()) {
        return word + "="
      }
      let isCount = word.count > 1 && word.first == "-" && word.dropFirst().allSatisfy(\.isDigit)
      return isCounting && isCount && !["-n", "-c"].contains(before)
        ? "-n" + word.dropFirst() : word
    }
    struct Unhandled: Error {}
    let parsed = try? OptionParser(
      typed, stopsAtOperand: stopsAtOperand,
      isLong: { $0.count > 1 && entry($0) != nil },
      meaning: { option in
        guard
          let found = entry(option.name[...]) ?? (entries.contains("*") ? option.name[...] : nil)
        else { throw Unhandled() }
        return (String(found), found.last == "=" ? nil : "")
      }, missing: { _ in "" })
    guard let parsed else { return nil }
    operands = parsed.operands
    options = parsed.options.map { ($0.name.split { "|=".contains($0) }, $0.value) }
  }

  /// The value of an option, under any of its names.
  package subscript(names: String...) -> String? {
    names.compactMap { name in options.last { $0.names.contains(name[...]) }?.value }.first
  }

  package func all(_ name: String) -> [String] {
    options.filter { $0.names.contains(name[...]) }.map(\.value)
  }

  package func has(_ names: String...) -> Bool { names.contains { self[$0] != nil } }

  /// For Go's switches, which can be turned off with `=false`.
  package func isSet(_ name: String, byDefault: Bool = false) -> Bool {
    self[name].map { $0 != "false" } ?? byDefault
  }

  /// The options' first names, in the order given.
  package var given: [String] { options.compactMap { $0.names.first.map(String.init) } }

  /// Parses `5`, `0.5` or `2m`. The result is capped at one year.
  package static func duration(_ text: String?) -> Span? {
    guard let text, let last: Character = text.last else { return nil }
    let unit: Double? = ["s": 1, "m": 60, "h": 3600, "d": 86_400][last]
    guard let count: Double = Double(text.dropLast(unit == nil ? 0 : 1)), count >= 0 else {
      return nil
    }
    let seconds: Double = min(count * (unit ?? 1), Span.longestInput.seconds)
    return Span(microseconds: Int64((seconds * 1e6).rounded()))
  }

  /// `250M`, in powers of 1024, times `count`.
  static func bytes(_ text: String, times count: String = "1") -> Int64? {
    let digits: Substring = text.prefix { $0.isDigit || $0 == "." }
    let unit: Character = text.dropFirst(digits.count).uppercased().first ?? "B"
    guard let number: Double = Double(digits), let count: UInt32 = UInt32(count),
      let power: Int = Array("BKMGT").firstIndex(of: unit)
    else { return nil }
    return Int64(min(min(number, 0x1p48) * Double(count) * Double(1 << (10 * power)), 0x1p48))
  }
}
