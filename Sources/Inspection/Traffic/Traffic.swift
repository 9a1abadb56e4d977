import Basics
import Engine
import KubeAPI
import KubeProxy
import Kubelet
import SimulationKernel

/// What became of client requests to a service, tried at one instant.
public struct TrafficSample: Sendable, Hashable {
  public typealias Failure = ConnectionFailure

  public var succeeded = 0
  /// By `Failure.rawValue`.
  public var failures = [Int](repeating: 0, count: Failure.allCases.count)
  public var failed: Int { failures.reduce(0, +) }
  public var total: Int { succeeded + failed }
  /// The most frequent failure.
  public var mainFailure: Failure? {
    Failure.allCases.filter { failures[Int($0.rawValue)] > 0 }
      .max { failures[Int($0.rawValue)] < failures[Int($1.rawValue)] }
  }

  mutating func add(_ failure: Failure?) {
    if let failure { failures[Int(failure.rawValue)] += 1 } else { succeeded += 1 }
  }
}

extension World {
  /// Tries `count` requests of clients on the nodes to each service, through their nodes' rules as
  /// they are now, to the pods as they are now.
  ///
  /// Nothing of it is part of the world: it changes nothing and costs nothing while nobody asks. The
  /// clients and the backends drawn follow from the seed and the virtual second.
  public func traffic(to services: [ObjectKey], requests count: Int) -> [TrafficSample] {
    let clients = processes.proxies.filter { hosts[processes[$0].host].isPowered }
    return services.map { traffic(to: $0, from: clients, requests: count) }
  }

  private func traffic(
    to service: ObjectKey, from clients: [ProcessID], requests count: Int
  ) -> TrafficSample {
    var sample = TrafficSample()
    guard !clients.isEmpty, let spec = object(.service, service)?.service?.spec,
      let port = spec.ports.first, !spec.clusterIP.isEmpty, spec.clusterIP != "None"
    else { return sample }
    let frontend = Frontend(
      ip: spec.clusterIP, port: port.port,
      protocolName: port.protocolName.isEmpty ? "TCP" : port.protocolName)
    var draw = PRNG(
      seed: spec.seedOf(service) ^ self.spec.seed, stream: now.microseconds / 1_000_000)
    // In a small cluster, most requests take a route that was tried already.
    var tried: [(client: HostID, backend: Int, failure: ConnectionFailure?)] = []
    for _ in 0..<count {
      let client = processes[clients[draw.index(below: clients.count)]]
      guard let backends = proxies[client.index].rules.backends(of: frontend) else {
        sample.add(.noRules)
        continue
      }
      guard !backends.isEmpty else {
        sample.add(.noEndpoint)
        continue
      }
      let backend: Int = draw.index(below: backends.count)
      let route: Int =
        tried.firstIndex { $0.client == client.host && $0.backend == backend } ?? tried.count
      if route == tried.count {
        tried.append((client.host, backend, outcome(from: client.host, to: backends[backend])))
      }
      sample.add(tried[route].failure)
    }
    return sample
  }
}

extension ServiceSpec {
  /// A number for each service, the same everywhere.
  fileprivate func seedOf(_ service: ObjectKey) -> UInt64 {
    var digest = Digest()
    digest.combine(service.namespace)
    digest.combine(service.name)
    return digest.value
  }
}
