import Basics
import ControllerRuntime
import KubeAPI
import Testing

@testable import Kubelet

@Suite struct RestartTests {
  @Test func crashLoopsBackOff() throws {
    let lab = Lab()
    lab.run(.seconds(3))
    let pod = lab.add("crash") {
      $0.spec.containers[0].image = "busybox"
      $0.spec.containers[0].command = ["sh", "-c", "sleep 1; exit 3"]
    }
    lab.run(.seconds(7))
    let wait = try #require(
      lab.run {
        guard
          case .waiting(let reason, _)? = lab.pod("crash")?.status.containerStatuses.first?.state
        else { return false }
        return reason == "CrashLoopBackOff"
      })
    #expect(wait < .seconds(20))
    let status = try #require(lab.pod("crash")?.status)
    let text = "crash_default(\(pod.metadata.uid.text))"
    #expect(
      status.containerStatuses[0].state
        == .waiting(
          reason: "CrashLoopBackOff",
          message: "back-off 10s restarting failed container=web pod=\(text)"))
    guard case .terminated(let end) = status.containerStatuses[0].lastState else {
      Issue.record("there was an instance before")
      return
    }
    #expect(end.exitCode == 3 && end.reason == "Error")
    #expect(status.phase == .running)
    #expect(status.conditions["Ready"]?.message == "containers with unready status: [web]")
    #expect(
      lab.events("crash").contains(
        "BackOff: Back-off restarting failed container web in pod \(text)"))
    // 10, 20, 40, 80, 160 s and then 300 s each: a bit over ten starts in half an hour.
    lab.run(.minutes(30))
    let restarts = try #require(lab.pod("crash")?.status.containerStatuses.first?.restartCount)
    #expect((7...11).contains(restarts))
    let backoff = lab.kubelet.view(at: lab.now).pods[0].containers[0].backoff
    #expect(backoff == .seconds(300))
    // The runtime keeps only the newest instance and one dead one.
    #expect(lab.runtime.snapshot.containers.count <= 2)
  }

  /// A container's restart rules override its restart policy, which overrides the pod's.
  @Test func aContainerMayHaveItsOwnRestartPolicy() {
    let lab = Lab()
    lab.run(.seconds(3))
    func add(_ name: String, pod: String, own: String, ruleFor code: Int64? = nil) {
      lab.add(name) {
        $0.spec.restartPolicy = pod
        var crashing = $0.spec.containers[0]
        crashing.name = "crashing"
        crashing.image = "busybox"
        crashing.command = ["sh", "-c", "sleep 1; exit 42"]
        crashing.restartPolicy = own
        if let code {
          let values = JSONValue.array([.integer(code)])
          let codes = JSONObject([("operator", .string("In")), ("values", values)])
          let rule = JSONObject([("action", .string("Restart")), ("exitCodes", .object(codes))])
          crashing.carried["restartPolicyRules"] = .array([.object(rule)])
        }
        $0.spec.containers.insert(crashing, at: 0)
      }
    }
    add("ends", pod: "Always", own: "Never")
    add("goes-on", pod: "Never", own: "Always")
    add("by-rule", pod: "Never", own: "Never", ruleFor: 42)
    add("no-rule", pod: "Always", own: "Never", ruleFor: 41)
    lab.run(.minutes(1))
    func restarts(_ name: String) -> Int32 {
      lab.pod(name)?.status.containerStatuses.first?.restartCount ?? 0
    }
    #expect(restarts("ends") == 0 && restarts("no-rule") == 0)
    #expect(restarts("goes-on") > 0 && restarts("by-rule") > 0)
    for name in ["ends", "goes-on", "by-rule", "no-rule"] {
      #expect(lab.pod(name)?.status.phase == .running)
    }
  }

  /// A pod with `restartPolicy: Always` fails if its only container has `Never` and fails.
  @Test func aPodEndsWithTheContainerThatIsNotRestarted() {
    let lab = Lab()
    lab.run(.seconds(3))
    lab.add("once") {
      $0.spec.containers[0].image = "busybox"
      $0.spec.containers[0].command = ["sh", "-c", "sleep 1; exit 3"]
      $0.spec.containers[0].restartPolicy = "Never"
    }
    #expect(lab.run { lab.pod("once")?.status.phase == .failed } != nil)
  }

  @Test func aCrashedContainerStartsAgainAtOnce() throws {
    let lab = Lab()
    lab.run(.seconds(3))
    lab.add("web")
    lab.run { lab.isReady("web") }
    lab.run(.seconds(2))
    lab.fault("web", .oomKill)
    let wait = try #require(
      lab.run {
        lab.pod("web")?.status.containerStatuses.first?.restartCount == 1 && lab.isReady("web")
      })
    #expect(wait < .seconds(3))
    guard
      case .terminated(let end) = try #require(lab.pod("web")).status.containerStatuses[0].lastState
    else {
      Issue.record("there was an instance before")
      return
    }
    #expect(end.reason == "OOMKilled" && end.exitCode == 137)
  }

  @Test func anotherImageRestartsTheContainer() {
    let lab = Lab()
    lab.run(.seconds(3))
    lab.add("web")
    lab.run { lab.isReady("web") }
    lab.run(.seconds(2))
    lab.api.change(Pod.self, "web", "default") {
      $0.spec.containers[0].image = "nginx:1.26"
      $0.metadata.generation += 1
    }
    func container() -> ContainerStatus? { lab.pod("web")?.status.containerStatuses.first }
    #expect(lab.run { container()?.restartCount == 1 && lab.isReady("web") } != nil)
    #expect(container()?.image == "docker.io/library/nginx:1.26")
    #expect(
      lab.events("web").contains("Killing: Container web definition changed, will be restarted"))
    lab.run(.minutes(1))
    #expect(container()?.restartCount == 1)
  }

  @Test func neverAndOnFailure() throws {
    let lab = Lab()
    lab.run(.seconds(3))
    for policy in ["Never", "OnFailure"] {
      lab.add(policy.lowercased()) {
        $0.spec.restartPolicy = policy
        $0.spec.containers[0].image = "busybox"
        $0.spec.containers[0].command = ["false"]
      }
    }
    lab.run(.seconds(20))
    #expect(lab.pod("never")?.status.phase == .failed)
    #expect(lab.pod("never")?.status.conditions["Ready"]?.reason == "PodFailed")
    #expect(lab.pod("onfailure")?.status.phase == .running)
    #expect((lab.pod("onfailure")?.status.containerStatuses.first?.restartCount ?? 0) >= 1)
  }

  @Test func aRestartedKubeletTakesItsPodsOver() throws {
    let lab = Lab()
    lab.run(.seconds(3))
    lab.add("web")
    lab.add("other")
    lab.run { lab.isReady("web") && lab.isReady("other") }
    lab.run(.seconds(2))
    let before = lab.runtime.snapshot.containers.map(\.id)
    lab.api.log = []
    lab.restartKubelet()
    lab.run(.seconds(30))
    #expect(lab.runtime.snapshot.containers.map(\.id) == before)
    #expect(lab.isReady("web"))
    #expect(lab.statusUpdates == 0)
    // The restarted kubelet still manages the containers.
    lab.api.deletePod("web", grace: nil, at: lab.time.wall)
    #expect(lab.run { lab.pod("web") == nil } != nil)
  }

  @Test func podsForgottenWhileTheKubeletWasAwayAreKilled() {
    let lab = Lab()
    lab.run(.seconds(3))
    lab.add("web")
    lab.run { lab.isReady("web") }
    lab.api.watches = []
    lab.api.delete(ObjectReference(.pod, ObjectKey(namespace: "default", name: "web")))
    lab.restartKubelet()
    lab.run(.seconds(5))
    #expect(lab.runtime.snapshot.containers.isEmpty)
    #expect(lab.notes.contains("kills pod default/web: it no longer exists in the API"))
  }

  @Test func nothingIsKilledDuringAnOutageOfTheAPI() throws {
    let lab = Lab()
    lab.run(.seconds(3))
    lab.add("web")
    lab.run { lab.isReady("web") }
    lab.run(.seconds(3))
    lab.cutOff()
    lab.run(.minutes(10))
    #expect(lab.runtime.snapshot.containers.map(\.state) == [.running])
    // The kubelet handles a crash without the API server, and reports it after reconnecting.
    lab.fault("web", .crash(exitCode: 1))
    lab.run(.seconds(30))
    #expect(lab.runtime.snapshot.containers.map(\.state) == [.exited, .running])
    #expect(lab.pod("web")?.status.containerStatuses.first?.restartCount == 0)
    lab.isCutOff = false
    lab.run(.minutes(2))
    #expect(lab.pod("web")?.status.containerStatuses.first?.restartCount == 1)
    #expect(lab.isReady("web"))
  }

  @Test func aStatusThatSomebodyElseWroteIsPutRight() {
    let lab = Lab()
    lab.run(.seconds(3))
    lab.add("web")
    lab.run { lab.isReady("web") }
    lab.run(.seconds(3))
    // Change the pod as the node lifecycle controller does when a node is unresponsive.
    lab.api.change(Pod.self, "web", "default") {
      $0.status.conditions.set(Condition(type: "Ready", status: "False"), now: lab.time.wall)
    }
    lab.run(.milliseconds(50))
    #expect(!lab.isReady("web"))
    lab.run(.seconds(11))
    #expect(lab.isReady("web"))
  }

  @Test func containersOutliveTheRuntimesProcess() throws {
    let lab = Lab()
    lab.run(.seconds(3))
    lab.add("web")
    lab.add("batch") {
      $0.spec.restartPolicy = "Never"
      $0.spec.containers[0].image = "busybox"
      $0.spec.containers[0].command = ["sleep", "20"]
    }
    lab.run { lab.isReady("web") && lab.isReady("batch") }
    lab.run(.seconds(2))
    lab.stopRuntime()
    // The deletion cannot finish while the runtime is down.
    lab.api.deletePod("web", grace: nil, at: lab.time.wall)
    lab.run(.seconds(60))
    #expect(lab.pod("web") != nil)
    #expect(lab.pod("batch")?.status.phase == .running)
    lab.startRuntime()
    lab.run(.seconds(10))
    #expect(lab.pod("web") == nil)
    #expect(lab.pod("batch")?.status.phase == .succeeded)
  }

  /// The kubelet tries each pod once, and stops syncing pods once it considers the runtime down.
  @Test func withoutItsRuntimeTheKubeletTriesEachPodOnce() throws {
    let lab = Lab()
    lab.run(.seconds(3))
    let old = lab.add("old")
    lab.run { lab.isReady("old") }
    lab.run(.seconds(5))
    lab.stopRuntime()
    lab.run(.seconds(3))
    lab.add("new")
    lab.api.deletePod("old", grace: nil, at: lab.time.wall)
    lab.run(.seconds(25))
    let dial = "transport: Error while dialing: dial unix /run/containerd/containerd.sock: "
    let error = "rpc error: code = Unavailable desc = connection error: desc = "
    #expect(
      lab.events("new") == [
        "FailedCreatePodSandBox: Failed to create pod sandbox: "
          + "\(error)\"\(dial)connect: connection refused\""
      ])
    #expect(
      lab.pod("new")?.status.containerStatuses.first?.state
        == .waiting(reason: "ContainerCreating", message: ""))
    let quoted = "\"\(error)\\\"\(dial)connect: connection refused\\\"\""
    #expect(
      lab.events("old").suffix(2) == [
        "Killing: Stopping container web",
        "FailedKillPod: error killing pod: [failed to \"KillContainer\" for \"web\" with "
          + "KillContainerError: \(quoted), failed to \"KillPodSandbox\" for "
          + "\"\(old.metadata.uid.text)\" with KillPodSandboxError: \(quoted)]",
      ])

    lab.run(.seconds(5))
    lab.add("late")
    lab.run(.seconds(10))
    #expect(lab.pod("late")?.status.containerStatuses.isEmpty == true)
    lab.startRuntime()
    let wait = try #require(
      lab.run { lab.isReady("new") && lab.isReady("late") && lab.pod("old") == nil })
    #expect(wait < .seconds(5))
  }

  /// Calls to a paused runtime time out, and are not executed after it resumes.
  @Test func aRuntimeThatStandsStillCountsAsDown() throws {
    let lab = Lab()
    lab.run(.seconds(3))
    lab.add("web")
    lab.run { lab.isReady("web") }
    lab.run(.seconds(5))
    func ready() -> Condition? { lab.node?.status.conditions["Ready"] }
    lab.pauseRuntime()
    lab.run(.seconds(2))
    lab.add("new")
    lab.run(.seconds(27))
    #expect(ready()?.status == "True")
    lab.run(.seconds(13))
    #expect(ready()?.status == "False" && ready()?.message == "container runtime is down")
    #expect(lab.isReady("web"), "containers run on")
    #expect(lab.events("new").isEmpty)
    // `RunPodSandbox` may take twice the `runtimeRequestTimeout`.
    lab.run(.minutes(4))
    #expect(
      lab.events("new") == [
        "FailedCreatePodSandBox: Failed to create pod sandbox: rpc error: "
          + "code = DeadlineExceeded desc = context deadline exceeded"
      ])
    lab.resumeRuntime()
    #expect(lab.run { lab.isReady("new") && ready()?.status == "True" } != nil)
    #expect(lab.runtime.snapshot.sandboxes.count == 2)
  }

  @Test func aPullFailsWithItsRuntime() {
    let lab = Lab()
    lab.run(.seconds(3))
    lab.add("web")
    lab.run { lab.events("web").contains { $0.hasPrefix("Pulling") } }
    lab.run(.milliseconds(100))
    lab.stopRuntime()
    lab.run(.seconds(1))
    #expect(
      lab.events("web").contains(
        "Failed: Failed to pull image \"nginx:1.27\": rpc error: code = Unavailable desc = "
          + "error reading from server: EOF"))
    lab.startRuntime()
    #expect(lab.run { lab.isReady("web") } != nil)
  }

  @Test func aPowerLossEndsEverythingButTheImages() throws {
    let lab = Lab()
    lab.run(.seconds(3))
    lab.add("web")
    lab.run { lab.isReady("web") }
    lab.run(.seconds(3))
    let lost = lab.time.wall
    lab.powerCycle(.seconds(30))
    lab.api.log = []
    lab.run(.milliseconds(1300))
    let wait = try #require(lab.run { lab.isReady("web") })
    #expect(wait < .seconds(5))
    let status = try #require(lab.pod("web")?.status.containerStatuses.first)
    #expect(status.restartCount == 1)
    guard case .terminated(let end) = status.lastState else {
      Issue.record("there was an instance before")
      return
    }
    #expect(end.exitCode == 255 && end.reason == "Unknown")
    // The finish time is when the runtime restarted, not when the power was lost.
    #expect((end.finishedAt ?? lost) - lost > .seconds(28))
    #expect(lab.events("web").contains { $0.hasPrefix("SandboxChanged: Pod sandbox changed") })
    #expect(lab.events("web").filter { $0.hasPrefix("Pulling") }.count == 1)
    #expect(lab.events("worker-1").contains { $0.hasPrefix("Rebooted: Node worker-1 has been") })
  }

  @Test func afterAPowerLossInitContainersRunAgain() {
    let lab = Lab()
    lab.run(.seconds(3))
    lab.add("web") {
      var migration = Container()
      migration.name = "migrate"
      migration.image = "busybox"
      migration.command = ["sleep", "2"]
      $0.spec.initContainers = [migration]
    }
    lab.run { lab.isReady("web") }
    lab.run(.seconds(3))
    lab.powerCycle(.seconds(30))
    func restarts() -> [Int32] {
      let status = lab.pod("web")?.status
      return ((status?.initContainerStatuses ?? []) + (status?.containerStatuses ?? []))
        .map(\.restartCount)
    }
    #expect(lab.run(until: .minutes(1)) { restarts() == [1, 1] && lab.isReady("web") } != nil)
  }
}
