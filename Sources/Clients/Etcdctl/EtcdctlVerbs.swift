import Basics
import Engine
import Etcd

/// Finds the verb for a command line. As with cobra, a prefix of the name is enough.
enum EtcdctlVerbs {
  /// The commands of each program, also used for completion.
  static let commands: [(program: String, names: [String])] = [
    (
      "etcdctl",
      [
        "get", "put", "del", "txn", "watch", "compaction", "defrag", "endpoint", "member",
        "move-leader", "alarm", "lease", "snapshot", "version", "help",
      ]
    ),
    ("etcdutl", ["hashkv", "snapshot", "version", "help"]),
  ]

  /// Commands that the real programs have too.
  private static let unsimulated: [String: [String]] = [
    "etcdctl": [
      "auth", "check", "completion", "downgrade", "elect", "lock", "make-mirror", "role", "user",
    ],
    "etcdutl": ["completion", "defrag", "migrate"],
  ]

  static let subcommands: [(command: String, names: [String])] = [
    ("endpoint", ["status", "health", "hashkv"]),
    ("member", ["list", "add", "remove", "update", "promote"]),
    ("alarm", ["list", "disarm"]),
    ("lease", ["grant", "revoke", "timetolive", "list", "keep-alive"]),
  ]

  static func verb(
    _ program: String, _ flags: inout EtcdctlArguments
  ) throws(EtcdctlProblem) -> any EtcdctlVerb {
    guard program != "etcd" else { return EtcdStartVerb() }
    guard let names = commands.first(where: { $0.program == program })?.names else {
      throw EtcdctlProblem("unknown program \"\(program)\"", code: 1)
    }
    var isHelp = flags.isSet("help")
    var command = try take(&flags, names, program)
    // `help lease grant` describes the command after `help`.
    if command == "help" {
      isHelp = true
      command = try take(&flags, names, program)
    }
    guard let command, command != "help" else { return HelpVerb(program: program, words: []) }
    // A group without a subcommand lists its subcommands, as cobra does.
    let sub = try subcommand(of: command, program, &flags)
    guard !isHelp, let sub else {
      let words = [command, sub ?? ""].filter { !$0.isEmpty }
      return HelpVerb(program: program, words: words)
    }
    guard program == "etcdutl" else { return etcdctl(command, sub) }
    try EtcdutlFlags.check(flags, of: sub.isEmpty ? command : sub)
    return etcdutl(command, sub)
  }

  /// The subcommand; nil if it is missing, and empty if `command` has no subcommands.
  private static func subcommand(
    of command: String, _ program: String, _ flags: inout EtcdctlArguments
  ) throws(EtcdctlProblem) -> String? {
    let names =
      command == "snapshot"
      ? program == "etcdutl" ? ["status", "restore"] : ["save"]
      : subcommands.first { program == "etcdctl" && $0.command == command }?.names
    guard let names else { return "" }
    if program == "etcdctl", command == "snapshot", let word: String = flags.words.first,
      ["restore", "status"].contains(word)
    {
      throw EtcdctlProblem(
        "unknown command \"\(word)\" for \"etcdctl snapshot\"; etcd 3.6 moved it to etcdutl:\n"
          + "  " + EtcdutlFlags.line(replacing: flags, of: word), code: 1)
    }
    return try take(&flags, names, program + " " + command)
  }

  private static func etcdutl(_ command: String, _ sub: String) -> any EtcdctlVerb {
    switch (command, sub) {
    case ("hashkv", _): FileHashKVVerb()
    case ("snapshot", "status"): SnapshotStatusVerb()
    case ("snapshot", _): SnapshotRestoreVerb()
    default: VersionVerb(program: "etcdutl")
    }
  }

  private static func etcdctl(_ command: String, _ sub: String) -> any EtcdctlVerb {
    switch (command, sub) {
    case ("get", _): GetVerb()
    case ("put", _): PutVerb()
    case ("del", _): DelVerb()
    case ("txn", _): TxnVerb()
    case ("watch", _): WatchVerb()
    case ("compaction", _): CompactionVerb()
    case ("defrag", _): DefragVerb()
    case ("move-leader", _): MoveLeaderVerb()
    case ("endpoint", "status"): EndpointStatusVerb()
    case ("endpoint", "health"): EndpointHealthVerb()
    case ("endpoint", _): EndpointHashKVVerb()
    case ("member", "list"): MemberListVerb()
    case ("member", "add"): MemberAddVerb()
    case ("member", _): MemberChangeVerb(kind: sub)
    case ("alarm", _): AlarmVerb(isDisarming: sub == "disarm")
    case ("lease", "keep-alive"): LeaseKeepAliveVerb()
    case ("lease", _): LeaseVerb(kind: sub)
    case ("snapshot", _): SnapshotSaveVerb()
    default: VersionVerb(program: "etcdctl")
    }
  }

  /// Consumes the next word and returns the name that it matches; nil if no word is left.
  private static func take(
    _ flags: inout EtcdctlArguments, _ names: [String], _ path: String
  ) throws(EtcdctlProblem) -> String? {
    guard let word = flags.words.first else { return nil }
    guard unsimulated[path]?.contains(word) != true else {
      throw EtcdctlProblem("[orrery] not simulated: \(path) \(word)", code: 1)
    }
    let found = names.contains(word) ? [word] : names.filter { $0.hasPrefix(word) }
    guard found.count == 1 else {
      throw EtcdctlProblem(
        "unknown command \"\(word)\" for \"\(path)\"\nRun '\(path) --help' for usage.", code: 1)
    }
    flags.words.removeFirst()
    return found[0]
  }
}

/// `etcdctl version`.
struct VersionVerb: EtcdctlVerb {
  var isReading: Bool { true }
  let program: String

  static let version = EtcdConfig.version
  static let api = "3.6"

  mutating func begin(_ io: inout EtcdctlIO) throws(EtcdctlProblem) {
    io.print("\(program) version: \(Self.version)")
    io.print("API version: \(Self.api)")
    io.end()
  }
}

extension EtcdctlInvocation {
  /// The completions for the next word. `words` starts with the program name.
  public static func completions(
    after words: [String], hosts: [String], members: [UInt64]
  ) -> [String] {
    guard let program = words.first else { return programs }
    let bare = words.dropFirst().filter { !$0.hasPrefix("-") }
    if program == "etcd" {
      return words.last == "--name"
        ? hosts
        : words.last == "--initial-cluster-state"
          ? ["existing"] : ["--name", "--initial-cluster-state", "--force-new-cluster"]
    }
    guard let command = bare.first else {
      return EtcdctlVerbs.commands.first { $0.program == program }?.names ?? []
    }
    if command == "snapshot", bare.count == 1 {
      return program == "etcdutl" ? ["status", "restore"] : ["save"]
    }
    if bare.count == 1,
      let names = EtcdctlVerbs.subcommands.first(where: { $0.command == command })?.names
    {
      return names
    }
    let takesMember =
      bare.count == 1
      ? command == "move-leader"
      : bare.count == 2 && command == "member" && ["promote", "remove", "update"].contains(bare[1])
    if takesMember { return members.map { String($0, radix: 16) } }
    if words.last == "--endpoints" || words.last == "--name" { return hosts }
    if program == "etcdutl", command == "hashkv" { return ["--rev", "--write-out"] }
    return program == "etcdutl"
      ? ["--bump-revision", "--mark-compacted", "--name", "--skip-hash-check", "--write-out"]
      : ["--cluster", "--endpoints", "--prefix", "--prev-kv", "--rev", "--write-out"]
  }
}
