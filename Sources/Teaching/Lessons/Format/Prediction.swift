/// A multiple-choice question that the learner answers before the scene runs.
///
/// An option is identified by its index in `options`, which is what saved answers and votes hold. The
/// learner may see the options in another order and in other words, so a question can be improved
/// without changing what a saved answer means.
public struct Prediction: Sendable {
  public static let letters: [String] = ["a", "b", "c", "d"]

  public internal(set) var question: String
  public let options: [String]
  /// Nil for a poll, which has no right answer.
  public let answer: Int?
  /// Why an option is wrong.
  public var feedback: [Int: String] = [:]
  /// The options as the learner sees them, from the first to the last.
  public internal(set) var order: [Int]
  var wordings: [Int: String] = [:]
  /// The options of the question that this one has replaced. Its right answer had the same place.
  var earlierOptions: [String] = []

  init(question: String, options: [String], answer: Int?) {
    self.question = question
    self.options = options
    self.answer = answer
    order = Array(options.indices)
  }

  public func isRight(_ option: Int?) -> Bool { option != nil && option == answer }

  /// The option that a saved answer means.
  func option(savedAs text: String) -> Int? {
    options.firstIndex(of: text) ?? earlierOptions.firstIndex(of: text)
  }

  /// The letter that the learner sees.
  public func letter(of option: Int) -> String {
    Self.letters[order.firstIndex(of: option) ?? option]
  }

  public func option(lettered letter: String) -> Int? {
    order.first { self.letter(of: $0) == letter }
  }

  public func wording(of option: Int) -> String { wordings[option] ?? options[option] }

  /// `b) About a minute`
  public func label(_ option: Int) -> String { "\(letter(of: option))) \(wording(of: option))" }
}
