import Basics
import KubeAPI
import PersistentCollections

/// Which part of the model decides what a container does.
public enum BehaviorSource: Sendable, Equatable {
  case annotation
  case shell
  case profile(String)
  /// The container is assumed to be healthy. The value names the part that is not simulated.
  case assumed(String)

  public var text: String {
    switch self {
    case .annotation: "the \(Behavior.annotation) annotation"
    case .shell: "its command, run by the built-in shell"
    case .profile(let name): "the image profile for \(name)"
    case .assumed(let subject): "assumed healthy (not simulated: \(subject))"
    }
  }
}

/// One run of a container.
struct ContainerInstance: Sendable {
  static let mainProcess: Int = 1

  let id: UInt64
  var setup: ContainerSetup
  let profile: ImageProfile?
  let isBusyBox: Bool
  let environment: StringMap
  let mounts: [Mount]
  var behavior: Behavior?
  var source: BehaviorSource = .shell
  var layer: FileTree = FileTree()
  var log: ContainerLog = ContainerLog()

  var processes: PersistentMap<Int, ShellProcess> = PersistentMap()
  /// Recent exits that no process has waited for.
  var exited: [(id: Int, status: Int32)] = []
  var pipes: PersistentMap<Int, Pipe> = PersistentMap()
  var sessions: PersistentMap<Int, Session> = PersistentMap()
  private(set) var lastID: Int = 0
  private var draws: Draws

  /// The steps taken in the current slice, and the pause that followed the last full one.
  var steps: Int = 0
  var pause: Span = .zero
  var pausedUntil: Tick?
  var meter: CPUMeter = CPUMeter()

  /// Counts changes to files and servers, after which probes are evaluated again.
  var version: Int = 0
  /// Set by commands whose result changes by itself, such as `date`.
  var isVolatile: Bool = false
  var probes: [ProbeState] = []
  var reported: ContainerReport = ContainerReport()

  /// The "not simulated" notices that have already been logged.
  var remarks: [String] = []
  var hasUnknownProgram: Bool = false
  var hasInstalledPackages: Bool = false
  var isTerminating: Bool = false
  var isRunning: Bool = true

  init(id: UInt64, _ setup: ContainerSetup, mounts: [Mount]) {
    self.id = id
    self.setup = setup
    self.mounts = mounts
    profile = ImageLibrary.shared.profile(of: setup.spec.image)
    isBusyBox = profile?.isBusyBox ?? true || setup.spec.image.contains("alpine")
    environment = setup.environment
    behavior = setup.behavior
    draws = Draws(setup.metadata.uid.low, id)
  }

  func fileSystem(_ volumes: VolumeStore) -> FileSystem {
    FileSystem(setup: setup, image: profile, mounts: mounts, layer: layer, volumes: volumes)
  }

  mutating func newID() -> Int {
    lastID += 1
    return lastID
  }

  mutating func random(below bound: UInt64) -> UInt64 {
    isVolatile = true
    return draws.below(bound)
  }

  /// Whether the image is known not to contain a program.
  func lacks(_ program: String, _ files: FileSystem, in directory: String) -> Bool {
    let name: String = program.baseName
    let path: String = FileSystem.resolve(program, in: directory)
    if name.isMarkedAbsent, files[path].file == nil { return true }
    if program.contains("/"), files[path] != .unknown,
      profile?.program?.names.contains(name) != true
    {
      return files[path] == .missing
    }
    let folders: [String] = ["/bin", "/usr/bin", "/usr/local/bin"]
    guard !hasInstalledPackages, !folders.contains(where: files.isModified),
      environment["PATH"] == ContainerSetup.defaultPath
    else { return false }
    return profile?.lacks(name, isAlpine: isBusyBox) == true
      || CommonPrograms.isMisspelt(program, in: setup.spec.image)
  }

  /// runc's error for a program that it cannot start.
  func execProblem(_ words: [String], _ volumes: VolumeStore) -> String? {
    guard let program: String = words.first,
      lacks(program, fileSystem(volumes), in: setup.workingDirectory)
    else { return nil }
    return "exec: \"\(program)\": "
      + (program.contains("/")
        ? "stat \(program): no such file or directory" : "executable file not found in $PATH")
  }

  @discardableResult
  mutating func begin(
    _ kind: Session.Kind, _ frame: Frame, deadline: Tick? = nil, input: String = ""
  ) -> Int {
    let id: Int = newID()
    var streams: [Stream] = [.null, .stdout, .stderr]
    if kind == .main {
      let isOpen: Bool =
        setup.spec.carried["stdin"] == .bool(true) || setup.spec.carried["tty"] == .bool(true)
      streams = [isOpen ? .terminal : .null, .log, .log]
    } else if !input.isEmpty {
      pipes[id] = Pipe(text: input.prefix(bytes: Limits.textBytes), writer: 0, reader: id)
      streams[0] = .pipe(id)
    }
    sessions[id] = Session(kind: kind, deadline: deadline)
    processes[id] = ShellProcess(
      id: id, session: id, frames: [frame], streams: streams, variables: environment,
      directory: setup.workingDirectory)
    pausedUntil = nil
    return id
  }

  /// Records the exit of a process. Its children keep running.
  mutating func reap(_ id: Int, status: Int32) {
    if processes.removeValue(forKey: id)?.server != nil { version += 1 }
    exited = exited.suffix(Limits.processes) + [(id, status)]
    sessions.modify(id) { $0.output.exitCode = status }
    for (key, pipe) in pipes where pipe.reader == id { pipes[key] = nil }
  }

  /// Ends a process and its descendants.
  mutating func kill(_ id: Int, status: Int32) {
    guard processes.contains(id) else { return }
    reap(id, status: status)
    for (child, process) in processes where process.parent == id { kill(child, status: status) }
  }

  /// Sends SIGTERM or SIGKILL. Process 1 receives only the signals that it handles.
  mutating func signal(_ id: Int, isKill: Bool, at now: Tick) {
    guard let process: ShellProcess = processes[id] else { return }
    if !isKill, process.traps["TERM"] != nil {
      processes.modify(id) { $0.hasPendingTerm = true }
      pausedUntil = nil
    } else if id != Self.mainProcess {
      kill(id, status: isKill ? 137 : 143)
    } else if !isKill, var server: Server = process.server {
      server.end = now + Limits.shortestSleep
      server.exitCode = 0
      isTerminating = true
      replaceServer(of: id, with: server)
    }
  }

  func wakeTime(after now: Tick) -> Tick? {
    let own: [Tick] =
      pausedUntil.map { [$0] } ?? processes.values.compactMap { $0.wakeTime(after: now) }
    return (own + sessions.values.compactMap(\.deadline) + probes.compactMap(\.nextRun)).min()
  }
}
