import Inspection
import KubeAPI
import Story

/// The way that the lit step's message takes between machines.
struct StepTraffic {
  /// The names of the machines; nil if the message stays inside a master.
  private(set) var ends: (from: String, to: String)?
  private(set) var isUsers: Bool = false
  /// How far the message has come, in thousandths.
  let progress: Int

  init(rows: MachineRows, context: ScreenContext) {
    progress = context.stepProgress
    let cluster = context.cluster
    guard let step = context.step, step.isWrite || rows.choice?.step == step.id else { return }
    guard let role = step.role else {
      let user = cluster.processes[cluster.processes.user]
      isUsers = true
      ends = cluster.server(of: user).map { (cluster.hosts[user.host].name, $0) }
      return
    }
    guard let worker = Self.worker(of: step, rows, context),
      let place = context.observation.nodes.place(of: worker),
      rows.wiring.heartbeats[place] != .stopped,
      let kubelet = cluster.process(.kubelet, on: context.observation.nodes[place].host),
      let server = cluster.server(of: kubelet)
    else { return }
    ends = role == .kubelet ? (worker, server) : (server, worker)
  }

  /// The node that sends the message, or that hears of it.
  private static func worker(of step: Step, _ rows: MachineRows, _ context: ScreenContext)
    -> String?
  {
    if step.role == .kubelet { return step.host }
    if step.role == .scheduler { return rows.choice?.choice.chosen }
    guard let subject = step.subjects.last, subject.kind == .pod else { return nil }
    return context.observation.pods[subject.key]?.node
  }
}
