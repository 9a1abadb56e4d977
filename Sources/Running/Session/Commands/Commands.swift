import Basics
import Branching
import Engine
import KubeAPI
import Kubectl
import SessionInterface

/// The user's kubectl, etcdctl and shell lines: those that wait, those that run, and those typed so far.
struct Commands: Sendable {
  private(set) var jobs: Jobs = Jobs()
  private(set) var kubectlContext: KubectlContext
  /// The last line that was given to kubectl or to a shell.
  private(set) var lastLine: String = ""
  private(set) var typedLines: [TypedLine] = []
  private(set) var localCommands: [LocalCommand] = []
  private var seenKubeconfig: String?

  /// How long a waiting command may take, when the learner's work is about to be judged.
  static let longestWaitAtHandIn: TimeSpan = .minutes(6)

  init(namespace: String = "") { kubectlContext = KubectlContext(namespace: namespace) }

  #if PlantedBugs
    mutating func plantInterruptionOfNewcomers() { jobs.interruptsNewcomers = true }
  #endif

  // MARK: Lines

  mutating func enter(_ lines: [QueuedLine], fromStandardInput: Bool) -> Bool {
    jobs.enter(lines, fromStandardInput: fromStandardInput)
  }

  mutating func takeLine() -> String? { jobs.takeLine() }
  mutating func endStart() { jobs.endStart() }
  mutating func takeInput() -> String? { jobs.takeInput() }
  mutating func cancelScript() { jobs.cancelScript() }
  mutating func takeLosses() -> [LostWork] { jobs.takeLosses() }
  mutating func note(line: String) { lastLine = line }

  // MARK: Starting

  /// Frees the foreground, and returns the number of the command that is to take it.
  mutating func makeRoom(
    for run: CommandRun, on access: inout some CommandAccess, telling frontEnd: inout FrontEnd
  ) -> Int {
    jobs.forgetFinished()
    if frontEnd.hasScreen || !run.isEndless { keepStream(on: &access, telling: &frontEnd) }
    closeForeground(on: &access, telling: &frontEnd)
    return jobs.nextNumber()
  }

  mutating func show(_ run: CommandRun) {
    assert(jobs.foreground == nil, "a command would be lost")
    assert(run.number == jobs.count, "another command has started meanwhile")
    jobs.foreground = run
  }

  /// Moves a streaming command to the background, so that a watch can show the effect of the next
  /// command.
  private mutating func keepStream(
    on access: inout some CommandAccess, telling frontEnd: inout FrontEnd
  ) {
    guard let run = jobs.foreground, run.isEndless, !run.isFinished else { return }
    if frontEnd.hasScreen, jobs.stream?.isFinished == false, let older = jobs.stream.take() {
      jobs.moveToBackground(older, on: &access)
    }
    dropStream(on: &access)
    jobs.stream = run
    jobs.foreground = nil
    frontEnd.emit(.movedToBackground)
  }

  /// Call it when the command has just started.
  mutating func keep(_ typed: TypedCommand, input: String? = nil, reading: TypedLine.Reading? = nil)
  {
    guard let run = jobs.foreground else { return }
    typedLines.append(
      TypedLine(command: run.recorded, text: typed.text, input: input, reading: reading))
  }

  /// Call it when the command has had its first chance to send.
  mutating func noteIfLocal(_ run: CommandRun, on timeline: Timeline) {
    let hasSent = timeline.inputs.last?.command === run.recorded
    guard !hasSent, !run.isOnNode, let exitCode = run.exitCode else { return }
    let start = SessionCut(
      at: timeline.now, input: timeline.seen, localCommand: localCommands.count)
    localCommands.append(
      LocalCommand(
        command: run.recorded, branch: timeline.branchID, start: start, exitCode: exitCode))
  }

  /// Those in the past of the current branch.
  func localCommands(before timeline: Timeline) -> [LocalCommand] {
    let shared = timeline.sharedPast
    return localCommands.filter { local in
      guard let limit = shared[local.branch] else { return false }
      return local.start.at <= min(limit, timeline.now) && local.start.input <= timeline.seen
    }
  }

  // MARK: Running

  /// Lets each command send and receive, and reports those that finish or begin to wait.
  mutating func pump(
    on access: inout some CommandAccess, isClockRunning: Bool, telling frontEnd: inout FrontEnd
  ) {
    let mayWait = frontEnd.hasScreen
    let heldThrough = jobs.heldThrough
    var isChanged = false
    jobs.update { run in
      guard run.number > heldThrough else { return }
      let phase = run.timing.phase
      run.pump(&access)
      if mayWait { run.updateTiming(at: access.timeline.now, isClockRunning: isClockRunning) }
      if run.isFinished || run.timing.phase != phase { isChanged = true }
    }
    jobs.raiseEditing()
    if isChanged { frontEnd.emit(.commandUpdated) }
  }

  /// By when the first of the waiting commands has succeeded if nobody acts; nil if none does in time.
  func firstSuccess(within span: TimeSpan, on timeline: Timeline) -> Tick? {
    var runs = jobs.waiting.filter { $0.canRunAhead || $0.isOnNode && $0.isAwaited }
    var copy = timeline
    while !runs.isEmpty, copy.now < timeline.now + span {
      copy.advance(to: copy.now + .milliseconds(100))
      // A copy of a shell line could touch the user's files, and the world runs it anyway.
      for index in runs.indices where !runs[index].isOnNode { runs[index].pump(&copy) }
      // The copy's polls may be a little earlier than the real ones.
      if runs.contains(where: { $0.hasSucceeded(in: copy.world) }) { return copy.now + .seconds(2) }
      runs.removeAll(where: \.isFinished)
    }
    return nil
  }

  mutating func takeEdited(_ text: String, in file: String, at now: Tick) {
    jobs.foreground?.takeEdited(text, in: file, at: now)
  }

  mutating func dropDraft(_ problem: String) { jobs.foreground?.dropDraft(problem) }

  mutating func finishNodeEdit(_ text: String?, on access: inout some CommandAccess) {
    jobs.foreground?.finishNodeEdit(text, &access)
  }

  mutating func takeTerminalRequest() -> APIRequest? { jobs.foreground?.takeTerminalRequest() }

  /// Adds what was saved of its writes to the foreground command's output.
  mutating func conclude(with notes: [FileNote]) {
    assert(jobs.foreground?.isFinished == true, "a command that runs may write more")
    jobs.foreground?.notes = notes
  }

  mutating func setScripted(_ isScripted: Bool) { jobs.foreground?.timing.isScripted = isScripted }

  // MARK: Ending

  /// Frees the foreground. Its command goes on, unless it is of no use without its window or the
  /// keyboard.
  mutating func closeForeground(
    on access: inout some CommandAccess, telling frontEnd: inout FrontEnd
  ) {
    guard var run = jobs.foreground.take(), !run.isFinished else { return }
    if frontEnd.hasScreen, run.isAwaited, !run.opensTerminal {
      return jobs.moveToBackground(run, on: &access)
    }
    if run.isForeseeable { frontEnd.say("interrupted " + run.title, .warn) }
    run.interrupt(&access)
  }

  mutating func dropStream(on access: inout some CommandAccess) {
    jobs.stream?.interrupt(&access)
    jobs.stream = nil
  }

  mutating func interruptNewest(on access: inout some CommandAccess) {
    jobs.interruptNewest(on: &access)
  }

  mutating func interrupt(_ number: Int, on access: inout some CommandAccess) {
    jobs.update { if $0.number == number { $0.interrupt(&access) } }
  }

  mutating func timeOut(_ number: Int, on access: inout some CommandAccess) {
    jobs.update { if $0.number == number { $0.timeOut(&access) } }
  }

  /// Ends every command and drops every line, because the cluster is being left.
  mutating func dropAll(on access: inout some CommandAccess) {
    for var run in jobs.all { run.interrupt(&access) }
    jobs.abandon()
  }

  /// The same when their requests are about to be undone.
  mutating func abandon() { jobs.abandon() }

  // MARK: Jumping in time

  /// Holds the commands, whose responses belong to the time that is being left.
  mutating func prepareForJump(
    from access: inout some CommandAccess, telling frontEnd: inout FrontEnd
  ) {
    let branch = access.timeline.branchID
    for case let run? in [jobs.stream.take(), jobs.foreground.take()] where !run.isFinished {
      jobs.moveToBackground(run, on: &access)
    }
    jobs.update { $0.prepareForJump(from: branch) }
    if !jobs.background.isEmpty { frontEnd.emit(.commandUpdated) }
  }

  /// Ends the held commands if their branch has been left.
  mutating func followJump(to present: Timeline, telling frontEnd: inout FrontEnd) {
    guard jobs.background.contains(where: { $0.isRewound && !$0.isFinished }) else { return }
    jobs.update { $0.followJump(to: present) }
    frontEnd.emit(.commandUpdated)
  }

  mutating func undo(to earlier: Jobs) { jobs.undo(to: earlier) }

  // MARK: Changing clusters

  mutating func hold() { jobs.hold() }
  mutating func release() { jobs.release() }
  mutating func setAside(through last: Int) -> Jobs { jobs.setAside(through: last) }

  /// Goes on with jobs that were set aside, in place of the present ones.
  mutating func resume(_ held: Jobs) { jobs = held }

  mutating func succeed(_ earlier: Commands) { jobs.succeed(earlier.jobs) }

  // MARK: The namespace

  /// Follows `kubectl config` on the workstation.
  mutating func adoptNamespace(from timeline: Timeline) {
    let text = timeline.workstationFiles[NodePath.kubeconfig]
    guard text != seenKubeconfig else { return }
    seenKubeconfig = text
    if let namespace = timeline.workstationNamespace { kubectlContext.namespace = namespace }
  }

  /// A saved namespace wins over the workstation's kubeconfig as it is now.
  mutating func resume(namespace: String, on timeline: Timeline) {
    kubectlContext.namespace = namespace
    seenKubeconfig = timeline.workstationFiles[NodePath.kubeconfig]
  }

  /// Takes a scenario step's context. The user's own commands may still open any file.
  mutating func adopt(_ context: KubectlContext) {
    let files = kubectlContext.files
    kubectlContext = context
    kubectlContext.files = files
  }
}
