import Inspection
import TerminalCore
import Widgets

/// The newest keys of one etcd member with their revisions, below its box on a stage.
struct KeyList {
  let host: Int
  let picture: PictureContext

  static let rows: Int = 3

  var box: Box {
    let context = picture.context
    guard let member = context.cluster.process(.etcd, on: host), member.isRunning else {
      return .blank(rows: Self.rows)
    }
    let prefixes = context.parts.stage?.keyPrefixes ?? []
    let keys =
      picture.has(.revisions)
      ? context.cluster.history(of: member, under: prefixes)
      : context.cluster.keys(of: member, under: prefixes)
    let shown = keys.prefix(keys.count > Self.rows ? Self.rows - 1 : Self.rows)
    var lines = shown.map(line)
    if keys.isEmpty { lines = [.text(["no such key"], .plain, .center)] }
    if shown.count < keys.count {
      let rest = keys.count - shown.count
      lines.append(.text(["and \(rest) older keys", "\(rest) more"], .plain))
    }
    return Box.column(lines).padded(horizontal: 1).on(.filled(picture.theme[.boxPlain]))
      .height(.exactly(Self.rows))
  }

  /// A key that is too long loses its first parts, since its last one names the object.
  private func line(_ key: MemberKey) -> Box {
    let name = key.name.escapingControls
    let parts = name.split(separator: "/")
    let tails = parts.indices.dropFirst().map {
      picture.theme.glyphs.ellipsis + "/" + parts[$0...].joined(separator: "/")
    }
    let revision = Box.text(["rev \(key.revision)"], Style(attributes: .bold)).width(.fit)
    let forms = [name] + tails + parts.suffix(1).map(String.init)
    return .row([.text(forms, .plain), revision], gap: 1)
  }
}
