import Engine
import FileAccess
import Platform

#if Gateways
  import KubeGateway
  import EtcdGateway
  import GatewayCore
  import Ncurses
  import Session
#endif

/// The etcd and Kubernetes gateways, once their ports are open.
struct OpenGateways {
  var dispatcher: any ClientGateway
  /// Nil if the cluster has no masters.
  let kubeconfig: String?
}

#if Gateways
  extension GatewayOptions {
    /// Opens the gateways beside the dashboard, whose loop wakes for each request.
    func open(for spec: ClusterSpec) -> OpenGateways {
      check()
      let mailbox: Mailbox = Mailbox(wakeup: Wakeup { Terminal.wake() })
      let etcd: EtcdListeners = openEtcd(spec.etcdMachines.map(\.name), stopped: [], mailbox)
      return announce(etcd, openAPI(spec.masters.map(\.name), up: nil, mailbox), mailbox)
    }

    /// Opens the gateways of a running cluster.
    func open(for timeline: Timeline, _ mailbox: Mailbox) -> OpenGateways {
      let world: World = timeline.world
      let stopped: [String] = world.etcdHosts.filter { !world.runningEtcdHosts.contains($0) }
      let etcd: EtcdListeners = openEtcd(world.etcdHosts, stopped: stopped, mailbox)
      let masters: [String] = world.masterHosts.map { world.hosts[$0].name }
      return announce(etcd, openAPI(masters, up: timeline.apiEndpoints, mailbox), mailbox)
    }

    private func openEtcd(_ members: [String], stopped: [String], _ mailbox: Mailbox)
      -> EtcdListeners
    {
      // If only the Kubernetes API was requested, etcd may fall back to any free port.
      let mayMove: Bool = etcdListen == nil && (listen != nil || kubeconfig != nil)
      return Self.bind("--etcd-listen", at: address, mayMove: mayMove) {
        let gateway: EtcdListeners = EtcdListeners(at: $0, mailbox: mailbox)
        try gateway.openBlocking(members: members, stopped: stopped)
        return gateway
      }
    }

    private func openAPI(_ masters: [String], up: APIEndpoints?, _ mailbox: Mailbox)
      -> KubeListeners?
    {
      if masters.isEmpty { return nil }
      return Self.bind("--listen", at: apiAddress, mayMove: listen == nil) {
        let gateway: KubeListeners = try KubeListeners(
          at: $0, users: certifiedUsers, wakeup: mailbox.wakeup)
        try runBlocking { () async throws(ListenAddress.Problem) in
          try await gateway.open(masters: masters, up: up)
        }
        return gateway
      }
    }

    /// Opens a gateway, on free ports if necessary and allowed, or exits with one line.
    private static func bind<Opened>(
      _ flag: String, at address: ListenAddress, mayMove: Bool,
      _ open: (ListenAddress) throws -> Opened
    ) -> Opened {
      do { return try open(address) } catch {
        guard mayMove else { Failure.badInput("\(flag) \(error)") }
        var free: ListenAddress = address
        free.port = 0
        return bind(flag, at: free, mayMove: false, open)
      }
    }

    /// Writes the kubeconfig and prints the addresses.
    private func announce(_ etcd: EtcdListeners, _ api: KubeListeners?, _ mailbox: Mailbox)
      -> OpenGateways
    {
      var dispatchers: [any ClientGateway] = [EtcdDispatcher(etcd, mailbox: mailbox)]
      var text: String = etcd.endpoints.map { "\($0.member)  \($0.url)\n" }.joined()
      let addresses: String = etcd.endpoints.map(\.address).joined(separator: ",")
      text += "etcdctl --endpoints \(addresses) endpoint status -w table\n"
      var path: String?
      if let api {
        dispatchers.append(APIDispatcher(api))
        for (master, url) in api.endpoints {
          text += "Kubernetes API at \(url) (\(master ?? "load balancer"))\n"
        }
        do throws(FileProblem) { path = try api.writeKubeconfig(to: kubeconfigFile) } catch {
          guard kubeconfig == nil else { Failure.badInput("--kubeconfig \(error)") }
          Failure.warn("no kubeconfig was written; use --kubeconfig: \(error)")
        }
      }
      if let path { text += ExternalShell.exportLine(kubeconfig: path) + "\n" }
      // Unbuffered, because scripts read the addresses while the server runs.
      StandardStream.output.print(text)
      return OpenGateways(dispatcher: GatewayGroup(dispatchers), kubeconfig: path)
    }
  }
#endif
