import FileAccess
import Lessons
import Manifests
import Platform
import Scenarios

/// The drills that a class or one learner is to do, in a form that gives the same ones everywhere.
package struct DrillPlan: Codable, Equatable, Sendable {
  /// The teacher's file; nil for built-in drills.
  package var file: String?
  package var ids: [String]
  package var seed: UInt64
  package var examSeconds: Int?
  package var curriculum: String?

  /// A built-in drill, or all the drills of a file.
  package init(drill name: String, seed: UInt64) throws {
    self.seed = seed
    ids = [name.lowercased()]
    if try DrillLibrary().drills.contains(where: { $0.id == name.lowercased() }) { return }
    guard FileStatus(name)?.isRegular == true else {
      throw ClassProblem("\(name): no such drill or file; `orrery drill --list` lists the drills")
    }
    file = Paths.canonical(name)
    let drills = try library()
    for source in drills { _ = try Drill(source, seed: seed) }
    ids = drills.map(\.id)
  }

  /// A number of drills, a mock exam, or what `init(drill:)` takes.
  package init(exam name: String, minutes: Int?, seed: UInt64) throws {
    let pool = try DrillLibrary().drills
    let repairs = pool.filter { !$0.isTask }.shuffled(seed: seed)
    if let mock = Curriculum.all.first(where: { $0.name == name.lowercased() }) {
      self.init(mock.draw(from: pool, seed: seed), seed: seed)
      curriculum = mock.name
    } else if let count = Int(name) {
      guard (1...repairs.count).contains(count) else {
        throw ClassProblem("an exam has 1 to \(repairs.count) drills")
      }
      self.init(Array(repairs.prefix(count)), seed: seed)
    } else {
      try self.init(drill: name, seed: seed)
    }
    examSeconds = (minutes ?? (curriculum == nil ? ids.count * 6 : Curriculum.minutes)) * 60
  }

  /// The easiest drill that is not solved yet.
  package init(after results: [DrillResult], seed: UInt64) throws {
    func rank(_ source: DrillSource) -> Int {
      (results.best(of: source.id).map { $0.outcome == .solved ? 20 : 10 } ?? 0) + source.level
    }
    let pool = try DrillLibrary().drills.filter { !$0.isTask }.shuffled(seed: seed)
    self.init(Array(pool.sorted { rank($0) < rank($1) }.prefix(1)), seed: seed)
  }

  package init(_ drills: [DrillSource], seed: UInt64) {
    ids = drills.map(\.id)
    self.seed = seed
  }

  private func library() throws -> [DrillSource] {
    try
      (file.map { try DrillLibrary(bytes: ManifestReader.bytes(path: $0), file: $0) }
      ?? DrillLibrary()).drills
  }

  /// The teacher's file and those that its steps read, by the paths at which they are looked for.
  ///
  /// - Parameter location: where the file is now, if it has moved.
  func copies(from location: String? = nil) -> [String: Data] {
    guard let file, let bytes = try? InputFile.read(location ?? file) else { return [:] }
    let source = location ?? file
    let trees = (try? YAMLTree.documents(bytes, file: source)) ?? []
    var copies = [file: Data(bytes)]
    for use in trees.flatMap({ FileUse.all(in: $0, file: source) }) {
      guard !use.isWritten, !use.isOutside, FileStatus(use.path)?.isRegular == true else {
        continue
      }
      let name = String(use.path.trimmingPrefix(Paths.folder(of: source) + "/"))
      copies[Paths.join(Paths.folder(of: file), name)] = try? Data(InputFile.read(use.path))
    }
    return copies
  }

  func sources() throws -> [DrillSource] {
    let pool = try library()
    let found = ids.compactMap { id in pool.first { $0.id == id } }
    guard found.count == ids.count, !found.isEmpty else {
      throw ClassProblem("the drill no longer exists")
    }
    return found
  }

  package func player(
    at index: Int = 0, after results: [DrillResult] = [], clock: DrillPlayer.Clock = .usual
  ) throws -> DrillPlayer {
    var player = try DrillPlayer(
      sources(), seed: seed, examSeconds: examSeconds, at: index, after: results, clock: clock)
    player.curriculum = Curriculum.all.first { $0.name == curriculum }
    return player
  }
}
