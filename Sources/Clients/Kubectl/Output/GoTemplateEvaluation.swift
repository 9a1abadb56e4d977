import KubeAPI

/// Executes a template.
struct GoTemplateEvaluation {
  private(set) var output = ""
  private let template: String
  /// The variables in scope, innermost last.
  private var variables: [(name: String, value: JSONValue)]
  private var dot: JSONValue
  /// True while a `break` unwinds to its range, false for a `continue`, and nil otherwise.
  private var leaves: Bool?

  init(of value: JSONValue, in template: String) {
    self.template = template
    dot = value
    variables = [("$", value)]
  }

  mutating func run(_ nodes: [GoTemplate.Node]) throws(GoTemplate.Problem) {
    for node in nodes {
      if leaves != nil { return }
      switch node {
      case .text(let text): output += text
      case .jump(let isBreak): leaves = isBreak
      case .action(let pipeline):
        let value = try evaluate(pipeline)
        if pipeline.variables.isEmpty {
          output += value == .null ? "<no value>" : value.goText
        }
      case .choice(let condition, let setsDot, let body, let otherwise):
        let known = variables.count
        let value = try evaluate(condition)
        let outer = dot
        if setsDot, value.isTrue { dot = value }
        try run(value.isTrue ? body : otherwise)
        dot = outer
        variables.removeLast(variables.count - known)
      case .range(let pipeline, let body, let otherwise):
        try range(pipeline, body, otherwise)
      }
    }
  }

  private mutating func range(
    _ pipeline: GoTemplate.Pipeline, _ body: [GoTemplate.Node], _ otherwise: [GoTemplate.Node]
  ) throws(GoTemplate.Problem) {
    var quiet = pipeline
    quiet.variables = []
    let value = try evaluate(quiet)
    let items: [(JSONValue, JSONValue)]
    switch value {
    case .null: items = []
    case .array(let all): items = all.enumerated().map { (.integer(Int64($0.offset)), $0.element) }
    case .object(let object):
      items = object.fields.sorted { $0.key < $1.key }.map { (.string($0.key), $0.value) }
    case .integer(let count) where count <= 1_000_000:
      items = (0..<max(count, 0)).map { (.integer($0), .integer($0)) }
    default:
      throw problem(
        pipeline.commands.first?.words.first, pipeline.text,
        "range can't iterate over \(value.goText)")
    }
    if items.isEmpty { return try run(otherwise) }
    let (outer, known) = (dot, variables.count)
    for (key, item) in items {
      dot = item
      switch pipeline.variables.count {
      case 0: break
      case 1: set(pipeline.variables[0], item, pipeline.isAssignment)
      default:
        set(pipeline.variables[0], key, pipeline.isAssignment)
        set(pipeline.variables[1], item, pipeline.isAssignment)
      }
      try run(body)
      variables.removeLast(variables.count - known)
      let isOver = leaves == true
      leaves = nil
      if isOver { break }
    }
    dot = outer
  }

  private mutating func set(_ name: String, _ value: JSONValue, _ isAssignment: Bool) {
    if isAssignment, let at = variables.lastIndex(where: { $0.name == name }) {
      variables[at].value = value
    } else {
      variables.append((name, value))
    }
  }

  // MARK: Values

  private mutating func evaluate(
    _ pipeline: GoTemplate.Pipeline
  ) throws(GoTemplate.Problem) -> JSONValue {
    var value: JSONValue?
    for command in pipeline.commands { value = try evaluate(command, last: value) }
    let result = value ?? .null
    for name in pipeline.variables { set(name, result, pipeline.isAssignment) }
    return result
  }

  private mutating func evaluate(
    _ command: GoTemplate.Command, last: JSONValue?
  ) throws(GoTemplate.Problem) -> JSONValue {
    let first = command.words[0]
    if case .function(let name) = first.term, let function = GoTemplateFunction(rawValue: name) {
      var arguments: [JSONValue] = []
      for word in command.words.dropFirst() {
        arguments.append(try evaluate(word))
        // Short-circuit: skip the remaining arguments once the result is known.
        if function.isSettled(by: arguments) { return arguments[arguments.count - 1] }
      }
      if let last { arguments.append(last) }
      do throws(GoTemplate.Problem) { return try function.call(arguments) } catch {
        throw problem(first, command.text, error.message)
      }
    }
    let hasArguments = command.words.count > 1 || last != nil
    switch first.term {
    case .null: throw problem(first, first.text, "nil is not a command")
    case .field(let names) where hasArguments, .variable(_, let names) where hasArguments:
      let name = names.last ?? first.text
      throw problem(first, first.text, "\(name) is not a method but has arguments")
    case _ where hasArguments:
      throw problem(first, first.text, "can't give argument to non-function \(first.text)")
    default: return try evaluate(first)
    }
  }

  private mutating func evaluate(
    _ word: GoTemplate.Word
  ) throws(GoTemplate.Problem) -> JSONValue {
    switch word.term {
    case .null: return .null
    case .dot: return dot
    case .literal(let value): return value
    case .field(let names): return try field(names, of: dot, word)
    case .variable(let name, let names):
      let value = variables.last { $0.name == name }?.value ?? .null
      return try field(names, of: value, word)
    case .pipeline(let pipeline, let names):
      return try field(names, of: try evaluate(pipeline), word)
    case .function:
      return try evaluate(GoTemplate.Command(words: [word]), last: nil)
    }
  }

  /// Looks up a chain of fields. A missing field, and any field below it, has no value.
  private func field(
    _ names: [String], of value: JSONValue, _ word: GoTemplate.Word
  ) throws(GoTemplate.Problem) -> JSONValue {
    var value = value
    for name in names {
      switch value {
      case .null: return .null
      case .object(let object): value = object[name] ?? .null
      default:
        throw problem(word, word.text, "can't evaluate field \(name) in type interface {}")
      }
    }
    return value
  }

  private func problem(
    _ word: GoTemplate.Word?, _ text: String, _ why: String
  ) -> GoTemplate.Problem {
    let before = template.utf8.prefix(word?.position ?? 0)
    let line = 1 + before.count { $0 == UInt8(ascii: "\n") }
    let column = before.reversed().prefix { $0 != UInt8(ascii: "\n") }.count
    return GoTemplate.Problem(
      message: "template: output:\(line):\(column): executing \"output\" at <\(text)>: \(why)")
  }
}

extension JSONValue {
  /// Whether `if` treats the value as true: it is not the empty value of its type.
  var isTrue: Bool {
    switch self {
    case .null: false
    case .bool(let flag): flag
    case .integer(let number): number != 0
    case .number(let text): Double(text) != 0
    case .string(let text): !text.isEmpty
    case .array(let items): !items.isEmpty
    case .object(let object): !object.isEmpty
    }
  }
}
