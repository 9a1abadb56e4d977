import KubeAPI

/// `kubectl explain pod.spec.containers [--recursive]`: describes a field and lists those in it.
struct ExplainVerb: KubectlVerb {
  static var isReading: Bool { true }

  private let kind: ResourceKind
  /// The requested field; nil for the object itself.
  private var field: FieldOutline?
  private var fieldDescription: String?
  private let isRecursive: Bool
  private var path: [String] = []
  /// The field that the kind does not have.
  private var missing: String?
  /// The schema of what is explained, if a CustomResourceDefinition has it.
  private var customSchema: JSONValue?

  init(_ arguments: KubectlArguments) throws(KubectlProblem) {
    guard let word = arguments.words.first else {
      throw KubectlProblem(
        message: "error: You must specify the type of resource to explain. Use \"kubectl "
          + "api-resources\" for a complete list of supported resources.")
    }
    guard arguments.words.count == 1 else {
      throw KubectlProblem(message: "error: We accept only this format: explain RESOURCE")
    }
    isRecursive = arguments.isSet("recursive")
    let path = word.split(separator: ".").map(String.init)
    let kind = try arguments.kinds(path.first ?? word)[0]
    self.kind = kind
    // The argument may include the group, as in `deployments.apps.spec`.
    let isWithGroup = !kind.group.isEmpty && word.hasPrefix(kind.groupResource)
    let groupLength = kind.group.split(separator: ".").count
    for name in path.dropFirst(isWithGroup ? 1 + groupLength : 1) {
      let fields = field?.fields ?? kind.outline
      guard let found = fields.first(where: { $0.name == name }) else {
        missing = path.last
        return
      }
      fieldDescription = description(of: found)
      field = found
      self.path.append(name)
    }
  }

  /// The built-in struct that is being explained.
  private var structName: String? { (field ?? kind.root).structName }

  private func description(of member: FieldOutline) -> String? {
    Self.schema(of: member.name, in: customSchema)?["description"]?.stringValue
      ?? structName.flatMap { Schema.description(of: member.name, in: $0) }
  }

  private static func schema(of name: String, in outer: JSONValue?) -> JSONValue? {
    (outer?["items"] ?? outer?["additionalProperties"] ?? outer)?["properties"]?[name]
  }

  /// For a built-in kind, the request only checks that a server is reachable.
  mutating func begin(_ io: inout KubectlIO) {
    io.send(
      kind.isCustom
        ? APIRequest(.get, .customResourceDefinition, name: kind.groupResource)
        : APIRequest(nonResourceURL: "/openapi/v3"))
  }

  mutating func receive(_ request: KubectlRequest, _ response: APIResponse, _ io: inout KubectlIO) {
    if case .status(let status) = response, status.isTransport { return io.fail(status) }
    if kind.isCustom, case .object(let definition) = response {
      let version = definition.fields["spec"]?.items("versions").first {
        $0.string("name") == kind.version
      }
      customSchema = path.reduce(version?["schema"]?["openAPIV3Schema"]) {
        Self.schema(of: $1, in: $0)
      }
      fieldDescription = customSchema?["description"]?.stringValue ?? fieldDescription
    }
    if !kind.group.isEmpty { io.print("GROUP:      \(kind.group)") }
    io.print("KIND:       \(kind.kind)\nVERSION:    \(kind.version)\n")
    if let missing { return io.fail("error: field \"\(missing)\" does not exist") }
    if let field {
      io.print("FIELD: \(field.name) <\(field.type)>")
      let values = field.values
      if !values.isEmpty { io.print("ENUM:") }
      for value in values { io.print("    " + value) }
      io.print(values.isEmpty ? "\n" : "")
    }
    let texts = [fieldDescription, structName.flatMap { Schema.descriptions[$0] }].compactMap { $0 }
    io.print("DESCRIPTION:")
    for text in texts.isEmpty ? ["<empty>"] : texts { wrap(text, &io) }
    io.print("")
    let fields = field?.fields ?? kind.outline
    if !fields.isEmpty { io.print("FIELDS:") }
    list(fields, depth: 1, &io)
    io.print("")
  }

  /// Prints indented text in lines of at most 80 columns.
  private func wrap(_ text: String, _ io: inout KubectlIO) {
    let margin = "   "
    var line = margin
    for word in text.split(separator: " ") {
      if line.count + word.count >= 80 {
        io.print(line)
        line = margin
      }
      line += " " + word
    }
    io.print(line)
  }

  private func list(
    _ fields: [FieldOutline], depth: Int, within outer: [String] = [], _ io: inout KubectlIO
  ) {
    let margin = String(repeating: " ", count: depth * 2)
    for field in fields {
      io.print(
        "\(margin)\(field.name)\t<\(field.type)>" + (field.isRequired ? " -required-" : ""))
      let values = field.values
      if !values.isEmpty {
        io.print(
          margin + "enum: "
            + (values.prefix(4) + (values.count > 4 ? ["...."] : []))
            .joined(separator: ", "))
      }
      if !isRecursive {
        wrap(description(of: field) ?? "<no description>", &io)
        io.print("")
      }
      // Types can be recursive, such as a CustomResourceDefinition's schema.
      let type: [String] = field.structName.map { [$0] } ?? []
      if isRecursive, !type.contains(where: outer.contains) {
        list(field.fields, depth: depth + 1, within: outer + type, &io)
      }
    }
  }
}
