import Basics
import Engine
import Foundation
import KubeAPI
import KubeScheduler
import TestSupport
import Testing

@testable import Explain
@testable import Inspection
@testable import Story

/// One golden file has an example of every sentence that a step or an obstacle can make.
struct WordingTests {
  private static let web = ObjectReference(
    .deployment, ObjectKey(namespace: "default", name: "web"))
  private static let data = ObjectKey(namespace: "default", name: "data")

  private static func pod(_ suffix: String) -> Step.Target {
    let key = ObjectKey(namespace: "default", name: "web-6d4b75cb6d-" + suffix)
    return Step.Target(ObjectReference(.pod, key), of: "web")
  }

  private static func steps(
    by actor: Actor, on host: String = "master-1", about target: Step.Target = pod("x7k2p"),
    _ kinds: [Step.Kind]
  ) -> [Step] {
    kinds.map { kind in
      var step = Step(kind, by: actor, on: host, about: [target])
      if actor == Actor(.kubelet) { step.role = .kubelet }
      return step
    }
  }

  private static var usersSteps: [Step] {
    let node = Step.Target(node: "worker-2")
    let faults = [
      "node/worker-2", "node/worker-2 cut", "process/master-1/etcd", "process/master-1/etcd pause",
      "link/worker-1/worker-2", "container/default/web-0 crash", "disk/master-1 full",
    ].compactMap { try? Fault(words: $0.split(separator: " ").map(String.init)) }
    let process = Step.ProcessName(name: "kube-scheduler", host: "master-1")
    return steps(
      by: .user, about: Step.Target(web),
      [
        .writes(.create), .writes(.edit(nil)), .writes(.edit("replicas: 2 → 3")), .writes(.delete),
        .writes(.scale(replicas: 5)),
        .runsCommand("kubectl set image deployment/web nginx=nginx:1.28"),
        .requestRefused(code: 409, message: "deployments.apps \"web\" already exists"),
        .requestUnanswered(error: "connection refused"), .setsLoad(rate: 100), .setsLoad(rate: 0),
        .repairs(nil), .killsProcess(process), .killsProcess(nil), .takesRole(.scheduler),
        .handsBackRole(.scheduler),
      ] + faults.map(Step.Kind.injectsFault) + faults.map(Step.Kind.repairs))
      + steps(by: .user, [.writes(.evict), .evictionRefused, .writes(.bind(node: "worker-2"))])
      + steps(
        by: .user, about: node,
        [.writes(.cordon), .writes(.uncordon), .addsMachine, .removesMachine])
  }

  private static var controllersSteps: [Step] {
    let rules: [(Int, Int, ControllerDecision.ScalingRule)] = [
      (3, 5, .replicas(5)), (0, 1, .maxSurge(limit: 4, current: 3)),
      (3, 2, .minAvailable(3, current: 4)),
      (3, 0, .unavailable(3)), (3, 0, .recreate), (1, 0, .rolloutComplete),
      (2, 3, .proportional(change: 2, desired: 5)),
    ]
    let scalings = rules.map {
      Step.Kind.scalesReplicaSet(Step.Scaling(from: $0, to: $1, rule: $2))
    }
    let nodeController = Actor(controller: "node-lifecycle-controller")
    return steps(
      by: Actor(controller: "deployment"), about: Step.Target(web),
      [
        .createsReplicaSet(Step.NewReplicaSet(replicas: 2)), .returnsToVersion(1, renumbered: 3),
        .reportsRolledOut, .reportsStalled,
      ]
        + scalings)
      + steps(
        by: Actor(controller: "replicaset"),
        [
          .createsPod, .releasesPod, .adoptsPod, .deletesPod,
          .failsToReconcile(
            error: "pods \"web-1\" is forbidden: exceeded quota: team, requested: pods=1"),
        ])
      + steps(
        by: Actor(controller: "persistentvolume-controller"), [.bindsVolume])
      + steps(
        by: Actor(controller: "endpointslice"),
        [
          .addsEndpoint(service: "web"), .swapsEndpoints(service: "web", removed: 1),
          .removesEndpoint(service: "web"), .findsNoPod(service: "web"),
        ])
      + steps(
        by: Actor(.kubeProxy),
        [3, 0, nil].map { count in
          let pods = [pod("x7k2p").reference.key]
          return .updatesRules([
            Note.RouteChange(service: web.key, added: [], removed: pods, pods: count)
          ])
        })
      + steps(
        by: nodeController, about: Step.Target(node: "worker-2"),
        [.marksNotReady])
      + steps(
        by: Actor(controller: "taint-eviction-controller"),
        [
          .schedulesEviction(node: "worker-2"),
          .cancelsEviction(node: "worker-2"),
          .evicts(node: "worker-2"),
        ])
      + steps(
        by: Actor(controller: "garbage-collector-controller"),
        [
          .other(
            Phrase("delete", "pod web-1", because: "its owner is gone"), topic: "", isTrouble: false
          )
        ])
  }

  private static var componentsSteps: [Step] {
    let node = Step.Target(node: "worker-2")
    return steps(
      by: Actor(.scheduler),
      [
        .picksNode(nodes: ["worker-2"]),
        .findsNoNode(message: "0/3 nodes are available: 3 Insufficient cpu"),
        .preempts(node: "worker-2"), .takesLease, .losesLease,
      ])
      + steps(
        by: Actor(.kubelet), on: "worker-2",
        [
          .startsInitContainer("setup", isSidecar: false), .seesInitContainerEnd("setup"),
          .obtains(.volumes),
          .obtains(.configuration), .obtains(.image), .obtains(.network), .seesStartupProbePass,
          .startsContainers(pulled: ["nginx:1.28"]),
          .startsComponents([Step.Component(role: .scheduler, host: "master-1")], isRestart: true),
          .countsAsUnready,
          .updatesVolume(from: ObjectReference(.configMap, data)), .reportsReady, .reportsNotReady,
          .reportsCompleted,
          .seesExit(code: 1),
          .seesProbeFail(probe: "liveness", output: "connection refused"),
          .restarts, .delaysRestart,
          .failsToPull(image: "nginx:1.999"),
          .warns(reason: "FailedMount", message: "configmap \"settings\" not found"),
          .failsToStart(status: .createContainerConfigError),
          .rejectsPod(message: "the node has too little CPU"), .stopsDeletedPod, .removesPod,
          .stopsContainer("nginx"),
        ])
      + steps(
        by: Actor(.kubelet), on: "worker-2", about: node,
        [
          .registersNode, .reportsNodeReady,
          .reportsNodeProblem(.condition("DiskPressure"), message: "kubelet has disk pressure"),
        ])
      + steps(
        by: Actor(.loadBalancer), about: Step.Target(node: "master-1"), [.skipsServer, .usesServer])
      + steps(
        by: Actor(.apiServer), [.servesAgain])
      + steps(
        by: Actor(.etcd),
        [
          .asksForPreVotes, .campaigns(term: 3), .leads(term: 3), .stepsDown, .losesQuorum,
          .dropsUncommittedEntries, .followsLeader,
        ])
  }

  static var steps: [Step] {
    let single = usersSteps + controllersSteps + componentsSteps
    let merged = single.compactMap { step -> Step? in
      guard step.targets == [pod("x7k2p")], !step.kind.namesItsHost else { return nil }
      var (first, second) = (step, step)
      second.targets = [pod("m9c4z")]
      first.merge(second)
      return first
    }
    return single + merged + [controllersSteps[0].asAttempt()]
  }

  private static var schedulingObstacles: [Obstacle] {
    let problems: [(Obstacle.ClosestNode.Problem, String, Obstacle.ClosestNode.Limit?)] = [
      (.cordon(isOnly: true), "node(s) were unschedulable", nil),
      (.taint("gpu=yes:NoSchedule"), "node(s) had untolerated taint(s)", .selector("disk=ssd")),
      (.lacks(resource: "cpu"), "Insufficient cpu", .affinity),
      (
        .labels("disk=ssd"), "node(s) didn't match Pod's node affinity/selector",
        .volume(claim: "data", place: "in zone zone-a")
      ),
      (.oldPod(of: web), "node(s) didn't have free ports for the requested pod ports", nil),
      (.other, "node(s) didn't match pod topology spread constraints", nil),
    ]
    let rejections: [Obstacle.Rejection] =
      [
        .noNodes, .noNodeWithLabels("disk=ssd"),
        .volumeOutOfReach(claim: "data", place: "in zone zone-a", selector: nil),
        .volumeOutOfReach(claim: "data", place: "on worker-1", selector: "disk=ssd"),
      ]
      + problems.map {
        .closest(Obstacle.ClosestNode(name: "worker-1", problem: $0, reasons: $1, limit: $2))
      }
    let all: [Obstacle.Scheduling] = [
      .otherScheduler("batch"), .outsideScheduler("kube-scheduler"), .playedByUser, .mayNotBind,
      .notQueued, .unwatched,
      .gated("SchedulingGates"), .queued, .awaitsVictims(node: "worker-1"),
      .binding(node: "worker-1"),
      .preempted(clause: "the pod vip has preempted it", rejections[6]),
    ]
    let onHost = Objection.Term(selector: "app=db", topologyKey: "kubernetes.io/hostname")
    let inZone = Objection.Term(selector: "app=db", topologyKey: "topology.kubernetes.io/zone")
    let objections: [Objection] = [
      .portInUse(8080, by: data), .missingTopologyKey("topology.kubernetes.io/zone"),
      .skew(
        domain: "worker-1", pods: 1, maxSkew: 1, .emptiest("master-1", pods: 0, isTainted: true)),
      .skew(domain: "zone-a", pods: 1, maxSkew: 1, .missingDomains(2, needed: 3)),
      .affinityElsewhere(onHost, pods: [data]),
      .affinity(onHost, namespaces: ["default"]), .antiAffinity(inZone, matching: data),
      .existingAntiAffinity(onHost, of: data),
    ]
    let objected = objections.map {
      Obstacle.Rejection.closest(
        Obstacle.ClosestNode(
          name: "worker-1", problem: .other, reasons: "the filter's words", limit: nil,
          objection: $0))
    }
    return (all + (rejections + objected).map { .unschedulable($0) }).map(Obstacle.scheduling)
  }

  private static var workloadObstacles: [Obstacle] {
    let volume = ObjectReference(.persistentVolume, ObjectKey(name: "disk-1"))
    let controllers: [Obstacle.Controller] = [
      .switchedOff("replicaset-controller"), .playedByUser(.replicaSetController),
      .outside("kube-controller-manager"), .generationNotObserved(2), .aboutToCreate,
      .held(.scheduler),
      .surging(1, of: 3, maxUnavailable: "25%", maxSurge: "25%"), .oldPods(2), .noMetricsYet,
      .backingOff(controller: "replicaset-controller", change: "the quota was raised", nudge: nil),
      .failedPods(2, backoffLimit: 6),
      .jobFailed(
        message: "Job has reached the specified backoff limit", lastExit: "it exited with code 1",
        losesLogs: false),
    ]
    let claims: [Obstacle.Storage.Problem] = [
      .missing, .lostVolume("disk-1"), .awaitsConsumer, .consumerNotScheduled(pod: "db-0"),
      .noVolume(missingClass: nil),
      .noVolume(missingClass: "fast"), .noProvisioner("example.com/nfs"), .awaitsProvisioner,
      .awaitsBinding,
      .awaitsClass, .noDefaultClass(usable: nil),
      .released(volume: volume, phase: "Released", formerClaim: "old"),
      .reserved(volume: "disk-1", otherClaim: "old"), .noDriver("example.com/nfs"),
      .awaitsAttachment(node: "worker-1"), .awaitsReportOfUse,
      .attachedElsewhere(node: "worker-1", isNodeReady: true),
      .attachedElsewhere(node: "worker-1", isNodeReady: false),
    ]
    let containers: [Obstacle.ContainerProblem] = [
      .notCreated, .cannotPull(image: "nginx:1.999"),
      .waiting(reason: "CreateContainerConfigError", message: "secret \"login\" not found"),
      .keepsExiting,
      .exited(code: 1, reason: "Error"), .killedByLiveness,
      .failsProbe(kind: "readiness", port: "8080"),
      .initializing, .notReady,
    ]
    let pods: [Obstacle.Pod] = [
      .beingDeleted, .noNetwork(problem: "cni plugin not initialized"),
      .noSandbox(error: "no IP addresses available"),
      .cannotStop(error: "context deadline exceeded"),
      .readinessGate(message: "the gate example.com/ready is not True"),
      .noSuchMachine("worker-9"),
      .processDown(.init(role: .kubelet, host: "worker-2", problem: .machineOff)),
      .unheard(node: "worker-2"),
      .notReceived(node: "worker-2"),
      .evictedForItsLimit(node: "worker-2", message: "its storage exceeds 1Gi"),
      .evictedForShortage(node: "worker-2"), .finished(status: .completed),
      .mountFails(error: "configmap \"settings\" not found"),
      .outlived(running: "proxy", finished: "main"),
      .statusLags(hasFinished: false),
    ]
    let deletions: [Obstacle.Deletion] = [
      .finalizers(["example.com/keep"]), .namespaceNotEmpty("1 pod"), .nodeGone,
      .unconfirmed(
        pod: "db-0", node: "worker-2", problem: "worker-2 is powered off", isKubelet: false),
      .runtimeDown(problem: "containerd on worker-2 is stopped"),
      .notStopped(node: "worker-2"), .stopping(graceSeconds: 30, preemption: nil),
      .notRequested, .budget("web"),
    ]
    var all = controllers.map(Obstacle.controller) + claims.map { Obstacle.claim(data, $0) }
    all += (pods + containers.map { .container("nginx", $0) }).map(Obstacle.pod)
    return all + deletions.map(Obstacle.deletion)
  }

  private static var obstacles: [Obstacle] {
    let causes: [Obstacle.Quorum.Cause] = [
      .onlyMasterOff("master-1"), .kubeletDown("master-1"), .fullDisk("master-1", .waiting),
      .onlyMemberDown(.stopped), .membersDown,
    ]
    let controlPlane: [Obstacle.ControlPlane] = [
      .noCluster, .starting, .noPodNetwork, .noEtcdLeader, .leaderCutOff("master-1", term: 2),
      .splitEtcd([["master-1"], ["master-2", "master-3"]]),
      .joinBlocked(machine: "master-4", by: ["master-1"]),
      .alarm("NOSPACE", list: "NOSPACE on master-1"), .dataLost, .emptied,
      .staleCaches([.scheduler]),
      .balancerDown,
      .noAPIServer, .notThroughBalancer, .noLeader(.scheduler),
    ]
    let quorums = causes.map {
      Obstacle.ControlPlane.noQuorum(Obstacle.Quorum(healthy: 1, voters: 3, cause: $0))
    }
    return schedulingObstacles + workloadObstacles
      + (controlPlane + quorums).map(Obstacle.controlPlane) + [
        .nodeGracePeriod(silence: "worker-2 is powered off"),
        .missing(kind: "pod"),
      ] + componentObstacles + evictionObstacles + networkObstacles
  }

  @Test func everySentence() {
    let told = Self.steps.map { step in
      let lines = [step.caption.text, "  " + step.announcements(isRepeat: false)[0] + "."]
      return (lines + ["  \(step.actor.name)  \(step.action.text)"]).joined(separator: "\n")
    }
    func words(of obstacle: Obstacle) -> String {
      let long = obstacle.long == obstacle.short ? nil : obstacle.long
      return [obstacle.short, long, obstacle.advice?.text].compactMap { $0 }.joined(
        separator: "\n  ")
    }
    let sections =
      ["# Steps: the caption, NEXT, and the row of the actions"] + told
      + ["\n# Obstacles: for NOW, for Why, and the advice"] + Self.obstacles.map(words)
      + ["\n# The controllers' reasons"] + Self.reasons.map(words)
    Golden.expect(
      sections.joined(separator: "\n") + "\n",
      in: "Tests/Simulation/StoryTests/Golden/sentences.txt")
  }

  /// These steps are in no trace, so each has only its own particulars to show.
  @Test func aDecisionWithoutARecordInventsNoGrounds() {
    let world = World(ClusterSpec())
    let decisions = Self.steps.filter(\.isDecision)
    #expect(decisions.count > 60)
    for step in decisions {
      let opened = world.decision(of: step)
      #expect(opened?.outcome.isEmpty == false, "\(step.caption.text)")
      #expect(opened?.comparison == nil && opened?.saw == [], "\(step.caption.text)")
    }
    #expect(Self.steps.contains { $0.actor == .user && world.decision(of: $0) == nil })
  }

  @Test func everyKindHasAnExample() throws {
    let examples =
      String(describing: Self.steps.map(\.kind)) + String(describing: Self.obstacles + Self.reasons)
    // A reconcile that is done has nothing to say.
    let words = Set(examples.split { !$0.isLetter } + ["done"])
    let folder = Repository.path("Sources/Simulation/Explain/Obstacles/")
    let files =
      try FileManager.default.contentsOfDirectory(atPath: folder).filter {
        $0.hasSuffix("Obstacle.swift")
      }
      .map { folder + $0 }
      + [
        "Simulation/Story/Steps/StepKind", "Simulation/Engine/KubeSystem/StartWait",
        "API/KubeAPI/Trace/Decisions/WaitReason", "Components/KubeScheduler/Cycle/Objection",
      ].map { Repository.path("Sources/\($0).swift") }
    for file in files {
      let declared = try String(contentsOfFile: file, encoding: .utf8).matches(
        of: /\n +case ([a-z]\w*)/)
      #expect(declared.map(\.1).filter { !words.contains($0) } == [], "\(file)")
    }
  }
}
