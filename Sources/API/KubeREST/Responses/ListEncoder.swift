import KubeAPI

/// Encodes the entries of a list in slices, which a gateway may give to several threads.
public struct ListEncoder: Sendable {
  public typealias Job = @Sendable (_ slice: Int) -> [UInt8]

  /// Inside the world, where there are no threads.
  public static let serial: ListEncoder = ListEncoder { count, job in (0..<count).map(job) }

  private static let sliceLength: Int = 250
  private let run: @Sendable (Int, @escaping Job) -> [[UInt8]]

  /// - Parameter run: does the job for each slice, and returns the results in order.
  public init(_ run: @escaping @Sendable (_ slices: Int, _ job: @escaping Job) -> [[UInt8]]) {
    self.run = run
  }

  /// One entry at a time, since a tree of a long list takes many times the memory of its text.
  ///
  /// - Parameter empty: the list without entries, whose last field is their array.
  func line(of empty: JSONValue, count: Int, entry: @escaping @Sendable (Int) -> JSONValue)
    -> [UInt8]
  {
    let slices = run((count + Self.sliceLength - 1) / Self.sliceLength) { slice in
      var bytes: [UInt8] = []
      for index in slice * Self.sliceLength..<min(count, (slice + 1) * Self.sliceLength) {
        if index > 0 { bytes.append(UInt8(ascii: ",")) }
        entry(index).encode(into: &bytes)
      }
      return bytes
    }
    var bytes = empty.line
    let end = Array(bytes.suffix("]}\n".utf8.count))
    bytes.removeLast(end.count)
    bytes.reserveCapacity(slices.reduce(bytes.count + end.count) { $0 + $1.count })
    for slice in slices + [end] { bytes.append(contentsOf: slice) }
    return bytes
  }
}
