import Basics
import Engine
import KubeAPI
import KubeProxy
import Kubectl
import Scenarios
import TestSupport
import Testing

/// What the recordings of a real node cannot show: disks, limits, long waits and assumptions.
struct ContainerFailureTests {
  private func pod(_ name: String, _ spec: String) -> String {
    "- apply: {apiVersion: v1, kind: Pod, metadata: {name: \(name)}, spec: {\(spec)}}\n"
  }

  private func nginx(_ configuration: String) -> String {
    "- apply: {apiVersion: v1, kind: ConfigMap, metadata: {name: site}, "
      + "data: {default.conf: '\(configuration)'}}\n"
      + pod(
        "web",
        "volumes: [{name: c, configMap: {name: site}}], containers: [{name: web, image: nginx, "
          + "volumeMounts: [{name: c, mountPath: /etc/nginx/conf.d}]}]")
  }

  private let boot: String = "- until: converged\n"

  @Test func aNewDiskBelongsToRootUntilAPodHasAnFSGroup() throws {
    func writer(_ name: String, _ security: String) -> String {
      pod(
        name,
        "restartPolicy: Never, securityContext: {\(security)}, "
          + "volumes: [{name: d, persistentVolumeClaim: {claimName: data}}], "
          + "containers: [{name: a, image: busybox, volumeMounts: [{name: d, mountPath: /d}], "
          + "command: [sh, -c, 'mkdir -p /d/a && echo \(name) >> /d/a/f && cat /d/a/f']}]")
        + "- wait: 1m\n"
    }
    try expectPasses(
      boot + """
        - apply:
            apiVersion: v1
            kind: PersistentVolumeClaim
            metadata: {name: data}
            spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}

        """ + writer("first", "runAsUser: 1000") + writer("root", "")
        + writer("last", "runAsUser: 1000, fsGroup: 2000") + """
          - {kubectl: logs first, output: Permission denied}
          - {kubectl: logs last, output: "root\\nlast"}
          """)
  }

  @Test func aLimitOfAFewBytesStopsTheSandboxOrTheContainer() throws {
    let small = "{name: a, image: nginx, resources: {limits: {memory: 3500m}}}"
    try expectPasses(
      boot + pod("alone", "containers: [\(small)]")
        + pod("pair", "restartPolicy: Never, containers: [\(small), {name: b, image: redis}]") + """
          - wait: 30s
          - {kubectl: get pod alone, output: ContainerCreating}
          - {kubectl: describe pod alone, output: "memory limit too low?"}
          - {kubectl: get pod pair, output: StartError}
          - kubectl: set resources deploy/coredns -n kube-system --limits memory=3500m --requests memory=1
            output: fractional byte value "3500m" is invalid
          """)
  }

  /// 1.36 syncs a pod again when its back-off ends, or after a minute. Only a sync sets the reason.
  @Test func crashLoopBackOffShowsOnceTheBackOffIsLongerThanAMinute() throws {
    var world = try expectPasses(boot + "- kubectl: run app --image busybox -- false").world
    var shown: [Int] = []
    for second in 0..<600 {
      world.advance(to: world.now + .seconds(1))
      let pod = try #require(world.object(.pod, ObjectKey(namespace: "default", name: "app"))?.pod)
      if PodSummary(pod).status == .crashLoopBackOff { shown.append(second) }
    }
    #expect(shown.count { $0 < 120 } < 15)
    #expect(shown.count { $0 >= 240 } > 120)
  }

  @Test func aFollowerGetsTheLastLineOfADeletedPod() throws {
    var world = try expectPasses(
      boot + """
        - kubectl: run app --image busybox -- sh -c 'trap "echo stopping; exit" TERM; sleep 999 & wait'
        - wait: 20s
        """
    ).world
    var follower = KubectlDriver(KubectlInvocation(line: "logs -f app"))
    func follow(for span: Span) {
      let end = world.now + span
      while world.now < end {
        follower.pump(&world)
        world.advance(to: world.now + .milliseconds(50))
      }
    }
    follow(for: .seconds(3))
    #expect(world.kubectl("delete pod app").exitCode == 0)
    world.advance(to: world.now + .seconds(10))
    follow(for: .seconds(3))
    #expect(follower.invocation.output == "stopping\n")
    #expect(follower.invocation.exitCode == 0)
  }

  @Test(.enabled(if: Repository.playsLongTests))
  func probesAreLoggedOnceEachHoweverOftenTheLogIsRead() throws {
    var world = try expectPasses(
      boot
        + pod(
          "web", "containers: [{name: a, image: nginx, livenessProbe: {httpGet: {port: 80}}}]")
        + "- wait: 1m"
    ).world
    func count() -> Int {
      world.kubectl("logs web").text.split(separator: "\n").count { $0.contains("kube-probe") }
    }
    let before = count()
    _ = world.kubectl("exec web -- true")
    world.advance(to: world.now + .seconds(100))
    #expect(before > 3 && count() == before + 10)
    world.advance(to: world.now + .hours(4))
    #expect(count() == 1000)
  }

  @Test func nginxReloadsOnlyAValidConfiguration() throws {
    try expectPasses(
      boot + """
        - kubectl: run web --image nginx
        - wait: 20s
        - kubectl: exec web -- sed -i s/80/8080/ /etc/nginx/conf.d/default.conf
        - {kubectl: "exec web -- curl -s localhost:80", output: Welcome}
        - kubectl: exec web -- nginx -s reload
        - {kubectl: "exec web -- curl -s localhost:80", exitCode: 7}
        - kubectl: exec web -- sed -i s/listen/lisen/ /etc/nginx/conf.d/default.conf
        - {kubectl: exec web -- nginx -s reload, exitCode: 1, output: unknown directive "lisen"}
        - {kubectl: "exec web -- curl -s localhost:8080", output: Welcome}
        """)
  }

  @Test func aProxyToItselfEnds() throws {
    try expectPasses(
      boot + nginx("server { location / { proxy_pass http://localhost; } }") + """
        - wait: 20s
        - {kubectl: exec web -- curl -s localhost, output: 500 Internal Server Error}
        """)
  }

  @Test func aConnectionSaysWhetherItWasAssumed() throws {
    let world = try expectPasses(
      boot + nginx("server { listen 127.0.0.1:81; listen 80; rewrite ^ /a; }") + """
        - kubectl: run own --image shop/cart:1
        - wait: 20s
        - {kubectl: logs web, output: "not simulated: nginx's directive rewrite"}
        """
    ).world
    func pod(_ name: String) throws -> Pod {
      try #require(world.object(.pod, ObjectKey(namespace: "default", name: name))?.pod)
    }
    func result(_ name: String, _ port: Int32, isUDP: Bool = false) throws -> String {
      var backend = Backend(ip: try pod(name).status.podIP, port: port)
      backend.isUDP = isUDP
      let node = try #require(world.host(named: "worker-1")).id
      switch world.acceptance(from: node, to: backend) {
      case .success(let acceptance): return acceptance == .observed ? "observed" : "assumed"
      case .failure(let failure): return failure.words
      }
    }
    #expect(try result("web", 80) == "observed")
    #expect(try result("web", 80, isUDP: true) == "refused")
    #expect(try result("web", 81) == "refused")
    #expect(try result("own", 80) == "assumed")
    #expect(
      try world.assumptions(ofContainer: "web", in: pod("web")) == ["nginx's directive rewrite"])
    #expect(
      try world.assumptions(ofContainer: "own", in: pod("own")).contains("the image shop/cart:1"))
  }
}
