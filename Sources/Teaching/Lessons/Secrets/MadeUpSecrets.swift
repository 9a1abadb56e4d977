import Engine

/// The Secrets that built-in lessons bring. Some are what a lesson teaches, so a picture shows them.
package struct MadeUpSecrets: Sendable {
  private var lessons: [Lesson] = []
  /// What their scenes have opened with.
  private var openings: SecretSources = SecretSources()

  package init() {}

  package mutating func add(sceneOf player: LessonPlayer) {
    guard player.lesson.isBuiltIn else { return }
    if !lessons.contains(where: { $0.id == player.lesson.id }) { lessons.append(player.lesson) }
    openings.add(player.start.world)
  }

  func values(shownIn world: World) -> SecretValues {
    var values = SecretValues(openings, shownIn: world)
    values.add(lessons.flatMap(\.allSteps).flatMap { GivenSecrets($0).values })
    return values
  }
}
