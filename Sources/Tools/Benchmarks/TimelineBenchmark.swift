import Basics
import Branching
import Engine
import Explain
import Inspection
import KubeAPI

extension Benchmark {
  /// Simulates an hour at 1,000 nodes, and measures the cost of rewinding, starting a branch and
  /// keeping the keyframes.
  static let timeline = timeline("timeline", workers: 1000, deployments: 30, span: .hours(1))
  static let timelineSmall = timeline(
    "timeline-100", workers: 100, deployments: 3, span: .minutes(10))

  private static func timeline(
    _ name: String, workers: Int, deployments: Int, span: Basics.Span
  ) -> Benchmark {
    Benchmark(name: name) {
      var world = World(ClusterSpec(workers: workers, seed: 1))
      world.powerOn()
      world.converge(deadline: world.now + .minutes(10))
      deploy(&world, deployments: deployments, replicas: 100)
      world.converge(deadline: world.now + .minutes(20))
      var timeline = Timeline(world)
      let stopwatch = Stopwatch()
      timeline.advance(to: timeline.now + span)
      let ran = stopwatch.cpuMicroseconds
      let happened = timeline.world.events - world.events
      let keyframes = timeline.keyframeCount
      let end = timeline.now
      let rewind = timeline.rewindTimes()
      timeline.rewind(to: end)
      let answer = timeline.slowestAnswer()
      let branch = timeline.branchTimes()
      let kept = timeline.keyframeBytes()
      return figures(
        name, stopwatch,
        [
          ("branchMilliseconds", milliseconds(branch.apply)),
          ("compareMilliseconds", milliseconds(branch.compare)),
          ("differences", .integer(Int64(branch.differences))),
          ("events", .integer(Int64(happened))),
          ("keyframes", .integer(Int64(keyframes))),
          ("keyframesMiB", .integer(max(0, kept >> 20))),
          ("meanRewindMilliseconds", milliseconds(rewind.mean)),
          ("microsecondsPerEvent", .number(decimal(ran / Double(max(1, happened))))),
          ("nodes", .integer(Int64(workers))),
          ("virtualSeconds", .integer(Int64((end - world.now).wholeSeconds))),
          ("worstAnswerMilliseconds", milliseconds(answer)),
          ("worstRewindMilliseconds", milliseconds(rewind.worst)),
        ])
    }
  }

  private static func milliseconds(_ microseconds: Double) -> JSONValue {
    .number(decimal(microseconds / 1000))
  }
}

/// The measurements. Times are in microseconds.
extension Timeline {
  /// Times rewinds to the slowest targets, which are just before a keyframe. Each target is timed
  /// in three interleaved rounds, and the median is used to filter out machine noise.
  fileprivate mutating func rewindTimes() -> (mean: Double, worst: Double) {
    let moments = worstMoments(64)
    var times = [[Double]](repeating: [], count: moments.count)
    for _ in 0..<3 {
      for (place, moment) in moments.enumerated() {
        times[place].append(Stopwatch.time { rewind(to: moment) })
      }
    }
    let medians = times.map { $0.sorted()[1] }
    return (medians.reduce(0, +) / Double(max(1, medians.count)), medians.max() ?? 0)
  }

  /// Times starting a branch half-way, and comparing the two branches ten seconds later.
  fileprivate mutating func branchTimes() -> (apply: Double, compare: Double, differences: Int) {
    rewind(to: start + (now - start) / 2)
    let apply = Stopwatch.time { _ = try? self.apply(.fail(Fault(.host("worker-1")))) }
    var differences = -1
    let compare = Stopwatch.time {
      advance(to: now + .seconds(10))
      differences = self.compare(0, 1)?.differences.count ?? -1
    }
    return (apply, compare, differences)
  }

  /// The memory freed by discarding everything except the latest world.
  fileprivate mutating func keyframeBytes() -> Int64 {
    let with = Stopwatch.residentBytes
    var last = world
    self = Timeline(last)
    Stopwatch.releaseFreeMemory()
    let without = Stopwatch.residentBytes
    last.advance(to: last.now)
    return with - without
  }

  /// The time of the slowest of several "why?" and "why not?" queries.
  fileprivate func slowestAnswer() -> Double {
    let node = ObjectReference(.node, ObjectKey(name: "worker-1"))
    let pod = world.objects(.pod).first { $0.metadata.namespace == "default" }?.reference
    var questions: [(Timeline) -> Void] = [
      { _ = $0.why(.field(node, "status.conditions[Ready].status")) },
      { _ = $0.why(.leader("etcd")) }, { _ = $0.why(.leader("kube-scheduler")) },
      { _ = WhyNot(.anything, in: $0.world) }, { _ = WhyNot(.committed, in: $0.world) },
      { _ = $0.world.pending() },
    ]
    if let pod {
      questions.append { _ = $0.why(.field(pod, "spec.nodeName")) }
      questions.append { _ = $0.why(.field(pod, "status.phase")) }
      questions.append { _ = WhyNot(.evicted(pod.key), in: $0.world) }
      questions.append { _ = $0.world.beliefs(about: pod) }
    }
    return questions.map { question in Stopwatch.time { question(self) } }.max() ?? 0
  }
}
