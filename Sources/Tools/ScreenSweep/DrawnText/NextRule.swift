import Story
import StoryPlayback

/// What NEXT announces must not be so yet.
enum NextRule {
  static func breaches(in screen: DrawnScreen) -> [String] {
    let next = screen.next
    let isShown =
      screen.boxes.contains { announcesState(of: $0, in: next) }
      || screen.cards.contains { machine, card in
        next.contains("will mark \(machine) NotReady") && card.contains(/NotReady(?! in )/)
      }
    return isShown ? ["the frame already shows this: \(next)"] : []
  }

  /// If `N` has come to a step without any delivery, that step had happened already.
  static func breaches(in earlier: DrawnScreen, reaching step: Step, afterDeliveries count: UInt64)
    -> [String]
  {
    count == 0 && step.isInPicture ? ["this had happened already: \(earlier.next)"] : []
  }

  private static func announcesState(of box: DrawnScreen.Box, in next: String) -> Bool {
    func says(_ predicate: String) -> Bool {
      StateRule.phrases(predicate, of: box).contains(where: next.contains)
    }
    let isStoppedByKubelet =
      next.contains("on \(box.machine) will stop") && next.contains(StateRule.noun(for: box))
    return switch StateRule.State(in: box.text) {
    case .exited?, .waiting?, .stopped?: says("will exit") || isStoppedByKubelet
    case .running?: says("will win") && box.text.contains("★")
    default: false
    }
  }
}
