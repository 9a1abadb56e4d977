import KubeAPI
import Screens

/// What Enter opens for a row. It follows the cluster while it is open.
struct DetailsSheet: SheetOverlay {
  var sheet: Sheet
  private let row: RowID
  private var diffBase: DiffBase?

  init(_ row: RowID, in context: LayerContext) {
    let details = DetailLines(context: context)
    self.row = row
    sheet = Sheet(details.title(of: row), details.lines(of: row))
    // Preselect the row's own process, so that `f` has the same target as on the row.
    sheet.select(row.faultTarget)
  }

  var subject: RowID? { row }

  func ownKeys(in context: LayerContext) -> [LayerKey<Self>] {
    let commands = ObjectCommands(context: context)
    var keys: [LayerKey<Self>] = [
      // Details do not scroll sideways, so the key for that is free.
      LayerKey(
        .reserved(context.keys.keys(for: .logs)), "Logs",
        hint: commands.hasLogs ? ModeHint("Logs") : nil, .apply(.logs)),
      LayerKey(
        .reserved(context.keys.keys(for: .describe)), "Describe",
        hint: commands.object == nil ? nil : ModeHint("Describe"), .apply(.describe)),
    ]
    if let inner = commands.inner {
      let title = inner.kind == .pod ? "Pods" : "Jobs"
      keys.append(
        LayerKey(
          .reserved(context.keys.keys(for: .fold)), title, hint: ModeHint(title), .closeOverlays,
          .openList(inner)))
    }
    if case .diff(let reference, _, let revision)? = sheet.selectedLink {
      let base = DiffBase(reference: reference, revision: revision)
      keys.append(
        LayerKey(.intent(.arrange), "Compare from this revision") { details, _ in
          details.toggleMark(base, in: context)
        })
    }
    return keys
  }

  mutating func refresh(in context: LayerContext) {
    sheet.update(DetailLines(context: context, diffBase: diffBase).lines(of: row))
  }

  private mutating func toggleMark(_ base: DiffBase, in context: LayerContext) -> [LayerAction] {
    diffBase = diffBase == base ? nil : base
    refresh(in: context)
    return diffBase == nil
      ? [.say("no mark: each revision is compared with the one before")]
      : [.say("revision \(base.revision) is marked: Enter on another shows what differs")]
  }
}

/// What changed in an object between two revisions.
struct DiffSheet: SheetOverlay {
  var sheet: Sheet
  private let reference: ObjectReference
  private let from: Int64
  private let to: Int64

  init(_ reference: ObjectReference, from: Int64, to: Int64, in context: LayerContext) {
    self.reference = reference
    self.from = from
    self.to = to
    let name = "\(reference.kind.singular) \(reference.key.name)"
    let title = from == 0 ? "\(name) as created at \(to)" : "\(name): revision \(from) to \(to)"
    sheet = Sheet(title, [])
    refresh(in: context)
  }

  mutating func refresh(in context: LayerContext) {
    sheet.update(DetailLines(context: context).diffLines(reference, from: from, to: to))
  }
}
