import Basics
import Branching
import Engine
import Platform
import Scenarios
import SessionInterface

/// What a saved run holds beside its inputs: the file `run.json`.
struct RunIndex: Codable, Equatable, Sendable {
  /// Times are virtual microseconds since power-on.
  struct Branch: Codable, Equatable, Sendable {
    var id: BranchID
    var name: String
    /// What the user has undone, if the branch holds that.
    var undone: String?
    var parent: BranchID?
    var forkedAt: UInt64
    var end: UInt64
    /// The folder of the run that has its inputs, if that is an earlier one.
    var folder: String?
    /// How many of its inputs had reached the disk. Earlier releases did not note it.
    var inputs: Int?

    var branch: Branching.Branch {
      Branching.Branch(
        id: id, name: name, undone: undone, parent: parent, forkedAt: Tick(microseconds: forkedAt),
        end: Tick(microseconds: end))
    }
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

  var version: Int = 2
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

  /// Whether the two differ in more than how far their branches have come.
  func differs(from other: RunIndex) -> Bool {
    var same = self
    for index in zip(branches.indices, other.branches.indices).map(\.0) {
      same.branches[index].end = other.branches[index].end
      same.branches[index].inputs = other.branches[index].inputs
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
        id: $0.id, name: $0.ownName, undone: $0.undone, parent: $0.parent,
        forkedAt: $0.forkedAt.microseconds,
        end: $0.end.microseconds)
    }
    current = session.timeline.branchID
    bookmarks = session.bookmarks.map(Mark.init)
    openedAt = session.openedAt?.microseconds
    namespace = session.commands.kubectlContext.namespace
    folder = session.files.startingFolder
  }

  /// Nil if the text is damaged, or from a newer Orrery.
  init?(_ text: String) {
    guard let index = try? JSONDecoder().decode(RunIndex.self, from: Data(text.utf8)),
      (1...2).contains(index.version), index.branches.contains(where: { $0.id == index.current }),
      Set(index.branches.map(\.id)).count == index.branches.count,
      index.branches.allSatisfy({ (0..<1 << 30).contains($0.id) && ($0.parent ?? -1) < $0.id }),
      (index.branches.flatMap { [$0.forkedAt, $0.end] } + index.bookmarks.map(\.at)
        + [index.openedAt ?? 0]).allSatisfy({ $0 < 1 << 50 })
    else { return nil }
    self = index
    if version == 1 { readUndoneNames() }
  }

  /// Version 1 has what was undone in the branch's name, also after the branch came back.
  private mutating func readUndoneNames() {
    let prefix = "undone: "
    let name = branches.last { !$0.name.hasPrefix(prefix) }?.name ?? "main"
    for (place, branch) in branches.enumerated() where branch.name.hasPrefix(prefix) {
      let isBack = branch.id == current
      branches[place].name = isBack ? "branch \(branch.id)" : name
      branches[place].undone = isBack ? nil : String(branch.name.dropFirst(prefix.count))
    }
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
