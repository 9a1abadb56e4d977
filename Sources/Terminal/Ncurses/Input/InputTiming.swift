/// How long a terminal may fall silent in the middle of something, in milliseconds.
public struct InputTiming: Hashable, Sendable {
  /// After this, a lone Esc is the key, and not the start of a sequence.
  public var escape: Int = 25
  /// Within a control sequence or a character. It allows for a packet that is sent again.
  public var sequence: Int = 800
  /// After this, a paste's end marker counts as lost.
  public var paste: Int = 2000

  /// - Parameter escapeDelay: the value of `ESCDELAY`. As in ncurses, one that is no number has no
  ///   effect.
  public init(escapeDelay: String? = nil) {
    guard let delay = escapeDelay.flatMap({ Int32($0) }), delay >= 0 else { return }
    escape = Int(delay)
    sequence = max(sequence, escape)
    paste = max(paste, escape)
  }
}
