import Basics
import CKubeData

// Reads the schema files, each when it is first needed. `CKubeData/README.md` has their format.
extension Schema {
  private typealias Word = ArraySlice<UInt8>

  /// The types that essential kinds are made of.
  package static let essentialTypes: LookupTable<String, Struct> = types(
    kube_data_essential_types())
  package static let otherTypes: LookupTable<String, Struct> = types(kube_data_other_types())

  private static let enums: LookupTable<String, [String]> = {
    var table: LookupTable<String, [String]> = LookupTable()
    for words in paragraphs(kube_data_enums()) {
      table[text(words[0])] = words.dropFirst().map { text($0).replacing("~", with: " ") }
    }
    return table
  }()

  private static let packages: LookupTable<String, String> = {
    var table: LookupTable<String, String> = LookupTable()
    for words in paragraphs(kube_data_packages()) {
      for type in words.dropFirst() { table[text(type)] = text(words[0]) }
    }
    return table
  }()

  /// The OpenAPI name of a built-in struct, such as `io.k8s.api.apps.v1.Deployment`.
  package static func openAPIName(of type: String) -> String {
    (packages[type] ?? "io.k8s.api.core.v1") + "." + named(type).name
  }

  /// The type error from decoding a document as a built-in struct, or nil. Unknown fields are
  /// ignored.
  package static func typeError(in document: JSONValue, as type: String) -> String? {
    guard let object: JSONObject = document.objectValue else { return "expected an object" }
    do { try SchemaCheck.check(object, as: .builtIn(type)) } catch {
      if error.kind == .type { return error.reason }
    }
    return nil
  }

  /// The built-in struct of this name, which must exist.
  package static func named(_ name: String) -> Struct {
    guard let found: Struct = essentialTypes[name] ?? otherTypes[name] else {
      preconditionFailure("no type \(name) in the schema")
    }
    return found
  }

  /// The values that a string type allows, by its Go name; nil if it allows any.
  package static func values(of type: String) -> [String]? { enums[type] }

  private static func types(_ data: UnsafePointer<CChar>) -> LookupTable<String, Struct> {
    var table: LookupTable<String, Struct> = LookupTable()
    for words in paragraphs(data) {
      var name: Word = words[0]
      table[text(words[0])] = Struct(
        name: text(cut(&name, at: ".") ?? name), fields: words.dropFirst().map(field))
    }
    return table
  }

  /// The words of each paragraph. An indented line continues a paragraph.
  private static func paragraphs(_ data: UnsafePointer<CChar>) -> [[Word]] {
    var paragraphs: [[Word]] = []
    for line in Array(String(cString: data).utf8).split(separator: UInt8(ascii: "\n")) {
      if line.first != UInt8(ascii: " ") { paragraphs.append([]) }
      paragraphs[paragraphs.count - 1] += line.split(separator: UInt8(ascii: " "))
    }
    return paragraphs
  }

  private static func field(_ word: Word) -> Field {
    var name: Word = word
    guard var rest: Word = cut(&name, at: ":"), let numbers: Word = cut(&rest, at: "#") else {
      preconditionFailure("malformed field \(text(word))")
    }
    var listType: ListType? = drop("^", from: &rest) ? .atomic : nil
    if let keys: Word = cut(&rest, at: "%") {
      listType = keys.isEmpty ? .set : .map(keys.split(separator: UInt8(ascii: ",")).map(text))
    }
    let retainsKeys: Bool = drop("~", from: &rest)
    let mergeKey: MergeKey? = cut(&rest, at: "@").map { $0.isEmpty ? .value : .field(text($0)) }
    let isOptional: Bool = drop("?", from: &rest)
    let isAlwaysWritten: Bool = drop("!", from: &rest)
    let isRequired: Bool = drop("+", from: &rest) || isAlwaysWritten && !isOptional
    return Field(
      text(name), shape(rest), isAlwaysWritten: isAlwaysWritten, isRequired: isRequired,
      mergeKey: mergeKey, retainsKeys: retainsKeys, listType: listType,
      protobufPath: numbers.split(separator: UInt8(ascii: ".")).compactMap { Int(text($0)) })
  }

  private static func shape(_ word: Word) -> Shape {
    if word.first == UInt8(ascii: "*") { return .pointer(shape(word.dropFirst())) }
    if word.first == UInt8(ascii: "[") { return .list(shape(word.dropFirst().dropLast())) }
    var body: Word = word
    let goName: String? = word.last == UInt8(ascii: "}") ? nil : cut(&body, at: "=").map(text)
    if body.first == UInt8(ascii: "{") {
      return .map(shape(body.dropFirst().dropLast()), goName: goName)
    }
    guard let scalar: Scalar = Scalar(rawValue: text(body)) else {
      return .named(.builtIn(text(body)))
    }
    return .scalar(scalar, goName: goName)
  }

  /// Cuts `word` short at the last `mark`, and returns what followed the mark.
  private static func cut(_ word: inout Word, at mark: Unicode.Scalar) -> Word? {
    guard let index: Int = word.lastIndex(of: UInt8(ascii: mark)) else { return nil }
    defer { word = word[..<index] }
    return word[(index + 1)...]
  }

  private static func drop(_ mark: Unicode.Scalar, from word: inout Word) -> Bool {
    word.last == UInt8(ascii: mark) && word.popLast() != nil
  }

  private static func text(_ word: Word) -> String { String(decoding: word, as: UTF8.self) }
}
