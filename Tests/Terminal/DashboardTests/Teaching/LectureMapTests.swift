import Engine
import Lessons
import TestSupport
import Testing

@testable import Application
@testable import Dashboard
@testable import Session

/// The masters of a frame, read from its text as a student would.
private struct Masters {
  struct Part {
    let role: Process.Role
    let row: Int
    let columns: Range<Int>
  }

  let rows: [[Character]]
  let parts: [Part]

  private static let names: [(String, Process.Role)] = [
    ("API server(?: is stopped| not ready)?", .apiServer),
    ("cloud(?: controller)?(?: manager)?", .cloudControllerManager),
    ("controllers?(?: manager)?", .controllerManager), ("scheduler", .scheduler),
    ("kubelet", .kubelet), ("(?:container )?runtime", .containerRuntime),
    ("(?:kube-)?proxy", .kubeProxy),
  ]
  private static let strokes = Set("│┤├┼▲▼✗")

  /// Only the rows from the masters' names to the wire that leads to all API servers.
  init(_ text: String) throws {
    let lines = text.split(separator: "\n", omittingEmptySubsequences: false)
      .drop { !$0.contains("‖") }.drop { !$0.contains("master-1") }
      .prefix { !$0.contains("━━━━━━") && !$0.contains("kubectl") }
    var parts: [Part] = []
    for (row, line) in lines.enumerated() where !line.contains("ran ") {
      for (name, role) in Self.names {
        for match in line.matches(of: try Regex(name + "(?! provider|-)")) {
          let start = line.distance(from: line.startIndex, to: match.range.lowerBound)
          let columns = start..<start + line[match.range].count
          let isTaken = parts.contains { $0.row == row && $0.columns.overlaps(columns) }
          if !isTaken { parts.append(Part(role: role, row: row, columns: columns)) }
        }
      }
    }
    rows = lines.map(Array.init)
    self.parts = parts
  }

  private func cell(_ x: Int, _ y: Int) -> Character {
    rows.indices.contains(y) && rows[y].indices.contains(x) ? rows[y][x] : " "
  }

  /// Each API server, with the column of its wire.
  private var trunks: [(server: Part, x: Int)] {
    parts.filter { $0.role == .apiServer }.map { server in
      let middle = (server.columns.lowerBound + server.columns.upperBound) / 2
      let wired = server.columns.filter { x in
        (server.row + 1..<max(rows.count, server.row + 1)).contains {
          Self.strokes.contains(cell(x, $0))
        }
      }
      return (server, wired.min { abs($0 - middle) < abs($1 - middle) } ?? middle)
    }
  }

  /// The other parts of the masters, each with the nearest API server's wire.
  private var clients: [(part: Part, trunk: Int)] {
    parts.filter { $0.role != .apiServer }.compactMap { part in
      let above = trunks.filter { $0.server.row < part.row }.map(\.x)
      let nearest = above.min {
        abs($0 - part.columns.lowerBound) < abs($1 - part.columns.lowerBound)
      }
      return nearest.map { (part, $0) }
    }
  }

  /// The parts through which an API server's wire runs.
  var crossed: [Process.Role] {
    clients.filter { $0.part.columns.contains($0.trunk) }.map(\.part.role)
  }

  var sides: [(role: Process.Role, isLeft: Bool)] {
    clients.map { ($0.part.role, $0.part.columns.lowerBound < $0.trunk) }
  }

  /// The parts that have a wire to their API server.
  var wired: [Process.Role] {
    clients.filter { part, trunk in
      let tap: Set<Character> = part.columns.lowerBound < trunk ? ["┤", "┼"] : ["├", "┼"]
      return tap.contains(cell(trunk, part.row))
        || part.columns.contains { cell($0, part.row - 1) == "│" }
    }.map(\.part.role)
  }
}

/// The lecture has one map.
struct LectureMapTests {
  private static let healthy = """
    ‖
       master-1
               API server
           │        │         │
       scheduler    │    controllers
        kubelet    ─┤
        runtime     ├─   kube-proxy
    ━━━━━━━━━━━━━━━━┷━━━━━━━━━━━━━━━
    """

  private func clientsOfAPIServers(in world: World) -> Set<Process.Role> {
    Set(world.api.connections.compactMap { $0.map { world.processes[$0.client].role } })
  }

  @Test(.enabled(if: Repository.playsLongTests), arguments: [(80, 24), (100, 30)])
  func eachWireJoinsPartsThatTalkAndEachPartKeepsItsSide(width: Int, height: Int) throws {
    let lecture = try LessonLibrary.load(LessonLibrary.lecture)
    var desk = Desk(cold: Desk.options, overview: .picture)
    (desk.width, desk.height) = (width, height)
    let player = try LessonPlayer(lecture, scene: 0)
    desk.loop.edit { $0.play(player) }
    desk.reading = 0
    var sides: [Process.Role: Bool] = [:]
    var wired: Set<Process.Role> = []
    while let lesson = desk.state.lesson, lesson.phase != .summary {
      desk.frame()
      let masters = try Masters(desk.text)
      #expect(masters.crossed == [], "\(desk.text)")
      let clients = clientsOfAPIServers(in: lesson.start.world)
      #expect(clients.isSuperset(of: masters.wired), "\(desk.text)")
      wired.formUnion(masters.wired)
      for (role, isLeft) in masters.sides {
        #expect(sides[role, default: isLeft] == isLeft, "\(role)\n\(desk.text)")
        sides[role] = isLeft
      }
      desk.frame(keys: [.pageDown])
    }
    #expect(sides.count == 6 && wired.count == 5)
  }

  @Test func aPlantedBugOfEachKindIsFound() throws {
    let healthy = try Masters(Self.healthy)
    #expect(healthy.crossed == [] && healthy.wired.count == 4)
    #expect(!healthy.wired.contains(.containerRuntime))

    let inSeries = Self.healthy.replacing(
      "    kubelet    ─┤", with: "     cloud controller manager")
    #expect(try Masters(inSeries).crossed == [.cloudControllerManager])

    let strayWire = Self.healthy.replacing("runtime     ├", with: "runtime    ─┼")
    #expect(try Masters(strayWire).wired.contains(.containerRuntime))

    let swapped = Self.healthy.replacing(
      "scheduler    │    controllers", with: "controllers  │    scheduler")
    #expect(try Masters(swapped).sides.contains { $0 == (.scheduler, false) })
    #expect(healthy.sides.contains { $0 == (.scheduler, true) })
  }
}
