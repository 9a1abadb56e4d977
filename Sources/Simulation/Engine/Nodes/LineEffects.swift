import ContainerModel
import PersistentCollections
import SimulationKernel

package struct ReportedEffect: Sendable, Equatable {
  package let effect: LineEffect
  /// The machine that the user is logged in to; nil for a shell in a pod.
  package let host: String?
  /// `World.inputCount` when it happened.
  package let inputCount: Int
}

extension World {
  mutating func report(_ effect: LineEffect, on host: HostID?) {
    let new = ReportedEffect(
      effect: effect, host: host.map { hosts[$0].name }, inputCount: inputCount)
    // A loop repeats its effects, and each is kept once between two inputs.
    let recent = lineEffects.indices.reversed().lazy.map { [lineEffects] in lineEffects[$0] }
    guard !recent.prefix(while: { $0.inputCount == new.inputCount }).contains(new) else { return }
    lineEffects.append(new)
  }

  /// Takes one step on a machine. On the workstation, it reports the files that the step has used.
  mutating func reportingFileUses<Result>(on host: HostID, _ step: (inout World) -> Result)
    -> Result
  {
    guard host == workstation else { return step(&self) }
    self[filesOf: host].beginNotingUses()
    let result = step(&self)
    for effect in self[filesOf: host].endNotingUses() { report(effect, on: host) }
    return result
  }

  /// Takes one step of a tool, and reports what it has changed.
  mutating func reportingEffects(on host: HostID?, _ step: (inout World) -> Void) {
    func fileVersions() -> [Int] { nodes.sortedKeys.map { self[filesOf: $0].version } }
    let (records, connections, opened, files) = (
      trace.total, terminals.count, nodes.count, fileVersions()
    )
    step(&self)
    if terminals.count > connections {
      report(.connected, on: host)
    } else if trace.total != records {
      report(.changedCluster, on: host)
    } else if nodes.count != opened || fileVersions() != files {
      report(.changedFiles, on: host)
    }
  }
}
