import Basics
import Engine
import Explain
import KubeAPI
import Kubectl
import Scenarios

/// Runs copies of a world, within a budget of events. The budget, unlike a time limit, gives the same
/// answer on every machine.
struct Lab {
  var budget: Int
  /// How long a symptom must stay away to count as over.
  var patience: Span = .seconds(20)
  let isCancelled: () -> Bool

  var isSpent: Bool { budget <= 0 || isCancelled() }

  /// Returns false if the budget ran out first.
  mutating func advance(_ world: inout World, to deadline: Tick) -> Bool {
    while !isSpent {
      let before = world.events
      let isThere = world.advance(to: deadline, atMost: UInt64(min(budget, 5_000)))
      budget -= Int(world.events - before)
      if isThere { return true }
    }
    return false
  }

  /// Charges the budget for the events of `body`.
  mutating func charging<Value>(_ world: inout World, _ body: (inout World) -> Value) -> Value {
    let before = world.events
    defer { budget -= Int(world.events - before) + 10 * world.hosts.count }
    return body(&world)
  }

  // MARK: Testing

  mutating func test(_ symptom: Symptom, in world: World) -> Reading {
    examine(symptom, in: world).reading
  }

  /// `detail` is the error or the obstacle.
  mutating func examine(_ symptom: Symptom, in world: World) -> (reading: Reading, detail: String?)
  {
    guard !isSpent else { return (.unknown, nil) }
    guard symptom.isCostly else {
      budget -= 20
      return (Readings(world).reading(of: symptom), nil)
    }
    var copy = world
    return probe(symptom, on: &copy)
  }

  /// Does what a user would do to test the symptom.
  mutating func probe(_ symptom: Symptom, on world: inout World) -> (Reading, String?) {
    switch symptom {
    case .kubectl(let node):
      let result = charging(&world) {
        $0.run("kubectl get namespace default", on: node, for: .seconds(3))
      }
      guard result.exitCode != 0 else { return (.works, nil) }
      return (
        .fails("kubectl does not work on \(node)", urgency: .kubectlOnNode), result.output.lastLine
      )
    case .newPods: return startPod(on: &world)
    case .pages(let target): return (fetchPages(of: target, on: &world), nil)
    default: return write(on: &world)
    }
  }

  // MARK: Watching

  /// Runs a world until the symptoms are over or the span has passed.
  ///
  /// - Parameter quiet: gives up once nothing has been written for this long.
  /// - Returns: for each symptom, after how long it was over for good; nil if it was not.
  mutating func watch(
    _ symptoms: [Symptom], in world: inout World, for span: Span, givingUpAfter quiet: Span? = nil
  ) -> [Span?] {
    let start = world.now
    var since = [Span?](repeating: nil, count: symptoms.count)
    var due = [Span](repeating: .zero, count: symptoms.count)
    var pending = Array(symptoms.indices)
    while true {
      let elapsed = world.now - start
      for index in pending where due[index] <= elapsed {
        let reading = test(symptoms[index], in: world)
        if reading == .unknown { break }
        since[index] = reading == .works ? since[index] ?? elapsed : nil
        if let began = since[index], elapsed - began >= patience {
          pending.removeAll { $0 == index }
        }
        guard symptoms[index].isCostly else { continue }
        due[index] = since[index].map { $0 + patience } ?? elapsed * 2 + .seconds(2)
        if since[index] == nil, elapsed < span { due[index] = min(due[index], span) }
      }
      let isRecovering = pending.contains { since[$0] != nil }
      let isIdle = quiet.map { min(elapsed, world.now - world.lastWorkAt) > $0 } ?? false
      let step: Span = .seconds(elapsed < .seconds(20) ? 1 : elapsed < .minutes(1) ? 2 : 4)
      guard !pending.isEmpty,
        isRecovering ? elapsed < span + patience * 2 : elapsed < span && !isIdle,
        advance(&world, to: world.now + step)
      else { break }
    }
    return symptoms.indices.map { pending.contains($0) ? nil : since[$0] }
  }
}

extension KubectlInvocation {
  /// Runs kubectl until it ends, or the span has passed.
  static func run(_ arguments: [String], on world: inout World, for span: Span = .seconds(3))
    -> KubectlInvocation
  {
    var invocation = KubectlInvocation(
      arguments, context: KubectlContext().discovering(world.registry))
    world.run(&invocation, for: span)
    return invocation
  }
}
