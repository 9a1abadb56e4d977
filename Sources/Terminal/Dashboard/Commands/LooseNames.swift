import Basics
import Engine
import Inspection
import KubeAPI

/// What a word in one of the simulator's own commands may mean. kubectl takes only exact names.
struct LooseNames {
  let world: World

  private static let mostOffers: Int = 4

  /// The pods that have this name, or else those whose cards show it, as `web-…rrk6s` or `web`.
  func pods(named name: String, in namespace: String? = nil) -> [ObjectKey] {
    let all = world.objects(.pod).map(\.key).filter {
      namespace == nil || $0.namespace == namespace
    }
    let exact = all.filter { $0.name == name }
    guard exact.isEmpty else { return exact }
    let parts = name.replacing("...", with: "…").split(
      separator: "…", omittingEmptySubsequences: false)
    guard parts.count == 1 else {
      return all.filter { $0.name.hasPrefix(parts[0]) && $0.name.hasSuffix(parts[parts.count - 1]) }
    }
    return all.filter { key in
      guard let pod = world.object(.pod, key) else { return false }
      let workload = world.workload(of: pod).key.name
      // Few keyboards have an ellipsis.
      let ending = key.name.split(separator: "-").last ?? ""
      return [workload, "\(workload)-\(ending)"].contains(name)
    }
  }

  /// The target of a fault. A pod that only one card shows so gets its whole name.
  func target(_ word: String) throws(FaultProblem) -> Fault.Target {
    guard let target = Fault.Target(word) else {
      let meant = targets(meantBy: word)
      let advice = meant.isEmpty ? Fault.Target.forms : "did you mean \(Self.offer(meant))?"
      throw FaultProblem(message: "\"\(word)\" is not a target; " + advice)
    }
    guard case .container(let pod, let container) = target else { return target }
    let found = pods(named: pod.name, in: pod.namespace)
    guard found.count <= 1 else { throw FaultProblem(message: Self.ambiguity(of: pod.name, found)) }
    return .container(pod: found.first ?? pod, name: container)
  }

  static func ambiguity(of name: String, _ pods: [ObjectKey]) -> String {
    "\"\(name)\" may mean \(offer(pods.map(\.name)))"
  }

  private static func offer(_ names: [String]) -> String {
    let rest = names.count > mostOffers ? ["\(names.count - mostOffers + 1) more"] : []
    let shown = names.prefix(rest.isEmpty ? mostOffers : mostOffers - 1) + rest
    guard shown.count > 1 else { return shown.joined() }
    return shown.dropLast().joined(separator: ", ") + " or " + shown[shown.count - 1]
  }

  private func targets(meantBy word: String) -> [String] {
    let name = String(word.split(separator: "/").last ?? "")
    if world.host(named: name)?.isInCluster == true { return [Fault.Target.host(name).text] }
    let containers = pods(named: name).map { Fault.Target.container(pod: $0, name: "").text }
    return processes(named: name) + containers
  }

  /// The leader comes first, and then all masters at once.
  private func processes(named name: String) -> [String] {
    func plain(_ text: String) -> String { text.lowercased().filter(\.isLetter) }
    let role = Process.Role.allCases.first { role in
      let names = [
        role.name, String(role.name.trimmingPrefix("kube-")), role.longName, role.shortName,
      ]
      return names.map(plain).contains(plain(name))
    }
    guard let role else { return [] }
    let hosts = world.installedProcesses.filter { $0.role == role }.map { world.hosts[$0.host] }
      .filter(\.isInCluster)
    let isOnMasters = hosts.count > 1 && hosts.allSatisfy { $0.role == .master }
    let places =
      world.leaders(of: role.name).prefix(1) + (isOnMasters ? ["masters"] : []) + hosts.map(\.name)
    return places.unique.map { Fault.Target.process(host: $0, name: role.name).text }
  }
}
