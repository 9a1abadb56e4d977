import Engine
import KubeAPI

/// A record as a sentence: who did what.
package struct ActionText: Sendable {
  package let who: String
  package let text: String
  /// The dimmed text after the sentence.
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

  /// What happened, without the actor.
  package static func summary(of note: Note) -> String { withoutIdentities(note.summary) }

  /// The actor's machine. For a write, this is the client's machine: a kubelet's user name contains
  /// its node, and other control plane components use their local API server.
  package static func place(of action: Observation.Action) -> String {
    let user = action.note.writer ?? ""
    if user.hasPrefix(nodeUser) { return String(user.dropFirst(nodeUser.count)) }
    return author(user) == "you" ? "you" : action.host.map(String.init) ?? action.who
  }

  /// The prefix of kubelet user names.
  private static let nodeUser = "system:node:"

  /// Shortens identities such as `master-1_692adedb-f11a-8883-187a-e4af567c0123` to `master-1`.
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

  /// Describes a write without its revision, which is shown separately. The sentence's subject is
  /// the requester, not the API server.
  package static func predicate(of note: Note) -> String? {
    note.writer.map { author($0) + " " + withoutIdentities(note.summary) }
  }

  /// The role that requested a write, if it was a component or the user.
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
