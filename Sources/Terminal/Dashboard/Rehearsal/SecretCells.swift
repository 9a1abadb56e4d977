import Lessons
import Session
import TerminalCore

// Keeps the values of Secrets out of exported pictures.
extension CellBuffer {
  /// The rows are read as one text, because a value may stand on several.
  mutating func hideSecrets(_ mask: SecretMask) {
    guard !mask.isEmpty else { return }
    let scalars = cells.map { Unicode.Scalar($0.scalar) ?? " " }
    for index in mask.hiddenIndexes(in: scalars) {
      var cell = cells[index]
      cell.scalar = UInt32(UInt8(ascii: "*"))
      cell.mark = 0
      cell.width = 1
      set(cell, x: index % width, y: index / width)
    }
  }
}

extension AppState {
  /// A built-in lesson's Secrets are made up.
  var secrets: ScreenSecrets {
    guard lesson?.lesson.isBuiltIn != true else { return ScreenSecrets() }
    return ScreenSecrets(
      session.timeline, commands: session.wordsOfLocalCommands, files: session.filesOfCommands)
  }

  var secretMask: SecretMask { secrets.mask }
}
