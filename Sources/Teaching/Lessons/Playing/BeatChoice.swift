import Basics
import Story

/// The beats of a scene whose file has none.
///
/// The checkpoints prove the answer to its question, so their moments are always among them. So are
/// the commands whose results the scene shows. Steps, or the hops of its slow motion, get the rest.
struct BeatChoice {
  struct Beat {
    /// Nil for a hop.
    var moment: Playthrough.Moment?
    var motion: SlowMotion?
    let at: Tick
  }

  /// In the order of time.
  let beats: [Beat]

  private static let fewestSteps: Int = 2

  init(of scene: Scene, in playthrough: Playthrough) {
    let required = Self.required(in: playthrough).map { Beat(moment: $0, at: $0.start) }
    let room = max(min(Scene.Beat.most - required.count, Scene.Beat.mostChosen), Self.fewestSteps)
    let all = Self.telling(scene, in: playthrough, most: room) + required
    beats = all.enumerated().sorted { ($0.1.at, $0.0) < ($1.1.at, $1.0) }.map(\.1)
  }

  /// Of checkpoints at one instant, the first stands for all.
  private static func required(in playthrough: Playthrough) -> [Playthrough.Moment] {
    var chosen: [Playthrough.Moment] = []
    for moment in playthrough.moments {
      let isRepeat = chosen.last.map { $0.checkpoint != nil && $0.start == moment.start } == true
      let isNewCheck = moment.checkpoint != nil && !isRepeat
      if isNewCheck || moment.action?.showsOutput == true { chosen.append(moment) }
    }
    return chosen
  }

  private static func telling(_ scene: Scene, in playthrough: Playthrough, most: Int) -> [Beat] {
    let news = playthrough.moments.filter { $0.entry?.isRepeat == false }
    let steps = news.compactMap(\.entry?.step)
    if let subject = scene.slowMotion?.subject(among: steps),
      let motion = SlowMotion(subject, in: playthrough.timeline)?.keeping(scene.shows)
    {
      return motion.hops.prefix(Scene.Beat.mostChosen).map {
        Beat(motion: motion.reduced(to: $0), at: $0.at)
      }
    }
    let kept = steps.condensed(to: most)
    return news.filter { $0.entry.map { kept.contains($0.step) } == true }.map {
      Beat(moment: $0, at: $0.start)
    }
  }
}
