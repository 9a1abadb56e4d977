/// Frames as one SVG that plays in a loop. Each version of a row is stored once, with the time
/// during which it is visible.
public struct AnimatedSVG: Sendable {
  private let title: String
  private let foreground: UInt32
  private let background: UInt32
  private var opening: String?
  /// For each row, its versions in order.
  private var rows: [[(from: Int, markup: String)]] = []
  private var last: Int?

  /// The least time between two frames, in milliseconds.
  public var interval: Int = 500
  /// The most that is recorded, in milliseconds.
  private static let limit: Int = 300_000

  /// Shows only the still frame to a reader who asks for less motion. A style cannot stop
  /// `animate`, but what a group holds can have a visibility of its own.
  private static let reducedMotion: String = """
    <style>@media (prefers-reduced-motion: reduce) { .orrery-passing { display: none } \
    .orrery-still * { visibility: visible } }</style>

    """

  public init(title: String = "Orrery", foreground: UInt32, background: UInt32) {
    self.title = title
    self.foreground = foreground
    self.background = background
  }

  /// The first frame decides the size.
  public mutating func add(_ buffer: CellBuffer, milliseconds: Int) {
    guard milliseconds <= Self.limit, last.map({ milliseconds >= $0 + interval }) ?? true
    else { return }
    if opening == nil {
      opening = buffer.svgOpening(title: title, background: background)
      rows = Array(repeating: [], count: buffer.height)
    }
    for y in 0..<min(rows.count, buffer.height) {
      let markup = buffer.svg(row: y, foreground: foreground, background: background)
      if markup != rows[y].last?.markup { rows[y].append((last == nil ? 0 : milliseconds, markup)) }
    }
    last = milliseconds
  }

  public var text: String {
    guard let opening, let last else { return "" }
    let length = last + 2_000
    func fraction(_ time: Int) -> String {
      time >= length ? "1" : "0." + String(100_000 + time * 100_000 / length).dropFirst()
    }
    var out = opening + Self.reducedMotion
    for versions in rows {
      for (index, version) in versions.enumerated() {
        let end = index + 1 < versions.count ? versions[index + 1].from : length
        // A viewer that does not animate shows the frame at a third of the time.
        let isStill = (version.from..<end).contains(length / 3)
        let attributes =
          isStill
          ? "class=\"orrery-still\" visibility=\"visible\""
          : "class=\"orrery-passing\" visibility=\"hidden\""
        out +=
          "<g \(attributes)><animate attributeName=\"visibility\""
          + " values=\"hidden;visible;hidden\" keyTimes=\"0;\(fraction(version.from));\(fraction(end))\""
          + " dur=\"\(length)ms\" calcMode=\"discrete\" repeatCount=\"indefinite\"/>\n\(version.markup)</g>\n"
      }
    }
    return out + "</svg>\n"
  }
}
