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
  let objects: String
  /// With the kind of a single object: `deployment web`.
  let kindsAndNames: String
  /// `web`, `web and cache`, `3 workloads`.
  let workloads: String
  let isPlural: Bool
  /// Whether others have come before them.
  let areMore: Bool

  static let anonymous: TargetNames = TargetNames([], count: 0, naming: .exact)

  init(_ targets: [Step.Target], count: Int, naming: Naming, areMore: Bool = false) {
    isPlural = count > 1
    self.areMore = areMore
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
      objects = targets.map(\.reference.key.name).joined(separator: " and ")
      kindsAndNames = "\(isPlural ? kind.plural : kind.singular) \(objects)"
      return
    }
    func amount(_ count: Int) -> String {
      let noun = isOneKind ? kind.plural : "objects"
      guard count == 1 else { return "\(count) \(areMore ? "more " : "")\(noun)" }
      return (areMore ? "another " : "a ") + kind.singular
    }
    if !areOwnedPods || naming == .byKind {
      objects = amount(count)
    } else if owners.count == 2, count == targets.count {
      let share = targets.count { $0.owner == owners[0] }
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

  fileprivate var owner: String { workload ?? reference.key.name }

  /// A StatefulSet's pod is named by its ordinal, and any other workload's by chance.
  fileprivate var hasGeneratedName: Bool {
    guard reference.kind == .pod, let workload else { return false }
    let isOrdinal = UInt16(reference.key.name.dropFirst(workload.count + 1)) != nil
    return !isOrdinal || reference.key.name.count > Self.longestPlainName
  }
}
