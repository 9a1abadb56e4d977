/// What one learner, or one stranger, may use. The manual's page on classes lists these.
enum Limits {
  static let seatMemory: Int = 512 << 20
  /// The CPU seconds that a seat may use without reading its socket, and to open saved work.
  static let turnSeconds: Int32 = 20
  static let openingSeconds: Int32 = 120
  /// Each of a seat's files on disk.
  static let savedFile: Int = 8 << 20
  /// The files that a seat may have set aside while the server runs.
  static let copies: Int = 10
  /// An upload, a paste or an edit.
  static let text: Int = 256 << 10
  static let message: Int = 1 << 20
  static let messagesPerSecond: Int = 500
  /// The download of a learner's work.
  static let archive: Int = 5 << 20
  /// What the teacher says, or runs in every cluster.
  static let lineLength: Int = 500
  static let nameLength: Int = 40
  static let guessesPerMinute: (browser: Int, address: Int, all: Int) = (20, 100, 200)
  static let connections: Int = 2_000
  static let screen: (width: Int, height: Int) = (400, 150)
}
