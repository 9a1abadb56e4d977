import Application
import Basics
import Dashboard
import Engine
import Inspection
import KubeAPI
import Screens
import Session
import Story
import StoryPlayback
import TerminalCore

/// Steps through a story on the dashboard, and checks that the frame stands still and shows what the user changed.
package struct FrameChecks {
  package private(set) var failures: [String] = []
  private let size: (width: Int, height: Int)
  /// The first frame of the story.
  private var first: FrameOutline?

  package static let sizes: [(width: Int, height: Int)] = [(80, 24), (120, 36), (200, 50)]
  private static let mostSteps: Int = 12
  private static let panes: [String] = [" Nodes ", " Pods ", " Controller actions ", " etcd "]
  /// A small master has no row for it, and shows it among its notes while it acts.
  private static let guest: Process.Role = .cloudControllerManager

  /// The story is played once, and drawn at every size. Returns the first failure at each.
  package static func failures(of story: GeneratedStory, seed: UInt64) -> [String] {
    var loop = DashboardLoop(pausedOn: story.timeline.world)
    loop.replay(story.timeline, from: story.begin)
    var checks = sizes.map { FrameChecks(size: $0) }
    var shown: Step?
    for _ in 0...mostSteps {
      loop.look()
      for index in checks.indices { checks[index].check(&loop, at: shown) }
      loop.press("N")
      while loop.session.seek != nil { loop.edit { $0.advance(now: 1) { true } } }
      guard let step = loop.session.storyStatus.guided?.step, step != shown else { break }
      shown = step
    }
    return checks.flatMap {
      ($0.failures + KeyChecks(loop, size: $0.size, seed: seed).failures).prefix(1)
    }
  }

  private init(size: (width: Int, height: Int)) { self.size = size }

  private mutating func check(_ loop: inout DashboardLoop, at step: Step?) {
    let frame = loop.draw(width: size.width, height: size.height)
    let screen = frame.buffer.plainText()
    let outline = FrameOutline(loop.state)
    let world = loop.session.timeline.world
    var faults = Self.panes.filter { !screen.contains($0) }.map { "the pane\($0)is missing" }
    if let first {
      faults += Self.moves(from: first, to: outline, in: world)
    } else {
      first = outline
    }
    if let twice = frame.objectDrawnTwice { faults.append("\(twice) is drawn twice") }
    // In a lower pane, the headings have the place of the change, which only LAST then tells.
    let hasRowForChange = outline.panes["Controller actions"]?.height != Loop.allCases.count + 1
    if let step, hasRowForChange { faults += Self.omissions(of: step, in: frame, outline, world) }
    failures += faults.map { "\($0), at: \(step?.caption.text ?? "the start")\n\(screen)" }
  }

  private static func moves(from first: FrameOutline, to outline: FrameOutline, in world: World)
    -> [String]
  {
    func healthyBoxes(_ outline: FrameOutline) -> [String: Rect] {
      let boxes = outline.boxes.filter { box in
        world.host(named: box.machine)?.processes.allSatisfy { world.processes[$0].isRunning }
          == true
      }
      return Dictionary(boxes.map { ($0.name, $0.frame) }) { earlier, _ in earlier }
    }
    func moved(_ old: [String: Rect], _ new: [String: Rect]) -> [String] {
      Set(old.keys).union(new.keys).sorted().filter { name in
        let comesAndGoes = name.hasPrefix(guest.name) && (old[name] == nil || new[name] == nil)
        return old[name] != new[name] && !comesAndGoes
      }
      .map { "\($0) has moved" }
    }
    return moved(first.panes, outline.panes) + moved(healthyBoxes(first), healthyBoxes(outline))
  }

  /// The selector, label, request or image that the user's step has changed must be in the picture.
  private static func omissions(
    of step: Step, in frame: ScreenFrame, _ outline: FrameOutline, _ world: World
  ) -> [String] {
    // Another action of the same instant may have made a new subject already.
    let isLatest = world.recordedInputs.last.map { $0.record <= step.id } ?? true
    guard step.actor == .user, isLatest, let change = StorySubject(of: step, in: world)?.change,
      change.before != nil, change.after != nil
    else { return [] }
    let drawn = ["selector", "labels", "requests", "image"]
    let fields = FieldDiff.between(change.before, change.after).filter { field in
      drawn.contains { field.path.contains("." + $0) } && !field.path.hasPrefix("status")
    }
    guard fields.count == 1, let value = fields[0].new else { return [] }
    var picture = frame.buffer
    picture.fill(picture.bounds.cut(top: outline.panes["Nodes"]?.y ?? 0).top, .plain)
    picture.fill(outline.panes["Controller actions"] ?? .zero, .plain)
    return picture.plainText().contains(value)
      ? [] : ["the new value \(value) is not in the picture"]
  }
}
