import KubeAPI
import Manifests

/// Receives one object of a dump, the kind of its list if that is known yet, and its first line.
typealias TakeObject = (_ object: JSONValue, _ list: String, _ line: Int) throws(ManifestProblem) ->
  Void

/// Splits JSON into its top-level objects and their `items`, and parses one at a time.
struct JSONDump {
  private let text: DumpText
  /// The open top-level object, without its items.
  private var outer: (bytes: [UInt8], line: Int) = ([], 1)
  private var item: (bytes: [UInt8], line: Int) = ([], 1)
  private var depth: Int = 0
  /// The depth between the items of the open list.
  private var listDepth: Int?
  private var listKind: String = ""
  private var isInString: Bool = false
  private var isEscaped: Bool = false
  private var line: Int = 1

  init(_ text: DumpText) { self.text = text }

  mutating func read(first: [UInt8], take: TakeObject) throws(ManifestProblem) {
    var next: [UInt8]? = first
    while let chunk = next {
      try scan(chunk, take)
      guard max(outer.bytes.count, item.bytes.count) <= DumpLimits.objectBytes else {
        throw text.problem(DumpLimits.objectTooLarge, line: line)
      }
      next = try text.next()
    }
    guard depth == 0 else {
      throw text.problem(DumpLimits.cutOff + "; expected the rest of the JSON", line: line)
    }
  }

  private mutating func scan(_ chunk: [UInt8], _ take: TakeObject) throws(ManifestProblem) {
    var (start, at) = (0, 0)
    let count = chunk.count
    while at < count {
      let byte = chunk[at]
      at += 1
      if byte == 10 { line += 1 }
      if isInString {
        isInString = isEscaped || byte != 0x22
        isEscaped = !isEscaped && byte == 0x5C
      } else if byte | 0x20 == 0x7B {
        keep(chunk[start..<at - 1])
        start = at - 1
        open(isArray: byte == 0x5B)
      } else if byte | 0x20 == 0x7D, depth > 0 {
        keep(chunk[start..<at])
        start = at
        try close(take)
      } else if depth == 0 || depth == listDepth {
        guard byte <= 0x20 || byte == 0x2C && depth > 0 else {
          throw text.problem(
            "the dump is mixed with other text; expected only JSON objects in this file", line: line
          )
        }
      } else {
        isInString = byte == 0x22
      }
    }
    keep(chunk[start...])
  }

  private mutating func keep(_ bytes: ArraySlice<UInt8>) {
    if let listDepth {
      if depth > listDepth { item.bytes += bytes }
    } else if depth > 0 {
      outer.bytes += bytes
    }
  }

  private mutating func open(isArray: Bool) {
    if depth == 0 { (outer, listKind) = (([], line), "") }
    if depth == listDepth { item = ([], line) }
    if isArray, listDepth == nil, depth <= 1 {
      let key = outer.bytes.suffix(32).filter { $0 > 0x20 }.suffix(8)
      if depth == 0 || key.elementsEqual("\"items\":".utf8) {
        listDepth = depth + 1
        outer.bytes += "[]".utf8
        listKind = (try? JSONParser.parse(outer.bytes + "}".utf8))?.string("kind") ?? ""
      }
    }
    depth += 1
  }

  private mutating func close(_ take: TakeObject) throws(ManifestProblem) {
    depth -= 1
    if depth == listDepth {
      try take(try parse(item), listKind, item.line)
    } else if depth + 1 == listDepth {
      listDepth = nil
    } else if depth == 0 {
      try take(try parse(outer), "", outer.line)
    }
  }

  private func parse(_ part: (bytes: [UInt8], line: Int)) throws(ManifestProblem) -> JSONValue {
    do { return try JSONParser.parse(part.bytes) } catch {
      throw text.problem(error.message, line: part.line + error.line - 1, column: error.column)
    }
  }
}
