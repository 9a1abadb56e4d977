import Basics

extension Basis {
  /// Something that a decision has read, in its own type. Text is for names and messages.
  public enum Value: Sendable, Equatable {
    case text(String)
    case count(Int)
    case flag(Bool)
    case span(Span)
    /// A span that the API gives as a number of seconds.
    case seconds(Span)
    case time(Timestamp)
    case quantity(Quantity)
    case percent(Int)
    /// A node's total in a scheduling cycle, and how many nodes the winner was drawn from.
    case score(Int64, drawnFrom: Int = 1)

    public static func bytes(_ bytes: Int64) -> Value {
      .quantity(Quantity(bytes, format: .binarySI))
    }

    public static func millicores(_ amount: Int64) -> Value {
      .quantity(Quantity(milliValue: amount))
    }

    public var text: String {
      switch self {
      case .text(let text): text
      case .count(let count): String(count)
      case .flag(let isSet): String(isSet)
      case .span(let span): span.brief
      case .seconds(let span): String(span.wholeSeconds)
      case .time(let time): time.rfc3339Micro
      case .quantity(let quantity): quantity.text
      case .percent(let percent): "\(percent)%"
      case .score(let total, let tied): "total \(total)" + (tied > 1 ? ", drawn from \(tied)" : "")
      }
    }
  }
}
