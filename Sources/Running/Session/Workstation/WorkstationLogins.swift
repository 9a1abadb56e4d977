import Basics
import Branching
import ContainerModel
import Engine
import Etcdctl
import KubeAPI
import Kubectl

// Runs lines on the workstation, and keeps its files and namespace in step with the session's.
extension ClusterSession {
  /// The workstation's files, with the home folder that it is still to receive.
  var workstationFiles: NodeFiles {
    var files = timeline.workstationFiles
    if let delivery = home.delivery(to: files) { files.receive(delivery, at: timeline.wallClock) }
    return files
  }

  var loginSettings: LoginSettings {
    timeline.world.nodes[timeline.world.workstation]?.shells?.loginSettings ?? .initial
  }

  /// Whether the workstation's kubectl still acts as the administrator.
  var hasUsualKubeconfig: Bool {
    guard timeline.world.nodes.contains(timeline.world.workstation) else { return true }
    let config = try? timeline.world[systemOf: timeline.world.workstation].kubeconfig(
      at: NodePath.kubeconfig)
    return config?.server == ControlPlaneEndpoint.url
      && config?.certificate?.subject == "kubernetes-admin"
      && timeline.world.machineChanges.authorities.authority(
        Authorities.cluster, hasSigned: config?.certificate)
  }

  /// What the workstation must be told before a command: the home folder, the user's changes to
  /// their own files, and the session's namespace. Nil if it knows all that.
  ///
  /// - Parameter names: the words of a `:` line, which may name files outside the home folder.
  private mutating func prepareFiles(naming names: [String]) -> (FileDelivery?, [FileNote]) {
    saveWrites()
    user = user?.naming(names, in: loginSettings.directory)
    let isOwnCluster = !isLessonCluster && drill == nil
    user?.downloader.isOn = isOwnCluster
    user?.downloader.note(typed: lastLine)
    let restoration = home.delivery(to: timeline.workstationFiles)
    var (delivery, notes) = (restoration ?? FileDelivery(), [FileNote]())
    if let user {
      var exchange = FileExchange(user, workstationFiles)
      if lastSave == nil, !exchange.files.writes.isEmpty { exchange.leaveUnsaved() }
      exchange.refresh()
      delivery.updates += exchange.delivery.updates
      delivery.settlesWrites = exchange.delivery.settlesWrites
      notes = exchange.notes
      lastSave = (clock.realNow, [])
    }
    adoptNamespace()
    if hasUsualKubeconfig, kubectlContext.namespace != workstationNamespace ?? "" {
      var system = timeline.world[systemOf: timeline.world.workstation]
      system.installKubeconfig(namespace: kubectlContext.namespace)
      let text = system.files[NodePath.kubeconfig] ?? ""
      delivery.updates.append(FileDelivery.Update(NodePath.kubeconfig, nil, .text(text)))
    }
    return (delivery == FileDelivery() ? nil : delivery, notes)
  }

  /// Makes a login the user's own, which shares their files.
  mutating func shareFiles(with ssh: inout SSHCommand, naming names: [String] = []) {
    guard ssh.host == NodeLogin.workstation else { return }
    user?.downloader.note(typed: ssh.command)
    (ssh.delivery, ssh.notes) = prepareFiles(naming: names)
    ssh.machine = user
  }

  private var workstationNamespace: String? {
    guard let text = timeline.workstationFiles[NodePath.kubeconfig],
      let file = try? timeline.world.software.parse(text)
    else { return nil }
    return file.items("contexts").first { $0["name"] == file["current-context"] }?["context"]?
      .string("namespace")
  }

  /// Follows `kubectl config` on the workstation.
  mutating func adoptNamespace() {
    let text = timeline.workstationFiles[NodePath.kubeconfig]
    guard text != seenKubeconfig else { return }
    seenKubeconfig = text
    if let namespace = workstationNamespace { kubectlContext.namespace = namespace }
  }

  mutating func start(onWorkstation typed: TypedCommand) {
    var ssh = SSHCommand(host: NodeLogin.workstation, command: typed.text)
    shareFiles(with: &ssh, naming: typed.line.names)
    if case .terminal = typed.route {
      if ["bash", "sh"].contains(typed.text) { ssh.command = "" }
      return openPane(ssh, line: typed.text)
    }
    // A background job gets a moment to print its first lines, or its refusal.
    if typed.text.hasSuffix(" &") { ssh.command += " sleep 0.2" }
    // Without the user's machine, a file that is written in the past would be lost.
    ssh.isReading = typed.isReading && (user != nil || !typed.line.isRedirected)
    launch(CommandRun(typed, ssh, hasEditor: hasScreen, at: timeline.now))
  }

  /// An etcdctl command with the real path of its snapshot; nil if that can only be the workstation's.
  func withRealSnapshot(_ words: [String]) -> [String]? {
    guard let user, let name = SnapshotFiles.file(of: words)?.name else { return words }
    let real = user.realPath(named: name, in: loginSettings.directory)
    return real.map { real in words.map { $0 == name ? real : $0 } }
  }

  /// Called before Enter reaches the workstation's terminal.
  mutating func prepareForEnter() {
    guard !jobs.hasImmediate, podShell?.isAtPrompt(in: timeline) == true else { return }
    let (delivery, notes) = prepareFiles(naming: [])
    if let delivery { _ = try? timeline.apply(.files(delivery)) }
    if let downloader = user?.downloader { podShell?.machine?.downloader = downloader }
    tell(notes)
  }

  /// Saves what the user's commands have written, and says so.
  private mutating func saveWrites() {
    tell(takeWrites(hasFailed: loginSettings.status != 0))
  }

  /// Saves what the user's commands have written, and returns what has not been said yet.
  mutating func takeWrites(hasFailed: Bool) -> [FileNote] {
    guard let told = lastSave?.notes, let user else { return [] }
    for (path, _) in timeline.workstationFiles.writes where !path.isWithin(UserMachine.home) {
      home.outsidePaths.insert(path)
    }
    let notes = user.save(from: &timeline, hasFailed: hasFailed)
    guard !notes.isEmpty else { return [] }
    lastSave = (clock.realNow, notes)
    // A background job may write on and on.
    return notes.filter { !told.contains($0) }
  }

  private mutating func tell(_ notes: [FileNote]) {
    guard !notes.isEmpty else { return }
    if podShell?.isOnWorkstation == true, podShell?.ending == nil {
      // The command's own output comes first.
      podShell?.pump(&timeline)
      podShell?.show(notes)
    } else {
      say(
        notes.map(\.text).joined(separator: "; "), notes.contains(where: \.isError) ? .error : .warn
      )
    }
  }

  /// Called once a frame.
  mutating func followWorkstation() {
    guard timeline.world.nodes.contains(timeline.world.workstation) else { return }
    adoptNamespace()
    guard let last = lastSave, !clock.isSearching else { return }
    tell((podShell?.takeNotes() ?? []) + (user?.answerRequests(on: &timeline) ?? []))
    if let run = command, run.isOnWorkstation, run.notes == nil, !run.isEndless {
      guard run.isFinished else { return }
      let notes = takeWrites(hasFailed: run.exitCode != 0)
      jobs.foreground?.notes = notes
      return emit(.commandUpdated)
    }
    guard podShell?.isOnWorkstation != true || podShell?.isAtPrompt(in: timeline) == true,
      last.notes.isEmpty || clock.realNow >= last.at + Self.backgroundSaveInterval
    else { return }
    saveWrites()
  }

  /// The real microseconds between two saves of what watches and background jobs write.
  private static let backgroundSaveInterval: UInt64 = 5_000_000
}
