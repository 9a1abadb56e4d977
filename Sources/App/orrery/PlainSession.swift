import Application
import Basics
import Dashboard
import Engine
import Ncurses
import Platform
import Session

/// `orrery --plain`: a line-based mode that prints one sentence per event and reads commands from
/// standard input.
struct PlainSession {
  var narrator: Narrator
  private let span: Span?
  private var input: InputLines = InputLines()
  /// False once a write to standard output has failed.
  private var isOutputOpen = true

  init(_ narrator: Narrator, for span: Span?) {
    self.narrator = narrator
    self.span = span
  }

  mutating func run() {
    // Handle a closed pipe and Ctrl-C in the loop, so that the recording is saved before exit.
    signal(SIGPIPE, SIG_IGN)
    Terminal.listenForEnd()
    while !narrator.isOver(after: span), isOutputOpen, !Terminal.isAskedToEnd {
      let now = DispatchTime.now().uptimeNanoseconds / 1000
      narrator.advance(now: now) {
        DispatchTime.now().uptimeNanoseconds / 1000 < now + Narrator.slice
      }
      for sentence in narrator.takeSentences() { say(sentence) }
      // Poll standard input between simulation slices.
      for line in input.take(
        waiting: narrator.needsFullSpeed ? 0 : narrator.session.gateway == nil ? 50 : 5)
      {
        narrator.submit(line)
      }
      // Exit if the clock is paused and no more input can arrive to resume it.
      if !input.isOpen, narrator.isStill { break }
    }
    narrator.endInput()
    for sentence in narrator.takeSentences() { say(sentence) }
    narrator.shutGateway()
  }

  private mutating func say(_ line: String) {
    if !StandardStream.output.print(line.escapingControls + "\n") {
      isOutputOpen = false
    }
  }
}
