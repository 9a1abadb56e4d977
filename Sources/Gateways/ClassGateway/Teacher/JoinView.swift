import CClass
import TerminalCore
import Widgets

/// The screen that learners copy from: a QR code, the address, and the code in large digits.
struct JoinView {
  /// Three by five pixels, a row to each octal digit.
  private static let font: [Character: Int] = [
    "0": 0o75557, "1": 0o26227, "2": 0o71747, "3": 0o71717, "4": 0o55711, "5": 0o74717,
    "6": 0o74757, "7": 0o71111, "8": 0o75757, "9": 0o75717, "-": 0o00700,
  ]

  private let address: String
  private let code: String
  private let notices: [String]
  private let warning: String?
  /// The light modules, with a margin. Empty without libqrencode.
  private let qr: [[Bool]]

  init(_ address: ClassAddress, code: String, link: String) {
    self.address = String(address.page.dropLast())
    self.code = code
    notices = address.notices
    warning = address.localAdvice ?? address.certificateAdvice
    var modules = [Bool](repeating: false, count: 100 * 100)
    let width = Int(orrery_qr_code(link, &modules, Int32(modules.count)))
    let (inside, all) = (0..<width, width == 0 ? 0..<0 : -2..<width + 2)
    qr = all.map { y in
      all.map { x in !(inside.contains(x) && inside.contains(y) && modules[y * width + x]) }
    }
  }

  var summary: String { "\(address)  code \(code)" }

  private var digits: [[Bool]] {
    [12, 9, 6, 3, 0].map { (shift: Int) in
      code.flatMap { (digit: Character) -> [Bool] in
        let row: Int = Self.font[digit, default: 0] >> shift
        return [4, 2, 1, 0].map { (bit: Int) in row & bit != 0 }
      }.dropLast()
    }
  }

  func render(into buffer: inout CellBuffer, roster: Roster, theme: Theme) {
    let (title, rest) = buffer.bounds.cut(top: 1)
    var (body, footer) = rest.cut(bottom: notices.count + 2)
    buffer.titleBar(title, "Join the class", roster.attendance, theme: theme)
    let hints: [HintLine.Hint] = [
      .init("Enter", "Dashboard", priority: 3), .init("Tab", "Board", priority: 2),
      .init("F2", "Switch between the two"), .init("?", "Help", priority: 2),
    ]
    _ = HintLine(hints).render(into: &buffer, in: footer.row(notices.count + 1), theme: theme)
    let isAscii = theme.glyphs.alphabet == .ascii
    let (large, code) = (Pixels(digits, isAscii: isAscii), Pixels(qr, isAscii: isAscii))
    let scale = code.scale(
      toFit: body.cut(right: max(body.width * 2 / 5, 39)).rest.inset(horizontal: 2))
    let lack =
      qr.isEmpty ? "Install libqrencode4 for a QR code" : "A larger terminal shows a QR code"
    let advice = warning ?? (scale == 0 ? lack : "")
    for (row, line) in (notices + [advice]).enumerated() {
      buffer.line(
        line, in: footer.inset(horizontal: 1), row: row, style: theme[.warn],
        ellipsis: theme.glyphs.ellipsis)
    }
    if scale > 0 {
      let (left, right) = body.cut(left: code.size(at: scale).width + 4)
      let (white, black) = (Color.rgb(0xFFFFFF), Color.rgb(0))
      code.draw(
        into: &buffer, in: left, scale: scale,
        style: Style(
          foreground: white.reduced(to: theme.depth), background: black.reduced(to: theme.depth)))
      body = right
    }
    body = body.inset(horizontal: 1)
    let zoom = large.scale(toFit: body.cut(top: body.height / 3).top)
    let (lines, rows) = (
      TextWidth.wrapped(address, columns: body.width), large.size(at: zoom).height
    )
    let block = body.centered(width: body.width, height: lines.count + rows + 6)
    func center(_ text: String, _ role: Role, row: Int) {
      buffer.line(text, in: block, row: row, style: theme[role], align: .center)
    }
    center("Open", .dim, row: 0)
    for (row, line) in lines.enumerated() { center(line, .title, row: row + 1) }
    center("and type your name and the code", .dim, row: lines.count + 2)
    center(self.code, .title, row: block.height - 1)
    let area = block.cut(top: lines.count + 4).rest.cut(top: rows).top
    large.draw(into: &buffer, in: area, scale: zoom, style: theme[.info])
  }
}

/// A picture of square pixels: two to a cell, or in ASCII two cells to one.
private struct Pixels {
  let rows: [[Bool]]
  let isAscii: Bool

  init(_ rows: [[Bool]], isAscii: Bool) { (self.rows, self.isAscii) = (rows, isAscii) }

  func size(at scale: Int) -> (width: Int, height: Int) {
    let (width, height) = ((rows.first?.count ?? 0) * scale, rows.count * scale)
    return isAscii ? (width * 2, height) : (width, (height + 1) / 2)
  }

  /// 0 if it does not fit.
  func scale(toFit area: Rect) -> Int {
    (1...6).last {
      !rows.isEmpty && size(at: $0).width <= area.width && size(at: $0).height <= area.height
    } ?? 0
  }

  func draw(into buffer: inout CellBuffer, in area: Rect, scale: Int, style: Style) {
    let place = area.centered(width: size(at: scale).width, height: size(at: scale).height)
    func isSet(_ x: Int, _ y: Int) -> Bool { y / scale < rows.count && rows[y / scale][x / scale] }
    for y in 0..<place.height {
      for x in 0..<place.width {
        let (top, bottom) = isAscii ? (false, false) : (isSet(x, 2 * y), isSet(x, 2 * y + 1))
        // A full block leaves gaps between rows in many fonts.
        let isFull = isAscii ? isSet(x / 2, y) : top && bottom
        buffer.put(
          top == bottom ? " " : top ? "▀" : "▄", x: place.x + x, y: place.y + y,
          style: isFull ? style.adding(.reverse) : style)
      }
    }
  }
}
