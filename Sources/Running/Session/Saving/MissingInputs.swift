import Basics
import Branching
import FileAccess

/// Compares what a run's index counts with the inputs that are really there.
struct MissingInputs {
  /// The branches of which nothing is left.
  private(set) var lostBranches: Set<BranchID> = []
  /// How many inputs each branch has, where that is known.
  private(set) var counts: [BranchID: Int] = [:]
  private var findings: [String] = []

  /// Damage early in a journal can cost hundreds of undone branches.
  private static let mostNamed: Int = 3

  init(_ index: RunIndex, in store: BranchStore) {
    let earlier = store.earlierInputs()
    let shownFirst =
      index.branches.filter { $0.id == index.current }
      + index.branches.filter { $0.id != index.current }
    for branch in shownFirst {
      let stored = store.earlier[branch.id].map { earlier[$0.path] } ?? store.latest
      compare(branch, with: stored)
    }
  }

  /// What to tell the user.
  var notices: [String] {
    let others = findings.count - Self.mostNamed
    guard others > 1 else { return findings }
    return findings.prefix(Self.mostNamed) + ["inputs are missing on \(others) more branches"]
  }

  private mutating func compare(_ branch: RunIndex.Branch, with stored: StoredInputs?) {
    let name = branch.branch.name
    guard let stored, stored.has(branch.id) else {
      lostBranches.insert(branch.id)
      return findings.append("\(name) is left out: its inputs are missing")
    }
    guard let found = stored.journal?.count(of: branch.id) else { return }
    counts[branch.id] = found
    guard let wanted = branch.inputs, found < wanted else { return }
    findings.append(
      "\(name) is missing the last \(wanted - found) of its \(counted(wanted, "input"))")
  }
}
