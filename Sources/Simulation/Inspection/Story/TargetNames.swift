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

  /// `web-6d4b-x7k2p`, `a pod of web`, `3 pods of web and cache`, `2 nodes`.
  let objects: String
  /// With the kind of a single object: `deployment web`.
  let kindsAndNames: String
  /// `web`, `web and cache`, `3 workloads`.
  let workloads: String
  let isPlural: Bool

  static let anonymous: TargetNames = TargetNames([], count: 0, naming: .exact)
  /// A generated name is longer, and means nothing to a reader.
  private static let longestPlainName: Int = 12

  init(_ targets: [Step.Target], count: Int, naming: Naming) {
    isPlural = count > 1
    let owners = targets.map { $0.workload ?? $0.reference.key.name }.unique
    workloads = owners.count > 2 ? "\(owners.count) workloads" : owners.joined(separator: " and ")
    guard let first = targets.first else {
      objects = ""
      kindsAndNames = ""
      return
    }
    let kind = first.reference.kind
    let name = first.reference.key.name
    let ofWorkloads = naming == .byKind ? "" : " of " + workloads
    let isGenerated = kind == .pod && first.workload != nil && name.count > Self.longestPlainName
    if isPlural {
      let isOneKind = targets.allSatisfy { $0.reference.kind == kind }
      let areOwnedPods = kind == .pod && targets.allSatisfy { $0.workload != nil }
      objects =
        "\(count) \(isOneKind ? kind.plural : "objects")" + (areOwnedPods ? ofWorkloads : "")
      kindsAndNames = objects
    } else if isGenerated, naming != .exact {
      objects = "a pod" + ofWorkloads
      kindsAndNames = objects
    } else {
      objects = name
      kindsAndNames = "\(kind.singular) \(name)"
    }
  }
}
