import Basics
import ContainerModel
import Etcdctl
import KubeAPI
import Kubectl

/// A line that was typed at `:` or in the terminal, and how the workstation runs it.
///
/// A single kubectl or etcdctl command needs no shell. It runs directly, so that its requests are
/// recorded one by one and can be traced.
struct TypedCommand {
  enum Route {
    case kubectl([String])
    case etcdctl([String], input: String?)
    case shell
    /// It asks for the keyboard.
    case terminal
  }

  /// With `kubectl` before a bare verb.
  let text: String
  let line: ShellLine
  private(set) var route: Route = .shell
  /// In the terminal, the shell's own words come first, and any program may read the keyboard.
  let isInTerminal: Bool
  private let isBare: Bool

  private static let filters: Set<String> = [
    "awk", "base64", "cat", "cut", "egrep", "grep", "head", "less", "more", "sed", "sort", "tail",
    "tr", "uniq", "wc",
  ]

  init(_ typed: String, _ settings: LoginSettings, isInTerminal: Bool = false) {
    self.isInTerminal = isInTerminal
    let bare = typed.drop(while: \.isWhitespace).trimmingPrefix("$ ").drop(while: \.isWhitespace)
    isBare = Self.isBareVerb(String(bare), settings, isInTerminal: isInTerminal)
    text = (isBare ? "kubectl " : "") + bare
    line = ShellLine(text)
    guard let call = line.calls.first else { return }
    var (words, variables) = (call.words.map { $0 ?? "" }[...], settings.variables)
    for entry in call.assignments.entries { variables[entry.key] = entry.value }
    while let word = words.first, ["sudo", "-E", "env"].contains(word) || word.contains("=") {
      words.removeFirst()
      if word == "sudo", words.first != "-E" { variables = StringMap() }
      if let (name, value) = word.cut(at: "=") { variables[name] = value }
    }
    guard let program = words.first, !settings.names.contains(program) else { return }
    let own = words.prefix { $0 != "--" }
    let isKubectl = KubectlInvocation.names.contains(program)
    let isTyped = isKubectl && own.contains { ["-it", "-ti", "-t", "--tty"].contains($0) }
    if EtcdctlInvocation.programs.contains(program), line.isSimple {
      let flags = variables.entries.filter {
        $0.key.hasPrefix("ETCDCTL_") && $0.key != "ETCDCTL_API"
      }
      .map { "--\($0.key.dropFirst(8).lowercased().replacing("_", with: "-"))=\($0.value)" }
      route = .etcdctl(
        [program] + (program == "etcdctl" ? flags : []) + words.dropFirst(),
        input: call.input)
    } else if isKubectl, line.isSimple, call.input == nil,
      ["KUBECONFIG", "HTTPS_PROXY", "https_proxy"].allSatisfy({ variables[$0] == nil }),
      !KubectlInvocation.needsShell(Array(words))
    {
      route = .kubectl(Array(words))
    } else if isTyped && line.calls.count == 1 && call.input == nil || program == "watch"
      || ["bash", "sh"].contains(text)
    {
      route = .terminal
    }
  }

  /// `get pods` means `kubectl get pods`. At `:`, so does any word that the shell does not know.
  private static func isBareVerb(_ text: String, _ settings: LoginSettings, isInTerminal: Bool)
    -> Bool
  {
    let words = text.split(whereSeparator: \.isWhitespace).map(String.init)
    guard let first = words.first, first.allSatisfy({ $0.isLetter || $0 == "-" }),
      !settings.names.contains(first), !EtcdctlInvocation.programs.contains(first),
      !["case", "for", "function", "if", "until", "while"].contains(first)
    else { return false }
    return switch first {
    case "cp": false
    case "diff": words.contains { $0.hasPrefix("-f") || $0.hasPrefix("--filename") }
    case "set" where isInTerminal && words.count == 1: false
    case "top" where isInTerminal: words.dropFirst().first?.first?.isLetter == true
    case "exec" where isInTerminal: words.contains("--")
    case "wait" where isInTerminal: words.contains { $0.hasPrefix("--for") }
    case "set": words.count == 1 || !"-+".contains(words[1].prefix(1))
    default: KubectlInvocation.verbs.contains(first) || !isInTerminal && !settings.knows(first)
    }
  }

  /// Whether its first word is neither a program here nor a verb of kubectl.
  var isUnknown: Bool {
    guard isBare, let name = line.calls.first?.words.dropFirst().first ?? nil else { return false }
    return !KubectlInvocation.verbs.contains(name)
  }

  /// The notice for a first word that is neither a program here nor close to a verb of kubectl.
  var missingTool: String? {
    guard isBare, let name = line.calls.first?.words.dropFirst().first ?? nil else { return nil }
    if ["helm", "k9s", "kubectx", "kubens", "stern"].contains(name) {
      return "not simulated: \(name); the real one works with `orrery serve`"
    }
    let isTool =
      ["git", "go", "jq", "kind", "npm", "pip", "yq"].contains(name)
      || !KubectlInvocation.mayBeVerb(name)
    return isTool ? "\(name): no such command here, or not simulated" : nil
  }

  /// Whether it runs one of etcd's programs on the workstation itself.
  var callsEtcd: Bool {
    if case .etcdctl = route { return true }
    return line.calls.contains { call in
      let program = call.words.first { $0 != "sudo" } ?? nil
      return program.map(EtcdctlInvocation.programs.contains) == true
    }
  }

  /// Whether it only looks at the cluster, and filters what it sees.
  var isReading: Bool {
    let calls = line.calls.map { $0.words.map { $0 ?? "" } }
    return line.isPlain && calls.first.map(Self.readsCluster) == true
      && calls.allSatisfy {
        Self.readsCluster($0) || Self.filters.contains($0[0]) && !$0.contains("-i")
          || $0[0] == "grep"
      }
  }

  private static func readsCluster(_ words: [String]) -> Bool {
    if words.first == "etcdctl" { return EtcdctlInvocation(words).isReading }
    return KubectlInvocation.names.contains(words.first ?? "") && KubectlInvocation.onlyReads(words)
  }

  /// Whether it gets a terminal. One that only looks, or waits for the cluster, needs none, and so can
  /// read the past or follow the clock.
  var needsKeyboard: Bool {
    if case .terminal = route { return true }
    return isInTerminal && !isReading && !isEndless && !SSHRun.mayWait(text)
  }

  /// Whether it runs until it is interrupted.
  var isEndless: Bool {
    line.calls.map(\.words).contains { words in
      if words.first == "timeout" { return false }
      return words.contains { ["-w", "--watch", "--watch-only", "--follow"].contains($0) }
        && words.contains("get")
        || words.contains("-f") && (words.contains("logs") || words.first == "tail")
        || words.contains("port-forward") && text.last != "&"
        || words.first == "etcdctl" && words.contains("watch")
    }
  }
}
