import Basics
import Engine
import KubeAPI

/// What a restore of etcd has done to an object.
struct RestoreDiagnosis {
  private let world: World

  init(_ world: World) { self.world = world }

  /// Why an object is missing or different after the last restore.
  func whyNotRestored(_ object: ObjectReference) -> WhyNot {
    var chain = RequirementChain("why did the restore not bring \(object.text)?")
    guard let report: RestoreReport = world.restores.last else {
      return chain.observed("no snapshot has been restored", advice: "Ask again after a restore")
    }
    chain.pass("a snapshot was restored at \(report.at.clock)")
    let loss: RestoreReport.Loss? = report.loss(of: object)
    if let loss, loss.kind != .deleted {
      let isCreatedAgain = loss.kind == .created && world.object(object.kind, object.key) != nil
      guard !isCreatedAgain else { return chain.reached("it has been created again since") }
      return chain.observed(loss.text, advice: "Apply it again")
    }
    guard loss != nil || world.object(object.kind, object.key) != nil else {
      return chain.notFound(object.kind.singular)
    }
    return chain.reached("the restore did not lose it")
  }
}
