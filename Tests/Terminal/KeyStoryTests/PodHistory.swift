import Basics
import Branching
import Engine
import Inspection
import KubeAPI

@testable import Story

/// What the trace says of the user's pods. It shares no code with the ending, whose figures it checks.
struct PodHistory {
  private struct Life {
    var last: Pod
    /// Nil for a pod from before the story.
    var createdAt: Tick?
    var wasUpBefore = false
    var becameReadyAt: [Tick] = []
    var leftAt: Tick?

    var hasBeenUp: Bool { wasUpBefore || !becameReadyAt.isEmpty }
  }

  private var lives: [UID: Life] = [:]
  private var world: World
  /// When the user has done something that can lose a pod, or ask for one.
  private var causes: [Tick] = []

  private static let slack = Span.milliseconds(1_100)

  init(of timeline: Timeline, from start: Tick, to end: Tick) {
    var copy = timeline
    copy.rewind(to: start - .microseconds(1))
    world = copy.world
    for pod in world.objects(.pod, in: "default").compactMap(\.pod) where pod.isActive {
      lives[pod.metadata.uid] = Life(last: pod, wasUpBefore: pod.isReady)
    }
    while copy.now < end {
      let seen = TraceID(copy.world.trace.total)
      copy.advance(to: min(copy.now + .seconds(5), end))
      for entry in copy.world.trace.after(seen) { read(entry) }
    }
    world = copy.world
    lives = lives.filter { $0.value.last.metadata.controller?.kind != "Job" }
    causes = timeline.inputs.filter { $0.at >= start && Self.concernsPods($0.input) }.map(\.at)
  }

  private static func concernsPods(_ input: Input) -> Bool {
    switch input {
    case .fail(let fault): !["master-1", "master-2", "master-3"].contains(where: fault.concerns)
    case .heal, .healAll: false
    default: input.isChange
    }
  }

  private mutating func read(_ entry: Trace.Entry) {
    guard entry.record.note.kind == .write, let change = entry.record.note.circumstances?.change,
      let pod = change.object.pod, pod.key.namespace == "default"
    else { return }
    let uid = pod.metadata.uid
    if change.before == nil { lives[uid] = Life(last: pod, createdAt: entry.at) }
    // A restore brings a pod back without a write.
    if lives[uid] == nil, let restored = change.before?.pod, restored.isActive {
      lives[uid] = Life(last: restored, createdAt: entry.at)
    }
    guard var life = lives[uid], life.leftAt == nil else { return }
    if change.after == nil || !pod.isActive {
      life.leftAt = entry.at
    } else if pod.isReady, !life.last.isReady || restarts(pod) > restarts(life.last) {
      life.becameReadyAt.append(entry.at)
    }
    life.last = pod
    lives[uid] = life
  }

  private func restarts(_ pod: Pod) -> Int32 {
    pod.status.containerStatuses.reduce(0) { $0 + $1.restartCount }
  }

  func objections(to ending: Ending) -> [String] {
    let (pods, all) = (ending.pods, Array(lives.values))
    var objections: [String] = []
    func expect(_ figure: Int, toBe counted: Int, _ name: String, orLess: Bool = false) {
      guard figure != counted, figure > counted || !orLess else { return }
      objections.append("pods \(name): \(counted), and not \(figure)")
    }
    let up = all.filter { life in
      let running = world.host(named: life.last.spec.nodeName).map(world.runningPods) ?? []
      return life.leftAt == nil && life.last.isReady
        && running.contains { $0.uid == life.last.metadata.uid }
    }
    expect(pods.wanted - pods.notRunning - pods.notReady, toBe: up.count, "up")
    // What a rollout that was under way does is none of the story's costs.
    let isBusy = ending.interruptsWork
    let come = all.count { ($0.createdAt != nil || isBusy && !$0.wasUpBefore) && $0.hasBeenUp }
    let gone = all.count { $0.leftAt != nil && ($0.hasBeenUp || $0.createdAt == nil) }
    expect(pods.replaced + pods.added, toBe: come, "that came", orLess: isBusy)
    expect(pods.replaced + pods.removed, toBe: gone, "that went", orLess: isBusy)
    let back = up.count { $0.becameReadyAt.count > ($0.wasUpBefore ? 0 : 1) }
    if pods.recovered < back { objections.append("pods back: \(back), and not \(pods.recovered)") }
    guard let wait = pods.longestWait else { return objections }
    func isNear(_ time: Tick, _ others: [Tick]) -> Bool {
      others.contains { abs(($0 - time).microseconds) <= Self.slack.microseconds }
    }
    if !isNear(wait.lowerBound, causes) {
      objections.append(
        "pods are timed from \(wait.lowerBound.clock), when none was lost or asked for")
    }
    let ends = all.flatMap { $0.becameReadyAt + [$0.leftAt].compactMap(\.self) }
    if !isNear(wait.upperBound, ends + [wait.lowerBound]), pods.recovered == back {
      objections.append("pods are timed until \(wait.upperBound.clock), when none came or went")
    }
    return objections
  }
}
