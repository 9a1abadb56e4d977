import Basics
import KubeAPI
import PersistentCollections

/// The changes that have queued each of one controller's keys. No decision depends on them.
struct Sightings: Sendable {
  private var byKey: LookupTable<ObjectReference, [Sighting]> = LookupTable()
  /// The revisions of the controller's latest writes, which are no cause of its next pass.
  private var ownWrites: [Int64] = []

  private static let mostPerKey: Int = 32
  private static let mostOwnWrites: Int = 64

  mutating func add(_ sighting: Sighting, for key: ObjectReference) {
    let known = byKey[key] ?? []
    byKey[key] = known.suffix(Self.mostPerKey - 1) + [sighting]
  }

  /// Keeps what a pass saw for the next one, because it could not act on it.
  mutating func putBack(_ sightings: [Sighting], for key: ObjectReference) {
    guard !sightings.isEmpty else { return }
    byKey[key] = Array((sightings + (byKey[key] ?? [])).suffix(Self.mostPerKey))
  }

  mutating func noteWrite(at revision: Int64) {
    ownWrites = ownWrites.suffix(Self.mostOwnWrites - 1) + [revision]
  }

  var hasNews: Bool {
    byKey.sortedKeys.lazy.flatMap { self.byKey[$0] ?? [] }.contains {
      $0.change.isNews && !ownWrites.contains($0.change.object.resourceVersion)
    }
  }

  mutating func take(for key: ObjectReference) -> [Sighting] {
    (byKey.removeValue(forKey: key) ?? []).filter { sighting in
      !ownWrites.contains(sighting.change.object.resourceVersion)
    }
  }
}

extension ObjectChange {
  /// Whether it changes what is asked for, or what there is.
  public var isNews: Bool {
    guard let old = before?.metadata, let new = after?.metadata else { return true }
    return old.generation != new.generation || old.labels != new.labels
      || old.deletionTimestamp != new.deletionTimestamp || before?.node?.spec != after?.node?.spec
      || before?.service?.spec != after?.service?.spec || endsJob
  }

  private var endsJob: Bool {
    guard let before, let after, after.kind == .job else { return false }
    return Job(before).outcome == nil && Job(after).outcome != nil
  }

  public init(_ delta: Delta) {
    switch delta {
    case .added(let object): self.init(from: nil, to: object)
    case .updated(let old, let new): self.init(from: old, to: new)
    case .deleted(let object): self.init(removing: object)
    }
  }
}

extension ControllerContext {
  /// What the controller has in hand now. Give it to a request whose decision is noted only later.
  public func circumstances(of decision: ControllerDecision?, _ basis: Basis? = nil)
    -> Circumstances
  {
    var circumstances = Circumstances(of: lanes[lane].name, basis: basis)
    circumstances.decision = decision
    guard recordsSightings else { return circumstances }
    let pass = key.flatMap { lanes[lane].running[$0] }?.pass
    circumstances.reconciled = pass?.reconciled
    circumstances.sightings = observed.map { [$0] } ?? pass?.sightings ?? []
    return circumstances
  }

  /// The request, with the circumstances of the last decision of this pass, unless it has its own.
  func explained(_ request: APIRequest) -> APIRequest {
    guard request.isMutating, request.circumstances == nil else { return request }
    var request = request
    request.circumstances = decided ?? (recordsSightings ? circumstances(of: nil) : nil)
    return request
  }

  mutating func noteCause(of key: ObjectReference) {
    if let observed { lanes[lane].sightings.add(observed, for: key) }
  }
}

extension APIRequest {
  public func sent(in circumstances: Circumstances) -> APIRequest {
    var request = self
    request.circumstances = circumstances
    return request
  }
}
