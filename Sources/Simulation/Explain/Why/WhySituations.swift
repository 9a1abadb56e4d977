import Basics
import Engine
import KubeAPI
import SimulationKernel

/// Questions about more than one object: a skipped API server, a duplicate pod, or the changes lost
/// in a restore.
extension Inquiry {
  func isBackendUp(_ host: String) -> Bool {
    let server = world.host(named: host).flatMap { world.process(.apiServer, on: $0.id) }
    return world.loadBalancer.backends.first { $0.server == server?.id }?.isUp ?? false
  }

  func backend(_ host: String) -> Explanation {
    let isUp: Bool = isBackendUp(host)
    return explain(
      newest { $0.record.note.backend == host },
      "why does the load balancer \(isUp ? "send to" : "skip") kube-apiserver on \(host)?")
  }

  /// Explains a duplicate pod. A controller created the replacement, and the original remains
  /// because its termination could not be confirmed.
  func copies(of object: ObjectReference) -> Explanation {
    let pods = world.userObjects(.pod).compactMap(\.pod)
    let question = "why are there two of \(object.text)?"
    guard let pod = pods.first(where: { $0.key == object.key }) else {
      return nothing(question, "there is no such pod")
    }
    let siblings = pods.filter {
      $0.metadata.uid != pod.metadata.uid && pod.metadata.controller != nil
        && $0.metadata.controller?.uid == pod.metadata.controller?.uid
    }
    // `pod` may be either the terminating pod or the first one created after its deletion.
    let isLeaving = pod.metadata.deletionTimestamp != nil
    let made = evidence.lastWriter(object, "metadata.uid")?.record.note.revision ?? 0
    let old =
      isLeaving
      ? pod
      : siblings.filter { other in
        other.metadata.deletionTimestamp != nil && deletion(of: other) ?? .max < made
      }.max { deletion(of: $0) ?? 0 < deletion(of: $1) ?? 0 }
    guard let old, let left = deletion(of: old) else {
      return nothing(
        question,
        "there is no duplicate: none of its \(siblings.count) sibling pods is terminating")
    }
    let replacements = (isLeaving ? siblings : [pod]).compactMap { pod in
      evidence.lastWriter(pod.reference, "metadata.uid").map { (pod, $0) }
    }.filter { $0.1.record.note.revision > left }
    guard let (fresh, entry) = replacements.min(by: { $0.1.id < $1.1.id }) else {
      return nothing(question, "no replacement has been created yet")
    }
    var answer = explain(
      entry,
      "why are there two: \(old.key.text) on \(old.spec.nodeName) and \(fresh.key.name) on "
        + "\(fresh.spec.nodeName.isEmpty ? "no node" : fresh.spec.nodeName)?")
    if let deletion = evidence.lastWriter(old.reference, "metadata.deletionTimestamp") {
      var steps = answer.steps
      steps.insert(
        Explanation.Step(
          record: deletion.id, at: deletion.at, who: who(deletion),
          words: "\(old.key.name) is terminating, and \(stay(of: old))", edge: .read,
          role: .necessary,
          basis: deletion.record.note.basis, recordedInput: nil, isRoot: false), at: 1)
      answer = Explanation(question: answer.question, steps: steps, gap: answer.gap)
    }
    return answer
  }

  /// The revision at which a pod's deletion was requested.
  private func deletion(of pod: Pod) -> Int64? {
    evidence.lastWriter(pod.reference, "metadata.deletionTimestamp")?.record.note.revision
  }

  /// Why a terminating pod is still listed, and its actual state.
  private func stay(of pod: Pod) -> String {
    guard let host = world.host(named: pod.spec.nodeName),
      let kubelet = world.process(.kubelet, on: host.id)
    else { return "its node does not exist" }
    if !host.isPowered {
      return "\(host.name) is off, so its kubelet cannot confirm the deletion"
    }
    if !kubelet.isRunning {
      return "its containers may still be running: kubelet@\(host.name) is down"
    }
    let server = world.installedProcesses.first {
      $0.role == .apiServer && world.isOpen($0.host, host.id)
    }
    if server == nil || !world.isOpen(host.id, 0) {
      return "its containers are still running: kubelet@\(host.name) has not seen the deletion"
    }
    return "its containers have a grace period of \(pod.metadata.deletionGracePeriodSeconds ?? 30)s"
  }

  /// Explains the last restore. The restore is the root, and the steps are the lost writes.
  func restore() -> Explanation {
    guard let report = world.restores.last, let root = evidence[report.record] else {
      return nothing(
        "what did the restore leave out?",
        world.restores.isEmpty ? "no snapshot has been restored" : "the trace no longer holds it")
    }
    let question =
      "what did the restore leave out? \(counted(report.losses.count, "object"))"
    // Revision numbers are reused after a restore, so search only the records before it.
    var steps: [Explanation.Step] = []
    for loss in report.losses where loss.revision > 0 && steps.count < 4 {
      let write = evidence.newest(before: report.record) {
        $0.record.note.kind == .write && $0.record.note.revision == loss.revision
          && $0.record.note.subject == loss.object
      }
      guard let write else { continue }
      steps.append(
        Explanation.Step(
          record: write.id, at: write.at, who: who(write), words: loss.text,
          edge: steps.isEmpty ? .effect : .read, role: .context, basis: nil, recordedInput: nil,
          isRoot: false))
    }
    steps.append(step(root, steps.isEmpty ? .effect : .user, isRoot: true))
    return Explanation(question: question, steps: steps, gap: nil)
  }
}
