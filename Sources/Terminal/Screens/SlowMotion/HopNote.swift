import Engine
import Story
import TerminalCore

/// What a component's box shows of a hop: a member its log or its votes, and an API server its checks
/// or the write that it has.
struct HopNote {
  /// From the longest form to the shortest. Never empty.
  private(set) var forms: [String] = []
  /// Whether it is worth more than the component's name.
  private var displacesName: Bool = false

  /// Nil if there is nothing to show.
  init?(for process: Process, _ picture: PictureContext) {
    guard let hop = picture.context.hop, process.isRunning else { return nil }
    switch process.role {
    case .etcd where picture.has(.raft): forms = Self.member(process, in: hop, picture)
    case .apiServer:
      displacesName = true
      forms = Self.checks(by: process, in: hop, picture) + Self.cargo(of: process, in: hop, picture)
    default: break
    }
    if forms.isEmpty { return nil }
  }

  /// The forms of a box's only line.
  func after(_ names: [String]) -> [String] {
    func joining(_ name: String, _ note: String) -> [String] {
      ["\(name)  \(note)", "\(name) \(note)"]
    }
    let lines =
      displacesName
      ? forms.flatMap { note in names.prefix(2).flatMap { joining($0, note) } + [note] }
      : names.prefix(2).flatMap { name in forms.flatMap { joining(name, $0) } }
    return lines + forms.suffix(1) + names.suffix(1)
  }

  /// `746 747 [748]` until the member knows that the entry is committed, and then `746 747 748 ✓`.
  private static func member(_ process: Process, in hop: SlowMotion.Hop, _ picture: PictureContext)
    -> [String]
  {
    let remark = hop.remark.flatMap { $0.process == process.id ? $0.forms : nil } ?? []
    guard let entry = hop.entry, let log = hop.logEnd(of: process.id) else {
      return picture.context.forms(of: remark, picture.theme.glyphs)
    }
    let awaited = hop.messages.filter { $0.to == process.id && picture.context.stepProgress < 1000 }
    let isAwaiting = !awaited.isEmpty
    let awaitsEntry = awaited.contains(where: \.bringsEntry)
    var slot = "[\(entry.index)]"
    if log.isCommitted, !isAwaiting { slot = "\(entry.index) \(picture.theme.glyphs.check)" }
    if !log.hasEntry || awaitsEntry { slot = "[" + padded("", slot.count - 2) + "]" }
    let count = isAwaiting ? [] : remark.prefix(1)
    let earlier = (1...2).reversed().filter { log.previous >= $0 }.map {
      "\(log.previous + 1 - $0)"
    }
    let logs = (0...earlier.count).map { earlier.dropFirst($0) + [slot] + count }
    return logs.map { $0.joined(separator: " ") }
  }

  /// They are ticked one after the other.
  private static func checks(by process: Process, in hop: SlowMotion.Hop, _ picture: PictureContext)
    -> [String]
  {
    let hasPane = picture.context.parts.stage?.has(.checks) == true
    guard hop.actors == [process.id], !hop.checks.isEmpty, !hasPane else { return [] }
    let glyphs = picture.theme.glyphs
    let isWhole = hop.stage == .checks
    let made = isWhole ? picture.context.stepProgress * hop.checks.count / 1000 : hop.checks.count
    let marks = hop.checks.enumerated().map { number, check in
      guard number < made else { return Mark.missing.sign(glyphs) }
      return check.isPassed ? glyphs.check : glyphs.cross
    }
    let named = [" ", ""].map { gap in
      zip(marks, hop.checks).map { $0 + gap + $1.name }.joined(separator: " ")
    }
    return named + [marks.joined()]
  }

  /// A label has no room on the wires within a card.
  private static func cargo(of process: Process, in hop: SlowMotion.Hop, _ picture: PictureContext)
    -> [String]
  {
    let local = hop.messages.filter { $0.isLocal(in: picture.context.cluster) }
    let own = local.first { $0.from == process.id || $0.to == process.id }
    return picture.context.forms(of: own?.label ?? [], picture.theme.glyphs)
  }
}
