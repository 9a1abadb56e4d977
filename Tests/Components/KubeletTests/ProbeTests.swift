import Basics
import ControllerRuntime
import KubeAPI
import Testing

@testable import Kubelet

@Suite struct ProbeTests {
  private func probe(
    _ handler: String = "httpGet", port: JSONValue = .integer(80), delay: Int32 = 0,
    failures: Int32 = 3
  ) -> Probe {
    var probe = Probe()
    probe.initialDelaySeconds = delay
    probe.timeoutSeconds = 1
    probe.periodSeconds = 10
    probe.successThreshold = 1
    probe.failureThreshold = failures
    probe.carried = Carried(
      JSONObject([(handler, .object(JSONObject([("port", port)])))]))
    return probe
  }

  @Test func readinessFollowsItsProbe() throws {
    let lab = Lab()
    lab.run(.seconds(3))
    lab.add("web") { $0.spec.containers[0].readinessProbe = self.probe(delay: 15) }
    lab.run { lab.pod("web")?.status.phase == .running }
    #expect(!lab.isReady("web"))
    #expect(lab.pod("web")?.status.containerStatuses.first?.started == true)
    let wait = try #require(lab.run { lab.isReady("web") })
    #expect(wait > .seconds(12) && wait < .seconds(26))
    // A probe with a stable result costs no simulation steps.
    let steps = lab.steps
    lab.run(.minutes(10))
    #expect(lab.steps - steps < 220)

    lab.fault("web", .probes(.readiness))
    let fall = try #require(lab.run { !lab.isReady("web") })
    #expect(fall > .seconds(20) && fall < .seconds(31))
    #expect(
      lab.events("web").last
        == "Unhealthy: Readiness probe failed: HTTP probe failed with statuscode: 500")
    #expect(lab.pod("web")?.status.containerStatuses.first?.restartCount == 0)
    lab.fault("web", .probes([]))
    let rise = try #require(lab.run { lab.isReady("web") })
    #expect(rise < .seconds(11))
  }

  /// The liveness probe example from the Kubernetes documentation, whose server is healthy for ten
  /// seconds.
  @Test func theExampleOfALivenessProbeIsRestarted() throws {
    let lab = Lab()
    lab.run(.seconds(3))
    lab.add("web") {
      $0.spec.containers[0].image = "registry.k8s.io/e2e-test-images/agnhost:2.40"
      $0.spec.containers[0].args = ["liveness"]
      var probe = self.probe(delay: 3)
      probe.periodSeconds = 3
      let action = JSONObject([("path", .string("/healthz")), ("port", .integer(8080))])
      probe.carried = Carried(JSONObject([("httpGet", .object(action))]))
      $0.spec.containers[0].livenessProbe = probe
    }
    lab.run { lab.isReady("web") }
    let wait = try #require(
      lab.run { lab.pod("web")?.status.containerStatuses.first?.restartCount == 1 })
    #expect(wait > .seconds(15) && wait < .seconds(25))
    #expect(
      lab.events("web").contains(
        "Unhealthy: Liveness probe failed: HTTP probe failed with statuscode: 500"))
  }

  @Test func aProbeOfAPortThatNobodyServesFails() {
    let lab = Lab()
    lab.run(.seconds(3))
    func add(_ name: String, _ probe: Probe, _ change: (inout Container) -> Void = { _ in }) {
      lab.add(name) {
        $0.spec.containers[0].readinessProbe = probe
        change(&$0.spec.containers[0])
      }
    }
    var declared = ContainerPort()
    declared.name = "http"
    declared.containerPort = 80
    add("http", probe(port: .integer(81)))
    add("tcp", probe("tcpSocket", port: .integer(81))) { $0.ports = [declared] }
    add("unnamed", probe(port: .string("web"))) {
      $0.ports = [declared]
      $0.livenessProbe = $0.readinessProbe
    }
    add("named", probe(port: .string("http"))) { $0.ports = [declared] }
    // An unknown program is assumed to listen on any port, and every program on a port that its
    // arguments name.
    add("free", probe(port: .integer(81))) { $0.image = "shop/cart:1" }
    add("told", probe(port: .integer(81))) {
      $0.image = "shop/cart:1"
      $0.ports = [declared]
      $0.args = ["--health-probe-bind-address=:81"]
    }
    lab.run(.minutes(2))
    let ready = ["http", "tcp", "unnamed", "named", "free", "told"].filter(lab.isReady)
    #expect(ready == ["named", "free", "told"])
    func refusal(_ name: String) -> String {
      "dial tcp \(lab.pod(name)?.status.podIP ?? ""):81: connect: connection refused"
    }
    let url = "http://\(lab.pod("http")?.status.podIP ?? ""):81/"
    #expect(
      lab.events("http").contains(
        "Unhealthy: Readiness probe failed: Get \"\(url)\": \(refusal("http"))"))
    #expect(lab.events("tcp").contains("Unhealthy: Readiness probe failed: " + refusal("tcp")))
    #expect(
      lab.events("unnamed").contains(
        "Unhealthy: Readiness probe errored and resulted in unknown state: "
          + "strconv.Atoi: parsing \"web\": invalid syntax"))
    // A probe that errors instead of failing causes no restart.
    #expect(lab.pod("unnamed")?.status.containerStatuses.first?.restartCount == 0)
  }

  @Test func aWebServerAsItComesHasNoPagesButItsOwn() {
    let lab = Lab()
    lab.run(.seconds(3))
    func add(_ name: String, _ path: String, _ change: (inout Container) -> Void = { _ in }) {
      var probe = self.probe()
      probe.carried["httpGet"] = .object(
        JSONObject([("path", .string(path)), ("port", .integer(80))]))
      lab.add(name) {
        $0.spec.containers[0].readinessProbe = probe
        change(&$0.spec.containers[0])
      }
    }
    add("healthz", "/healthz")
    add("first", "/index.html")
    add("filled", "/healthz") {
      let mount = JSONObject([("mountPath", .string("/usr/share/nginx/html"))])
      $0.carried["volumeMounts"] = .array([.object(mount)])
    }
    add("own", "/healthz") { $0.image = "shop/cart:1" }
    lab.run(.minutes(2))
    #expect(
      ["healthz", "first", "filled", "own"].filter(lab.isReady) == ["first", "filled", "own"])
    let problem = "HTTP probe failed with statuscode: 404"
    #expect(lab.events("healthz").contains("Unhealthy: Readiness probe failed: " + problem))
    let views = lab.kubelet.view(at: lab.now).pods.filter { $0.key.name == "healthz" }
    #expect(views.first?.containers.first?.probeProblem == problem)
  }

  @Test func livenessRestartsTheContainer() throws {
    let lab = Lab()
    lab.run(.seconds(3))
    lab.add("web") { $0.spec.containers[0].livenessProbe = self.probe("tcpSocket") }
    lab.run { lab.isReady("web") }
    lab.fault("web", .probes(.liveness))
    let wait = try #require(
      lab.run {
        lab.pod("web")?.status.containerStatuses.first?.restartCount == 1 && lab.isReady("web")
      })
    #expect(wait > .seconds(20) && wait < .seconds(34))
    let events = lab.events("web")
    #expect(
      events.contains(
        "Unhealthy: Liveness probe failed: dial tcp 10.244.1.2:80: connect: connection refused"))
    #expect(events.contains("Killing: Container web failed liveness probe, will be restarted"))
    lab.run(.minutes(5))
    #expect(lab.pod("web")?.status.containerStatuses.first?.restartCount == 1)
    func container() -> KubeletView.Container? {
      lab.kubelet.view(at: lab.now).pods.first?.containers.first
    }
    #expect(container()?.wasKilledByLiveness == true)
    #expect(container()?.probeProblem == "dial tcp 10.244.1.2:80: connect: connection refused")
    // The next exit is a crash, not a liveness kill.
    lab.fault("web", .crash(exitCode: 1))
    lab.run(.seconds(2))
    #expect(container()?.wasKilledByLiveness == false)
  }

  /// The back-off is measured from the exit of the previous instance, so the first few restarts
  /// find it already expired.
  @Test func aContainerThatFailsItsLivenessProbeHasFourRestartsBeforeItHasToWait() throws {
    let lab = Lab()
    lab.run(.seconds(3))
    lab.add("web") {
      $0.spec.containers[0].livenessProbe = self.probe("tcpSocket", port: .integer(81))
    }
    func container() -> ContainerStatus? { lab.pod("web")?.status.containerStatuses.first }
    func isHeldBack() -> Bool {
      guard case .waiting(let reason, _)? = container()?.state else { return false }
      return reason == "CrashLoopBackOff"
    }
    #expect(lab.run { isHeldBack() } != nil)
    #expect(container()?.restartCount == 4)
  }

  /// The pod is stopped once no container is running or will be restarted.
  @Test func aContainerThatIsNotToBeRestartedEndsWithItsPod() {
    let lab = Lab()
    lab.run(.seconds(3))
    lab.add("web") {
      $0.spec.restartPolicy = "Never"
      $0.spec.containers[0].livenessProbe = self.probe("tcpSocket", port: .integer(81))
    }
    #expect(lab.run { lab.pod("web")?.status.phase == .succeeded } != nil)
    #expect(lab.events("web").contains("Killing: Stopping container web"))
  }

  @Test func aStartupProbeHoldsTheOthersBack() throws {
    let lab = Lab()
    lab.run(.seconds(3))
    lab.add("web") {
      $0.spec.containers[0].startupProbe = self.probe(delay: 20, failures: 30)
      $0.spec.containers[0].readinessProbe = self.probe()
    }
    lab.run { lab.pod("web")?.status.phase == .running }
    #expect(lab.pod("web")?.status.containerStatuses.first?.started == false)
    let wait = try #require(lab.run { lab.isReady("web") })
    #expect(wait > .seconds(17) && wait < .seconds(31))
    #expect(lab.pod("web")?.status.containerStatuses.first?.started == true)
  }

  @Test func theDocumentationsLivenessExample() throws {
    let lab = Lab()
    lab.run(.seconds(3))
    lab.add("liveness-exec") {
      $0.spec.containers[0].image = "registry.k8s.io/busybox:1.27.2"
      $0.spec.containers[0].args = [
        "/bin/sh", "-c", "touch /tmp/healthy; sleep 30; rm -f /tmp/healthy; sleep 600",
      ]
      var probe = Probe()
      probe.initialDelaySeconds = 5
      probe.periodSeconds = 5
      probe.failureThreshold = 3
      probe.carried = Carried(
        JSONObject([
          (
            "exec",
            .object(
              JSONObject([("command", .array([.string("cat"), .string("/tmp/healthy")]))]))
          )
        ]))
      $0.spec.containers[0].livenessProbe = probe
    }
    lab.run { lab.isReady("liveness-exec") }
    // 30 s of health, three failures 5 s apart, then 30 s of grace for a shell that ignores SIGTERM.
    let wait = try #require(
      lab.run { lab.pod("liveness-exec")?.status.containerStatuses.first?.restartCount == 1 })
    #expect(wait > .seconds(70) && wait < .seconds(80))
    #expect(
      lab.events("liveness-exec").contains(
        "Unhealthy: Liveness probe failed: cat: can't open '/tmp/healthy': No such file or directory\n"
      ))
  }
}
