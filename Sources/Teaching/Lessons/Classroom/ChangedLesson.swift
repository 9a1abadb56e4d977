import Scenarios

extension AnswerSheet {
  /// The answers, matched to a lesson that may have been edited since they were given.
  public struct Alignment: Sendable {
    public fileprivate(set) var sheet: AnswerSheet
    /// One sentence for each scene that differs.
    public fileprivate(set) var changes: [String] = []
    /// False if an answer has no place in the lesson any more.
    public fileprivate(set) var isWhole: Bool = true
  }

  /// Follows scenes that have moved, and options by their text.
  public func aligned(to lesson: Lesson) -> Alignment {
    var result = Alignment(sheet: self)
    result.sheet.scenes = scenes.filter { $0.value.digest == nil }
    for (old, var entry) in scenes.sorted(by: { $0.key < $1.key }) where entry.digest != nil {
      let name = "Scene \(old + 1), \"\(entry.title ?? "")\","
      guard let index = result.sheet.place(of: entry, formerly: old, in: lesson) else {
        result.changes.append(name + " is no longer in the lesson.")
        result.isWhole = false
        continue
      }
      let scene = lesson.scenes[index]
      if !entry.fits(scene) {
        var change = name + " has changed since it was answered"
        if let option = entry.option {
          entry.prediction = scene.prediction?.option(savedAs: option)
          if entry.prediction == nil {
            change += ", and no longer offers \"\(option)\""
            result.isWhole = false
          }
        }
        result.changes.append(change + ".")
      }
      result.sheet.scenes[index] = entry
    }
    return result
  }

  private func place(of entry: Entry, formerly old: Int, in lesson: Lesson) -> Int? {
    let free = lesson.scenes.indices.filter { scenes[$0] == nil }
      .sorted { abs($0 - old) < abs($1 - old) }
    let sameTitle = free.filter { lesson.scenes[$0].title == entry.title }
    return (sameTitle + free).first { entry.fits(lesson.scenes[$0]) } ?? sameTitle.first
  }
}

extension AnswerSheet.Entry {
  /// Whether the scene is marked as it was when it was answered.
  func fits(_ scene: Scene) -> Bool {
    scene.equivalentDigests.contains { $0 == digest }
  }
}

/// Tells whether saved work is about a scene as it is now.
package struct SceneIdentity: Codable, Equatable, Sendable {
  private let title: String
  private let digest: String
  /// An edit of the lesson's cluster, or of an earlier scene, shows in how the scene opens.
  private let eventsAtStart: UInt64
  private let engineRevision: Int

  package init(_ player: LessonPlayer) {
    title = player.scene.title
    digest = player.scene.digest
    eventsAtStart = player.start.world.events
    engineRevision = Recording.engineRevision
  }

  package var isOfThisEngine: Bool { engineRevision == Recording.engineRevision }

  /// Whether the scene that the player has opened is as it was.
  package func fits(_ player: LessonPlayer) -> Bool {
    player.scene.equivalentDigests.contains(digest)
      && (!isOfThisEngine || eventsAtStart == player.start.world.events)
  }

  /// Where the scene is now, even if it has been edited. Nil if it is gone.
  package func index(in lesson: Lesson, formerly old: Int) -> Int? {
    let nearest = lesson.scenes.indices.sorted { abs($0 - old) < abs($1 - old) }
    let sameTitle = nearest.filter { lesson.scenes[$0].title == title }
    // Scenes that have only words all have the same digest.
    let tasks = nearest.filter { lesson.scenes[$0].task != nil }
    let unchanged = (sameTitle + tasks).first {
      lesson.scenes[$0].equivalentDigests.contains(digest)
    }
    return unchanged ?? sameTitle.first
  }
}
