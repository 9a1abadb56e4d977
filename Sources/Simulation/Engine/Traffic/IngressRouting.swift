import Basics
import KubeAPI
import KubeProxy

// The cloud's HTTP proxy sends requests straight to a Service's endpoints, bypassing kube-proxy.
extension World {
  package var ingresses: [Ingress] {
    activatedKinds.contains(.ingress) ? objects(.ingress).map(Ingress.init) : []
  }

  package var ingressProxy: TrafficSource { TrafficSource(host: processes[processes.cloud].host) }

  /// An Ingress controller watches EndpointSlices, so it lags behind them as a kube-proxy does.
  ///
  /// Unlike kube-proxy, it reaches the API servers through the Service `kubernetes`. So this is nil
  /// while their load balancer is down, and the proxy then has the endpoints that are stored.
  package var ingressProxyRules: RuleTable? {
    guard processes[processes.balancer].isRunning else { return nil }
    return processes.proxies.first {
      processes[$0].isRunning && isOpen(processes[$0].host, processes[processes.balancer].host)
    }.flatMap { proxyRules(on: processes[$0].host) }
  }

  /// The endpoints that the proxy chooses from; never empty.
  ///
  /// - Parameter rules: if given, the proxy knows the endpoints only as well as these rules do.
  package func backends(of route: IngressRoute, as rules: RuleTable? = nil) -> Result<
    [Backend], ConnectionFailure
  > {
    guard object(.ingress, route.ingress).map(Ingress.init)?.addresses.isEmpty == false else {
      return .failure(.noAddress)
    }
    return endpoints(of: route, as: rules)
  }

  package func endpoints(of route: IngressRoute, as rules: RuleTable?) -> Result<
    [Backend], ConnectionFailure
  > {
    guard let service: Service = route.service.flatMap({ object(.service, $0)?.service }),
      let port: ServicePort = route.port(of: service)
    else { return .failure(.noBackend) }
    let endpoints =
      rules?.services[service.key].map {
        EndpointChoice($0.slices, portName: port.name).backends(onlyOn: nil)
      }
      ?? backends(of: service.key, portName: port.name)
    return endpoints.isEmpty ? .failure(.noEndpoint) : .success(endpoints)
  }

  /// Sends one request to the proxy at `Ingress.proxyAddress`.
  public func requestThroughIngress(_ url: String) -> Result<Backend, ConnectionFailure> {
    guard let route: IngressRoute = ingresses.route(for: url) else { return .failure(.noRoute) }
    return connectProxy(to: backends(of: route, as: ingressProxyRules))
  }

  func connectProxy(to choices: Result<[Backend], ConnectionFailure>) -> Result<
    Backend, ConnectionFailure
  > {
    var draw: PRNG = PRNG(seed: spec.seed, stream: now.microseconds)
    return choices.flatMap { endpoints in
      let backend: Backend = endpoints[draw.index(below: endpoints.count)]
      return connect(from: ingressProxy, to: Frontend(ip: backend.ip, port: backend.port))
    }
  }
}
