import Basics
import ControllerRuntime
import PersistentCollections
import SimulationKernel

/// The injected faults and the state that they need.
package struct FaultState: Sendable {
  /// Faults that have not been healed, oldest first.
  var active: [Fault] = []
  /// Overloaded API servers.
  var serverLoads: LookupTable<ProcessID, ServerLoad> = LookupTable()
  var flaps: [Flap] = []
  var nextFlap: UInt32 = 1
  package var heldMessages: [HeldMessage] = []
  /// Whether the user has ever held, delivered or dropped a message.
  package var hasHeldMessages: Bool = false

  func heldControllers(of host: @autoclosure () -> ControllerHost) -> [String] {
    guard active.contains(where: { $0.effect == .hold }) else { return [] }
    return host().controllerNames.filter { name in
      let loop: Fault.Target = .loop(of: name)
      return active.contains { $0.target == loop }
    }
  }

  var holdsScheduler: Bool { active.contains { $0.target == .scheduler } }

  func check(_ loop: Fault.Target, among hosts: [ControllerHost]) throws(FaultProblem) {
    let names: [String] = hosts.flatMap(\.controllerNames).unique
    let known: [Fault.Target] = [.scheduler] + names.map { Fault.Target.loop(of: $0) }
    guard !known.contains(loop) else { return }
    throw FaultProblem(
      message: "no \(loop.text); there are \(known.map(\.text).joined(separator: ", "))")
  }

  mutating func stopFlapping(from: HostID, to: HostID) {
    flaps.removeAll { $0.from == from && $0.to == to }
  }
}
