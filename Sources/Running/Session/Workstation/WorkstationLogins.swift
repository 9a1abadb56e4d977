import Basics
import Branching
import ContainerModel
import Engine
import Etcdctl
import KubeAPI
import Kubectl
import SessionInterface

// Runs lines on the workstation, and keeps its files and namespace in step with the session's.
extension ClusterSession {
  var workstationFiles: NodeFiles { files.workstationFiles(on: timeline) }

  /// What the workstation must be told before a command. Nil if it knows all that.
  ///
  /// - Parameter names: the words of a `:` line, which may name files outside the home folder.
  private mutating func prepareFiles(naming names: [String]) -> (FileDelivery?, [FileNote]) {
    saveWrites()
    files.admit(names, on: timeline, allowsDownloads: !isLessonCluster && drill == nil)
    files.note(typed: lastLine)
    var (delivery, notes) = files.refresh(for: timeline, at: clock.realNow)
    commands.adoptNamespace(from: timeline)
    if let update = timeline.kubeconfigUpdate(forNamespace: commands.kubectlContext.namespace) {
      delivery.updates.append(update)
    }
    return (delivery == FileDelivery() ? nil : delivery, notes)
  }

  /// Makes a login the user's own, which shares their files.
  mutating func shareFiles(with ssh: inout SSHCommand, naming names: [String] = []) {
    guard ssh.host == NodeLogin.workstation else { return }
    files.note(typed: ssh.command)
    (ssh.delivery, ssh.notes) = prepareFiles(naming: names)
    ssh.machine = user
  }

  mutating func start(onWorkstation typed: TypedCommand) {
    var ssh = SSHCommand(host: NodeLogin.workstation, command: typed.text)
    shareFiles(with: &ssh, naming: typed.line.names)
    // A background job gets a moment to print its first lines, or its refusal.
    if typed.text.hasSuffix(" &") { ssh.command += " sleep 0.2" }
    guard !typed.needsKeyboard else {
      if ["bash", "sh"].contains(typed.text) { ssh.command = "" }
      return openPane(ssh, line: typed.text)
    }
    // Without the user's machine, a file that is written in the past would be lost.
    ssh.isReading = typed.isReading && (user != nil || !typed.line.isRedirected)
    launch(CommandRun(typed, ssh, hasEditor: hasScreen, at: timeline.now))
  }

  /// An etcdctl command with the real path of its snapshot; nil if that can only be the workstation's.
  func withRealSnapshot(_ words: [String]) -> [String]? {
    guard let user, let name = SnapshotFiles.file(of: words)?.name else { return words }
    let real = user.realPath(named: name, in: timeline.loginSettings.directory)
    return real.map { real in words.map { $0 == name ? real : $0 } }
  }

  /// Called before Enter reaches the workstation's terminal.
  mutating func prepareForEnter() {
    guard !jobs.hasImmediate, podShell?.isAtPrompt(in: timeline) == true else { return }
    let (delivery, notes) = prepareFiles(naming: [])
    if let delivery { _ = try? playhead.apply(.files(delivery)) }
    if let downloader = user?.downloader { shells.use(downloader) }
    tell(notes)
  }

  /// Saves what the user's commands have written, and says so.
  private mutating func saveWrites() {
    tell(takeWrites(hasFailed: timeline.loginSettings.status != 0))
  }

  mutating func takeWrites(hasFailed: Bool) -> [FileNote] {
    files.takeWrites(from: &playhead, hasFailed: hasFailed, at: clock.realNow)
  }

  private mutating func tell(_ notes: [FileNote]) {
    guard !notes.isEmpty else { return }
    if podShell?.isOnWorkstation == true, podShell?.ending == nil || hasScreen {
      shells.show(notes, on: &playhead)
    } else {
      say(
        notes.map(\.text).joined(separator: "; "), notes.contains(where: \.isError) ? .error : .warn
      )
    }
  }

  /// Called once a frame.
  mutating func followWorkstation() {
    guard timeline.world.nodes.contains(timeline.world.workstation) else { return }
    commands.adoptNamespace(from: timeline)
    guard files.isInUse, !clock.isSearching else { return }
    let shellNotes = shells.takeNotes()
    tell(shellNotes + (user?.answerRequests(on: &playhead) ?? []))
    if let run = command, run.isOnWorkstation, run.notes == nil, !run.isEndless {
      guard run.isFinished else { return }
      let notes = takeWrites(hasFailed: run.exitCode != 0)
      commands.conclude(with: notes)
      return emit(.commandUpdated)
    }
    let hasLineEnded = podShell?.isOnWorkstation == true && podShell?.ending != nil
    guard podShell?.isOnWorkstation != true || podShell?.isAtPrompt(in: timeline) == true,
      hasLineEnded || files.isSaveDue(at: clock.realNow)
    else { return }
    saveWrites()
  }
}
