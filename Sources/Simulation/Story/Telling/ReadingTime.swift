/// How long a caption stays on the screen, in real microseconds.
package enum ReadingTime {
  private static let perWord: UInt64 = 240_000
  private static let countedWords: ClosedRange<Int> = 4...30

  package static func of(_ text: String) -> UInt64 {
    let words = text.split(separator: " ").count
    return UInt64(min(max(words, countedWords.lowerBound), countedWords.upperBound)) * perWord
  }
}
