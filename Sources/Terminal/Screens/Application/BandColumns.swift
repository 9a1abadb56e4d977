import Inspection
import KubeAPI

/// The widths that the expanded bands share, so that their boxes line up.
///
///     users ──▶ Service web ──┬─▶ ● web-x7k2p ─┬─ ReplicaSet ─┬─ Deployment web
///     caller    service           pod             group          owner
struct BandColumns {
  private(set) var caller: Int = "100% ok".count
  private(set) var service: Int = "3 endpoints".count
  private(set) var pod: Int = Width.leastPod
  private(set) var group: Int = 0
  private(set) var owner: Int = "Deployment".count
  /// A phone has no room for them.
  let hasOwners: Bool
  /// The extra length of each wire.
  private(set) var slack: Int = 0

  private enum Width {
    static let arrow: Int = 3
    static let fork: Int = 2
    static let branch: Int = 2
    static let margins: Int = 2
    static let mostSlack: Int = 8
    // A pod's row, with ever more of its name, node and state.
    static let leastPod: Int = 18
    static let namedPod: Int = 20
    static let placedPod: Int = 24
    static let wholePod: Int = 36
    /// What the widest pod row has after its workload's name: hashes, node, and a state or a wait.
    static let podSuffix: Int = 46
    static let commonName: Int = 16
  }

  var arrow: Int { Width.arrow + slack }
  /// From the trunk of the requests to the arrowheads at the pods.
  var fork: Int { Width.fork + slack - slack / 2 }
  var branch: Int { Width.branch + slack }
  /// The pods with their arrowheads, and their ReplicaSet.
  var groupWidth: Int {
    1 + pod + Width.margins + branch + (group == 0 ? 0 : group + Width.margins)
  }
  var beforePods: Int { caller + arrow + service + Width.margins + slack / 2 + fork + 1 }

  private var total: Int {
    let owners = (group == 0 ? 0 : branch) + owner + Width.margins
    return beforePods - 1 + groupWidth + owners
  }

  init(_ bands: [BandView], width: Int) {
    hasOwners = width >= ScreenLayout.minimum.width - 2
    func most(_ size: (BandView) -> Int?) -> Int { bands.compactMap(size).max() ?? 0 }
    let serviceName = most { $0.route?.service.key.name.count }
    let ownerName = most { $0.workload?.reference.key.name.count }
    caller = max(caller, most { $0.callerForms.last?.count })
    // A wider screen keeps their place, so that nothing moves when a Service appears.
    let needsRoutes = hasOwners || bands.contains { $0.route != nil }
    if !needsRoutes {
      caller = 0
      service = 0
    }
    owner = max(owner, most { $0.workload?.reference.kind.kind.count })
    group = most {
      guard $0.band.groups.first?.replicaSet != nil else { return nil }
      return ($0.hasVersions ? "ReplicaSet v2" : "ReplicaSet").count
    }
    // Spare width is granted in this order.
    let wishes: [(WritableKeyPath<Self, Int>, Int)] = [
      (\.pod, Width.namedPod), (\.service, min(serviceName, Width.commonName)),
      (\.pod, Width.placedPod), (\.service, serviceName), (\.owner, ownerName),
      (\.owner, "want 3, ready 3".count), (\.service, "Service ".count + serviceName),
      (\.pod, Width.wholePod), (\.caller, most { $0.callerForms.first?.count }),
      (\.owner, "StatefulSet ".count + ownerName), (\.pod, ownerName + Width.podSuffix),
    ]
    for (column, wish) in wishes where needsRoutes || column == \.pod {
      self[keyPath: column] += max(min(wish - self[keyPath: column], width - total), 0)
    }
    let wires = 4
    slack = min(max(width - total, 0) / wires, Width.mostSlack)
  }
}
