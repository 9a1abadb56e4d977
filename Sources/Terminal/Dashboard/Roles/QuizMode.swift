import Basics
import Engine
import Inspection
import Screens
import SessionInterface
import Story
import StoryPlayback
import TerminalCore

/// Asks who acts next, and shows the answer by letting that step happen.
struct QuizMode: Mode {
  static let name: String = "quiz"

  /// Nil while there is no quiz.
  var quiz: Quiz?
  private(set) var score: Score = Score()
  /// Goes on counting from one quiz to the next, because a class's votes are kept by these numbers.
  private var questionsAsked: Int = 0

  func isActive(in context: LayerContext) -> Bool { quiz != nil }

  mutating func toggle(in context: LayerContext) -> [LayerAction] {
    guard quiz == nil else { return end() }
    guard !context.status.opening.isBooting else { return [.sayBooting] }
    guard context.lesson?.isAsking != true, !context.status.activity.isPlayingScene else {
      return [.say("Finish the scene's own question first", .warn)]
    }
    quiz = Quiz()
    score = Score()
    return (context.status.story.guided == nil ? [.send(.toggleGuidedPace)] : []) + [
      .send(.pause)
    ]
  }

  private mutating func end() -> [LayerAction] {
    quiz = nil
    return score.text.map { [.say("The quiz is over. You had \($0).")] } ?? []
  }

  func keys(in context: LayerContext) -> [LayerKey<Self>] {
    let isOn = context.keyContext == .main
    let question = quiz?.question
    let isOpen = isOn && question?.isRevealed == false
    let goOn: (inout Self, Key) -> [LayerAction] = { mode, _ in mode.goOn() }
    let isUnanswered = isOpen && question?.choice == nil
    let enterHint = ModeHint(isOpen ? "Answer" : "Next question", priority: 12)
    let choosing = LayerKey<Self>.choosing(
      among: Quiz.letters.count, from: question?.choice, if: isOpen, hasHint: false
    ) { $0.choose($1) }
    return choosing + [
      LayerKey(
        .reserved(Quiz.letters.map(Key.char)), "Choose an answer", if: isOn && question != nil,
        hint: isOpen ? ModeHint("Choose", priority: 12, label: "a-d") : nil
      ) { mode, key in
        guard isOpen else { return [.say("Press Enter for the next question")] }
        return mode.choose(Quiz.letters.map(Key.char).firstIndex(of: key) ?? 0)
      },
      LayerKey(
        .intent(.open), "", if: isUnanswered, hint: enterHint, .say(LayerKey<Self>.adviceToChoose)),
      LayerKey(
        .intent(.open), "Answer, or go on", if: isOn && !isUnanswered, hint: enterHint,
        perform: goOn),
      LayerKey(
        .intent(.nextMoment), "Show the answer",
        hint: isOpen ? ModeHint("Show the answer", priority: 10) : nil, perform: goOn),
      LayerKey(
        .intent(.quiz), "End the quiz", if: isOn, hint: ModeHint("End the quiz", priority: 11)
      ) {
        mode, _ in mode.end()
      },
      LayerKey(.intent(.back), "", if: isOn && !context.commandLog.isVisible) { mode, _ in
        mode.end()
      },
    ]
  }

  mutating func handle(_ key: Key, in context: LayerContext) -> [LayerAction]? {
    guard case .click(let point)? = context.keys.intent(key, in: context.keyContext) else {
      return lookUp(key, in: context)
    }
    guard context.overlays.isEmpty, quiz?.question?.isRevealed == false else { return nil }
    return context.geometry.choices.first { $0.key.contains(point) }.map { choose($0.value) }
  }

  func hint(for intent: Intent, in context: LayerContext) -> ModeHint.Change {
    [.nextMoment, .quiz, .guidedPace, .open, .slowMotion].contains(intent) ? .drop : .keep
  }

  private mutating func choose(_ option: Int) -> [LayerAction] {
    quiz?.question?.choice = option
    return []
  }

  /// Shows the answer, and then asks again.
  mutating func goOn() -> [LayerAction] {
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
  mutating func follow(_ context: LayerContext) -> [LayerAction] {
    guard let current = quiz, !context.status.clock.isSeeking else { return [] }
    let moment = Quiz.Moment(context.timeline)
    if let question = current.question {
      let isRewound =
        moment.branch != question.moment.branch || moment.events < question.moment.events
      let isOvertaken = question.isRevealed ? isRewound : moment != question.moment
      guard isOvertaken || context.status.clock.isRunning else { return [] }
      quiz?.question = nil
    }
    guard !context.status.clock.isRunning, !context.status.story.forecast.isLooking else {
      return []
    }
    switch context.status.story.forecast.nextStep {
    // The user is no component, so time passes until one acts.
    case .step(let entry, _) where [.user, .opening].contains(entry.step.actor):
      return [.send(.nextStep)]
    case .step(let entry, _): return ask(about: entry.step, in: context)
    case .quiet: return ask(about: nil, in: context)
    case .repeats:
      quiz = nil
      return [.say("The quiz is over: the same steps keep repeating", .info)]
    case .upTo(let program):
      quiz = nil
      return [
        .say("There is no quiz while \(program.name) leads: its steps cannot be foreseen", .warn)
      ]
    case .unknown, .looking, .sceneEnds: return []
    }
  }

  private mutating func ask(about step: Step?, in context: LayerContext) -> [LayerAction] {
    let last = context.status.story.guided?.step?.id ?? TraceID(.max)
    // The next step may have begun already.
    let shown = Storyteller.recentNews(in: context.timeline).map(\.step).filter {
      $0.id <= last && !(step?.continues($0) ?? false)
    }
    let chain = shown.lastIndex { $0.actor == .user }.map {
      Array(shown[$0...])
    }
    questionsAsked += 1
    let question = Quiz.Question(
      number: questionsAsked, step: step, chain: chain ?? [], at: Quiz.Moment(context.timeline))
    quiz = Quiz(question: question)
    return context.hasWarning ? [] : [.clearNotice]
  }
}
