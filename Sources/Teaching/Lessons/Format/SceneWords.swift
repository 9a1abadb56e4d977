import Engine
import Inspection
import KubeAPI
import Story

// Which of the engine's words a scene may use.
extension Scene {
  /// A step's captions that the learner can follow, from the longest to the shortest. On a stage there
  /// are none if its actor is not drawn, or if each gives away what is yet to be introduced.
  package func captions(of step: Step) -> [Statement] {
    guard stage?.isAbout(step) ?? true else { return [] }
    let captions = step.captions.map { caption in
      var plain = caption
      plain.text = plainWords(caption.text)
      return plain
    }
    return understandable(captions, \.text, keepsOthers: stage == nil)
  }

  package func caption(of step: Step) -> Statement? {
    guard stage?.isAbout(step) ?? true else { return nil }
    // The longest mostly needs no new term, which spares the search of the others.
    guard let longest = step.captions.first,
      Glossary.terms(in: longest.text, among: unintroducedTerms).isEmpty
    else { return captions(of: step).first }
    return longest
  }

  /// The same for a hop in slow motion.
  package func sentences(of hop: SlowMotion.Hop) -> [String] {
    let forms = understandable(hop.sentences.map(plainWords), \.self, keepsOthers: false)
    return forms.isEmpty ? hop.sentences.suffix(1) : forms
  }

  /// Whether the stage has the hop's actors, and there are words for it.
  package func shows(_ hop: SlowMotion.Hop) -> Bool {
    // The etcd view draws the members, whatever the stage says.
    guard let stage, view != .etcd else { return true }
    let roles = hop.actors.map { hop.cluster.processes[$0].role }
    let isDrawn = roles.allSatisfy { stage.draws($0) || $0 == .cloud }
    let needsRaft = [.forwarding, .followers].contains(hop.stage) || hop.isVerdictOfRaft
    return isDrawn && (stage.has(.raft) || !needsRaft)
      && !Glossary.uses(unintroducedTerms, inEach: hop.sentences.map(plainWords))
  }

  /// The text without the names of controllers that the learner has yet to meet.
  package func plainWords(_ text: String) -> String {
    Glossary.withoutControllers(namedAfter: unintroducedTerms, in: text)
  }

  private func understandable<Form>(_ forms: [Form], _ text: (Form) -> String, keepsOthers: Bool)
    -> [Form]
  {
    let plain = forms.filter { Glossary.terms(in: text($0), among: unintroducedTerms).isEmpty }
    guard plain.isEmpty else { return plain }
    return forms.filter { keepsOthers || Glossary.terms(in: text($0), among: unknownTerms).isEmpty }
  }

  // MARK: What a task asks for

  /// Whether the task is done by typing, and not with keys.
  package var asksForCommand: Bool {
    // Every frame asks, so the text is searched last.
    guard !hasSteps else { return true }
    guard let task else { return false }
    let keyVerbs = ["move", "fail", "heal", "wait", "until", "expect", "let"]
    return solution.contains { !keyVerbs.contains($0.verb) }
      || ([task] + hints).contains { $0.contains(/(^|[\s`]):[a-z]/) }
  }

  /// Whether the task's own words make it a puzzle.
  var asksForCause: Bool {
    task?.lowercased().contains(/\b(why|the cause|find out)\b/) == true
  }

  /// The task without its sentences on what to type or press, for a reader who cannot; nil if nothing
  /// else is left.
  package var goal: String? {
    let input = /(^|[\s`]):[a-z]|\b([Pp]ress|[Tt]ype|Enter|arrow|selected|Ctrl)\b/
    let sentences = (task ?? "").replacing(/([.?])\s+/) { $0.1 + "\n" }.split(separator: "\n")
    let kept = sentences.filter { !$0.contains(input) }
    return kept.isEmpty ? nil : kept.joined(separator: " ")
  }
}

extension Scene {
  /// What a scene plays in slow motion once it has run.
  public enum Slow: Sendable, Equatable {
    case write
    /// The first write of the scene by the actor of this name, such as `scheduler` or `replicaset`.
    case writeBy(actor: String)
    case election
    /// A user's request to the Service of this name, or else to the one at which requests fare worst.
    case request(service: String?)

    /// - Parameter steps: those of the scene, from its opening on.
    package func subject(among steps: [Step]) -> SlowMotion.Subject? {
      switch self {
      case .write: .lastWrite
      case .writeBy(let actor):
        steps.first { $0.isWrite && $0.actor.name == actor }.map(SlowMotion.Subject.step)
      case .election: .lastElection
      case .request(let name): .traffic(name.map { ObjectKey(namespace: "default", name: $0) })
      }
    }

    init?(_ text: String) {
      let words = text.split(separator: " ").map(String.init)
      switch (words.first, words.count) {
      case ("write", 1): self = .write
      case ("write", 3...) where words[1] == "by":
        self = .writeBy(actor: words.dropFirst(2).joined(separator: " "))
      case ("election", 1): self = .election
      case ("request", 1...2): self = .request(service: words.dropFirst().first)
      default: return nil
      }
    }
  }
}

extension Glossary {
  /// Whether every text has one of the terms.
  fileprivate static func uses(_ terms: [Term], inEach texts: [String]) -> Bool {
    texts.allSatisfy { !self.terms(in: $0, among: terms).isEmpty }
  }
}
