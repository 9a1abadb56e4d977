import Basics
import Engine
import Foundation
import Inspection
import KubeAPI
import KubeProxy

@testable import Dashboard
@testable import Screens
@testable import Story

/// Holds the lit way against a replay of its step, and the users' bar against requests on a copy.
struct PictureTrial {
  private(set) var falsehoods: [String] = []
  private(set) var comparedWrites = 0
  private let console: Console
  private var world: World { console.world }

  init(_ console: Console) {
    self.console = console
    checkWay()
    checkUsers()
  }

  // MARK: The way

  private func text(_ messages: some Sequence<SlowMotion.Message>) -> [String] {
    messages.map { "\(world.name(of: $0.from)) > \(world.name(of: $0.to))" }.sorted()
  }

  private mutating func checkWay() {
    guard let step = console.state.litStep?.parts[0], !step.isElection else { return }
    let path = console.state[OverviewScreen.self].rows?.machines.path
    let timeline = console.state.timeline
    if let news = path?.messages(of: .news).first { check(news, of: step) }
    guard step.revision != nil, step.kind != .takesLease else { return }
    guard let path, let hops = SlowMotion.ownWrite(of: step, in: timeline)?.hops else {
      return falsehoods.append("no way: " + step.caption.text)
    }
    comparedWrites += 1
    let isOutward: (SlowMotion.Hop) -> Bool = { hop in
      hop.stage == .client || hop.messages.first?.bringsEntry == true
    }
    let replayed = Set(text(hops.filter(isOutward).flatMap(\.messages)))
    // A replay leaves out the API server's call to a follower.
    let isForwarded = !path.messages(of: .forwarding).isEmpty
    let legs = path.legs.filter { $0.kind != .news && !($0.kind == .handover && isForwarded) }
    let lit = Set(text(legs.flatMap(\.messages).filter { $0.to != nil }))
    // A pod's removal takes two entries, and a replay follows the first.
    let isSameEntry = step.kind == .removesPod || path.entry?.index == hops.last?.entry?.index
    if lit != replayed || !isSameEntry {
      falsehoods.append("\(step.caption.text) has \(lit.sorted()), and not \(replayed.sorted())")
    }
  }

  /// A client has one connection, which carries its watches too.
  private mutating func check(_ news: SlowMotion.Message, of step: Step) {
    var past = console.state.timeline
    past.rewind(to: world.trace[step.record]?.at ?? step.at)
    let connection = news.to.map { Int(past.world.processes[$0].connection) }
    let server = connection.flatMap { past.world.api.connections[$0]?.server }
    if server != news.from { falsehoods.append("\(step.caption.text) hears \(text([news]))") }
  }

  // MARK: The users

  private mutating func checkUsers() {
    let rows = console.frame.buffer.plainText().components(separatedBy: "\n").map(Array.init)
    guard let bar = rows.first(where: { String($0).hasPrefix("  users ▶") }),
      let titles = rows.first(where: { String($0).contains(/worker-1 .*worker-5/) })
    else { return falsehoods.append("the picture has no users") }
    guard let name = String(bar).firstMatch(of: /([a-z]+): [^:]*$/)?.1 else { return }
    let outcomes = send(to: ObjectKey(namespace: "default", name: String(name)))
    let starts = String(titles).matches(of: /worker-\d/).map { match in
      (
        String(match.0),
        String(titles).distance(from: String(titles).startIndex, to: match.range.lowerBound)
      )
    }
    let cardWidth = 20
    for (node, start) in starts {
      let cells = String(bar.dropFirst(start).prefix(cardWidth))
      let drawn = cells.contains("┷") ? !cells.contains("✗") : nil
      if drawn != outcomes[node] { falsehoods.append("\(node) on the bar: \(String(bar))") }
    }
  }

  /// Whether each node that gets requests answers them all.
  private mutating func send(to key: ObjectKey) -> [String: Bool] {
    guard let spec = world.object(.service, key)?.service?.spec, let port = spec.ports.first else {
      return [:]
    }
    let frontend = Frontend(ip: spec.clusterIP, port: port.port, protocolName: "TCP")
    var outcomes: [String: Bool] = [:]
    let rules = world.clientNodes.map { world.proxyRules(on: $0)?.backends(of: frontend) ?? [] }
    for (client, backends) in zip(world.clientNodes, rules) {
      for backend in backends {
        let isAnswered = world.outcome(from: client, to: backend) == nil
        // A pod that other nodes no longer call is this node's mistake.
        let isOwnFailure = !isAnswered && !rules.allSatisfy { $0.contains(backend) }
        let node = isOwnFailure ? world.hosts[client].name : backend.nodeName
        outcomes[node] = isAnswered && outcomes[node] ?? true
      }
    }
    return outcomes
  }
}
