import Basics
import ControllerRuntime
import KubeAPI

/// Deletes finished Jobs after their `ttlSecondsAfterFinished` (`pkg/controller/ttlafterfinished`).
struct TTLAfterFinishedController: Controller {
  let name: String = "ttl-after-finished-controller"
  let workers: Int = 5
  let watches: [ResourceKind] = [.job]
  let activatedBy: [ResourceKind] = [.job]

  private var wakeups: Wakeups = Wakeups()

  mutating func observe(_ delta: Delta, _ context: inout ControllerContext) {
    if Job(delta.object).outcome != nil { context.enqueue(delta.object.reference) }
  }

  mutating func reconcile(_ key: ObjectReference, _ context: inout ControllerContext)
    -> ReconcileOutcome
  {
    wakeups.clear(key, &context)
    guard let job: Job = context.view(key.key), job.metadata.deletionTimestamp == nil,
      let seconds: Int64 = job.spec["ttlSecondsAfterFinished"]?.integerValue,
      let finished: Timestamp = job.outcome?.lastTransitionTime
    else { return .done }
    let ttl: Span = .seconds(Int(seconds))
    let left: Span = (finished + ttl) - context.time.wall
    guard left <= .zero else {
      wakeups.plan(
        key, after: left, .timeout,
        "\(name) deletes job \(key.name) (ttlSecondsAfterFinished \(seconds))", &context)
      return .waiting(.timeToLive(ttl))
    }
    var request: APIRequest = .delete(.job, key.key, uid: job.metadata.uid)
    request.options.propagationPolicy = "Foreground"
    let wait = Basis.Patience(.timeToLive, limit: ttl, elapsed: context.time.wall - finished)
    context.decide(key, .deletes(.expired(wait)), Basis("processTTL"))
    context.call(request)
    return .done
  }

  func purpose(ofDelayed key: ObjectReference) -> Deadline? { wakeups[key] }

  func plannedDeletion(of object: ObjectReference, _ context: ControllerContext) -> Tick? {
    object.kind == .job ? wakeups[object]?.due : nil
  }

  func digest(into digest: inout Digest) {
    wakeups.digest(into: &digest)
  }
}
