import Basics
import KubeAPI

/// What a sync does to a service's endpoints, for the trace.
struct EndpointFigures: Sendable {
  /// The counts of all endpoints and of ready endpoints after the sync.
  var total = 0
  var ready = 0
  var added = 0
  var removed = 0
  /// How many of the retained endpoints became ready, and how many stopped being ready.
  var gained = 0
  var lost = 0

  mutating func add(_ plan: EndpointFigures) {
    total += plan.total
    ready += plan.ready
    added += plan.added
    removed += plan.removed
    gained += plan.gained
    lost += plan.lost
  }

  /// For example, `5 of 6 ready, 1 no longer`. Changes with a count of zero are omitted.
  var text: String {
    let changes = [
      (lost, "no longer"), (gained, "more than before"), (added, "added"), (removed, "removed"),
    ]
    let stock = total == 0 ? "none" : "\(ready) of \(total) ready"
    return ([stock] + changes.filter { $0.0 > 0 }.map { "\($0.0) \($0.1)" })
      .joined(separator: ", ")
  }
}

/// The slices to create, update and delete for one Service and set of ports, using the fewest
/// writes (`reconcileByPortMapping`).
///
/// Existing endpoints stay in their slices. New ones go first into slices that lost endpoints
/// (fullest first), then into the fullest unchanged slice that fits them all, then into new slices.
struct EndpointSlicePlan {
  /// The fields that identify an endpoint, regardless of its conditions.
  private struct Identity: Hashable {
    var address: String
    var nodeName: String
    var pod: UID

    init(_ endpoint: Endpoint) {
      address = endpoint.addresses.first ?? ""
      nodeName = endpoint.nodeName ?? ""
      pod = endpoint.targetRef?.uid ?? .none
    }
  }

  /// The endpoints of each slice to create.
  private(set) var created: [[Endpoint]] = []
  private(set) var updated: [EndpointSlice] = []
  private(set) var deleted: [EndpointSlice] = []
  private(set) var figures = EndpointFigures()

  private let limit: Int
  private var desired: [Endpoint]
  private var isPlaced: [Bool]
  private var positions = LookupTable<Identity, Int>()
  private var next = 0
  private var left: Int

  /// `isOutdated` picks the slices that need a write even if their endpoints are right.
  init(
    desired: [Endpoint], existing: [EndpointSlice], limit: Int = 100,
    isOutdated: (EndpointSlice) -> Bool = { _ in false }
  ) {
    precondition(limit > 0, "a slice without capacity")
    self.limit = limit
    self.desired = desired
    isPlaced = [Bool](repeating: false, count: desired.count)
    left = desired.count
    figures.total = desired.count
    figures.ready = desired.filter { $0.ready == true }.count
    for (at, endpoint) in desired.enumerated() { positions[Identity(endpoint)] = at }
    let unchanged = keep(existing, isOutdated)
    fillUpdated()
    fillRest(unchanged)
  }

  /// Removes unwanted endpoints from each slice. Returns the slices that did not change.
  private mutating func keep(_ existing: [EndpointSlice], _ isOutdated: (EndpointSlice) -> Bool)
    -> [EndpointSlice]
  {
    var unchanged: [EndpointSlice] = []
    for slice in existing {
      var kept: [Endpoint] = []
      kept.reserveCapacity(slice.endpoints.count)
      var isChanged = isOutdated(slice)
      for var endpoint in slice.endpoints {
        guard let at = positions[Identity(endpoint)], !isPlaced[at] else {
          figures.removed += 1
          continue
        }
        isPlaced[at] = true
        left -= 1
        // Older releases recorded the pod's version, which is no reason for a write.
        endpoint.targetRef?.resourceVersion = ""
        if endpoint != desired[at] { isChanged = true }
        if endpoint.ready != desired[at].ready {
          if desired[at].ready == true { figures.gained += 1 } else { figures.lost += 1 }
        }
        kept.append(desired[at])
      }
      if kept.count == slice.endpoints.count && !isChanged {
        unchanged.append(slice)
      } else if kept.isEmpty {
        deleted.append(slice)
      } else {
        var copy = slice
        copy.endpoints = kept
        updated.append(copy)
      }
    }
    return unchanged
  }

  private mutating func take(_ count: Int) -> [Endpoint] {
    var taken: [Endpoint] = []
    while taken.count < count, next < desired.count {
      if !isPlaced[next] {
        isPlaced[next] = true
        taken.append(desired[next])
      }
      next += 1
    }
    left -= taken.count
    figures.added += taken.count
    return taken
  }

  private mutating func fillUpdated() {
    guard left > 0, !updated.isEmpty else { return }
    let fullestFirst = updated.indices.sorted { a, b in
      let (x, y) = (updated[a].endpoints.count, updated[b].endpoints.count)
      return x == y ? a < b : x > y
    }
    for at in fullestFirst where left > 0 {
      let remaining = limit - updated[at].endpoints.count
      if remaining > 0 { updated[at].endpoints.append(contentsOf: take(remaining)) }
    }
  }

  private mutating func fillRest(_ unchanged: [EndpointSlice]) {
    var untouched = unchanged
    while left > 0 {
      // Find the fullest slice that can hold all remaining endpoints.
      var best: Int?
      for (at, slice) in untouched.enumerated() where slice.endpoints.count + left <= limit {
        if slice.endpoints.count > best.map({ untouched[$0].endpoints.count }) ?? -1 { best = at }
      }
      if let best, left < limit {
        var slice = untouched.remove(at: best)
        slice.endpoints.append(contentsOf: take(left))
        updated.append(slice)
      } else {
        created.append(take(limit))
      }
    }
  }
}
