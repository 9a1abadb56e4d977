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
    func naming(_ word: String) -> [String] {
      let kind = request.kind.kind
      return (name.isEmpty ? [] : ["\(word) \(kind) \(name)"]) + ["\(word) \(kind)", word]
    }
    switch (request.verb, request.subresource) {
    case (.delete, _), (.deletecollection, _): forms = naming("delete")
    case (_, .eviction): forms = naming("evict")
    case (.create, nil): forms = naming("new")
    case (.create, .token): forms = ["new token", "token"]
    default:
      forms = naming("change")
      guard let after = change?.after else { return }
      guard let before = change?.before else {
        forms = naming("new")
        return
      }
      let fields = ChangedField.between(before, after)
      changes = fields.map { $0.forms[0] }.unique
      forms = fields.first?.forms ?? forms
    }
  }
}
