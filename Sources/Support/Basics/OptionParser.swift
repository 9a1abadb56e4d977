/// Splits a command line into options and operands, as getopt and pflag do. The caller says what
/// each option means, and words its own errors.
package struct OptionParser: Sendable {
  /// An option as it was typed.
  package struct Written {
    /// Without dashes. A short option's name is one letter.
    package let name: String
    package let isShort: Bool
    /// The rest of its word from the option on, as `-o=wide` in `-Ao=wide`.
    package let text: String
    /// What it would take as its value.
    package let candidate: String?
  }

  /// The option's usual name, and its value if it stands alone. Nil makes it take a value.
  package typealias Meaning = (name: String, implied: String?)

  package private(set) var options: [(name: String, value: String)] = []
  package private(set) var operands: [String] = []
  /// The number of operands before `--`; nil without one.
  package private(set) var operandsBeforeDashes: Int?

  /// - Parameters:
  ///   - stopsAtOperand: what follows the first operand is another program's command line.
  ///   - isLong: whether a word with one dash is a long option, as for Go programs and find.
  ///   - missing: the value of an option that the line ends without.
  package init<Failure>(
    _ words: some Collection<String>, stopsAtOperand: Bool = false,
    isLong: (Substring) -> Bool = { _ in false },
    meaning: (Written) throws(Failure) -> Meaning,
    missing: (Written) throws(Failure) -> String
  ) throws(Failure) {
    var rest = Array(words)[...]
    while let word = rest.popFirst() {
      guard word != "--" else {
        operandsBeforeDashes = operands.count
        break
      }
      guard word.first == "-", word.count > 1 else {
        operands.append(word)
        if stopsAtOperand { break }
        continue
      }
      let isShort = !word.hasPrefix("--") && !isLong(word.dropFirst())
      var letters = word.dropFirst(word.hasPrefix("--") ? 2 : 1)
      while !letters.isEmpty {
        let (text, name) = (
          "-" + letters, isShort ? letters.prefix(1) : letters.prefix { $0 != "=" }
        )
        letters = letters[name.endIndex...]
        let attached = letters.isEmpty ? nil : String(letters.trimmingPrefix("="))
        let written = Written(
          name: String(name), isShort: isShort, text: isShort ? text : word,
          candidate: attached ?? rest.first)
        let (usual, implied) = try meaning(written)
        if let implied, letters.first != "=" {
          options.append((usual, implied))
        } else if let value = attached ?? rest.popFirst() {
          options.append((usual, value))
          letters = ""
        } else {
          options.append((usual, try missing(written)))
        }
      }
    }
    operands += rest
  }
}
