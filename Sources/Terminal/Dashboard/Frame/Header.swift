import Basics
import Engine
import Explain
import Inspection
import Lessons
import Screens
import SessionInterface
import StoryPlayback
import TerminalCore
import Widgets

/// The top line: the clock, the cluster's health, users' requests, the faults and the tabs.
struct Header {
  let state: AppState
  /// Whether NOW says what is wrong, so that one word on convergence is enough.
  private let isBrief: Bool
  private let isBlind: Bool
  private let stage: Scene.Stage?

  /// The mode, the clock and the speed.
  private static let usualSegments: Int = 3
  private static let usualSpeedPriority: Int = 3
  private static let convergencePriority: Int = 6
  private static let widthForTestRequests: Int = 130
  private static let widthForSucceed: Int = 150

  init(state: AppState, layers: LayerContext, isBrief: Bool) {
    self.state = state
    self.isBrief = isBrief
    isBlind = layers.isBlind
    stage = layers.sceneStage
  }

  // Swift 6.3's optimiser crashes if the initialiser reads this.
  private var isBooting: Bool { state.status.opening.isBooting }

  func render(into frame: inout ScreenFrame, in rect: Rect, theme: Theme) {
    guard !isBlind, !state.framing.hidesTabs else {
      frame.status = rect
      return renderStatus(into: &frame, in: rect, screenWidth: rect.width, theme)
    }
    let tabs = TabRow(
      active: activeTab, headerWidth: rect.width,
      menuKey: state.keys.keys(for: .views).first?.label(theme.glyphs) ?? "")
    let (status, place) = rect.cut(right: tabs.width)
    frame.status = status
    renderStatus(into: &frame, in: status, screenWidth: rect.width, theme)
    tabs.render(into: &frame, in: place, theme: theme)
  }

  /// Draws all but the tabs again, which time does not change.
  func update(in frame: inout ScreenFrame, theme: Theme) {
    let statements = frame.statements
    frame.buffer.fill(frame.status, theme.base)
    renderStatus(into: &frame, in: frame.status, screenWidth: frame.buffer.width, theme)
    frame.statements = statements
  }

  private func renderStatus(
    into frame: inout ScreenFrame, in rect: Rect, screenWidth: Int, _ theme: Theme
  ) {
    let left = left(theme)
    let alarms = alarms(theme)
    let count = state.faultCount
    // Without its sign, "1 fault" would look like the tab that the key 1 opens.
    let sign = count.role == .error ? theme.glyphs.warn + " " : ""
    let faults = faults(Span(sign + count.text, theme[count.role]))
    func right(_ words: RequestWords) -> [StatusLine.Segment] {
      isBlind || isSlowMotion ? [] : alarms + requests(theme, words) + faults
    }
    func spare(beside segments: [StatusLine.Segment]) -> Int {
      segments.reduce(rect.width - 2) { $0 - $1.spans.width - 2 } + 2
    }
    // The word on convergence displaces the usual speed, and in a plain header "no faults" too.
    let isPlain = left.count <= Self.usualSegments && count.role == .dim
    let leastPriority = isPlain ? Self.convergencePriority : Self.usualSpeedPriority
    let essential = (left + right(.bare)).filter { $0.priority > leastPriority }
    let (status, verdict) = convergence(
      columns: spare(beside: essential) - 2,
      forTroubles: spare(beside: left + right(RequestWords())) - 2, theme)
    frame.statements += verdict
    if !isBlind, !isSlowMotion, has(.requests), let reach = state.snapshot.health.reach {
      frame.statements.append(
        Statement("requests \(reach.percent)%", [.requests(reach.target, percent: reach.percent)]))
    }
    // The words that explain the percentage get only what the status leaves.
    let words = requestWords(screenWidth).first { spare(beside: left + status + right($0)) >= 0 }
    StatusLine(left: left + status, right: right(words ?? .bare))
      .render(into: &frame.buffer, in: rect, theme: theme)
  }

  /// What stands before and after the percentage of requests.
  private struct RequestWords {
    var noun: String = "requests"
    var verb: String = ""
    /// Whether it names the Service at which requests fail.
    var hasName: Bool = true
    /// Whether more Services are harmed than it names, or some were not tried.
    var remark: String = ""

    static let bare: RequestWords = RequestWords(verb: " ok", hasName: false)
  }

  /// From the longest form to the shortest.
  private func requestWords(_ screenWidth: Int) -> [RequestWords] {
    guard state.snapshot.health.reach?.isAssumed != true || state.layerContext.isBeforeRoom else {
      return [
        RequestWords(noun: "test requests", verb: " assumed"), RequestWords(verb: " assumed"),
        RequestWords(verb: "?"),
      ]
    }
    let verb = screenWidth >= Self.widthForSucceed ? " succeed" : " ok"
    let noun = screenWidth >= Self.widthForTestRequests ? "test requests" : "requests"
    let plain = [RequestWords(noun: noun, verb: verb), RequestWords(verb: " ok")]
    guard let remark = state.snapshot.health.remarkOnReach else { return plain }
    // A name without the remark would say that only this Service is harmed.
    return [
      RequestWords(noun: noun, verb: verb, remark: ", " + remark),
      RequestWords(verb: " ok", remark: ", " + remark),
    ]
  }

  private var activeTab: ScreenID {
    switch state.screen {
    case .history: state[HistoryScreen.self].origin
    default: state.homeScreen
    }
  }

  /// The picture is then of another moment than the header's figures would be.
  private var isSlowMotion: Bool { state.isInSlowMotion }

  private func has(_ part: Scene.Stage.Part) -> Bool { stage?.has(part) ?? true }

  /// Whether the cluster has converged and, as far as it fits, what is outstanding.
  private func convergence(columns: Int, forTroubles: Int, _ theme: Theme) -> (
    [StatusLine.Segment], [Statement]
  ) {
    guard !isBooting, !isBlind, !isSlowMotion, has(.health) else { return ([], []) }
    // A lost quorum and an alarm have their own segments, which say more than this would.
    guard !hasLostQuorum, state.observation.alarms.isEmpty else { return ([], []) }
    let health = state.snapshot.health
    let (verdict, role) = verdict(on: health)
    let word = verdict.text
    let troubles = health.troubles.all
    let mostTroubles = isBrief || state.isPuzzling ? 0 : min(troubles.count, 3)
    var forms: [(text: String, troubles: ArraySlice<Trouble>)] = []
    for count in stride(from: mostTroubles, to: 0, by: -1) {
      let shown = troubles.prefix(count)
      let list = shown.map(\.brief).joined(separator: ", ")
      if count < troubles.count {
        forms.append(("\(word): \(list) +\(troubles.count - count)", shown))
      }
      if count == 1 || count == troubles.count { forms.append(("\(word): \(list)", shown)) }
      if count == 1 { forms.append((list, shown)) }
    }
    let form = forms.first { TextWidth.of($0.text) <= forTroubles } ?? (word, [])
    guard TextWidth.of(form.text) <= columns else { return ([], []) }
    let span = Span(form.text, Style(foreground: theme[role].foreground))
    return (
      [StatusLine.Segment([span], priority: Self.convergencePriority)],
      [verdict] + form.troubles.map(\.statement)
    )
  }

  private func verdict(on health: ClusterHealth) -> (Statement, Role) {
    let hasProblems = !health.troubles.problems.isEmpty
    guard health.troubles.outstanding.isEmpty else {
      return (Statement(unchecked: "not converged"), hasProblems ? .warn : .pending)
    }
    // Something is wrong that no controller has to do anything about.
    if hasProblems { return (Statement(unchecked: "degraded"), .warn) }
    if health.isConverged { return (Statement("converged", [.converged]), .ok) }
    if state.isShownConverged { return (Statement("converged", [.nothingMissing]), .ok) }
    return (Statement(unchecked: "settling"), .pending)
  }

  private var hasLostQuorum: Bool {
    !state.observation.hasQuorum && !isBooting && !state.observation.hasNoEtcd
  }

  private func left(_ theme: Theme) -> [StatusLine.Segment] {
    let glyphs = theme.glyphs
    if isSlowMotion, let still = state[SlowMotionScreen.self].still(at: state.cursor(.hops).index) {
      let sign = state.isPlayingSlowMotion ? glyphs.running : glyphs.paused
      return [
        StatusLine.Segment([Span("\(sign) REPLAY", theme[.changed].adding(.bold))], priority: 9),
        StatusLine.Segment([Span(preciseClockText(still.hop.at), theme[.title])], priority: 8),
      ]
    }
    let mode: Span
    if isBooting {
      let progress = state.status.opening.stage.progress(state.observation)
      mode = Span("\(glyphs.running) \(progress)", theme[.changed])
    } else if state.status.clock.isSeeking {
      mode = Span("\(glyphs.running) SEEKING", theme[.changed])
    } else if state.status.clock.isRunning, state.lesson?.isChecking == true {
      mode = Span("\(glyphs.running) CHECKING", theme[.changed].adding(.bold))
    } else if state.status.clock.isRunning
      || state.status.activity.lesson?.play == .task && state.status.story.guided != nil
    {
      mode = Span(
        "\(glyphs.running) \(state.status.story.guided == nil ? "RUN" : "GUIDED")",
        theme[.ok].adding(.bold))
    } else {
      mode = Span("\(glyphs.paused) PAUSE", theme[.title].adding(.bold))
    }
    // A room that looks at a still picture need not be told that it is still.
    let isSlide =
      stage != nil && state.lesson?.lesson.isStepped == true && !state.status.clock.isRunning
    var segments = [
      StatusLine.Segment(isSlide ? [Span(glyphs.paused, theme[.dim])] : [mode], priority: 9),
      StatusLine.Segment([Span(clock, theme[.title])], priority: 8),
    ]
    if let pace = state.status.story.guided {
      // The clock races through a wait, and this says how fast.
      let isRacing =
        state.status.clock.isRunning && !pace.tempo.isHolding && pace.tempo.perMille >= 2_000
      if let text = isRacing ? "\(pace.tempo.perMille / 1000)x" : pace.tempo.paceText {
        segments.append(StatusLine.Segment([Span(text, theme[.changed])], priority: 7))
      }
    } else if !isBooting, stage == nil || state.status.clock.isRunning {
      var speed = [
        Span(state.status.activity.isPlayingScene ? "auto" : state.status.clock.speed.text)
      ]
      if state.status.clock.isRunning, let reached = state.status.clock.reachedSpeed {
        speed.append(Span(" (reached \(reached))", theme[.warn]))
      }
      // Real time is what a reader assumes, so that speed is the first to give way.
      let isUsual =
        state.status.clock.speed == .real && speed.count == 1
        && !state.status.activity.isPlayingScene
      segments.append(StatusLine.Segment(speed, priority: isUsual ? Self.usualSpeedPriority : 7))
    }
    if state.isUnsaved {
      segments.append(
        StatusLine.Segment([Span("NOT SAVED", theme[.error].adding(.bold))], priority: 9))
    }
    if state.timeline.hasNamedBranches {
      segments.append(
        StatusLine.Segment([Span(state.timeline.branch.name, theme[.accent2])], priority: 4))
    }
    if state.timeline.isInPast {
      let behind = state.timeline.end - state.timeline.now
      let text = behind < .seconds(1) ? "PAST" : "PAST -" + behind.humanDuration
      segments.append(StatusLine.Segment([Span(text, theme[.changed])], priority: 7))
    }
    return segments
  }

  /// The clock text. It includes milliseconds while paused or running slower than real time.
  private var clock: String {
    if state.status.story.guided != nil || stage != nil {
      return String(clockText(state.timeline.now).prefix { $0 != "." })
    }
    let isSlow = state.status.clock.speed.perMille.map { $0 < 1000 } ?? false
    let isStanding = !state.status.clock.isRunning && !isBooting && !state.status.clock.isSeeking
    return isStanding || isSlow
      ? preciseClockText(state.timeline.now) : clockText(state.timeline.now)
  }

  /// How many test requests succeed at the worst Service or route.
  private func requests(_ theme: Theme, _ words: RequestWords) -> [StatusLine.Segment] {
    let health = state.snapshot.health
    guard has(.requests), let reach = health.reach else { return [] }
    let lookups = health.dnsReach.flatMap { $0.percent < 100 ? $0 : nil }
    return segments(of: reach, theme, words, priority: 7)
      + (lookups.map {
        segments(of: $0, theme, RequestWords(noun: "lookups", verb: " ok"), priority: 4)
      } ?? [])
  }

  private func segments(of reach: Reach, _ theme: Theme, _ words: RequestWords, priority: Int)
    -> [StatusLine.Segment]
  {
    let percent = reach.percent
    let hasFailingCalls = state.snapshot.health.troubles.lasting.contains {
      if case .callsFail = $0 { true } else { false }
    }
    // Readers would take the test requests for the application's own.
    guard percent < 100 || !hasFailingCalls else { return [] }
    let name = WholeWords(columns: 14, ellipsis: theme.glyphs.ellipsis)
      .text(Reach.name(of: reach.target))
    let isNamed = percent < 100 && (words.hasName || reach.target == Reach.dnsService)
    // A Service that has yet to start has no outage.
    let isStarting = state.snapshot.health.troubles.lasting.contains(.notUpYet(reach.target))
    let shortage: Role = isStarting ? .pending : .error
    let style = Style(foreground: theme[percent == 100 ? .ok : shortage].foreground)
    return [
      StatusLine.Segment(
        [
          Span((isNamed ? name + " " : "") + words.noun + " "),
          Span("\(percent)%", style.adding(.bold)), Span(words.verb + words.remark),
        ],
        priority: priority)
    ]
  }

  private func alarms(_ theme: Theme) -> [StatusLine.Segment] {
    let observation = state.observation
    var segments: [StatusLine.Segment] = []
    if !observation.violations.isEmpty {
      // The evidence is too long for this line, and would push everything else out of it.
      segments.append(StatusLine.Segment([Span("INVARIANT VIOLATED", theme[.error])], priority: 9))
    }
    guard has(.health) else { return segments }
    if hasLostQuorum {
      var isAlone = false
      if case .controlPlane(.noQuorum(let quorum))? = state.snapshot.health.obstacle,
        case .onlyMasterOff = quorum.cause
      {
        isAlone = true
      }
      let quorum =
        state.observation.isEtcdStarting
        ? Span("\(theme.glyphs.pending) etcd starting, no quorum yet", theme[.pending])
        : Span(
          "\(theme.glyphs.error) NO \(isAlone ? "CONTROL PLANE" : "ETCD QUORUM")", theme[.error])
      segments.append(StatusLine.Segment([quorum], priority: 8))
    }
    if let alarm = state.observation.alarmText, !isBooting {
      segments.append(
        StatusLine.Segment(
          [Span("\(theme.glyphs.error) etcd \(alarm)", theme[.error])], priority: 8))
    }
    return segments
  }

  private func faults(_ count: Span) -> [StatusLine.Segment] {
    guard has(.health), stage == nil else { return [] }
    return [StatusLine.Segment([count], priority: 5)]
  }
}
