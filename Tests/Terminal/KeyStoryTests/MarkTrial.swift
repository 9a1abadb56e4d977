import Basics
import Engine
import Inspection
import KubeAPI

@testable import Dashboard
@testable import Screens
@testable import Session
@testable import Story
@testable import StoryPlayback

/// Compares each drawn mark with the stored JSON and the runtimes' own lists, and the figures for
/// requests with each other. It uses none of the facts' code.
struct MarkTrial {
  private(set) var falseMarks: [String] = []
  private(set) var falseFigures: [String] = []
  private(set) var comparedMarks = 0

  private let world: World

  private static let size = (width: 200, height: 50)

  init(_ console: Console) {
    world = console.world
    guard let rows = console.state[OverviewScreen.self].rows else { return }
    for host in world.hosts {
      for case let tile? in rows.picture.tiles(on: host.name) {
        compare(tile.mark, of: tile.key, on: host)
      }
    }
    for column in rows.board?.grid.workloads.flatMap(\.columns) ?? [] { compare(column) }
    let screen = console.screen(width: Self.size.width, height: Self.size.height)
    if screen.contains("still marked Ready"), !hasUnwellMachine {
      falseMarks.append("at \(world.now.clock): only healthy machines, and still marked Ready")
    }
    compareFigures(console, header: screen.prefix { $0 != "\n" })
  }

  // MARK: Marks

  private func runningContainers(of pod: ObjectKey, on host: Host) -> Int {
    guard host.isPowered, let runtime = world.process(.containerRuntime, on: host.id) else {
      return 0
    }
    let containers = world.runtimes[runtime.index].snapshot.containers
    return containers.count { $0.pod == pod && $0.state == .running }
  }

  private var hasUnwellMachine: Bool {
    world.hosts.filter { $0.role == .master || $0.role == .worker }.contains { host in
      !host.isPowered || world.process(.kubelet, on: host.id)?.isRunning != true
        || world.activeFaults.contains { $0.target.text.contains(host.name) }
        || world.isCutOff(host.id)
    }
  }

  private mutating func compare(_ mark: Mark, of pod: ObjectKey, on host: Host) {
    comparedMarks += 1
    let json = world.object(.pod, pod)?.json()
    let isDeleted = json.map { $0["metadata"]?["deletionTimestamp"] != nil } ?? true
    let conditions = json?["status"]?["conditions"]?.arrayValue ?? []
    let isReady = conditions.contains {
      $0.string("type") == "Ready" && $0.string("status") == "True"
    }
    let runs = runningContainers(of: pod, on: host) > 0
    let holds =
      switch mark {
      case .ready: runs && isReady && !isDeleted
      case .notReady: runs && !isReady && !isDeleted
      case .starting: host.isPowered && !isReady && !isDeleted
      case .failing: host.isPowered && !runs && !isReady
      case .stopping: runs
      case .deleted: runs && isDeleted
      case .dead, .done: !runs
      default: false
      }
    guard !holds else { return }
    falseMarks.append(
      "at \(world.now.clock): \(pod.name) is drawn \(mark), but runs: \(runs), ready: \(isReady), "
        + "deleted: \(isDeleted)")
  }

  private mutating func compare(_ column: LoopGrid.Column) {
    guard let pod = column.pod,
      let node = world.object(.pod, pod)?.json()["spec"]?["nodeName"]?.stringValue,
      let host = world.host(named: node)
    else { return }
    if column[.kubelets].mark(in: .kubelets) == .ready, runningContainers(of: pod, on: host) == 0 {
      falseMarks.append("at \(world.now.clock): \(pod.name) is drawn ready, and does not run")
    }
    let answers = runningContainers(of: pod, on: host) > 0 && !world.isCutOff(host.id)
    for loop in [Loop.endpoints, .proxy] {
      guard let square = column[loop].mark(in: loop), square != .starting,
        (square == .keptDead) == answers
      else { continue }
      falseMarks.append("at \(world.now.clock): \(pod.name) is \(square) in \(loop)")
    }
  }

  // MARK: Requests

  private mutating func compareFigures(_ console: Console, header: Substring) {
    guard let shown = header.firstMatch(of: /requests (\d+)%/).flatMap({ Int($0.1) }) else {
      return
    }
    var network = console
    network.looksAhead = false
    // A command that has failed meanwhile shows its output.
    if !network.state.overlays.isEmpty { network.press("esc") }
    network.press("7")
    let rows = network.screen(width: Self.size.width, height: Self.size.height)
      .split(separator: "\n").filter { $0.contains(/^.{1,3}(web|cache) +ClusterIP/) }
    let listed = rows.compactMap { $0.firstMatch(of: /(\d+)%/).flatMap { Int($0.1) } }.min()
    if listed != shown {
      falseFigures.append("at \(world.now.clock): header \(shown), Network view \(listed ?? -1)")
    }
    guard let keeper = console.session.story.chartKeeper, keeper.holds(in: console.state.timeline),
      let charted = keeper.chart?.servedPercent(at: world.now), charted != shown
    else { return }
    falseFigures.append("at \(world.now.clock): header \(shown), chart \(charted)")
  }
}
