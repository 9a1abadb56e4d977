import Basics
import ControllerRuntime
import Engine
import Inspection
import KubeAPI

@testable import Explain

// An example of each reason that a component gives, and of the obstacles that have one clause.
extension WordingTests {
  private static func key(_ name: String) -> ObjectKey {
    ObjectKey(namespace: "default", name: name)
  }

  private static func waits(
    _ controller: String, _ kind: ResourceKind, _ name: String, _ reasons: [WaitReason]
  ) -> [Obstacle] {
    reasons.map { .waiting(ControllerWait(controller, on: ObjectReference(kind, key(name)), $0)) }
  }

  static var reasons: [Obstacle] {
    let (db, run) = (key("db-0"), key("report-1-x7k2p"))
    let quota = "pods \"web-\" is forbidden: exceeded quota: team"
    let groups: [[Obstacle]] = [
      waits(
        "replicaset-controller", .replicaSet, "web",
        [
          .staleCache, .ownChanges, .error(quota), .beingDeleted, .podsNotReady(2),
          .minReadySeconds(30),
        ]),
      waits(
        "deployment-controller", .deployment, "web",
        [
          .gaveUp(retries: 15, error: quota), .paused, .emptySelector, .replicaSet(key("web-5d8f")),
          .recreate,
        ]),
      waits(
        "statefulset-controller", .statefulSet, "db",
        [
          .podTerminating(db), .predecessor(db), .outdatedPodNotReady(db),
          .claimTerminating(key("data-db-0")), .partition(2, outdated: 2), .onDelete(outdated: 1),
        ]),
      waits(
        "daemonset-controller", .daemonSet, "agent",
        [
          .noEligibleNode, .updateLimit(1, isSurge: false), .updateLimit(2, isSurge: true),
          .failedDaemonPod(node: "worker-1"),
        ]),
      waits(
        "node-ipam-controller", .node, "worker-1",
        [.podRangeUsedUp(range: "10.244.0.0/24", maskSize: 24, blocks: 1)]),
      waits(
        "job-controller", .job, "report-1",
        [
          .suspended, .noParallelism, .managedBy("example.com/queue"), .podsRunning(2),
          .failureBackOff(failures: 2), .lastPod(run), .timeToLive(.seconds(60)),
        ]),
      waits(
        "cronjob-controller", .cronJob, "report",
        [
          .nextRun(schedule: "0 * * * *"), .impossibleSchedule("0 0 30 2 *"),
          .missedDeadline(seconds: 5), .forbidden(by: key("report-1")),
        ]),
      waits(
        "disruption-controller", .podDisruptionBudget, "web",
        [
          .selectsNoPod,
          .unknownScale(pod: run, error: "jobs.batch does not implement the scale subresource"),
          .unmanagedPods, .tooFewHealthy(healthy: 2, needed: 2),
        ]),
      waits(
        "horizontal-pod-autoscaler", .horizontalPodAutoscaler, "web",
        [
          .cannotScale(reason: "FailedGetResourceMetric", message: "missing request for cpu"),
          .scalingLimited(
            reason: "TooManyReplicas",
            message: "the desired replica count is more than the maximum replica count"),
          .stabilizing(current: 4, wanted: 2),
        ]),
      waits(
        "persistentvolume-controller", .persistentVolumeClaim, "data",
        [
          .firstConsumer, .noMatchingVolume, .noStorageClass("fast"),
          .provisioner("example.com/nfs"), .lostVolume("disk-1"), .claimInUse(by: db),
        ]),
      waits(
        "attachdetach-controller", .persistentVolume, "disk-1",
        [
          .attachment(node: "worker-1"), .unmount(node: "worker-1"),
          .attachedElsewhere(node: "worker-1"), .volumeBound(to: key("data")),
        ]),
      waits(
        "namespace-controller", .namespace, "shop",
        [.namespaceContent, .unavailableAPI("v1beta1.metrics.k8s.io")]),
      waits(
        "garbage-collector-controller", .statefulSet, "db", [.dependent(ObjectReference(.pod, db))]),
      waits(
        "taint-eviction-controller", .pod, "db-0",
        [.toleration(node: "worker-2", seconds: 300), .endlessToleration(node: "worker-2")]),
    ]
    return groups.flatMap { $0 }
  }

  static var componentObstacles: [Obstacle] {
    let manifest = "/etc/kubernetes/manifests/kube-scheduler.yaml"
    let starts: [StartWait?] = [
      nil, .manifest, .correction(error: "no such image"), .process(.kubelet), .pod,
    ]
    let problems: [Obstacle.Component.Problem] = [
      .machineOff, .lacksEtcd, .failedProbe, .exited(error: "leaderelection lost"), .paused,
      .ownServerDown(isRunning: false),
      .deadEndpoint(address: "https://10.0.0.11:6443", master: "master-1", isPowered: false),
      .noDaemonSet, .untolerated(taint: "team=a:NoSchedule"), .otherImage("nginx"), .unheard,
      .unreachable, .notJoined, .heldDown,
      .kubeadmFailed(KubeadmFailure(.join, phase: "preflight", message: "Port 10250\n\tis in use")),
      .manifestShadowed(used: manifest + ".bak", ignored: manifest),
      .noManifest(folder: "/etc/kubelet.d"),
      .manifestRefused(path: manifest, error: "static pods may not reference secrets"),
      .fails(error: "unknown flag: --fast", file: manifest), .cannotDial(error: "Unauthorized"),
      .trustsOtherCluster,
    ]
    let servers: [Obstacle.Server] = [
      .noReplica(component: "kube-scheduler"), .certificate(host: "master-1", hasExpired: true),
      .overloaded(1, of: 3), .overloaded(3, of: 3), .slowDisks(["master-1"]),
      .cannotReachEtcd(member: "etcd@master-1"), .memberHasNoLeader, .stillStarting,
    ]
    let all = problems + starts.map { .notRunning(isStarting: false, $0) }
    return all.map {
      .components([Obstacle.Component(role: .scheduler, host: "master-2", problem: $0)])
    }
      + servers.map(Obstacle.server)
  }

  static var evictionObstacles: [Obstacle] {
    let runtime = Obstacle.Component(role: .containerRuntime, host: "worker-2", problem: .heldDown)
    let all: [Obstacle.Eviction] = [
      .runtimeNotReported(runtime, timeout: .seconds(30)), .stillReady(node: "worker-2"),
      .notTainted(isThrottled: false), .notTainted(isThrottled: true), .underWay, .notCordoned,
      .refusedByKubectl(pods: "Pods with local storage"), .severalBudgets(pod: "db-0"),
      .budgetNotCounted, .notAsked(1, of: 3), .namesNode(workload: "web", node: "worker-2"),
      .toleratesCordon(workload: "web"), .terminating(2),
    ]
    return all.map(Obstacle.eviction)
  }

  private static var missingBalancer: MissingBalancer {
    var service = Service(name: "web", namespace: "default")
    service.spec.type = "LoadBalancer"
    service.spec.loadBalancerClass = "example.com/own"
    return MissingBalancer(service, in: World(ClusterSpec(masters: 1, workers: 1, seed: 1)))!
  }

  static var networkObstacles: [Obstacle] {
    let proxy = "kube-proxy@worker-1"
    let all: [Obstacle.Network] = [
      .noSelector, .selectsNoPod(namespace: "default", selector: "app=web"),
      .noNamedPort("http", others: ["web"]), .sliceLacksPods,
      .sliceStillLists(address: "10.244.1.5"), .publishesUnready(pod: "web-1"),
      .stillAnEndpoint(Obstacle.Component(role: .kubelet, host: "worker-2", problem: .machineOff)),
      .cutOff(clients: "worker-1", pod: "web-1", node: "worker-2"), .cachesFromBeforeRestore,
      .staleRules(proxy: proxy),
      .staleRulesOnNodes(2), .rulesNotUpdated(proxy: proxy), .onlyLocalNodesAnswer,
      .balancerHasNoNodes(areExcluded: true),
      .noLocalPod(node: "worker-1"), .stillRouted(pod: "db-0", nil, proxy: proxy),
      .stillRouted(pod: "db-0", .pod(.container("main", .keepsExiting)), proxy: proxy),
      .nothingListens(port: 80, target: "db-0"), .listensOnLoopback(port: 80, target: "db-0"),
      .isolated(pod: "pod db-0", policies: ["closed"], connection: "80/TCP from pod client"),
      .errorPage(status: 403, target: "web-0"), .neverBalanced(missingBalancer),
      .noClient(pod: key("client")), .noLoadBalancer, .noAddress(of: "the Ingress"),
      .noIngressRule(url: "shop.example/api"), .noBackendService(key("web"), elsewhere: "shop"),
      .noServicePort(service: "web", port: "8080", others: [80]), .noRoute(gateway: "front"),
      .noParent(route: "web"), .noGateway(key("front"), route: "web"),
      .noGatewayClass("other", gateway: "front"), .noRouteRule(url: "shop.example/api"),
      .noWeight(rule: "/api", route: "web"),
      .gatewayCondition(message: "the listener allows no such route"),
      .dnsPolicy("Default", usesHostNetwork: false), .unknownExternalName("db.example"),
      .notInCorefile, .noSuchService,
    ]
    return all.map(Obstacle.network)
  }
}
