import Platform

/// What a page sends. `class.js` has the same type.
struct PageInput: Codable {
  enum Kind: String, Codable {
    case view, key, paste, click, menu, wheelUp, wheelDown
    case vote, hand, upload, list, download, save, cancel
  }

  var type: Kind
  var name: String?
  var text: String?
  /// A cell, or for `view` the size of the screen. A page without one shows no dashboard.
  var x: Int?
  var y: Int?
  /// An option, or the edit that is meant.
  var number: Int?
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
  }

  case room(state: Room)
  case editor(number: Int, name: String, text: String)
  case files(names: [String])
  case download(name: String, text: String)
  case copy(text: String)
  case notice(text: String)
  /// The page must not connect again by itself.
  case closed(reason: String)
}

/// The teacher's scene, as the board and the phones show it.
struct Stage: Encodable, Equatable {
  var title: String = ""
  var paragraphs: [String] = []
  /// Identifies the question, so that a late vote does not count for the next one.
  var key: String = ""
  var question: String = ""
  var options: [String] = []
}

extension Encodable {
  var json: [UInt8] { Array((try? JSONEncoder().encode(self)) ?? Data()) }
}

extension Decodable {
  init?(json: [UInt8]) {
    guard let value = try? JSONDecoder().decode(Self.self, from: Data(json)) else { return nil }
    self = value
  }
}
