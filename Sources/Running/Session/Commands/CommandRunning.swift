import Basics
import ContainerModel
import Etcdctl
import FileAccess
import Inspection
import Kubectl
import Lessons
import SessionInterface

/// Starts and stops kubectl and etcdctl commands.
extension ClusterSession {
  mutating func start(_ line: String, isConfirmed: Bool = false) {
    guard !isBooting else { return sayBooting() }
    do throws(SSHCommand.Problem) {
      if let ssh = try SSHCommand(line: line, settings: timeline.loginSettings) {
        return start(ssh, line: line)
      }
    } catch {
      return emit(.commandRefused(line: line, reason: error.message))
    }
    start(TypedCommand(line, timeline.loginSettings), typedAs: line, isConfirmed: isConfirmed)
  }

  mutating func start(_ command: TypedCommand, typedAs line: String, isConfirmed: Bool = false) {
    if let problem = command.line.problem {
      return emit(.commandRefused(line: line, reason: "syntax error: " + problem))
    }
    if let problem = command.missingTool {
      return emit(.commandRefused(line: line, reason: problem))
    }
    if needsRealCommands, command.callsEtcd {
      return emit(.commandRefused(line: line, reason: RealCommandsRule.explanationForEtcd))
    }
    switch command.route {
    case .etcdctl(let words, let input):
      guard let words = withRealSnapshot(words) else { return start(onWorkstation: command) }
      let invocation = EtcdctlInvocation(words, input: input, files: user?.files ?? FileScope())
      if !isConfirmed, let question = question(before: invocation, line) {
        return emit(.needsConfirmation(question))
      }
      start(invocation)
      commands.keep(command, input: input)
    case .kubectl(let words) where runsDirectly(words):
      commands.adoptNamespace(from: timeline)
      var context = commands.kubectlContext.discovering(timeline.world.registry)
      context.hasTerminal = true
      let source = WorkstationFiles(
        own: workstationFiles, directory: timeline.loginSettings.directory, user: user)
      context.files = source
      let invocation = KubectlInvocation(words, isInteractive: true, context: context)
      start(invocation, words: invocation.arguments.joined(separator: " "))
      commands.keep(command, reading: TypedLine.Reading(invocation, from: source))
    case _ where command.line.calls.isEmpty && command.line.isPlain: break
    default: start(onWorkstation: command)
    }
  }

  /// The line with its first word put right, if that is no command, and nearly is one.
  func correction(of line: String, among names: [String]) -> String? {
    let typed = line.drop(while: \.isWhitespace)
    let word = String(typed.prefix { !$0.isWhitespace })
    let shortestName = 4
    guard word.count >= shortestName, TypedCommand(line, timeline.loginSettings).isUnknown else {
      return nil
    }
    let candidates = ["kubectl", "etcdctl", "nano"] + CommandVocabulary.kubectlVerbs + names
    let allowed = word.count > shortestName + 1 ? 2 : 1
    let nearest = candidates.min { word.editDistance(to: $0) < word.editDistance(to: $1) }
    guard let nearest, (1...allowed).contains(word.editDistance(to: nearest)) else { return nil }
    return nearest + typed.dropFirst(word.count)
  }

  /// Whether a kubectl command can do without the workstation's shell, which looks for plugins.
  private func runsDirectly(_ words: [String]) -> Bool {
    let mayBePlugin =
      [UserMachine.home, "~"].contains {
        timeline.loginSettings.variables["PATH"]?.contains($0) == true
      }
      && !words.contains(where: KubectlInvocation.verbs.contains)
    return timeline.hasUsualKubeconfig && !mayBePlugin
      && !workstationFiles.files(in: "/usr/local/bin").contains {
        $0.baseName.hasPrefix("kubectl-")
      }
  }

  mutating func interrupt() {
    commands.interruptNewest(on: &playhead)
    files.interruptDownloads(of: timeline)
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

  mutating func launch(_ started: CommandRun) {
    var run = started
    run.number = commands.makeRoom(for: started, on: &playhead, telling: &frontEnd)
    if timeline.isInPast, run.isReading, let answered = readFromPast(run) {
      run = answered
      say("read from the past; no branch was started")
    } else {
      run.pump(&playhead)
    }
    commands.noteIfLocal(run, on: timeline)
    // Find the pod at once, or what is typed ahead would act as the dashboard's keys.
    // Plain mode goes on to its next line, so a stream gets time for its first output.
    let isStreaming = !hasScreen && run.isOnNode && !timeline.isInPast
    while run.opensTerminal && run.isAwaited || isStreaming && run.isEndless && run.text.isEmpty,
      timeline.now < run.startedAt + .seconds(1)
    {
      Playhead.move(.to(timeline.now + .milliseconds(5)), in: &self)
      run.pump(&playhead)
    }
    if !hasScreen { run.isWithoutEditor = true }
    commands.show(run)
    emit(.commandStarted)
    followWorkstation()
    openRequestedShell()
  }

  /// Runs a read on a temporary copy, so that it does not start a branch. Nil if it has to wait for
  /// a download, which takes many frames.
  private func readFromPast(_ started: CommandRun) -> CommandRun? {
    var run = started
    var aside = timeline
    run.answer(&aside)
    guard !run.isDownloading else {
      files.stopDownloads()
      return nil
    }
    let machine = run.isOnWorkstation ? user : nil
    run.notes = machine?.save(from: &aside, hasFailed: run.exitCode != 0) ?? []
    return run
  }

  mutating func takeEdited(_ text: String, in file: String) {
    commands.takeEdited(text, in: file, at: timeline.now)
    Playhead.move(.nowhere, in: &self)
    emit(.commandUpdated)
  }

  mutating func dropDraft(_ problem: String) {
    commands.dropDraft(problem)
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
        "\(stop) again from the snapshot at revision \(plan.revision) as a new cluster; \(cost). "
        + "Afterwards, type :restart all, because the components' caches outlast a restore.",
      refusal: "etcd is not restored",
      command: .restore(line, notice: "etcd on \(hosts) is restored: \(cost)"))
  }
}
