import Basics
import Engine
import Inspection
import KubeAPI
import Story
import TerminalCore

/// The grid of loops, and for each of its rows what that loop has to say.
struct LoopBoard: Sendable {
  /// A step with its words, which take too long to find for each frame.
  struct Action: Sendable {
    let step: Step
    let forms: [String]

    init(_ step: Step) {
      self.step = step
      forms = step.rowForms
    }
  }

  struct Row: Sendable {
    /// Nil for an actor without cells.
    let loop: Loop?
    let actor: Actor
    /// Nil for an actor that cannot be selected.
    let id: RowID?
    let label: String
    /// Its latest action.
    var action: Action?
    /// Its last decision, which need not have been a step.
    var decision: String?
  }

  let grid: LoopGrid
  /// The workloads that the user has last changed.
  let subject: Set<ObjectReference>
  private(set) var rows: [Row]
  /// The latest step, since the user's, of anyone who has no row.
  private(set) var otherAction: Action?
  let lastUserStep: TraceID

  private static let workloadControllers: [String] = [
    "replicaset", "statefulset", "daemonset", "job", "replicationcontroller",
  ].map { $0 + "-controller" }

  /// - Parameter actions: oldest first.
  init(
    _ picture: ClusterPicture, actions: some BidirectionalCollection<ActionLog.Row>,
    _ context: ScreenContext
  ) {
    let grid = context.cluster.loopGrid(picture)
    self.grid = grid
    subject = Set(picture.workloads.filter(\.isSubject).map(\.reference))
    let steps = actions.reversed().lazy.map(\.latest)
    lastUserStep = steps.first { $0.actor == .user || $0.actor == .opening }?.id ?? .none
    // System pods have no columns.
    let own = steps.filter { step in
      step.actor != .user && step.actor != .opening
        && !step.targets.contains(where: \.reference.key.isSystemComponent)
    }

    let maker = Self.maker(in: grid, subject: subject, context)
    rows = Loop.allCases.map { Self.row(of: $0, maker: maker) }
    for (index, row) in rows.enumerated() {
      rows[index].action = own.first { $0.actor == row.actor }.map(Action.init)
    }
    let since = own.prefix { [lastUserStep] in $0.id > lastUserStep }
    let other = since.first { [rows] step in !rows.contains { $0.actor == step.actor } }
    otherAction = other.map(Action.init)
  }

  /// Gives a row to each of these controllers that has none yet.
  mutating func add(
    _ controllers: [(process: Process.Role, view: ControlPlaneStatus.ManagerView.Controller)],
    _ context: ScreenContext
  ) {
    for (process, view) in controllers {
      let actor = Actor(controller: view.name)
      if !rows.contains(where: { $0.actor == actor }) {
        let id = RowID.controller(process: process.name, name: view.name)
        let last = context.snapshot.log.lastRow(of: actor)?.latest
        let action = last.flatMap { $0.at < view.lastDecisionAt ? nil : Action($0) }
        rows.append(Row(loop: nil, actor: actor, id: id, label: actor.name, action: action))
      }
      for index in rows.indices where rows[index].actor == actor {
        rows[index].decision = context.snapshot.lastDecision(of: view)?.text
      }
    }
    otherAction = nil
  }

  func index(of id: RowID) -> Int? { rows.firstIndex { $0.id == id } }

  /// Several kinds of workloads share the second row. It is named for the one that matters now.
  private static func maker(
    in grid: LoopGrid, subject: Set<ObjectReference>, _ context: ScreenContext
  ) -> String {
    let acting = [context.pass?.step, context.step, context.next?.step].compactMap { step in
      workloadControllers.first { Actor(controller: $0) == step?.actor }
    }
    let held = workloadControllers.filter { name in
      context.observation.faults.contains { $0.target == .loop(of: name) }
    }
    let ranked =
      grid.workloads.filter { subject.contains($0.reference) }
      + grid.workloads.filter { !$0.isSettled } + grid.workloads
    return (held + acting + ranked.compactMap(\.controller)).first ?? workloadControllers[0]
  }

  private static func row(of loop: Loop, maker: String) -> Row {
    func controller(_ name: String) -> Row {
      let actor = Actor(controller: name)
      let label = actor.subject.split(separator: " ").dropFirst().first ?? ""
      return Row(
        loop: loop, actor: actor,
        id: .controller(process: Process.Role.controllerManager.name, name: name),
        label: String(label))
    }
    func component(_ role: Process.Role, _ label: String) -> Row {
      Row(loop: loop, actor: Actor(role), id: .loop(role), label: label)
    }
    return switch loop {
    case .deployment: controller("deployment-controller")
    case .replicas: controller(maker)
    case .scheduler: component(.scheduler, "scheduler")
    case .kubelets: component(.kubelet, "kubelets")
    case .endpoints: controller("endpointslice-controller")
    case .proxy: component(.kubeProxy, "kube-proxy")
    }
  }
}

extension RowID {
  /// What a hold of this row is a fault of.
  package var heldLoop: Fault.Target? {
    switch self {
    case .loop(.scheduler): .scheduler
    case .controller(_, let name): .loop(of: name)
    default: nil
    }
  }

  /// The component that runs this row's loop.
  var loopRole: Process.Role? {
    switch self {
    case .loop(let role): role
    case .controller(let process, _): Process.Role.allCases.first { $0.name == process }
    default: nil
    }
  }
}

extension Pane {
  package static let loops: Pane = Pane(title: "Loops")
}
