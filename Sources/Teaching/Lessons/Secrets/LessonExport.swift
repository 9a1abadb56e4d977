import Basics
import Engine
import KubeAPI
import Manifests

/// A lesson as a handout or a page plays it: with stand-ins for the values of its Secrets, so that no
/// output can have a real one. A built-in lesson's values are made up, and some are what it teaches.
package struct LessonExport: Sendable {
  /// What a run of a lesson has given to Secrets, and which of its scenes have passed.
  private struct Survey {
    var secrets: SecretValues = SecretValues()
    var verdicts: [Bool] = []

    init(_ lesson: Lesson) {
      secrets.add(lesson.allSteps.flatMap { GivenSecrets($0).values })
      var loader = SceneLoader(lesson)
      for (index, scene) in lesson.scenes.enumerated() {
        guard let base = loader.base(of: index) else { return }
        var world = base.world
        var state = base.state
        for steps in [scene.setup, scene.solution + scene.steps] {
          var run = ScriptRun(steps, state: state, at: world.now)
          play(&run, on: &world)
          state = run.state
          verdicts.append(run.passed)
          loader.keepModel(run, world: world, of: index)
        }
      }
    }

    /// It looks after each command, because the next one may delete a Secret.
    private mutating func play(_ run: inout ScriptRun, on world: inout World) {
      while !run.isFinished {
        let acts = run.isAboutToAct
        run.step(on: &world)
        if acts || run.isFinished { secrets.collect(from: world) }
      }
    }
  }

  package private(set) var lesson: Lesson
  /// For the values that have got no stand-in.
  package private(set) var mask: SecretMask = SecretMask()
  /// Each names something that may not be hidden.
  package private(set) var warnings: [String] = []
  private(set) var hasStandIns: Bool = false

  package init(_ original: Lesson) {
    lesson = original
    guard !original.isBuiltIn else { return }
    let real = Survey(original)
    warnOfUnknownValues(stored: real.secrets.names)
    guard !real.secrets.all.isEmpty else { return }
    hasStandIns = true
    let standIns = SecretMask(standingInFor: real.secrets)
    let reworded = original.mappingTexts(standIns.hiding)
    lesson = reworded.mappingSteps { LessonStep(tree: $0.tree(with: standIns), syntax: $0.syntax) }
    warnOfOrdinaryWords(among: real.secrets)

    var remaining = real.secrets
    var reason = "the lesson fails with stand-ins"
    let trial = Survey(lesson)
    if trial.verdicts == real.verdicts {
      let parts = Set(trial.secrets.all.flatMap(\.parts))
      remaining = remaining.filter { $0.parts.contains(where: parts.contains) }
      reason = "it comes from a file, or is computed"
      cover(remaining, in: lesson, showing: \.tree)
    } else {
      cover(remaining, in: reworded) { $0.tree(with: standIns) }
    }
    warnings +=
      remaining.all.map {
        "\($0.name) is masked only where it appears as it is or in base64, because \(reason)"
      }.unique
  }

  private mutating func cover(
    _ secrets: SecretValues, in played: Lesson, showing shown: (LessonStep) -> YAMLTree
  ) {
    let mask = SecretMask(covering: secrets)
    self.mask = mask
    lesson = played.mappingSteps { step in
      var covered = step
      covered.cover = LessonStep.Cover(tree: shown(step), mask: mask)
      return covered
    }
  }

  private mutating func warnOfUnknownValues(stored names: Set<String>) {
    for step in lesson.allSteps {
      let commands = GivenSecrets(step).indirectCommands
      let mayFail = step.tree["exitCode"] != nil
      guard commands.contains(where: { mayFail || names.isDisjoint(with: $0) }) else { continue }
      warnings.append(
        "the step at line \(step.tree.place.line) takes a Secret's values from a file or a variable, "
          + "and may not store them, so they may not be hidden")
    }
  }

  private mutating func warnOfOrdinaryWords(among secrets: SecretValues) {
    var texts = lesson.allSteps.filter(\.acts).map { $0.tree.json.text() }
    _ = lesson.mappingTexts { text in
      texts.append(text)
      return text
    }
    let written = BareText(texts.joined(separator: ", "))
    for value in secrets.all {
      let words = value.parts.filter(secrets.isOrdinary).map { BareText($0).scalars }
      guard words.flatMap(written.ranges).contains(where: written.isWord) else { continue }
      warnings.appendNew(
        "\(value.name) is also a name or an ordinary word of the lesson, and is not hidden there")
    }
  }
}
