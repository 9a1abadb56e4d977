import Basics
import Engine
import Inspection
import KubeAPI
import Testing

@testable import Story

/// Steps that are read, a millisecond apart unless they say otherwise.
private struct Reading {
  private(set) var steps: [Step] = []
  private var milliseconds = 0

  static let creator = Actor(controller: "replicaset-controller")

  @discardableResult
  mutating func add(
    _ kind: Step.Kind, _ pod: String, on host: String = "master-1", after pause: Int = 1,
    turn: Int? = nil, cause: Step? = nil
  ) -> Step {
    milliseconds += pause
    let isPick = if case .picksNode = kind { true } else { false }
    let target = Step.Target(
      ObjectReference(.pod, ObjectKey(namespace: "default", name: pod)), of: "web")
    var step = Step(
      kind, by: isPick ? Actor(.scheduler) : Self.creator, on: host, about: [target],
      record: TraceID(UInt64(steps.count + 1)), at: .zero + .milliseconds(milliseconds))
    step.role = isPick ? .scheduler : .controllerManager
    step.turn = turn.map { .zero + .milliseconds($0) }
    step.cause = cause?.id
    steps.append(step)
    return step
  }

  func fill<Grouper: StepGrouper>(_ empty: Grouper) -> Grouper {
    var grouper = empty
    let world = World(ClusterSpec(masters: 1, workers: 1))
    for step in steps { grouper.add(step, in: world) }
    return grouper
  }

  /// Such as `create a b`.
  func told(by empty: some StepGrouper) -> [String] {
    var grouper = fill(empty)
    return grouper.takeComplete(at: .zero + .hours(1)).map { entry in
      ([entry.step.phrase(.byKind).verb.base]
        + entry.members.map { $0.targets[0].reference.key.name })
        .joined(separator: " ")
    }
  }
}

private let pick = Step.Kind.picksNode(nodes: ["worker-1"])

struct StepMergerTests {
  @Test func likeStepsMergeAcrossOthers() {
    var reading = Reading()
    reading.add(.createsPod, "a")
    reading.add(pick, "a")
    reading.add(.createsPod, "b")
    reading.add(.createsPod, "c")
    reading.add(pick, "b")
    reading.add(pick, "c")
    #expect(reading.told(by: StepMerger()) == ["create a b c", "pick a b c"])
  }

  @Test func aStepThatCameOfAnotherIsToldAfterIt() {
    var reading = Reading()
    reading.add(.createsPod, "a")
    let deletion = reading.add(.deletesPod, "a")
    reading.add(.createsPod, "b", cause: deletion)
    #expect(reading.told(by: StepMerger()) == ["create a", "delete a", "create b"])
  }

  @Test func aStepWhoseCauseCameLaterStaysApart() {
    var reading = Reading()
    reading.add(pick, "a")
    reading.add(.createsPod, "b")
    reading.add(pick, "b")
    #expect(reading.told(by: StepMerger()) == ["pick a", "create b", "pick b"])
  }

  @Test func noStepEndsAfterOneThatItHasLedTo() {
    var reading = Reading()
    reading.add(.createsPod, "a")
    reading.add(pick, "a")
    reading.add(.createsPod, "b")
    #expect(reading.told(by: StepMerger()) == ["create a", "pick a", "create b"])
  }

  @Test func rivalCopiesAreCounted() throws {
    var reading = Reading()
    for number in 1...3 { reading.add(.createsPod, "pod-\(number)", on: "master-\(number)") }
    var merger = reading.fill(StepMerger())
    let step = try #require(merger.takeComplete(at: .zero + .hours(1)).first).step
    #expect(step.caption.text == "3 copies of the ReplicaSet controller create 3 pods of web.")
  }
}

struct TurnGrouperTests {
  @Test func aTurnHasOneStepForEachAction() {
    var reading = Reading()
    reading.add(.createsPod, "a", turn: 0)
    reading.add(.deletesPod, "x", turn: 0)
    reading.add(.createsPod, "b", turn: 0)
    reading.add(pick, "a", turn: 4)
    reading.add(pick, "b", turn: 4)
    #expect(reading.told(by: TurnGrouper()) == ["delete x", "create a b", "pick a b"])
  }

  @Test func noStepReachesAcrossAnotherActors() {
    var reading = Reading()
    reading.add(.createsPod, "a", turn: 0)
    reading.add(pick, "a", turn: 2)
    reading.add(.createsPod, "b", turn: 3)
    reading.add(pick, "b", turn: 4)
    #expect(reading.told(by: TurnGrouper()) == ["create a", "pick a", "create b", "pick b"])
  }

  @Test func aFrameEndsBeforeTheNextTurnBegins() throws {
    var reading = Reading()
    reading.add(.createsPod, "a", turn: 0)
    reading.add(pick, "a", after: 20, turn: 10)
    var grouper = reading.fill(TurnGrouper())
    let first = try #require(grouper.takeComplete(at: .zero + .hours(1)).first)
    #expect(first.quietUntil == .zero + .milliseconds(10) - .microseconds(1))
  }
}

/// What holds for either way of grouping.
struct StepGrouperTests {
  private static let groupers: [any StepGrouper] = [StepMerger(), TurnGrouper()]

  @Test(arguments: groupers) func aLongPauseEndsAStep(grouper: any StepGrouper) {
    var reading = Reading()
    reading.add(.createsPod, "a")
    reading.add(.createsPod, "b", after: 2_900)
    reading.add(.createsPod, "c", after: 3_100)
    #expect(reading.told(by: grouper) == ["create a b", "create c"])
  }

  @Test(arguments: groupers) func aStepIsHeldUntilNothingCanJoinIt(grouper: any StepGrouper) {
    var reading = Reading()
    let step = reading.add(.createsPod, "a")
    var grouper = reading.fill(grouper) as any StepGrouper
    #expect(grouper.takeComplete(at: step.at + Storyteller.lag).isEmpty)
    #expect(grouper.takeComplete(at: step.at + Storyteller.lag + .microseconds(1)).count == 1)
  }

  @Test(arguments: groupers) func whatHasBeenToldIsNotToldAgain(grouper: any StepGrouper) {
    var reading = Reading()
    let told = Storyteller.Entry(reading.add(.createsPod, "a"))
    reading.add(.createsPod, "b")
    var grouper = reading.fill(grouper) as any StepGrouper
    let removals = [grouper.remove(told), grouper.remove(told)]
    #expect(removals == [true, false])
    #expect(grouper.takeComplete(at: .zero + .hours(1)).map(\.members.count) == [1])
  }
}
