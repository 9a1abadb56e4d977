import Basics
import Engine
import FileAccess
import MVCC

/// The arguments and flags of a command line, parsed as cobra does.
struct EtcdctlArguments: Sendable {
  var words: [String] = []
  /// The command's standard input, given after `<<<` or by the caller.
  var input: String?
  var files: FileScope = FileScope()
  private(set) var flags: [(name: String, value: String)] = []

  /// The etcdctl and etcdutl flags that take a value, plus `--events` and `--for`, which end a
  /// watch in non-interactive use.
  private static let withValue: [String] = [
    "endpoints", "rev", "limit", "order", "sort-by", "consistency", "lease", "command-timeout",
    "write-out", "peer-urls", "min-create-rev", "max-create-rev", "min-mod-rev", "max-mod-rev",
    "dial-timeout", "keepalive-time", "keepalive-timeout", "cacert", "cert", "key", "user",
    "password", "events", "for", "bump-revision", "name", "initial-cluster",
    "initial-cluster-token", "initial-advertise-peer-urls", "data-dir", "wal-dir",
    "initial-cluster-state", "listen-client-urls", "listen-peer-urls", "listen-metrics-urls",
    "advertise-client-urls", "cert-file", "key-file", "trusted-ca-file", "peer-cert-file",
    "peer-key-file", "peer-trusted-ca-file", "initial-memory-map-size",
  ]
  private static let switches: [String] = [
    "prefix", "from-key", "keys-only", "count-only", "print-value-only", "prev-kv", "cluster",
    "hex", "ignore-value", "ignore-lease", "range", "progress-notify", "physical", "learner",
    "keys", "once", "mark-compacted", "skip-hash-check", "interactive", "debug",
    "insecure-transport", "insecure-skip-tls-verify", "help", "force-new-cluster",
    "client-cert-auth", "peer-client-cert-auth",
  ]
  private static let short: [Character: String] = [
    "w": "write-out", "i": "interactive", "h": "help",
  ]

  init(_ arguments: [String]) throws(EtcdctlProblem) {
    let own = arguments.prefix { $0 != "<<<" && $0 != "--" }
    let hasInput = arguments.dropFirst(own.count).first == "<<<"
    if hasInput {
      input = arguments.dropFirst(own.count + 1).joined(separator: " ").replacing("\\n", with: "\n")
    }
    func name(of option: OptionParser.Written) -> String? {
      option.isShort ? option.name.first.flatMap { Self.short[$0] } : option.name
    }
    let parsed = try OptionParser(hasInput ? own : arguments[...]) {
      option throws(EtcdctlProblem) in
      guard let name = name(of: option) else {
        throw EtcdctlProblem("unknown shorthand flag: '\(option.name)' in \(option.text)", code: 1)
      }
      guard Self.switches.contains(name) || Self.withValue.contains(name) else {
        throw EtcdctlProblem("unknown flag: --\(name)", code: 1)
      }
      return (name, Self.switches.contains(name) ? "true" : nil)
    } missing: { option throws(EtcdctlProblem) in
      throw EtcdctlProblem("flag needs an argument: --\(name(of: option) ?? "")", code: 1)
    }
    (words, flags) = (parsed.operands, parsed.options)
  }

  /// A flag's last value. Only `--endpoints` is a list, whose values add up.
  subscript(flag: String) -> String? {
    let values = flags.filter { $0.name == flag }.map(\.value)
    return flag == "endpoints" && values.count > 1 ? values.joined(separator: ",") : values.last
  }

  func isSet(_ flag: String) -> Bool { self[flag].map { $0 != "false" } ?? false }

  func integer(_ flag: String) throws(EtcdctlProblem) -> Int64 {
    guard let text = self[flag] else { return 0 }
    guard let number = Int64(text) else {
      throw EtcdctlProblem(
        "invalid argument \"\(text)\" for \"--\(flag)\" flag: strconv.ParseInt: parsing "
          + "\"\(text)\": invalid syntax", code: 1)
    }
    return number
  }

  func span(_ flag: String) throws(EtcdctlProblem) -> Span? {
    guard let text = self[flag] else { return nil }
    guard let span = Span(goDuration: text) else {
      throw EtcdctlProblem(
        "invalid argument \"\(text)\" for \"--\(flag)\" flag: time: invalid duration \"\(text)\"",
        code: 1)
    }
    return span
  }

  /// The items of `--endpoints`; nil if the flag is not set.
  var endpoints: [String]? {
    self["endpoints"].map { $0.split(separator: ",").map(String.init) }
  }

  /// Parses a lease or member ID.
  static func hexadecimal(
    _ text: String, _ what: String, code: Int32 = 128
  ) throws(EtcdctlProblem) -> UInt64 {
    guard let id = UInt64(text, radix: 16) else {
      throw EtcdctlProblem(
        "bad \(what) (strconv.Parse\(what.hasPrefix("lease") ? "Int" : "Uint"): parsing "
          + "\"\(text)\": invalid syntax), expecting ID in Hex", code: code)
    }
    return id
  }
}

/// A command failure: the text after `Error:`, and the exit code (pkg/cobrautl: 1 for errors, 3 for
/// bad input, 4 for unsupported features, 5 for interruptions, 128 for bad arguments).
struct EtcdctlProblem: Error {
  let message: String
  let code: Int32

  init(_ message: String, code: Int32 = 128) {
    self.message = message
    self.code = code
  }
}
