import Branching
import FileAccess

/// A journal, and the file to which it is appended.
struct JournalFile {
  private(set) var journal: Journal
  let name: String
  private var file: AppendingFile?
  /// How many of the journal's bytes the file has been given.
  private var written: Int = 0

  init(_ journal: Journal = Journal(), named name: String = Journal.file) {
    self.journal = journal
    self.name = name
  }

  var isOpen: Bool { file != nil }
  var isLost: Bool { file?.isLost == true }

  /// - Parameter earlier: the inputs that came before the timeline's own start.
  mutating func append(
    _ timeline: Timeline, after earlier: [Timeline.Recorded] = [], in folder: PrivateFolder
  ) throws(FileProblem) {
    journal.catchUp(with: timeline, after: earlier)
    if file == nil {
      file = try folder.open(name)
      written = 0
    }
    // The file keeps a piece that it could not write.
    let new = String(decoding: journal.bytes[written...], as: UTF8.self)
    written = journal.bytes.count
    try file?.append(new)
  }

  /// An index counts on the journal, which must therefore reach the disk first.
  func flush() throws(FileProblem) { try file?.flush() }

  /// Makes the next `append` write all of it again.
  mutating func close() { file = nil }
}
