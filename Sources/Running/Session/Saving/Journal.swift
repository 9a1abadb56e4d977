import Basics
import Branching
import Engine
import Scenarios

/// All inputs of a run, each once, in the order in which they were given. It only grows.
///
/// Its text is that of recordings, with a line wherever the branch changes. `# branch 3` continues
/// a branch. `# branch 3 from 1 after 12 at 50000000` begins one with the first 12 inputs of branch
/// 1, at that microsecond. `# branch 3 begins` is followed by a recording's header.
///
/// A branch has only the steps that pass their checks, so damage ends the branch that it hits.
struct Journal: Sendable {
  private struct Step: Sendable {
    let range: Range<Int>
    let checksum: UInt32
  }

  private struct Line: Sendable {
    /// The line that it forked from, which is an earlier one.
    var parent: Int?
    var shared: Int = 0
    var forkedAt: UInt64 = 0
    var header: Range<Int> = 0..<0
    var steps: [Step] = []
    let id: BranchID
    /// That of the marker that begins it.
    var firstChecksum: UInt32 = 0

    var count: Int { shared + steps.count }
    var lastChecksum: UInt32 { steps.last?.checksum ?? firstChecksum }
  }

  private enum Marker {
    case continues(BranchID)
    case forks(BranchID, parent: BranchID, shared: Int, at: UInt64)
    case begins(BranchID)

    init?(_ line: ArraySlice<UInt8>) {
      guard line.starts(with: JournalText.marker.utf8) else { return nil }
      let words = String(decoding: line, as: UTF8.self).split(separator: " ")
      let numbers = words.compactMap { Int($0) }.filter { $0 >= 0 }
      switch numbers.count {
      case 1: self = words.last == "begins" ? .begins(numbers[0]) : .continues(numbers[0])
      case 4:
        self = .forks(numbers[0], parent: numbers[1], shared: numbers[2], at: UInt64(numbers[3]))
      default: return nil
      }
    }
  }

  static let file: String = "journal"

  private(set) var bytes: [UInt8] = []
  /// False for a journal of 0.14.0, which is never continued.
  private(set) var hasChecksums: Bool = true
  /// Where the first entry begins that fails its check, or is not whole.
  private var damage: Int?
  private var lines: [Line] = []
  /// A branch that is begun again has a new line.
  private var places: [BranchID: Int] = [:]
  /// The line that the end of the text belongs to.
  private var open: Int?
  /// Writes the open line's steps. It begins anew after each marker, so that no step refers to one
  /// of another branch.
  private var recording: Recording?

  init() {}

  init(_ stored: [UInt8]) {
    let text = JournalText(stored)
    bytes = stored
    hasChecksums = text.hasChecksums
    for entry in text.entries { note(entry) }
    if text.end < stored.count { noteDamage(at: text.end) }
  }

  // MARK: Reading

  /// What the journal alone says of its branches, oldest first.
  var branches: [RunIndex.Branch] {
    places.values.sorted().map { place in
      let line = lines[place]
      return RunIndex.Branch(
        id: line.id, name: line.id == 0 ? "main" : "branch \(line.id)",
        parent: line.parent.map { lines[$0].id }, forkedAt: line.forkedAt, end: line.forkedAt)
    }
  }

  var lastBranch: BranchID? { open.map { lines[$0].id } }

  func has(_ id: BranchID) -> Bool { places[id] != nil }

  /// How many inputs of the branch are whole.
  func count(of id: BranchID) -> Int? { places[id].map { lines[$0].count } }

  /// The number of the line at which the first damaged entry begins.
  var damagedLine: Int? { damage.map { bytes[..<$0].count { $0 == JournalText.newline } + 1 } }

  /// Nil if the branch has no inputs in common with another.
  func sharedInputs(of id: BranchID) -> Int? {
    places[id].flatMap { lines[$0].parent == nil ? nil : lines[$0].shared }
  }

  /// One branch as a recording. Other lines are blank, so that line numbers stay the journal's.
  func recording(of id: BranchID) -> [UInt8]? {
    guard var place = places[id] else { return nil }
    var pieces: [Range<Int>] = []
    var wanted = Int.max
    while true {
      let line = lines[place]
      pieces += line.steps.prefix(max(wanted - line.shared, 0)).map(\.range).reversed()
      wanted = min(wanted, line.shared)
      guard let parent = line.parent else { break }
      place = parent
    }
    pieces.append(lines[place].header)
    var text: [UInt8] = []
    var end = 0
    for piece in pieces.reversed() {
      text += bytes[end..<piece.lowerBound].filter { $0 == JournalText.newline }
      text += bytes[piece]
      end = piece.upperBound
    }
    return text
  }

  /// The steps of all branches, also of those that were dropped, under one header. It cannot be played.
  var everyStep: [UInt8] {
    let pieces = lines.prefix(1).map(\.header) + lines.flatMap(\.steps).map(\.range)
    return pieces.sorted { $0.lowerBound < $1.lowerBound }.flatMap { bytes[$0] }
  }

  /// Forgets the branches that were dropped, whose numbers may be used again.
  mutating func keep(only ids: Set<BranchID>) { places = places.filter { ids.contains($0.key) } }

  // MARK: Writing

  /// Adds the inputs of all branches that are not here yet.
  ///
  /// - Parameter earlier: the inputs that came before the timeline's own start.
  mutating func catchUp(with timeline: Timeline, after earlier: [Timeline.Recorded] = []) {
    for log in timeline.branchLogs { catchUp(with: log, after: earlier) }
  }

  /// Its parent must be up to date.
  private mutating func catchUp(with log: BranchLog, after earlier: [Timeline.Recorded]) {
    assert(hasChecksums && damage == nil, "this journal has to stay as it is")
    let count = earlier.count + log.inputs.count
    let known = places[log.id].flatMap { lines[$0].count <= count ? $0 : nil }
    if known == nil { begin(log, sharing: log.sharedInputs.map { earlier.count + $0 }) }
    guard let place = places[log.id], lines[place].count < count else { return }
    if open != place || recording == nil { add("\(JournalText.marker)\(log.id)\n", after: 0) }
    var writer = recording.take() ?? Recording(log.keyframes[0].world.spec)
    for index in lines[place].count..<count {
      let input = index < earlier.count ? earlier[index] : log.inputs[index - earlier.count]
      add(writer.step(input), after: lines[place].lastChecksum)
    }
    recording = writer
    assert(lines[place].count == count, "an input is not one step")
  }

  private mutating func begin(_ log: BranchLog, sharing shared: Int?) {
    let writer = Recording(log.keyframes[0].world.spec)
    let start = "\(JournalText.marker)\(log.id)"
    if let parent = log.parent, let shared, let previous = checksum(of: parent, after: shared) {
      add(
        "\(start) from \(parent) after \(shared) at \(log.forkedAt.microseconds)\n", after: previous
      )
    } else {
      add("\(start) begins\n\(writer.header(name: Self.file))", after: 0)
    }
    recording = writer
  }

  private mutating func add(_ entry: String, after previous: UInt32) {
    let checksum = JournalText.checksum(of: entry.utf8, after: previous)
    let range = bytes.count..<bytes.count + entry.utf8.count
    bytes += entry.utf8
    bytes += JournalText.line(for: checksum).utf8
    note(JournalText.Entry(range: range, checksum: checksum))
  }

  // MARK: Following the entries

  private mutating func note(_ entry: JournalText.Entry) {
    let isStep = bytes[entry.range].starts(with: JournalText.stepStart.utf8)
    let isWhole = isStep ? note(step: entry) : note(marker: entry)
    if !isWhole { noteDamage(at: entry.range.lowerBound) }
  }

  private mutating func noteDamage(at offset: Int) { damage = damage ?? offset }

  private mutating func note(step entry: JournalText.Entry) -> Bool {
    guard let open, passes(entry, after: lines[open].lastChecksum) else { return false }
    lines[open].steps.append(Step(range: entry.range, checksum: entry.checksum ?? 0))
    return true
  }

  /// What follows a damaged marker belongs to no branch. But a header is used although it fails its
  /// check, since nothing opens without it.
  private mutating func note(marker entry: JournalText.Entry) -> Bool {
    let firstLine = bytes[entry.range].prefix { $0 != JournalText.newline }
    open = nil
    recording = nil
    switch Marker(firstLine) {
    case nil: return false
    case .continues(let id):
      open = places[id]
      return open != nil && passes(entry, after: 0)
    case .begins(let id):
      let header = entry.range.dropFirst(firstLine.count + 1)
      append(Line(header: header, id: id), begunBy: entry)
      return passes(entry, after: 0)
    case .forks(let id, let parent, let shared, let time):
      guard let previous = checksum(of: parent, after: shared), passes(entry, after: previous)
      else { return false }
      append(Line(parent: places[parent], shared: shared, forkedAt: time, id: id), begunBy: entry)
      return true
    }
  }

  private mutating func append(_ line: Line, begunBy entry: JournalText.Entry) {
    open = lines.count
    places[line.id] = lines.count
    lines.append(line)
    lines[lines.count - 1].firstChecksum = entry.checksum ?? 0
  }

  private func passes(_ entry: JournalText.Entry, after previous: UInt32) -> Bool {
    guard let stored = entry.checksum else { return true }
    return stored == JournalText.checksum(of: bytes[entry.range], after: previous)
  }

  /// The checksum that vouches for the first inputs of a branch. Nil if it has fewer.
  private func checksum(of id: BranchID, after count: Int) -> UInt32? {
    guard var place = places[id], count <= lines[place].count else { return nil }
    while count < lines[place].shared, let parent = lines[place].parent { place = parent }
    let own = lines[place].steps.prefix(count - lines[place].shared)
    return own.last?.checksum ?? lines[place].firstChecksum
  }
}
