import Basics
import Branching
import Engine
import Inspection
import Session
import TerminalCore

/// "Who acts next?" NEXT is hidden, the user chooses a component, and `N` shows the answer.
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

extension AppState {
  /// Whether the screen must keep the next step to itself.
  var isQuizzing: Bool { quiz != nil }

  private var moment: Quiz.Moment {
    Quiz.Moment(branch: timeline.branchID, inputs: timeline.seen, events: timeline.world.events)
  }

  mutating func toggleQuiz() {
    guard quiz == nil else { return quiz = nil }
    guard !isBooting else { return sayBooting() }
    guard lesson?.isAsking != true, !session.isPlayingScene else {
      return say("Finish the scene's own question first", .warn)
    }
    quiz = Quiz()
    if guidedPace == nil { run([.toggleGuidedPace]) }
    run([.pause])
    notice = nil
  }

  /// Asks as soon as the next step is known, and withdraws a question that events have overtaken.
  mutating func followQuiz() {
    guard let current = quiz, seek == nil else { return }
    if let question = current.question {
      let isRewound =
        moment.branch != question.moment.branch || moment.events < question.moment.events
      let isOvertaken = question.isRevealed ? isRewound : moment != question.moment
      guard isOvertaken || isRunning else { return }
      quiz?.question = nil
    }
    guard !isRunning else { return }
    switch session.outlook {
    // Neither the user nor the application's users are components.
    case .step(let entry, _) where [.user, .setup, .callers].contains(entry.step.actor):
      run([.nextStep])
    case .step(let entry, _): ask(about: entry.step)
    case .quiet: ask(about: nil)
    case .upTo(let program):
      quiz = nil
      say("There is no quiz while \(program.name) leads: its steps cannot be foreseen", .warn)
    case .unknown, .looking, .sceneEnds: break
    }
  }

  private mutating func ask(about step: Step?) {
    var story = Story(before: timeline)
    let limit = guidedPace?.firstUnshown ?? TraceID(.max)
    let shown = story.catchUp(with: timeline).filter { !$0.isRepeat && $0.step.id < limit }.map(
      \.step)
    let chain =
      shown.lastIndex { $0.actor == .user }.map { shown[$0...].filter { $0.actor != .callers } }
      ?? []
    questionsAsked += 1
    quiz = Quiz(
      question: Quiz.Question(number: questionsAsked, step: step, chain: chain, at: moment))
    notice = nil
    if questionsAsked == 1, let text = ReservedKeys.quiz.notice(about: keys) { say(text, .warn) }
  }

  /// `N` shows the answer, and then asks again.
  mutating func continueQuiz() {
    guard let question = quiz?.question else { return send(.pause) }
    guard !question.isRevealed else { return quiz = Quiz() }
    quiz?.question?.isRevealed = true
    commandLog.isVisible = false
    if question.step != nil { send(.nextStep) }
  }

  /// Returns false for a key that the question leaves to the dashboard.
  mutating func takeQuizKey(_ key: Key) -> Bool {
    guard context == .main, let question = quiz?.question, case .character(let letter, []) = key,
      let option = Quiz.letters.firstIndex(of: letter)
    else { return false }
    if question.isRevealed {
      say("Press N for the next question")
    } else {
      quiz?.question?.choice = option
    }
    return true
  }
}
