import Basics
import Engine
import Inspection
import KubeAPI
import Manifests
import Scenarios
import Story

/// Answers a drafted question from its words, as a student with a stopwatch would. It uses neither the
/// draft's code nor the lesson's measures.
struct QuestionTrial {
  private let question: String
  private let start: World
  private let end: World
  /// The one whose requests the scene counts.
  private let service: String

  init(_ question: String, run: [YAMLTree], from start: World) throws {
    self.question = question
    self.start = start
    service = run.compactMap { $0.json["that"]?["value"]?["traffic"]?.stringValue }.first ?? ""
    var trees = Array(run.prefix { $0["check"] == nil })
    let named = question.prefixMatch(of: /(\d.*) (?:later|after the last action),/)
    while named != nil, trees.last?["wait"] != nil { trees.removeLast() }
    for index in trees.indices { trees[index].fields.removeAll { $0.key == "show" } }
    let steps = try ScenarioSyntax(file: "story.yaml").steps(trees)
    var runner = ScenarioRunner(Scenario(name: "", cluster: start.spec, steps: steps), world: start)
    try runner.run()
    var world = runner.world
    if let named { world.advance(to: world.now + .seconds(Self.seconds(in: named.1).reduce(0, +))) }
    end = world
  }

  /// Each time that the text names. In `15 to 90 seconds`, both have the same unit.
  private static func seconds(in text: Substring) -> [Int] {
    let words = text.split(separator: " ")
    return words.indices.compactMap { index in
      let unit = words[index...].first { $0.hasPrefix("second") || $0.hasPrefix("minute") }
      return Int(words[index]).map { unit?.hasPrefix("minute") == true ? $0 * 60 : $0 }
    }
  }

  /// False for every option of a question that it cannot read.
  func isTrue(_ option: String) -> Bool {
    if question.hasSuffix("how many requests succeed?") { return option == servedShare }
    if let match = question.firstMatch(of: /pods of (\S+) are ready\?/) {
      let ready = pods(of: match.1).count {
        $0.isReady && $0.metadata.deletionTimestamp == nil
      }
      return ready == Int(option.prefix(while: \.isNumber)) ?? 0
    }
    if let match = question.firstMatch(of: /pods of (\S+) are on (\S+)\?/) {
      return pods(of: match.1).contains { $0.spec.nodeName == match.2 } == (option != "None")
    }
    if let match = question.firstMatch(of: /acts first for (\S+)\?/) {
      // What comes in the very instant of a fault, such as a container's exit, is the fault itself.
      let later = reactions.filter { $0.at > start.now }
      return later.first { $0.workloads.contains(String(match.1)) }?.actor.subject == option
    }
    if let match = question.firstMatch(of: /does it take until (.*)\?/) {
      let step = reactions.first { $0.presentForms.contains(String(match.1)) }
      let limits = ([0] + Self.seconds(in: option[...])).suffix(2)
      guard let step, let least = limits.first, let most = limits.last else { return false }
      return (least..<most).contains((step.at - start.now).wholeSeconds)
    }
    if question.hasSuffix("pods are there in all?") {
      return option == ["Fewer", "As many as now", "More"][growth(of: .pod).signum() + 1]
    }
    guard question.hasSuffix("a deleted pod's claim?") else { return false }
    return (growth(of: .persistentVolumeClaim) >= 0) == (option == "It stays")
  }

  private var servedShare: String {
    let requests = 100
    let key = ObjectKey(namespace: "default", name: service)
    switch end.traffic(to: [key], requests: requests).first?.succeeded ?? 0 {
    case requests: return "All of them"
    case 0: return "None"
    default: return "Only some"
    }
  }

  private func pods(of workload: Substring) -> [Pod] {
    end.objects(.pod).compactMap(\.pod).filter { pod in
      pod.metadata.ownerReferences.contains { $0.name.prefix { $0 != "-" } == workload }
    }
  }

  private func growth(of kind: ResourceKind) -> Int {
    end.objects(kind).count - start.objects(kind).count
  }

  private var reactions: [Step] {
    var story = Storyteller(after: TraceID(start.trace.total))
    return (story.read(end, inputs: []) + story.finish()).map(\.step)
      .filter { $0.actor != .user && !$0.actor.isCommand }
  }
}
