import Basics

/// The flags of etcdutl's commands. It works on files, so it has none of etcdctl's connection flags.
enum EtcdutlFlags {
  private static func accepted(by command: String) -> [String] {
    let global = ["help", "write-out"]
    switch command {
    case "hashkv": return global + ["rev"]
    case "restore":
      return global + [
        "bump-revision", "data-dir", "initial-advertise-peer-urls", "initial-cluster",
        "initial-cluster-token", "initial-memory-map-size", "mark-compacted", "name",
        "skip-hash-check", "wal-dir",
      ]
    default: return global
    }
  }

  static func check(_ arguments: EtcdctlArguments, of command: String) throws(EtcdctlProblem) {
    for flag in arguments.flags where !accepted(by: command).contains(flag.name) {
      throw EtcdctlProblem("unknown flag: --" + flag.name, code: 1)
    }
  }

  /// The line to type instead of an `etcdctl snapshot` command that has moved to etcdutl.
  static func line(replacing arguments: EtcdctlArguments, of command: String) -> String {
    let kept = arguments.flags.filter { accepted(by: command).contains($0.name) }
    let flags = kept.map { $0.value == "true" ? "--\($0.name)" : "--\($0.name)=\($0.value)" }
    return ShellWords.line(["etcdutl", "snapshot"] + arguments.words + flags)
  }
}
