import Basics
import ContainerModel
import KubeAPI
import KubeProxy
import Kubelet
import SimulationKernel

/// Finds the endpoints that accept a user's request, and then answer it with an error. It asks each
/// endpoint of one world only once.
package struct ErrorPages {
  private var known: [(ip: String, port: Int32, statuses: [Int?])] = []

  /// A proxy's upstream may be chosen by chance, so one failure says little.
  private static let proxiedAttempts: Int = 8

  private let followsEveryProxy: Bool
  private let path: String
  private let location: ProxiedLocation?

  /// - Parameters:
  ///   - followsEveryProxy: false asks a proxy's upstream only in a small cluster, which is cheap to
  ///     copy, and only until it gives one good answer.
  ///   - location: what to ask a proxy for, in place of the path.
  package init(
    followsEveryProxy: Bool = false, path: String = "/", location: ProxiedLocation? = nil
  ) {
    self.followsEveryProxy = followsEveryProxy
    self.path = path
    self.location = location
  }

  /// For a connection that the backend has accepted. Nil if any request succeeds.
  package mutating func failure(at backend: Backend, in world: World) -> ConnectionFailure? {
    status(at: backend, in: world).map(Self.failure)
  }

  /// What becomes of a few requests, of which each backend gets equally many. A proxy may fail only
  /// some of them.
  ///
  /// - Parameter obstacle: what keeps them from reaching the backend.
  package mutating func results(
    at backend: Backend, unless obstacle: ConnectionFailure?, in world: World
  ) -> [ConnectionFailure?] {
    guard followsEveryProxy else { return [obstacle ?? failure(at: backend, in: world)] }
    let results =
      obstacle != nil ? [obstacle] : statuses(at: backend, in: world).map { $0.map(Self.failure) }
    return (0..<Self.proxiedAttempts).map { results[$0 % results.count] }
  }

  /// Nil unless the backend answers every request with an error that its users would call an outage.
  package mutating func status(at backend: Backend, in world: World) -> Int? {
    let all = statuses(at: backend, in: world)
    return all.contains(nil) ? nil : all[all.count - 1]
  }

  /// Whether the backend's answer is another server's.
  package func isProxy(_ backend: Backend, in world: World) -> Bool {
    !backend.isUDP && frontPage(of: world.located(backend), in: world) == .proxied
  }

  private static func failure(for status: Int) -> ConnectionFailure {
    status == Page.forbidden ? .forbidden : .serverError
  }

  /// One for each request that was sent, and nil for a good answer. Never empty.
  private mutating func statuses(at backend: Backend, in world: World) -> [Int?] {
    guard !backend.isUDP else { return [nil] }
    if let entry = known.first(where: { $0.ip == backend.ip && $0.port == backend.port }) {
      return entry.statuses
    }
    let statuses = ask(world.located(backend), in: world)
    known.append((backend.ip, backend.port, statuses))
    return statuses
  }

  private func ask(_ backend: Backend, in world: World) -> [Int?] {
    switch location == nil ? frontPage(of: backend, in: world) : .proxied {
    case .unremarkable: return [nil]
    case .error(let status): return [status]
    case .proxied:
      guard followsEveryProxy || world.spec.isSmall, let node = world.host(named: backend.nodeName)
      else { return [nil] }
      return fetch(from: backend, by: node.ip, on: world)
    }
  }

  private func frontPage(of backend: Backend, in world: World) -> FrontPage {
    guard let node = world.host(named: backend.nodeName),
      let runtime = world.process(.containerRuntime, on: node.id)
    else { return .unremarkable }
    return world.runtimes[runtime.index].frontPage(
      at: backend.ip, Socket(port: backend.port, scope: .external, isUDP: false),
      path: path, meaning: backend.target, disks: world.volumeFiles,
      time: world.time(of: runtime.id))
  }

  /// Sends real requests on a copy.
  private func fetch(from backend: Backend, by client: String, on world: World) -> [Int?] {
    var copy = world
    var request =
      location?.request(to: backend.ip, port: backend.port)
      ?? FrontPage.request(to: backend.ip, port: backend.port, path: path)
    var statuses: [Int?] = []
    for attempt in 0..<Self.proxiedAttempts {
      request.attempt = UInt64(attempt)
      let page = copy.page(for: request, at: backend, from: client, cause: .none)
      statuses.append(page.isServerError ? page.status : nil)
      if !page.isServerError, !followsEveryProxy { break }
    }
    return statuses
  }
}

extension World {
  /// What the backend passes on to other servers, if it is a simulated proxy.
  package func proxiedLocations(at endpoint: Backend) -> [ProxiedLocation] {
    let backend = located(endpoint)
    guard !backend.isUDP, let node = host(named: backend.nodeName),
      let runtime = process(.containerRuntime, on: node.id)
    else { return [] }
    return runtimes[runtime.index].proxiedLocations(
      at: backend.ip, Socket(port: backend.port, scope: .external, isUDP: false),
      meaning: backend.target, disks: volumeFiles, time: time(of: runtime.id))
  }
}
