import Basics
import Etcdctl
import Inspection
import Kubectl

/// Starts and stops kubectl and etcdctl commands.
extension ClusterSession {
  mutating func start(_ line: String, isConfirmed: Bool = false) {
    guard !isBooting else { return sayBooting() }
    do throws(ShellProblem) {
      let shell: ShellCommand = try ShellCommand(line)
      guard let program: String = shell.words.first else { return }
      let pipeline: OutputPipeline? = try OutputPipeline(shell)
      var run: CommandRun
      if EtcdctlInvocation.programs.contains(program) {
        let invocation: EtcdctlInvocation = EtcdctlInvocation(shell.words)
        if !isConfirmed, let question: Question = question(before: invocation, line) {
          return emit(.needsConfirmation(question))
        }
        run = CommandRun(
          invocation, line: shell.words.dropFirst().joined(separator: " "), at: timeline.now)
      } else {
        let invocation: KubectlInvocation = KubectlInvocation(
          shell.words, isInteractive: true,
          context: kubectlContext.discovering(timeline.world.registry))
        kubectlContext = invocation.context
        run = CommandRun(
          invocation, line: invocation.arguments.joined(separator: " "), at: timeline.now)
      }
      run.pipe(into: pipeline, shownAs: shell.suffix)
      launch(run)
    } catch {
      emit(.commandRefused(line: line, reason: error.message))
    }
  }

  mutating func interrupt() {
    if command?.isFinished == false {
      command?.interrupt(&timeline)
    } else {
      stream?.interrupt(&timeline)
    }
    emit(.commandUpdated)
  }

  /// Starts a command; its answer goes into a sheet as it comes.
  mutating func start(_ invocation: KubectlInvocation, words: String) {
    launch(CommandRun(invocation, line: words, at: timeline.now))
  }

  mutating func start(_ invocation: EtcdctlInvocation) {
    let words = invocation.arguments.dropFirst().joined(separator: " ")
    launch(CommandRun(invocation, line: words, at: timeline.now))
  }

  /// Closes the command under way.
  mutating func dropCommand() {
    command?.interrupt(&timeline)
    command = nil
  }

  mutating func dropStream() {
    stream?.interrupt(&timeline)
    stream = nil
  }

  /// What prints until it is closed goes on behind the next command: a watch shows a put.
  private mutating func keepStream() {
    guard let run = command, run.isEndless, !run.isFinished else { return }
    dropStream()
    (stream, command) = (run, nil)
    emit(.movedToBackground)
  }

  private mutating func launch(_ started: CommandRun) {
    if started.isEndless { dropCommand() } else { keepStream() }
    dropCommand()
    var run: CommandRun = started
    commandCount += 1
    run.number = commandCount
    if timeline.isInPast, run.isReading {
      // A look into the past is no other branch: it is asked of a copy, which is thrown away.
      var aside = timeline
      run.answer(&aside)
      say("read from the past; no branch was started")
    } else {
      run.pump(&timeline)
    }
    command = run
    emit(.commandStarted)
  }

  mutating func takeEdited(_ text: String, in file: String) {
    command?.takeEdited(text, in: file)
    pump()
    emit(.commandUpdated)
  }

  mutating func dropDraft(_ problem: String) {
    command?.dropDraft(problem)
    emit(.commandUpdated)
  }

  /// What a restore takes away: the members that stop, and what was written since the snapshot.
  /// Nil where the line restores nothing, or is refused anyway.
  func question(before invocation: EtcdctlInvocation, _ line: String) -> Question? {
    guard let plan = invocation.restorePlan(timeline) else { return nil }
    let lost = timeline.world.observe().revision - plan.revision
    let hosts = plan.hosts.joined(separator: ", ")
    let cost =
      plan.revision > 0 && lost > 0
      ? "this discards \(counted(lost, "revision")) written since the snapshot"
      : "nothing was written since the snapshot"
    let isOne = plan.hosts.count == 1
    let stop =
      isOne
      ? "the member on \(hosts) stops, loses its data and starts"
      : "\(plan.hosts.count) members on \(hosts) stop, lose their data and start"
    return Question(
      title: "etcd will be restored",
      text:
        "\(stop) again from the snapshot at revision \(plan.revision) as a new cluster; \(cost).",
      command: .restore(line, notice: "etcd on \(hosts) is restored: \(cost)"))
  }
}
