import Basics
import Engine
import Explain
import Inspection
import Lessons
import TerminalCore
import Widgets

/// The top line: the clock, the cluster's health, the tabs, users' requests and the faults.
struct Header {
  let state: AppState
  /// Whether NOW says what is wrong, so that one word on convergence is enough.
  let isBrief: Bool

  /// Where the tabs start if there is room, so that they stay still while the words before them change.
  private static let tabsColumn: Int = 42

  func render(into frame: inout MainScreen.Frame, in rect: Rect, theme: Theme) {
    let left: [StatusLine.Segment] = left(theme)
    func right(_ verb: String) -> [StatusLine.Segment] {
      state.isBlind || isSlowMotion ? [] : self.right(theme, verb: verb)
    }
    let used: Int = (left + right("")).reduce(2) {
      $0 + $1.spans.width + 2
    }
    let (status, verdict) = convergence(columns: rect.width - used, theme)
    frame.statements += verdict
    if !state.isBlind, !isSlowMotion, has(.requests), let reach = state.snapshot.health.reach {
      frame.statements.append(
        Statement("requests \(reach.percent)%", [.requests(reach.target, percent: reach.percent)]))
    }
    // The words that explain the percentage get only what the status leaves.
    let spare = rect.width - used - (status.first?.spans.width ?? 0)
    let words =
      state.snapshot.health.reach?.isAssumed == true
      ? [" assumed", "?"] : [rect.width >= 150 ? " succeed" : " ok", " ok"]
    let verb = words.first { $0.count + ($0.count > 3 ? "test ".count : 0) <= spare } ?? ""
    let gap = StatusLine(left: left + status, right: right(verb))
      .render(into: &frame.buffer, in: rect, theme: theme)
    guard !state.isBlind, !state.framing.hidesTabs else { return }
    let indent = rect.width >= 140 ? max(Self.tabsColumn - gap.x, 1) : 1
    TabRow(active: activeTab).render(into: &frame, in: gap.cut(left: indent).rest, theme: theme)
  }

  private var activeTab: ScreenID {
    switch state.screen {
    case .history: state[HistoryScreen.self].origin
    default: state.homeScreen
    }
  }

  /// The picture is then of another moment than the header's figures would be.
  private var isSlowMotion: Bool { state.screen == .slowMotion }

  private func has(_ part: Scene.Stage.Part) -> Bool { state.sceneStage?.has(part) ?? true }

  /// Whether the cluster has converged and, as far as it fits, what is outstanding.
  private func convergence(columns: Int, _ theme: Theme) -> ([StatusLine.Segment], [Statement]) {
    guard !state.isBooting, !state.isBlind, !isSlowMotion, has(.health) else { return ([], []) }
    let health = state.snapshot.health
    let items = health.outstanding
    let verdict = health.isConverged ? "converged" : "settling"
    let claims: [Claim] = health.isConverged ? [.converged] : []
    var forms: [(own: Statement, troubles: [Trouble])] = [(Statement(verdict, claims), [])]
    var role: Role = health.isConverged ? .ok : .pending
    if let first = items.first {
      forms = (1...min(items.count, 3)).reversed().map { count in
        let more = count < items.count ? " +\(items.count - count)" : ""
        let shown = Array(items.prefix(count))
        let list = shown.map(\.brief).joined(separator: ", ")
        return (Statement("not converged: " + list + more), shown)
      }
      forms += [
        (Statement("not converged: " + first.brief), [first]), (Statement(first.brief), [first]),
        (Statement("not converged"), []),
      ]
      // A lost quorum has its own segment.
      if !state.observation.hasQuorum { forms = [(Statement("not converged"), [first])] }
      role = .warn
    } else if let trouble = health.lasting.first {
      forms = [
        (Statement(verdict + ", but " + trouble.brief, claims), [trouble]),
        (Statement(trouble.brief), [trouble]),
      ]
      role = .warn
    }
    if isBrief, !items.isEmpty { forms = [(Statement("not converged"), [])] }
    guard let (own, troubles) = forms.first(where: { TextWidth.of($0.own.text) <= columns }) else {
      return ([], [])
    }
    return (
      [
        StatusLine.Segment([Span(own.text, Style(foreground: theme[role].foreground))], priority: 6)
      ],
      [own] + troubles.map(\.statement)
    )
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
    if let setup = state.setup, state.isBooting {
      mode = Span("\(glyphs.running) \(setup.progress(state.observation))", theme[.changed])
    } else if state.seek != nil {
      mode = Span("\(glyphs.running) SEEKING", theme[.changed])
    } else if state.isRunning || state.session.isPlayingTask && state.guidedPace != nil {
      mode = Span(
        "\(glyphs.running) \(state.guidedPace == nil ? "RUN" : "GUIDED")", theme[.ok].adding(.bold))
    } else {
      mode = Span("\(glyphs.paused) PAUSE", theme[.title].adding(.bold))
    }
    var segments = [
      StatusLine.Segment([mode], priority: 9),
      StatusLine.Segment([Span(clock, theme[.title])], priority: 8),
    ]
    if let pace = state.guidedPace {
      // The clock races through a wait, and this says how fast.
      let isRacing = state.isRunning && !pace.isHolding && pace.perMille >= 2_000
      if let text = isRacing ? "\(pace.perMille / 1000)x" : pace.paceText {
        segments.append(StatusLine.Segment([Span(text, theme[.changed])], priority: 7))
      }
    } else if !state.isBooting, state.sceneStage == nil || state.isRunning {
      var speed = [Span(state.session.isPlayingScene ? "auto" : state.speed.text)]
      if state.isRunning, let reached = state.meter.shortfall(of: state.speed) {
        speed.append(Span(" (reached \(reached))", theme[.warn]))
      }
      segments.append(StatusLine.Segment(speed, priority: 7))
    }
    if state.isUnsaved {
      segments.append(
        StatusLine.Segment([Span("NOT SAVED", theme[.error].adding(.bold))], priority: 9))
    }
    if state.hasBranches {
      segments.append(
        StatusLine.Segment([Span(state.timeline.branch.name, theme[.accent2])], priority: 4))
    }
    if state.timeline.isInPast {
      let behind = (state.timeline.end - state.timeline.now).humanDuration
      segments.append(StatusLine.Segment([Span("PAST -\(behind)", theme[.changed])], priority: 7))
    }
    return segments
  }

  /// The clock text. It includes milliseconds while paused or running slower than real time.
  private var clock: String {
    if state.guidedPace != nil || state.sceneStage != nil {
      return String(clockText(state.timeline.now).prefix { $0 != "." })
    }
    let isSlow = state.speed.perMille.map { $0 < 1000 } ?? false
    let isStanding = !state.isRunning && !state.isBooting && state.seek == nil
    return isStanding || isSlow
      ? preciseClockText(state.timeline.now) : clockText(state.timeline.now)
  }

  /// How many test requests succeed at the worst entrance.
  private func requests(_ theme: Theme, verb: String) -> [StatusLine.Segment] {
    guard has(.requests), let reach = state.snapshot.health.reach else { return [] }
    let (percent, isWide) = (reach.percent, verb.count > " ok".count)
    let name = TextWidth.truncated(
      reach.target.key.name, columns: 14, ellipsis: theme.glyphs.ellipsis)
    func style(_ percent: Int) -> Style {
      Style(foreground: theme[percent == 100 ? .ok : .error].foreground)
    }
    return [
      StatusLine.Segment(
        [
          Span((percent < 100 ? name + " " : "") + (isWide ? "test requests " : "requests ")),
          Span("\(percent)%", style(percent).adding(.bold)), Span(verb),
        ],
        priority: 7)
    ]
  }

  private func right(_ theme: Theme, verb: String) -> [StatusLine.Segment] {
    let observation = state.observation
    var segments: [StatusLine.Segment] = []
    if !observation.violations.isEmpty {
      // The evidence is too long for this line, and would push everything else out of it.
      segments.append(StatusLine.Segment([Span("INVARIANT VIOLATED", theme[.error])], priority: 9))
    }
    guard has(.health) else { return segments + requests(theme, verb: verb) }
    if !observation.hasQuorum, !state.isBooting, !observation.hasNoEtcd {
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
    if let alarm = state.observation.alarmText, !state.isBooting {
      segments.append(
        StatusLine.Segment(
          [Span("\(theme.glyphs.error) etcd \(alarm)", theme[.error])], priority: 7))
    }
    segments += requests(theme, verb: verb)
    guard state.sceneStage == nil else { return segments }
    let faults = Span(state.faultsText, theme[state.faultsRole])
    segments.append(StatusLine.Segment([faults], priority: 5))
    return segments
  }
}
