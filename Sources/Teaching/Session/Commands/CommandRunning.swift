import Basics
import Etcdctl
import Inspection
import Kubectl

/// Starts and stops kubectl and etcdctl commands.
extension ClusterSession {
  mutating func start(_ line: String, isConfirmed: Bool = false) {
    guard !isBooting else { return sayBooting() }
    do throws(SSHCommand.Problem) {
      if let ssh = try SSHCommand(line: line) { return start(ssh, line: line) }
    } catch {
      return emit(.commandRefused(line: line, reason: error.message))
    }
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
        kubectlContext.hasTerminal = pipeline == nil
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

  /// Starts a command. Its output is shown as it arrives.
  mutating func start(_ invocation: KubectlInvocation, words: String) {
    launch(CommandRun(invocation, line: words, at: timeline.now))
  }

  mutating func start(_ invocation: EtcdctlInvocation) {
    let words = invocation.arguments.dropFirst().joined(separator: " ")
    launch(CommandRun(invocation, line: words, at: timeline.now))
  }

  /// Interrupts and discards the foreground command.
  mutating func dropCommand() {
    command?.interrupt(&timeline)
    command = nil
  }

  mutating func dropStream() {
    stream?.interrupt(&timeline)
    stream = nil
  }

  /// Moves a streaming command to the background, so that a watch can show the effect of the next
  /// command.
  private mutating func keepStream() {
    guard let run = command, run.isEndless, !run.isFinished else { return }
    dropStream()
    (stream, command) = (run, nil)
    emit(.movedToBackground)
  }

  mutating func launch(_ started: CommandRun) {
    if started.isEndless { dropCommand() } else { keepStream() }
    dropCommand()
    var run: CommandRun = started
    commandCount += 1
    run.number = commandCount
    if timeline.isInPast, run.isReading {
      // Run a read in the past on a temporary copy, so that it does not start a branch.
      var aside = timeline
      run.answer(&aside)
      say("read from the past; no branch was started")
    } else {
      run.pump(&timeline)
    }
    // Find the pod at once, or what is typed ahead would act as the dashboard's keys.
    while run.opensTerminal, run.isAwaited, timeline.now < run.startedAt + .seconds(1) {
      timeline.advance(to: timeline.now + .milliseconds(5))
      run.pump(&timeline)
    }
    command = run
    emit(.commandStarted)
    openRequestedShell()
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

  /// The confirmation prompt for a restore, listing the members that stop and the revisions lost.
  /// Nil if the command is not a restore or would be refused.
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
