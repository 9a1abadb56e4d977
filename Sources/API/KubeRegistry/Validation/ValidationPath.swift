/// The field that a check looks at, such as `spec.containers[0].image`.
///
/// Extending an untracked path does no work. This is a plain value because the optimiser clones a
/// check for every closure passed to it, which makes release builds slow.
struct ValidationPath: ExpressibleByStringInterpolation, CustomStringConvertible {
  /// Nil while paths are not tracked.
  private(set) var text: String?

  var description: String { text ?? "" }

  static var untracked: ValidationPath { ValidationPath(nil) }

  init(_ text: String?) { self.text = text }
  init(stringLiteral text: String) { self.text = text }
  init(stringInterpolation: StringInterpolation) { text = stringInterpolation.text }

  @inline(never) static func + (path: ValidationPath, suffix: String) -> ValidationPath {
    ValidationPath(path.text.map { $0 + suffix })
  }

  /// The field `name` below this path, which may be the root.
  func child(_ name: String) -> ValidationPath {
    ValidationPath(text.map { $0.isEmpty ? name : "\($0).\(name)" })
  }

  struct StringInterpolation: StringInterpolationProtocol {
    fileprivate var text: String? = ""

    init(literalCapacity: Int, interpolationCount: Int) {}

    @inline(never) mutating func appendLiteral(_ literal: String) { text? += literal }
    mutating func appendInterpolation(_ name: String) { appendLiteral(name) }
    @inline(never) mutating func appendInterpolation(_ index: Int) { text? += String(index) }
    @inline(never) mutating func appendInterpolation(_ path: ValidationPath) {
      if let prefix: String = path.text { text? += prefix } else { text = nil }
    }
  }
}
