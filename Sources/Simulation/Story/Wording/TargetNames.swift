import Basics
import KubeAPI

/// How a step's words name its objects, in the singular or the plural.
struct TargetNames {
  /// How a pod with a generated name is called.
  enum Naming {
    /// `web-6d4b-x7k2p`
    case exact
    /// `a pod of web`
    case byWorkload
    /// `a pod`, where there is no room for more.
    case byKind
  }

  /// `web-6d4b-x7k2p`, `a pod of web`, `2 pods of web and one of cache`, `2 nodes`.
  private(set) var objects: String
  /// With the kind of a single object: `deployment web`.
  private(set) var kindsAndNames: String
  /// `web`, `web and cache`, `3 workloads`.
  let workloads: String
  let isPlural: Bool
  private let count: Int
  /// Whether there is no room for more than the kind.
  let isBrief: Bool
  private var areNames: Bool = false
  private var sum: String?
  /// How many like steps there are.
  var steps: Int = 0
  /// The one container that is meant, if it is to be named.
  var container: String?
  static let anonymous: TargetNames = TargetNames([], count: 0, naming: .exact)

  /// `db-0's container redis`, `containers in 2 pods of web`.
  var containers: String {
    if let container { return "\(objects)'s container \(container)" }
    let some = isPlural ? "containers" : "a container"
    guard !isBrief else { return some }
    return "\(some) in \(objects)"
  }

  /// The same as `objects`, but the pods of two workloads are only counted: `3 pods`.
  var summed: String { sum ?? objects }

  var possessive: String { isPlural ? "their" : "its" }

  /// `claim data`, `3 claims`.
  func called(_ noun: String) -> String {
    areNames ? "\(noun)\(isPlural ? "s" : "") \(objects)" : counted(count, noun)
  }

  init(_ targets: [Step.Target], count: Int, naming: Naming) {
    isPlural = count > 1
    self.count = count
    isBrief = naming == .byKind
    let owners = targets.map(\.owner).unique
    workloads = owners.count > 2 ? "\(owners.count) workloads" : owners.joined(separator: " and ")
    guard let first = targets.first else {
      objects = ""
      kindsAndNames = ""
      return
    }
    let kind = first.reference.kind
    let isOneKind = targets.allSatisfy { $0.reference.kind == kind }
    let areOwnedPods = isOneKind && kind == .pod && targets.allSatisfy { $0.workload != nil }
    let isNamed = naming == .exact && !isPlural || !targets.contains(where: \.hasGeneratedName)
    let mostNamed = naming == .byKind ? 1 : 2
    if isNamed, isOneKind, count <= mostNamed {
      areNames = true
      objects = targets.map(\.reference.key.name).joined(separator: " and ")
      kindsAndNames = "\(isPlural ? kind.plural : kind.singular) \(objects)"
      return
    }
    func amount(_ count: Int) -> String {
      let noun = isOneKind ? kind.plural : "objects"
      return count == 1 ? "a " + kind.singular : "\(count) \(noun)"
    }
    let byKind = targets.map(\.reference.kind).unique.map { kind in
      let share = targets.count { $0.reference.kind == kind }
      return share == 1 ? "1 " + kind.singular : "\(share) \(kind.plural)"
    }
    let mostKinds = 3
    if (2...mostKinds).contains(byKind.count), naming != .byKind, count == targets.count {
      objects = byKind.listed
    } else if !areOwnedPods || naming == .byKind {
      objects = amount(count)
    } else if owners.count == 2, count == targets.count {
      let share = targets.count { $0.owner == owners[0] }
      sum = amount(count)
      let rest = count - share == 1 ? "one" : String(count - share)
      objects = "\(amount(share)) of \(owners[0]) and \(rest) of \(owners[1])"
    } else {
      objects = "\(amount(count)) of \(workloads)"
    }
    kindsAndNames = objects
  }
}

extension Step.Target {
  /// A generated name is longer, and means nothing to a reader.
  private static let longestPlainName: Int = 12

  /// A StatefulSet's pod is named by its ordinal, and any other workload's by chance.
  fileprivate var hasGeneratedName: Bool {
    guard reference.kind == .pod, let workload else { return false }
    let isOrdinal = UInt16(reference.key.name.dropFirst(workload.count + 1)) != nil
    return !isOrdinal || reference.key.name.count > Self.longestPlainName
  }
}
