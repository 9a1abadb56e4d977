import Engine
import Inspection
import KubeAPI
import SessionInterface

/// The words that can come next on a command line.
struct Candidates: ContextReader {
  let context: LayerContext

  func candidates(after words: [String]) -> [String] {
    guard let verb = words.first else {
      let commands: [String] =
        CommandWord.all.map(\.name).filter { !OnCall(context: context).refuses(word: $0) }
        + (!status.activity.isDrill ? [] : ["drill"]) + CommandVocabulary.etcdPrograms
        + CommandVocabulary.kubectlVerbs
      return commands
        + timeline.world.registry.storedKinds.map(\.plural).filter { !commands.contains($0) }
    }
    if CommandVocabulary.etcdPrograms.contains(verb) {
      return CommandVocabulary.etcdWords(after: words, in: timeline.world)
    }
    return ownCandidates(after: words) ?? kubectlCandidates(after: words)
  }

  /// Completions for a dashboard command's next argument, or nil for other commands.
  private func ownCandidates(after words: [String]) -> [String]? {
    switch (words[0], words.count) {
    case ("drill", 1): return DrillMode.words
    case (let word, _) where OnCall(context: context).refuses(word: word): return []
    case ("node", _), ("kubeadm", _): return NodeMenu(context: context).candidates(after: words)
    case ("load", 1...2): return loadCandidates(after: words)
    case ("ssh", 1):
      let names = timeline.world.hosts.filter { $0.isInCluster && $0.role != .loadBalancer }
        .prefix(500).map(\.name)
      let input = context.modes.prompt.input ?? context.modes.terminal.session.input
      return input.head.contains("@") ? names.map { "root@" + $0 } : names
    case ("request", 1): return ["election"] + timeline.world.userObjects(.service).map(\.key.name)
    case ("theme", 1): return context.themeNames
    case ("speed", 1): return ["1", "10", "100", "1/10", "1/100", "max"]
    case ("fail", 1): return targets
    case ("fail", 2):
      return Fault.Target(words[1])?.effectNames ?? Fault.Effect.names
    case ("fail", 3):
      guard let target = Fault.Target(words[1]) else { return [] }
      return target.effects.filter { $0.words[0] == words[2] }.compactMap {
        $0.words.count > 1 ? $0.words[1] : nil
      }
    case ("heal", 1):
      return context.isBlind ? [] : ["all"] + observation.faults.map(\.target.text)
    case ("kill", 1): return targets.filter { $0.hasPrefix("process/") }
    case ("restart", 1): return ["all", "control-plane"]
    case ("topology", 1):
      return [ClusterSpec.EtcdTopology.external, .stacked].map(\.rawValue)
    case ("why", _): return WhyCommand(context: context).candidates(after: words)
    case ("export", 1): return ["screen.txt", "screen.ansi", "screen.svg"]
    case ("record", 1): return ["recording.yaml", "off"]
    case ("cast", 1): return ["session.cast", "off"]
    case (let word, _) where CommandWord.names.contains(word): return []
    default: return nil
    }
  }

  /// The names of the fault targets. In a large cluster, only the first hosts and pods are
  /// included.
  private var targets: [String] {
    let hosts = timeline.world.hosts.filter { $0.isInCluster }.prefix(60)
    var all = hosts.map { "node/" + $0.name }
    for host in hosts {
      for id in host.processes {
        all.append("process/\(host.name)/\(timeline.world.processes[id].role.name)")
      }
    }
    all += observation.members.map { "disk/" + $0.name }
    all += hosts.map { "clock/" + $0.name }
    for a in hosts.prefix(8) {
      all += hosts.prefix(8).filter { $0.name > a.name }.map { "link/\(a.name)/\($0.name)" }
    }
    var zones: [String] = []
    for host in hosts where !host.zone.isEmpty && !zones.contains(host.zone) {
      zones.append(host.zone)
    }
    all += zones.map { "zone/" + $0 }
    all += hosts.map { "cloud/" + $0.name }
    all += observation.pods.prefix(200).map { "container/\($0.key.namespace)/\($0.key.name)" }
    return all
  }

  private func loadCandidates(after words: [String]) -> [String] {
    words.count == 1
      ? names(of: .service) + names(of: .deployment).map { "deployment/" + $0 }
      : ["100", "400", "off"]
  }
}
