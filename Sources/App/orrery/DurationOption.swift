import Basics

extension Span {
  /// The value of a flag such as `--for`. Exits with code 2 if it is not a duration within the limit.
  static func option(_ flag: String, _ text: String, allowsZero: Bool = true) -> Span {
    do throws(DurationProblem) {
      let span: Span = try Span(input: text)
      if allowsZero || span > .zero { return span }
    } catch {
      Failure.badInput("\(flag) \(text): \(error.message)")
    }
    Failure.badInput("\(flag) \(text): expected a duration above zero")
  }
}
