import Basics
import Branching
import Engine
import KubeAPI
import Kubectl
import Scenarios

/// A generated story, and then something that teachers do and that is hard to repeat.
struct TeachersSession {
  private enum Sequel: CaseIterable {
    case refusal, twoAtOnePause, outage, hereDocument, lostWorker
  }

  private(set) var timeline: Timeline
  private let begin: Tick
  /// The arguments of the commands that have failed.
  private var failed: [[String]] = []

  private static let pause: Span = .seconds(35)
  private static let refusedLines: [String] = [
    "scale deployment absent --replicas=2", "run Bad_Name --image=nginx",
    "create namespace default",
    "delete node worker-1 --as=guest", "get pod absent",
  ]

  init(_ story: GeneratedStory, seed: UInt64?) {
    timeline = story.timeline
    begin = story.begin
    wait()
    if let seed {
      var chance = PRNG(seed: seed)
      // The seed's remainder by five has chosen the cluster.
      add(Sequel.allCases[Int((seed / 5 &+ seed) % UInt64(Sequel.allCases.count))], &chance)
    }
    wait()
  }

  private mutating func add(_ sequel: Sequel, _ chance: inout PRNG) {
    let scale = "scale replicaset cart --replicas=\(3 + chance.index(below: 3))"
    let worker = Fault(.host("worker-\(1 + chance.index(below: 3))"))
    switch sequel {
    case .refusal: enter(Self.refusedLines[chance.index(below: Self.refusedLines.count)])
    case .twoAtOnePause:
      enter(scale)
      _ = try? timeline.apply(.fail(worker))
    case .outage:
      for master in timeline.world.spec.masters.suffix(2) {
        _ = try? timeline.apply(.fail(Fault(.host(master.name))))
      }
      wait()
      enter(scale)
      _ = try? timeline.apply(.healAll)
    case .hereDocument:
      let line =
        "kubectl apply -f - <<EOF\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: typed}\nEOF"
      _ = try? timeline.apply(
        .ssh(NodeLogin(host: NodeLogin.workstation, terminal: 1, command: line)))
    case .lostWorker:
      _ = try? timeline.apply(.fail(worker))
      wait()
    }
  }

  private mutating func wait() { timeline.advance(to: timeline.now + Self.pause) }

  private mutating func enter(_ line: String) {
    var invocation = KubectlInvocation(line: line)
    timeline.command = RecordedCommand(invocation)
    timeline.run(&invocation, for: .minutes(3))
    timeline.command = nil
    if invocation.exitCode != 0 { failed.append(invocation.arguments) }
  }

  /// The commands and faults that a lesson's steps lack, or have in another order.
  func missingActions(in steps: [JSONValue]) -> [String] {
    var rest = steps[...]
    var missing: [String] = []
    var last: RecordedCommand?
    for recorded in timeline.inputs where recorded.at > begin {
      if let last, recorded.command === last { continue }
      last = recorded.command
      if let index = rest.firstIndex(where: { repeats(recorded, $0) }) {
        rest = rest[(index + 1)...]
      } else {
        missing.append("the lesson lacks: " + (recorded.command?.line ?? recorded.input.summary))
      }
    }
    return missing
  }

  /// The lesson's objects have their own.
  private static func withoutUIDs(_ word: String) -> String {
    word.replacing(/[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}/, with: "")
  }

  private func repeats(_ recorded: Timeline.Recorded, _ step: JSONValue) -> Bool {
    switch recorded.input {
    case .fail(let fault): return ShellWords.split(step.string("fault")) == fault.words
    case .healAll: return step.string("heal") == "all"
    case .ssh(let login): return step.string("run") == login.command
    default:
      let typed = Array(recorded.command?.words.dropFirst() ?? [])
      guard typed.first != "apply" else { return step["apply"] != nil || step["request"] != nil }
      let expectsFailure = step["exitCode"] == .integer(1)
      return ShellWords.split(step.string("kubectl")).map(Self.withoutUIDs).starts(
        with: typed.map(Self.withoutUIDs))
        && (expectsFailure || !failed.contains(typed))
    }
  }
}
