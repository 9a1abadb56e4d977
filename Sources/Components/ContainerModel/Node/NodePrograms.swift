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

  func lacks(_ program: String) -> Bool {
    guard process.isOnNode else { return container.lacks(program, files, in: process.directory) }
    let folders = program.contains("/") ? [""] : ["/usr/local/bin/", "/usr/bin/"]
    if folders.contains(where: { files[resolve($0 + program)].file != nil }) { return false }
    let folder = String(program.dropLast(program.baseName.count))
    return !["", "/bin/", "/sbin/", "/usr/bin/", "/usr/sbin/"].contains(folder)
      || !NodeImage.programs.contains(program.baseName)
  }

  mutating func nodeCommand(_ name: String, _ rest: [String]) -> Int32? {
    if name == "chroot" { return changeRoot(rest) }
    guard process.isOnNode else { return nil }
    if name == "sudo" {
      // The user is root already.
      let command = rest.drop { ["-i", "-s", "-E", "-H", "--", "su", "-"].contains($0) }
      guard command.first?.first != "-" else { return nil }
      push(.invoke(command.isEmpty ? ["bash"] : ["env"] + command))
      return 0
    }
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
    if words.contains(where: { ["-", "-f-", "/dev/stdin"].contains($0) || $0.hasSuffix("=-") })
      || words.contains("txn") || words[0] == "openssl" && process.streams[0] != .terminal
    {
      let (pending, isComplete) = input()
      guard isComplete else { return false }
      consumeInput(bytes: pending.utf8.count)
      text = pending
    }
    var variables = process.variables
    for local in process.locals { variables[local] = nil }
    let isShown = process.streams[1] == .stdout || process.streams[1] == .log
    let number = container.newID()
    calls.append(
      (
        number,
        ProgramCall(
          words: words, variables: variables, directory: process.directory, input: text,
          terminal: isShown && console?.isTTY == true ? console?.terminals.first : nil)
      ))
    push(.program(number))
    return true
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
  public mutating func logIn(running command: String, terminal: UInt64, isTTY: Bool) -> Bool {
    guard let sshd = containers.first, sshd.processes.count < Limits.processes else { return false }
    let id = containers[0].begin(
      .stream, .invoke(command.isEmpty ? ["bash"] : ["bash", "-c", command]),
      console: Console(isTTY: isTTY, terminals: [terminal], isClosed: !isTTY && !command.isEmpty))
    containers[0].processes.modify(id) {
      ($0.isOnNode, $0.directory) = (true, "/root")
      $0.variables = [
        "HOME": "/root", "HOSTNAME": sshd.setup.hostname, "PATH": ContainerSetup.defaultPath,
        "SHELL": "/bin/bash", "TERM": "xterm", "USER": "root",
      ]
    }
    return true
  }
}
