import Basics

struct ProtobufProblem: Error {
  let message: String

  static let truncated: ProtobufProblem = ProtobufProblem(message: "unexpected EOF")
}

/// The fields of one protobuf message, split but not interpreted. SwiftProtobuf reads only
/// generated types, and the API's types are data here.
struct WireMessage {
  enum Value {
    case varint(UInt64)
    case fixed(UInt64)
    case bytes(ArraySlice<UInt8>)

    private static let wrongType: ProtobufProblem = ProtobufProblem(
      message: "proto: wrong wireType")

    func integer() throws(ProtobufProblem) -> Int64 {
      guard case .varint(let bits) = self else { throw Self.wrongType }
      return Int64(bitPattern: bits)
    }

    func double() throws(ProtobufProblem) -> Double {
      guard case .fixed(let bits) = self else { throw Self.wrongType }
      return Double(bitPattern: bits)
    }

    func data() throws(ProtobufProblem) -> ArraySlice<UInt8> {
      guard case .bytes(let bytes) = self else { throw Self.wrongType }
      return bytes
    }
  }

  private var fields: [(number: UInt64, value: Value)] = []

  init(_ bytes: ArraySlice<UInt8>) throws(ProtobufProblem) {
    var rest: ArraySlice<UInt8> = bytes
    while !rest.isEmpty {
      let tag: UInt64 = try Self.varint(&rest)
      guard tag >> 3 > 0 else { throw ProtobufProblem(message: "proto: illegal tag 0") }
      switch tag & 7 {
      case 0: fields.append((tag >> 3, .varint(try Self.varint(&rest))))
      case 1, 5:
        let bytes: ArraySlice<UInt8> = try Self.take(tag & 7 == 1 ? 8 : 4, from: &rest)
        let bits: UInt64 = bytes.reversed().reduce(0) { $0 << 8 | UInt64($1) }
        fields.append((tag >> 3, .fixed(bits)))
      case 2:
        let length: UInt64 = try Self.varint(&rest)
        fields.append((tag >> 3, .bytes(try Self.take(length, from: &rest))))
      default: throw ProtobufProblem(message: "proto: illegal wireType \(tag & 7)")
      }
    }
  }

  var isEmpty: Bool { fields.isEmpty }

  func all(_ number: Int) -> [Value] { fields.filter { $0.number == number }.map(\.value) }

  // An absent field is zero or empty, and the last of several wins.

  func integer(_ number: Int) throws(ProtobufProblem) -> Int64 {
    try (all(number).last ?? .varint(0)).integer()
  }

  func data(_ number: Int) throws(ProtobufProblem) -> ArraySlice<UInt8> {
    try (all(number).last ?? .bytes([])).data()
  }

  func string(_ number: Int) throws(ProtobufProblem) -> String {
    String(decoding: try data(number), as: UTF8.self)
  }

  func message(_ number: Int) throws(ProtobufProblem) -> WireMessage {
    try WireMessage(data(number))
  }

  static func varint(_ rest: inout ArraySlice<UInt8>) throws(ProtobufProblem) -> UInt64 {
    let available = rest.count
    if let value = Varint.read(from: &rest) { return value }
    guard available >= 10 else { throw .truncated }
    throw ProtobufProblem(message: "proto: integer overflow")
  }

  private static func take(_ count: UInt64, from rest: inout ArraySlice<UInt8>)
    throws(ProtobufProblem) -> ArraySlice<UInt8>
  {
    guard count <= rest.count else { throw .truncated }
    defer { rest = rest.dropFirst(Int(count)) }
    return rest.prefix(Int(count))
  }
}
