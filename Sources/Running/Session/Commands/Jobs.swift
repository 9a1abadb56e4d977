import Basics
import Branching
import SessionInterface

/// Owns each of the user's commands, from when its line is entered until it has ended.
///
/// A line runs, or else `takeLosses` reports it. So does a command that is cut short unasked.
package struct Jobs: Sendable {
  /// The command that was started last, running or finished.
  package internal(set) var foreground: CommandRun?
  /// A watch that keeps its window behind the foreground command.
  package internal(set) var stream: CommandRun?
  /// Those that go on beside these two, oldest first. One that has finished stays until the next
  /// command starts, so that its output can be shown.
  private(set) var background: [CommandRun] = []
  /// How many commands have started.
  package private(set) var count: Int = 0
  /// The commands up to this number stand still, while a lesson checks the learner's work.
  private(set) var heldThrough: Int = 0
  private var queue: LineQueue = LineQueue()
  private var losses: [LostWork] = []
  #if PlantedBugs
    /// A planted bug: a command that leaves the foreground is interrupted.
    var interruptsNewcomers: Bool = false
  #else
    let interruptsNewcomers: Bool = false
  #endif

  // MARK: Commands

  /// Oldest first.
  package var all: [CommandRun] {
    (background + [stream, foreground].compactMap(\.self)).sorted { $0.number < $1.number }
  }

  package subscript(number: Int) -> CommandRun? { all.first { $0.number == number } }

  /// The commands that follow the clock, apart from the watches that have a window.
  package var waiting: [CommandRun] {
    let aside = background.filter { !$0.isFinished && !$0.needsTime }
    guard let foreground, foreground.isWaiting else { return aside }
    return aside + [foreground]
  }

  /// Whether a command is about to finish, or to begin to wait.
  package var hasImmediate: Bool {
    foreground?.needsTime == true || background.contains(where: \.needsTime)
  }

  /// Whether a line that started now could overtake an earlier one.
  package var holdsNextLine: Bool {
    foreground?.holdsNextLine == true || background.contains(where: \.holdsNextLine)
  }

  var hasUnfinished: Bool {
    foreground?.isFinished == false || stream?.isFinished == false || hasBackgroundWork
  }

  var hasBackgroundWork: Bool { background.contains { !$0.isFinished } }

  /// The number for a command that is about to start.
  mutating func nextNumber() -> Int {
    count += 1
    queue.noteStart(ofCommand: count)
    return count
  }

  mutating func moveToBackground(_ run: CommandRun, on access: inout some CommandAccess) {
    var run = run
    if interruptsNewcomers { run.interrupt(&access) }
    let place = background.firstIndex { $0.number > run.number } ?? background.endIndex
    background.insert(run, at: place)
  }

  mutating func forgetFinished() { background.removeAll(where: \.isFinished) }

  /// Changes each command that has not finished, oldest first and the watch last.
  mutating func update(_ change: (inout CommandRun) -> Void) {
    for index in background.indices where !background[index].isFinished {
      change(&background[index])
    }
    if foreground?.isFinished == false, var run = foreground.take() {
      change(&run)
      foreground = run
    }
    if stream?.isFinished == false, var run = stream.take() {
      change(&run)
      stream = run
    }
  }

  /// Gives a free foreground to a command that has come to need the user's editor.
  mutating func raiseEditing() {
    guard foreground?.isFinished != false, let index = background.firstIndex(where: \.isEditing)
    else { return }
    foreground = background.remove(at: index)
  }

  /// Takes back what the commands have done since `earlier`. The lines stay as they are.
  mutating func undo(to earlier: Jobs) {
    foreground = earlier.foreground
    stream = earlier.stream
    background = earlier.background
  }

  // MARK: Lines

  package var queuedLines: [String] { queue.lines }
  package var hasQueuedLines: Bool { !queue.scripts.isEmpty }
  /// Whether the next line that is entered continues a here-document or a loop.
  package var hasOpenDocument: Bool { queue.hasOpenDocument }
  package var hasLineReady: Bool { firstReady != nil }

  /// Queues the lines as one script. Returns whether the first of them has nothing to wait for.
  @discardableResult
  mutating func enter(_ lines: [QueuedLine], fromStandardInput: Bool = false) -> Bool {
    guard !lines.isEmpty else { return false }
    let place = queue.add(lines, fromStandardInput: fromStandardInput)
    return firstReady == place
  }

  /// The next whole command that can start. Call `endStart` once it has been carried out.
  mutating func takeLine() -> String? { firstReady.flatMap { queue.takeCommand(at: $0) } }

  mutating func endStart() { queue.endStart() }

  /// The next line of standard input, for a shell or a question.
  mutating func takeInput() -> String? { queue.takeInput() }

  private var firstReady: Int? {
    guard hasQueuedLines, !hasImmediate else { return nil }
    return queue.scripts.firstIndex { script in
      guard let line = script.next else { return false }
      let earlier = script.command.flatMap { self[$0] }
      let isFree = earlier.map { $0.isFinished || $0.isEndless } ?? true
      return isFree && (!holdsNextLine || line.isForSimulator)
    }
  }

  // MARK: What does not run

  /// What would be lost if the session ended now. A watch has no end to miss.
  package var pending: [LostWork] {
    all.filter(\.isAwaited).map { .unfinished(command: $0.title) }
      + queuedLines.map { .notRun(line: $0) }
  }

  mutating func takeLosses() -> [LostWork] {
    if hasQueuedLines {
      let interrupted = all.filter(\.isInterrupted).map(\.number)
      lose(queue.drop { $0.command.map(interrupted.contains) ?? false })
    }
    defer { losses = [] }
    return losses
  }

  /// Stops the newest command, with the lines that wait for it. Without one, it drops all lines.
  mutating func interruptNewest(on access: inout some CommandAccess) {
    guard !hasOpenDocument else { return lose(queue.dropOpen()) }
    guard let newest = all.last(where: { !$0.isFinished }) else {
      return lose(queue.drop { _ in true })
    }
    if newest.holdsNextLine { lose(queue.drop { !$0.hasStarted }) }
    update { if $0.number == newest.number { $0.interrupt(&access) } }
  }

  /// Drops the rest of the script whose last line the user has canceled.
  mutating func cancelScript() { lose(queue.dropLatest()) }

  /// Ends everything but standard input, because the cluster is being left.
  mutating func abandon() {
    let writing = all.filter { $0.isAwaited && !$0.isReading }
    losses += writing.map { .unfinished(command: $0.title) }
    lose(queue.drop { _ in true })
    foreground = nil
    stream = nil
    background = []
    heldThrough = 0
  }

  private mutating func lose(_ lines: [String]) { losses += lines.map { .notRun(line: $0) } }

  // MARK: Changing clusters

  mutating func hold() { heldThrough = count }
  mutating func release() { heldThrough = 0 }

  /// Moves the background commands up to a number to jobs of their own, with the lines that wait
  /// for them, so that they can go on when their cluster returns.
  mutating func setAside(through last: Int) -> Jobs {
    func isKept(_ run: CommandRun) -> Bool { !run.isFinished && run.number <= last }
    var kept = Jobs()
    kept.count = count
    kept.background = background.filter(isKept)
    background.removeAll(where: isKept)
    let numbers = kept.background.map(\.number)
    kept.queue = queue.split { $0.command.map(numbers.contains) ?? false }
    return kept
  }

  /// Takes the place of the jobs of a cluster that is being left.
  mutating func succeed(_ earlier: Jobs) {
    var earlier = earlier
    earlier.abandon()
    losses = earlier.losses + losses
    count = max(count, earlier.count)
    queue.takeStandardInput(of: earlier.queue)
  }
}
