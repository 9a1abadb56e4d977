import Basics
import ControllerRuntime
import KubeAPI

/// Queued image pulls. A node pulls one image at a time (`serializeImagePulls`).
struct PullQueue: Sendable {
  struct Item: Sendable {
    var number: UInt64
    var container: Int
    var image: String
    var queuedAt: Tick
    var cause: TraceID
  }
  var current: Item?
  var currentStartedAt = Tick.zero
  var waiting: [Item] = []
}

// The image manager (`images/image_manager.go`). The real kubelet asks the runtime each time
// whether an image is present. This one uses the list it got at startup, plus its own pulls.
extension KubeletWork {
  /// Continues creating the container if its image is present; otherwise requests a pull. Returns
  /// false if the container can't be started now.
  mutating func ensureImage(_ worker: inout PodWorker, _ at: Int, _ step: inout Step) -> Bool {
    let spec = worker.spec(at)
    if spec.image != checkedImage, let problem = ImageName.problem(spec.image) {
      refuse(problem, &worker, at, &step)
      return false
    }
    checkedImage = spec.image
    let present = images[ImageCatalogue.normalized(spec.image)]
    let isAlways = spec.imagePullPolicy == "Always"
    if let present, !isAlways {
      record(
        worker, at, "Pulled",
        "Container image \"\(spec.image)\" already present on machine and can be accessed by the pod",
        &step)
      worker.containers[at].image = present
      worker.containers[at].wasPulled = false
      return configure(&worker, at, &step)
    }
    if spec.imagePullPolicy == "Never" {
      let message = "Container image \"\(spec.image)\" is not present with pull policy of Never"
      record(worker, at, "ErrImageNeverPull", message, type: "Warning", &step)
      record(worker, at, "Failed", "Error: ErrImageNeverPull", type: "Warning", &step)
      worker.failToStart(at, .neverPull, message)
      return false
    }
    if let failed = worker.containers[at].failedPull?.wrappedValue, failed.image == spec.image,
      failed.backoff.end(since: failed.backoff.updatedAt, now: step.now, ceiling: .seconds(300))
        != nil
    {
      let message = "Back-off pulling image \"\(spec.image)\""
      record(worker, at, "BackOff", message, &step)
      record(worker, at, "Failed", "Error: ImagePullBackOff", type: "Warning", &step)
      worker.failToStart(at, .pullBackOff, message + ": ErrImagePull: " + failed.error)
      return false
    }
    record(worker, at, "Pulling", "Pulling image \"\(spec.image)\"", &step)
    worker.operation = .pulling(at)
    let item = PullQueue.Item(
      number: worker.number, container: at, image: spec.image, queuedAt: step.now,
      cause: step.effects.cause)
    pulls.waiting.append(item)
    nextPull(&step)
    return true
  }

  /// Reports that the container's image name is invalid.
  private mutating func refuse(
    _ problem: String, _ worker: inout PodWorker, _ at: Int, _ step: inout Step
  ) {
    let image = worker.spec(at).image
    let message =
      "Failed to apply default image tag \"\(image)\": couldn't parse image name \"\(image)\": "
      + problem
    record(worker, at, "InspectFailed", message, type: "Warning", &step)
    record(worker, at, "Failed", "Error: InvalidImageName", type: "Warning", &step)
    worker.failToStart(at, .invalidImageName, message)
  }

  private mutating func nextPull(_ step: inout Step) {
    guard pulls.current == nil, !pulls.waiting.isEmpty else { return }
    let item = pulls.waiting.removeFirst()
    pulls.current = item
    pulls.currentStartedAt = step.now
    step.effects.because(item.cause)
    call(.pullImage(item.image), .pull, &step)
  }

  /// Cancels a worker's pull request. A pull in progress continues, for later pods to use.
  mutating func dropPull(of number: UInt64, _ step: inout Step) {
    pulls.waiting.removeAll { $0.number == number }
  }

  mutating func pullAnswered(_ result: CRIResponse.Result, _ step: inout Step) {
    guard let item = pulls.current else { return }
    let pulling = step.now - pulls.currentStartedAt
    pulls.current = nil
    if case .image(let info) = result {
      images[info.reference] = info
      runtime.imagesChanged = true
    }
    update(item.number, &step) { kubelet, worker, step in
      guard worker.operation == .pulling(item.container) else { return }
      worker.operation = .none
      switch result {
      case .image(let info):
        worker.containers[item.container].image = info
        worker.containers[item.container].failedPull = nil
        kubelet.pulled(&worker, item, info, pulling, &step)
      default:
        kubelet.pullFailed(&worker, item, result.pullProblem, &step)
      }
    }
    nextPull(&step)
  }

  private mutating func pulled(
    _ worker: inout PodWorker, _ item: PullQueue.Item, _ info: ImageInfo, _ pulling: Span,
    _ step: inout Step
  ) {
    func text(_ span: Span) -> String {
      GoDuration.text(Span(microseconds: span.microseconds / 1000 * 1000))
    }
    record(
      worker, item.container, "Pulled",
      "Successfully pulled image \"\(item.image)\" in \(text(pulling)) "
        + "(\(text(step.now - item.queuedAt)) including waiting). Image size: \(info.sizeBytes) bytes.",
      &step)
    worker.containers[item.container].wasPulled = true
    if !configure(&worker, item.container, &step) { continueSync(&worker, &step) }
  }

  private mutating func pullFailed(
    _ worker: inout PodWorker, _ item: PullQueue.Item, _ problem: String, _ step: inout Step
  ) {
    let at = item.container
    record(
      worker, at, "Failed", "Failed to pull image \"\(item.image)\": \(problem)", type: "Warning",
      &step)
    record(worker, at, "Failed", "Error: ErrImagePull", type: "Warning", &step)
    let earlier = worker.containers[at].failedPull?.wrappedValue
    var backoff = (earlier?.image == item.image ? earlier?.backoff : nil) ?? RestartBackoff()
    backoff.next(step.now, now: step.now, ceiling: .seconds(300))
    worker.containers[at].failedPull = Shared(
      wrappedValue: FailedPull(image: item.image, error: problem, backoff: backoff))
    worker.failToStart(at, .pull, problem)
    continueSync(&worker, &step)
  }
}

extension CRIResponse.Result {
  /// The error message of a pull. The kubelet's CRI client strips the code `Unknown` only from pull
  /// errors (`PullImage` in `cri-client/pkg/remote_image.go`).
  fileprivate var pullProblem: String {
    if case .failure(let error) = self, error.code == "Unknown" { return error.message }
    return problem
  }
}
