/// What the user might do, written as a string literal. Each `Command` that is interpolated is shown
/// in backticks, and kept so that it can be tried on a copy.
package struct Advice: Sendable, ExpressibleByStringInterpolation, StringInterpolationProtocol {
  package private(set) var text: String
  package private(set) var commands: [Command] = []

  init(text: String, commands: [Command]) {
    self.text = text
    self.commands = commands
  }

  package init(stringLiteral text: String) { self.text = text }
  package init(stringInterpolation: Advice) { self = stringInterpolation }
  package init(literalCapacity: Int, interpolationCount: Int) { text = "" }

  package mutating func appendLiteral(_ literal: String) { text += literal }
  package mutating func appendInterpolation(_ words: String) { text += words }
  package mutating func appendInterpolation(_ command: Command) { appendInterpolation([command]) }

  package mutating func appendInterpolation(_ list: [Command]) {
    text += list.map { "`\($0.line)`" }.joined(separator: ", ")
    commands += list
  }
}
