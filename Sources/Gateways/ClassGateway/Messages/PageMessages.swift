import Platform
import TerminalCore

/// What a page sends. `link.js` has the same type.
struct PageInput: Codable {
  enum Kind: String, Codable {
    case view, key, paste, click, menu, wheelUp, wheelDown
    case vote, hand, join, upload, list, download, archive, save, cancel, select
    case next, back
    /// Keys that were typed while the dashboard could not take them.
    case dropped
    /// The seat has restarted while the learner was typing.
    case restarted
  }

  var type: Kind
  var name: String?
  /// Keys that were typed faster than they are sent.
  var names: [String]?
  var text: String?
  /// A cell, or for `view` the size of the screen. A page without one shows no dashboard.
  var x: Int?
  var y: Int?
  /// An option, or the edit that is meant. In a `view` without a size, 1 if the page is in sight.
  var number: Int?

  var keys: [Key] { (names ?? [name ?? ""]).compactMap(Key.init(name:)) }

  var asDropped: PageInput { PageInput(type: .dropped, name: name, names: names) }
}

/// What a page is sent, apart from frames.
enum PageOutput: Encodable, Equatable {
  struct Room: Encodable, Equatable {
    var name: String
    var hasHandUp: Bool
    var notice: String
    var stage: Stage
    var vote: Int?
    var canVote: Bool
    /// Empty until the teacher reveals them.
    var counts: [Int]
    /// The learner is elsewhere than at the teacher's scene.
    var canJoin: Bool
    var isInExam: Bool
    var isPaused: Bool
    var isShared: Bool
    var speech: Speech?
    /// Changes when the seat restarts. Keys that were typed for an earlier run may mean something else.
    var run: Int?
  }

  /// What the teacher has said. The number tells a repetition from the same message.
  struct Speech: Encodable, Equatable {
    let number: Int = .random(in: 1..<1 << 40)
    let text: String
  }

  case room(state: Room)
  case editor(number: Int, name: String, text: String, task: [String])
  case files(names: [String])
  case download(name: String, text: String)
  /// A ZIP file.
  case archive(base64: String)
  case copy(text: String)
  /// What to copy in place of the selected rows.
  case selection(rows: String, text: String)
  case notice(text: String)
  /// The page must not connect again by itself.
  case closed(reason: String)
  /// The teacher has ended the class. The page waits for it to be resumed.
  case ended
}

/// The teacher's scene, as the board and the phones show it.
struct Stage: Encodable, Equatable {
  var title: String = ""
  var paragraphs: [String] = []
  /// Identifies the question, so that a late vote does not count for the next one.
  var key: String = ""
  var question: String = ""
  /// In the order in which they are shown.
  var options: [String] = []
  /// For each of those, the number that a vote for it stores.
  var order: [Int] = []
  /// For each of those, what to tell its voters. Empty until the answer has been shown.
  var feedback: [String] = []
}

extension Encodable {
  var json: [UInt8] {
    let encoder = JSONEncoder()
    encoder.outputFormatting = .sortedKeys
    return Array((try? encoder.encode(self)) ?? Data())
  }
}

extension Decodable {
  init?(json: [UInt8]) {
    guard let value = try? JSONDecoder().decode(Self.self, from: Data(json)) else { return nil }
    self = value
  }
}
