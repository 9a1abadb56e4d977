import Basics
import Engine
import Lessons
import TerminalCore
import TestSupport
import Testing

@testable import Application
@testable import Dashboard
@testable import Screens

/// While a story plays, only the content of a view changes, and it has whole words.
struct StillFrameTests {
  private static let sizes: [(width: Int, height: Int)] = [(80, 24), (160, 45)]

  /// Each line is a command, or a number of steps.
  private static let stories: [[String]] = [
    ["fail node/worker-2", "4", "heal node/worker-2", "2"],
    ["fail node/master-2", "4", "heal node/master-2", "2"],
    ["fail node/master-1", "fail node/master-3", "4"],
    ["set image deployment/web nginx=nginx:1.29", "9"],
    ["scale deployment web --replicas=9", "6"],
  ]

  /// What must stay as it is in one view at one size.
  private struct Outline: Equatable {
    let tabs: [ScreenID: Rect]
    /// A notice may cover a pane's last rows, so only its corner and its width count.
    let panes: [String: [Int]]
  }

  private struct Viewer {
    private var outlines: [String: Outline] = [:]
    private var footers: [String: [Range<Int>: Key]] = [:]

    mutating func look(at desk: Desk) {
      let geometry = desk.last.geometry
      let view = "\(desk.state.screen) at \(desk.width)"
      let corners = geometry.panes.map { ($0.key.title, [$0.value.x, $0.value.y, $0.value.width]) }
      let outline = Outline(tabs: geometry.screens, panes: Dictionary(corners) { $1 })
      #expect(outlines.updateValue(outline, forKey: view) ?? outline == outline, "\(desk.text)")
      #expect(desk.lines[0].contains(desk.state.screen.title), "\(desk.text)")
      #expect(!desk.lines[0].contains("but"), "\(desk.text)")

      // In these two views, time moves the selection.
      let isChosen = ![.trace, .next].contains(desk.state.screen)
      let selection = isChosen ? "\(String(describing: desk.state.selectedRow))" : ""
      let footer = footers.updateValue(geometry.hints, forKey: view + selection)
      #expect(footer ?? geometry.hints == geometry.hints, "\(desk.text)")
      #expect(geometry.hints.values.contains(.char("w")), "\(desk.text)")

      for line in desk.lines where !line.hasSuffix("Looking ahead…") {
        let isCut = zip(line, line.dropFirst()).contains {
          $1 == "…" && ($0.isLetter || $0.isNumber)
        }
        #expect(!isCut, "\(view): \(line)")
        let words = line.split { !$0.isLetter }
        #expect(!words.contains(where: Self.stumps.contains), "\(view): \(line)")
      }
    }

    private static let stumps: Set<Substring> = [
      "klet", "kcm", "ccm", "ctrl", "sched", "prx", "mgr",
    ]
  }

  @Test(
    .enabled(if: Repository.playsLongTests), arguments: Repository.sweep(stories, takingEvery: 3))
  func everyViewStandsStill(story: [String]) {
    var desk = Desk(picture: Self.sizes[0])
    // The first key ends the offer of the tour.
    desk.press("j")
    var viewer = Viewer()
    func lookAround() {
      for size in Self.sizes {
        var copy = desk
        (copy.width, copy.height) = size
        copy.frame()
        for view in ScreenID.allCases {
          copy.press(view.key)
          viewer.look(at: copy)
        }
      }
    }
    lookAround()
    for line in story {
      guard let steps = Int(line) else {
        desk.command(line)
        desk.press(desk.state.context == .question ? "y" : "esc")

        lookAround()
        continue
      }
      for _ in 0..<steps {
        desk.press("N")
        desk.settle()
        lookAround()
      }
    }
  }

  @Test(
    .enabled(if: Repository.playsLongTests),
    arguments: [(3, 60, 16), (5, 60, 16), (5, 80, 24), (7, 80, 24), (3, 120, 36), (3, 135, 36)])
  func narrowCardsAndColumnsHaveWholeWords(masters: Int, width: Int, height: Int) {
    var options = Desk.options
    options.spec = ClusterSpec(masters: masters, workers: 5)
    var desk = Desk(cold: options, overview: .picture)
    desk.width = width
    desk.height = height
    desk.pass(.minutes(1))
    for view in ScreenID.allCases {
      desk.press(view.key)
      #expect(
        !desk.text.replacing("Looking ahead…", with: "").contains(/[\p{L}\d]…/), "\(desk.text)")
    }
  }

  @Test(arguments: [80, 160])
  func everyViewSaysWhatItAnswers(width: Int) {
    var desk = Desk(width: width, height: 24)
    // The board of loops has no room for it in a narrow window.
    for view in ScreenID.allCases.dropFirst() where view != .control || width > 80 {
      desk.press(view.key)
      #expect(view.question.contains(where: desk.text.contains), "\(desk.text)")
    }
  }

  @Test(.enabled(if: Repository.playsLongTests))
  func aRolloutKeepsItsVersionsOnASmallScreen() {
    var desk = Desk(picture: (80, 24))
    desk.command("set image deployment/web nginx=nginx:1.29")
    desk.press("esc")
    desk.step(until: "The scheduler picks")
    let slots = desk.lines.first { $0.hasPrefix(" Pods ") } ?? ""
    #expect(slots.contains("v1") && slots.contains("v2"), "\(desk.text)")
    for view in ["1", "2", "4"] {
      desk.press(view)
      #expect(desk.text.ranges(of: "v1").count >= 4 && desk.text.contains("v2"), "\(desk.text)")
    }
  }

  @Test func aLostQuorumIsNotRepeatedByEveryPane() {
    var desk = Desk(picture: (80, 24))
    desk.inject("node/master-1")
    desk.inject("node/master-2")
    desk.pass(.seconds(5))
    #expect(desk.lines[0].contains("NO ETCD QUORUM") && !desk.lines[0].contains("converged"))
    #expect(desk.text.contains(" 1/3") && desk.text.contains("needs 2"), "\(desk.text)")
    #expect(!desk.text.contains("QUORUM LOST") && !desk.text.contains("control plane is down"))
    desk.width = 120
    desk.frame()
    #expect(desk.text.ranges(of: "Pods keep running").count == 1, "\(desk.text)")
  }

  @Test(arguments: ["worker-2", "master-1"])
  func aMachineThatBootsSaysSo(machine: String) {
    var desk = Desk(picture: (80, 24))
    desk.command("fail node/" + machine)
    desk.command("heal node/" + machine)
    desk.press("esc")
    #expect(desk.card(of: machine).contains(/boot(s|ing)/), "\(desk.text)")
  }

  @Test(arguments: [14, 21, 37])
  func theProxyLeavesTheRuntimesPlaceFree(cardWidth: Int) throws {
    let text = """
      apiVersion: orrery/v1
      kind: Lesson
      metadata: {name: own, title: Own}
      scenes:
        - {title: Rules, say: Each node has rules., stage: [workers, kubelet, kube-proxy]}
      """
    let lesson = try LessonReader.read(bytes: Array(text.utf8), file: "own.yaml")
    let stage = try #require(lesson.scenes[0].stage)
    for scale in PictureScale.allCases {
      let form = WorkerForm(scale, .stage(stage), cardWidth: cardWidth)
      #expect(form.lower.isEmpty && form.roles == [.kubelet, .kubeProxy])
    }
  }

  @Test func aMemberThatIsOffHasOneLabel() {
    var desk = Desk(picture: (80, 24))
    desk.inject("node/master-1")
    desk.press("5")
    let alarm = desk.loop.theme[.boxAlarm].background
    let rows = (1..<desk.height).filter {
      desk.last.buffer.row($0).contains { $0.background == alarm }
    }
    #expect(rows.count == 1 && desk.lines[rows[0]].contains("OFF"), "\(desk.text)")
  }
}
