import ContainerModel
import Etcdctl
import Kubectl

/// Recognises a shell line that changes nothing, so that no input is lost if it fails.
package enum ReadingLine {
  private static let programs: Set<String> = [
    "[", "awk", "base64", "cat", "cmp", "cut", "df", "diff", "dig", "echo", "egrep", "false",
    "sort", "uniq",
    "grep", "head", "journalctl", "ls", "nslookup", "pgrep", "ping", "ps", "ss", "stat", "tail",
    "test", "tr", "true", "wc", "which",
  ]

  private static let subcommands: [String: Set<String>] = [
    "crictl": ["images", "info", "inspect", "inspectp", "logs", "pods", "ps"],
    "systemctl": ["cat", "is-active", "is-enabled", "is-failed", "list-units", "show", "status"],
  ]

  package static func matches(_ text: String) -> Bool {
    let line = ShellLine(text)
    guard line.isPlain, !line.isRedirected else { return false }
    return line.calls.allSatisfy { call in
      onlyReads(Array(call.words.map { $0 ?? "" }.drop { $0 == "sudo" }))
    }
  }

  /// Whether it matches, and asks nothing of the cluster or the network either.
  package static func matchesWithoutCluster(_ text: String) -> Bool {
    let local = programs.subtracting(["dig", "nslookup", "ping"]).union(["find", "less", "more"])
    let line = ShellLine(text)
    return line.isPlain && !line.isRedirected
      && line.calls.allSatisfy { ($0.words.first ?? nil).map(local.contains) == true }
  }

  private static func onlyReads(_ words: [String]) -> Bool {
    guard let program = words.first else { return false }
    if KubectlInvocation.names.contains(program) { return KubectlInvocation.onlyReads(words) }
    if program == "etcdctl" { return EtcdctlInvocation(words).isReading }
    guard let reading = subcommands[program] else { return programs.contains(program) }
    return reading.contains(words.dropFirst().first { $0.first != "-" } ?? "")
  }
}
