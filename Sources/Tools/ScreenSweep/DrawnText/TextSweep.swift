import SimulationKernel
import Application
import Basics
import Branching
import Dashboard
import Screens
import Engine
import Inspection
import KubeAPI
import Session
import Story
import StoryPlayback

/// Steps through a story after each of its actions, and reads the drawn text at three sizes.
package struct TextSweep: Sendable {
  package enum Rule: String, Sendable, CaseIterable {
    case titles = "a title is missing"
    case states = "a component has two states"
    case durations = "a duration lags"
    case next = "NEXT is behind the picture"
    case blame = "NOW blames the wrong fault"
    case squares = "a square changes by itself"
  }

  package struct Breach: Sendable {
    package let rule: Rule
    package let text: String
    package let screen: String
  }

  /// One moment at each size.
  private struct Moment {
    let screens: [DrawnScreen]
    let timeline: Timeline
  }

  /// The first of each rule.
  package private(set) var breaches: [Breach] = []
  package private(set) var frames: Int = 0

  private static let stepsPerAction: Int = 14
  /// After the steps, time passes for this long, so that durations have to follow.
  private static let lastWait: TimeSpan = .seconds(20)
  private static let titles: [String] = ["Nodes", "Pods", "Controller actions", "etcd"]

  /// - Parameter distort: changes each screen before it is read, to plant a bug.
  package init(_ story: RandomStory, distort: (inout DrawnScreen) -> Void = { _ in }) {
    for count in 1...story.actions.count {
      let timeline = story.timeline(ofFirst: count)
      var loop = DashboardLoop(pausedOn: timeline.world)
      let before = story.timeline(ofFirst: count) { $0 < count - 1 }.now - .milliseconds(1)
      loop.replay(timeline, from: before)
      var blame = BlameRule(story, afterFirst: count)
      var earlier = Self.moment(of: &loop, distort)
      func read(reaching step: Step?) {
        let moment = Self.moment(of: &loop, distort)
        check(moment, after: earlier, reaching: step, &blame)
        earlier = moment
      }
      var shown: Step?
      for _ in 0..<Self.stepsPerAction {
        loop.press("N")
        while loop.session.seek != nil { loop.edit { $0.advance(now: 1) { true } } }
        guard let step = loop.session.storyStatus.guided?.step, step != shown else { break }
        // A fault is an input, and no delivery.
        read(reaching: step.actor == .user ? nil : step)
        shown = step
      }
      loop.edit { $0.updateSession { $0.pass(Self.lastWait) } }
      read(reaching: nil)
    }
  }

  private static func moment(of loop: inout DashboardLoop, _ distort: (inout DrawnScreen) -> Void)
    -> Moment
  {
    loop.edit { $0.lookAhead { true } }
    loop.look()
    let screens = FrameChecks.sizes.map { size in
      let frame = loop.draw(width: size.width, height: size.height)
      var screen = DrawnScreen(frame, FrameOutline(loop.state))
      distort(&screen)
      return screen
    }
    return Moment(screens: screens, timeline: loop.session.timeline)
  }

  private mutating func check(
    _ moment: Moment, after earlier: Moment, reaching step: Step?, _ blame: inout BlameRule
  ) {
    let time = moment.timeline.now
    let events = SquareRule.Events(from: earlier.timeline.world, to: moment.timeline.world)
    let isQuiet = moment.timeline.world.trace.after(TraceID(earlier.timeline.world.trace.total))
      .allSatisfy(\.record.note.isRoutine)
    let deliveries = moment.timeline.world.events - earlier.timeline.world.events
    let newSilences = DurationRule.silences(
      in: moment.timeline.world, begunAfter: earlier.timeline.now)
    for (size, screen) in moment.screens.enumerated() {
      func note(_ rule: Rule, _ texts: [String]) {
        guard let text = texts.first, !breaches.contains(where: { $0.rule == rule }) else { return }
        breaches.append(Breach(rule: rule, text: "at \(time.clock): " + text, screen: screen.text))
      }
      frames += 1
      note(.titles, Self.missingTitles(in: screen))
      note(.states, StateRule.breaches(in: screen))
      note(.next, NextRule.breaches(in: screen))
      note(.blame, blame.breaches(in: screen.now, at: time))
      let (before, passed) = (earlier.screens[size], time - earlier.timeline.now)
      note(
        .durations,
        DurationRule.breaches(
          from: before, to: screen, after: passed, hasSteps: !isQuiet, newSilences: newSilences))
      if let step {
        note(.next, NextRule.breaches(in: before, reaching: step, afterDeliveries: deliveries))
      }
      note(.squares, SquareRule.breaches(from: before, to: screen, after: events))
    }
  }

  private static func missingTitles(in screen: DrawnScreen) -> [String] {
    let text = screen.text
    return titles.filter { !text.contains(" \($0) ─") }
  }
}

/// The text of one seed's story.
package struct TextSweepResult: Sendable {
  package let breaches: [TextSweep.Breach]
  package let text: String

  package init(seed: UInt64) throws {
    let story = try RandomStory(seed: seed)
    let sweep = TextSweep(story)
    breaches = sweep.breaches
    text =
      "seed \(seed) text: \(breaches.isEmpty ? "ok" : "FAILED"), \(sweep.frames) frames, \(story.name)"
      + breaches.map { "\n  \($0.rule.rawValue), \($0.text)" }.joined()
  }
}

extension DashboardLoop {
  init(pausedOn world: World) {
    var options = App.Options()
    options.world = world
    options.isPaused = true
    self.init(App(options), depth: .trueColor, isAscii: false)
  }
}
