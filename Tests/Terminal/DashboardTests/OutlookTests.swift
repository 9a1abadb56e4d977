import Basics
import Engine
import Inspection
import KubeAPI
import TestSupport
import Testing

@testable import Dashboard
@testable import Session

/// NOW and NEXT.
struct OutlookTests {
  /// A way to make a component wait, and what the two lines then say.
  struct Situation: Sendable, CustomTestStringConvertible {
    /// Manifests in braces, `fail` lines, seconds to pass, and commands.
    let steps: [String]
    let now: String
    let next: String

    var testDescription: String { next }

    func play() -> Desk {
      var desk = Desk(picture: (120, 35)) { $0.spec.seed = 1 }
      for step in steps {
        if let seconds = Int(step) {
          desk.pass(.seconds(seconds))
        } else if step.hasPrefix("{") {
          desk.apply(step)
        } else if step.hasPrefix("fail ") {
          desk.inject(String(step.dropFirst(5)))
        } else {
          desk.command(step)
        }
      }
      return desk
    }
  }

  static func workload(
    _ kind: String, spec: String = "", pod: String = "", container: String = "image: nginx"
  ) -> String {
    """
    {apiVersion: apps/v1, kind: \(kind), metadata: {name: db}, spec: {selector: {matchLabels: {app: db}},
      template: {metadata: {labels: {app: db}}, spec: {containers: [{name: main, \(container)}], \(pod)}},
      \(spec)}}
    """
  }

  static func job(_ command: String, spec: String = "") -> String {
    """
    {apiVersion: batch/v1, kind: Job, metadata: {name: once}, spec: {template: {spec: {restartPolicy: Never,
      containers: [{name: main, image: busybox, command: [sh, -c, \(command)]}]}}, \(spec)}}
    """
  }

  static func claim(_ spec: String = "") -> String {
    """
    {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data},
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, \(spec)}}
    """
  }

  static let mount = "volumes: [{name: v, persistentVolumeClaim: {claimName: data}}]"
  static let mounter = "image: nginx, volumeMounts: [{name: v, mountPath: /v}]"
  static let onWorker1 =
    "affinity: {nodeAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 100, "
    + "preference: {matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [worker-1]}]}}]}}"

  static let situations: [Situation] = [
    Situation(
      steps: ["fail node/worker-2", "20"],
      now: "worker-2 is off, but still marked Ready", next: "will mark worker-2 NotReady in"),
    Situation(
      steps: ["fail node/worker-2", "90"], now: "on worker-2, which is off",
      next: "will evict the pods of worker-2 in"),
    Situation(
      steps: ["fail node/master-2 cut", "0"],
      now: "master-2 is cut off. It still thinks that it leads", next: "may ask for votes in"),
    Situation(
      steps: ["fail process/master-1/kube-scheduler", "3"],
      now: "kube-scheduler is stopped on master-1", next: "take over the Lease of master-1 in"),
    Situation(
      steps: ["fail node/worker-1", "fail node/worker-2", "57"], now: "which is off",
      next: "when its turn comes, in"),
    Situation(
      steps: [workload("Deployment", container: "image: busybox"), "45"],
      now: "restarts", next: "backs off, and will try db-"),
    Situation(
     
      steps: [
        workload(
          "Deployment",
          container: "image: nginx, readinessProbe: {httpGet: {port: 80}, initialDelaySeconds: 60}"),
        "15",
      ], now: "db has 0 of 1 pod available", next: "for the first time in"),
    Situation(
      steps: [workload("Deployment", spec: "minReadySeconds: 60"), "15"],
      now: "db has 0 of 1 pod available", next: "will count a pod of db as available in"),
    Situation(
      steps: [job("exit 1"), "20"], now: "has 0 of 1 completion: 2 pods failed",
      next: "will create another pod for once in"),
    Situation(
      steps: [job("exit 0", spec: "ttlSecondsAfterFinished: 100"), "30"],
      now: "has all that was asked for", next: "will delete the finished once in"),
    Situation(
      steps: [job("sleep 100"), "20"],
      now: "The Job once is running: 0 of 1 completion",
      next: "exits with code 0 in"),
    Situation(
     
      steps: ["create cronjob tick --image=busybox --schedule=@daily -- true", "15"],
      now: "has all that was asked for", next: "will run tick in"),
    Situation(
      steps: ["fail link/worker-1/worker-2 flap 10s/5s", "1"],
      now: "There is a fault",
      next: "a flapping link changes its state in"),
    Situation(
     
      steps: [
        claim(), workload("Deployment", pod: mount + ", " + onWorker1, container: mounter), "40",
        "fail node/worker-1", "400", "delete pod -l app=db --force --wait=false", "20",
      ], now: "needs a volume that worker-1 still holds",
      next: "will force a volume off worker-1 in"),
    Situation(
      steps: [
        claim(), workload("Deployment", pod: mount + ", " + onWorker1, container: mounter), "40",
        "fail node/worker-1", "400",
      ], now: "needs a volume that worker-1 still holds",
      next: "Nobody, until you power worker-1 on, or force-delete db-"),
    Situation(
      steps: ["fail node/master-1", "fail disk/master-3 full", "40"],
      now: "etcd keeps exiting on master-3, whose disk is full",
      next: "Nobody, until you free the disk of master-3"),
    Situation(
     
      steps: [
        "autoscale deployment web --cpu=50% --min=2 --max=10", "load web 900", "50", "load web off",
        "50",
      ], now: "web has 10 pods, but its load", next: "will scale web down in"),
    Situation(
     
      steps: [
        workload("StatefulSet", spec: "serviceName: db", pod: "nodeName: worker-1"), "10",
        "fail node/worker-1", "420",
      ],
      now: "db-0 is Terminating on worker-1, which is off",
      next: "Nobody, until you power worker-1 on, or force-delete db-0"),
    Situation(
     
      steps: [workload("Deployment", pod: "nodeSelector: {disk: ssd}"), "20"],
      now: "wants a node with disk=ssd", next: "Nobody, until you label a node"),
    Situation(
     
      steps: [
        workload("ReplicaSet", container: "image: nginx, resources: {requests: {cpu: 64}}"), "20",
      ],
      now: "finds no node with enough CPU", next: "Nobody, until you make room"),
    Situation(
     
      steps: [workload("DaemonSet", pod: "schedulerName: absent"), "20"],
      now: "waits for the scheduler absent", next: "Nobody, until you name a scheduler"),
    Situation(
      steps: [job("exit 1", spec: "backoffLimit: 0"), "30"],
      now: "has failed for good: BackoffLimitExceeded", next: "Nobody, until you create once anew"),
    Situation(
     
      steps: [
        claim("storageClassName: ''"), workload("Deployment", pod: mount, container: mounter), "30",
      ],
      now: "waits for the claim data", next: "Nobody, until you provide a volume for data"),
    Situation(
     
      steps: ["create pdb all --selector=app=web --min-available=6", "cordon worker-2", "20"],
      now: "worker-2 is cordoned", next: "all has 6 of 7 healthy pods needed to allow an eviction"),
    Situation(
      steps: ["rollout pause deployment web", "set image deployment/web nginx=nginx:1.28", "20"],
      now: "web is paused", next: "Nobody, until you resume the rollout of web"),
    Situation(
      steps: [
        "create pdb all --selector=app=web --min-available=6", "5",
        "drain worker-2 --ignore-daemonsets --force", "3",
      ],
      now: "The disruption budget all forbids evicting pods from worker-2",
      next: "Nobody, until you loosen the budget all"),
    Situation(
      steps: [
        claim("storageClassName: fast"), workload("Deployment", pod: mount, container: mounter),
        "30",
      ],
      now: "needs the missing StorageClass fast",
      next: "Nobody, until you create the StorageClass fast"),
    Situation(
     
      steps: [
        workload(
          "Deployment", spec: "replicas: 2",
          container: "image: nginx, envFrom: [{secretRef: {name: login}}]"), "20",
      ],
      now: "2 pods need the missing Secret login", next: "The kubelet backs off"),
    Situation(
      steps: ["set image deployment/web nginx=nginx:1.999", "660"],
      now: "web is stalled: 3 pods cannot pull nginx:1.999", next: "The kubelet backs off"),
    Situation(
      steps: [
        workload("Deployment", container: "image: nginx, readinessProbe: {httpGet: {port: 8080}}"),
        "20",
      ],
      now: "fails its probe on port 8080", next: "goes on probing"),
    Situation(
     
      steps: ["create quota team --hard=pods=10", "5", "scale deployment web --replicas=12", "60"],
      now: "8 of 12 pods available: the quota team refuses new ones",
      next: "will try web again in"),
    Situation(
     
      steps: ["autoscale deployment web --cpu=50% --min=2 --max=10", "load web 900", "90"],
      now: "web has its maximum of 10 pods, but its load", next: "will read the load of web in"),
  ]

  @Test(.enabled(if: Repository.playsLongTests), arguments: situations)
  func theTwoLinesSayWhyAndWhoActs(situation: Situation) {
    let desk = situation.play()
    #expect(desk.present.contains(situation.now), "\(desk.text)")
    #expect(desk.next.contains(situation.next), "\(desk.text)")
  }

  @Test(
    .enabled(if: Repository.playsLongTests),
    arguments: ["will scale web down in", "will force a volume off worker-1 in"])
  func theGuidedClockRacesThroughALongWait(next: String) throws {
    var desk = try #require(Self.situations.first { $0.next == next }).play()
    let due = try #require(desk.nextStep).at
    desk.press("space")
    desk.watch(seconds: 12)
    #expect(desk.state.timeline.now >= due, "\(desk.text)")
  }

  @Test(.enabled(if: Repository.playsLongTests))
  func whatEndsByItselfIsNotLeftToTheUser() {
    var desk = Desk(picture: (80, 24))
    desk.inject("process/master-3/kube-apiserver stop")
    desk.pass(.seconds(75))
    desk.command("heal all")
    var told: Set<Bool> = []
    for _ in 0..<110 {
      desk.pass(.seconds(1))
      guard desk.present.contains("master-3 is NotReady") else { continue }
      #expect(!desk.next.contains("Nothing"), "\(desk.text)")
      told.insert(desk.next.contains("The kubelet will report master-3 Ready"))
    }
    #expect(told.contains(true) && desk.state.snapshot.health.isWell, "\(desk.text)")
  }

  @Test func aWrongSelectorIsNotBlamedOnThePods() {
    var desk = Desk(picture: (120, 35))
    desk.command("set selector service web app=wbe")
    desk.pass(.seconds(20))
    #expect(desk.present.contains("No pod has app=wbe."), "\(desk.text)")
    #expect(desk.text.contains("the selector does not match"), "\(desk.text)")
  }

  @Test(.enabled(if: Repository.playsLongTests))
  func aCrashLoopAlwaysShowsItsNextRestart() {
    let crashing = "image: busybox, command: ['false']"
    var desk = Situation(
      steps: [Self.workload("Deployment", container: crashing), "45"], now: "", next: ""
    ).play()
    var vague = 0
    for _ in 0..<120 {
      desk.pass(.seconds(1))
      if !desk.next.contains("The kubelet") { vague += 1 }
    }
    // Only while the container runs, or has just exited.
    #expect(vague <= 6)
  }

  @Test func aStallIsCountedFromTheLastProgress() throws {
    var desk = Situation(
      steps: [
        Self.workload("Deployment", spec: "strategy: {rollingUpdate: {maxUnavailable: 0}}"), "30",
        "set resources deployment db --requests=cpu=64", "20",
      ], now: "", next: ""
    ).play()
    let left = try #require(desk.nextStep).at - desk.state.timeline.now
    desk.pass(left - .seconds(3))
    #expect(!desk.present.contains("stalled"), "\(desk.text)")
    desk.pass(.seconds(6))
    #expect(desk.present.contains("db is stalled"), "\(desk.text)")
  }

  @Test func noEvictionIsPromisedForANodeThatTheCloudHasLost() {
    var desk = Desk(picture: (120, 35))
    desk.inject("cloud/worker-2 power")
    for _ in 0..<70 {
      desk.pass(.seconds(1))
      #expect(!desk.next.contains("will evict"), "\(desk.text)")
    }
  }

  @Test func aLeaseThatIsGivenUpIsTakenEarly() throws {
    var desk = Desk(picture: (80, 24))
    let leader = try #require(desk.state.timeline.world.leaders(of: "kube-scheduler").first)
    desk.inject("process/\(leader)/kube-scheduler remove-manifest")
    for _ in 0..<30 {
      desk.pass(.milliseconds(100))
      let left = desk.nextStep.map { $0.at - desk.state.timeline.now }
      #expect(left ?? .zero < .seconds(6), "\(desk.text)")
    }
    desk.pass(.seconds(3))
    #expect(desk.state.timeline.world.leaders(of: "kube-scheduler").contains { $0 != leader })
  }

  @Test func anEmptiedEtcdIsNotConverged() {
    var desk = Desk(picture: (80, 24)) { $0.spec = ClusterSpec(masters: 1, workers: 3) }
    desk.inject("disk/master-1 lost")
    desk.pass(.seconds(6))
    #expect(desk.present.contains("etcd has lost its data"), "\(desk.text)")
    #expect(desk.next.contains("until you restore a snapshot"), "\(desk.text)")
  }

  @Test func theOnlyMasterIsNoMatterOfQuorum() {
    var desk = Desk(picture: (80, 24)) { $0.spec = ClusterSpec(masters: 1, workers: 3) }
    desk.inject("node/master-1")
    desk.pass(.seconds(30))
    #expect(desk.present.contains("master-1, the only master, is off. Pods keep running."))
    #expect(desk.next.contains("Nobody, until you power master-1 on."))
    #expect(!desk.text.lowercased().contains("quorum"), "\(desk.text)")
  }

  @Test func theNextStepOfAClusterAtRestDoesNotRunAhead() {
    var desk = Desk(picture: (80, 24))
    let start = desk.state.timeline.now
    desk.press("N")
    while desk.state.seek != nil {
      #expect(desk.state.timeline.now - start < .minutes(1))
      desk.frame()
    }
    #expect(desk.state.timeline.now == start && desk.text.contains("nothing happens"), "\(desk.text)")
  }

  @Test(arguments: [true, false])
  func nextIsTheStepThatNShows(isGuided: Bool) throws {
    var desk = Desk(picture: (120, 35))
    if !isGuided { desk.press("a") }
    desk.command("set image deployment/web nginx=nginx:1.28")
    for _ in 0..<8 {
      let (said, step) = (desk.next, try #require(desk.nextStep))
      desk.press("N")
      desk.settle()
      #expect(said.contains(step.futureAction(isRepeat: false)), "\(said)")
      #expect(desk.text.contains(step.caption.text.prefix(100)), "\(said)\n\(desk.text)")
    }
  }

  @Test func theCopyIncludesARunningDrain() {
    var desk = Desk(picture: (120, 35))
    desk.press("space")
    desk.type(":drain worker-2 --ignore-daemonsets")
    desk.press("enter")
    #expect(!desk.last.isGreen && desk.next.contains("You will cordon worker-2"), "\(desk.text)")
  }

  @Test func aPausedDashboardStopsLookingAhead() {
    let desk = Desk(picture: (80, 24))
    #expect(desk.next.contains("Nothing changes in the next 15 minutes."), "\(desk.text)")
    #expect(!desk.state.session.isLookingAhead && !desk.state.isBusy)
  }
}
