/// Finds a saved beat of the lecture, five of whose scenes have got more beats since.
enum LectureBeats {
  /// A place that was saved up to engine revision 13 has none.
  static let version: Int = 2

  /// For each of those scenes, the beats that show what its former ones did.
  private static let moved: [Int: [Int]] = [
    0: [1, 2, 3, 4, 5], 1: [0, 5, 6, 2, 3, 4], 4: [0, 3, 4], 5: [0, 1, 4, 5, 6], 7: [0, 1, 2, 4],
  ]

  static func index(of beat: Int, inScene scene: Int, savedBy version: Int?) -> Int {
    guard version == nil, let beats = moved[scene], beats.indices.contains(beat) else {
      return beat
    }
    return beats[beat]
  }
}
