import Basics
import KubeAPI

/// `kubectl rollout status`: reports a rollout's progress until it is done.
struct RolloutStatusVerb: KubectlVerb {
  static var isReading: Bool { true }

  private var query: ObjectQuery
  private let revision: Int64
  private let timeout: Span?
  private let watches: Bool
  /// The remaining workloads. The first is the one being watched.
  private var waiting: [APIObject] = []

  init(_ query: ObjectQuery, _ arguments: KubectlArguments) throws(KubectlProblem) {
    self.query = query
    revision = Int64(try arguments.integer("revision") ?? 0)
    guard revision >= 0 else {
      throw KubectlProblem(message: "error: revision must be a positive integer: \(revision)")
    }
    let limit = try arguments.duration("timeout") ?? .zero
    timeout = limit > .zero ? limit : nil
    watches = arguments["watch"] != "false"
  }

  var awaited: KubectlWait? { waiting.first.map { .rollout($0.reference) } }

  mutating func begin(_ io: inout KubectlIO) { query.begin(&io) }

  mutating func receive(_ request: KubectlRequest, _ response: APIResponse, _ io: inout KubectlIO) {
    guard let objects = query.receive(request, response, &io) else { return }
    if objects.isEmpty { query.reportNoResources(&io) }
    waiting = objects
    start(&io)
  }

  mutating func observe(_ event: ObjectWatch.Event, _ io: inout KubectlIO) {
    switch event {
    case .found(let object): look(object, &io)
    case .absent: break
    case .deleted: end("object has been deleted", &io)
    case .timedOut: end(ObjectWatch.timeoutText, &io)
    }
  }

  /// Starts on the first remaining workload.
  private mutating func start(_ io: inout KubectlIO) {
    io.stopWatching()
    guard let first = waiting.first else { return }
    guard RolloutRevisions.kinds.contains(first.kind) else {
      return end("no status viewer has been implemented for \(first.kind.groupKind)", &io)
    }
    io.watch(ObjectWatch(first.reference, timeout: timeout))
  }

  private mutating func end(_ problem: String?, _ io: inout KubectlIO) {
    if let problem { io.fail(atEnd: .words(problem)) }
    waiting.removeFirst()
    start(&io)
  }

  private mutating func look(_ object: APIObject, _ io: inout KubectlIO) {
    do throws(KubectlProblem) {
      let (line, isDone) = try Self.status(of: object, revision: revision)
      io.print(line)
      if isDone || !watches { end(nil, &io) }
    } catch {
      end(error.message, &io)
    }
  }

  /// The status line, and whether the rollout is complete (`DeploymentStatusViewer.Status`).
  static func status(
    of deployment: Deployment, revision: Int64
  ) throws(KubectlProblem) -> (line: String, isDone: Bool) {
    let name = deployment.metadata.name
    let status = deployment.status
    if revision > 0, deployment.metadata.deploymentRevision ?? 0 != revision {
      throw KubectlProblem(
        message: "desired revision (\(revision)) is different from the running revision "
          + "(\(deployment.metadata.deploymentRevision ?? 0))")
    }
    guard deployment.metadata.generation <= status.observedGeneration else {
      return ("Waiting for deployment spec update to be observed...", false)
    }
    if status.conditions["Progressing"]?.reason == "ProgressDeadlineExceeded" {
      throw KubectlProblem(message: "deployment \"\(name)\" exceeded its progress deadline")
    }
    let waits = "Waiting for deployment \"\(name)\" rollout to finish: "
    if let wanted = deployment.spec.replicas, status.updatedReplicas < wanted {
      return (
        "\(waits)\(status.updatedReplicas) out of \(wanted) new replicas have been updated...",
        false
      )
    }
    let old = status.replicas - status.updatedReplicas
    if old > 0 { return ("\(waits)\(old) old replicas are pending termination...", false) }
    if status.availableReplicas < status.updatedReplicas {
      return (
        "\(waits)\(status.availableReplicas) of \(status.updatedReplicas) updated replicas are "
          + "available...", false
      )
    }
    return ("deployment \"\(name)\" successfully rolled out", true)
  }
}
