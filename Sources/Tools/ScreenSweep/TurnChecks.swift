import Basics
import Engine
import Inspection
import KubeAPI
import Story

/// Checks the steps of a cluster that takes turns against the trace and the store, in the order in which
/// they are told.
struct TurnChecks {
  /// The records that have led to a step which has been told, each with that step.
  private var causes: [TraceID: (caption: String, actor: Actor)] = [:]
  /// What the world held at the last frame.
  private var shown: (records: UInt64, revision: Int64, caption: String)?
  private var lastActor: Actor?

  private static let longestChain: Int = 64

  /// - Parameter entries: what one frame tells.
  mutating func check(_ entries: [Storyteller.Entry], in world: World) -> [(
    Sweep.Falsehood.Kind, String
  )] {
    guard world.spec.takesTurns, let caption = entries.first?.step.caption.text else { return [] }
    var found: [(Sweep.Falsehood.Kind, String)] = []
    let members = entries.flatMap(\.members)
    for member in members {
      // An actor's records form a chain, whether or not one action has led to the next.
      if let effect = causes[member.record], effect.actor != member.actor {
        found.append((.effectBeforeCause, "\"\(effect.caption)\" before \"\(caption)\""))
      }
      // The actions of one turn overlap.
      guard member.actor != lastActor else { continue }
      if let shown, member.id.rawValue <= shown.records || member.revision ?? .max <= shown.revision
      {
        found.append((.laterStepShown, "\"\(caption)\" at \"\(shown.caption)\""))
      }
    }
    for member in members {
      for cause in world.trace.chain(from: member.record, limit: Self.longestChain).dropFirst() {
        causes[cause.id] = (caption, member.actor)
      }
    }
    shown = (world.trace.total, world.store?.revision ?? 0, caption)
    lastActor = members.last?.actor
    return found
  }
}
