import Basics
import Branching
import Engine
import Inspection

/// Inputs, and the branches that they start.
extension ClusterSession {
  /// Applies an input and shows `said` as a notice. An input in the past starts a new branch.
  mutating func give(_ input: Input, said: String) {
    let before = timeline.branchID
    do throws(FaultProblem) {
      try timeline.apply(input)
      // A process that is resumed handles its backlog at once, which is no jump of the clock.
      if timeline.branchID == before { guidedPace?.notice(timeline) }
      emit(.worldChanged)
      let branch = timeline.branch
      say(branch.id == before ? said : "\(said); started \(branch.name) (B)", .changed)
    } catch {
      emit(.refused(error.message))
    }
  }

  mutating func switchBranch(_ id: BranchID) {
    let moment = destination
    prepareForJump()
    guard timeline.switch(to: id, at: moment) else {
      return say("that branch no longer exists", .warn)
    }
    emit(.worldChanged)
    say("\(timeline.branch.name) at \(clockText(timeline.now))", .changed)
  }

  mutating func renameBranch(_ name: String) {
    timeline.rename(timeline.branchID, to: name)
    say("branch renamed to \(name)")
  }

  /// Replays the inputs on a new branch with the other etcd topology (stacked or external), and compares
  /// the two.
  mutating func changeTopology(_ name: String) {
    guard let topology = ClusterSpec.EtcdTopology(rawValue: name) else {
      return say("topology stacked or topology external", .warn)
    }
    if let setup, setup.stage != .done { return sayBooting() }
    if deferUntilArrival(.changeTopology(name)) { return }
    let misses = timeline.inputs.count { Self.namesAPod($0.input) }
    let original = timeline.branchID
    guard let begun = timeline.begin(on: topology) else {
      return say("etcd is already \(name)", .warn)
    }
    prepareForJump()
    seek = .time(begun.catchesUp, then: .compareBranches(original, begun.branch))
    emit(.worldChanged)
    let missed =
      misses == 0
      ? "" : "; \(counted(misses, "pod name")) may not match"
    say("replaying with \(name) etcd\(missed)", .changed)
  }

  /// Whether an input refers to a pod by name, as an eviction does. Generated names may differ in
  /// another branch.
  private static func namesAPod(_ input: Input) -> Bool {
    switch input {
    case .request(let request):
      request.kind == .pod && request.isMutating && !request.name.isEmpty
    case .fail(let fault): if case .container = fault.target { true } else { false }
    default: false
    }
  }
}
