import Basics
import Branching
import Engine
import Inspection
import KubeAPI
import Kubectl
import Manifests
import SessionInterface

/// The startup sequence: boot the cluster, apply the initial manifests, and wait for convergence.
package struct Setup: Sendable {
  package private(set) var stage: OpeningStatus.Stage = .booting
  /// Whether the setup runs at full speed rather than at the selected speed.
  package fileprivate(set) var isFast: Bool
  /// Whether the setup slows to the guided pace once the machines are up.
  let showsApply: Bool
  private let manifests: [ManifestDocument]
  private(set) var command: CommandRun?
  private var nextLook = Tick.zero
  package private(set) var problem: String?
  /// What the API server warned of or refused, until the user has been told.
  var warning: String?

  /// The setup ends at this time even if the cluster has not converged.
  private static let deadline = Tick.zero + .minutes(10)

  package init(manifests: [ManifestDocument], isFast: Bool, showsApply: Bool = false) {
    self.showsApply = showsApply
    self.manifests = manifests
    self.isFast = isFast
  }

  /// Whether it has sent its last request.
  var hasApplied: Bool { stage == .settling || stage == .done }

  /// Empty if the manifests were applied whole, as when one of them defines that kind.
  var objectsOfUnknownKinds: [ObjectReference] {
    manifests.filter { $0.refusal != nil && problem != nil }.map {
      ObjectReference(
        $0.object.kind, ObjectKey(name: $0.tree.json["metadata"]?.string("name") ?? ""))
    }
  }

  mutating func end() { stage = .done }

  /// Moves to the next stage if the current one is complete.
  package mutating func poll(_ access: inout some CommandAccess) {
    if command != nil { command?.pump(&access) }
    if access.timeline.now
      >= (access.timeline.world.spec.isBare ? .zero + World.bareBootTime : Self.deadline)
    {
      if stage == .booting, access.timeline.world.spec.isBare, !manifests.isEmpty {
        problem = "bare machines have no cluster to apply the manifests to"
      }
      stage = .done
    }
    if let quota = access.timeline.world.spec.flag("etcd", "quota-backend-bytes"), stage != .done,
      access.timeline.now >= nextLook,
      access.timeline.world.observe().alarms.contains(where: { $0.kind == .noSpace })
    {
      problem =
        "etcd filled its quota of \(quota) bytes during the boot, and accepts no more writes. "
        + "The default cluster needs 1 MB: raise etcd.quota-backend-bytes"
      stage = .done
    }
    switch stage {
    case .booting:
      guard access.timeline.now >= nextLook else { return }
      nextLook = access.timeline.now + .milliseconds(500)
      guard access.timeline.world.convergence().missing.isEmpty else { return }
      if showsApply, isFast {
        // The machines come to rest first, so that the story starts with the user's manifests.
        guard access.timeline.now - access.timeline.world.lastWorkAt >= Convergence.quietSpan else {
          return
        }
        isFast = false
        nextLook = access.timeline.now
        return
      }
      guard !manifests.isEmpty else {
        stage = .settling
        return
      }
      command = CommandRun(.apply(manifests), line: "apply", at: access.timeline.now)
      command?.pump(&access)
      stage = .applying
    case .applying:
      guard let run = command, run.isFinished else { return }
      if run.exitCode != 0 { problem = ApplyFailure(run.errorOutput, applying: manifests)?.text }
      warning = Self.summary(ofWarnings: run.errorOutput)
      // A setup that the user watches may end long after the refusal.
      if !isFast, let problem { warning = problem }
      command = nil
      stage = .settling
    case .settling:
      guard access.timeline.now >= nextLook else { return }
      let world = access.timeline.world
      nextLook = max(
        world.lastWorkAt + Convergence.quietSpan, access.timeline.now + .milliseconds(500))
      if isFast, access.timeline.timeToPresent > .zero { return }
      if world.now - world.lastWorkAt >= Convergence.quietSpan, world.convergence().isConverged {
        stage = .done
      }
    case .done: break
    }
  }

  private static func summary(ofWarnings output: String) -> String? {
    let warnings = output.split(separator: "\n").filter { $0.hasPrefix("Warning:") }
    guard warnings.count > 1 else { return warnings.first.map(String.init) }
    return "\(warnings[0]) (`orrery run` prints all \(warnings.count) warnings)"
  }
}

extension ClusterSession {
  /// A cluster with a start time opens no sooner than this after power-on.
  public static let startupAllowance: Basics.Span = .minutes(2)

  public mutating func reachPresent() {
    if timeline.timeToPresent > .zero { pass(timeline.timeToPresent) }
  }
}

extension Timeline {
  fileprivate var timeToPresent: Basics.Span {
    initialSpec.startTime == .powerOn ? .zero : Tick.zero + ClusterSession.startupAllowance - now
  }
}
