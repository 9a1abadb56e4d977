import Basics
import Engine
import Inspection
import KubeAPI

/// Follows the user's pods through a story, and charges each coming and going to its own cause.
struct PodLedger: Sendable {
  /// In the order in which they were first seen.
  private var lives: [PodLife] = []
  private var places: [UID: Int] = [:]
  private var wishes: [ObjectReference: Wish] = [:]
  /// The pods that were in trouble before the story, which is therefore not to blame.
  private var ailing: Set<UID> = []
  private var jobs: JobLosses = JobLosses()
  private var present: Ending.Pods = Ending.Pods()
  private let blame: Blame
  /// The trace's newest record at the last reading.
  private var lastRecord: TraceID
  /// Whether pods were starting or rolling out when the story began.
  private(set) var wasBusy: Bool = false

  init(before world: World, blame: Blame) {
    self.blame = blame
    lastRecord = TraceID(world.trace.total)
    for object in Self.workloads(in: world) {
      wishes[object.reference] = object.workload.map { Wish(before: $0, of: object, in: world) }
    }
    let running = ClusterAbility(of: world).runningPods
    for object in world.userObjects(.pod) {
      guard let pod = object.pod, pod.isActive else { continue }
      let workload = world.workload(of: object)
      guard !workload.isJob else { continue }
      guard !pod.isAiling(in: world) else {
        ailing.insert(pod.metadata.uid)
        continue
      }
      var life = PodLife(key: pod.key, workload: workload, arrival: .original, seenAt: world.now)
      if pod.isUp, running.contains(pod.metadata.uid) { life.rise(at: world.now) }
      add(life, for: pod)
    }
    wasBusy = wishes.values.contains(where: \.isBusy) || lives.contains { !$0.isUp }
    read(world)
  }

  static func workloads(in world: World) -> [APIObject] {
    Wish.kinds.flatMap(world.userObjects).filter { world.workload(of: $0) == $0.reference }
  }

  private mutating func add(_ life: PodLife, for pod: Pod) {
    places[pod.metadata.uid] = lives.count
    lives.append(life)
  }

  // MARK: Reading the cluster

  mutating func read(_ world: World) {
    followWishes(in: world)
    let running = ClusterAbility(of: world).runningPods
    var live: [ObjectReference: Int] = [:]
    var seen: Set<Int> = []
    var jobPods: [Pod] = []
    present = Ending.Pods()
    for object in world.userObjects(.pod) {
      guard let pod = object.pod else { continue }
      let uid = pod.metadata.uid
      let workload = places[uid].map { lives[$0].workload } ?? world.workload(of: object)
      guard !workload.isJob else {
        jobPods.append(pod)
        continue
      }
      if pod.isActive { live[workload, default: 0] += 1 }
      guard !ailing.contains(uid) else {
        if pod.isActive, !pod.isUp { present.ailing += 1 }
        continue
      }
      // A restore brings back pods that have gone.
      let isNew = places[uid].map { lives[$0].departure != nil } ?? true
      if isNew, pod.isActive { welcome(pod, of: workload, at: world.now) }
      guard let place = places[uid] else { continue }
      seen.insert(place)
      follow(pod, at: place, isRunning: running.contains(uid), in: world)
    }
    for place in lives.indices where !seen.contains(place) { depart(nil, at: place, in: world) }
    for (workload, wish) in wishes {
      present.notRunning += max(wish.wanted - live[workload, default: 0], 0)
    }
    jobs.read(jobPods, running: running, in: world)
    lastRecord = TraceID(world.trace.total)
  }

  private mutating func followWishes(in world: World) {
    let blame = blame
    for object in Self.workloads(in: world) where wishes[object.reference] == nil {
      wishes[object.reference] = object.workload.map {
        Wish(new: $0, of: object, at: blame.latestWish(at: world.now))
      }
    }
    for workload in wishes.keys {
      let object = world.object(workload.kind, workload.key)
      wishes[workload]?.follow(object, changedAt: blame.latestWish(at: world.now))
    }
  }

  private mutating func welcome(_ pod: Pod, of workload: ObjectReference, at now: Tick) {
    let since = wishes[workload]?.changedAt ?? blame.latestWish(at: now)
    let arrival = wishes[workload]?.welcome() ?? .unasked(since: since)
    add(PodLife(key: pod.key, workload: workload, arrival: arrival, seenAt: now), for: pod)
  }

  private mutating func follow(_ pod: Pod, at place: Int, isRunning: Bool, in world: World) {
    guard pod.isActive else { return depart(pod, at: place, in: world) }
    let now = world.now
    if isRunning || pod.status.conditions.isTrue("PodReadyToStartContainers") {
      lives[place].startableAt = lives[place].startableAt ?? now
    }
    guard !isRunning || !pod.isUp else {
      present.wanted += 1
      return lives[place].rise(at: now)
    }
    if isRunning { present.notReady += 1 } else { present.notRunning += 1 }
    let host = world.host(named: pod.spec.nodeName)
    if lives[place].isUp || host?.isPowered == false, lives[place].downSince == nil {
      lives[place].downSince = blame.harm(toPodOn: host, at: now)
    }
    lives[place].isUp = false
    if !pod.isUp { lives[place].unreadyAt = lives[place].unreadyAt ?? now }
  }

  /// - Parameter pod: nil if it is gone already.
  private mutating func depart(_ pod: Pod?, at place: Int, in world: World) {
    lives[place].isTerminating = pod?.metadata.deletionTimestamp != nil
    guard lives[place].departure == nil else { return }
    if lives[place].firstUpAt == nil { lives[place].firstUpAt = briefRise(at: place, in: world) }
    let life = lives[place]
    var kind = departure(of: life, pod, in: world)
    if life.firstUpAt == nil, life.arrival != .original {
      if case .lost = kind { wishes[life.workload]?.takeBack(life.arrival) }
      kind = .retired
    }
    lives[place].isUp = false
    lives[place].departure = (kind, world.now)
    lives[place].remover = pod?.remover
  }

  /// A rollout may delete a pod as soon as it is ready, so that no reading finds it up.
  private func briefRise(at place: Int, in world: World) -> Tick? {
    world.trace.after(lastRecord).first { entry in
      guard let pod = entry.record.note.circumstances?.change?.after?.pod else { return false }
      return pod.isUp && places[pod.metadata.uid] == place
    }?.at
  }

  private mutating func departure(of life: PodLife, _ pod: Pod?, in world: World)
    -> PodLife.Departure
  {
    if pod?.status.phase == .succeeded, pod?.metadata.deletionTimestamp == nil { return .retired }
    if let time = blame.removal(of: life.key) { return .lost(since: life.downSince ?? time) }
    let isDisrupted = pod.map { $0.isDisrupted || $0.metadata.deletionTimestamp == nil } ?? false
    guard !isDisrupted else {
      let host = pod.flatMap { world.host(named: $0.spec.nodeName) }
      return .lost(since: life.downSince ?? blame.harm(toPodOn: host, at: world.now))
    }
    let changedAt = wishes[life.workload]?.changedAt ?? blame.latestWish(at: world.now)
    if wishes[life.workload]?.dismiss() == true { return .scaledAway(since: changedAt) }
    if let since = life.downSince { return .lost(since: since) }
    return wishes[life.workload]?.wasUnderWay == true ? .retired : .lost(since: changedAt)
  }

  // MARK: The account

  private var account: PodAccount {
    PodAccount(lives) { wishes[$0]?.wasUnderWay == true }
  }

  var pods: Ending.Pods {
    var pods = present
    pods.wanted += present.notRunning + present.notReady
    pods.failedInJobs = jobs.failed
    pods.waitingInJobs = jobs.waiting
    account.fill(&pods)
    return pods
  }

  var waits: Ending.Waits? { account.waits }
}

extension ObjectReference {
  fileprivate var isJob: Bool { kind == .job || kind == .cronJob }
}

extension Pod {
  /// A pod that has taken this long is no longer just starting.
  private static let longestStart: TimeSpan = .minutes(1)

  /// Whether it is in trouble, and neither up nor on its way there.
  func isAiling(in world: World) -> Bool {
    guard !isUp else { return false }
    let isOld = metadata.creationTimestamp.map { world.wallClock - $0 > Self.longestStart } ?? false
    return isOld || status.conditions["PodScheduled"]?.status == "False"
      || PodHealth(status: PodSummary(self).status, isReady: false) == .failing
  }

  fileprivate var isDisrupted: Bool { status.conditions.isTrue("DisruptionTarget") }

  fileprivate var remover: Ending.Waits.Remover? {
    switch status.conditions.first(where: { $0.type == "DisruptionTarget" })?.reason {
    case "DeletionByTaintManager"?: .taintEviction
    case "DeletionByPodGC"?: .podGarbageCollector
    default: nil
    }
  }
}
