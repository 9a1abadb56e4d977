/// In a class, the vote that the server accepted is the prediction.
extension AnswerSheet {
  /// The scenes that were played, with the option that had been chosen.
  package var predictions: [Int: Int?] {
    scenes.filter { !$0.value.isUnplayed }.mapValues(\.prediction)
  }

  /// - Parameter votes: the options by scene.
  package mutating func replacePredictions(by votes: [Int: Int], in lesson: Lesson) {
    for index in Set(scenes.keys).union(votes.keys) where scenes[index]?.prediction != votes[index]
    {
      guard lesson.scenes.indices.contains(index) else { continue }
      let scene = lesson.scenes[index]
      let options = scene.prediction?.options ?? []
      let vote = votes[index].flatMap { options.indices.contains($0) ? $0 : nil }
      var entry = scenes[index] ?? Entry(title: scene.title, digest: scene.digest)
      (entry.prediction, entry.option) = (vote, vote.map { options[$0] })
      scenes[index] = entry
    }
  }
}
