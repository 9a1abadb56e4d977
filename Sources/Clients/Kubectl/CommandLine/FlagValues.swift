import Basics

/// Parses flag values in order, as pflag does, with Go's error messages.
extension KubectlFlags {
  private static let integers = [
    "current-replicas", "grace-period", "node-port", "replicas", "revision", "to-revision",
  ]

  /// Validates and normalizes a flag's value.
  func checked(_ value: String, of name: String) throws(KubectlProblem) -> String {
    if name == "context", !["", KubectlContext.name].contains(value) {
      throw KubectlProblem(message: "error: context \"\(value)\" does not exist")
    }
    if impliedValue(of: name) == "true" { return String(try bool(value, of: name)) }
    // `--port` is an integer for `create`, and a string for other verbs.
    if Self.integers.contains(name) || (name == "port" && isCreateCommand) {
      _ = try integer(value, of: name)
    } else if name == "timeout" {
      _ = try duration(value, of: name)
    }
    return value
  }

  private func bool(_ text: String, of name: String) throws(KubectlProblem) -> Bool {
    if let value = Bool(flagValue: text) { return value }
    throw invalid(text, of: name, "strconv.ParseBool: parsing \"\(text)\": invalid syntax")
  }

  func integer(_ text: String, of name: String) throws(KubectlProblem) -> Int {
    // The integer flags of `create` have 32 bits, except `--node-port`.
    let isShort = isCreateCommand && name != "node-port"
    if let number = Int(text), !isShort || Int32(exactly: number) != nil { return number }
    let digits = text.hasPrefix("-") || text.hasPrefix("+") ? text.dropFirst() : text[...]
    let isNumber = !digits.isEmpty && digits.allSatisfy { "0123456789".contains($0) }
    throw invalid(
      text, of: name,
      "strconv.ParseInt: parsing \"\(text)\": "
        + (isNumber ? "value out of range" : "invalid syntax"))
  }

  /// Parses a Go duration, such as `90s` or `1m30s`.
  func duration(_ text: String, of name: String) throws(KubectlProblem) -> Span {
    if let span = Span(goDuration: text) { return span }
    throw invalid(text, of: name, "time: " + Self.problem(ofDuration: text))
  }

  /// The error from `time.ParseDuration` for an invalid duration.
  private static func problem(ofDuration text: String) -> String {
    let shown = "duration \"\(text)\""
    var rest = text.hasPrefix("-") || text.hasPrefix("+") ? text.dropFirst() : text[...]
    while !rest.isEmpty {
      let number = rest.prefix { "0123456789.".contains($0) }
      guard number.contains(where: { $0 != "." }) else { break }
      rest = rest.dropFirst(number.count)
      let unit = rest.prefix { !"0123456789.".contains($0) }
      guard !unit.isEmpty else { return "missing unit in " + shown }
      guard ["ns", "us", "µs", "μs", "ms", "s", "m", "h"].contains(unit) else {
        return "unknown unit \"\(unit)\" in " + shown
      }
      rest = rest.dropFirst(unit.count)
    }
    return "invalid " + shown
  }

  private func invalid(_ text: String, of name: String, _ why: String) -> KubectlProblem {
    problem("invalid argument \"\(text)\" for \"\(shown(name))\" flag: \(why)")
  }
}

extension Bool {
  /// Go's `strconv.ParseBool`.
  init?(flagValue text: String) {
    switch text {
    case "1", "t", "T", "true", "TRUE", "True": self = true
    case "0", "f", "F", "false", "FALSE", "False": self = false
    default: return nil
    }
  }
}
