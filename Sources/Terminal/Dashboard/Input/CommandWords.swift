import Basics
import Engine
import Inspection
import Session
import TerminalCore

/// A dashboard command, as opposed to a kubectl verb.
struct CommandWord: Sendable {
  let name: String
  let summary: String
  /// Whether the command requires arguments.
  var needsMore = true

  init(_ name: String, _ summary: String, needsMore: Bool = true) {
    self.name = name
    self.summary = summary
    self.needsMore = needsMore
  }

  /// Whether a line that starts with this word has to wait until the cluster has booted.
  static func needsCluster(_ word: String) -> Bool {
    let onCluster = ["fail", "heal", "kill", "ssh", "restart", "node", "kubeadm", "load", "goto"]
    return onCluster.contains(word) || !(names.contains(word) || word == "q!")
  }

  static let all = [
    CommandWord("fail", "inject a fault: fail node/worker-2 cut"),
    CommandWord("heal", "remove a fault: heal node/worker-2, or all"),
    CommandWord("kill", "kill a process once: kill process/master-1/etcd"),
    CommandWord("ssh", "a shell on a node: ssh worker-1, ssh master-1 crictl ps"),
    CommandWord("restart", "restart components: restart control-plane, restart all"),
    CommandWord(
      "why", "explain a state: why node/worker-2, why drain worker-2, why lb", needsMore: false),
    CommandWord("faults", "list the active faults", needsMore: false),
    CommandWord("node", "add or remove a node: node add master, node remove worker-2"),
    CommandWord("kubeadm", "add a node: kubeadm join --control-plane"),
    CommandWord("load", "send requests that use CPU: load web 400, load web off"),
    CommandWord("goto", "jump to a time: goto 1m30s, goto 0:01:30"),
    CommandWord("speed", "set the clock speed: speed 10"),
    CommandWord("theme", "change the colours: theme nord"),
    CommandWord("big", "toggle big mode, for projectors", needsMore: false),
    CommandWord("export", "save the screen as text, SVG or HTML: export screen.svg"),
    CommandWord("record", "record a scenario: record mine.yaml, record off"),
    CommandWord("save", "keep this run for good: save monday"),
    CommandWord("cast", "record an asciicast: cast session.cast, cast off"),
    CommandWord("filter", "filter the list: filter web"),
    CommandWord("mark", "add a bookmark: mark before the crash"),
    CommandWord("branch", "rename this branch: branch drained"),
    CommandWord("branches", "switch or compare branches", needsMore: false),
    CommandWord("topology", "replay on another etcd topology: topology external"),
    CommandWord("log", "show the command log", needsMore: false),
    CommandWord("keys", "list the keys", needsMore: false),
    CommandWord(
      "request", "slow motion: request, request SERVICE, request election", needsMore: false),
    CommandWord(
      "lesson", "play a lesson: lesson tour, lesson off, lesson save FILE", needsMore: false),
    CommandWord("help", "list the commands", needsMore: false),
    CommandWord("quit", "exit Orrery", needsMore: false),
  ]

  static let names = all.map(\.name) + ["q"]
}

extension AppState {
  /// Runs a dashboard command. Returns false if the first word is not one.
  mutating func submitOwn(_ words: [String]) -> Bool {
    let rest = Array(words.dropFirst())
    switch words.first {
    case "q", "quit", "q!": effects.append(.quit)
    case "help" where rest.isEmpty: openCommandHelp()
    case "keys", "help": openAllKeys()
    case "why" where isBlind, "faults" where isBlind, "request" where isBlind:
      say(BlindScreen.refusal, .warn)
    case "ssh": return false
    case "log": toggleCommandLog()
    case "fail": fail(rest)
    case "heal" where isBlind && (rest.isEmpty || rest == ["all"]):
      say("In this scene, name what to heal", .warn)
    case "heal": heal(rest)
    case "kill": kill(rest)
    case "load": loadCommand(rest)
    case "restart": restart(rest)
    case "faults": open(.broken)
    case "why": askWhy(rest)
    case "theme":
      if rest.isEmpty { open(.themes) } else { setTheme(rest[0]) }
    case "speed":
      guard rest.count == 1, let new = Speed(rest[0]) else {
        say("speed X: 1/1000 to 1000, or max", .warn)
        return true
      }
      send(.setSpeed(new))
    case "big": toggleBig()
    case "filter": filter = rest.joined(separator: " ")
    case "goto": goTo(rest.first ?? "")
    case "export" where !rest.contains(where: { $0.contains("=") }):
      export(rest)
    case "request": requestCommand(rest)
    case "lesson" where rest.first == "save": saveLesson(Array(rest.dropFirst()))
    case "lesson", "lessons": perform([LessonMode.command(rest.joined(separator: " "), in: self)])
    case "record" where session.isLessonCluster && rest != ["off"]:
      say("A lesson cannot be recorded; use --answers or :cast", .warn)
    case "record": record(rest)
    case "save": effects.append(.save(name: rest.joined(separator: " ")))
    case "cast": cast(rest)
    case "branch":
      if rest.isEmpty { open(.branches) } else { send(.renameBranch(rest.joined(separator: " "))) }
    case "branches": open(.branches)
    case "topology": send(.changeTopology(rest.first ?? ""))
    case "mark": send(.mark(rest.joined(separator: " ")))
    default: return submitNodeCommand(words)
    }
    return true
  }

  private mutating func setTheme(_ name: String) {
    guard themeNames.contains(name) else {
      return say("theme NAME, one of: \(themeNames.joined(separator: ", "))", .warn)
    }
    themeName = name
  }

  private mutating func fail(_ words: [String]) {
    guard !isBooting else { return sayBooting() }
    do throws(FaultProblem) {
      let fault = try Fault(words: words)
      guard case .process("masters", let name) = fault.target else { return injectOrConfirm(fault) }
      for host in snapshot.masters {
        give(
          .fail(Fault(.process(host: host, name: name), fault.effect)),
          said: "\(name) fails on every master")
      }
    } catch {
      say(error.message, .error)
    }
  }

  private mutating func heal(_ words: [String]) {
    guard let word = words.first, word != "all" else { return healAll() }
    guard let target = Fault.Target(word) else {
      return say("\"\(word)\" is not a target; \(Fault.Target.forms)", .error)
    }
    guard case .process("masters", let name) = target else { return send(healing(of: target)) }
    for host in snapshot.masters { send(.heal(.process(host: host, name: name))) }
  }

  private mutating func kill(_ words: [String]) {
    guard case .process(let host, let name)? = words.first.flatMap({ Fault.Target($0) }) else {
      return say("kill process/HOST/NAME", .warn)
    }
    send(.kill(name, on: host))
  }

  /// Parses a time such as `90s`, `1h2m` or `0:01:30`.
  static func tick(_ text: String) -> Tick? {
    if let span = TimeSpan(goDuration: text), span >= .zero { return .zero + span }
    let parts = text.split(separator: ":", omittingEmptySubsequences: false)
    guard (2...3).contains(parts.count) else { return nil }
    var seconds = 0
    for part in parts.dropLast() {
      guard let value = Int(part), (0..<100_000).contains(value) else { return nil }
      seconds = (seconds + value) * 60
    }
    guard let last = TimeSpan(goDuration: String(parts[parts.count - 1]) + "s"), last >= .zero
    else { return nil }
    return .zero + .seconds(seconds) + last
  }

  private mutating func goTo(_ text: String) {
    guard !isBooting else { return sayBooting() }
    let sign = text.first.flatMap { "+-".contains($0) ? $0 : nil }
    guard let tick = Self.tick(String(text.dropFirst(sign == nil ? 0 : 1))) else {
      return say("goto 90s or goto 0:01:30, counted from power-on; +5s or -5s from now", .warn)
    }
    let (span, now) = (tick - Tick.zero, timeline.now)
    send(.jump(sign == "+" ? now + span : sign == "-" ? now - min(span, now - .zero) : tick))
  }

  /// Completions for a dashboard command's next argument, or nil for other commands.
  func ownCandidates(after words: [String]) -> [String]? {
    switch (words[0], words.count) {
    case ("drill", 1): return DrillMode.words
    case (let word, _) where OnCall(state: self).refuses(word: word): return []
    case ("node", _), ("kubeadm", _): return nodeCandidates(after: words)
    case ("load", 1...2): return loadCandidates(after: words)
    case ("ssh", 1):
      let names = timeline.world.hosts.filter { $0.isInCluster && $0.role != .loadBalancer }
        .prefix(500).map(\.name)
      return prompt?.head.contains("@") == true ? names.map { "root@" + $0 } : names
    case ("request", 1): return ["election"] + timeline.world.userObjects(.service).map(\.key.name)
    case ("theme", 1): return themeNames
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
      return isBlind ? [] : ["all"] + observation.faults.map(\.target.text)
    case ("kill", 1): return targets.filter { $0.hasPrefix("process/") }
    case ("restart", 1): return ["all", "control-plane"]
    case ("topology", 1):
      return [ClusterSpec.EtcdTopology.external, .stacked].map(\.rawValue)
    case ("why", _): return whyCandidates(after: words)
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
}
