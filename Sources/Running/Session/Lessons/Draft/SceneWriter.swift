import Basics
import Engine
import Inspection
import KubeAPI
import Lessons
import Story

/// Writes the scenes of an act from its run. A long wait ends a scene.
struct SceneWriter {
  /// Nil if no questions are wanted.
  private var questions: DraftQuestions?
  /// What was left of the last act's wait. It passes before the next act opens.
  private var leftover: TimeSpan = .zero
  private var lastStage: DraftStage?
  private var hasAsked: Bool = false
  private var openingStates: Set<String> = []
  private var titles: Set<String> = []

  private static let longWait: TimeSpan = .seconds(20)
  /// How long a scene goes on after its last step, and into a wait if it has none.
  private static let afterStep: TimeSpan = .seconds(2)
  private static let intoWait: TimeSpan = .seconds(10)
  private static let mostScenesOfAct: Int = 4

  /// - Parameter planted: a world that may have a planted bug.
  init(asksQuestions: Bool, planted: World) {
    questions =
      asksQuestions ? DraftQuestions(isMistaken: planted.isPlanted(.draftAnswersWrongly)) : nil
  }

  mutating func scenes(of act: Demonstration.Act, played: PlayedAct) -> [DraftScene] {
    let start = played.start
    let chain = SceneChain(in: played.end, after: start)
    let actions = chain.steps.filter { $0.actor == .user }
    var stage = DraftStage(
      actions: actions, reactions: chain.reactions, start: start, end: played.end, after: lastStage)
    // What changes nothing is seen against what came before it.
    if act.isAttempt || chain.steps.isEmpty, let lastStage { stage = lastStage.withoutUndrawn }
    let consequences = chain.consequences.filter { $0.actor == .user || stage.isAbout($0) }
    let finalWait = DraftStep.written(act.finalWait)
    let waitBegins = played.end.now - finalWait
    var scenes: [DraftScene] = []
    var firstSteps: [TimeSpan] = []
    var before = start
    var passed = TimeSpan.zero
    for end in Self.ends(of: consequences, from: waitBegins, within: finalWait) {
      let after = played.world(at: waitBegins + end)
      let own = consequences.filter {
        $0.at >= before.now && ($0.at < after.now || end == finalWait)
      }
      let isSequel = !scenes.isEmpty
      stage.showsOutput = !isSequel && act.run.contains { $0.showingOutput != nil }
      let text = SceneText(stage: stage, before: before, after: after)
      var scene = isSequel ? sequel(until: own.first) : opening(of: act, text)
      scene.run += DraftStep.waits(for: end - passed)
      let situation = DraftQuestions.Situation(
        stage: stage, start: before, end: after, wait: end - passed, isSequel: isSequel,
        actions: actions,
        reactions: own.filter { $0.actor != .user && !$0.actor.isCommand })
      if isSequel || !act.isAttempt { scene.question = questions?.question(about: situation) }
      // In a handout, the state of things would answer the questions above it.
      if !hasAsked, let state = text.openingState, openingStates.insert(state).inserted {
        scene.narration = state + " " + scene.narration
      }
      hasAsked = hasAsked || scene.question != nil
      scene.subject = DraftScene.Subject(
        stage: stage, isSequel: isSequel,
        failsSilently: act.isAttempt && actions.isEmpty && !isSequel)
      scene.stage = stage.items(for: scene.title + ". " + scene.narration)
      if isSequel, scene.question?.isAboutWait == true { scenes[scenes.count - 1].hideCountdowns() }
      scenes.append(scene)
      firstSteps.append((own.first?.at ?? before.now) - waitBegins)
      before = after
      passed = end
    }
    for look in act.looks {
      let index = firstSteps.lastIndex { $0 <= look.delay } ?? 0
      scenes[index].looks.removeAll { $0.text == look.step.text && $0.text.hasPrefix("{kubectl:") }
      scenes[index].looks.append(look.step)
    }
    let titles = scenes.map { $0.title.lowercased() }.joined(separator: "\n")
    if let actor = scenes[0].question?.actor, titles.contains(actor.lowercased()) {
      scenes[0].question = nil
    }
    leftover = finalWait - passed
    lastStage = stage
    return scenes
  }

  private func opening(of act: Demonstration.Act, _ text: SceneText) -> DraftScene {
    let setup = DraftStep.waits(for: leftover) + act.setup
    var scene = DraftScene(title: act.title, setup: setup, run: act.run)
    if !text.stage.undrawn.isEmpty { scene.run = act.run.map { $0.showingOutput ?? $0 } }
    scene.narration = text.introduction(to: act.intentions)
    for omission in act.omissions {
      scene.narration += " \(omission.rawValue.capitalisingFirst) is left out here."
    }
    return scene
  }

  private mutating func sequel(until step: Step?) -> DraftScene {
    let wait = step.map { "Waiting for " + $0.actor.inSentence } ?? "Waiting"
    let title = titles.insert(wait).inserted ? wait : wait + " again"
    var scene = DraftScene(title: title, setup: [], run: [])
    scene.narration = "Nobody does anything, and time passes."
    return scene
  }

  /// How far into the act's final wait each scene ends.
  private static func ends(of steps: [Step], from begin: Tick, within wait: TimeSpan) -> [TimeSpan]
  {
    func end(after step: Step?) -> TimeSpan {
      guard let step else { return min(intoWait, wait) }
      // It takes a while to see that a trouble stays.
      let rest = step.isTrouble ? intoWait : afterStep
      return min(.seconds((step.at - begin).wholeSeconds + 1) + rest, wait)
    }
    var ends: [TimeSpan] = []
    var last: Step?
    for step in steps where step.at >= begin {
      if step.at - (last?.at ?? begin) >= longWait { ends.append(end(after: last)) }
      last = step
      // What goes on and on, as a crash loop does, has been shown by now.
      if ends.count == mostScenesOfAct { return ends }
    }
    return ends + [end(after: last)]
  }

}

extension DraftStage {
  func isAbout(_ step: Step) -> Bool {
    guard !isAboutControlPlane else { return true }
    let names = (workloads + undrawn).map(\.key.name)
    let isAboutMachine = step.parts.allSatisfy {
      $0.targets.allSatisfy { $0.reference.kind == .node }
    }
    // A CronJob's Jobs have its name, and more.
    let cronJobs = undrawn.filter { $0.kind == .cronJob }.map(\.key.name)
    return isAboutMachine || names.contains(where: step.isAbout)
      || step.workloads.contains { name in cronJobs.contains(where: name.hasPrefix) }
  }
}
