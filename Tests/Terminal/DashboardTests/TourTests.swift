import Engine
import Lessons
import TerminalCore
import TestSupport
import Testing

@testable import Dashboard

/// The textbook's statements about the architecture must be seen, and not only told.
@Suite(.enabled(if: Repository.isEngineOptimised)) struct TourTests {
  /// Every frame of a scene at 80x24, without its narration, caption and keys.
  private func pictures(of title: String) throws -> [String] {
    let tour = try LessonLibrary.load("tour")
    let scene: Int = try #require(tour.scenes.firstIndex { $0.title == title })
    let player = try LessonPlayer(tour, scene: scene)
    var desk = Desk(cold: Desk.options, overview: .picture)
    desk.loop.edit { $0.play(player) }
    desk.reading = 0
    desk.frame()
    if player.scene.prediction != nil { desk.press("a") }
    while desk.state.lesson?.hasHintsLeft == true { desk.press("ctrl-g") }
    desk.press(player.isSolving ? "ctrl-x" : "page-down")
    var pictures: [String] = []
    repeat {
      desk.sleep(microseconds: 400_000)
      desk.frame()
      let below = desk.lines.drop { !$0.contains(/^ \S+ (PAUSE|GUIDED|RUN)/) }.dropFirst()
      pictures.append(below.prefix(desk.state.geometry.view.height).joined(separator: "\n"))
    } while (desk.state.lesson?.phase == .running || desk.state.nextRequestStepAt != nil)
      && pictures.count < 500
    return pictures
  }

  /// Each list of signs is in one frame, and the frames come in this order.
  @Test(
    .enabled(if: Repository.playsLongTests),
    arguments: [
      (
        "The API server",
        [
          ["kubectl", "PATCH", "kube-apiserver"], ["reads the current"], ["appends entry"],
          ["MODIFIED"],
        ]
      ),
      ("Who writes to etcd?", [["✖ kube-apiserver ──╯", "├ ● kube-scheduler", "★ etcd"]]),
      ("Give the pod a node", [["tainted", "wrong labels"], ["╰score", "╰best"]]),
      ("Services and endpoints", [["6 endpoints"], ["8 endpoints", "─▶ ■ web-"]]),
      (
        "Service accounts and tokens",
        [["/registry/serviceaccounts/shop/default", "/registry/secrets/shop/token"]]
      ),
      ("The cloud controller manager", [["✖ cloud-ctrl-mgr"], ["★ cloud-ctrl-mgr", "1 LB"]]),
      ("A write is replicated", [["leader", "follower", "Raft log", "create"], ["commit"]]),
      ("Snapshot and restore", [["snapshot file", "master-2"], ["restored"]]),
    ])
  func aStatementIsSeen(scene: String, signs: [[String]]) throws {
    var rest = try pictures(of: scene)[...]
    let all = rest.reduce(into: [String]()) { if $0.last != $1 { $0.append($1) } }
    for group in signs {
      rest = rest.drop { picture in !group.allSatisfy(picture.contains) }
      try #require(!rest.isEmpty, "\(group) is in none of\n\(all.joined(separator: "\n\n"))")
    }
  }
}
