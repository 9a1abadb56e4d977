import Engine
import KubeAPI

/// `node add`, `node remove`, and their spellings as `kubeadm join` and `kubeadm reset`.
///
/// The dashboard parses a line with it, and then sends its `sessionCommand`.
package enum NodeCommand: Sendable {
  case add(ClusterSpec.Machine)
  /// On a node, `kubeadm reset` keeps the Node, so that spelling gets a note.
  case remove(String, isSpelledAsReset: Bool)

  package struct Problem: Error {
    package let message: String
  }

  package static let flags: [String] = ["--zone", "--cpu", "--memory", "--pods", "--labels"]
  /// kubeadm's credentials and local paths, which a simulated machine does not need.
  private static let ignoredFlags: [String] = [
    "--token", "--discovery-token", "--discovery-token-ca-cert-hash", "--certificate-key",
    "--cri-socket", "--ignore-preflight-errors",
  ]
  private static let ignoredSwitches: [String] = [
    "--discovery-token-unsafe-skip-ca-verification", "--force", "-f",
  ]

  /// Returns nil for any other command, such as the live list `node`.
  package static func parse(_ line: [String]) throws(Problem) -> NodeCommand? {
    let words: [String] = Array(line.drop { $0 == "sudo" }.filter { !ignoredSwitches.contains($0) })
    let rest: ArraySlice<String> = words.dropFirst(2)
    switch words.prefix(2).joined(separator: " ") {
    case "node add", "add node": return .add(try machine(rest))
    case "kubeadm join":
      let hasEndpoint: Bool = rest.first.map { !$0.hasPrefix("-") } ?? false
      return .add(try machine(rest.dropFirst(hasEndpoint ? 1 : 0)))
    case "node remove", "remove node", "kubeadm reset":
      guard let name: String = rest.first, rest.count == 1 else {
        throw Problem(message: "expected \(words[0]) \(words[1]) NAME")
      }
      return .remove(name, isSpelledAsReset: words[0] == "kubeadm")
    default:
      guard words.first == "kubeadm" else { return nil }
      throw Problem(message: "kubeadm runs on the nodes, as in: ssh NODE kubeadm token list")
    }
  }

  private static func machine(_ words: ArraySlice<String>) throws(Problem) -> ClusterSpec.Machine {
    var machine: ClusterSpec.Machine = ClusterSpec.Machine(name: "", role: .worker)
    var role: ClusterSpec.Machine.Role?
    var rest: ArraySlice<String> = words
    while let word: String = rest.popFirst() {
      if word == "--control-plane" || word == "control-plane" {
        role = .master
      } else if word.hasPrefix("-") {
        let parts: [String] = word.split(separator: "=", maxSplits: 1).map(String.init)
        try set(parts[0], to: parts.count == 2 ? parts[1] : rest.popFirst() ?? "", in: &machine)
      } else if role == nil, let named: ClusterSpec.Machine.Role = .init(rawValue: word) {
        role = named
      } else if machine.name.isEmpty {
        machine.name = word
      } else {
        throw Problem(message: "expected node add [worker|master] [NAME]")
      }
    }
    machine.role = role ?? (machine.name.hasPrefix("master-") ? .master : .worker)
    return machine
  }

  private static func set(_ flag: String, to value: String, in machine: inout ClusterSpec.Machine)
    throws(Problem)
  {
    func expected(_ what: String) -> Problem { Problem(message: "\(flag): expected \(what)") }
    switch flag {
    case "--node-name": machine.name = value
    case "--zone": machine.zone = value
    case "--cpu", "--memory":
      guard let quantity: Quantity = Quantity(value) else {
        throw expected("a quantity such as 4, 500m or 16Gi")
      }
      if flag == "--cpu" { machine.cpu = quantity } else { machine.memory = quantity }
    case "--pods":
      guard let count: Int = Int(value), (1...100_000).contains(count) else {
        throw expected("a number from 1 to 100000")
      }
      machine.pods = count
    case "--labels":
      for label in value.split(separator: ",") {
        let pair: [Substring] = label.split(
          separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
        guard pair.count == 2 else { throw expected("key=value,key=value") }
        machine.labels[String(pair[0])] = String(pair[1])
      }
    default:
      if !ignoredFlags.contains(flag) { throw expected("one of " + flags.joined(separator: ", ")) }
    }
    if value.isEmpty { throw expected("a value") }
  }

  package func sessionCommand(in world: World) -> SessionCommand {
    switch self {
    case .add(let requested):
      let machine: ClusterSpec.Machine = world.withDefaults(requested)
      return .apply(
        .addMachine(machine), notice: "\(machine.name) is booting and will join the cluster")
    case .remove(let name, let isSpelledAsReset):
      let note = isSpelledAsReset ? " (same as `:node remove`)" : ""
      return .apply(.removeMachine(name: name), notice: "\(name) is leaving the cluster" + note)
    }
  }
}
