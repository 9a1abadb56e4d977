import KubeAPI

/// Text with actions in double braces, as Go's `text/template` has it: what stands behind
/// `kubectl get -o go-template=`, as `{{range .items}}{{.metadata.name}}{{"\n"}}{{end}}`.
///
/// Templates that call each other (`define`, `template`, `block`) are left out.
struct GoTemplate: Sendable {
  indirect enum Node: Sendable {
    case text(String)
    case action(Pipeline)
    /// `if` and `with`: one of the two lists, the first where the value is not empty.
    case choice(Pipeline, setsDot: Bool, [Node], otherwise: [Node])
    case range(Pipeline, [Node], otherwise: [Node])
    case jump(isBreak: Bool)
  }

  /// Commands, each of which gets the value of the one before it as its last argument.
  struct Pipeline: Sendable {
    /// What keeps its value; in a range, key and item.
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
    /// Where in the template an error says it is.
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

  /// What is wrong with a template, or with one on an object, in Go's words.
  struct Problem: Error {
    let message: String
    /// What was written before it came out.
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
