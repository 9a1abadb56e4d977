import Basics
import Branching
import Engine
import KubeAPI

/// Finds the deed from which a pod's loss, or the wish for a new one, is timed.
struct Blame: Sendable {
  private let deeds: [Deed]
  /// The pods that the user has deleted or evicted, and when their command began.
  private var victims: [ObjectKey: Tick] = [:]
  private let blamesFirstDeed: Bool

  /// A loss that follows a deed this soon is its doing.
  private static let directEffect: TimeSpan = .seconds(2)

  init(_ changes: [Timeline.Recorded], in world: World) {
    assert(!changes.isEmpty, "a story begins with a change")
    deeds = Deed.all(of: changes)
    blamesFirstDeed = world.isPlanted(.endingTimesFromStart)
    for change in changes {
      guard case .request(let request) = change.input, request.kind == .pod,
        request.verb == .delete || request.subresource == .eviction
      else { continue }
      let first = changes.first { $0.command != nil && $0.command === change.command }
      victims[request.key] = (first ?? change).at
    }
  }

  /// The latest deed that asks for something. A repair only lets happen what was asked for before.
  func latestWish(at now: Tick) -> Tick {
    guard !blamesFirstDeed else { return deeds[0].at }
    return (deeds.last { $0.at <= now && $0.kind != .repair } ?? deeds[0]).at
  }

  /// Nil unless the user has removed this very pod.
  func removal(of pod: ObjectKey) -> Tick? {
    blamesFirstDeed ? victims[pod].map { _ in deeds[0].at } : victims[pod]
  }

  /// For a pod that has stopped serving without being asked to.
  func harm(toPodOn host: Host?, at now: Tick) -> Tick {
    let latest = latestWish(at: now)
    let faults = deeds.filter { deed in
      guard deed.at <= now, let fault = deed.fault, let host else { return false }
      return fault.concerns(host.name) || fault.target == .zone(host.zone)
    }
    let isAfterFault = deeds.contains { $0.at == latest && $0.fault != nil }
    let isDirect = now - latest < Self.directEffect && (isAfterFault || faults.isEmpty)
    return isDirect || blamesFirstDeed ? latest : faults.last?.at ?? latestFault(at: now) ?? latest
  }

  private func latestFault(at now: Tick) -> Tick? {
    deeds.last { $0.at <= now && $0.fault != nil }?.at
  }
}
