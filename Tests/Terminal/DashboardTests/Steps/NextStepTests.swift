import Basics
import Engine
import Inspection
import KubeAPI
import TestSupport
import Testing

@testable import Application
@testable import Dashboard
@testable import Screens
@testable import Session

/// NOW and NEXT.
@Suite(.looksAhead) struct NextStepTests {
  /// A way to make a component wait, and what the two lines then say.
  struct Situation: Sendable, CustomTestStringConvertible {
    /// Manifests in braces, `fail` lines, seconds to pass, and commands.
    let steps: [String]
    let now: String
    let next: String

    var testDescription: String { next }

    /// Only the last frame needs to look far ahead.
    func play() -> Desk {
      let start = Desk(picture: (120, 35))
      var desk = LookingAheadTrait.$isOn.withValue(false) { play(from: start) }
      desk.frame()
      desk.settle()
      return desk
    }

    private func play(from start: Desk) -> Desk {
      var desk = start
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

  @Test(.enabled(if: Repository.playsLongTests)) func aStuckKubeProxyIsNotConverged() {
    let steps = ["set image ds/kube-proxy -n kube-system kube-proxy=kube-proxy:no-such-tag", "120"]
    let health = Situation(steps: steps, now: "", next: "").play().state.snapshot.health
    #expect(!health.isConverged && health.main?.brief.hasPrefix("kube-proxy") == true)
  }

  @Test(.enabled(if: Repository.playsLongTests)) func aNodeWithoutKubeProxyIsNotWell() {
    let steps = ["delete ds/kube-proxy -n kube-system", "120"]
    let desk = Situation(steps: steps, now: "", next: "").play()
    #expect(desk.state.snapshot.health.main?.clause == "kube-proxy on master-1 is not running")
  }

  @Test(.enabled(if: Repository.playsLongTests)) func aLostQuorumIsNotBlamedOnAnotherComponent() {
    let stopped = ["master-1/etcd", "master-2/etcd", "master-2/cloud-controller-manager"]
    let desk = Situation(steps: stopped.map { "fail process/" + $0 } + ["20"], now: "", next: "")
      .play()
    #expect(desk.state.snapshot.health.present.first?.text.hasPrefix("etcd is stopped") == true)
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
      steps: ["fail node/worker-2", "90"], now: "ready: worker-2 is off",
      next: "will evict a pod of cache and one of web from worker-2 in 4m18s"),
    Situation(
      steps: ["fail node/worker-2", "100"], now: "cache has 1 of 2 pods ready: worker-2 is off",
      next: "will evict a pod of cache"),
    Situation(
      steps: ["fail node/master-2 cut", "0"],
      now: "master-2 is cut off, but still thinks that it leads",
      next: "will ask who would vote for it in"),
    Situation(
      steps: ["fail process/master-1/kube-scheduler", "3"],
      now: "kube-scheduler is stopped on master-1", next: "will take the leader's Lease in"
    ),
    Situation(
      steps: ["fail node/worker-1", "fail node/worker-2", "62"],
      now: "worker-1 and worker-2 are off. cache has 1 of 2 pods ready",
      next: "The taint-eviction controller will evict"),
    Situation(
      steps: [workload("Deployment", container: "image: busybox"), "45"],
      now: "exited with code 0", next: "will delay the next restart"),
    Situation(
      steps: [
        workload(
          "Deployment",
          container: "image: nginx, readinessProbe: {httpGet: {port: 80}, initialDelaySeconds: 60}"),
        "15",
      ], now: "main is not ready yet", next: "will report a pod of db ready in"),
    Situation(
      steps: [workload("Deployment", spec: "minReadySeconds: 60"), "15"],
      now: "must be ready for 60s", next: "will report db rolled out in"),
    Situation(
      steps: [job("exit 1"), "20"], now: "0 of 1 completion and 2 failures",
      next: "The Job controller will create a pod of once in"),
    Situation(
      steps: [job("exit 0", spec: "ttlSecondsAfterFinished: 100"), "30"],
      now: "has all that was asked for", next: "will delete job once in"),
    Situation(
      steps: [job("sleep 100"), "20"],
      now: "The Job once is running: 0 of 1 completion",
      next: "completed in"),
    Situation(
      steps: ["create cronjob tick --image=busybox --schedule=@daily -- true", "15"],
      now: "has all that was asked for", next: "No step comes in the next 15 minutes"),
    Situation(
      steps: ["fail link/worker-1/worker-2 flap 10s/5s", "1"],
      now: "fail: they time out",
      next: "Kubernetes does not watch it"),
    Situation(
      steps: [
        claim(), workload("Deployment", pod: mount + ", " + onWorker1, container: mounter), "40",
        "fail node/worker-1", "400", "delete pod -l app=db --force --wait=false", "20",
      ], now: "worker-1 still holds the volume",
      next: "will force-detach a volume from worker-1 in"),
    Situation(
      steps: [
        claim(), workload("Deployment", pod: mount + ", " + onWorker1, container: mounter), "40",
        "fail node/worker-1", "400",
      ], now: "worker-1 still holds the volume",
      next: "No step comes in the next 15 minutes"),
    Situation(
      steps: ["fail node/master-1", "fail disk/master-3 full", "40"],
      now: "The disk of master-3 is full, and etcd there",
      next: "will exit as the leader in"),
    Situation(
      steps: [
        "autoscale deployment web --cpu=50% --min=2 --max=10", "load web 900", "50", "load web off",
        "50",
      ], now: "web has 10 pods, but its load", next: "will scale web from 10 to 2 in"),
    Situation(
      steps: [
        workload("StatefulSet", spec: "serviceName: db", pod: "nodeName: worker-1"), "10",
        "fail node/worker-1", "420",
      ],
      now: "db-0 is Terminating, but worker-1 is off",
      next: "Press f to power on worker-1"),
    Situation(
      steps: [workload("Deployment", pod: "nodeSelector: {disk: ssd}"), "20"],
      now: "no node has disk=ssd", next: "will report db as stalled in"),
    Situation(
      steps: [
        workload("ReplicaSet", container: "image: nginx, resources: {requests: {cpu: 64}}"), "20",
      ],
      now: "no suitable node has enough CPU", next: "will find no node for a pod of db again"),
    Situation(
      steps: [workload("DaemonSet", pod: "schedulerName: absent"), "20"],
      now: "no scheduler here is named absent", next: "Press Backspace to undo"),
    Situation(
      steps: [job("exit 1", spec: "backoffLimit: 0"), "30"],
      now: "has failed for good: the container main exited with code 1",
      next: "Press Backspace to undo"),
    Situation(
      steps: [
        claim("storageClassName: ''"), workload("Deployment", pod: mount, container: mounter), "30",
      ],
      now: "no free volume matches the claim data", next: "will report db as stalled in"),
    Situation(
      steps: [
        claim("storageClassName: fast"), workload("Deployment", pod: mount, container: mounter),
        "30",
      ],
      now: "there is no StorageClass fast", next: "Deployment controller will report db as stalled"),
    Situation(
      steps: ["create quota team --hard=pods=9", "5", "scale deployment web --replicas=9", "1"],
      now: "quota", next: "will fail to reconcile web again"),
    Situation(
      steps: ["create pdb all --selector=app=web --min-available=6", "cordon worker-2", "20"],
      now: "worker-2 is cordoned", next: "No step comes in the next 15 minutes"),
    Situation(
      steps: ["rollout pause deployment web", "set image deployment/web nginx=nginx:1.28", "20"],
      now: "the rollout is paused", next: "Press Backspace to undo"),
    Situation(
      steps: [
        "create pdb all --selector=app=web --min-available=6", "5",
        "drain worker-2 --ignore-daemonsets --force", "3",
      ],
      now: "the disruption budget all allows no eviction",
      next: "evict a pod of web again and again"),
    Situation(
      steps: [
        workload(
          "Deployment", spec: "replicas: 2",
          container: "image: nginx, envFrom: [{secretRef: {name: login}}]"), "20",
      ],
      now: "secret \"login\" not found", next: "will report db as stalled in"),
    Situation(
      steps: ["set image deployment/web nginx=nginx:1.999", "660"],
      now: "has stalled: the image nginx:1.999 cannot be pulled", next: "will fail to pull"),
    Situation(
      steps: [
        workload("Deployment", container: "image: nginx, readinessProbe: {httpGet: {port: 8080}}"),
        "20",
      ],
      now: "fails its readiness probe on port 8080", next: "will report db as stalled in"),
    Situation(
      steps: ["create quota team --hard=pods=10", "5", "scale deployment web --replicas=12", "60"],
      now: "8 of 12 pods ready: the quota team refuses new pods",
      next: "will fail to reconcile web again and again"),
    Situation(
      steps: ["autoscale deployment web --cpu=50% --min=2 --max=10", "load web 900", "90"],
      now: "web may have only 10 pods, but its load",
      next: "No step comes in the next 15 minutes"),
  ]

  @Test(.enabled(if: Repository.playsLongTests), arguments: situations)
  func theTwoLinesSayWhyAndWhoActs(situation: Situation) {
    let desk = situation.play()
    #expect(desk.present.contains(situation.now), "\(desk.text)")
    #expect(desk.next.contains(situation.next), "\(desk.text)")
  }

  /// Presses `N` through a story, and returns what `read` finds on each screen.
  private func lines(after steps: [String], _ read: (Desk) -> String) -> [String] {
    var desk = Situation(steps: steps.dropLast(), now: "", next: "").play()
    if desk.state.guidedPace == nil { desk.press("a") }
    desk.command(steps[steps.count - 1])
    return (0...10).map { presses in
      if presses > 0 { desk.press("N") }
      desk.settle()
      return read(desk)
    }
  }

  @Test(.enabled(if: Repository.playsLongTests)) func aScaleDownIsNoRollout() {
    let steps = [
      Self.workload("StatefulSet", spec: "replicas: 3"), "30", "scale sts db --replicas=1",
    ]
    let told = lines(after: steps, \.present)
    #expect(told.contains { $0.contains("db") }, "\(told)")
    #expect(!told.contains { $0.contains("rollout") || $0.contains("new pod") }, "\(told)")
  }

  @Test(.enabled(if: Repository.playsLongTests)) func failingRequestsAreToldByNowAndAreNoStep() {
    let screens = lines(after: ["taint node worker-2 maint=true:NoExecute"], \.text)
    #expect(screens.contains { $0.contains(/NOW .*requests to \w+ fail/) })
    #expect(!screens.contains { $0.contains(/(LAST|NEXT) +Users/) })
    #expect(screens.contains { $0.contains("evicted 2 pods from worker-2") }, "\(screens[1])")
  }

  @Test func whatTheUserHasDoneIsNotNext() {
    var desk = Desk(picture: (120, 35))
    if desk.state.guidedPace == nil { desk.press("a") }
    desk.inject("node/worker-2")
    for _ in 0..<2 {
      desk.press("N")
      desk.settle()
    }
    desk.command("heal all")
    desk.frame()
    #expect(!desk.next.contains("You will"), "\(desk.text)")
  }

  @Test(.enabled(if: Repository.playsLongTests)) func aCommandWaitsForTheBoot() {
    var desk = Desk(cold: App.Options())
    desk.loop.edit { $0.handle(Intent.submit("create namespace early")) }
    #expect(desk.state.isBooting && desk.state.notice?.text.contains("has booted") == true)
    while desk.state.isBooting { desk.frame() }
    desk.watch(seconds: 3)
    #expect(desk.state.timeline.world.object(.namespace, ObjectKey(name: "early")) != nil)
  }

  @Test(
    .enabled(if: Repository.playsLongTests),
    arguments: ["will scale web from 10 to 2 in", "will force-detach a volume from worker-1 in"])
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
      LookingAheadTrait.$isOn.withValue(false) { desk.pass(.seconds(1)) }
      guard desk.present.contains("master-3 is NotReady") else { continue }
      desk.frame()
      desk.settle()
      #expect(!desk.next.contains("Nothing"), "\(desk.text)")
      told.insert(desk.next.contains("will report master-3 Ready"))
    }
    #expect(told.contains(true) && desk.state.snapshot.health.isWell, "\(desk.text)")
  }

  @Test(.enabled(if: Repository.playsLongTests)) func aWrongSelectorIsNotBlamedOnThePods() {
    var desk = Desk(picture: (120, 35))
    desk.command("set selector service web app=wbe")
    desk.pass(.seconds(20))
    #expect(desk.present.contains("No pod has app=wbe."), "\(desk.text)")
    let captions = desk.state.snapshot.log.rows.map(\.step.caption.text)
    #expect(captions.contains { $0.contains("the selector is now app=wbe") }, "\(captions)")
  }

  @Test(.enabled(if: Repository.playsLongTests))
  func aCrashLoopIsToldAsRepeatingAtEveryMoment() {
    var desk = Situation(steps: ["run crash --image=busybox -- false", "45"], now: "", next: "")
      .play()
    for _ in 0..<12 {
      desk.pass(.seconds(7))
      #expect(desk.next.contains("again and again"), "\(desk.text)")
    }
  }

  @Test(.enabled(if: Repository.playsLongTests)) func aStallIsCountedFromTheLastProgress() throws {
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
    #expect(desk.present.contains("db has stalled"), "\(desk.text)")
  }

  @Test(.enabled(if: Repository.playsLongTests))
  func noEvictionIsPromisedForANodeThatTheCloudHasLost() {
    var desk = Desk(picture: (120, 35))
    desk.inject("cloud/worker-2 power")
    for _ in 0..<70 {
      desk.pass(.seconds(1))
      #expect(!desk.next.contains("will evict"), "\(desk.text)")
    }
  }

  @Test(.enabled(if: Repository.playsLongTests)) func aLeaseThatIsGivenUpIsTakenEarly() throws {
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

  @Test(.enabled(if: Repository.playsLongTests)) func anEmptiedEtcdIsNotConverged() {
    var desk = Desk(picture: (80, 24)) { $0.spec = ClusterSpec(masters: 1, workers: 3) }
    desk.inject("disk/master-1 lost")
    desk.pass(.seconds(6))
    #expect(desk.present.contains("etcd has lost its data"), "\(desk.text)")
  }

  @Test func theNextStepOfAClusterAtRestDoesNotRunAhead() {
    var desk = Desk(picture: (80, 24))
    let start = desk.state.timeline.now
    desk.press("N")
    while desk.session.seek != nil {
      #expect(desk.state.timeline.now - start < .minutes(1))
      desk.frame()
    }
    #expect(
      desk.state.timeline.now == start && desk.text.contains("no step comes"), "\(desk.text)")
  }

  @Test(.enabled(if: Repository.playsLongTests), arguments: [true, false])
  func nextIsTheStepThatNShows(isGuided: Bool) throws {
    var desk = Desk(picture: (120, 35))
    if !isGuided { desk.press("a") }
    desk.command("set image deployment/web nginx=nginx:1.28")
    for _ in 0..<8 {
      let (said, step) = (desk.next, try #require(desk.nextStep))
      let rest = try #require(desk.announcedStep)
      desk.press("N")
      desk.settle()
      #expect(said.contains(rest.futureAction(isRepeat: false)), "\(said)")
      #expect(desk.text.contains(step.caption.text.prefix(100)), "\(said)\n\(desk.text)")
    }
  }

  @Test func theCopyIncludesARunningDrain() {
    var desk = Desk(picture: (120, 35))
    desk.enter("create pdb all --selector=app --min-available=8")
    desk.enter("goto +2s")
    desk.enter("drain worker-2 --ignore-daemonsets")
    desk.enter("delete pdb all")
    desk.enter("goto +1s")
    #expect(!desk.last.isGreen && desk.next.contains("kubectl drain will evict"), "\(desk.text)")
  }

  @Test func aPausedDashboardStopsLookingAhead() {
    let desk = Desk(picture: (80, 24))
    #expect(desk.next.contains("No step comes in the next 15 minutes."), "\(desk.text)")
    #expect(!desk.session.isLookingAhead && !desk.state.isBusy)
  }
}
