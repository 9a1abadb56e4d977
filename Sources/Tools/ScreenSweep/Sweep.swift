import Application
import Basics
import Branching
import Dashboard
import Engine
import Inspection
import Screens
import Session
import StoryPlayback
import TerminalCore

/// Plays a situation through the real dashboard, and checks what each frame says.
package struct Sweep {
  /// The views that make claims, with the keys that open them.
  package enum View: String, Sendable {
    case overview = "1"
    case nodes = "3"
    case pods = "4"
    case etcd = "5"
    /// The whole answer, which has every finding.
    case why = "Cw"
  }

  package enum Pace: Sendable {
    case normal
    /// Each step still gets a frame, but the moments between steps get a quarter as many.
    case fast
  }

  package struct Falsehood: Sendable {
    package enum Kind: String, Sendable {
      case falseClaim = "false claim"
      case wrongNext = "not the next step"
      case lastNotShown = "LAST is not in the picture"
      case nextShown = "NEXT is in the picture already"
      case untoldPod = "a pod is ready whose creation was not told"
      case effectBeforeCause = "a step is told before its cause"
      case laterStepShown = "the picture shows a later step"
      case falseQuiet = "not as quiet as announced"
      case effectAboveCause = "an effect above its cause"
      case noReason = "no reason"
      case emptyDecision = "a decision opens to nothing"
      case falseDecision = "a decision's figure is wrong"
      case otherObstacle = "NOW and Why disagree"
      case unexplained = "unexplained"
    }

    package let kind: Kind
    package let view: View
    package let text: String
    /// The screen that showed it.
    package let screen: String
  }

  package private(set) var falsehoods: [Falsehood] = []
  package private(set) var frames: Int = 0
  package private(set) var claims: Int = 0
  private let situation: Situation
  private let size: (width: Int, height: Int)
  private(set) var loop: DashboardLoop
  /// What has been checked once and need not be again.
  private var settled: Set<Statement> = []
  private var overview: [Statement] = []
  /// What has been said about the future, and has been tried on a copy.
  var tried: Set<String> = []

  private static let frameTime: UInt64 = 250_000
  private static let frameLimit: Int = 1_200

  package init(
    _ situation: Situation, width: Int, height: Int, layout: OverviewLayout = .picture,
    pace: Pace = .normal
  ) {
    self.situation = situation
    size = (width, height)
    var options = App.Options()
    options.world = situation.timeline.world
    (options.isPaused, options.dashboard.overview) = (true, layout)
    loop = DashboardLoop(App(options), depth: .trueColor, isAscii: false)
    loop.replay(situation.timeline)
    if pace == .fast { loop.press("++") }
    let end = situation.timeline.now + situation.tail
    checkSteps(width: width, height: height, until: end)
    var middle = end - .microseconds(Int((end - world.now).microseconds / 2))
    while world.now < end, frames < Self.frameLimit, falsehoods.count < 3 {
      frames += 1
      let time = UInt64(frames) * Self.frameTime
      let frame = loop.frame(keys: [], width: width, height: height) { time }
      checkThatTroubleIsTold(frame)
      check(frame, of: .overview)
      checkNext(frame)
      checkActions(frame)
      if frames % 8 == 0 || !falsehoods.isEmpty { visit([.nodes, .pods, .etcd]) }
      // Why runs many copies of the cluster, so it is asked only halfway and at the end.
      if world.now >= middle {
        middle = .distantFuture
        visit([.why])
      }
      // An idle cluster plays in real time.
      if frames % 4 == 0, loop.session.storyStatus.guided?.tempo.isHolding == false,
        world.now - world.lastWorkAt > .seconds(12)
      {
        let next = situation.timeline.inputs.first { $0.at > world.now }?.at ?? end
        loop.pass(max(min(next - world.now - .seconds(1), .seconds(3)), .zero))
      }
    }
    loop.look()
    visit([.why])
  }

  /// Looks at other views on a copy of the dashboard.
  private mutating func visit(_ views: [View]) {
    for view in views {
      var other = loop
      other.press(view.rawValue)
      check(other.draw(width: size.width, height: size.height), of: view)
      guard let diagnosis = other.state.diagnosis else { continue }
      checkObstacle(loop.draw(width: size.width, height: size.height), against: diagnosis)
    }
  }

  var timeline: Timeline { loop.session.timeline }
  var world: World { timeline.world }

  mutating func report(
    _ kind: Falsehood.Kind, _ text: String, _ frame: ScreenFrame, of view: View = .overview
  ) {
    guard !falsehoods.contains(where: { $0.text.hasSuffix(text) }) else { return }
    falsehoods.append(
      Falsehood(
        kind: kind, view: view,
        text: "\(situation.name), at \(world.now.clock), \(view): \(kind.rawValue): \(text)",
        screen: frame.buffer.plainText()))
  }

  private mutating func check(_ frame: ScreenFrame, of view: View) {
    let world = world
    // Every view has the overview's header and footer.
    let known = view == .overview ? [] : overview
    if view == .overview { overview = frame.statements }
    for statement in frame.statements
    where !settled.contains(statement) && !known.contains(statement) {
      if statement.revision != nil { settled.insert(statement) }
      // These run a copy of the cluster.
      let isCostly = statement.claims.contains {
        $0 == .converged || $0 == .not(.writable)
          || $0 == .any([.not(.writable), .not(.serverReady)])
      }
      for claim in statement.claims where !isCostly || frames % 4 == 0 {
        claims += 1
        if !world.bearsOut(claim, at: statement.revision) {
          report(.falseClaim, "\"\(statement.text)\" (\(claim))", frame, of: view)
        }
      }
    }
  }

  private mutating func checkThatTroubleIsTold(_ frame: ScreenFrame) {
    // etcd alone needs no API server.
    if world.spec.masters.isEmpty, world.etcdHealth.hasQuorum { return }
    let isTold = frame.now != nil && !loop.state.health.isWell
    guard !isTold, let missing = world.convergence().missing.first else {
      return
    }
    report(.unexplained, missing, frame)
  }
}

/// The sweep of one seed's situations.
package struct SweepResult: Sendable {
  package let falsehoods: [Sweep.Falsehood]
  package let text: String

  /// - Parameter situations: makes those of the seed that are to be played.
  package init(seed: UInt64, of situations: (UInt64) throws -> [Situation] = Situation.all) {
    // The larger screen shows the machines and the application together.
    let (width, height) = seed % 2 == 0 ? (80, 24) : (150, 40)
    let layout: OverviewLayout = seed % 4 == 2 ? .application : .picture
    let pace: Sweep.Pace = seed % 5 == 1 ? .normal : .fast
    do {
      let sweeps = try situations(seed).map {
        Sweep($0, width: width, height: height, layout: layout, pace: pace)
      }
      falsehoods = sweeps.flatMap(\.falsehoods)
      text =
        "seed \(seed) screens: \(falsehoods.isEmpty ? "ok" : "FAILED"), \(sweeps.reduce(0) { $0 + $1.frames }) frames, "
        + "\(sweeps.reduce(0) { $0 + $1.claims }) claims"
        + falsehoods.map { "\n  " + $0.text }.joined()
    } catch {
      text = "seed \(seed) screens: FAILED to set up: \(error)"
      falsehoods = [Sweep.Falsehood(kind: .unexplained, view: .overview, text: text, screen: "")]
    }
  }
}
