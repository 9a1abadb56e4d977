import Basics
import KubeAPI

/// A command line, split into options and operands as `getopt_long` does.
package struct Arguments: Sendable {
  package let program: String
  package private(set) var operands: [String] = []
  private var options: [(name: String, value: String)] = []

  /// - Parameter valued: the options that take a value, separated by spaces.
  /// - Parameter stopsAtOperand: what follows the first operand is another program's command line.
  package init(_ words: [String], valued: String = "", stopsAtOperand: Bool = false) {
    program = words.first?.baseName ?? ""
    let valued: [Substring] = valued.split(separator: " ")
    var rest: ArraySlice<String> = words.dropFirst()
    while let word: String = rest.popFirst() {
      var name: Substring = word.drop { $0 == "-" }
      if word == "--" {
        operands += rest
        return
      } else if word.first != "-" || name.isEmpty {
        operands += stopsAtOperand ? [word] + rest : [word]
        if stopsAtOperand { return }
      } else if name.allSatisfy(\.isDigit), program == "head" || program == "tail" {
        // As in `tail -5`.
        options.append(("n", String(name)))
      } else if valued.contains(name) {
        options.append((String(name), rest.popFirst() ?? ""))
      } else if word.hasPrefix("--") {
        options.append((name.cut(at: "=")?.before ?? String(name), name.cut(at: "=")?.after ?? ""))
      } else {
        while let letter: String = name.popFirst().map(String.init) {
          let takesValue = valued.contains(letter[...])
          options.append(
            (letter, !takesValue ? "" : name.isEmpty ? rest.popFirst() ?? "" : String(name)))
          if takesValue { break }
        }
      }
    }
  }

  /// The value of an option, under any of its names.
  package subscript(names: String...) -> String? {
    names.compactMap { name in options.last { $0.name == name }?.value }.first
  }

  package func all(_ names: String...) -> [String] {
    options.filter { names.contains($0.name) }.map(\.value)
  }

  package func has(_ names: String...) -> Bool { options.contains { names.contains($0.name) } }

  package func hasOnly(_ letters: String = "", names: [String] = []) -> Bool {
    options.allSatisfy {
      $0.name.count == 1 && letters.contains($0.name) || names.contains($0.name)
    }
  }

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
