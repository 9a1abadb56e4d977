/// The help entry of a command.
struct EtcdctlCommand: Sendable {
  /// The command without the program name, such as `lease grant`.
  let path: String
  /// The arguments after the command, such as `<ttl>`.
  let usage: String
  let summary: String
  /// The flags specific to this command.
  let flags: [String]

  init(_ path: String, _ usage: String, _ summary: String, _ flags: String...) {
    self.path = path
    self.usage = usage
    self.summary = summary
    self.flags = flags
  }

  var isGroup: Bool { usage == Self.subcommand }
  private static let subcommand = "<subcommand>"

  private static func group(_ path: String, _ summary: String) -> EtcdctlCommand {
    EtcdctlCommand(path, subcommand, summary)
  }

  private static let help = EtcdctlCommand(
    "help", "[command]", "Tells what a command does and takes")

  static let etcdctl = [
    group("alarm", "What the cluster is warned of"),
    EtcdctlCommand("alarm disarm", "", "Takes back all alarms"),
    EtcdctlCommand("alarm list", "", "Lists the alarms"),
    EtcdctlCommand(
      "compaction", "<revision>", "Forgets the history before a revision", "physical"),
    EtcdctlCommand("defrag", "", "Frees the space that deleted data has left", "cluster"),
    EtcdctlCommand(
      "del", "<key> [range_end]", "Deletes a key, or the keys of a range", "from-key", "prefix",
      "prev-kv", "range"),
    group("endpoint", "How the members answer"),
    EtcdctlCommand("endpoint hashkv", "", "Hashes each member's history", "cluster", "rev"),
    EtcdctlCommand("endpoint health", "", "Tries a read through each member", "cluster"),
    EtcdctlCommand("endpoint status", "", "Size, leader and Raft's place of each", "cluster"),
    EtcdctlCommand(
      "get", "<key> [range_end]", "Reads a key, or the keys of a range", "consistency",
      "count-only", "from-key", "keys-only", "limit", "max-create-rev", "max-mod-rev",
      "min-create-rev", "min-mod-rev", "order", "prefix", "print-value-only", "rev", "sort-by"),
    help,
    group("lease", "Times to live, and keys that end with them"),
    EtcdctlCommand("lease grant", "<ttl>", "Begins a lease of so many seconds"),
    EtcdctlCommand("lease keep-alive", "<leaseID>", "Renews a lease again and again", "once"),
    EtcdctlCommand("lease list", "", "Lists the leases"),
    EtcdctlCommand("lease revoke", "<leaseID>", "Ends a lease, and deletes its keys"),
    EtcdctlCommand("lease timetolive", "<leaseID>", "What is left of a lease", "keys"),
    group("member", "Who belongs to the cluster"),
    EtcdctlCommand("member add", "<memberName>", "Lets a member join", "learner", "peer-urls"),
    EtcdctlCommand("member list", "", "Lists the members", "consistency"),
    EtcdctlCommand("member promote", "<memberID>", "Gives a learner its vote"),
    EtcdctlCommand("member remove", "<memberID>", "Takes a member out"),
    EtcdctlCommand("member update", "<memberID>", "Changes a member's addresses", "peer-urls"),
    EtcdctlCommand("move-leader", "<memberID>", "Hands the leadership to another member"),
    EtcdctlCommand(
      "put", "<key> <value>", "Writes a key (the value may come behind <<<)", "ignore-lease",
      "ignore-value", "lease", "prev-kv"),
    group("snapshot", "Backups"),
    EtcdctlCommand("snapshot save", "<filename>", "Writes what a member holds to a file"),
    EtcdctlCommand("txn", "", "Compares, then does one list of requests or another"),
    EtcdctlCommand("version", "", "Prints the version"),
    EtcdctlCommand(
      "watch", "<key> [range_end]", "Prints what happens to keys", "events", "for", "prefix",
      "prev-kv", "progress-notify", "rev"),
  ]

  static let etcdutl = [
    EtcdctlCommand("hashkv", "<filename>", "Hashes the history in a snapshot", "rev"),
    help,
    group("snapshot", "Backups"),
    EtcdctlCommand(
      "snapshot restore", "<filename>", "Begins a new cluster with what a snapshot holds",
      "bump-revision", "initial-cluster", "initial-cluster-token", "mark-compacted", "name",
      "skip-hash-check"),
    EtcdctlCommand("snapshot status", "<filename>", "What a snapshot holds"),
    EtcdctlCommand("version", "", "Prints the version"),
  ]
}

/// A flag's line in the help, with its default and description.
private struct FlagLine {
  let name: String
  let standard: String
  let words: String

  init(_ name: String, _ standard: String, _ words: String) {
    self.name = name
    self.standard = standard
    self.words = words
  }

  static let shorthands = ["help": "h", "write-out": "w"]

  /// `  -w, --write-out="simple"`, as pkg/cobrautl/help.go prints it.
  var left: String {
    let short = Self.shorthands[name].map { "  -\($0), " } ?? "      "
    return short + "--" + name + (standard == "false" ? "[=false]" : "=" + standard)
  }

  static let global = [
    FlagLine("command-timeout", "5s", "how long an answer may take"),
    FlagLine("endpoints", "[]", "the members to ask; all of them without it"),
    FlagLine("hex", "false", "prints bytes as hexadecimal digits"),
    FlagLine("write-out", "\"simple\"", "fields, json, simple or table"),
  ]

  static let own = [
    FlagLine("bump-revision", "0", "how far to raise the newest revision"),
    FlagLine("cluster", "false", "asks every member that the cluster lists"),
    FlagLine("consistency", "\"l\"", "l: what a majority has; s: what this member has"),
    FlagLine("count-only", "false", "only how many there are"),
    FlagLine("events", "0", "ends after so many events (here alone: ^C ends the real one)"),
    FlagLine("for", "0s", "ends after this time (here alone)"),
    FlagLine("from-key", "false", "this key and all behind it"),
    FlagLine("ignore-lease", "false", "leaves the key its lease"),
    FlagLine("ignore-value", "false", "leaves the key its value"),
    FlagLine("initial-cluster", "\"\"", "the members of the new cluster"),
    FlagLine("initial-cluster-token", "\"etcd-cluster\"", "what tells it from other clusters"),
    FlagLine("keys", "false", "with the keys that end with it"),
    FlagLine("keys-only", "false", "without their values"),
    FlagLine("learner", "false", "without a vote at first"),
    FlagLine("lease", "\"0\"", "the lease that the key ends with"),
    FlagLine("limit", "0", "at most so many"),
    FlagLine("mark-compacted", "false", "so that watches begin anew"),
    FlagLine("max-create-rev", "0", "created at this revision or before"),
    FlagLine("max-mod-rev", "0", "written at this revision or before"),
    FlagLine("min-create-rev", "0", "created at this revision or after"),
    FlagLine("min-mod-rev", "0", "written at this revision or after"),
    FlagLine("name", "\"default\"", "the member that is restored"),
    FlagLine("once", "false", "renews it once"),
    FlagLine("order", "\"\"", "ASCEND or DESCEND"),
    FlagLine("peer-urls", "\"\"", "where the others reach it"),
    FlagLine("physical", "false", "waits until the data is gone"),
    FlagLine("prefix", "false", "every key that begins so"),
    FlagLine("prev-kv", "false", "prints what was there before"),
    FlagLine("print-value-only", "false", "only the value"),
    FlagLine("progress-notify", "false", "says now and then how far it has come"),
    FlagLine("range", "false", "does not wait before it deletes a range"),
    FlagLine("rev", "0", "as of this revision; a watch begins there"),
    FlagLine("skip-hash-check", "false", "takes a file that was no snapshot"),
    FlagLine("sort-by", "\"\"", "CREATE, KEY, MODIFY, VALUE or VERSION"),
  ]
}

/// `etcdctl help`, `etcdctl get --help`, and a program or a group without a command.
struct HelpVerb: EtcdctlVerb {
  let program: String
  /// The command to describe; may be incomplete or empty.
  let words: [String]
  var isReading: Bool { true }

  mutating func begin(_ io: inout EtcdctlIO) throws(EtcdctlProblem) {
    for line in lines { io.print(line) }
    io.end()
  }

  private var commands: [EtcdctlCommand] {
    program == "etcdutl" ? EtcdctlCommand.etcdutl : EtcdctlCommand.etcdctl
  }

  /// The layout of etcdctl's own template (pkg/cobrautl/help.go).
  private var lines: [String] {
    let command = commands.first { $0.path == words.joined(separator: " ") }
    let isRoot = command == nil
    let about = program == "etcdutl" ? "works on etcd's files" : "asks etcd, and changes it"
    let name = command.map { "\($0.path) - \($0.summary)" } ?? "\(program) - \(about)"
    let line = [program, command?.path ?? "", command?.usage ?? "", "[flags]"]
    var lines = ["NAME:", "  " + name, "", "USAGE:"]
    lines.append("  " + line.filter { !$0.isEmpty }.joined(separator: " "))
    if isRoot { lines += ["", "VERSION:", "  " + VersionVerb.version] }
    if isRoot || command?.isGroup == true {
      lines += ["", "API VERSION:", "  " + VersionVerb.api, "", "COMMANDS:"]
      let start = command.map { $0.path + " " } ?? ""
      lines += Self.columns(
        commands.filter { !$0.isGroup && $0.path.hasPrefix(start) }
          .map { ("  " + $0.path.dropFirst(start.count), $0.summary) })
    }
    let help = FlagLine("help", "false", "help for \(words.last ?? program)")
    let own = FlagLine.own.filter { command?.flags.contains($0.name) ?? false } + [help]
    let global = program == "etcdutl" ? FlagLine.global.suffix(1) : FlagLine.global[...]
    lines += ["", "OPTIONS:"] + Self.options(isRoot ? own + global : own)
    if !isRoot { lines += ["", "GLOBAL OPTIONS:"] + Self.options(Array(global)) }
    return lines
  }

  private static func options(_ flags: [FlagLine]) -> [String] {
    columns(flags.sorted { $0.name < $1.name }.map { ($0.left, $0.words) })
  }

  /// Lays out two columns. The second starts at a multiple of eight, as with text/tabwriter's tabs.
  private static func columns(_ rows: [(String, String)]) -> [String] {
    let widest = rows.map(\.0.count).max() ?? 0
    let column = (widest / 8 + 1) * 8
    return rows.map { $0 + String(repeating: " ", count: column - $0.count) + $1 }
  }
}
