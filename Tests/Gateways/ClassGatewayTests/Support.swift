import Benchmarks
import Foundation
import RegexBuilder
import TestSupport

typealias Failure = LoopbackSocket.Failure

extension ServedClass {
  convenience init(_ arguments: String..., in folder: TemporaryFolder) throws {
    try self.init(
      ["/usr/bin/env", "PLANTED=planted-secret", Repository.binary.path],
      arguments + ["--folder", folder.url.path + "/class"])
  }

  var page: String { "\(link.origin)/#\(link.code)" }

  /// Asks for the board until it has the text.
  @discardableResult
  func board(showing text: some RegexComponent) throws -> String {
    var board = ""
    try eventually("the board: \(board)") {
      board = try command("board\njoin", expecting: "Join: ")
      return board.contains(text)
    }
    return board
  }
}

/// The deadline only ends a test that has failed.
func eventually(_ failure: @autoclosure () throws -> String, _ holds: () throws -> Bool) throws {
  let deadline = ContinuousClock.now + .seconds(40)
  while try !holds() {
    guard .now < deadline else { throw Failure(try failure()) }
    usleep(20_000)
  }
}

func grades(in folder: TemporaryFolder, as flag: String = "--csv") throws -> [String] {
  let grader = try ChildProcess(Repository.binary, ["grade", flag, folder.url.path + "/class"])
  guard grader.wait() == 0 else { throw Failure(grader.errors) }
  return grader.output.split(separator: "\n").map(String.init)
}

/// A learner who speaks the page's protocol.
final class Learner {
  let cookie: String?
  let socket: LoopbackSocket
  /// Every message so far.
  private(set) var heard: String = ""
  private var room: [String: Any] = [:]
  private var rows: [String] = []
  private var marks: Int = 0

  init(cookie: String?, at link: ServedClass.Link) throws {
    (self.cookie, socket) = (cookie, try link.sit(with: cookie))
  }

  convenience init(_ name: String, at served: ServedClass) throws {
    try self.init(
      cookie: served.link.apply(name: name, code: served.link.code).cookie, at: served.link)
  }

  var screen: String { rows.joined(separator: "\n") }

  func send(_ message: [String: Any]) throws {
    socket.send(try JSONSerialization.data(withJSONObject: message))
  }

  func press(_ keys: String...) throws {
    for key in keys { try send(["type": "key", "name": key]) }
  }

  func type(_ line: String) throws {
    try press(":")
    try send(["type": "paste", "text": line])
    try press("enter")
  }

  func see(_ text: String) throws { try listen(for: text) { screen.contains(text) } }

  func seeChange() throws {
    let before = screen
    try listen(for: "a change") { screen != before }
  }

  func hear(_ text: String) throws { try listen(for: text) { heard.contains(text) } }

  /// Waits for the room's state to have this value.
  func expectRoom(_ key: String, _ value: Bool) throws {
    try listen(for: "\(key): \(value)") { room[key] as? Bool == value }
  }

  /// Returns once the seat has run all the commands so far.
  func catchUp() throws {
    marks += 1
    try press("esc", "esc")
    try type("echo mark-$((\(marks) + 100))")
    try hear("mark-\(marks + 100)")
  }

  private func listen(for text: String, until isDone: () -> Bool) throws {
    let deadline = DispatchTime.now() + 40
    while !isDone() {
      guard let message = try socket.receive(until: deadline) else {
        throw Failure("expected \(text) on:\n\(screen)")
      }
      heard += String(decoding: message, as: UTF8.self)
      let output = try JSONSerialization.jsonObject(with: Data(message)) as? [String: Any]
      room = (output?["room"] as? [String: Any])?["state"] as? [String: Any] ?? room
      guard let frame = output?["frame"] as? [String: Any] else { continue }
      rows += Array(repeating: "", count: max((frame["height"] as? Int ?? 0) - rows.count, 0))
      for row in frame["rows"] as? [[Any]] ?? [] {
        rows[row[0] as? Int ?? 0] = (row[1] as? [[Any]] ?? []).compactMap { $0[0] as? String }
          .joined()
      }
    }
  }
}
