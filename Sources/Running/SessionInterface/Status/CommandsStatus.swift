import Basics
import Kubectl

/// The user's commands, and the lines that wait for their turn. It is a part of `SessionStatus`.
///
/// A command is in it from the event `commandStarted` on. One that has ended stays until its output is
/// closed, or the next one starts.
package struct CommandsStatus: Sendable, Equatable {
  package struct Queue: Sendable, Equatable {
    package var lines: [String] = []
    /// Whether the next line that is entered continues a here-document or a loop.
    package var hasOpenDocument: Bool = false
    /// Whether one of the lines has nothing more to wait for.
    package var hasLineReady: Bool = false
  }

  /// Oldest first.
  package var all: [CommandState] = []
  package var queue: Queue = Queue()
  /// That of the commands which do not name one.
  package var namespace: String = ""
  /// The workstation's current folder, and the aliases and functions that the user has made there.
  package var folder: String = ""
  package var ownCommands: [String] = []
  package var download: DownloadProgress?
  /// Whether something that has been typed, here or in a shell, may yet change the cluster.
  package var hasUnfinishedWork: Bool = false

  package init() {}

  package subscript(number: Int) -> CommandState? { all.first { $0.number == number } }
  package var foreground: CommandState? { all.first { $0.place == .foreground } }
  package var stream: CommandState? { all.first { $0.place == .stream } }

  /// The commands that follow the clock, apart from the watches that have a window. The one in the
  /// foreground comes last.
  package var waiting: [CommandState] {
    let listed = all.filter(\.hasStatusRow)
    return listed.filter { $0.place == .background } + listed.filter { $0.place == .foreground }
  }
}

/// One command, as far as it has come. The session makes it, as a part of `CommandsStatus`.
package struct CommandState: Sendable, Equatable {
  package enum Place: Sendable {
    /// It was started last.
    case foreground
    /// A watch that keeps its window behind that one.
    case stream
    case background
  }

  package enum Progress: Sendable, Equatable {
    /// It needs virtual time to pass.
    case running
    /// It prints until it is interrupted.
    case watching
    /// It waits for the user's editor.
    case editing
    /// The clock has gone back. It goes on at the end of its branch.
    case rewound
    case exited(code: Int32)
    case interrupted
  }

  /// What kind of command it is, which decides where its output goes.
  package struct Traits: OptionSet, Sendable {
    package let rawValue: UInt8

    package init(rawValue: UInt8) { self.rawValue = rawValue }

    package static let reads: Traits = Traits(rawValue: 1 << 0)
    /// It will change the cluster further, in a way that can be foreseen.
    package static let goesOnChanging: Traits = Traits(rawValue: 1 << 1)
    package static let redirected: Traits = Traits(rawValue: 1 << 2)
    /// etcdctl's `watch` or `keep-alive`.
    package static let etcdStream: Traits = Traits(rawValue: 1 << 3)
    package static let onNode: Traits = Traits(rawValue: 1 << 4)
    package static let opensTerminal: Traits = Traits(rawValue: 1 << 5)
    /// It has printed only a line for each object that it changed.
    package static let printsProgress: Traits = Traits(rawValue: 1 << 6)
    /// It has had to wait for the cluster, and not only for an answer.
    package static let waitsForCluster: Traits = Traits(rawValue: 1 << 7)
  }

  package struct Output: Sendable, Equatable {
    package let text: String
    package let isError: Bool

    package init(text: String, isError: Bool) {
      self.text = text
      self.isError = isError
    }
  }

  package enum Wait: Sendable, Equatable {
    case answer(from: String)
    case cluster(KubectlWait)
  }

  /// Its sequence number in the session.
  package let number: Int
  package let title: String
  package let startedAt: Tick
  package var place: Place = .foreground
  package var progress: Progress = .running
  package var traits: Traits = []
  package var wait: Wait?
  /// Whether it follows the clock without a window of its own.
  package var hasStatusRow: Bool = false
  /// In the order in which a terminal shows it.
  package var output: [Output] = []
  /// Why it or its watch has ended, if the program does not say so itself.
  package var ending: String?

  package init(number: Int, title: String, startedAt: Tick) {
    self.number = number
    self.title = title
    self.startedAt = startedAt
  }

  package var isFinished: Bool {
    switch progress {
    case .exited, .interrupted: true
    case .running, .watching, .editing, .rewound: false
    }
  }

  package var isReading: Bool { traits.contains(.reads) }
}

/// How far a download has got. It is in `CommandsStatus` for as long as the download runs.
package struct DownloadProgress: Sendable, Equatable {
  package let url: String
  package let byteCount: Int
  /// In real time.
  package let seconds: Int

  package init(url: String, byteCount: Int, seconds: Int) {
    self.url = url
    self.byteCount = byteCount
    self.seconds = seconds
  }
}
