import Basics
import ContainerModel
import ControllerRuntime
import KubeAPI
import TestSupport
import Testing

@testable import Kubelet

@Suite struct PodProblemTests {
  private func waiting(_ lab: Lab, _ name: String) -> (reason: String, message: String)? {
    guard
      case .waiting(let reason, let message)? = lab.pod(name)?.status.containerStatuses.first?.state
    else { return nil }
    return (reason, message)
  }

  @Test func anImageThatDoesNotExist() throws {
    let lab = Lab()
    lab.run(.seconds(3))
    lab.add("bad") { $0.spec.containers[0].image = "shop/does-not-exist:v1" }
    let first = lab.run { self.waiting(lab, "bad")?.reason == "ErrImagePull" }
    #expect(first != nil)
    let text =
      "failed to pull and unpack image \"docker.io/shop/does-not-exist:v1\": failed to resolve "
      + "image: pull access denied, repository does not exist or may require authorization: server "
      + "message: insufficient_scope: authorization failed"
    #expect(waiting(lab, "bad")?.message == text)
    lab.run { self.waiting(lab, "bad")?.reason == "ImagePullBackOff" }
    #expect(
      waiting(lab, "bad")?.message
        == "Back-off pulling image \"shop/does-not-exist:v1\": ErrImagePull: " + text)
    let events = lab.events("bad")
    #expect(events.contains("Failed: Failed to pull image \"shop/does-not-exist:v1\": \(text)"))
    #expect(events.contains("Failed: Error: ErrImagePull"))
    #expect(events.contains("Failed: Error: ImagePullBackOff"))
    #expect(lab.pod("bad")?.status.phase == .pending)
    #expect(lab.pod("bad")?.status.conditions.isTrue("PodReadyToStartContainers") == true)
    // The pod can still be deleted.
    lab.api.deletePod("bad", grace: nil, at: lab.time.wall)
    #expect(lab.run { lab.pod("bad") == nil } != nil)
  }

  @Test(arguments: [
    ("ngnix:1.27", "", "pull access denied, repository does not exist or may require"),
    (
      "nginx:lattest", "rpc error: code = NotFound desc = ",
      "docker.io/library/nginx:lattest: not found"
    ),
  ])
  func aMisspeltImageIsNotPulled(image: String, code: String, problem: String) {
    let lab = Lab()
    lab.run(.seconds(3))
    lab.add("bad") { $0.spec.containers[0].image = image }
    #expect(lab.run { self.waiting(lab, "bad")?.reason == "ErrImagePull" } != nil)
    let text =
      "\(code)failed to pull and unpack image \"docker.io/library/\(image)\": "
      + "failed to resolve image: \(problem)"
    #expect(waiting(lab, "bad")?.message.hasPrefix(text) == true)
    #expect(lab.run { self.waiting(lab, "bad")?.reason == "ImagePullBackOff" } != nil)
  }

  @Test func anAbsentImageThatIsNeverPulled() {
    let lab = Lab()
    lab.run(.seconds(3))
    lab.add("bad") { $0.spec.containers[0].imagePullPolicy = "Never" }
    lab.run { self.waiting(lab, "bad")?.reason == "ErrImageNeverPull" }
    let message = "Container image \"nginx:1.27\" is not present with pull policy of Never"
    #expect(waiting(lab, "bad")?.message == message)
    let events = lab.events("bad")
    #expect(events.contains("ErrImageNeverPull: " + message))
    #expect(events.contains("Failed: Error: ErrImageNeverPull"))
  }

  @Test(arguments: [
    ("Nginx:1.27", "invalid reference format: repository name (library/Nginx) must be lowercase"),
    ("nginx:1.27:latest", "invalid reference format"),
  ])
  func anImageWithoutAValidName(image: String, problem: String) {
    let lab = Lab()
    lab.run(.seconds(3))
    lab.add("bad") { $0.spec.containers[0].image = image }
    lab.run { self.waiting(lab, "bad")?.reason == "InvalidImageName" }
    let message =
      "Failed to apply default image tag \"\(image)\": couldn't parse image name \"\(image)\": "
      + problem
    #expect(waiting(lab, "bad")?.message == message)
    #expect(lab.events("bad").contains("InspectFailed: " + message))
    #expect(lab.events("bad").contains("Failed: Error: InvalidImageName"))
  }

  @Test func aMissingConfigMapHoldsThePodBack() {
    let lab = Lab()
    lab.run(.seconds(3))
    lab.add("web") { pod in
      var volume = Volume()
      volume.name = "settings"
      volume.carried = Carried(
        JSONObject([("configMap", .object(JSONObject([("name", .string("shop"))])))]))
      pod.spec.volumes = [volume]
    }
    lab.run(.seconds(20))
    #expect(waiting(lab, "web")?.reason == "ContainerCreating")
    #expect(
      lab.events("web").contains(
        "FailedMount: MountVolume.SetUp failed for volume \"settings\" : configmap \"shop\" not found"
      ))
    lab.api.put(ConfigMap(name: "shop", namespace: "default").boxed)
    #expect(lab.run { lab.isReady("web") } != nil)
  }

  @Test func aMissingConfigMapInTheEnvironment() {
    let lab = Lab()
    lab.run(.seconds(3))
    lab.add("web") { pod in
      pod.spec.containers[0].carried = Carried(
        JSONObject([
          (
            "envFrom",
            .array([
              .object(
                JSONObject([("configMapRef", .object(JSONObject([("name", .string("shop"))])))]))
            ])
          )
        ]))
    }
    lab.run { self.waiting(lab, "web")?.reason == "CreateContainerConfigError" }
    #expect(waiting(lab, "web")?.message == "configmap \"shop\" not found")
    lab.api.put(ConfigMap(name: "shop", namespace: "default").boxed)
    #expect(lab.run { lab.isReady("web") } != nil)
  }

  private func object(_ fields: (String, JSONValue)...) -> JSONValue { .object(JSONObject(fields)) }

  private func put(_ lab: Lab, _ keys: String...) {
    var map = ConfigMap(name: "shop", namespace: "default")
    for key in keys { map.data[key] = "info" }
    if let old = lab.api.get(ConfigMap.self, "shop", "default") { map.metadata = old.metadata }
    lab.api.put(map.boxed)
  }

  @Test func aKeyThatTheEnvironmentDoesNotFind() {
    let lab = Lab()
    lab.run(.seconds(3))
    put(lab, "LOG_LEVEL")
    func add(_ name: String, isOptional: Bool) {
      let reference = object(
        ("key", .string("LOGLEVEL")), ("name", .string("shop")), ("optional", .bool(isOptional)))
      let source = object(("configMapKeyRef", reference))
      let variable = object(("name", .string("LEVEL")), ("valueFrom", source))
      lab.add(name) { $0.spec.containers[0].carried["env"] = .array([variable]) }
    }
    add("web", isOptional: false)
    add("easy", isOptional: true)
    lab.run { self.waiting(lab, "web")?.reason == "CreateContainerConfigError" }
    let message = "couldn't find key LOGLEVEL in ConfigMap default/shop"
    #expect(waiting(lab, "web")?.message == message)
    #expect(lab.events("web").contains("Failed: Error: " + message))
    #expect(lab.run { lab.isReady("easy") } != nil)
    put(lab, "LOGLEVEL")
    // Each retry sees the updated ConfigMap, without waiting a minute for the node's cached copy to
    // expire.
    #expect(lab.run(until: .seconds(20)) { lab.isReady("web") } != nil)
  }

  @Test func aResourceOfAContainerThatIsNotThere() {
    let lab = Lab()
    lab.run(.seconds(3))
    func add(_ name: String, from container: String) {
      let reference = object(
        ("containerName", .string(container)), ("resource", .string("limits.cpu")))
      let source = object(("resourceFieldRef", reference))
      let variable = object(("name", .string("CPUS")), ("valueFrom", source))
      lab.add(name) { $0.spec.containers[0].carried["env"] = .array([variable]) }
    }
    add("bad", from: "wbe")
    add("good", from: "web")
    #expect(lab.run { self.waiting(lab, "bad")?.reason == "CreateContainerConfigError" } != nil)
    #expect(waiting(lab, "bad")?.message == "container wbe not found")
    #expect(lab.run { lab.isReady("good") } != nil)
  }

  @Test(
    arguments: [
      ("nginx:1.27", nil, "container has runAsNonRoot and image will run as root"),
      ("shop/cart:1", 0, "container's runAsUser breaks non-root policy"),
      (
        "memcached:1.6", nil,
        "container has runAsNonRoot and image has non-numeric user (memcache), cannot verify user is "
          + "non-root"
      ),
    ] as [(String, Int64?, String)])
  func aContainerThatMustNotRunAsRoot(image: String, user: Int64?, problem: String) {
    let lab = Lab()
    lab.run(.seconds(3))
    let pod = lab.add("bad") {
      $0.spec.containers[0].image = image
      $0.spec.containers[0].carried["securityContext"] = self.object(
        ("runAsNonRoot", .bool(true)), ("runAsUser", user.map { JSONValue.integer($0) } ?? .null))
    }
    #expect(lab.run { self.waiting(lab, "bad")?.reason == "CreateContainerConfigError" } != nil)
    let message = "\(problem) (pod: \"bad_default(\(pod.metadata.uid.text))\", container: web)"
    #expect(waiting(lab, "bad")?.message == message)
    #expect(lab.events("bad").contains("Failed: Error: " + message))
  }

  /// `runAsNonRoot` passes if the pod sets a non-root user, or if the image is unknown to the
  /// simulator.
  @Test func otherUsersThanRootMayRun() {
    let lab = Lab()
    lab.run(.seconds(3))
    lab.add("numbered") {
      $0.spec.containers[0].image = "nginxinc/nginx-unprivileged"
      $0.spec.carried["securityContext"] = self.object(
        ("runAsNonRoot", .bool(true)), ("runAsUser", .integer(1000)))
    }
    lab.add("own") {
      $0.spec.containers[0].image = "shop/cart:1"
      $0.spec.carried["securityContext"] = self.object(("runAsNonRoot", .bool(true)))
    }
    #expect(lab.run { lab.isReady("numbered") && lab.isReady("own") } != nil)
  }

  /// A pod whose container takes `LEVEL` from the key of the ConfigMap `shop`.
  private func addReader(_ lab: Lab) {
    let reference = object(("key", .string("LOG_LEVEL")), ("name", .string("shop")))
    let source = object(("configMapKeyRef", reference))
    let variable = object(("name", .string("LEVEL")), ("valueFrom", source))
    put(lab, "LOG_LEVEL")
    lab.add("web") { $0.spec.containers[0].carried["env"] = .array([variable]) }
  }

  /// A running container keeps its environment. The ConfigMap is read again when the container
  /// restarts.
  @Test func aConfigMapThatWentIsMissedAtTheNextStart() {
    let lab = Lab()
    lab.run(.seconds(3))
    addReader(lab)
    lab.run { lab.isReady("web") }
    lab.run(.seconds(10))
    lab.api.delete(ObjectReference(.configMap, ObjectKey(namespace: "default", name: "shop")))
    lab.run(.seconds(10))
    #expect(lab.isReady("web"))
    lab.fault("web", .crash(exitCode: 1))
    lab.run { self.waiting(lab, "web")?.reason == "CreateContainerConfigError" }
    #expect(waiting(lab, "web")?.message == "configmap \"shop\" not found")
    #expect(lab.events("web").contains("Failed: Error: configmap \"shop\" not found"))
    put(lab, "LOG_LEVEL")
    #expect(lab.run { lab.isReady("web") } != nil)
  }

  /// A disconnected node keeps using its cached ConfigMap for as long as the cache entry is in use.
  @Test func withoutTheAPIAContainerIsMadeOfWhatWasReadLast() {
    let lab = Lab()
    lab.run(.seconds(3))
    addReader(lab)
    lab.run { lab.isReady("web") }
    lab.run(.seconds(10))
    lab.cutOff()
    lab.run(.minutes(1))
    lab.fault("web", .crash(exitCode: 1))
    lab.run(.seconds(5))
    #expect(lab.runtime.snapshot.containers.map(\.state) == [.exited, .running])
    lab.run(.minutes(6))
    lab.fault("web", .crash(exitCode: 1))
    // The second restart waits for the back-off.
    lab.run(.seconds(40))
    #expect(lab.runtime.snapshot.containers.map(\.state) == [.exited, .exited])
    lab.isCutOff = false
    let isBack = lab.run {
      lab.pod("web")?.status.containerStatuses.first?.restartCount == 2 && lab.isReady("web")
    }
    #expect(isBack != nil)
    // Wait for the queued Events to be retried.
    lab.run(.seconds(20))
    #expect(
      lab.events("web").contains(
        "Failed: Error: failed to sync configmap cache: timed out waiting for the condition"))
  }

  @Test func aKeyThatAVolumeDoesNotFind() {
    let lab = Lab()
    lab.run(.seconds(3))
    put(lab, "LOG_LEVEL")
    lab.add("web") { pod in
      let item = self.object(("key", .string("nope")), ("path", .string("x")))
      var volume = Volume()
      volume.name = "c"
      volume.carried["configMap"] = self.object(
        ("items", .array([item])), ("name", .string("shop")))
      pod.spec.volumes = [volume]
    }
    func problem() -> String? {
      if case .volumes(let error)? = lab.kubelet.view(at: lab.now).pods.first?.wait {
        error
      } else {
        nil
      }
    }
    lab.run(.seconds(20))
    #expect(waiting(lab, "web")?.reason == "ContainerCreating")
    let message =
      "MountVolume.SetUp failed for volume \"c\" : "
      + "configmap references non-existent config key: nope"
    #expect(lab.events("web").contains("FailedMount: " + message))
    #expect(problem() == message)
    put(lab, "nope")
    #expect(lab.run { lab.isReady("web") } != nil)
    #expect(problem() == nil)
  }

  /// A pod whose container mounts a volume `v` of this kind.
  private func add(_ name: String, _ lab: Lab, _ kind: String, _ source: JSONValue) {
    lab.add(name) { pod in
      var volume = Volume()
      volume.name = "v"
      volume.carried[kind] = source
      pod.spec.volumes = [volume]
      let mount = self.object(("mountPath", .string("/v")), ("name", .string("v")))
      pod.spec.containers[0].carried["volumeMounts"] = .array([mount])
    }
  }

  @Test func volumesThatNoNodeCanMount() {
    let lab = Lab()
    lab.run(.seconds(3))
    func path(_ path: String, _ type: String) -> JSONValue {
      object(("path", .string(path)), ("type", .string(type)))
    }
    add("csi", lab, "csi", object(("driver", .string("nosuch.csi.io"))))
    add("git", lab, "gitRepo", object(("repository", .string("https://github.com/a/b"))))
    add("socket", lab, "hostPath", path("/var/run/docker.sock", "Socket"))
    add("file", lab, "hostPath", path("/no/such/file", "File"))
    add("ceph", lab, "cephfs", object(("monitors", .array([.string("10.0.0.1:6789")]))))
    add("disk", lab, "awsElasticBlockStore", object(("volumeID", .string("vol-1"))))
    add("containerd", lab, "hostPath", path("/var/run/containerd/containerd.sock", "Socket"))
    add("log", lab, "hostPath", path("/var/log", "Directory"))
    lab.run(.minutes(3))
    func expect(_ name: String, _ problem: String) {
      #expect(waiting(lab, name)?.reason == "ContainerCreating")
      #expect(lab.events(name).contains("FailedMount: " + problem), "\(name)")
    }
    let failure = "MountVolume.SetUp failed for volume \"v\" : "
    expect(
      "csi",
      failure + "kubernetes.io/csi: mounter.SetUpAt failed to get CSI client: driver name "
        + "nosuch.csi.io not found in the list of registered CSI drivers")
    expect(
      "git",
      failure + "git-repo volume plugin has been disabled; if necessary, it may be re-enabled by "
        + "enabling the feature-gate `GitRepoVolumeDriver`")
    expect(
      "socket", failure + "hostPath type check failed: /var/run/docker.sock is not a socket file")
    expect("file", failure + "hostPath type check failed: /no/such/file is not a file")
    let missed = "Unable to attach or mount volumes: unmounted volumes=[v], "
    expect(
      "ceph",
      missed + "unattached volumes=[], failed to process volumes=[v]: failed to get Plugin from "
        + "volumeSpec for volume \"v\" err=no volume plugin matched")
    #expect(waiting(lab, "disk")?.reason == "ContainerCreating")
    #expect(!lab.events("disk").contains { $0.hasPrefix("FailedMount") })
    #expect(lab.isReady("containerd") && lab.isReady("log"))
    // A pod that is waiting for a volume can be deleted.
    lab.api.deletePod("disk", grace: nil, at: lab.time.wall)
    #expect(lab.run(until: .seconds(5)) { lab.pod("disk") == nil } != nil)
  }

  @Test func aMissingImagePullSecretIsToldOf() {
    let lab = Lab()
    lab.run(.seconds(3))
    lab.api.put(Secret(name: "registry", namespace: "default").boxed)
    func add(_ name: String, _ secrets: String...) {
      lab.add(name) {
        $0.spec.carried["imagePullSecrets"] = .array(
          secrets.map { self.object(("name", .string($0))) })
      }
    }
    add("web", "registry", "nosuch")
    add("good", "registry")
    #expect(lab.run { lab.isReady("web") && lab.isReady("good") } != nil)
    let reason = "FailedToRetrieveImagePullSecret: "
    #expect(
      lab.events("web").first == reason + "Unable to retrieve some image pull secrets (nosuch); "
        + "attempting to pull the image may not succeed.")
    #expect(!lab.events("good").contains { $0.hasPrefix(reason) })
  }

  @Test(.enabled(if: Repository.playsLongTests))
  func tokensAreAskedForOncePerPodAndObjectsOncePerNode() {
    let lab = Lab()
    lab.run(.seconds(3))
    for n in 0..<10 {
      lab.add("web-\(n)") { pod in
        var volume = Volume()
        volume.name = "kube-api-access-abcde"
        let token = JSONObject([("expirationSeconds", .integer(3607)), ("path", .string("token"))])
        let root = JSONObject([("name", .string("kube-root-ca.crt"))])
        volume.carried = Carried(
          JSONObject([
            (
              "projected",
              .object(
                JSONObject([
                  (
                    "sources",
                    .array([
                      .object(JSONObject([("serviceAccountToken", .object(token))])),
                      .object(JSONObject([("configMap", .object(root))])),
                    ])
                  )
                ]))
            )
          ]))
        pod.spec.volumes = [volume]
      }
    }
    lab.run { (0..<10).allSatisfy { lab.isReady("web-\($0)") } }
    let tokens = "create /api/v1/namespaces/default/serviceaccounts/default/token"
    #expect(lab.count(tokens) == 10)
    #expect(lab.count("get /api/v1/namespaces/default/configmaps/kube-root-ca.crt") == 1)
    // Each token is refreshed at 80% of its 3607 s lifetime.
    lab.run(.seconds(2900))
    #expect(lab.count(tokens) == 20)
    // The token of a deleted pod is no longer refreshed.
    lab.api.deletePod("web-0", grace: nil, at: lab.time.wall)
    lab.run(.seconds(2900))
    #expect(lab.count(tokens) == 29)
  }

  @Test func whatDoesNotFitIsRejected() {
    let lab = Lab()
    lab.run(.seconds(3))
    lab.add("first") { $0.spec.containers[0].resources.requests["cpu"] = Quantity(3) }
    lab.run { lab.isReady("first") }
    lab.add("second") { $0.spec.containers[0].resources.requests["cpu"] = Quantity(2) }
    lab.run(.seconds(3))
    let status = lab.pod("second")?.status
    #expect(status?.phase == .failed && status?.reason == "OutOfcpu")
    #expect(
      status?.message
        == "Pod was rejected: Node didn't have enough resource: cpu, requested: 2000, used: 3000, "
        + "capacity: 4000")
    lab.add("elsewhere") { $0.spec.nodeSelector = ["disk": "ssd"] }
    lab.run(.seconds(3))
    #expect(lab.pod("elsewhere")?.status.reason == "NodeAffinity")
    // Deleting a pod frees its resources.
    lab.api.deletePod("first", grace: nil, at: lab.time.wall)
    lab.run { lab.pod("first") == nil }
    lab.add("third") { $0.spec.containers[0].resources.requests["cpu"] = Quantity(2) }
    #expect(lab.run { lab.isReady("third") } != nil)
  }

  @Test func aPortOfTheHostIsTakenOnce() {
    let lab = Lab()
    lab.run(.seconds(3))
    func add(_ name: String, _ port: Int32) {
      var taken = ContainerPort()
      taken.containerPort = 80
      taken.hostPort = port
      lab.add(name) { $0.spec.containers[0].ports = [taken] }
    }
    add("first", 8080)
    lab.run { lab.isReady("first") }
    add("second", 8080)
    add("other", 8081)
    lab.run(.seconds(3))
    let status = lab.pod("second")?.status
    #expect(status?.phase == .failed && status?.reason == "NodePorts")
    #expect(
      status?.message
        == "Pod was rejected: Predicate NodePorts failed: node(s) didn't have free ports for the "
        + "requested pod ports")
    #expect(lab.run { lab.isReady("other") } != nil)
    // Deleting a pod frees its host port.
    lab.api.deletePod("first", grace: nil, at: lab.time.wall)
    lab.run { lab.pod("first") == nil }
    add("third", 8080)
    #expect(lab.run { lab.isReady("third") } != nil)
  }

  @Test func whatTheNodeIsNotMadeForIsRejected() {
    let lab = Lab()
    lab.run(.seconds(3))
    func add(_ name: String, setting sysctl: String) {
      let setting = object(("name", .string(sysctl)), ("value", .string("1")))
      lab.add(name) {
        $0.spec.carried["securityContext"] = self.object(("sysctls", .array([setting])))
      }
    }
    add("messages", setting: "kernel.msgmax")
    add("cookies", setting: "net/ipv4/tcp_syncookies")
    lab.add("windows") { $0.spec.carried["os"] = self.object(("name", .string("windows"))) }
    #expect(lab.run { lab.isReady("cookies") } != nil)
    let messages = lab.pod("messages")?.status
    #expect(messages?.reason == "SysctlForbidden")
    #expect(
      messages?.message
        == "Pod was rejected: forbidden sysctl: \"kernel.msgmax\" not allowlisted")
    let windows = lab.pod("windows")?.status
    #expect(windows?.phase == .failed && windows?.reason == "PodOSNotSupported")
  }

  @Test func aPodWaitsForTheNetwork() {
    let lab = Lab(podCIDR: "")
    lab.run(.seconds(3))
    lab.add("web")
    lab.add("host") { $0.spec.hostNetwork = true }
    lab.run(.seconds(10))
    #expect(lab.pod("web")?.status.phase == .pending)
    #expect(lab.pod("host")?.status.podIP == "192.168.0.11")
    #expect(
      lab.events("web").first
        == "NetworkNotReady: network is not ready: container runtime network not ready: "
        + "NetworkReady=false reason:NetworkPluginNotReady message:Network plugin returns error: "
        + "cni plugin not initialized")
    lab.api.change(Node.self, "worker-1") { $0.spec.podCIDR = "10.244.3.0/24" }
    #expect(lab.run { lab.isReady("web") } != nil)
    #expect(lab.pod("web")?.status.podIP == "10.244.3.2")
  }

  @Test func preStopDelaysSIGTERM() throws {
    let lab = Lab()
    lab.run(.seconds(3))
    lab.add("web") { pod in
      let sleep = JSONObject([("seconds", .integer(5))])
      let hook = JSONObject([("sleep", .object(sleep))])
      pod.spec.containers[0].carried = Carried(
        JSONObject([("lifecycle", .object(JSONObject([("preStop", .object(hook))])))]))
    }
    lab.run { lab.isReady("web") }
    lab.run(.seconds(2))
    lab.api.deletePod("web", grace: nil, at: lab.time.wall)
    let wait = try #require(lab.run { lab.pod("web") == nil })
    #expect(wait > .seconds(5) && wait < .milliseconds(6500))
  }

  /// The hook from the Kubernetes documentation tells the server to quit and waits until it has,
  /// but no longer.
  @Test func preStopHooksEnd() throws {
    let lab = Lab()
    lab.run(.seconds(3))
    lab.add("web") {
      let script = "nginx -s quit; while killall -0 nginx; do sleep 1; done"
      $0.spec.containers[0].carried = self.hook("preStop", ["/bin/sh", "-c", script])
    }
    lab.add("bad") {
      $0.spec.containers[0].carried = self.hook("preStop", ["sh", "-c", "exit 1"])
    }
    lab.run { lab.isReady("web") && lab.isReady("bad") }
    lab.run(.seconds(2))
    for name in ["web", "bad"] { lab.api.deletePod(name, grace: nil, at: lab.time.wall) }
    let wait = try #require(lab.run { lab.pod("web") == nil && lab.pod("bad") == nil })
    #expect(wait < .seconds(2))
    let failure = "FailedPreStopHook: PreStopHook failed"
    #expect(["web", "bad"].filter { lab.events($0).contains(failure) } == ["bad"])
  }

  @Test func aProgramThatIsNotThere() {
    let lab = Lab()
    lab.run(.seconds(3))
    lab.add("bad") { $0.spec.containers[0].command = ["/bin/no-such-program"] }
    lab.run { self.waiting(lab, "bad")?.reason == "RunContainerError" }
    let message =
      "failed to create containerd task: failed to create shim task: OCI runtime create failed: "
      + "runc create failed: unable to start container process: error during container init: exec: "
      + "\"/bin/no-such-program\": stat /bin/no-such-program: no such file or directory"
    #expect(waiting(lab, "bad")?.message == message)
    #expect(lab.events("bad").contains("Failed: Error: " + message))
  }

  @Test func aMisspeltProgramIsNotThere() {
    let lab = Lab()
    lab.run(.seconds(3))
    func add(_ name: String, _ image: String) {
      lab.add(name) {
        $0.spec.containers[0].image = image
        $0.spec.containers[0].command = ["slep", "3600"]
      }
    }
    add("bad", "busybox:1.37")
    // An unknown image might contain a program of that name, so it starts.
    add("own", "shop/cart:1")
    lab.run { self.waiting(lab, "bad")?.reason == "RunContainerError" }
    #expect(
      waiting(lab, "bad")?.message.hasSuffix(
        "exec: \"slep\": executable file not found in $PATH") == true)
    #expect(lab.run { lab.isReady("own") } != nil)
  }

  @Test func twoWebServersWantOnePort() {
    let lab = Lab()
    lab.run(.seconds(3))
    lab.add("web") { pod in
      var second = pod.spec.containers[0]
      second.name = "second"
      pod.spec.containers.append(second)
    }
    func second() -> ContainerStatus? {
      lab.pod("web")?.status.containerStatuses.first { $0.name == "second" }
    }
    func isHeldBack() -> Bool {
      guard case .waiting(let reason, _)? = second()?.state else { return false }
      return reason == "CrashLoopBackOff"
    }
    #expect(lab.run { isHeldBack() } != nil)
    guard case .terminated(let end)? = second()?.lastState else {
      Issue.record("it has not ended")
      return
    }
    #expect(end.exitCode == 1)
    #expect(lab.pod("web")?.status.containerStatuses.first?.restartCount == 0)
  }

  @Test func aConnectionNeedsAServerOnItsPort() {
    let lab = Lab()
    lab.run(.seconds(3))
    lab.add("web") { pod in
      var logs = Container()
      logs.name = "logs"
      logs.image = "busybox:1.37"
      logs.command = ["tail", "-f", "/dev/null"]
      pod.spec.containers.append(logs)
    }
    lab.add("own") { $0.spec.containers[0].image = "shop/cart:1" }
    lab.run { lab.isReady("web") && lab.isReady("own") }
    func accepts(_ name: String, _ port: Int32) -> Bool {
      lab.runtime.acceptance(at: lab.pod(name)?.status.podIP ?? "", Socket(port: port)) != nil
    }
    #expect(accepts("web", 80) && !accepts("web", 8080))
    // An unknown program is assumed to listen on every port.
    #expect(accepts("own", 8080))
  }

  private func hook(_ name: String, _ command: [String]) -> Carried {
    let exec = JSONObject([("command", .array(command.map { .string($0) }))])
    let hook = JSONObject([("exec", .object(exec))])
    return Carried(
      JSONObject([("lifecycle", .object(JSONObject([(name, .object(hook))])))]))
  }

  @Test func thePodWaitsForItsPostStartHook() throws {
    let lab = Lab()
    lab.run(.seconds(3))
    lab.add("web") { pod in
      var second = pod.spec.containers[0]
      second.name = "second"
      pod.spec.containers[0].carried = self.hook("postStart", ["sleep", "5"])
      pod.spec.containers.append(second)
    }
    func started() -> Int { lab.events("web").filter { $0.hasPrefix("Started") }.count }
    _ = try #require(lab.run { started() == 1 })
    lab.run(.seconds(4))
    #expect(started() == 1)
    #expect(waiting(lab, "web")?.reason == "ContainerCreating")
    let wait = try #require(lab.run { lab.isReady("web") })
    #expect(wait > .milliseconds(900) && wait < .seconds(4))
    #expect(started() == 2)
  }

  @Test func aPostStartHookThatFailsEndsItsContainer() throws {
    let lab = Lab()
    lab.run(.seconds(3))
    let pod = lab.add("web") {
      $0.spec.containers[0].carried = self.hook("postStart", ["sh", "-c", "exit 1"])
    }
    _ = try #require(lab.run { self.waiting(lab, "web")?.reason == "PostStartHookError" })
    #expect(
      waiting(lab, "web")?.message
        == "Exec lifecycle hook ([sh -c exit 1]) for Container \"web\" in Pod "
        + "\"web_default(\(pod.metadata.uid.text))\" failed - error: command 'sh -c exit 1' exited "
        + "with 1: , message: \"\"")
    let events = lab.events("web")
    #expect(events.contains("FailedPostStartHook: PostStartHook failed"))
    #expect(events.contains("Killing: FailedPostStartHook"))
    #expect(lab.run { self.waiting(lab, "web")?.reason == "CrashLoopBackOff" } != nil)
    #expect(!lab.isReady("web"))
  }

  @Test func aDeadlineFailsThePod() {
    let lab = Lab()
    lab.run(.seconds(3))
    lab.add("slow") { $0.spec.activeDeadlineSeconds = 20 }
    lab.run(.seconds(30))
    #expect(lab.pod("slow")?.status.phase == .failed)
    #expect(lab.pod("slow")?.status.reason == "DeadlineExceeded")
    #expect(lab.runtime.snapshot.containers.allSatisfy { $0.state == .exited })
  }

  @Test func aRestartedKubeletKnowsTheDeadline() {
    let lab = Lab()
    lab.run(.seconds(3))
    lab.add("slow") { $0.spec.activeDeadlineSeconds = 60 }
    lab.run { lab.isReady("slow") }
    lab.restartKubelet()
    lab.run(.seconds(45))
    #expect(lab.pod("slow")?.status.phase == .running)
    lab.run(.seconds(20))
    #expect(lab.pod("slow")?.status.reason == "DeadlineExceeded")
  }

  /// The init container that was due to start is marked failed. Later containers stay waiting.
  @Test func aDeadlineWhileThePodInitializes() {
    let lab = Lab()
    lab.run(.seconds(3))
    lab.add("slow") {
      var migration = $0.spec.containers[0]
      migration.name = "migrate"
      migration.image = "shop/does-not-exist:v1"
      $0.spec.initContainers = [migration]
      $0.spec.activeDeadlineSeconds = 20
    }
    lab.run(.seconds(30))
    let status = lab.pod("slow")?.status
    #expect(status?.phase == .failed)
    guard case .terminated(let end)? = status?.initContainerStatuses.first?.state else {
      Issue.record("the init container should have failed")
      return
    }
    #expect(end.reason == "ContainerStatusUnknown" && end.exitCode == 137)
    #expect(waiting(lab, "slow")?.reason == "PodInitializing")
  }
}
