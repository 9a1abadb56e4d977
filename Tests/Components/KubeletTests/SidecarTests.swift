import Basics
import ControllerRuntime
import KubeAPI
import Testing

@testable import Kubelet

/// Init containers with `restartPolicy: Always`.
@Suite struct SidecarTests {
  private func sidecar(_ name: String, _ command: [String] = []) -> Container {
    var container = Container()
    container.name = name
    container.image = command.isEmpty ? "shop/proxy:1" : "busybox"
    container.command = command
    container.restartPolicy = "Always"
    return container
  }

  @Test(arguments: ["Never", "OnFailure"])
  func aPodThatIsDoneTakesItsSidecarsAlong(policy: String) {
    let lab = Lab()
    lab.run(.seconds(3))
    lab.add("job") {
      $0.spec.restartPolicy = policy
      $0.spec.initContainers = [self.sidecar("proxy")]
      $0.spec.containers[0].image = "busybox"
      $0.spec.containers[0].command = ["sleep", "5"]
    }
    #expect(lab.run { lab.pod("job")?.status.phase == .succeeded } != nil)
    #expect(lab.events("job").contains("Killing: Stopping container proxy"))
    #expect(lab.pod("job")?.status.initContainerStatuses.first?.restartCount == 0)
    #expect(lab.runtime.snapshot.containers.allSatisfy { $0.state == .exited })
  }

  @Test func sidecarsAreStoppedLast() {
    let lab = Lab()
    lab.run(.seconds(3))
    lab.add("web") {
      $0.spec.initContainers = [self.sidecar("first"), self.sidecar("second")]
    }
    lab.run { lab.isReady("web") }
    lab.run(.seconds(2))
    lab.api.deletePod("web", grace: nil, at: lab.time.wall)
    #expect(lab.run { lab.pod("web") == nil } != nil)
    let ends = lab.notes.filter { $0.contains(" exited with code ") }
    #expect(ends.map { $0.split(separator: " ")[1] } == ["web", "second", "first"])
  }

  @Test func sidecarsWaitNoLongerThanTheGracePeriod() throws {
    let lab = Lab()
    lab.run(.seconds(3))
    lab.add("web") {
      $0.spec.initContainers = [self.sidecar("proxy")]
      $0.spec.containers[0].image = "busybox"
      $0.spec.containers[0].command = ["sleep", "3600"]
      $0.spec.terminationGracePeriodSeconds = 10
    }
    lab.run { lab.isReady("web") }
    lab.run(.seconds(2))
    lab.api.deletePod("web", grace: nil, at: lab.time.wall)
    lab.run(.seconds(9))
    #expect(!lab.notes.contains { $0.hasPrefix("container proxy exited") })
    #expect(lab.run(until: .seconds(4)) { lab.pod("web") == nil } != nil)
  }

  /// Once a sidecar has started, its later failures do not block other containers.
  @Test func aSidecarThatFailsDoesNotHoldThePodBack() {
    let lab = Lab()
    lab.run(.seconds(3))
    lab.add("web") {
      var migration = self.sidecar("migrate", ["sleep", "60"])
      migration.restartPolicy = nil
      $0.spec.initContainers = [
        self.sidecar("proxy", ["sh", "-c", "sleep 2; exit 1"]), migration,
      ]
    }
    func isRunning() -> Bool {
      lab.pod("web")?.status.containerStatuses.first?.state.isRunning ?? false
    }
    #expect(lab.run(until: .seconds(75)) { isRunning() } != nil)
    #expect((lab.pod("web")?.status.initContainerStatuses.first?.restartCount ?? 0) >= 2)
  }

  @Test func aSidecarThatFailsItsLivenessProbeIsStartedAgain() {
    let lab = Lab()
    lab.run(.seconds(3))
    lab.add("web") {
      var cache = self.sidecar("cache")
      cache.image = "redis:7"
      var probe = Probe()
      probe.periodSeconds = 5
      probe.failureThreshold = 2
      probe.carried["tcpSocket"] = .object(JSONObject([("port", .integer(81))]))
      cache.livenessProbe = probe
      $0.spec.initContainers = [cache]
    }
    func restarts() -> Int32? { lab.pod("web")?.status.initContainerStatuses.first?.restartCount }
    #expect(lab.run { restarts() == 1 } != nil)
    #expect(lab.events("web").contains("Killing: Init container cache failed liveness probe"))
    #expect(lab.pod("web")?.status.containerStatuses.first?.restartCount == 0)
  }
}
