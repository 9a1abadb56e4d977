import Basics
import Engine
import ScreenSweep
import TestSupport
import Testing

struct SweepTests {
  @Test(.enabled(if: Repository.playsLongTests), arguments: Repository.sweep(1...4, cutTo: 1))
  func nothingOnTheScreenIsFalse(seed: UInt64) {
    let result = SweepResult(seed: seed)
    #expect(result.falsehoods.isEmpty, "\(result.text)\n\(result.falsehoods.first?.screen ?? "")")
  }

  /// etcd without Kubernetes, a node that is joining, an autoscaler that has just reached its limit,
  /// pods that a restore brings back, a ReplicaSet that outlives its Deployment, and a scene that
  /// begins between the scheduler's choice and its binding.
  @Test(
    .enabled(if: Repository.playsLongTests),
    arguments: Repository.sweep(
      [7002, 7016, 7069, 9106, 9130, 843_002] as [UInt64], takingEvery: 3))
  func scenesThatOnceMisled(seed: UInt64) {
    let result = SweepResult(seed: seed, of: Situation.scenes)
    #expect(result.falsehoods.isEmpty, "\(result.text)\n\(result.falsehoods.first?.screen ?? "")")
  }

  /// An evicted pod without a controller, a broken API server, two steps at one record, and DNS after
  /// a restore.
  @Test(
    .enabled(if: Repository.playsLongTests),
    arguments: Repository.sweep([7038, 7047, 7056, 7067] as [UInt64], takingEvery: 4))
  func fuzzedRunsThatOnceMisled(seed: UInt64) {
    let result = SweepResult(seed: seed) { [try Situation.fuzzed(seed: $0)] }
    #expect(result.falsehoods.isEmpty, "\(result.text)\n\(result.falsehoods.first?.screen ?? "")")
  }

  /// The users' requests recover with a restart, and fail again while that is still told.
  @Test(.enabled(if: Repository.playsLongTests)) func aStepThatIsToldAlongsideIsTakenBack() throws {
    let failingLivenessProbe = 7
    let result = SweepResult(seed: 9102) {
      [try Situation.workload(failingLivenessProbe, in: Situation.shop(seed: $0))]
    }
    #expect(result.falsehoods.isEmpty, "\(result.text)")
  }

  static let storiesInTurns: [[String]] = [
    ["create deployment shop --image=nginx --replicas=4", "create deployment cart --image=redis"],
    ["set image deployment/web *=nginx:1.28"], ["drain worker-2 --ignore-daemonsets --force"],
    Situation.preemption, ["set selector service web app=wbe"],
    [
      "create namespace a", "2", "run a -n a --image=nginx", "10",
      "delete namespace a --wait=false",
    ],
  ]

  @Test(
    .enabled(if: Repository.playsLongTests),
    arguments: Repository.sweep(storiesInTurns, takingEvery: 3))
  func aStoryInTurnsIsToldInOrder(lines: [String]) throws {
    let story = try Situation.story(of: lines, in: Situation.shop(seed: 1))
    #expect(Sweep(story, width: 80, height: 24, pace: .fast).falsehoods.map(\.text) == [])
  }

  #if PlantedBugs
    @Test(.enabled(if: Repository.playsLongTests)) func anEffectBeforeItsCauseIsFound() throws {
      var world = try Situation.shop(seed: 1)
      world.plant(.storyIgnoresTurns)
      // With the image on the nodes, the rounds are close enough to be merged.
      let rollout = try Situation.story(of: ["rollout restart deployment/web"], in: world)
      let falsehoods = Sweep(rollout, width: 80, height: 24, pace: .fast).falsehoods
      #expect(falsehoods.contains { $0.kind == .effectBeforeCause }, "\(falsehoods.map(\.text))")
    }

    @Test(.enabled(if: Repository.playsLongTests)) func aWrongCountIsFound() throws {
      var world = try Situation.shop(seed: 1)
      world.plant(.decisionMiscounts)
      let story = try Situation.story(of: ["scale deployment web --replicas=5"], in: world)
      let falsehoods = Sweep(story, width: 80, height: 24, pace: .fast).falsehoods
      #expect(falsehoods.contains { $0.kind == .falseDecision }, "\(falsehoods.map(\.text))")
    }

    @Test(.enabled(if: Repository.playsLongTests)) func anObjectThatIsNotThereIsFound() throws {
      var world = try Situation.shop(seed: 1)
      world.plant(.missingObjectSeemsPresent)
      let story = try Situation.story(of: Situation.missingSettings, in: world)
      let sweep = Sweep(story, width: 120, height: 40, layout: .application, pace: .fast)
      #expect(
        sweep.falsehoods.contains { $0.text.contains("ConfigMap settings") },
        "\(sweep.falsehoods.map(\.text))")
    }

    static let bugs: [(PlantedBug, String, Sweep.Falsehood.Kind, Sweep.View)] = [
      (PlantedBug.captionNeverRetired, "", Sweep.Falsehood.Kind.falseClaim, Sweep.View.overview),
      (.presentUntold, "", .unexplained, .overview),
      (.nextSkipsAStep, "node/worker-2 power", .wrongNext, .overview),
      (.nextSeemsLater, "node/worker-2 power", .wrongNext, .overview),
      (.nextFindsNothing, "node/worker-2 power", .falseQuiet, .overview),
      (.actionsOutOfOrder, "", .effectAboveCause, .overview),
      (.stepsLackReasons, "", .noReason, .overview),
      (.nowGuessesObstacle, "", .otherObstacle, .overview),
      (.unknownNodeSeemsReady, "node/worker-2 power", .falseClaim, .nodes),
      (.podStatusIsPhase, "", .falseClaim, .pods),
      (.leaderSeemsFollower, "", .falseClaim, .etcd),
      (.nowIgnoresRoutes, "process/worker-2/kubelet stop", .falseClaim, .overview),
      (.whyTestsThePast, "node/worker-2 power", .falseClaim, .why),
    ]

    @Test(
      arguments: Repository.playsLongTests
        ? Repository.sweep(bugs, takingEvery: 4) : Array(bugs.prefix(1)))
    func aPlantedBugIsFound(
      bug: PlantedBug, fault: String, kind: Sweep.Falsehood.Kind, view: Sweep.View
    ) throws {
      var world = try Situation.shop(seed: 1)
      let words = fault.split(separator: " ")
      let (crashLoop, unschedulable) = (0, 8)
      var workload = [.unexplained, .otherObstacle].contains(kind) ? unschedulable : crashLoop
      // Its status goes from ErrImagePull to ImagePullBackOff without a step.
      let missingImage = 3
      if bug == .captionNeverRetired { workload = missingImage }
      if kind == .effectAboveCause {
        // The bug swaps the last two rows, so those must be a cause and its effect.
        world = try Situation.workload(unschedulable, in: world).timeline.world
        world.advance(to: world.now + .milliseconds(500))
      }
      func found() throws -> [Sweep.Falsehood] {
        let situation =
          fault.isEmpty
          ? try Situation.workload(workload, in: world)
          : try Situation.fault(Fault(words: words.map(String.init)), in: world)
        // A smaller screen has only the words in the loops' rows, and no list of actions.
        let readsActions = [.effectAboveCause, .noReason].contains(kind)
        // In fewer columns, NOW has no room to say which pods get requests.
        let width = readsActions ? 200 : bug == .nowIgnoresRoutes ? 150 : 80
        // In more rows, LAST keeps a caption that has had its time.
        let height = bug == .captionNeverRetired ? 19 : readsActions ? 60 : 24
        // So few rows have no NOW, which is where the sweep looks for a trouble's explanation.
        let hasNow = bug != .captionNeverRetired
        return Sweep(situation, width: width, height: height).falsehoods.filter {
          hasNow || $0.kind != .unexplained
        }
      }
      let withoutBug = Repository.isThorough ? try found().map(\.text) : []
      #expect(withoutBug == [])
      world.plant(bug)
      let falsehoods = try found()
      #expect(
        falsehoods.contains { $0.kind == kind && $0.view == view }, "\(falsehoods.map(\.text))")
    }

    @Test(
      .enabled(if: Repository.playsLongTests),
      arguments: [
        (PlantedBug.stepToldEarly, Sweep.Falsehood.Kind.lastNotShown), (.stepOvershot, .nextShown),
        (.repeatsGoByWording, .untoldPod), (.frameOutlastsTurn, .laterStepShown),
      ])
    func aFrameOfTheWrongMomentIsFound(bug: PlantedBug, kind: Sweep.Falsehood.Kind) throws {
      var world = try Situation.shop(seed: 1)
      func found() throws -> [Sweep.Falsehood] {
        let scaling = try Situation.story(of: ["scale deployment web --replicas=5"], in: world)
        return Sweep(scaling, width: 80, height: 24, pace: .fast).falsehoods
      }
      if Repository.isThorough { #expect(try found().map(\.text) == []) }
      world.plant(bug)
      let falsehoods = try found()
      #expect(falsehoods.contains { $0.kind == kind }, "\(falsehoods.map(\.text))")
    }
  #endif
}
