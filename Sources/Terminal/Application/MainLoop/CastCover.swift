import Dashboard
import Lessons
import Session
import TerminalCore

/// Covers the frames of one cast: each as it is drawn, and all of them again at the end.
struct CastCover {
  /// What was known at the first frame. Nil before that.
  private var first: ScreenSecrets?
  private var latest: ScreenSecrets = ScreenSecrets()
  /// Changes whenever there may be new Secrets.
  private var basis: [Int64] = []

  mutating func covering(_ buffer: CellBuffer, of session: inout ClusterSession, typed: String)
    -> CellBuffer
  {
    let timeline = session.timeline
    let counts = [timeline.branchID, timeline.inputs.count, session.wordsOfLocalCommands.count]
    let new = counts.map(Int64.init) + timeline.world.objects(.secret).map(\.resourceVersion)
    if new != basis { latest = session.secrets().including(latest) }
    basis = new
    first = first ?? latest
    var covered = buffer
    covered.hideSecrets(latest.including(typed: typed))
    return covered
  }

  /// Covers the values that have become known since the first frame. Nil if there are none.
  func secondPass(knowing secrets: ScreenSecrets) -> ((FrameLog.Frame) -> CellBuffer)? {
    let all = secrets.including(latest).valuesAlone
    let signs = all.signs(ofValuesUnknownTo: first ?? all)
    guard !signs.isEmpty else { return nil }
    var pass = SecondPass(secrets: all, signs: signs)
    return { pass.covering($0) }
  }
}

/// Searching a whole frame is slow, so it is done only if a row has changed near a sign of a value.
private struct SecondPass {
  let secrets: ScreenSecrets
  let signs: SecretSigns
  private var rowsWithSigns: Set<Int> = []
  private var hidden: [Int] = []
  private var cellCount: Int = 0

  init(secrets: ScreenSecrets, signs: SecretSigns) {
    self.secrets = secrets
    self.signs = signs
  }

  mutating func covering(_ frame: FrameLog.Frame) -> CellBuffer {
    var buffer = frame.buffer
    let before = rowsWithSigns
    rowsWithSigns = before.subtracting(frame.changedRows).filter { $0 < buffer.height }
    rowsWithSigns.formUnion(frame.changedRows.filter { hasSigns(row: $0, of: buffer) })
    let coveredRows = hidden.map { $0 / max(buffer.width, 1) }
    let watched = before.union(rowsWithSigns).union(coveredRows)
    let isNearChange = frame.changedRows.contains { !watched.isDisjoint(with: $0 - 1...$0 + 1) }
    if rowsWithSigns.isEmpty {
      hidden = []
    } else if isNearChange || buffer.cells.count != cellCount {
      hidden = secrets.hiddenIndexes(in: buffer.scalars, width: buffer.width)
    }
    cellCount = buffer.cells.count
    buffer.cover(hidden)
    return buffer
  }

  private func hasSigns(row: Int, of buffer: CellBuffer) -> Bool {
    signs.areIn(row: buffer.row(row).map { Unicode.Scalar($0.scalar) ?? " " })
  }
}
