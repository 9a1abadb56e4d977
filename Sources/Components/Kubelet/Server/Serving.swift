import Basics
import ContainerModel
import KubeAPI
import PersistentCollections

// Handles incoming connections to pods.
extension ContainerRuntime {
  public func pod(at ip: String) -> ObjectKey? {
    sandboxes.values.first { $0.isReady && !$0.config.hostNetwork && $0.ip == ip }?.config.pod
  }

  public func accepts(connectionsTo ip: String, port: Int32) -> Bool {
    listener(at: ip, port: port) != nil
  }

  /// Whether a host-network pod listens on this port. A program whose ports are unknown counts only
  /// if it runs in `pod`.
  public func accepts(connectionsToNodeAt port: Int32, meaning pod: ObjectKey?) -> Bool {
    listener(onNodeAt: port, meaning: pod) != nil
  }

  mutating func serve(_ inbound: InboundRequest, _ time: HostTime, _ effects: inout RuntimeEffects)
  {
    let port: Int32 = inbound.request.port ?? 0
    guard
      let number: UInt64 = listener(at: inbound.request.host, port: port)
        ?? listener(onNodeAt: port, meaning: inbound.pod)
    else { return }
    let page: Page? = drive(number, time, &effects) {
      $0.serve(inbound.request, from: inbound.client, at: time)
    }
    if let page { effects.served(page) }
  }

  private func listener(at ip: String, port: Int32) -> UInt64? {
    sandboxes.values.first { $0.isReady && $0.ip == ip }.flatMap {
      listener(in: $0, port: port, isCertain: false)
    }
  }

  private func listener(onNodeAt port: Int32, meaning pod: ObjectKey?) -> UInt64? {
    sandboxes.values.filter { $0.isReady && $0.config.hostNetwork }
      .compactMap { listener(in: $0, port: port, isCertain: $0.config.pod != pod) }.first
  }

  /// A running container of the pod, if the pod accepts the port.
  private func listener(in sandbox: Sandbox, port: Int32, isCertain: Bool) -> UInt64? {
    sandbox.containers.first { number in
      guard let container: Container = containers[number], container.state == .running else {
        return false
      }
      return container.hasMachine
        ? machine(of: number).accepts(port: port, isCertain: isCertain)
        : container.plainPorts?.contains(port) ?? !isCertain
    }
  }
}
