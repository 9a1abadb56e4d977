import Basics
import ContainerModel
import KubeAPI
import Testing

@testable import Kubelet

struct StaticPodTests {
  private let name: String = "web-worker-1"

  private func manifest(_ change: (inout Pod) -> Void = { _ in }) -> Pod {
    var pod = Pod(name: "web", namespace: "")
    var container = Container()
    (container.name, container.image) = ("web", "nginx:1.27")
    (pod.spec.containers, pod.spec.restartPolicy) = ([container], "Always")
    change(&pod)
    return pod
  }

  private func lab(_ manifests: [Pod], _ prepare: (Lab) -> Void = { _ in }) -> Lab {
    let lab = Lab()
    prepare(lab)
    var report = HostReport()
    report.staticPods = manifests
    lab.host = report
    lab.run(.seconds(15))
    return lab
  }

  @Test func runsOnceAndIsMirrored() throws {
    let lab = lab([manifest()])
    let mirror = try #require(lab.pod(name))
    #expect(lab.isReady(name) && mirror.status.podIP.hasPrefix("10.244.1."))
    #expect(lab.running.map(\.uid) == [mirror.staticUID])
    #expect(mirror.metadata.annotations["kubernetes.io/config.source"] == "file")
    #expect(mirror.metadata.controller?.kind == "Node")
    #expect(lab.kubelet.work.usedPods == 1)
    #expect(lab.events(name).contains("Started: Container started"))
    let writes = lab.statusUpdates
    lab.run(.minutes(5))
    #expect(lab.statusUpdates == writes)
    lab.fault(name, .crash(exitCode: 1))
    lab.run(.seconds(3))
    #expect(lab.pod(name)?.status.containerStatuses.first?.restartCount == 1)
  }

  @Test(arguments: [true, false]) func deletingTheMirrorStopsNothing(isForced: Bool) throws {
    let lab = lab([manifest()])
    let (old, containers) = (try #require(lab.pod(name)), lab.running.map(\.id))
    if isForced {
      lab.api.delete(old.reference)
    } else {
      lab.api.deletePod(name, grace: nil, at: lab.time.wall)
    }
    lab.run(.seconds(1))
    #expect(lab.isReady(name) && lab.pod(name)?.metadata.uid != old.metadata.uid)
    #expect(lab.running.map(\.id) == containers)
  }

  @Test func followsItsManifest() throws {
    let lab = lab([manifest()])
    let old = try #require(lab.pod(name))
    lab.host?.staticPods = [manifest { $0.spec.containers[0].image = "nginx:1.28" }]
    let waited = lab.run(until: .seconds(20)) {
      #expect(lab.running.count <= 1)
      return lab.isReady(name) && lab.pod(name)?.staticUID != old.staticUID
    }
    #expect(waited != nil && lab.running.map(\.image) == ["nginx:1.28"])
    lab.host?.staticPods = []
    lab.run(.seconds(5))
    #expect(lab.pod(name) == nil && lab.runtime.snapshot.sandboxes.isEmpty)
  }

  @Test func aRestartedKubeletAdoptsItOrCleansUp() {
    let lab = lab([manifest()])
    let (old, containers) = (lab.pod(name), lab.running.map(\.id))
    lab.restartKubelet()
    lab.run(.seconds(15))
    #expect(lab.running.map(\.id) == containers)
    #expect(lab.pod(name)?.metadata == old?.metadata && lab.pod(name)?.status == old?.status)
    lab.host?.staticPods = []
    lab.restartKubelet()
    lab.run(.seconds(5))
    #expect(lab.pod(name) == nil && lab.runtime.snapshot.sandboxes.isEmpty)
  }

  @Test func needsNoAPIServer() {
    let lab = lab([manifest()])
    lab.cutOff()
    lab.host?.staticPods.append(manifest { $0.metadata.name = "late" })
    lab.powerCycle(.seconds(5))
    lab.run(.seconds(15))
    #expect(lab.running.map(\.attempt).sorted() == [0, 1])
    let containers = lab.running.map(\.id)
    lab.isCutOff = false
    lab.run(.minutes(1))
    #expect(lab.isReady("late-worker-1") && lab.running.map(\.id) == containers)
    #expect(lab.pod(name)?.status.containerStatuses.first?.restartCount == 1)
  }

  @Test func aRefusedMirrorIsRetriedOnceAMinute() {
    let lab = lab([manifest { $0.metadata.namespace = "shop" }]) {
      $0.api.missingNamespaces = ["shop"]
    }
    lab.run(.minutes(3))
    #expect(lab.running.count == 1)
    #expect(lab.api.log.count { $0.hasPrefix("create") && $0.contains("/shop/pods") } == 4)
    lab.api.missingNamespaces = []
    lab.run(.minutes(1))
    #expect(lab.api.get(Pod.self, name, "shop")?.status.phase == .running)
  }

  @Test func mayNotReferToTheAPI() {
    #expect(manifest().apiReference == nil)
    #expect(manifest { $0.spec.serviceAccountName = "robot" }.apiReference == "serviceaccounts")
  }

  @Test func preemptsOnlyIfThatMakesRoom() {
    func request(_ cores: Int64) -> (inout Pod) -> Void {
      { $0.spec.containers[0].resources.requests = ["cpu": Quantity(cores)] }
    }
    let lab = lab([]) {
      $0.add("big", request(2))
      $0.add("small", request(1))
    }
    lab.host?.staticPods = [manifest(request(5))]
    lab.run(.seconds(5))
    #expect(lab.running.count == 2 && lab.pod(name) == nil)
    #expect(lab.events(name).first?.hasPrefix("UnexpectedAdmissionError") == true)
    lab.host?.staticPods = [manifest(request(2))]
    lab.run(.seconds(5))
    #expect(lab.isReady(name) && lab.isReady("big"))
    #expect(lab.pod("small")?.status.reason == "Preempting")
  }

  @Test func aComponentsMirrorFollowsItsManifestAndState() throws {
    let lab = lab([])
    let name = "kube-scheduler-worker-1"
    func mirror() -> Pod? { lab.api.get(Pod.self, name, "kube-system") }
    func shown(_ status: ComponentStatus) -> String? {
      lab.host?.components = [status]
      lab.run(.seconds(3))
      return mirror().map { PodSummary($0).status.text }
    }
    var status = ComponentStatus(name: "kube-scheduler")
    (status.manifest, status.isWanted, status.starts) = (manifest(), true, 3)
    status.state = .running(since: lab.time.wall, isReady: true)
    #expect(shown(status) == "Running")
    let old = try #require(mirror())

    status.manifest = manifest {
      $0.spec.initContainers = $0.spec.containers
      $0.spec.containers += $0.spec.containers
      ($0.spec.initContainers[0].name, $0.spec.containers[1].name) = ("init", "kube-scheduler")
    }
    (status.revision, status.starts) = (7, 0)
    status.state = .waiting(reason: "ErrImagePull", message: "not found")
    #expect(shown(status) == "ErrImagePull" && mirror()?.staticUID != old.staticUID)
    #expect(mirror()?.status.containerStatuses.map(\.ready) == [true, false])
    #expect(mirror()?.status.containerStatuses.map(\.restartCount) == [0, 0])
    status.state = .waiting(reason: "ImagePullBackOff", message: "Back-off pulling image")
    #expect(shown(status) == "ImagePullBackOff")
    #expect(lab.events(name).contains("Failed: Failed to pull image \"nginx:1.27\": not found"))
    #expect(lab.events(name).contains("Failed: Error: ImagePullBackOff"))

    var end = ContainerTermination()
    (end.exitCode, end.reason) = (1, "Error")
    (status.starts, status.state, status.lastExit) = (1, .backingOff(.seconds(10)), end)
    #expect(shown(status) == "CrashLoopBackOff" && lab.running.isEmpty)
  }

  @Test func withoutACNIConfigurationNewPodsWait() {
    let lab = lab([]) { $0.add("old") }
    lab.run(.minutes(1))
    lab.host?.isNetworkReady = false
    lab.add("new")
    lab.add("host") { $0.spec.hostNetwork = true }
    lab.run(.seconds(12))
    let problem =
      "container runtime network not ready: NetworkReady=false reason:NetworkPluginNotReady "
      + "message:Network plugin returns error: cni plugin not initialized"
    let ready = lab.node?.status.conditions["Ready"]
    #expect(ready?.reason == "KubeletNotReady" && ready?.message == problem)
    #expect(lab.isReady("old") && lab.isReady("host") && !lab.isReady("new"))
    #expect(lab.events("new") == ["NetworkNotReady: network is not ready: " + problem])
    lab.host?.isNetworkReady = true
    lab.run(.seconds(12))
    #expect(lab.isReady("new") && lab.node?.status.conditions.isTrue("Ready") == true)
  }

  @Test(arguments: 0..<5) func theKubeletUndoesWhatCrictlDoes(number: Int) throws {
    let lab = lab([]) { $0.add("web") }
    let old = try #require(lab.running.first)
    #expect(lab.runtime.log(of: old.id, LogOptions(), now: lab.time.wall)?.stdout.isEmpty == false)
    let cases: [(command: RuntimeCommand, reason: String)] = [
      (.stopContainer(old.id, timeout: .seconds(5)), "Completed"),
      (.stopContainer(old.id, timeout: .zero), "Error"),
      (.removeContainer(old.id), "ContainerStatusUnknown"), (.stopSandbox(old.sandbox), "Error"),
      (.removeSandbox(old.sandbox), "ContainerStatusUnknown"),
    ]
    lab.crictl(cases[number].command)
    lab.run(.seconds(5))
    #expect(lab.isReady("web") && lab.running.map(\.attempt) == [1])
    #expect((lab.running.first?.sandbox == old.sandbox) == (number < 3))
    guard case .terminated(let end)? = lab.pod("web")?.status.containerStatuses.first?.lastState
    else { throw CRIError("the container has no last state") }
    #expect(end.reason == cases[number].reason)
  }
}

extension Lab {
  fileprivate var running: [RuntimeSnapshot.Container] {
    runtime.snapshot.containers.filter { $0.state == .running }
  }
}
