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
  fileprivate func fits(_ scene: Scene) -> Bool {
    scene.equivalentDigests.contains { $0 == digest }
  }
}
