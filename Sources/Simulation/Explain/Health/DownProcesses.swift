import Basics
import Engine
import Inspection
import KubeAPI

/// Words the processes of one component that do not run. NOW names the machines that are off or cut
/// off in any case, so theirs are left out.
struct DownProcesses {
  private let role: Process.Role
  private let facts: ClusterFacts
  private let all: [Process]

  private var world: World { facts.world }

  /// - Parameter hosts: nil for all.
  init(of role: Process.Role, on hosts: [String]? = nil, _ facts: ClusterFacts) {
    self.role = role
    self.facts = facts
    let machines = hosts.map { $0.compactMap(facts.world.host(named:)) } ?? Array(facts.world.hosts)
    all = machines.compactMap { facts.world.process(role, on: $0.id) }.filter {
      !facts.world.isAbsent($0)
    }
  }

  /// Nil if all run.
  var statement: Statement? { statement(about: all) }

  /// While another could take over, only the last leader's absence is why nobody leads.
  var ofLastLeader: Statement? {
    guard all.contains(where: \.isRunning) else { return statement }
    let paused = all.filter { $0.state == .paused && world.believesToLead($0) }
    let ended = all.filter(\.endedAsLeader).max { $0.endedAt ?? .zero < $1.endedAt ?? .zero }
    return statement(about: paused.isEmpty ? [ended].compactMap(\.self) : paused)
  }

  private func statement(about processes: [Process]) -> Statement? {
    let down = processes.filter {
      !$0.isRunning && world.hosts[$0.host].isPowered && !world.isCutOff($0.host)
    }
    if let only = down.only, let manifest = manifestProblem(of: only) { return manifest }
    let sentences = down.grouped(by: facts.status).map { status, alike in
      let hosts = alike.map { world.hosts[$0.host].name }
      let subject = (role == .kubelet ? "The " : "") + role.name
      return Statement(
        "\(subject) \(status.predicate) on \(hosts.namedMachines).",
        .all(hosts.prefix(Trouble.mostClaimed).map { .not(.running(role, on: $0)) }))
    }
    return sentences.isEmpty ? nil : Statement(joining: sentences)
  }

  private func manifestProblem(of process: Process) -> Statement? {
    let host = world.hosts[process.host].name
    return switch ProcessDiagnosis(world).failure(of: process).problem {
    case .manifestRefused(let path, _):
      Statement(
        "The kubelet on \(host) refuses \(path.baseName).", .invalidManifest(path, on: host))
    case .noManifest:
      Statement("\(role.name) has no manifest on \(host).", .not(.running(role, on: host)))
    default: nil
    }
  }
}
