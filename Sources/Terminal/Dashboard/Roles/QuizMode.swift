import Basics
import Branching
import Engine
import Inspection
import Session
import TerminalCore

/// Asks who acts next, and shows the answer by letting that step happen.
struct QuizMode: Mode {
  static let name: String = "quiz"

  /// Nil while there is no quiz.
  var quiz: Quiz?
  private(set) var score: Score = Score()
  /// Goes on counting from one quiz to the next, because a class's votes are kept by these numbers.
  private var questionsAsked: Int = 0

  func isActive(in state: AppState) -> Bool { quiz != nil }

  mutating func toggle(in state: AppState) -> [ModeAction] {
    guard quiz == nil else { return end() }
    guard !state.isBooting else { return [.say(ClusterSession.bootingNotice)] }
    guard state.lesson?.isAsking != true, !state.session.isPlayingScene else {
      return [.say("Finish the scene's own question first", .warn)]
    }
    quiz = Quiz()
    score = Score()
    return (state.guidedPace == nil ? [.send(.toggleGuidedPace)] : []) + [.send(.pause)]
  }

  private mutating func end() -> [ModeAction] {
    quiz = nil
    return score.text.map { [.say("The quiz is over. You had \($0).")] } ?? []
  }

  func keys(in state: AppState) -> [ModeKey<Self>] {
    let isOn = state.context == .main
    let question = quiz?.question
    let isOpen = isOn && question?.isRevealed == false
    let goOn: (inout Self, Key) -> [ModeAction] = { mode, _ in mode.goOn() }
    let isUnanswered = isOpen && question?.choice == nil
    let enterHint = ModeHint(isOpen ? "Answer" : "Next question", priority: 12)
    let choosing = ModeKey<Self>.choosing(
      among: Quiz.letters.count, from: question?.choice, if: isOpen, hasHint: false
    ) { $0.choose($1) }
    return choosing + [
      ModeKey(
        .reserved(Quiz.letters.map(Key.char)), "Choose an answer", if: isOn && question != nil,
        hint: isOpen ? ModeHint("Choose", priority: 12, label: "a-d") : nil
      ) { mode, key in
        guard isOpen else { return [.say("Press Enter for the next question")] }
        return mode.choose(Quiz.letters.map(Key.char).firstIndex(of: key) ?? 0)
      },
      ModeKey(
        .intent(.open), "", if: isUnanswered, hint: enterHint, .say(ModeKey<Self>.adviceToChoose)),
      ModeKey(
        .intent(.open), "Answer, or go on", if: isOn && !isUnanswered, hint: enterHint,
        perform: goOn),
      ModeKey(
        .intent(.nextMoment), "Show the answer", if: state.context != .menu,
        hint: isOpen ? ModeHint("Show the answer", priority: 10) : nil, perform: goOn),
      ModeKey(
        .intent(.quiz), "End the quiz", if: isOn, hint: ModeHint("End the quiz", priority: 11)
      ) {
        mode, _ in mode.end()
      },
      ModeKey(.intent(.back), "", if: isOn && !state.commandLog.isVisible) { mode, _ in mode.end()
      },
    ]
  }

  mutating func handle(_ key: Key, in state: AppState) -> [ModeAction]? {
    guard case .click(let point)? = state.keys.intent(key, in: state.context) else {
      return lookUp(key, in: state)
    }
    guard state.overlays.isEmpty, quiz?.question?.isRevealed == false else { return nil }
    return state.geometry.choices.first { $0.key.contains(point) }.map { choose($0.value) }
  }

  func hint(for intent: Intent, in state: AppState) -> ModeHint.Change {
    [.nextMoment, .quiz, .guidedPace, .open, .slowMotion].contains(intent) ? .drop : .keep
  }

  private mutating func choose(_ option: Int) -> [ModeAction] {
    quiz?.question?.choice = option
    return []
  }

  /// Shows the answer, and then asks again.
  mutating func goOn() -> [ModeAction] {
    guard let question = quiz?.question else { return [.send(.pause)] }
    guard !question.isRevealed else {
      quiz = Quiz()
      return []
    }
    quiz?.question?.isRevealed = true
    score.count(question.choice.map { $0 == question.answer })
    return [.hideCommandLog] + (question.step == nil ? [] : [.send(.nextStep)])
  }

  // MARK: Asking

  /// Asks as soon as the next step is known, and withdraws a question that events have overtaken.
  mutating func follow(_ state: AppState) -> [ModeAction] {
    guard let current = quiz, state.seek == nil else { return [] }
    let moment = Quiz.Moment(state.timeline)
    if let question = current.question {
      let isRewound =
        moment.branch != question.moment.branch || moment.events < question.moment.events
      let isOvertaken = question.isRevealed ? isRewound : moment != question.moment
      guard isOvertaken || state.isRunning else { return [] }
      quiz?.question = nil
    }
    guard !state.isRunning, !state.session.isLookingAhead else { return [] }
    switch state.session.outlook {
    // Neither the user nor the application's users are components, so time passes until one acts.
    case .step(let entry, _) where [.user, .opening, .callers, .cluster].contains(entry.step.actor):
      return [.send(.nextStep)]
    case .step(let entry, _): return ask(about: entry.step, in: state)
    case .quiet: return ask(about: nil, in: state)
    case .repeats:
      quiz = nil
      return [.say("The quiz is over: the same steps repeat until you act", .info)]
    case .upTo(let program):
      quiz = nil
      return [
        .say("There is no quiz while \(program.name) leads: its steps cannot be foreseen", .warn)
      ]
    case .unknown, .looking, .sceneEnds: return []
    }
  }

  private mutating func ask(about step: Step?, in state: AppState) -> [ModeAction] {
    let last = state.guidedPace?.step?.id ?? TraceID(.max)
    // The next step may have begun already.
    let shown = Story.recentNews(in: state.timeline).map(\.step).filter {
      $0.id <= last && !(step?.continues($0) ?? false)
    }
    let chain = shown.lastIndex { $0.actor == .user }.map {
      shown[$0...].filter { $0.actor != .callers }
    }
    questionsAsked += 1
    let question = Quiz.Question(
      number: questionsAsked, step: step, chain: chain ?? [], at: Quiz.Moment(state.timeline))
    quiz = Quiz(question: question)
    return state.notice?.role == .warn ? [] : [.clearNotice]
  }
}
