import Basics
import Branching
import Engine
import Explain
import Inspection
import KubeAPI
import Scenarios

/// What the past says about a symptom.
struct Cause: Sendable {
  enum Kind: Sendable {
    /// A replay without any one of the acts works.
    case eachNeeded
    /// Only a replay without all of them works.
    case eachEnough
    /// A replay without the act fails too, but has another culprit.
    case oneOfSeveral
    /// It worked at that time, and no replay explains why it stopped.
    case unexplained(Tick)
    /// It never worked, and no replay does.
    case none
    case notChecked
  }

  var kind: Kind
  var acts: [UserAction] = []
  /// Whether the symptom was ever seen to work.
  var hasWorked: Bool = false
  /// The last time at which it was seen to work, if that is later than the first act.
  var lastWorking: Tick?
  /// The replay that works.
  var spared: World?
  /// That replay spares the part that is blamed, but what was asked about fails in it too.
  var leavesAnotherFailure: Bool = false
}

/// Finds the acts behind a symptom, by replaying the timeline without them.
struct CauseSearch {
  let timeline: Timeline
  let acts: [UserAction]
  /// The world just before each input that has been asked for.
  private var worlds: [Int: World] = [:]

  /// How many acts are searched, counted back from the present.
  private static let depth: Int = 40
  /// A symptom that follows its cause sooner than this counts as immediate.
  private static let noticeableDelay: Span = .seconds(5)

  init(_ timeline: Timeline) { (self.timeline, acts) = (timeline, timeline.suspects) }

  /// Nil if the budget runs out.
  mutating func world(before act: UserAction, _ lab: inout Lab) -> World? {
    let wanted = act.inputs[0]
    if let known = worlds[wanted] { return known }
    guard
      let keyframe = timeline.branchLog.keyframes.last(where: {
        $0.inputs <= wanted && $0.world.now <= act.at
      })
    else { return nil }
    var rerun = Rerun(keyframe.world, inputs: timeline.inputs[keyframe.inputs..<wanted + 1])
    let starts = Set(acts.suffix(Self.depth).map { $0.inputs[0] })
    while let next = rerun.nextInput {
      guard !lab.isSpent else { return nil }
      lab.charging(&rerun.world) { $0.advance(to: next) }
      if rerun.given == wanted || starts.contains(rerun.given) { worlds[rerun.given] = rerun.world }
      rerun.giveInputNow()
    }
    return worlds[wanted]
  }

  /// The world once an act has done its work, and before the next one.
  mutating func world(after act: UserAction, _ lab: inout Lab) -> World? {
    let last = act.inputs.last { timeline.inputs[$0].input.isChange } ?? act.start
    let end = min(timeline.inputs[last].at + .seconds(act.host == nil ? 1 : 10), timeline.now)
    guard let next = acts.first(where: { $0.inputs[0] > last }), next.at <= end else {
      guard var world = world(before: act, &lab) else { return nil }
      return replay(&world, from: act, omitting: [], until: end, &lab) ? world : nil
    }
    return world(before: next, &lab)
  }

  private func replay(
    _ world: inout World, from act: UserAction, omitting omitted: Set<Int>, until end: Tick,
    _ lab: inout Lab
  ) -> Bool {
    Counterfactual(timeline, omitting: omitted).play(on: &world, from: act.inputs[0], until: end) {
      lab.advance(&$0, to: $1)
    }
  }

  /// - Parameter isLasting: whether the symptom is known to stay. Only then may a replay be given
  ///   extra time to get well.
  mutating func cause(of symptom: Symptom, isLasting: Bool, _ lab: inout Lab) -> Cause {
    var last: (index: Int, reading: Reading)?
    for index in acts.indices.suffix(Self.depth).reversed() where last == nil {
      let reading = world(before: acts[index], &lab).map { lab.test(symptom, in: $0) } ?? .unknown
      if reading == .unknown { return Cause(kind: .notChecked) }
      if !reading.isFailure { last = (index, reading) }
    }
    guard let (turn, reading) = last else {
      return Cause(kind: acts.count > Self.depth ? .notChecked : .none)
    }
    let hasWorked = reading == .works
    let actual = comparedWorld(for: symptom, after: acts[turn], &lab)
    let end = actual.now
    let witnesses = Witnesses(of: symptom, in: actual)
    func spared(
      _ indices: [Int], from tested: Symptom? = nil, _ search: inout CauseSearch, _ lab: inout Lab
    ) -> World? {
      let omitted = indices.sorted().map { search.acts[$0] }
      guard var world = search.world(before: omitted[0], &lab),
        search.replay(
          &world, from: omitted[0], omitting: Set(omitted.flatMap(\.inputs)), until: end, &lab)
      else { return nil }
      let patience = lab.patience
      lab.patience = .seconds(2)
      defer { lab.patience = patience }
      let extra: Span = isLasting ? .seconds(30) : .zero
      let recovery = lab.watch(
        [tested ?? symptom], in: &world, for: extra, givingUpAfter: .seconds(8))[0]
      return recovery != nil && witnesses.areAll(in: world) ? world : nil
    }
    let later = acts.indices.filter { $0 >= turn + (hasWorked ? 0 : 1) && acts[$0].at <= end }
      .prefix(6)
    var earlier = acts.indices.prefix(turn).filter { !creates(symptom.subject, acts[$0]) }
    if case .deletion(let object, _) = symptom {
      // What was never created is gone too, but that explains nothing.
      earlier = earlier.suffix(4).filter {
        world(before: acts[$0], &lab)?.object(object.kind, object.key) != nil
      }
    }
    var found = Cause(kind: .eachNeeded, hasWorked: hasWorked)
    for index in later + earlier.suffix(4).reversed() where found.acts.count < 3 {
      // Once there is a cause, only an act shortly before it, or one on the same object, may have
      // prepared the ground.
      if let first = found.acts.first,
        index > turn
          || first.at - acts[index].at > .minutes(1) && !changes(symptom.subject, acts[index])
      {
        continue
      }
      guard let world = spared([index], &self, &lab) else { continue }
      found.acts.insert(acts[index], at: 0)
      found.spared = found.spared ?? world
    }
    if !found.acts.isEmpty { return found }
    if later.count > 1, var world = spared(Array(later), &self, &lab) {
      var needed = Array(later)
      for index in later where needed.count > 2 {
        guard let still = spared(needed.filter { $0 != index }, &self, &lab) else { continue }
        (world, needed) = (still, needed.filter { $0 != index })
      }
      if let culprit = Culprit(behind: symptom, in: actual) {
        for index in needed {
          guard let other = spared([index], from: .blaming(culprit, for: symptom), &self, &lab)
          else { continue }
          return Cause(kind: .oneOfSeveral, acts: [acts[index]], spared: other)
        }
      }
      return Cause(
        kind: .eachEnough, acts: needed.map { acts[$0] }, hasWorked: hasWorked, spared: world)
    }
    return Cause(kind: hasWorked ? .unexplained(acts[turn].at) : .none, hasWorked: hasWorked)
  }

  /// The cause's last acts, if they have only asked for pods at a time when no new pod could start anyway.
  mutating func triggers(in cause: Cause, of symptom: Symptom, _ lab: inout Lab) -> [UserAction] {
    let requests = Array(cause.acts.reversed().prefix(while: asksForPods))
    guard case .workload = symptom, let first = requests.last,
      let before = world(before: first, &lab)
    else { return [] }
    return lab.test(.newPods, in: before).isFailure ? requests : []
  }

  /// A scale, or the deletion of a pod that is then replaced. Neither has a value that could be bad.
  private func asksForPods(_ act: UserAction) -> Bool {
    act.inputs.map { timeline.inputs[$0].input }.filter(\.isChange).allSatisfy { input in
      guard case .request(let request) = input else { return false }
      return request.subresource == .scale || request.kind == .pod && request.verb == .delete
    }
  }

  /// Keeps a cause from claiming more than is true of the symptom under which it is told. It may have
  /// been sought for a part that the symptom only depends on.
  mutating func qualify(
    _ cause: inout Cause, of blamed: Symptom, for told: Symptom, _ lab: inout Lab
  ) {
    var turn = cause.acts.first
    if case .unexplained(let time) = cause.kind { turn = acts.last { $0.at == time } }
    if cause.hasWorked, let turn {
      cause.hasWorked = world(before: turn, &lab).map { isSeenWorking(told, in: $0, &lab) } ?? false
      if case .unexplained = cause.kind, !cause.hasWorked { cause.kind = .none }
    }
    if cause.hasWorked, let first = cause.acts.first {
      cause.lastWorking = lastTimeSeenWorking(told, after: first, &lab)
    }
    guard blamed != told, var replay = cause.spared, lab.test(told, in: replay).isFailure else {
      return
    }
    let recovery = lab.watch([told], in: &replay, for: .minutes(1))[0]
    cause.leavesAnotherFailure = recovery == nil
  }

  /// Looks at ever later moments, and then narrows down. Nil if the symptom has come at once.
  private func lastTimeSeenWorking(_ symptom: Symptom, after act: UserAction, _ lab: inout Lab)
    -> Tick?
  {
    guard timeline.world.spec.isSmall else { return nil }
    var last: Tick?
    var stride = Self.noticeableDelay
    var isNarrowing = false
    while stride >= Self.noticeableDelay {
      let time = (last ?? act.at) + stride
      let past = time < timeline.now ? timeline.world(of: timeline.branchID, at: time) : nil
      if let past, isSeenWorking(symptom, in: past, &lab) {
        last = time
      } else {
        isNarrowing = true
      }
      stride = isNarrowing ? stride / 2 : stride + stride
    }
    return last
  }

  /// Some tests pass where there is nothing yet that could fail.
  private func isSeenWorking(_ symptom: Symptom, in world: World, _ lab: inout Lab) -> Bool {
    if case .deletion = symptom { return false }
    if case .requests(let target) = symptom,
      world.object(target.kind, target.key).flatMap(world.reach(of:))?.percent == 0
    {
      return false
    }
    // A dead machine's pods are reported as ready for another minute.
    if case .workload(let workload) = symptom {
      let ready = Mechanism(world).pods(behind: workload).filter { $0.isActive && $0.isReady }
      let facts = ClusterFacts(world)
      let pods = ready.map { facts.facts(of: $0, PodSummary($0)) }
      guard pods.allSatisfy(\.canAnswer) else { return false }
    }
    return lab.test(symptom, in: world) == .works
  }

  private func changes(_ object: ObjectReference?, _ act: UserAction) -> Bool {
    act.inputs.contains { index in
      guard case .request(let request) = timeline.inputs[index].input else { return false }
      return request.isMutating && request.kind == object?.kind && request.name == object?.key.name
    }
  }

  private func creates(_ object: ObjectReference?, _ act: UserAction) -> Bool {
    act.inputs.contains { index in
      guard case .request(let request) = timeline.inputs[index].input, request.verb == .create,
        case .object(let body)? = request.body
      else { return false }
      return request.kind == object?.kind && body.key.name == object?.key.name
    }
  }

  /// The world to compare a replay with: as early as the symptom is established, since every replay
  /// has to run until then.
  private func comparedWorld(for symptom: Symptom, after act: UserAction, _ lab: inout Lab) -> World
  {
    let lastAct = acts.last { $0.at - act.at < .minutes(3) }?.at ?? act.at
    let keyframes = timeline.branchLog.keyframes.filter {
      $0.hasTrace && $0.world.now >= lastAct + lab.patience && $0.world.now < timeline.now
    }
    let culprit = Culprit(behind: symptom, in: timeline.world)
    let first = keyframes.prefix(12).first {
      guard lab.test(symptom, in: $0.world).isFailure else { return false }
      return culprit == nil || Culprit(behind: symptom, in: $0.world) == culprit
    }
    return first?.world ?? timeline.world
  }
}
