import Troubleshooting
import WhatIf

/// What-if and Why's tests, which work on copies of the cluster in the background.
extension AppState {
  var isWhatIfRunning: Bool { whatIf != nil && whatIf?.report == nil }

  /// The machines to mark.
  var criticalMachines: Set<String> { whatIf?.critical ?? [] }

  mutating func dropStaleWhatIf() {
    guard whatIf?.isStale(in: timeline) == true else { return }
    if isWhatIfRunning { say("what-if was stopped, because the cluster was changed", .warn) }
    whatIf = nil
    overlays.removeAll { $0 is WhatIfSheet }
  }

  fileprivate mutating func show(_ progress: Analysis.Progress, _ report: Report?) {
    whatIf?.progress = progress
    whatIf?.report = report
    whatIf?.critical = Set(report?.criticalMachines ?? [])
    let lines = whatIf?.lines ?? []
    overlays.update(WhatIfSheet.self) { $0.sheet.update(lines) }
    if report != nil, !(overlays.last is WhatIfSheet) {
      say("what-if is done; press W for the report")
    }
  }

  /// The tests that open sheets are waiting for.
  var investigations: [Investigation] { overlays.compactMap { ($0 as? WhySheet)?.investigation } }

  /// What the open Why has found, once its tests have ended.
  package var diagnosis: Diagnosis? {
    guard let why = overlays.last as? WhySheet, why.diagnosis.isComplete else { return nil }
    return why.diagnosis
  }

  /// Runs the tests on this thread.
  mutating func finishWhy() {
    effects.removeAll { $0 == .investigate }
    for investigation in investigations { investigation.run() }
    overlays.update(WhySheet.self) { $0.poll() }
  }
}

extension DashboardLoop {
  mutating func startWhatIf() {
    analysis?.cancel()
    analysis = Analysis()
    guard analysis?.start(state.timeline.world) == false else { return }
    state.whatIf = nil
    state.report("what-if could not start a thread", isProblem: true)
  }

  /// Shows the analysis's progress or result, and cancels it if nobody waits for it any more.
  mutating func pollWhatIf() {
    guard let running = analysis else { return }
    if state.isWhatIfRunning { state.show(running.progress, running.report) }
    guard !state.isWhatIfRunning else { return }
    running.cancel()
    analysis = nil
  }

  mutating func startInvestigations() {
    for wanted in state.investigations where !investigations.contains(where: { $0 === wanted }) {
      wanted.start()
      investigations.append(wanted)
    }
  }

  /// Shows new results, and stops the tests whose sheet is closed.
  mutating func pollWhy() {
    if state.overlays.contains(where: { $0 is WhySheet }) {
      state.overlays.update(WhySheet.self) { $0.poll() }
    }
    let awaited = state.investigations
    func isAwaited(_ running: Investigation) -> Bool { awaited.contains { $0 === running } }
    for running in investigations where !isAwaited(running) { running.cancel() }
    investigations = investigations.filter(isAwaited)
  }
}
