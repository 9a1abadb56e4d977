import Basics
import Engine
import Inspection
import Story
import TerminalCore

/// The way of the lit step, as far as its mark has travelled. The legs take equal times.
struct LitPath {
  private let path: MessagePath
  /// In thousandths.
  private let progress: Int
  /// The masters' proxies, on a stage that does not draw them.
  private let undrawnListeners: [ProcessID]

  private static let insetOfNews: Int = 2

  /// Nil if the picture shows none of it.
  init?(_ path: MessagePath?, _ context: ScreenContext) {
    guard let path, context.hop == nil, context.parts.has(.apiServer) || context.parts.has(.etcd)
    else { return nil }
    self.path = path
    progress = context.stepProgress
    let cluster = context.cluster
    let listeners = path.messages(of: .news).compactMap { $0.to }
    undrawnListeners = listeners.filter { id in
      let process = cluster.processes[id]
      let isMastersProxy = process.role == .kubeProxy && cluster.hosts[process.host].role == .master
      return isMastersProxy && !context.parts.has(.masterAgents)
    }
  }

  private var travelledLegs: ArraySlice<MessagePath.Leg> {
    path.legs.prefix(progress * path.legs.count / 1000)
  }
  private var hasArrived: Bool { progress >= 1000 }

  func isSent(by process: ProcessID) -> Bool {
    path.messages(of: .request).contains { $0.from == process }
  }

  /// Whether one of its messages leaves or reaches a machine.
  func touches(_ machine: String, in cluster: ClusterView) -> Bool {
    let ends = path.legs.flatMap(\.messages).flatMap { [$0.from, $0.to] }.compactMap(\.self)
    return ends.contains { cluster.hosts[cluster.processes[$0].host].name == machine }
  }

  /// Whether the way has passed through a process so far.
  func passes(_ process: ProcessID) -> Bool {
    let isSource = path.legs.first?.messages.first?.from == process
    return isSource || travelledLegs.contains { $0.arrives(at: process) }
  }

  /// Whether a member has the write, and may count on it.
  func isStored(on member: ProcessID, in cluster: ClusterView) -> Bool {
    guard let entry = path.entry, path.stop == nil, hasArrived else { return false }
    return cluster.hasStored(entry, on: member)
  }

  /// Why the write has stopped at a process; nil unless it has.
  func failure(at process: ProcessID) -> String? {
    hasArrived && path.stop?.process == process ? path.stop?.reason : nil
  }

  func render(
    _ circuit: Circuit, hasUplinks: Bool, _ labels: inout WireLabels, _ canvas: inout Canvas
  ) {
    for leg in travelledLegs {
      wires(of: leg, circuit, hasUplinks).render(
        at: 1000, isFailure: false, arrows: canvas.theme.litWire, &labels, &canvas)
    }
  }

  /// Draws the leg that is being travelled, over all else.
  func renderMovingMarks(_ circuit: Circuit, _ labels: WireLabels, _ canvas: inout Canvas) {
    let number = travelledLegs.count
    guard number < path.legs.count else { return }
    func start(of leg: Int) -> Int { (leg * 1000).dividedRoundingUp(by: path.legs.count) }
    let journeys = wires(of: path.legs[number], circuit, false)
      .journeys(avoiding: labels, in: canvas.context.cluster)
    let marks = MovingMarks(
      journeys, during: start(of: number)..<start(of: number + 1), over: canvas.frame.buffer)
    marks.draw(at: progress, in: &canvas.frame.buffer, theme: canvas.theme)
    canvas.frame.movingMarks = marks
  }

  private func wires(of leg: MessagePath.Leg, _ circuit: Circuit, _ hasUplinks: Bool)
    -> MessageWires
  {
    let sharesWire = leg.kind == .news && !path.messages(of: .request).isEmpty
    let drawn = leg.messages.filter { message in !undrawnListeners.contains { $0 == message.to } }
    return MessageWires(
      messages: drawn, circuit: circuit, hasUplinks: hasUplinks,
      inset: sharesWire ? Self.insetOfNews : 0)
  }
}

extension MessagePath.Leg {
  fileprivate func arrives(at process: ProcessID) -> Bool {
    messages.contains { $0.to == process && $0.fate == .arrives }
  }
}
