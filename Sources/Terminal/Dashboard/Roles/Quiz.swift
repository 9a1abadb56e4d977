import Basics
import Branching
import Engine
import Inspection
import Story
import TerminalCore

/// "Who acts next?" NEXT is hidden, the user chooses a component, and Enter shows the answer.
package struct Quiz: Sendable {
  /// A moment of one timeline.
  struct Moment: Sendable, Equatable {
    let branch: BranchID
    let inputs: Int
    let events: UInt64
  }

  package struct Question: Sendable {
    /// Counts the questions.
    package let number: Int
    /// Nil stands for nobody.
    let options: [Actor?]
    /// Nil if nobody acts.
    let step: Step?
    /// The steps since the user's last action, which is the first.
    let chain: [Step]
    let moment: Moment
    var choice: Int?
    package internal(set) var isRevealed: Bool = false
  }

  package static let text: String = "Who acts next?"
  static let letters: [Unicode.Scalar] = ["a", "b", "c", "d"]

  /// Nil while the copy looks ahead, or time runs.
  package internal(set) var question: Question?
}

extension Quiz.Question {
  /// The wrong options come from these, and all options are shown in this order.
  private static let usualActors: [Actor?] = [
    Actor(.loadBalancer), Actor(.etcd), Actor(controller: "deployment-controller"),
    Actor(controller: "replicaset-controller"), Actor(controller: "node-lifecycle-controller"),
    Actor(controller: "taint-eviction-controller"), Actor(.scheduler), Actor(.kubelet),
    Actor(controller: "endpointslice-controller"), nil,
  ]

  init(number: Int, step: Step?, chain: [Step], at moment: Quiz.Moment) {
    var others = Self.usualActors.filter { $0?.name != step?.actor.name }
    var options = [step?.actor]
    var chance = PRNG(seed: moment.events &+ UInt64(chain.count))
    while options.count < Quiz.letters.count {
      options.append(others.remove(at: Int(chance.below(UInt64(others.count)))))
    }
    // An unusual actor has no place of its own, so it gets one by chance.
    let unusualPlace = Int(chance.below(UInt64(Self.usualActors.count)))
    func place(_ actor: Actor?) -> Int {
      Self.usualActors.firstIndex { $0?.name == actor?.name } ?? unusualPlace
    }
    self.init(
      number: number, options: options.sorted { place($0) < place($1) }, step: step, chain: chain,
      moment: moment)
  }

  var answer: Int { options.firstIndex { $0?.name == step?.actor.name } ?? 0 }

  /// `a) scheduler`
  package func labels(isShort: Bool = false) -> [String] {
    zip(Quiz.letters, options).map { letter, actor in
      let title = actor.map { isShort ? $0.name : String($0.subject.trimmingPrefix("The ")) }
      return "\(letter)) \(title ?? "nobody")"
    }
  }
}

extension Quiz.Moment {
  init(_ timeline: Timeline) {
    self.init(branch: timeline.branchID, inputs: timeline.seen, events: timeline.world.events)
  }
}

extension Quiz.Question {
  /// When each of the usual actors does act.
  private static let duties: KeyValuePairs<Actor, String> = [
    Actor(.loadBalancer): "an API server fails its health checks, or passes them again",
    Actor(.etcd): "its members lose their leader, or find one",
    Actor(controller: "deployment-controller"):
      "a Deployment or one of its ReplicaSets has changed",
    Actor(controller: "replicaset-controller"): "a ReplicaSet has too few pods, or too many",
    Actor(controller: "node-lifecycle-controller"): "a node has been silent for too long",
    Actor(controller: "taint-eviction-controller"): "a node has a taint that evicts its pods",
    Actor(.scheduler): "a pod has no node", Actor(.kubelet): "a pod of its own node has changed",
    Actor(controller: "endpointslice-controller"):
      "a Service's pod becomes ready, or stops being so",
  ]

  /// Why the user's choice is wrong; nil if it is not.
  var objection: String? {
    guard let choice, choice != answer else { return nil }
    guard let actor = options[choice] else {
      return "The cluster does not have all that was asked for yet."
    }
    return Self.duties.first { $0.key.name == actor.name }.map {
      "\(actor.subject) acts when \($0.value)."
    }
  }
}
