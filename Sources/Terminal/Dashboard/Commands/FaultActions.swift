import Basics
import Engine
import Explain
import Inspection
import Screens
import SessionInterface
import StoryPlayback

/// Injecting, confirming and healing faults: the keys `f` and `H`, and the commands that do the same.
struct FaultActions: ContextReader {
  let context: LayerContext

  /// The target of `f`: the selected line of a sheet, or else the row that keys act on.
  var target: Fault.Target? {
    if let target = context.overlays.lastSheet?.sheet.selectedTarget { return target }
    return isOffStage ? nil : context.subject.flatMap(target)
  }

  /// Whether the selected machine is one that the scene does not draw.
  private var isOffStage: Bool {
    guard context.overlays.lastSheet == nil, context.screen == .overview,
      case .node(let name)? = context.selectedRow, let stage = context.sceneStage
    else { return false }
    return !stage.draws(machine: name, isWorker: !snapshot.masters.contains(name))
  }

  /// A pod fails with its first container.
  private func target(of row: RowID) -> Fault.Target? {
    guard case .pod(let uid) = row else { return row.faultTarget }
    guard let pod = observation.pods[uid], pod.phase == .running,
      let container = timeline.world.object(.pod, pod.key)?.pod?.spec.containers.first
    else { return nil }
    return .container(pod: pod.key, name: container.name)
  }

  func failOrHeal() -> [LayerAction] {
    guard !status.opening.isBooting else { return [.sayBooting] }
    guard let target else {
      let menu = FaultMenu(context: context)
      if case .loop? = context.subject { return menu.open() }
      return [.say(whyNoTarget, .warn)]
    }
    return [
      observation.isBroken(target) ? .send(healing(of: target)) : injectUnlessFinal(Fault(target))
    ]
  }

  private var whyNoTarget: String {
    if case .pod? = context.subject {
      return "this pod runs no container to crash; press F for its other faults"
    }
    if case .object(let kind, _)? = context.subject {
      return
        "f works on a machine, a component or a pod; press F for this \(kind.singular)'s actions"
    }
    if context.overlays.isEmpty, context.selectedRow == nil, context.isFiltered {
      return "nothing is selected: Esc clears the filter"
    }
    return "f works on a machine, a component or a pod; select one first"
  }

  /// Where undo can take it back, `f` and `:fail` ask nothing.
  private func injectUnlessFinal(_ fault: Fault) -> LayerAction {
    status.history.canUndo ? .send(injection(of: fault)) : injectOrConfirm(fault)
  }

  /// Injects the fault, or asks for confirmation first if etcd would lose its quorum.
  func injectOrConfirm(_ fault: Fault) -> LayerAction {
    FaultCost(context: context).question(before: fault).map(LayerAction.confirm)
      ?? .send(injection(of: fault))
  }

  func injection(of fault: Fault) -> SessionCommand {
    let cost = FaultCost(context: context).summary(of: fault)
    return .apply(.fail(fault), notice: fault.text + (cost.isEmpty ? "" : ": " + cost))
  }

  private func healing(of target: Fault.Target) -> SessionCommand {
    guard case .host(let name) = target, timeline.world.host(named: name)?.isPowered == false else {
      return .heal(target)
    }
    return .apply(.heal(target), notice: "\(name) is powered on")
  }

  var exits: [(target: Fault.Target, words: String)] {
    status.opening.isBooting ? [] : observation.exits(in: timeline.world)
  }

  /// The notice to show when there are no faults to heal. It mentions problems that healing cannot
  /// fix: stale caches, etcd alarms and processes that keep exiting.
  var nothingBroken: String {
    if let advice = snapshot.health.staleCacheAdvice { return advice }
    let wrong = (observation.alarmText.map { ["etcd raised \($0)"] } ?? []) + exits.map { $0.words }
    let reported = wrong.isEmpty ? [] : [wrong.joined(separator: "; ")]
    let problems = snapshot.health.troubles.problems.map(\.clause)
    let rest = Leftovers(context).remarks + reported + problems
    return rest.first.map { "no active faults; " + $0 } ?? "nothing is broken"
  }

  func healAll() -> [LayerAction] {
    let count = observation.faults.count
    let leftovers = Leftovers(context)
    guard count > 0 else {
      return [leftovers.undoing.isEmpty ? .say(nothingBroken) : .enter(leftovers.undoing)]
    }
    let healing = LayerAction.send(.healAll(count: count))
    guard let rest = leftovers.remarks.first else { return [healing] }
    // kubectl may work only once the healed machines are back.
    let advice = leftovers.undoing.isEmpty ? "" : ": press H again"
    return [.send(.apply(.healAll, notice: "\(counted(count, "fault")) healed; \(rest)\(advice)"))]
  }

  static func run(_ trial: FaultTrial) -> [LayerAction] {
    switch trial.action {
    case .kubectl(let line): [.apply(.submit(line))]
    case .fail, .restartEtcd: [.send(.applyAll(trial.action.inputs, name: "you " + trial.title))]
    }
  }

  // MARK: Commands

  func fail(_ words: [String]) -> [LayerAction] {
    guard !status.opening.isBooting else { return [.sayBooting] }
    do throws(FaultProblem) {
      let target = try words.first.map(names.target)
      let fault = try Fault(words: (target.map { [$0.text] } ?? []) + words.dropFirst())
      guard case .process("masters", let name) = fault.target else {
        return [injectUnlessFinal(fault)]
      }
      let faults = snapshot.masters.map { Fault(.process(host: $0, name: name), fault.effect) }
      return [.send(.applyAll(faults.map(Input.fail), name: "\(name) fails on every master"))]
    } catch {
      return [.say(error.message, .error)]
    }
  }

  func heal(_ words: [String]) -> [LayerAction] {
    guard let word = words.first, word != "all" else { return healAll() }
    let target: Fault.Target
    do { target = try names.target(word) } catch { return [.say(error.message, .error)] }
    guard case .process("masters", let name) = target else { return [.send(healing(of: target))] }
    return snapshot.masters.map { .send(.heal(.process(host: $0, name: name))) }
  }

  func kill(_ words: [String]) -> LayerAction {
    do throws(FaultProblem) {
      guard case .process(let host, let name)? = try words.first.map(names.target) else {
        return .say("kill process/HOST/NAME", .warn)
      }
      return .send(.kill(name, on: host))
    } catch {
      return .say(error.message, .warn)
    }
  }

  private var names: LooseNames { LooseNames(world: context.timeline.world) }

  /// The harmless choice comes first.
  static var restartItems: [MenuItem] {
    [
      MenuItem("s", "Start over", "a fresh cluster; :reset", .intent(.startOver)),
      MenuItem("p", "A workload's pods", "rollout restart", .prompt("rollout restart deployment/")),
      MenuItem(
        "c", "The control plane", "kills its processes", .intent(.submit("restart control-plane"))),
      MenuItem(
        "a", "All components", "also kubelets and proxies", .intent(.submit("restart all"))),
    ]
  }

  /// `:restart` restarts the control plane, as the etcd restore procedure requires. `:restart all`
  /// includes every kubelet and kube-proxy.
  func restart(_ words: [String]) -> [LayerAction] {
    guard !status.opening.isBooting else { return [.sayBooting] }
    guard words.isEmpty || words == ["control-plane"] || words == ["all"] else {
      return [.say("usage: restart [control-plane | all]; for pods, use rollout restart", .warn)]
    }
    let isAll = words == ["all"]
    let notice = "restarting the control plane" + (isAll ? ", kubelets and proxies" : "")
    return [.send(.applyAll(timeline.world.restartInputs(includesNodes: isAll), name: notice))]
  }
}

extension RowID {
  /// What fails with the row, unless it is a pod.
  var faultTarget: Fault.Target? {
    switch self {
    case .node(let name), .host(let name): .host(name)
    case .member(let name): .process(host: name, name: Process.Role.etcd.name)
    case .control(let role, let host): .process(host: host, name: role.name)
    case .controller, .loop: heldLoop
    case .pod, .action, .group, .key, .object, .pending: nil
    }
  }
}

extension Observation {
  func activeFault(of target: Fault.Target) -> Fault? { faults.first { $0.target == target } }

  /// Whether `f` would heal the target: it has an active fault, or it is a node that lost power
  /// with its zone.
  func isBroken(_ target: Fault.Target) -> Bool {
    if activeFault(of: target) != nil { return true }
    guard case .host(let name) = target else { return false }
    return nodes.named(name).map { !$0.isPowered } ?? false
  }

  /// The control plane processes that exited on their own and have not restarted yet, with their
  /// exit messages.
  func exits(in world: World) -> [(target: Fault.Target, words: String)] {
    let stopped =
      members.filter { $0.state == .starting }.map(\.process)
      + control.filter { $0.state == .starting }.map(\.process)
    return stopped.compactMap { id -> (target: Fault.Target, words: String)? in
      let process = world.processes[id]
      guard process.state == .starting, let end = world.trace[process.endedBy]?.record,
        end.note.kind == .lifecycle, end.process == id
      else { return nil }
      let host = world.hosts[process.host].name
      return (.process(host: host, name: process.role.name), end.note.message)
    }
  }
}

extension ClusterHealth {
  /// What to do about stale caches; nil if there are none.
  var staleCacheAdvice: String? {
    staleCacheRemedy.map { ":restart \($0) clears the stale caches left by the etcd restore" }
  }

  /// What has to be restarted.
  package var staleCacheRemedy: String? {
    guard !staleCaches.isEmpty else { return nil }
    return staleCaches == [.controllerManager] ? "control-plane" : "all"
  }
}
