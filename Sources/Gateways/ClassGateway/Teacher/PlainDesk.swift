import Application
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

  public init(_ teacher: Teacher, _ app: App) {
    (self.teacher, narrator, known) = (teacher, Narrator(app), teacher.roster)
    output = Self.invitation(teacher.server) + ["Type help for the commands."]
    output += teacher.openingProblem?.split(separator: "\n").map(String.init) ?? []
  }

  private static func invitation(_ server: ClassServer) -> [String] {
    let address = server.address
    let advice = [address.localAdvice, address.certificateAdvice].compactMap(\.self)
    return ["Join: " + server.link] + address.notices + advice
  }

  public mutating func submit(_ line: String) { lines.append(line) }

  /// Gives the teacher's cluster a turn, and returns what to print.
  public mutating func advance(now: UInt64, hasTime: () -> Bool) -> [String] {
    narrator.advance(now: now, hasTime: hasTime)
    output += narrator.takeSentences()
    var typed: [TeacherCommand] = []
    narrator.edit { [teacher] app in
      teacher.follow(&app)
      typed = app.state.takeClassCommands().map { TeacherCommand($0) }
    }
    for command in typed { run(command.name == "class" ? TeacherCommand(command.text) : command) }
    while narrator.isReady, !lines.isEmpty {
      let line = lines.removeFirst()
      let command = TeacherCommand(line)
      let isOwn = command.entry != nil && command.words != ["quit"] || command.words == ["help"]
      if isOwn, !line.allSatisfy(\.isWhitespace) { run(command) } else { narrator.submit(line) }
    }
    teacher.project { [narrator] in
      var loop = DashboardLoop(narrator.app, depth: .trueColor, isAscii: false)
      return (loop.draw(width: 100, height: 30).buffer, loop.currentTheme.base)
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
    if roster.isLineDone, let report = roster.lineReport,
      report != known.lineReport || !known.isLineDone
    {
      output.append(report)
    }
    if let problem = roster.problem, problem != known.problem { output.append(problem) }
    (known, lookedAt) = (roster, now)
  }

  private mutating func run(_ command: TeacherCommand) {
    do {
      switch command.words {
      case ["board"]: output += teacher.roster.lines
      case ["join"]: output += Self.invitation(teacher.server)
      case ["help"]:
        output += TextTable.lines(TeacherCommand.table.map { [$0.usage, $0.summary] }, gap: 2)
        output.append("Any other line goes to your own cluster, as in: fail node/worker-1")
      case _ where ["watch", "show"].contains(command.name): try watch(teacher.seat(in: command))
      default:
        var result: Result<String, any Error> = .success("")
        narrator.edit { [teacher] app in result = Result { try teacher.perform(command, &app) }
        }
        output += [try result.get()] + (command.name == "reveal" ? teacher.roster.voteLines : [])
        // The same line may be given again, and end the same way.
        if command.name == "everyone" { known.line = nil }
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
