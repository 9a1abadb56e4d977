import Basics
import Engine
import Inspection
import KubeAPI
import Screens
import TerminalCore

/// The owner and revision history sections of an object's details.
extension DetailLines {
  /// The chain of controllers above an object, the nearest first: `Pod web-… < ReplicaSet web-… <
  /// Deployment web`, a line each.
  func ownerLines(_ reference: ObjectReference) -> [SheetLine] {
    var lines: [SheetLine] = []
    var current = timeline.world.object(reference.kind, reference.key)
    while let owner = current?.metadata.controller, let object = current, lines.count < 8 {
      let kind = timeline.world.registry.kind(apiVersion: owner.apiVersion, kind: owner.kind)
      let key = ObjectKey(
        namespace: kind?.isNamespaced ?? true ? object.metadata.namespace : "", name: owner.name)
      let found = kind.flatMap { timeline.world.object($0, key) }
      let isThere = found?.metadata.uid == owner.uid
      let indent = String(repeating: "  ", count: lines.count + 1)
      lines.append(
        SheetLine(
          [
            TextRun(indent + "owned by ", .dim), TextRun("\(owner.kind) \(owner.name)"),
            TextRun(isThere ? "" : "  gone", .error),
          ], opens: kind.map { .row(.object($0, key)) }))
      current = isThere ? found : nil
    }
    return lines.isEmpty ? [] : [SheetLine(""), .heading("Owners")] + lines
  }

  /// The revisions of an object that etcd still has, newest first.
  func revisionLines(_ reference: ObjectReference) -> [SheetLine] {
    let all = timeline.world.revisions(of: reference)
    guard !all.isEmpty else { return [] }
    var lines: [SheetLine] = [
      SheetLine(""),
      .heading(
        diffBase == nil
          ? "History (Enter: what changed; v: compare from here)"
          : "History (Enter: what changed since the marked one; v: clear the mark)"),
    ]
    for (index, revision) in all.enumerated().reversed().prefix(40) {
      let before = index > 0 ? all[index - 1].revision : 0
      let isBase = diffBase == DiffBase(reference: reference, revision: revision.revision)
      let from = diffBase.flatMap { $0.reference == reference ? $0.revision : nil } ?? before
      let words = revision.note.flatMap(ActionText.predicate) ?? ""
      lines.append(
        SheetLine(
          [
            TextRun(isBase ? "  * " : "    ", .changed),
            TextRun(padded("rev \(revision.revision)", 10), isBase ? .changed : .text),
            TextRun(padded(revision.at.map(preciseClockText) ?? "", 13), .dim),
            TextRun(
              revision.isDeletion ? "deleted" : words.isEmpty ? "write \(revision.version)" : words,
              revision.isDeletion ? .terminating : .dim),
          ], opens: .diff(reference, from: from, to: revision.revision)))
    }
    if all.count > 40 { lines.append(SheetLine("    and \(all.count - 40) older ones", .dim)) }
    return lines
  }

  /// What changed between two revisions: path, before, after.
  func diffLines(_ reference: ObjectReference, from: Int64, to: Int64) -> [SheetLine] {
    let all = timeline.world.revisions(of: reference)
    guard let new = all.first(where: { $0.revision == to }) else {
      return [SheetLine("etcd no longer has revision \(to).", .dim)]
    }
    let old = all.first { $0.revision == from }
    var lines: [SheetLine] = []
    if let words = new.note.flatMap(ActionText.predicate) {
      lines += [SheetLine(words, .title), SheetLine("")]
    }
    let changes = FieldDiff.between(old?.object, new.object)
    if changes.isEmpty { lines.append(SheetLine("Nothing but the revision changed.", .dim)) }
    for change in changes.prefix(400) {
      lines.append(SheetLine("  " + change.path, .dim))
      if let before = change.old { lines.append(SheetLine([TextRun("    - \(before)", .error)])) }
      if let after = change.new { lines.append(SheetLine([TextRun("    + \(after)", .ok)])) }
    }
    return lines
  }

}

/// The revision that others are compared with.
struct DiffBase: Sendable, Hashable {
  let reference: ObjectReference
  let revision: Int64
}
