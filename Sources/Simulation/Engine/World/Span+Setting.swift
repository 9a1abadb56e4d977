import Basics

extension Span {
  /// The limit of `init(setting:)`, for refusals.
  static let settingLimit: String = "the limit is 876000h"

  /// Reads the Go duration of a component's flag or a fault. Nobody waits for it to pass, so it may
  /// be as long as 100 years.
  init?(setting text: String) {
    guard let span: Span = Span(goDuration: text), max(span, .zero - span) <= .hours(876_000) else {
      return nil
    }
    self = span
  }
}
