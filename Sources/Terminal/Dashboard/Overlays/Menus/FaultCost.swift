import Basics
import Engine
import Inspection
import SessionInterface

/// Predicts a fault's impact before it is injected.
struct FaultCost: ContextReader {
  let context: LayerContext

  /// A warning such as `quorum will be lost: 1 of 3 left, 2 needed`. Nil if the quorum would
  /// survive or is already lost.
  func warning(before fault: Fault) -> String? {
    let forecast: QuorumForecast = observation.quorumForecast(for: fault, in: timeline.world)
    guard forecast.losesQuorum else { return nil }
    return "quorum will be lost: \(forecast.healthy) of \(observation.voters) left, "
      + "\(observation.quorum) needed"
  }

  func question(before fault: Fault) -> Question? {
    guard warning(before: fault) != nil else { return nil }
    let forecast: QuorumForecast = observation.quorumForecast(for: fault, in: timeline.world)
    let loss = fault.use?.impact == .erases ? " A member with an empty disk cannot rejoin." : ""
    // What follows from that is for the class to predict.
    return Question(
      title: "Quorum will be lost",
      text: "\(fault.text): \(forecast.healthy) of \(observation.voters) etcd members left, "
        + "\(observation.quorum) needed." + loss,
      refusal: "nothing was done to \(fault.target.noun)",
      command: FaultActions(context: context).injection(of: fault))
  }

  /// A one-line summary of a fault's impact. Empty if there is nothing to report.
  func summary(of fault: Fault) -> String {
    var parts: [String] = []
    let forecast: QuorumForecast = observation.quorumForecast(for: fault, in: timeline.world)
    if forecast.losesMembers {
      parts.append(
        forecast.spare >= 0
          ? "etcd keeps \(forecast.healthy) of \(observation.voters), can lose \(forecast.spare) more"
          : "no etcd quorum")
    }
    let machines = machines(hitBy: fault)
    if !machines.isEmpty {
      let pods = machines.reduce(0) { $0 + observation.pods.count(on: $1) }
      if pods > 0 { parts.append("\(counted(pods, "pod")) on it") }
      let led = observation.leases.filter { machines.contains($0.holderHost) }.map(\.lease)
      // Listing every lease name needs 132 columns.
      let isNarrow = (1..<132).contains(context.screenSize.width)
      if !led.isEmpty {
        parts.append(
          "it led "
            + (isNarrow && led.count > 1 ? "\(led.count) components" : led.joined(separator: ", ")))
      }
    }
    if case .process(let host, let name) = fault.target,
      observation.leases.contains(where: { $0.holderHost == host && $0.lease == name })
    {
      parts.append("it was the leader")
    }
    if fault.use?.impact == .erases { parts.append("its data is gone") }
    if case .disk(let name) = fault.target,
      observation.members.contains(where: { $0.name == name && $0.role == .leader })
    {
      parts.append("it is the etcd leader")
    }
    return parts.joined(separator: "; ")
  }

  private func machines(hitBy fault: Fault) -> [String] {
    switch fault.target {
    case .host(let name), .cloud(let name): [name]
    case .zone(let zone): observation.nodes.filter { $0.zone == zone }.map(\.name)
    case .process, .link, .disk, .clock, .container, .loop: []
    }
  }
}
