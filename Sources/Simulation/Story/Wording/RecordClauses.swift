import Basics
import KubeAPI

// What the values of the scheduler's, kube-proxy's and a write's records say.
extension Clause {
  /// The same, for a StatefulSet's pod whose claims exist already.
  func keeping(_ claims: [String]) -> Clause {
    guard !claims.isEmpty else { return self }
    let noun = claims.count == 1 ? "claim" : "claims"
    return adding("The pod gets the existing \(noun) \(claims.listed)")
  }

  init(_ choice: Note.NodeChoice) {
    guard !choice.wasNominated else {
      self.init(one: "the pod was nominated for that node", several: nil)
      return
    }
    let fit = choice.feasible == 1 ? "fits" : "fit"
    let nodes = counted(choice.total, "node")
    let share =
      choice.evaluated < choice.total && choice.feasible > 1
      ? "at least \(choice.feasible)" : "\(choice.feasible)"
    self.init(one: "\(share) of \(nodes) \(fit)", several: nil)
  }

  /// Nil for several Services, and for one that has no rules any more.
  init?(_ changes: [Note.RouteChange]) {
    guard let change = changes.only, let pods = change.pods else { return nil }
    func some(_ pods: [ObjectKey]) -> String { pods.count == 1 ? "one has" : "\(pods.count) have" }
    let joined = "\(some(change.added)) joined the Service"
    switch (change.added.count, change.removed.count) {
    case _ where pods == 0: self.init("the Service has no endpoint to use")
    // A kube-proxy that starts finds all of them new.
    case (pods, 0): self.init("the Service has \(counted(pods, "endpoint")) to use")
    case (_, 0): self.init(joined)
    case (0, _): self.init("\(some(change.removed)) left the Service")
    default: self.init("\(joined), and \(some(change.removed)) left")
    }
  }
}
