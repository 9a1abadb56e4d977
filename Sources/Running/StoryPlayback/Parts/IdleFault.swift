import Basics
import Branching
import Engine
import Inspection
import KubeAPI
import Story

/// Why the user's last fault leads to no step, and what would show its harm.
struct IdleFault: Sendable {
  private let branch: BranchID
  private let input: Int
  private let at: Tick
  /// Nil if the last change is no such fault.
  private(set) var reason: String?
  private(set) var offer: FaultTrial?

  init(input: Int, in timeline: Timeline, namespace: String, lastStep: () -> Step?) {
    self.input = input
    branch = timeline.branchID
    at = timeline.inputs[input].at
    guard let silence = Self.silence(of: timeline.inputs[input], in: timeline.world),
      let last = lastStep(),
      last.actor == .user || Self.onlyCarriesOut(timeline.inputs[input].input, last)
    else { return }
    reason = silence.reason
    guard let kind = silence.trial, timeline.world.spec.isSmall else { return }
    let trial = FaultTrial(
      kind, after: timeline.inputs[input].input, in: timeline.world, namespace: namespace)
    if trial?.showsHarm(ofInput: input, in: timeline) == true { offer = trial }
  }

  func isAboutLastChange(of timeline: Timeline) -> Bool {
    branch == timeline.branchID && input == timeline.lastChange && timeline.inputs[input].at == at
  }

  /// Whether the kubelet has done no more than take note of the fault.
  private static func onlyCarriesOut(_ input: Input, _ step: Step) -> Bool {
    guard case .fail(let fault) = input, step.role == .kubelet else { return false }
    return switch fault.effect {
    case .pressure, .removeManifest: step.pods.allSatisfy(\.isSystemComponent)
    case .powerOff, .shutdown, .cut, .delay, .loss, .flap, .stop, .terminate, .pause,
      .removeNetwork, .expireCertificates, .slow, .full, .unsynced, .lost, .corruptLog,
      .corruptValue, .offset, .jump, .rate, .overload, .crash, .oomKill, .probes, .hold:
      false
    }
  }

  private static func silence(of recorded: Timeline.Recorded, in world: World) -> Fault.Silence? {
    if case .fail(let fault) = recorded.input {
      return fault.silence(in: setting(of: fault.target, in: world))
    }
    guard let words = recorded.command?.words else { return nil }
    return switch words.dropFirst().first {
    case "cordon" where words.contains { world.host(named: $0)?.role == .master }: .cordonOfMaster
    case "cordon": .cordon
    case "drain": .drain
    case "taint" where words.contains { $0.hasSuffix(":NoExecute") }: .taint
    default: nil
    }
  }

  private static func setting(of target: Fault.Target, in world: World) -> Fault.Setting {
    if case .link(let from, let to, _) = target {
      let ends = [from, to].compactMap(world.host(named:))
      if ends.allSatisfy({ world.process(.etcd, on: $0.id) != nil }) { return .etcdPeers }
      let roles = Set(ends.map(\.role))
      if roles == [.worker] { return .twoWorkers }
      return roles == [.worker, .master] ? .workerAndMaster : .other
    }
    let elected: [Process.Role] = [.scheduler, .controllerManager, .cloudControllerManager]
    if let role = target.role, elected.contains(role), world.bearsOut(.leads(role, on: nil)) {
      return .standby
    }
    return switch world.host(named: target.place)?.role {
    case .etcd?: .etcdMachine
    case .loadBalancer?: .loadBalancer
    default: .other
    }
  }
}
