import Basics
import Branching
import Engine
import Platform
import Scenarios

/// What a saved run holds beside its inputs: the file `run.json`.
struct RunIndex: Codable, Equatable, Sendable {
  /// Times are virtual microseconds since power-on.
  struct Branch: Codable, Equatable, Sendable {
    var id: BranchID
    var name: String
    var parent: BranchID?
    var forkedAt: UInt64
    var end: UInt64

    var file: String { "branch-\(id).yaml" }
  }

  struct Mark: Codable, Equatable, Sendable {
    var at: UInt64
    var name: String
    var branch: BranchID
    /// Nil stands for 0. Earlier releases did not note it.
    var changesBefore: Int?
  }

  struct Progress: Codable, Equatable, Sendable {
    var path: String
    /// The guide offers this many of the scenario's last steps.
    var count: Int
    var next: Int
  }

  static let file: String = "run.json"

  var version: Int = 1
  var branches: [Branch]
  var current: BranchID
  var bookmarks: [Mark]
  /// When the setup finished.
  var openedAt: UInt64?
  var namespace: String
  /// How far the run has got in its scenario; nil if no step is left.
  var scenario: Progress?
  /// The folder in which Orrery was started. Earlier releases did not note it.
  var folder: String?
  /// How the dashboard was left. Earlier releases did not note it, and plain mode does not.
  var leftAs: RunPlace?
  /// When the file was written, in seconds since 1970.
  var savedAt: Double = 0

  /// Whether the two differ in more than how far time has run.
  func differs(from other: RunIndex) -> Bool {
    var same = self
    for index in zip(branches.indices, other.branches.indices).map(\.0) {
      same.branches[index].end = other.branches[index].end
    }
    same.savedAt = other.savedAt
    return same != other
  }

  var text: String {
    let encoder = JSONEncoder()
    encoder.outputFormatting = [.prettyPrinted, .sortedKeys]
    return String(decoding: (try? encoder.encode(self)) ?? Data(), as: UTF8.self) + "\n"
  }
}

extension RunIndex {
  init(_ session: ClusterSession) {
    branches = session.timeline.branches.map {
      Branch(
        id: $0.id, name: $0.name, parent: $0.parent, forkedAt: $0.forkedAt.microseconds,
        end: $0.end.microseconds)
    }
    current = session.timeline.branchID
    bookmarks = session.bookmarks.map(Mark.init)
    openedAt = session.openedAt?.microseconds
    namespace = session.commands.kubectlContext.namespace
    folder = session.files.startingFolder
  }

  /// What the recordings alone say. A branch forks from the one that it shares most inputs with.
  init(recovering runs: [(id: BranchID, run: RecordedRun)], current: BranchID) {
    branches = runs.indices.map { place in
      let (id, run) = runs[place]
      let shared = runs[..<place].map { other in
        (
          other.id,
          zip(other.run.inputs, run.inputs).prefix { $0.at == $1.at && $0.events == $1.events }
            .count
        )
      }
      let parent = shared.max { $0.1 < $1.1 }
      let fork = parent.flatMap { run.inputs.dropFirst($0.1).first?.at ?? run.inputs.last?.at }
      // The last input needs a moment to take effect.
      return Branch(
        id: id, name: id == 0 ? "main" : "branch \(id)", parent: parent?.0,
        forkedAt: fork?.microseconds ?? 0, end: (run.end + .seconds(1)).microseconds)
    }
    (self.current, bookmarks, namespace) = (current, [], "")
  }

  /// Nil if the text is damaged, or from a newer Orrery.
  init?(_ text: String) {
    guard let index = try? JSONDecoder().decode(RunIndex.self, from: Data(text.utf8)),
      index.version == 1, index.branches.contains(where: { $0.id == index.current }),
      Set(index.branches.map(\.id)).count == index.branches.count,
      index.branches.allSatisfy({ (0..<1 << 30).contains($0.id) && ($0.parent ?? -1) < $0.id }),
      (index.branches.flatMap { [$0.forkedAt, $0.end] } + index.bookmarks.map(\.at)
        + [index.openedAt ?? 0]).allSatisfy({ $0 < 1 << 50 })
    else { return nil }
    self = index
  }
}

extension RunIndex.Mark {
  init(_ bookmark: Bookmark) {
    self.init(
      at: bookmark.at.microseconds, name: bookmark.name, branch: bookmark.branch,
      changesBefore: bookmark.changesBefore > 0 ? bookmark.changesBefore : nil)
  }

  var bookmark: Bookmark {
    Bookmark(
      at: Tick(microseconds: at), name: name, branch: branch, changesBefore: changesBefore ?? 0)
  }
}
