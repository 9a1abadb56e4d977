import KubeAPI

/// A Go `text/template`, for `kubectl get -o go-template=`: `{{range
/// .items}}{{.metadata.name}}{{"\n"}}{{end}}`.
///
/// Nested templates (`define`, `template`, `block`) are not supported.
struct GoTemplate: Sendable {
  indirect enum Node: Sendable {
    case text(String)
    case action(Pipeline)
    /// `if` and `with`: runs the first list if the value is not empty, and `otherwise` if it is.
    case choice(Pipeline, setsDot: Bool, [Node], otherwise: [Node])
    case range(Pipeline, [Node], otherwise: [Node])
    case jump(isBreak: Bool)
  }

  /// Commands, each of which gets the value of the one before it as its last argument.
  struct Pipeline: Sendable {
    /// The variables that receive the result; in a range, the key and the item.
    var variables: [String] = []
    /// `=` instead of `:=`.
    var isAssignment = false
    var commands: [Command] = []
    var text: String { commands.map(\.text).joined(separator: " | ") }
  }

  struct Command: Sendable {
    var words: [Word] = []
    var text: String { words.map(\.text).joined(separator: " ") }
  }

  struct Word: Sendable {
    let term: Term
    /// The position in the template to report in errors.
    let position: Int
    let text: String
  }

  indirect enum Term: Sendable {
    case null, dot
    case field([String])
    case variable(String, [String])
    case literal(JSONValue)
    case function(String)
    case pipeline(Pipeline, [String])
  }

  /// A template parse or execution error, with Go's message.
  struct Problem: Error {
    let message: String
    /// The output produced before the error.
    var written = ""
  }

  let text: String
  private let nodes: [Node]

  init(_ text: String) throws(Problem) {
    self.text = text
    var parser = GoTemplateParser(text)
    nodes = try parser.template()
  }

  /// The template filled in with `value`.
  func text(for value: JSONValue) throws(Problem) -> String {
    var evaluation = GoTemplateEvaluation(of: value, in: text)
    do throws(Problem) { try evaluation.run(nodes) } catch {
      throw Problem(message: error.message, written: evaluation.output)
    }
    return evaluation.output
  }
}
