import Basics
import ControllerRuntime
import KubeAPI
import Testing

@testable import Kubelet

@Suite struct PodLifecycleTests {
  @Test func startsAPod() throws {
    let lab = Lab()
    lab.run(.seconds(3))
    lab.api.log = []
    lab.add("web")
    let wait = try #require(lab.run { lab.isReady("web") })
    #expect(wait > .milliseconds(500) && wait < .seconds(7))
    let status = try #require(lab.pod("web")?.status)
    #expect(status.phase == .running)
    #expect(status.podIP == "10.244.1.2")
    #expect(status.hostIP == "192.168.0.11")
    #expect(
      status.conditions.map(\.type) == [
        "PodReadyToStartContainers", "Initialized", "Ready", "ContainersReady", "PodScheduled",
      ])
    #expect(status.conditions.allSatisfy { $0.status == "True" })
    let container = try #require(status.containerStatuses.first)
    #expect(container.state.isRunning && container.ready && container.restartCount == 0)
    #expect(container.image == "docker.io/library/nginx:1.27")
    #expect(container.containerID.hasPrefix("containerd://") && container.containerID.count == 77)
    lab.run(.seconds(30))
    // ContainerCreating, perhaps the sandbox, and Running: two or three updates, as in reality.
    #expect((2...3).contains(lab.statusUpdates))
    let events = lab.events("web")
    #expect(events.map { $0.prefix { $0 != ":" } } == ["Pulling", "Pulled", "Created", "Started"])
    #expect(events[0] == "Pulling: Pulling image \"nginx:1.27\"")
    #expect(events[1].hasSuffix("Image size: 72404038 bytes."))
    #expect(events[2] == "Created: Container created")
  }

  @Test(arguments: [0, 250, 500, 750])
  func aStartedContainerIsReportedWithoutWaitingForThePeriodicRelist(phase: Int) throws {
    let lab = Lab()
    lab.run(.milliseconds(.init(3000 + phase)))
    lab.add("web")
    try #require(lab.run { lab.events("web").contains { $0.hasPrefix("Started") } } != nil)
    let wait = try #require(lab.run { lab.isReady("web") })
    #expect(wait <= .milliseconds(100))
  }

  @Test func theSecondPodFindsTheImage() {
    let lab = Lab()
    lab.run(.seconds(3))
    lab.add("one")
    lab.run { lab.isReady("one") }
    lab.add("two")
    let wait = lab.run { lab.isReady("two") }
    #expect((wait ?? .hours(1)) < .seconds(2))
    #expect(
      lab.events("two")[0]
        == "Pulled: Container image \"nginx:1.27\" already present on machine and can be accessed by the pod"
    )
    #expect(lab.pod("two")?.status.podIP == "10.244.1.3")
    lab.run(.seconds(11))
    #expect(lab.node?.status.images.first?.names.last == "docker.io/library/nginx:1.27")
  }

  @Test func terminatesGracefully() throws {
    let lab = Lab()
    lab.run(.seconds(3))
    lab.add("web")
    lab.run { lab.isReady("web") }
    lab.run(.seconds(5))
    lab.api.log = []
    lab.api.deletePod("web", grace: nil, at: lab.time.wall)
    lab.run(.milliseconds(50))
    // The pod's phase stays Running while it terminates.
    #expect(lab.pod("web")?.status.phase == .running)
    #expect(lab.events("web").last == "Killing: Stopping container web")
    let wait = try #require(lab.run { lab.pod("web") == nil })
    #expect(wait < .milliseconds(1300))
    lab.run(.seconds(2))
    #expect(lab.statusUpdates == 1)
    #expect(lab.count("delete /api/v1/namespaces/default/pods/web") == 1)
    #expect(lab.runtime.snapshot.sandboxes.isEmpty)
    #expect(lab.runtime.snapshot.containers.isEmpty)
    #expect(lab.kubelet.view(at: lab.now).pods.isEmpty)
  }

  @Test func aProcessThatIgnoresSIGTERMDiesAtTheEndOfItsGrace() throws {
    let lab = Lab()
    lab.run(.seconds(3))
    lab.add("sleeper") {
      $0.spec.containers[0].image = "busybox"
      $0.spec.containers[0].command = ["sleep", "3600"]
      $0.spec.terminationGracePeriodSeconds = 10
    }
    lab.run { lab.isReady("sleeper") }
    lab.run(.seconds(2))
    lab.api.deletePod("sleeper", grace: nil, at: lab.time.wall)
    let wait = try #require(lab.run { lab.pod("sleeper") == nil })
    #expect(wait > .seconds(10) && wait < .milliseconds(10_300))
    #expect(lab.notes.contains("container web of pod default/sleeper exited with code 137 (Error)"))
  }

  /// The pod worker is still handling the first deletion (`SyncTerminatingPod` can't be cancelled).
  @Test func aSecondDeletionDoesNotHastenTheFirst() throws {
    let lab = Lab()
    lab.run(.seconds(3))
    lab.add("sleeper") {
      $0.spec.containers[0].image = "busybox"
      $0.spec.containers[0].command = ["sleep", "3600"]
      $0.spec.terminationGracePeriodSeconds = 10
    }
    lab.run { lab.isReady("sleeper") }
    lab.run(.seconds(2))
    lab.api.deletePod("sleeper", grace: nil, at: lab.time.wall)
    lab.run(.seconds(1))
    lab.api.deletePod("sleeper", grace: 1, at: lab.time.wall)
    let wait = try #require(lab.run { lab.pod("sleeper") == nil })
    #expect(wait > .seconds(9))
  }

  @Test func aForcedDeletionStillStopsTheContainers() {
    let lab = Lab()
    lab.run(.seconds(3))
    lab.add("web")
    lab.run { lab.isReady("web") }
    lab.api.delete(ObjectReference(.pod, ObjectKey(namespace: "default", name: "web")))
    lab.run(.seconds(5))
    #expect(lab.runtime.snapshot.containers.isEmpty)
    #expect(lab.kubelet.view(at: lab.now).pods.isEmpty)
  }

  @Test func initContainersRunOneByOne() throws {
    let lab = Lab()
    lab.run(.seconds(3))
    lab.add("app") { pod in
      for seconds in [2, 3] {
        var container = Container()
        container.name = "init-\(seconds)"
        container.image = "busybox"
        container.command = ["sh", "-c", "sleep \(seconds)"]
        pod.spec.initContainers.append(container)
      }
    }
    lab.run(.seconds(2))
    let early = try #require(lab.pod("app")?.status)
    #expect(early.phase == .pending)
    #expect(
      early.conditions["Initialized"]?.message
        == "containers with incomplete status: [init-2 init-3]")
    #expect(early.containerStatuses[0].state == .waiting(reason: "PodInitializing", message: ""))
    // A running init container is not ready either.
    _ = try #require(
      lab.run {
        if case .running = lab.pod("app")?.status.initContainerStatuses.first?.state {
          true
        } else {
          false
        }
      })
    let running = try #require(lab.pod("app")?.status)
    #expect(running.initContainerStatuses.map(\.ready) == [false, false])
    #expect(
      running.conditions["Initialized"]?.message
        == "containers with incomplete status: [init-2 init-3]")
    let wait = try #require(lab.run { lab.isReady("app") })
    #expect(wait > .milliseconds(4500))
    let status = try #require(lab.pod("app")?.status)
    #expect(status.initContainerStatuses.map(\.ready) == [true, true])
    guard case .terminated(let end) = status.initContainerStatuses[1].state else {
      Issue.record("the init container should have ended")
      return
    }
    #expect(end.reason == "Completed" && end.exitCode == 0)
  }

  /// Common wait-for-service scripts, each with the service that it waits for.
  @Test(arguments: [
    (
      "until nslookup db.$(echo default).svc.cluster.local; do sleep 2; done",
      "db"
    ),
    ("until getent hosts cache; do echo waiting; sleep 1; done", "cache"),
    ("while ! nc -z -w 2 db.shop 5432; do sleep 1; done;", "shop/db"),
    (
      "for i in $(seq 1 9); do wget -qO- http://${BACKEND}/ok && exit 0; sleep 5; done; exit 1",
      "back"
    ),
    (
      """
      until [ "$(wget --server-response -O /dev/null back 2>&1 | awk '/^  HTTP/{print $2}')" = 200 ]
      do sleep 3; done
      """, "back"
    ),
    (
      "until curl --include --user-agent me --user a:b back | grep -q '200 OK'; do sleep 3; done",
      "back"
    ),
    ("until mysqladmin ping -h mysql --silent; do sleep 3; done", "mysql"),
    ("until curl -sf -o /dev/null https://api.shop.svc:8443/healthz; do sleep 3; done", "shop/api"),
  ])
  func anInitContainerWaitsForItsService(script: String, service: String) throws {
    let parts = service.split(separator: "/").map(String.init)
    let key = ObjectKey(namespace: parts.count > 1 ? parts[0] : "default", name: parts.last ?? "")
    let lab = Lab()
    lab.run(.seconds(3))
    lab.add("app") { pod in
      var container = Container()
      container.name = "wait"
      container.image = "shop/tools:1"
      container.command = ["sh", "-c", script]
      container.carried["env"] = .array([
        .object(JSONObject([("name", .string("BACKEND")), ("value", .string("back:80"))]))
      ])
      pod.spec.initContainers.append(container)
    }
    lab.run(.seconds(30))
    #expect(lab.pod("app")?.status.conditions["Initialized"]?.status == "False")
    #expect(Set(lab.looked) == [key])
    lab.services.insert(key)
    #expect(lab.run { lab.isReady("app") } != nil)
  }

  /// An init container with an unknown program is assumed to exit.
  @Test func anUnknownProgramOfAnInitContainerEnds() {
    let lab = Lab()
    lab.run(.seconds(3))
    lab.add("app") { pod in
      var migration = Container()
      migration.name = "migrate"
      migration.image = "shop/migrations:7"
      var sidecar = migration
      sidecar.name = "proxy"
      sidecar.restartPolicy = "Always"
      pod.spec.initContainers = [migration, sidecar]
    }
    #expect(lab.run { lab.isReady("app") } != nil)
    let states = lab.pod("app")?.status.initContainerStatuses.map(\.state.isRunning)
    #expect(states == [false, true])
  }

  /// The example from the Kubernetes documentation: allocating 250M with a limit of 100Mi.
  @Test func aContainerThatTakesMoreMemoryThanItMayIsKilled() {
    let lab = Lab()
    lab.run(.seconds(3))
    for (name, mebibytes) in [("small", 100), ("big", 300)] {
      lab.add(name) {
        $0.spec.containers[0].image = "polinux/stress"
        $0.spec.containers[0].command = ["stress"]
        $0.spec.containers[0].args = ["--vm", "1", "--vm-bytes", "250M", "--vm-hang", "1"]
        $0.spec.containers[0].resources.limits["memory"] = Quantity(Int64(mebibytes) << 20)
      }
    }
    lab.run(.seconds(20))
    #expect(lab.pod("big")?.status.containerStatuses.first?.restartCount == 0)
    let status = lab.pod("small")?.status.containerStatuses.first
    #expect((status?.restartCount ?? 0) > 0)
    guard case .terminated(let end)? = status?.lastState else {
      Issue.record("it should have been restarted")
      return
    }
    #expect(end.reason == "OOMKilled" && end.exitCode == 137)
  }

  @Test func aJobsPodSucceeds() throws {
    let lab = Lab()
    lab.run(.seconds(3))
    lab.add("job") {
      $0.spec.restartPolicy = "Never"
      $0.spec.containers[0].image = "busybox"
      $0.spec.containers[0].command = ["sh", "-c", "echo hello; sleep 5"]
    }
    _ = try #require(lab.run { lab.pod("job")?.status.phase == .succeeded })
    let status = try #require(lab.pod("job")?.status)
    #expect(status.conditions["Ready"]?.reason == "PodCompleted")
    #expect(status.podIP == "10.244.1.2")
    lab.run(.seconds(60))
    #expect(lab.pod("job") != nil)
    #expect(lab.runtime.snapshot.sandboxes.allSatisfy { !$0.isReady })
  }
}
