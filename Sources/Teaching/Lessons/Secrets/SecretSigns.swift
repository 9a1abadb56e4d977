import Platform

/// A quick test of whether a row may show some values. Where `ScreenSecrets` would cover one of them,
/// that row or a neighbour passes the test.
package struct SecretSigns: Sendable {
  private var pieces: Set<ArraySlice<Unicode.Scalar>> = []

  private static let length: Int = ScreenSecrets.shortestPiece

  init(of values: [SecretValue]) {
    for value in values {
      let encodings = (0..<ScreenSecrets.groupLength).map {
        Data(value.bytes.dropFirst($0)).base64EncodedString()
      }
      for spelling in value.parts + encodings { add(BareText(spelling).scalars) }
    }
  }

  package var isEmpty: Bool { pieces.isEmpty }

  private mutating func add(_ spelling: BareText.Scalars) {
    guard !spelling.isEmpty else { return }
    // A short value that is wrapped has only half of itself in a row.
    let length = min(Self.length, (spelling.count + 1) / 2)
    for start in 0...spelling.count - length { pieces.insert(spelling[start..<start + length]) }
    for end in 1..<Self.length { pieces.insert(spelling.prefix(end) + ["…"]) }
  }

  package func areIn(row: [Unicode.Scalar]) -> Bool {
    let text = BareText(source: row).scalars
    return text.indices.contains { start in
      (1...Self.length).contains { pieces.contains(text[start...].prefix($0)) }
    }
  }
}
