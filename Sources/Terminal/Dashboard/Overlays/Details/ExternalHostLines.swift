import Basics
import Branching
import Engine
import Explain
import Inspection
import KubeAPI
import Screens
import SessionInterface
import TerminalCore

/// The details popups for the load balancer, the cloud, the user's laptop and individual
/// controllers.
extension DetailLines {
  /// The details of a machine that is not a Kubernetes node.
  func externalHostLines(_ name: String) -> [SheetLine] {
    guard let host = timeline.world.host(named: name) else {
      return [SheetLine("no such machine", .dim)]
    }
    switch host.role {
    case .loadBalancer: return balancerLines(host)
    case .cloud: return cloudLines(host)
    case .laptop: return machineLines(host) + clientLines + processSection(on: host.id)
    default: return machineLines(host) + processSection(on: host.id)
    }
  }

  private var clientLines: [SheetLine] {
    let connectedFirst: [ExternalClient] = (status.clients ?? []).sorted {
      !$0.connections.isEmpty && $1.connections.isEmpty
    }
    return connectedFirst.flatMap { client -> [SheetLine] in
      let connections: [String] = client.connections.sorted { $0.key < $1.key }
        .map { "\($0.value) to \($0.key)" }
      return [
        SheetLine(""), .heading("External client: \(Actor(outside: client.program).name)"),
        .field("User", client.user),
        .field("Connections", connections.isEmpty ? "none" : connections.joined(separator: ", ")),
        .field("Requests", "\(client.requests)"), .field("Last request", client.lastRequest),
      ]
    }
  }

  private func machineLines(_ host: Host) -> [SheetLine] {
    var lines: [SheetLine] = [
      .field(
        "Machine", host.isPowered ? "powered on" : "no power", host.isPowered ? .ok : .error),
      .field("Address", host.ip),
    ]
    for fault in observation.faults where fault.target == .host(host.name) {
      lines.append(.field("Fault", fault.text, .error))
    }
    return lines
  }

  // MARK: The load balancer

  private func balancerLines(_ host: Host) -> [SheetLine] {
    let world = timeline.world
    let balancer = world.loadBalancer
    let up = balancer.backends.count { $0.isUp }
    let check =
      world.balancerCheck == .tcp ? "the port of each backend" : "/healthz of each backend"
    var lines = machineLines(host)
    lines += [
      .field("Forwards", "\(host.ip):6443 to the API servers, round robin"),
      .field(
        "Checks",
        "\(check) every \(LoadBalancer.interval.brief): "
          + "\(LoadBalancer.fall) failures in a row remove it, \(LoadBalancer.rise) successes add it "
          + "back"),
      .field("In rotation", "\(up) of \(balancer.backends.count)", up == 0 ? .error : .text),
      SheetLine(""), .heading("Backends (Enter opens one, w asks why one is skipped)"),
    ]
    for backend in balancer.backends { lines.append(backendLine(backend)) }
    lines += newestRecords("Recent activity", 8) { $0.note.backend != nil }
    return lines + processSection(on: host.id)
  }

  private func backendLine(_ backend: LoadBalancer.Backend) -> SheetLine {
    let world = timeline.world
    let name = world.hosts[world.processes[backend.server].host].name
    let checked = backend.checkedAt.map { "checked \((world.now - $0).brief) ago" } ?? "unchecked"
    let count =
      backend.isUp
      ? (backend.failures > 0 ? "\(backend.failures) of \(LoadBalancer.fall) failed" : "passed")
      : (backend.successes > 0 ? "\(backend.successes) of \(LoadBalancer.rise) passed" : "fails")
    return SheetLine(
      [
        TextRun("  " + padded(name, 12)),
        TextRun(backend.isUp ? "UP    " : "DOWN  ", backend.isUp ? .ok : .error),
        TextRun("\(padded(count, 14))  \(padded(checked, 18))", .dim),
        TextRun("  \(world.connectionCount(to: backend.server)) connections"),
      ], opens: .row(.control(.apiServer, host: name)))
  }

  // MARK: The cloud

  private func cloudLines(_ host: Host) -> [SheetLine] {
    let outage = timeline.world.cloud.outage
    let fields: [SheetLine] = [
      .field("API", host.ip),
      .field(
        "Answers",
        outage.map { "refuses everything: \($0)" }
          ?? "\(World.cloudTransit.least.brief) to \(World.cloudTransit.most.brief) each way",
        outage == nil ? .ok : .error),
    ]
    return fields + instanceLines + cloudBalancerLines + routeLines
  }

  private var instanceLines: [SheetLine] {
    let cloud = timeline.world.cloud
    var lines: [SheetLine] = [
      SheetLine(""), .heading("Instances (\(cloud.instances.count))"),
    ]
    for (name, instance) in cloud.instances.prefix(60) {
      let address = instance.addresses.first { $0.type == "InternalIP" }?.address ?? ""
      lines.append(
        SheetLine(
          [
            TextRun("  " + padded(name, 14)),
            TextRun(padded("\(instance.state)", 10), instance.state == .running ? .ok : .error),
            TextRun(padded(address, 12)), TextRun(padded(instance.zone, 10), .dim),
            TextRun(instance.instanceType, .dim),
          ], opens: .row(.node(name))))
    }
    if cloud.instances.count > 60 {
      lines.append(SheetLine("  and \(cloud.instances.count - 60) more", .dim))
    }
    return lines
  }

  private var cloudBalancerLines: [SheetLine] {
    let cloud = timeline.world.cloud
    var lines: [SheetLine] = [
      SheetLine(""), .heading("Load balancers (\(cloud.loadBalancers.count))"),
    ]
    if cloud.loadBalancers.isEmpty {
      lines.append(SheetLine("  none: no Service of type LoadBalancer", .dim))
    }
    for (_, balancer) in cloud.loadBalancers.prefix(40) {
      let ports = balancer.ports.map(String.init).joined(separator: ",")
      lines.append(
        SheetLine(
          [
            TextRun("  " + padded(balancer.service.text, 22)),
            TextRun(padded("\(balancer.ip):\(ports)", 24)),
            TextRun("to \(balancer.nodes.joined(separator: ", "))", .dim),
          ], opens: .row(.object(.service, balancer.service))))
    }
    return lines
  }

  private var routeLines: [SheetLine] {
    let cloud = timeline.world.cloud
    var lines: [SheetLine] = [
      SheetLine(""), .heading("Routes (\(cloud.routes.count)): pod addresses by node"),
    ]
    if cloud.routes.isEmpty { lines.append(SheetLine("  none", .dim)) }
    for (name, block) in cloud.routes.prefix(60) {
      lines.append(
        SheetLine(
          [TextRun("  " + padded(block, 18)), TextRun("to \(name)", .dim)], opens: .row(.node(name))
        ))
    }
    return lines
  }

  // MARK: Controllers

  /// The details of a controller: its queue, its informer caches and its recent activity.
  func controllerLines(_ process: String, _ name: String) -> [SheetLine] {
    let world = timeline.world
    let role: Process.Role =
      process == Process.Role.cloudControllerManager.name
      ? .cloudControllerManager : .controllerManager
    guard let leader = world.leaders(of: role.name).first, let host = world.host(named: leader),
      let view = world.managerView(role, on: host.id),
      let controller = view.controllers.first(where: { $0.name == name })
    else {
      return [
        SheetLine("No \(role.name) is the leader, so this controller is not running.", .error),
        SheetLine("w asks why.", .dim),
      ]
    }
    var lines = fields(of: controller, in: role, on: leader)
    lines += controller.next.map(Self.nextLine)
    lines += [SheetLine(""), .heading("Informer caches: revision, objects")]
    lines += view.caches.map(Self.cacheLine)
    lines += newestRecords("Recent activity (w explains why it is idle)", 12) {
      $0.note.controller == name
    }
    return lines
  }

  private func fields(
    of controller: ControlPlaneStatus.ManagerView.Controller, in role: Process.Role,
    on leader: String
  ) -> [SheetLine] {
    let busy = controller.queued + controller.inWork + controller.delayed
    let unfinished = ControllerDiagnosis(timeline.world).awaited(by: controller.name)
    return [
      .field("Runs in", "\(role.name) on \(leader), which holds the lease"),
      .field(
        "Started", controller.isStarted ? "yes: its caches have synced" : "no: its caches have not",
        controller.isStarted ? .ok : .warn),
      .field(
        "Queue",
        busy == 0
          ? "empty: "
            + (unfinished.first.map { "waiting; " + $0 }
              ?? "nothing to reconcile")
          : "\(controller.queued) queued, \(controller.inWork) active, "
            + "\(controller.delayed) delayed"),
      .field(
        "Throttled",
        controller.heldBack == 0 ? "nothing" : "\(controller.heldBack) by its rate limit",
        controller.heldBack == 0 ? .text : .warn),
      .field("Reconciles", "\(controller.reconciles) since it started"),
      .field(
        "Last decision",
        snapshot.lastDecision(of: controller).map {
          "\((timeline.now - $0.at).humanDuration) ago: \($0.text)"
        } ?? "none yet"),
    ]
  }

  /// The line for one key in a controller's work queue.
  private static func nextLine(_ reference: ObjectReference) -> SheetLine {
    SheetLine(
      [TextRun("  next  ", .dim), TextRun(reference.text)],
      opens: reference.kind == .node
        ? .row(.node(reference.key.name)) : .row(.object(reference.kind, reference.key)))
  }

  private static func cacheLine(_ cache: ControlPlaneStatus.ManagerView.Cache) -> SheetLine {
    SheetLine([
      TextRun("  " + padded(cache.kind.plural, 18)),
      TextRun(padded("\(cache.resourceVersion)", 10), cache.hasSynced ? .text : .warn),
      TextRun("\(cache.count)", .dim), TextRun(cache.hasSynced ? "" : "  \(cache.phase)", .warn),
    ])
  }
}
