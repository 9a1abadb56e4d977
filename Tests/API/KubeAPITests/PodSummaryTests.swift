import Basics
import KubeAPI
import Testing

/// The columns of `kubectl get pods` (printPod).
struct PodSummaryTests {
  private func container(_ name: String, _ state: ContainerState, ready: Bool) -> ContainerStatus {
    var status = ContainerStatus()
    status.name = name
    status.state = state
    status.ready = ready
    status.started = ready
    return status
  }

  private func ended(_ code: Int32, _ reason: String) -> ContainerState {
    var end = ContainerTermination()
    end.exitCode = code
    end.reason = reason
    return .terminated(end)
  }

  private func pod(sidecar: ContainerStatus, _ main: ContainerStatus) -> Pod {
    var pod = Pod(name: "web", namespace: "default")
    var container = Container()
    container.name = sidecar.name
    container.restartPolicy = "Always"
    pod.spec.initContainers = [container]
    container.name = main.name
    container.restartPolicy = nil
    pod.spec.containers = [container]
    pod.status.phase = .running
    pod.status.initContainerStatuses = [sidecar]
    pod.status.containerStatuses = [main]
    return pod
  }

  @Test func aSidecarCountsAsOneOfItsContainers() {
    let running = ContainerState.running(startedAt: nil)
    var log = container("log", running, ready: true)
    log.restartCount = 2
    var summary = PodSummary(pod(sidecar: log, container("web", running, ready: true)))
    #expect(summary.status.text == "Running" && summary.restarts == 2)
    #expect(summary.readyContainers == 2 && summary.totalContainers == 2)

    // The pod counts as initialising until the sidecar has started.
    log.started = false
    log.ready = false
    let waiting = ContainerState.waiting(reason: "PodInitializing", message: "")
    summary = PodSummary(pod(sidecar: log, container("web", waiting, ready: false)))
    #expect(summary.status.text == "Init:0/1" && summary.readyContainers == 0)
  }

  @Test func oneErrorAmongCompletedContainersIsTold() {
    var pod = Pod(name: "job", namespace: "default")
    pod.spec.containers = [Container(), Container()]
    pod.status.phase = .failed
    pod.status.containerStatuses = [
      container("a", ended(0, "Completed"), ready: false),
      container("b", ended(2, "Error"), ready: false),
    ]
    #expect(PodSummary(pod).status.text == "Error")
  }

  @Test(arguments: [
    "Running", "OOMKilled", "Init:0/2", "Init:Error", "Init:Signal:9", "OutOfcpu", "",
  ])
  func aStatusKeepsItsText(_ text: String) {
    #expect(PodSummary.Status(text: text).text == text)
  }

  @Test func anInitContainersStatusIsToldFromProgress() {
    #expect(PodSummary.Status(text: "Init:Error") == .initContainer(.error))
    #expect(PodSummary.Status(text: "Init:0/2") == .initializing(progress: "0/2"))
  }
}
