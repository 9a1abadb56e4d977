import Basics
import KubeAPI

// Those who do a component's work in its place: the user, or a program outside the simulation.
extension World {
  /// The component learns of the change at its next event, within the two seconds between two
  /// renewals of its Lease.
  mutating func setRole(_ role: PlayedRole, isTaken: Bool) {
    playedRoles.removeAll { $0 == role }
    if isTaken { playedRoles.append(role) }
    _ = record(Note(.input, nil, .roleChanged(role, isTaken: isTaken)), by: nil, cause: .none)
  }

  /// The name of the outside program that holds a component's Lease, and goes on renewing it.
  package func outsideLeader(of role: Process.Role) -> String? {
    guard leaders(of: role.name).isEmpty,
      let spec = object(.lease, ObjectKey(namespace: "kube-system", name: role.name))?
        .json()["spec"],
      !spec.string("holderIdentity").isEmpty
    else { return nil }
    let longestLeaseSeconds: Int64 = 3_600
    let seconds = min(spec["leaseDurationSeconds"]?.integerValue ?? 0, longestLeaseSeconds)
    for recorded in recordedInputs.reversed() {
      guard now - recorded.at <= .seconds(Int(seconds)) else { break }
      guard case .request(let request) = recorded.input, request.kind == .lease,
        request.name == role.name, let origin = request.options.origin
      else { continue }
      return origin.client
    }
    return nil
  }
}
