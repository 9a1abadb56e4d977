import Basics
import Dashboard
import Platform
import Session
import TerminalCore

/// The teacher's desk without a screen: commands are lines, and so is what happens.
public struct PlainDesk {
  public private(set) var narrator: Narrator
  private let teacher: Teacher
  private var lines: [String] = []
  private var output: [String]
  private var known: Roster
  private var lookedAt: UInt64 = 0

  public init(_ teacher: Teacher, _ state: AppState) {
    (self.teacher, narrator, known) = (teacher, Narrator(state), teacher.roster)
    output = Self.invitation(teacher.server) + ["Type help for the commands."]
    output += teacher.openingProblem?.split(separator: "\n").map(String.init) ?? []
  }

  private static func invitation(_ server: ClassServer) -> [String] {
    ["Join: " + server.link] + (server.address.isLocal ? [JoinView.localAdvice] : [])
  }

  public mutating func submit(_ line: String) { lines.append(line) }

  /// Gives the teacher's cluster a turn, and returns what to print.
  public mutating func advance(now: UInt64, hasTime: () -> Bool) -> [String] {
    narrator.advance(now: now, hasTime: hasTime)
    output += narrator.takeSentences()
    var typed: [[String]] = []
    narrator.edit { [teacher] state in
      teacher.follow(&state)
      typed = state.takeClassCommands()
    }
    for words in typed { run(words[0] == "class" ? Array(words.dropFirst()) : words) }
    while narrator.isReady, !lines.isEmpty {
      let line = lines.removeFirst()
      let words = ShellWords.split(line)
      let isOwn =
        words.first.flatMap(Teacher.usage) != nil && words != ["quit"] || words == ["help"]
      if isOwn { run(words) } else { narrator.submit(line) }
    }
    if now - lookedAt > 200_000 { look(at: now) }
    defer { output = [] }
    return output
  }

  private mutating func look(at now: UInt64) {
    let roster = teacher.roster
    for row in roster.rows.sorted(by: { $0.seat < $1.seat }) {
      let old = known.rows.first { $0.seat == row.seat }
      if old == nil { output.append("Seat \(row.seat) joined: \(row.name)") }
      if old?.handUpFor == nil, row.handUpFor != nil {
        output.append("Seat \(row.seat) raised a hand: \(row.name)")
      }
    }
    if let problem = roster.problem, problem != known.problem { output.append(problem) }
    (known, lookedAt) = (roster, now)
  }

  private mutating func run(_ words: [String]) {
    do {
      switch words {
      case [], ["board"]: output += teacher.roster.lines
      case ["join"]: output += Self.invitation(teacher.server)
      case ["help"]:
        output += TextTable.lines(Teacher.commands.map { [$0.usage, $0.summary] }, gap: 2)
        output.append("Any other line goes to your own cluster, as in: fail node/worker-1")
      case _ where ["watch", "show"].contains(words[0]): try watch(teacher.seat(in: words))
      default:
        var result: Result<String, any Error> = .success("")
        narrator.edit { [teacher] state in result = Result { try teacher.perform(words, &state) } }
        output += [try result.get()] + (words == ["reveal"] ? teacher.roster.voteLines : [])
      }
    } catch {
      output.append("\(error)")
    }
  }

  private mutating func watch(_ row: Roster.Row) throws {
    let viewer = Viewer(
      width: 100, height: 30, theme: "", depth: 0, isAscii: true, isProjector: false)
    teacher.server.inRoom { $0.watch(row.seat, on: viewer) }
    defer { teacher.server.inRoom { $0.watch(nil, on: viewer) } }
    for _ in 0..<(row.status == nil ? 0 : 100) {
      if let picture = teacher.roster.picture.flatMap(CellBuffer.init(picture:)) {
        return output += picture.plainText().split(separator: "\n").map(String.init)
      }
      usleep(20_000)
    }
    throw ClassProblem("seat \(row.seat) has no screen open")
  }
}
