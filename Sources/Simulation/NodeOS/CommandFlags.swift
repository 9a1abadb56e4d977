import Basics
import ClusterDefinition
import KubeAPI

/// A command line's flags, as pflag reads them, or for etcd as Go's `flag` does.
package struct CommandFlags: Sendable {
  /// In order, without dashes. A flag without a value has `true`.
  package private(set) var entries: [(name: String, value: String)] = []
  package private(set) var operands: [String] = []
  /// The parser's words for the first flag that it cannot read.
  package private(set) var problem: String?

  /// The lists and maps of Kubernetes' programs that a repeated flag adds to.
  static let cumulative: Set<String> = [
    "api-audiences", "authorization-mode", "cluster-dns", "controllers",
    "disable-admission-plugins", "enable-admission-plugins", "enforce-node-allocatable",
    "etcd-servers", "eviction-hard", "feature-gates", "kube-reserved",
    "kubelet-preferred-address-types", "node-labels", "requestheader-allowed-names",
    "runtime-config", "system-reserved", "tls-cipher-suites",
  ]

  /// For a line that is known to be well formed.
  package init(_ words: some Sequence<String>) {
    let parsed = OptionParser(
      Array(words), isLong: { !Self.isVerbosity($0) },
      meaning: { ($0.name, $0.candidate?.first == "-" ? "true" : nil) }, missing: { _ in "true" })
    (entries, operands) = (parsed.options, parsed.operands)
  }

  /// Gives each flag and number its usual spelling, and leaves out a path that is empty.
  package init(_ words: some Sequence<String>, of role: ProcessRole) {
    let types = KubeadmManifests.flags(of: role.name)
    let isEtcd = role == .etcd
    func usual(_ spelling: String) -> String {
      isEtcd ? spelling : spelling.replacing("_", with: "-")
    }
    var problems: [String] = []
    let written = OptionParser(
      Array(words), stopsAtOperand: isEtcd, isLong: { _ in isEtcd },
      meaning: { flag in
        guard !flag.isShort || flag.name == "v" else {
          problems.append("unknown shorthand flag: '\(flag.name)' in \(flag.text)")
          return (flag.name, "true")
        }
        let takesValue = types[usual(flag.name)].map { $0 != "bool" } == true
        return (usual(flag.name), takesValue && flag.name != "version" ? nil : "true")
      },
      missing: { flag in
        let dashes = isEtcd || flag.isShort ? "-" : "--"
        problems.append("flag needs an argument: " + dashes + flag.name)
        return ""
      })
    operands = written.operands
    problem = problems.first
    for (name, value) in written.options {
      let isPath = name.namesFile || name == "data-dir"
      if isPath, value.isEmpty, types[name] != nil {
        entries.removeAll { $0.name == name }
      } else if !isEtcd, Self.cumulative.contains(name),
        let earlier = entries.firstIndex(where: { $0.name == name })
      {
        entries[earlier].value = [entries[earlier].value, value].filter { !$0.isEmpty }
          .joined(separator: ",")
      } else {
        entries.append((name, types[name] == "int" ? Self.decimal(value) ?? value : value))
      }
    }
  }

  package subscript(name: String) -> String? { entries.last { $0.name == name }?.value }

  /// `-v` is the only short flag, and its level may follow at once.
  private static func isVerbosity(_ word: Substring) -> Bool {
    word.first == "v" && word.dropFirst().first?.isNumber == true
  }

  /// Reads an integer as Go's source spells it: `0x32`, `0o62`, `062`, `0b110010` or `5_0`.
  private static func decimal(_ text: String) -> String? {
    let sign = text.prefix { $0 == "-" || $0 == "+" }
    let literal = text.dropFirst(sign.count).lowercased()
    guard literal.first != "_", literal.last != "_", !literal.contains("__") else { return nil }
    let bases = [("0x", 16), ("0o", 8), ("0b", 2), ("0", 8), ("", 10)]
    guard let (prefix, radix) = bases.first(where: { literal.hasPrefix($0.0) }) else { return nil }
    let digits = literal.dropFirst(prefix.count).filter { $0 != "_" }
    return Int64(sign + digits, radix: radix).map { String($0) }
  }
}
