import Basics
import Inspection
import Screens
import SessionInterface
import TerminalCore

/// Says what the unfinished commands wait for.
struct CommandStatus {
  let context: LayerContext

  func text(of run: CommandState) -> String {
    switch run.progress {
    case .watching where run.place == .background: return "watching; the log has its output"
    case .watching: return "watching; Ctrl-C stops, Esc closes"
    case .editing where !run.traits.contains(.onNode): return "in your editor"
    case .rewound: return "goes on at \(clockText(context.timeline.end)), the end of this branch"
    case .running, .editing, .exited, .interrupted: break
    }
    if context.status.commands.download != nil { return "waiting for the download" }
    let time = (context.timeline.now - run.startedAt).humanDuration + " so far"
    guard case .cluster(let wait)? = run.wait else {
      guard case .answer(let server)? = run.wait else { return "running, " + time }
      return ["waiting for \(server), \(time)", outage(countsMembers: true)].sentences
    }
    let refusal = wait.detail.map { "Last answer: " + $0 }
    let reason = context.isBlind ? nil : outage(countsMembers: false) ?? refusal
    return ["waiting for \(wait.text), \(time)", reason].sentences
  }

  /// What is wrong with the control plane, if that may keep a command from its answer.
  private func outage(countsMembers: Bool) -> String? {
    let health = context.snapshot.health
    let members = context.snapshot.observation.members
    let trouble = health.troubles.all.first {
      switch $0 {
      case .controlPlane(.noQuorum), .controlPlane(.noAPIServer),
        .controlPlane(.notThroughBalancer), .controlPlane(.balancerDown),
        .controlPlane(.noEtcdLeader):
        true
      case .component(.etcd, _, _): countsMembers
      case .nodes(let names, .off), .nodes(let names, .offButReady), .nodes(let names, .cutOff),
        .nodes(let names, .unheard), .nodes(let names, .notReady):
        countsMembers && members.contains { !$0.isReachable && names.contains($0.name) }
      default: false
      }
    }
    return trouble?.statement.text
  }

  /// A row for each waiting command, and one for the queued lines. The newest come last.
  func rows(columns: Int, atMost limit: Int) -> [TextRun] {
    let runs = context.status.commands.waiting
    let queued = queuedRow.map { [$0] } ?? []
    let room = max(limit - queued.count, 2)
    let shown = runs.suffix(runs.count > room ? room - 1 : room)
    var rows = shown.map { TextRun(name(of: $0, columns: columns) + ": " + text(of: $0), .pending) }
    if shown.count < runs.count {
      rows.insert(TextRun("\(runs.count - shown.count) more are waiting", .pending), at: 0)
    }
    if rows.count == 1, let first = TextWidth.wrapped(rows[0].text, columns: columns).first {
      let rest = rows[0].text.dropFirst(first.count).drop(while: \.isWhitespace)
      if !rest.isEmpty { rows = [TextRun(first, .pending), TextRun("  " + rest, .pending)] }
    }
    return rows + queued
  }

  /// Lines that are about to start get no row, which would only flicker.
  private var queuedRow: TextRun? {
    let lines = context.status.commands.queue.lines
    let isHeld = context.status.clock.isSeeking || !context.status.commands.waiting.isEmpty
    guard let first = lines.first, isHeld, !context.hasLineReady else { return nil }
    let more = lines.count > 1 ? " and \(lines.count - 1) more" : ""
    return TextRun("queued: " + first.headline + more, .dim)
  }

  /// The command, without as many of its last words as it takes to leave room for its status.
  private func name(of run: CommandState, columns: Int) -> String {
    let title = run.title.escapingControls
    let room = max(columns - TextWidth.of(text(of: run)) - 2, columns / 4)
    guard TextWidth.of(title) > room else { return title }
    var words = title.trimmingPrefix("kubectl ").split(separator: " ")
    while words.count > 2, TextWidth.of(words.joined(separator: " ")) > room { words.removeLast() }
    return words.joined(separator: " ")
  }
}

extension [String?] {
  fileprivate var sentences: String { compactMap(\.self).joined(separator: ". ") }
}
