import Basics
import Branching
import Engine
import Inspection
import KubeAPI

extension Chart {
  /// An action of the user's, or a recorded step at which a wait ends.
  package struct Mark: Sendable, Equatable {
    package let at: Tick
    /// From the longest form to the shortest. Never empty.
    package let names: [String]
    package let isAction: Bool
    /// The machine that a step is about; nil if it has none, or several.
    private var machine: String?

    /// With its machine, so that nobody takes one node's wait for another's.
    package var fullName: String {
      machine.map { "\($0.escapingControls): \(names[0])" } ?? names[0]
    }

    /// Whether two steps end much the same wait, as an eviction and the new pods do.
    package func isOnHeels(of earlier: Mark) -> Bool {
      !isAction && !earlier.isAction && at - earlier.at < Self.spread / 2
    }

    /// A step that comes sooner after a mark has ended no wait.
    private static let shortestWait: Span = .seconds(1)
    /// Like steps that are this close end one wait, as when two Leases are taken.
    private static let spread: Span = .seconds(10)

    init(at time: Tick, action names: [String]) {
      at = time
      self.names = names.map(\.escapingControls)
      isAction = true
    }

    /// Of a rollout's rounds, the last one ends the wait.
    private static let podsReady: [String] = ["pods ready"]
    private static let leaseTaken: [String] = ["Lease taken", "Lease"]

    /// Nil for a step that ends no wait.
    init?(_ step: Step, leadingTo sample: Sample) {
      guard !step.isAttempt else { return nil }
      switch step.kind {
      case .marksNotReady: names = ["NotReady"]
      case .evicts: names = ["evicted"]
      case .leads: names = ["etcd leader"]
      case .takesLease where step.role != .cloudControllerManager: names = Self.leaseTaken
      case .skipsServer: names = ["balancer notices"]
      case .servesAgain: names = ["API server back", "API back"]
      case .reportsNodeReady: names = ["node Ready"]
      case .restarts: names = ["restarted"]
      case .reportsReady where sample.allPods == nil: names = Self.podsReady
      default: return nil
      }
      at = step.at
      isAction = false
      machine =
        switch step.kind {
        case .marksNotReady, .reportsNodeReady: step.targets.only?.reference.key.name
        case .leads, .takesLease: step.host
        default: nil
        }
    }

    /// After each action, a kind of step is marked once for each machine.
    static func merge(_ actions: [Mark], _ steps: [Mark]) -> [Mark] {
      var marks: [Mark] = []
      for mark in (actions + steps).sorted(by: { $0.at < $1.at }) {
        if mark.names == podsReady,
          let last = marks.lastIndex(where: { $0.isAction || $0.names == podsReady }),
          !marks[last].isAction
        {
          marks.remove(at: last)
        }
        let sinceAction = marks.reversed().prefix { !$0.isAction }
        if mark.isAction || marks.isEmpty {
          marks.append(mark)
        } else if let last = sinceAction.first,
          [last.names, mark.names] == [leaseTaken, leaseTaken],
          mark.at - last.at < spread
        {
          // Self-repair needs both Leases.
          marks[marks.count - 1] = mark
        } else if let last = sinceAction.first, last.names == mark.names,
          mark.at - last.at < shortestWait
        {
          if last.machine != mark.machine { marks[marks.count - 1].machine = nil }
        } else if mark.at - marks[marks.count - 1].at >= shortestWait,
          !sinceAction.contains(where: { $0.fullName == mark.fullName })
        {
          marks.append(mark)
        }
      }
      return marks
    }
  }

  /// What the user has done in a story.
  package struct Actions: Sendable {
    package private(set) var marks: [Mark] = []
    private(set) var includeFault: Bool = false
    private(set) var faults: [Fault] = []

    /// The cluster has had no time to react to actions that are this close.
    static let together: Span = .milliseconds(100)

    package init(in timeline: Timeline, fromInput first: Int) {
      var moments: [(at: Tick, names: [[String]])] = []
      for action in timeline.actions where action.inputs.contains(where: { $0 >= first }) {
        includeFault =
          includeFault || action.inputs.contains { timeline.inputs[$0].input.isUpheaval }
        for case .fail(let fault) in action.inputs.map({ timeline.inputs[$0].input }) {
          faults.append(fault)
        }
        guard let names = action.names else { continue }
        let given = timeline.inputs[max(action.start, first)]
        if let last = moments.last, given.at - last.at < Self.together {
          moments[moments.count - 1].names.append(names)
        } else {
          moments.append((given.at, [names]))
        }
      }
      marks = moments.map { Mark(at: $0.at, action: Self.names(ofSimultaneous: $0.names)) }
    }

    private static func names(ofSimultaneous actions: [[String]]) -> [String] {
      if let names = actions.unique.only { return names }
      let mostListed = 2
      let lists = [actions.map { $0[0] }, actions.map { $0[min(1, $0.count - 1)] }].map(\.unique)
      return lists.filter { $0.count <= mostListed }.map { $0.joined(separator: ", ") }
        + [counted(actions.count, "action")]
    }
  }
}

extension Input {
  var isUpheaval: Bool {
    switch self {
    case .fail, .kill, .etcdRestore, .etcdForceNewCluster, .removeMachine: true
    default: false
    }
  }
}

extension UserAction {
  /// From the longest form to the shortest. Nil for what a real client has sent.
  fileprivate var names: [String]? {
    switch main {
    // One line can stop a process on every master.
    case .fail(let fault) where inputs.count > 1 && fault.target.kind == .process:
      Array(fault.names.suffix(2))
    case .fail(let fault): fault.names
    case .kill where inputs.count > 1: ["restart"]
    case .heal(let target): ["repair " + target.place, "repair"]
    case .healAll: ["repair"]
    case .kill(_, let process): ["kill " + process, "kill"]
    case .etcdRestore: ["restore"]
    case .etcdJoin, .etcdForceNewCluster: ["restart etcd", "restart"]
    case .addMachine: ["add a node", "add"]
    case .removeMachine(let name): ["remove " + name, "remove"]
    case .load: ["load"]
    case .role(_, let isTaken): [isTaken ? "take over" : "hand back"]
    case .ssh, .terminal: shellLine.map { Self.names(ofLine: $0, on: host) }
    case .deliver, .hold, .drop: ["message"]
    case .request, .etcdRequest: command?.names
    case .hangUp, .files, .etcdOpen, .etcdClose: nil
    }
  }

  /// `stop etcd on etcd-1` for `systemctl stop etcd`, and `mv etcd.yaml` for a line with a file.
  private static func names(ofLine line: String, on host: String?) -> [String] {
    let preparations: Set<String> = ["cd", "export", "sleep", "cat", "echo", "printf"]
    let calls = ShellWords.split(line).split { ["&&", "||", "|", ";"].contains($0) }
      .map { $0.drop { $0 == "sudo" || $0.contains("=") } }.filter { !$0.isEmpty }
    let call = calls.first { !preparations.contains($0[$0.startIndex]) } ?? calls.last
    guard let call, let program = call.first else { return ["command"] }
    let operands = call.dropFirst().filter { $0.first != "-" }
    let hasVerb = program.hasSuffix("ctl") || ["etcdutl", "kubeadm", "k"].contains(program)
    let file = operands.first { $0.first == "/" }?.split(separator: "/").last
    let names =
      hasVerb
      ? RecordedCommand([program] + operands).names
      : [file.map { "\(program) \($0)" }, program].compactMap(\.self)
    guard let host, host != NodeLogin.workstation else { return names }
    return ["\(names[0]) on \(host)"] + names
  }
}

extension RecordedCommand {
  /// `set image`, and `set`.
  fileprivate var names: [String] {
    func isPlain(_ word: String) -> Bool {
      let longestWord = 12
      return (1...longestWord).contains(word.count) && word.allSatisfy(\.isASCII)
        && word.first != "-"
    }
    guard !appliesGivenManifests else { return ["app applied", "apply"] }
    let arguments = words.dropFirst().prefix(2).map { String($0.prefix { $0 != "/" }) }
    let plain = Array(arguments.prefix(while: isPlain))
    guard let verb = plain.first else { return [words.first ?? "command"] }
    return [plain.joined(separator: " "), verb].unique
  }
}

extension Fault {
  fileprivate var names: [String] {
    let place = target.place
    let component = target.role?.shortName ?? "process"
    switch effect {
    case .powerOff: return [place + " off", "power cut", "off"]
    case .shutdown: return [place + " shut down", "shutdown"]
    case .cut where target.kind != .link: return [place + " cut off", "cut off"]
    case .stop, .terminate: return ["stop \(component) on \(place)", "stop " + component, "stop"]
    case .pause: return ["pause \(component) on \(place)", "pause " + component, "pause"]
    case .hold: return ["hold " + place, "hold"]
    case .crash, .oomKill: return ["crash"]
    case .probes: return ["probe fails"]
    case .cut, .delay, .loss, .flap, .removeManifest, .pressure, .removeNetwork,
      .expireCertificates, .slow, .full, .unsynced, .lost, .corruptLog, .corruptValue, .offset,
      .jump, .rate, .overload:
      return [wording.label]
    }
  }
}
