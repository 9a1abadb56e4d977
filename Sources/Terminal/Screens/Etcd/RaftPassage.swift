import Basics
import Inspection
import Story
import TerminalCore

/// A message on the wire between two members' cards.
struct RaftPassage {
  /// Indices of members.
  let from: Int
  let to: Int
  /// What it says, from the longest form to the shortest.
  let forms: [String]
  /// The distance travelled, in thousandths.
  let progress: Int
  let look: Role

  var isRoutine: Bool { look == .dim }

  /// In slow motion those of the hop, and otherwise those that are on their way.
  static func all(in picture: RaftPicture, _ context: ScreenContext, _ glyphs: Glyphs) -> [Self] {
    if let hop = context.hop {
      return hop.messages.compactMap { Self($0, in: picture, context, glyphs) }
    }
    // At full speed, messages would only flicker.
    guard context.isSlow else { return [] }
    return picture.messages.sorted { $0.kind < $1.kind }.map { Self($0, at: context.cluster.now) }
  }

  private init(_ message: RaftMessage, at now: Tick) {
    from = message.from
    to = message.to
    forms = message.forms
    progress = message.progress(at: now)
    look = message.kind == .routine ? .dim : .boxActor
  }

  /// Nil unless it goes from one member to another.
  private init?(
    _ message: SlowMotion.Message, in picture: RaftPicture, _ context: ScreenContext,
    _ glyphs: Glyphs
  ) {
    let members = context.observation.members
    let ends = [message.from, message.to].compactMap { process in
      let name = members.first { $0.process == process }?.name
      return picture.members.firstIndex { $0.name == name }
    }
    guard ends.count == 2 else { return nil }
    from = ends[0]
    to = ends[1]
    forms = context.forms(of: message.label, glyphs)
    // A message that does not arrive gets a third of the way.
    progress = message.fate == .arrives ? context.stepProgress : context.stepProgress / 3
    look = message.fate == .isLost ? .boxAlarm : .boxActor
  }
}
