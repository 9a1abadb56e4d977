import Dashboard
import FileAccess
import KubeAPI
import Lessons
import Platform
import Session

/// What a seat does for the teacher and the server.
extension Seat {
  mutating func obey(_ order: SeatOrder) {
    switch order {
    case .start: break
    case .recover:
      loop.edit { app in
        app.run([.pause])
        app.state.guardTyping(because: .restarted)
      }
    case .hold(let isOn): isHeld = isOn
    case .take(let course): take(course)
    case .join(let scene):
      change { try $0.take(.scene(lesson: scene.lesson, index: scene.scene), in: &$1) }
    case .finish:
      change { _, session in session.handInWork() }
      save()
      page.send(Packet(.finished, []))
    case .watch(let new): (viewer, picture) = (new, (nil, 0))
    case .choose(let question, let option):
      guard loop.session.question == question else { return }
      loop.edit { $0.run([.lesson(.choose(option))]) }
    case .showBeat(let scene, let index):
      guard loop.session.scene == scene, !loop.session.isOnDetour, !loop.app.isAtWork else {
        return
      }
      loop.edit { $0.run([.lesson(.showBeat(index))]) }
    case .archive(let name, let votes, let open): sendArchive(of: name, votes: votes, open: open)
    }
    page.redraw()
  }

  mutating func take(_ new: Course) {
    if new.files != course.files {
      HostFiles.seal(keeping: new.files.mapValues(Array.init))
      work.preparedScenes = nil
    }
    let earlier = course.assignment?.scene
    course = new
    if let assignment = new.assignment, new.number != work.assignment {
      work.assignment = new.number
      if !new.isOffer || follows(to: assignment.scene, from: earlier) { open(assignment) }
    }
    var names: [String] = []
    change { names = $0.take(new.homeFiles, in: &$1) }
    guard !names.isEmpty else { return }
    let list = names.count > 3 ? "\(names.count) files" : names.joined(separator: ", ")
    page.send(.notice(text: "From the teacher, in your home folder: " + list))
  }

  /// A learner who is at work, or has gone ahead, stays when the teacher moves on.
  private func follows(to scene: QuestionID?, from earlier: QuestionID?) -> Bool {
    guard !loop.app.isAtWork else { return false }
    guard let own = loop.session.scene, own.lesson == scene?.lesson else { return true }
    return own == earlier || own.scene <= scene?.scene ?? 0
  }

  private mutating func open(_ assignment: Assignment) {
    change { try $0.take(assignment, in: &$1) }
    guard case .cluster = assignment else { return }
    let earlier = loop.state.timeline.branchCount > 1 ? ". B lists your earlier work" : ""
    say("This is the teacher's cluster, paused" + earlier)
  }

  // MARK: The teacher's commands

  private var nextLine: Course.Line? { course.lines.first { $0.number > work.lastLine } }

  /// Such a line needs time to pass, even in a hidden tab or a pause.
  var hasLineToRun: Bool { running != nil || nextLine != nil && loop.app.draft == nil }

  mutating func runLines() {
    while true {
      if let (number, command) = running {
        let run = loop.session.jobs[command]
        guard run?.isAwaited != true || run?.waitsForCluster == true || run?.isRewound == true
        else { return }
        finish(line: number, problem: run.map(Self.problem) ?? "it was interrupted")
      }
      guard let line = nextLine, loop.app.isFreeForCommand else { return }
      work.lastLine = line.number
      var problem: String?
      loop.edit { problem = $0.start(teachersLine: line.text) }
      // The board's last command is the learner's own.
      lastLines.run = loop.session.lastLine
      page.send(.notice(text: "The teacher ran this in your cluster: " + line.text))
      if let run = loop.session.command, problem == nil {
        running = (line.number, run.number)
      } else {
        finish(line: line.number, problem: problem)
      }
      page.redraw()
    }
  }

  private static func problem(of run: CommandRun) -> String? {
    guard let code = run.exitCode, code != 0 else { return nil }
    return run.errorOutput.split(separator: "\n").first.map(String.init) ?? "exit code \(code)"
  }

  private mutating func finish(line: Int, problem: String?) {
    running = nil
    outcome = LineOutcome(number: line, problem: problem.map { String($0.prefix(200)) })
    save()
  }

  // MARK: The download

  private mutating func sendArchive(
    of name: String, votes: [QuestionID: Int], open: Set<QuestionID>
  ) {
    change { _, session in session.concludeTask() }
    save()
    do {
      let files = try work.portfolio(of: loop.session, name: name, votes: votes, open: open)
      guard
        files.map({ $0.bytes.count + 2 * $0.name.utf8.count + 100 }).reduce(0, +) <= Limits.archive
      else { throw ClassProblem("it is larger than \(Limits.archive >> 20) MiB") }
      page.send(.archive(base64: Data(ZipFile(files).bytes).base64EncodedString()))
    } catch {
      page.send(.notice(text: "Your work cannot be downloaded as one file: \(error)."))
    }
  }
}
