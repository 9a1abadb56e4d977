import CZlib
import KubeAPI

/// The etcd snapshots of one recording. Each is stored once, compressed; later restores give its ID.
struct SnapshotTable: Sendable {
  /// The limit on the uncompressed size of all snapshots in a recording.
  private static let maximumBytes: Int = 1 << 30

  private var snapshots: [(id: Int64, bytes: [UInt8])] = []

  mutating func encode(_ snapshot: [UInt8]) -> JSONValue {
    if let id: Int64 = snapshots.first(where: { $0.bytes == snapshot })?.id {
      return .object(JSONObject([("id", .integer(id))]))
    }
    var length: uLong = compressBound(uLong(snapshot.count))
    var compressed: [UInt8] = Array(repeating: 0, count: Int(length))
    guard compress(&compressed, &length, snapshot, uLong(snapshot.count)) == Z_OK else {
      return .string(Base64.encode(snapshot))
    }
    let id: Int64 = Int64(snapshots.count + 1)
    snapshots.append((id, snapshot))
    return .object(
      JSONObject([
        ("id", .integer(id)), ("size", .integer(Int64(snapshot.count))),
        ("zlib", .string(Base64.encode(Array(compressed[..<Int(length)])))),
      ]))
  }

  /// Also reads an uncompressed snapshot, which is a base64 string.
  mutating func decode(_ json: JSONValue) throws(RecordingProblem) -> [UInt8] {
    if let bytes: [UInt8] = json.stringValue.flatMap({ Base64.decode($0) }) { return bytes }
    guard let id: Int64 = json["id"]?.integerValue else {
      throw RecordingProblem(message: "expected a snapshot: base64, or {id, size, zlib}")
    }
    guard let text: String = json["zlib"]?.stringValue else {
      guard let bytes: [UInt8] = snapshots.last(where: { $0.id == id })?.bytes else {
        throw RecordingProblem(message: "no earlier step holds snapshot \(id)")
      }
      return bytes
    }
    let available: Int = snapshots.reduce(Self.maximumBytes) { $0 - $1.bytes.count }
    guard let size: Int64 = json["size"]?.integerValue, size >= 0, size <= available else {
      throw RecordingProblem(
        message: "expected a snapshot size within the limit of 1 GiB per recording")
    }
    var length: uLong = uLong(size)
    var bytes: [UInt8] = Array(repeating: 0, count: Int(size))
    guard let compressed: [UInt8] = Base64.decode(text),
      uncompress(&bytes, &length, compressed, uLong(compressed.count)) == Z_OK, length == size
    else { throw RecordingProblem(message: "snapshot \(id) is damaged") }
    snapshots.append((id, bytes))
    return bytes
  }
}
