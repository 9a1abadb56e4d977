import APIServer
import Branching
import Inspection
import KubeAPI

/// What a write changes, in the few words that travel with it.
struct WriteLabel {
  /// From the longest form to the shortest. Never empty.
  private(set) var forms: [String]
  /// The fields that it changes, the most telling first.
  private(set) var changes: [String] = []

  init(_ replay: RequestReplay) {
    let request = replay.request
    let change = replay.audit?.change
    let name = change?.after?.key.name ?? request.name
    switch (request.verb, request.subresource) {
    case (.delete, _), (.deletecollection, _): self.init(Self.forms("delete", request.kind, name))
    case (_, .eviction): self.init(Self.forms("evict", request.kind, name))
    case (.create, nil): self.init(Self.forms("new", request.kind, name))
    case (.create, .token): self.init(["new token", "token"])
    default: self.init(change?.before, change?.after, request.kind, name)
    }
  }

  /// For the record of a write. It leaves the name to whatever else shows the step.
  init(_ note: Note) {
    let kind = note.subject?.kind ?? .pod
    let change = note.circumstances?.change
    let wasLeaving = change?.before?.metadata.deletionTimestamp != nil
    let isLeaving = change?.after?.metadata.deletionTimestamp != nil
    if change != nil, change?.after == nil || isLeaving && !wasLeaving {
      self.init(Self.forms("delete", kind, ""))
    } else if change == nil {
      self.init([kind.kind, "write"])
    } else {
      self.init(change?.before, change?.after, kind, "")
    }
  }

  private init(_ forms: [String]) { self.forms = forms }

  private init(_ before: APIObject?, _ after: APIObject?, _ kind: ResourceKind, _ name: String) {
    forms = Self.forms(before == nil && after != nil ? "new" : "change", kind, name)
    guard let before, let after else { return }
    let fields = ChangedField.between(before, after)
    changes = fields.map { $0.forms[0] }.unique
    forms = fields.first?.forms ?? forms
  }

  private static func forms(_ word: String, _ kind: ResourceKind, _ name: String) -> [String] {
    (name.isEmpty ? [] : ["\(word) \(kind.kind) \(name)"]) + ["\(word) \(kind.kind)", word]
  }
}
