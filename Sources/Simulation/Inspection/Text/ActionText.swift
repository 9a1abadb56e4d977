import Engine
import KubeAPI

/// A record as a sentence: who did what.
package struct ActionText: Sendable {
  package let who: String
  package let text: String
  /// What is dimmed behind it.
  package let tail: String

  package init(_ action: Observation.Action) {
    who = action.who
    if let predicate = Self.predicate(of: action.note) {
      text = predicate
      tail = "rev \(action.note.revision)"
      return
    }
    tail = ""
    let message = Self.withoutIdentities(action.note.message)
    let namesItself: Bool = action.note.actor != nil
    text = action.role == nil || namesItself ? message : "\(action.role?.name ?? ""): \(message)"
  }

  /// The machine of who did it. An API server writes for others: a kubelet's user names the node,
  /// and the other writers of the control plane ask the server beside them.
  package static func place(of action: Observation.Action) -> String {
    let user = action.note.writer ?? ""
    if user.hasPrefix(nodeUser) { return String(user.dropFirst(nodeUser.count)) }
    return author(user) == "you" ? "you" : action.host.map(String.init) ?? action.who
  }

  /// How the users of kubelets begin.
  private static let nodeUser = "system:node:"

  /// `master-1_692adedb-f11a-8883-187a-e4af567c0123` is master-1 to a person.
  private static func withoutIdentities(_ text: String) -> String {
    guard text.utf8.contains(UInt8(ascii: "_")) else { return text }
    var result = ""
    var rest = text[...]
    while let mark = rest.firstIndex(of: "_") {
      let tail = rest[rest.index(after: mark)...]
      let id = tail.prefix { $0.isHexDigit || $0 == "-" }
      result += rest[..<mark]
      if id.count == 36 {
        rest = tail[id.endIndex...]
      } else {
        result += "_"
        rest = tail
      }
    }
    return result + rest
  }

  /// A write, without its revision: that stands beside it. Who asked for it is its author, the API
  /// server only carried it out.
  package static func predicate(of note: Note) -> String? {
    note.writer.map { author($0) + " " + withoutIdentities(note.summary) }
  }

  /// Whose request a write was, where a component or a person asked for it.
  package static func author(of note: Note) -> Process.Role? {
    guard let user = note.writer else { return nil }
    if user.hasPrefix(nodeUser) { return .kubelet }
    let name = author(user)
    return name == "you" ? .user : Process.Role.allCases.first { $0.name == name }
  }

  private static func author(_ user: String) -> String {
    if user.hasPrefix(nodeUser) { return "kubelet on " + user.dropFirst(nodeUser.count) }
    if user == "system:apiserver" { return "kube-apiserver" }
    if user.hasPrefix("system:") { return String(user.dropFirst(7)) }
    return user == "kubernetes-admin" ? "you" : user
  }
}
