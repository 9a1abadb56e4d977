/// A decoded path and query.
package struct RequestURL: Sendable {
  package let segments: [String]
  private var parameters: [(name: String, value: String)] = []

  package init(segments: [String]) { self.segments = segments }

  package init(_ target: String) throws(APIStatus) {
    let (path, query): (ArraySlice<UInt8>, ArraySlice<UInt8>) = Self.cut(
      Array(target.utf8)[...], at: "?")
    guard let decoded: [UInt8] = Self.unescaped(path) else {
      throw .badRequest("invalid URL escape in the path")
    }
    segments = decoded.split(separator: UInt8(ascii: "/")).map {
      String(decoding: $0, as: UTF8.self)
    }
    let spaced: [UInt8] = query.map { $0 == UInt8(ascii: "+") ? UInt8(ascii: " ") : $0 }
    for pair in spaced.split(separator: UInt8(ascii: "&")) {
      let parts: (ArraySlice<UInt8>, ArraySlice<UInt8>) = Self.cut(pair, at: "=")
      guard let name: [UInt8] = Self.unescaped(parts.0),
        let value: [UInt8] = Self.unescaped(parts.1)
      else { throw .badRequest("invalid URL escape in the query") }
      parameters.append(
        (String(decoding: name, as: UTF8.self), String(decoding: value, as: UTF8.self)))
    }
  }

  package func all(_ name: String) -> [String] {
    parameters.filter { $0.name == name }.map(\.value)
  }

  /// The first value of a parameter; nil if it is absent or empty.
  package subscript(name: String) -> String? { all(name).first.flatMap { $0.isEmpty ? nil : $0 } }

  /// A parameter that is present is true unless it is `0` or `false`.
  package func flag(_ name: String) -> Bool {
    all(name).first.map { $0 != "0" && $0.lowercased() != "false" } ?? false
  }

  /// Clamped to 32 bits, so that no count or number of seconds overflows later.
  package func integer(_ name: String) throws(APIStatus) -> Int? {
    guard let text: String = self[name] else { return nil }
    guard let number: Int64 = Int64(text) else {
      throw .badRequest("strconv.ParseInt: parsing \"\(text)\": invalid syntax")
    }
    return Int(Int32(clamping: number))
  }

  private static func cut(_ bytes: ArraySlice<UInt8>, at mark: Unicode.Scalar) -> (
    ArraySlice<UInt8>, ArraySlice<UInt8>
  ) {
    let head: ArraySlice<UInt8> = bytes.prefix { $0 != UInt8(ascii: mark) }
    return (head, bytes.dropFirst(head.count + 1))
  }

  private static func unescaped(_ escaped: ArraySlice<UInt8>) -> [UInt8]? {
    var rest: ArraySlice<UInt8> = escaped
    var bytes: [UInt8] = []
    while var byte: UInt8 = rest.popFirst() {
      if byte == UInt8(ascii: "%") {
        let digits: [Int] = rest.prefix(2).compactMap {
          Character(Unicode.Scalar($0)).hexDigitValue
        }
        guard digits.count == 2 else { return nil }
        byte = UInt8(digits[0] * 16 + digits[1])
        rest.removeFirst(2)
      }
      bytes.append(byte)
    }
    return bytes
  }
}
