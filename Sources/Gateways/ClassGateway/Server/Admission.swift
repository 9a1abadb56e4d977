import Crypto
import KubeAPI
import Session
import TerminalCore

/// Why a browser may not join, as an HTTP status and a line for the page.
struct Refusal: Error {
  let status: Int
  let text: String

  init(_ status: Int, _ text: String) { (self.status, self.text) = (status, text) }
}

/// Who guesses a code. A whole room may share one address, so a page names itself too.
struct Visitor: Equatable, Sendable {
  let address: String
  let browser: String?
}

/// Counts the wrong codes of the last minute.
struct Guesses {
  private var wrong: [(visitor: Visitor, at: UInt64)] = []

  mutating func check(_ given: String, against code: String, from visitor: Visitor) throws(Refusal)
  {
    let (now, limit) = (Seat.now(), Limits.guessesPerMinute)
    wrong.removeAll { now - $0.at > 60_000_000 }
    guard wrong.count < limit.all, wrong.count(where: { $0.visitor == visitor }) < limit.browser,
      wrong.count(where: { $0.visitor.address == visitor.address }) < limit.address
    else { throw Refusal(429, "Too many wrong codes. Wait a minute.") }
    let plain = [given, code].map { digest(of: $0.filter { $0 != "-" && $0 != " " }) }
    guard plain[0] != plain[1] else { return }
    wrong.append((visitor, now))
    throw Refusal(403, "That is not the class's code.")
  }
}

func digest(of secret: String) -> String {
  Base64.encodeURL(Array(SHA256.hash(data: Array(secret.utf8))))
}

extension Register {
  static func newCode() -> String {
    (0..<2).map { _ in String(String(Int.random(in: 10_000..<20_000)).dropFirst()) }
      .joined(separator: "-")
  }

  /// Gives a learner a new seat, or the one that the teacher has released, and returns their index.
  mutating func admit(_ given: String, seats: Int) throws(Refusal) -> Int {
    let name = given.split(whereSeparator: \.isWhitespace).joined(separator: " ")
    let isText = name.unicodeScalars.allSatisfy {
      TextWidth.of($0.value) >= 0 && !$0.properties.isBidiControl
    }
    guard isText, TextWidth.of(name) > 0, name.unicodeScalars.count <= Limits.nameLength else {
      throw Refusal(400, "Type a name of up to \(Limits.nameLength) characters.")
    }
    var index = learners.firstIndex { $0.name.lowercased() == name.lowercased() }
    if let index, learners[index].key != nil {
      throw Refusal(409, "That name is taken. If it is you, ask the teacher to release your seat.")
    }
    if index == nil {
      guard !isLocked else { throw Refusal(403, "The teacher has locked the class.") }
      guard learners.count < seats else { throw Refusal(403, "The class is full.") }
      lastSeat += 1
      learners.append(Learner(seat: lastSeat, name: name))
      index = learners.count - 1
    }
    return index ?? 0
  }

  subscript(seat seat: Int) -> Learner? {
    get { learners.first { $0.seat == seat } }
    set {
      guard let index = learners.firstIndex(where: { $0.seat == seat }) else { return }
      learners.replaceSubrange(index...index, with: newValue.map { [$0] } ?? [])
    }
  }
}
