import KubeAPI
import Manifests

// Writes stand-ins for the values of Secrets into a lesson's steps and texts.
extension Lesson {
  var allSteps: [LessonStep] { scenes.flatMap { $0.setup + $0.solution + $0.steps } }

  func mappingSteps(_ change: (LessonStep) -> LessonStep) -> Lesson {
    var lesson = self
    for (index, scene) in scenes.enumerated() {
      lesson.scenes[index].setup = scene.setup.map(change)
      lesson.scenes[index].solution = scene.solution.map(change)
      lesson.scenes[index].steps = scene.steps.map(change)
    }
    return lesson
  }

  func mappingTexts(_ change: (String) -> String) -> Lesson {
    var lesson = self
    lesson.title = change(title)
    lesson.objective = change(objective)
    lesson.scenes = scenes.map { $0.mappingTexts(change) }
    return lesson
  }
}

extension Scene {
  fileprivate func mappingTexts(_ change: (String) -> String) -> Scene {
    var scene = self
    for text in [\Scene.title, \.part, \.filter, \.narration, \.explanation, \.notes] {
      scene[keyPath: text] = change(self[keyPath: text])
    }
    scene.task = task.map(change)
    scene.hints = hints.map(change)
    for (index, step) in taskSteps.enumerated() {
      scene.taskSteps[index].goal = change(step.goal)
      scene.taskSteps[index].commands = step.commands.map(change)
      scene.taskSteps[index].hints = step.hints.map(change)
      scene.taskSteps[index].finding?.accepted = step.finding?.accepted.map(change) ?? []
    }
    scene.focus = focus.map(change)
    scene.summary = summary.map {
      SummaryRow(part: change($0.part), job: change($0.job), without: change($0.without))
    }
    if case .beats(let beats) = pace { scene.pace = .beats(beats.map { $0.mappingTexts(change) }) }
    guard let prediction else { return scene }
    scene.prediction?.question = change(prediction.question)
    scene.prediction?.feedback = prediction.feedback.mapValues(change)
    for option in prediction.order {
      scene.prediction?.wordings[option] = change(prediction.wording(of: option))
    }
    return scene
  }
}

extension Scene.Beat {
  fileprivate func mappingTexts(_ change: (String) -> String) -> Self {
    var beat = self
    beat.caption = change(caption)
    beat.focus = focus.map(change)
    if case .command(let words) = anchor { beat.anchor = .command(words: change(words)) }
    return beat
  }
}

extension LessonStep {
  func tree(with standIns: SecretMask) -> YAMLTree {
    let givesSecret = !GivenSecrets(self).values.isEmpty
    return tree.hiding(with: givesSecret ? standIns : standIns.sparingOrdinaryWords)
  }
}

extension YAMLTree {
  fileprivate func hiding(with mask: SecretMask) -> YAMLTree {
    var tree = self
    switch json {
    case .string(let text): tree.json = .string(mask.hiding(in: text))
    case .array:
      tree.items = items.map { $0.hiding(with: mask) }
      tree.json = .array(tree.items.map(\.json))
    case .object:
      let isSecret = json.string("kind") == ResourceKind.secret.kind
      for (index, field) in fields.enumerated() {
        let holdsValues = field.key == "stringData" || isSecret && field.key == "data"
        tree.fields[index].tree =
          holdsValues ? field.tree.hidingValues(with: mask) : field.tree.hiding(with: mask)
      }
      tree.json = .object(JSONObject(tree.fields.map { ($0.key, $0.tree.json) }))
    default: break
    }
    return tree
  }

  private func hidingValues(with mask: SecretMask) -> YAMLTree {
    var tree = self
    // A number without quotes stays a number, so that it is still refused.
    for index in fields.indices where fields[index].tree.json.integerValue != nil {
      tree.fields[index].tree.json = .integer(0)
      tree.fields[index].tree.spelling = nil
    }
    return tree.hiding(with: mask.includingOrdinaryWords)
  }
}
