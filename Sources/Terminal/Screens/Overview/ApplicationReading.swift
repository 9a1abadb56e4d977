import Basics
import Inspection

/// The application's picture, and when it was read. Reading it tests every Service, so a cluster that
/// is well and runs at speed is read once a second, unless somebody acts.
struct ApplicationReading: Sendable {
  let application: ApplicationPicture
  private let readAt: Tick
  private let lastAction: TraceID?
  private let wasCalm: Bool

  private static let longestUse: Basics.Span = .seconds(1)

  init(_ context: ScreenContext, _ picture: ClusterPicture, after last: Self?) {
    if let last, last.stillHolds(in: context) {
      self = last
      return
    }
    let whole = ApplicationPicture(context.facts, picture, draws: context.parts.draws)
    let isNarrowed = context.parts.stage?.workloads.isEmpty == false
    application = (isNarrowed ? whole.without(foldedIn: picture) : whole).leading(
      with: context.calledService)
    readAt = context.cluster.now
    lastAction = context.snapshot.lastAction
    wasCalm = Self.isCalm(context)
  }

  private func stillHolds(in context: ScreenContext) -> Bool {
    let isRecent = (readAt..<readAt + Self.longestUse).contains(context.cluster.now)
    return isRecent && wasCalm && Self.isCalm(context) && lastAction == context.snapshot.lastAction
  }

  private static func isCalm(_ context: ScreenContext) -> Bool {
    let isWell = context.snapshot.health.isWell && context.observation.faults.isEmpty
    return isWell && !context.isSlow && context.parts.isOverview
  }
}
