import Dashboard
import Lessons
import Screens
import Session

/// Types the commands that a scene's what-ifs quote, as its speaker would at the result.
struct WhatIfRehearsal {
  let result: App

  var problems: [String] {
    guard let player = result.state.lesson else { return [] }
    return player.scene.whatIfs.enumerated().compactMap { index, text in
      let lines = AppState.commands(quotedIn: player.figures.fill(text))
      return problem(with: lines).map { "whatIf \(index + 1): \($0)" }
    }
  }

  private func problem(with lines: [String]) -> String? {
    var app = result
    for line in lines {
      if let refusal = app.refusal(of: line) { return "\"\(line)\" does not work: \(refusal)" }
    }
    let isStepped = result.state.lesson?.lesson.isStepped == true
    let leavesStage = isStepped && result.state.sceneStage != nil && app.state.sceneStage == nil
    return leavesStage ? "the scene's picture cannot show it" : nil
  }
}

extension App {
  /// Nil unless the line is wrong in itself. A command may well fail because of the scene's fault.
  fileprivate mutating func refusal(of line: String) -> String? {
    let started = session.jobs.count
    updateState { $0.type(line: line) }
    if state.hasQuestion(above: 0) { handle(Intent.confirm) }
    guard session.jobs.count > started else {
      return state.hasRefusedLine ? state.notice?.text ?? "it is refused" : nil
    }
    updateSession { $0.finishCommands() }
    let output = session.command?.text.split(separator: "\n") ?? []
    let mistake = /usage:|no such|unknown (flag|command)|not found/
    return output.first { $0.lowercased().contains(mistake) }.map(String.init)
  }
}
