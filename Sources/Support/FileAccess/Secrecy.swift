import Platform

/// Who may read a file that Orrery writes. Every `OutputType` has one, and every write of a file
/// outside a `PrivateFolder` goes through `OutputFile`, which applies it.
///
/// Two more rules keep a Secret from where the user has not sent it. `ScreenSecrets` covers whatever
/// becomes a picture. And a searched file never enters the world: only a `SearchResult` does.
public enum Secrecy: Sendable {
  /// It has no Secret, or has them covered. Its mode is 0644.
  case none
  /// A file that the user's own command writes. A new one has mode 0600, and an old one keeps its mode.
  case usersChoice
  /// It can hold a Secret. Its mode is 0600, even if it replaces a file that others could read.
  case mayHoldSecrets
  /// The same, until `AppendingFile.markAsCovered`.
  case untilCovered
  /// Like `mayHoldSecrets`, and it is never written to a pipe or a device.
  case credentials

  var newMode: mode_t { self == .none ? 0o644 : 0o600 }
  var allowsStreams: Bool { self != .credentials }

  func mode(replacing old: mode_t) -> mode_t {
    switch self {
    case .none, .usersChoice: old
    case .mayHoldSecrets, .untilCovered, .credentials: newMode
    }
  }
}
