import Branching
import Engine
import Explain
import KubeAPI
import Platform
import Synchronization

/// One question, answered on copies of a timeline. Other threads may read its progress and cancel it.
package final class Investigation: Sendable {
  private let timeline: Timeline
  private let symptoms: @Sendable (World) -> [Symptom]
  private let isAboutFirst: Bool
  private let actor: String
  private let state: Mutex<(diagnosis: Diagnosis, version: Int)> = Mutex((Diagnosis(), 0))
  private let isCancelled: Atomic<Bool> = Atomic(false)

  /// - Parameters:
  ///   - actor: who gave the timeline's inputs.
  ///   - symptoms: what to test, beginning with what was asked about; nil for the whole cluster.
  package init(
    _ timeline: Timeline, actor: String = "you", symptoms: (@Sendable (World) -> [Symptom])? = nil
  ) {
    (self.timeline, self.actor, isAboutFirst) = (timeline, actor, symptoms != nil)
    self.symptoms = symptoms ?? { Checklist($0).clusterSymptoms }
  }

  /// The version rises with each new result.
  package var progress: (diagnosis: Diagnosis, version: Int) { state.withLock { $0 } }

  package func cancel() { isCancelled.store(true, ordering: .relaxed) }

  /// Runs it in the background, or at once if the system has no thread for it.
  package func start() {
    if !Parallel.detach({ [self] in run() }) { run() }
  }

  @discardableResult
  package func run() -> Diagnosis {
    var list = symptoms(timeline.world)
    if isAboutFirst {
      // All is well only if the cluster can still be changed.
      let wanted = list + (timeline.world.masterHosts.isEmpty ? [] : [.writes])
      list = wanted.count > 500 ? wanted : wanted.unique
    }
    // Whatever else is missing then goes back to this.
    if Triage(timeline.world).emptiedEtcd != nil { list.append(.etcdData) }
    var troubleshooter = Troubleshooter(timeline, actor: actor) { [self] in
      isCancelled.load(ordering: .relaxed)
    }
    let result = troubleshooter.run(list, leads: isAboutFirst, report: publish)
    publish(result)
    return result
  }

  /// Tests only the first symptom, and only in the present.
  fileprivate func glance() -> Diagnosis {
    var troubleshooter = Troubleshooter(timeline, actor: actor) { false }
    return troubleshooter.glance(at: Array(symptoms(timeline.world).prefix(1)))
  }

  private func publish(_ diagnosis: Diagnosis) {
    state.withLock { $0 = (diagnosis, $0.version + 1) }
  }
}

extension Timeline {
  /// The whole answer to a scenario's `why` step, about an object or else the cluster.
  package func answer(about object: ObjectReference?) -> [String] {
    let investigation = Investigation(
      self,
      symptoms: object.map { object in { @Sendable in Checklist($0).symptoms(about: object) } })
    return investigation.run().report.map { ($0.label.map { $0 + ": " } ?? "") + $0.text }
  }

  /// The beginning of that answer: what the object's own test finds, and why.
  package func firstAnswer(about object: ObjectReference) -> [String] {
    let investigation = Investigation(self) { Checklist($0).symptoms(about: object) }
    return investigation.glance().report.map(\.text)
  }
}
