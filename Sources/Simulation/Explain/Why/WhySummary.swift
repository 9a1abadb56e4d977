import Basics
import Engine
import Inspection
import KubeAPI

/// The summary of an answer to "why?": the current state and its root cause.
extension Inquiry {
  func answer(_ subject: WhySubject) -> Explanation {
    var answer: Explanation = summarized(subject)
    if let preemption: String = preemption(behind: answer, subject) {
      answer.summary += " " + preemption.asSentence
    }
    return answer
  }

  /// A preemption in the chain, or of the pod in question.
  private func preemption(behind answer: Explanation, _ subject: WhySubject) -> String? {
    let notes: [Note] = answer.steps.compactMap { evidence[$0.record]?.record.note }
    if let found: String = notes.compactMap({ PreemptionHistory(world).preemption(in: $0) }).first {
      return found
    }
    guard let object = subject.object ?? notes.first?.subject, object.kind == .pod else {
      return nil
    }
    return PreemptionHistory(world).preemption { $0 == object.key }
  }

  private func summarized(_ subject: WhySubject) -> Explanation {
    var answer: Explanation = chain(for: subject)
    if let authorization: Explanation = authorization(in: answer) { return authorization }
    guard let effect: Explanation.Step = answer.steps.first else {
      answer.summary = (answer.gap ?? "").asSentence
      return answer
    }
    // The last write of an object says nothing about its state.
    if case .object(let it) = subject, world.object(it.kind, it.key) != nil { return answer }
    let fact: String = self.fact(subject) ?? self.fact(effect)
    // Its chain leads to the last change, without which it might be just as well.
    guard !isHealthy(subject) else {
      answer.summary = fact.asSentence
      return answer
    }
    let last: Explanation.Step =
      answer.steps.last(where: \.isRoot) ?? answer.steps[answer.steps.count - 1]
    guard let input: RecordedInput = last.recordedInput else {
      // A periodic check leads back to the start of its process, whatever it has found.
      let isUntouched = world.recordedInputs.first.map { $0.at > effect.at } ?? true
      let origin: String =
        !last.isRoot
        ? ", but \(answer.gap ?? "its cause is unknown")"
        : isUntouched ? " as a result of the cluster's startup" : " as of \(effect.clock)"
      answer.summary = (fact + origin).asSentence
      return answer
    }
    let clause: String = "\(input.clause(in: world)) at \(input.at.clock)"
    answer.summary = "\(fact) because \(clause)".asSentence
    if subject == .record(input.record) { answer.summary = clause.asSentence }
    if !input.isFault,
      case .requestRefused(_, _, let error, _)? = evidence[effect.record]?.record.note.reason
    {
      answer.summary = "\(fact): \(error)".asSentence
    }
    return answer
  }

  private func isHealthy(_ subject: WhySubject) -> Bool {
    switch subject {
    case .field(let object, let path) where path == "status.conditions[Ready].status":
      world.object(object.kind, object.key).flatMap { FieldDiff.value(at: path, of: $0) } == "True"
    case .process(let id): world.processes[id].isRunning
    case .backend(let host): isBackendUp(host)
    default: false
    }
  }

  /// The state in question, as a clause; nil if only the record describes it.
  private func fact(_ subject: WhySubject) -> String? {
    switch subject {
    case .field(let object, let path):
      let (name, state): (String, String) = self.state(of: object, at: path)
      return "\(name) is \(state)"
    case .object(let object): return "the \(object.kind.singular) \(object.key.name) was deleted"
    case .revision(let revision): return "etcd wrote revision \(revision)"
    case .process(let id): return "\(world.name(of: id)) is \(world.processes[id].state)"
    case .leader(let component):
      return world.leaders(of: component).first.map { "\($0) is the \(component) leader" }
    case .backend(let host):
      return "the load balancer \(isBackendUp(host) ? "sends to" : "skips") \(host)"
    case .copies: return "the pod has a replacement"
    case .restore:
      return "etcd rolled back \(counted(world.restores.last?.losses.count ?? 0, "object"))"
    case .record, .request: return nil
    }
  }

  private func fact(_ step: Explanation.Step) -> String {
    switch evidence[step.record]?.record.note.reason {
    case .requestRefused(_, let code, _, _)?: "the request failed with \(code)"
    case .requestSlow(_, let latency, _)?: "the request took \(latency.brief)"
    case .requestUnanswered?: "the request got no response"
    default: "this happened"
    }
  }

  /// A field's value as the subject and complement of "is": `worker-2`, `not Ready`.
  func state(of object: ObjectReference, at path: String) -> (String, String) {
    let name: String = object.key.name
    guard let current: APIObject = world.object(object.kind, object.key) else {
      return ("the \(object.kind.singular) \(name)", "gone")
    }
    switch (path, FieldDiff.value(at: path, of: current)) {
    case ("status.conditions[Ready].status", let value?):
      return (
        name, value == "True" ? "Ready" : value == "False" ? "not Ready" : "not Ready (\(value))"
      )
    case ("status.conditions[MemoryPressure].status", "True"): return (name, "low on memory")
    case ("status.conditions[DiskPressure].status", "True"): return (name, "low on disk space")
    case ("metadata.deletionTimestamp", _?): return (name, "Terminating")
    case (_, let value):
      let text = value ?? FieldDiff.values(below: path, of: current)
      return ("\(path) of \(name)", text.map { "set to " + $0 } ?? "not set")
    }
  }
}

extension WhySubject {
  package var object: ObjectReference? {
    switch self {
    case .field(let object, _), .object(let object), .copies(let object): object
    default: nil
    }
  }
}
