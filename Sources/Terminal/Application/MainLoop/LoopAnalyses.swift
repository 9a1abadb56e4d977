import Dashboard
import SessionInterface
import Troubleshooting
import WhatIf

/// Runs what-if and Why's tests in the background, for as long as the dashboard waits for them.
extension DashboardLoop {
  mutating func startWhatIf() {
    analysis?.cancel()
    analysis = Analysis()
    guard analysis?.start(state.timeline.world) == false else { return }
    state.abandonWhatIf(because: "what-if could not start a thread")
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
    if state.hasWhyOpen { state.pollWhy() }
    let awaited = state.investigations
    func isAwaited(_ running: Investigation) -> Bool { awaited.contains { $0 === running } }
    for running in investigations where !isAwaited(running) { running.cancel() }
    investigations = investigations.filter(isAwaited)
  }
}
