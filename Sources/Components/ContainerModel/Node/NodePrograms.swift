import Basics
import KubeAPI
import PersistentCollections

/// A node's shell starts a program that acts on the cluster, such as `systemctl`.
public struct ProgramCall: Sendable {
  /// The program's name, without its folder, and the arguments.
  public let words: [String]
  /// The exported variables.
  public let variables: StringMap
  public let directory: String
  /// Standard input, which is read only if an argument asks for it.
  public let input: String
  /// The terminal that standard output goes to, if any.
  public let terminal: UInt64?
  /// The terminal that standard input comes from, if any.
  public var inputTerminal: UInt64?
  /// The terminal of the login, wherever the streams go. Its client may have an editor.
  public var client: UInt64?
  /// See `NodeLogin.sharedPaths`.
  public var sharedPaths: [String] = []
  /// Set if the caller is a container: its pod, and the files that the program may need.
  public var pod: (key: ObjectKey, ip: String, files: NodeFiles)?
}

public struct ProgramOutput: Sendable {
  public var pieces: [(text: String, isError: Bool)] = []
  /// What the program was asked for and does not simulate.
  public var unsimulated: String?
  /// The program waits for a line of standard input, which comes as a call without words.
  public var wantsLine: Bool = false
  /// Nil while it runs.
  public var exitCode: Int32?

  public init() {}

  public var isEmpty: Bool { pieces.isEmpty && !wantsLine && unsimulated == nil && exitCode == nil }
}

// The shell on a node: `chroot /host`, and the programs that the world runs for it.
extension Shell {
  /// The key of the node's files in `volumes`.
  var nodeVolume: String { VolumeStore.key(ofNode: container.setup.podSpec.nodeName) }

  var knownPrograms: [String]? { process.isOnNode ? NodeImage.programs : container.knownPrograms }

  mutating func rememberSettings() {
    if process.isLogin { container.lastLogin = process }
  }

  func lacks(_ program: String) -> Bool {
    guard !process.isScripted else { return false }
    guard process.isOnNode else { return container.lacks(program, files, in: process.directory) }
    let folders = program.contains("/") ? [""] : ["/usr/local/bin/", "/usr/bin/"]
    if folders.contains(where: { files[resolve($0 + program)].file != nil }) { return false }
    if let package = NodeImage.packages[program.baseName],
      files["/var/lib/dpkg/status"].file?.text?.contains("Package: \(package)\n") == false
    {
      return true
    }
    let folder = String(program.dropLast(program.baseName.count))
    return !["", "/bin/", "/sbin/", "/usr/bin/", "/usr/sbin/"].contains(folder)
      || !NodeImage.programs.contains(program.baseName)
  }

  mutating func nodeCommand(_ name: String, _ rest: [String]) -> Int32? {
    if name == "chroot" { return changeRoot(rest) }
    guard process.isOnNode || name == "kubectl" else { return nil }
    if name == "sudo" { return sudo(rest) }
    guard NodeImage.tools.contains(name) else { return nil }
    push(.call([name] + rest))
    return 0
  }

  private mutating func changeRoot(_ rest: [String]) -> Int32? {
    guard let root = rest.first.map(resolve), let mount = files.mount(of: root),
      mount.volume == nodeVolume, mount.inner(root).isEmpty, !mount.isReadOnly
    else { return nil }
    guard container.user.id == 0 else {
      return fail("chroot: can't change root directory to '\(root)': Operation not permitted")
    }
    spawn(.invoke(rest.count > 1 ? Array(rest.dropFirst()) : ["bash"])) {
      ($0.isOnNode, $0.directory) = (true, "/")
    }
    return 0
  }

  /// Hands a program to the world; false while its input is still being written.
  mutating func call(_ words: [String]) -> Bool {
    var text = ""
    if words.contains(where: StandardInput.isNamed)
      || words.contains("txn") || process.streams[0] != .terminal && Self.readsInput(words)
    {
      let (pending, isComplete) = input()
      guard isComplete else { return false }
      consumeInput(bytes: pending.utf8.count)
      text = pending
    }
    var variables = process.variables
    for local in process.locals { variables[local] = nil }
    let isShown = process.streams[1] == .stdout || process.streams[1] == .log
    var call = ProgramCall(
      words: words, variables: variables, directory: process.directory, input: text,
      terminal: isShown && console?.isTTY == true ? console?.terminals.first : nil)
    if process.streams[0] == .terminal { call.inputTerminal = console?.terminals.first }
    call.client = console?.terminals.first
    call.sharedPaths = process.sharedPaths
    if !process.isOnNode {
      guard let copy = podFiles(for: words) else { return true }
      let metadata = container.setup.metadata
      call.pod = (
        ObjectKey(namespace: metadata.namespace, name: metadata.name), container.setup.podIP, copy
      )
    }
    let number = container.newID()
    calls.append((number, call))
    push(.program(number))
    return true
  }

  private static func readsInput(_ words: [String]) -> Bool {
    words[0] == "openssl" || words[0] == "ssh" && !words.contains("-n")
      || words.prefix { $0 != "--" }.contains { ["-i", "-it", "-ti", "--stdin"].contains($0) }
  }

  /// A copy of the pod's credentials and of the files that the words name. Nil, with a notice, if a
  /// manifest's text is not known.
  private mutating func podFiles(for words: [String]) -> NodeFiles? {
    for (flag, name) in zip(words, words.dropFirst()) where flag == "-f" && name != "-" {
      let entry = files[resolve(name)]
      guard entry == .unknown || entry.file?.isWhole == false, !words.contains("logs") else {
        continue
      }
      runUnknown("the contents of \(name)")
      return nil
    }
    let own = [process.variables["KUBECONFIG"] ?? "", (process.variables["HOME"] ?? "") + "/.kube"]
    let names = (words + own).flatMap { $0.split { "=,:".contains($0) } }.map(String.init)
    var copy = NodeFiles(tree: FileTree())
    for path in (names + [NodeFiles.accountFolder]).map(resolve) {
      for path in [path] + files.children(of: path).map({ path + "/" + $0 }) {
        if let text = files[path].file?.text { copy.write(text, to: path, at: time.wall) }
      }
    }
    return copy
  }

  /// Hands the waiting program a line of input; false until there is one.
  mutating func answerProgram() -> Bool {
    let (text, isComplete) = input()
    guard isComplete || text.utf8.contains(10) else { return false }
    let line = String(decoding: text.utf8.prefix { $0 != 10 }, as: UTF8.self)
    consumeInput(bytes: line.utf8.count + 1)
    guard case .program(let number)? = process.frames.last else { return true }
    let call = ProgramCall(words: [], variables: [:], directory: "", input: line, terminal: nil)
    calls.append((number, call))
    return true
  }

  mutating func show(_ output: ProgramOutput) {
    if output.wantsLine {
      var question = ProgramOutput()
      question.wantsLine = true
      push(.programOutput(question))
    }
    for piece in output.pieces { write(piece.text, to: process.streams[piece.isError ? 2 : 1]) }
    if let subject = output.unsimulated { assume(subject) }
    guard let code = output.exitCode else { return }
    process.frames.removeLast()
    process.status = code
    // The program may have changed files.
    container.version += 1
  }
}

extension PodMachine {
  /// The process that waits for a program.
  public struct ProgramCaller: Sendable, Equatable {
    public let container: UInt64
    let process: Int
    let call: Int
  }

  /// False once the shell has gone or the user has pressed Ctrl-C.
  public func isWaiting(_ caller: ProgramCaller) -> Bool {
    index(of: caller.container).flatMap { containers[$0].processes[caller.process] }?.frames
      .contains { if case .program(caller.call) = $0 { true } else { false } } == true
  }

  public mutating func deliver(_ output: ProgramOutput, to caller: ProgramCaller) {
    guard let index = index(of: caller.container) else { return }
    containers[index].processes.modify(caller.process) { process in
      let waiting = process.frames.lastIndex {
        if case .program(caller.call) = $0 { true } else { false }
      }
      // Earlier output that has not been written yet stays on top.
      if let waiting { process.frames.insert(.programOutput(output), at: waiting + 1) }
    }
  }

  /// What sshd does: a machine for root's shells, which needs no container runtime.
  public init(loginsOn node: String, ip: String, disks: VolumeStore, at time: HostTime) {
    self.init()
    let text = """
      {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "sshd"}, "spec": {
      "hostNetwork": true, "volumes": [{"name": "root", "hostPath": {"path": "/"}}],
      "containers": [{"name": "sshd", "image": "debian", "command": ["sleep", "infinity"],
      "volumeMounts": [{"name": "root", "mountPath": "/host"}]}]}}
      """
    guard var pod = (try? APIObject(json: JSONParser.parse(text)))?.pod else { return }
    pod.spec.nodeName = node
    _ = start(1, ContainerSetup(pod, container: 0, podIP: ip, nodeIP: ip), disks: disks, at: time)
  }

  /// Starts root's shell, for one command or for whatever is typed. False if there are too many.
  ///
  /// - Parameter continues: it starts with the settings of the last such shell.
  public mutating func logIn(
    running command: String, terminal: UInt64, isTTY: Bool, continues: Bool = false,
    sharing paths: [String] = []
  ) -> Bool {
    guard let sshd = containers.first, sshd.processes.count < Limits.processes else { return false }
    let own: Frame = command.isEmpty ? .showPrompt(pending: "") : .invoke(["eval", command])
    let id = containers[0].begin(
      .stream, continues ? own : .invoke(command.isEmpty ? ["bash"] : ["bash", "-c", command]),
      console: Console(isTTY: isTTY, terminals: [terminal], isClosed: !isTTY && !command.isEmpty))
    containers[0].processes.modify(id) {
      ($0.isOnNode, $0.directory, $0.isLogin, $0.isBash) = (true, "/root", continues, true)
      $0.sharedPaths = paths
      $0.variables = LoginSettings.variables(on: sshd.setup.hostname)
      guard continues, let last = sshd.lastLogin else { return }
      ($0.variables, $0.locals, $0.directory) = (last.variables, last.locals, last.directory)
      ($0.aliases, $0.functions, $0.status) = (last.aliases, last.functions, last.status)
      $0.lastJob = last.lastJob
    }
    if continues, command.isEmpty { containers[0].sessions.modify(id) { $0.isInteractive = true } }
    return true
  }

  /// What the next shell on the workstation starts with.
  public var loginSettings: LoginSettings {
    containers.first?.lastLogin.map {
      LoginSettings(
        directory: $0.directory, variables: $0.variables,
        names: $0.aliases.entries.map(\.key) + $0.functions.sortedKeys, status: $0.status)
    } ?? LoginSettings()
  }
}

/// What a shell hands on to the next.
public struct LoginSettings: Sendable {
  public var directory: String = "/root"
  public var variables: StringMap = StringMap()
  /// Its aliases and functions.
  public var names: [String] = []
  /// The exit code of its last command.
  public var status: Int32 = 0

  /// Those that every login on a machine starts with.
  static func variables(on host: String) -> StringMap {
    [
      "HOME": "/root", "HOSTNAME": host, "PATH": ContainerSetup.defaultPath,
      "SHELL": "/bin/bash", "TERM": "xterm", "TMPDIR": "/tmp", "USER": "root",
    ]
  }

  /// The variables that the user has made, as opposed to those that every machine has.
  public var ownVariables: [StringMap.Entry] {
    let usual = Self.variables(on: "")
    return variables.entries.filter { usual[$0.key] == nil && $0.key != "OLDPWD" }
  }

  /// The builtins and the programs that the shell of every machine has.
  public static let commands: [String] =
    Shell.builtins + NodeImage.programs + ["bg", "complete", "fg", "history", "jobs"]

  /// Whether the shell knows a command of this name.
  public func knows(_ name: String) -> Bool {
    name.contains("/") || names.contains(name) || Self.commands.contains(name)
  }
}

extension LoginSettings {
  public static let initial: LoginSettings = LoginSettings()
}
