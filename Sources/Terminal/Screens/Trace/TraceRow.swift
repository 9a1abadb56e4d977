import Engine
import Inspection
import KubeAPI

/// A record in three parts: who acted, on what, and what happened.
struct TraceRow {
  /// From the longest form to the shortest.
  private(set) var actors: [String]
  /// The name of the object, or else of the machine.
  let object: String
  let details: String
  /// What a component's lane leaves open: which of its controllers acted, or on which machine.
  private(set) var qualifier: String?

  init(_ action: Observation.Action) {
    let note = action.note
    var role = ActionText.author(of: note) ?? action.role
    var host = ActionText.place(of: action)
    switch note.reason {
    case .member(let own, _):
      role = .etcd
      host = own
    case .process(let name, let own, _):
      role = Process.Role.allCases.first { $0.name == name } ?? role
      host = own
    default: break
    }
    let isPlaced = role != nil && role != .user
    object = note.subject?.key.name ?? (isPlaced ? host : "")
    details = Self.leavingOut(note.subject, from: ActionText.summary(of: note))
    actors = role?.boxNames ?? [note.kind == .input ? "you" : "machine"]
    if let controller = note.controller {
      actors = [Actor(controller: controller).name]
      qualifier = actors[0]
    } else if role == .kubelet, object != host {
      actors.insert("kubelet on " + host, at: 0)
      qualifier = host
    } else if let writer = note.writer, ActionText.author(of: note) == nil {
      // A service account, or a user other than the administrator.
      actors = [writer, String(writer.split(separator: ":").last ?? "")]
      qualifier = writer
    }
  }

  /// The object's name has a column of its own. Its kind stays in the sentence.
  private static func leavingOut(_ subject: ObjectReference?, from sentence: String) -> String {
    guard let subject else { return sentence }
    let key = subject.key.text.utf8
    var words = sentence.utf8.split(separator: UInt8(ascii: " "))
    let place = words.indices.dropFirst().first { index in
      words[index - 1].elementsEqual(subject.kind.singular.utf8) && words[index].starts(with: key)
    }
    guard let place else { return sentence }
    let ending = words[place].dropFirst(key.count)
    let isPunctuation = ending.elementsEqual(":".utf8) || ending.elementsEqual(",".utf8)
    guard ending.isEmpty || isPunctuation else { return sentence }
    words.remove(at: place)
    var texts = words.map { String(Substring($0)) }
    texts[place - 1] += Substring(ending)
    return texts.joined(separator: " ")
  }
}
