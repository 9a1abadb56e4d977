import Basics
import ContainerModel
import KubeAPI
import PersistentCollections

// Handles incoming connections to pods.
extension ContainerRuntime {
  public func pod(at ip: String) -> ObjectKey? {
    sandboxes.values.first { $0.isReady && !$0.config.hostNetwork && $0.ip == ip }?.config.pod
  }

  /// Nil if the connection is refused.
  public func acceptance(at ip: String, _ socket: Socket) -> Acceptance? {
    listener(at: ip, socket)?.acceptance
  }

  /// The same for host-network pods. A program whose ports are unknown counts only if it runs in
  /// `pod`.
  public func acceptance(onNodeAt socket: Socket, meaning pod: ObjectKey?) -> Acceptance? {
    listener(onNodeAt: socket, meaning: pod)?.acceptance
  }

  /// The front page of the pod with this address, or of the host-network pod that is meant.
  public func frontPage(
    at ip: String, _ socket: Socket, path: String, meaning pod: ObjectKey?, disks: VolumeStore,
    time: HostTime
  )
    -> FrontPage
  {
    let machine = machine(listeningAt: ip, socket, meaning: pod, disks: disks)
    return machine?.frontPage(at: socket, path: path, time: time) ?? .unremarkable
  }

  /// What the same pod passes on to other servers.
  public func proxiedLocations(
    at ip: String, _ socket: Socket, meaning pod: ObjectKey?, disks: VolumeStore, time: HostTime
  ) -> [ProxiedLocation] {
    let machine = machine(listeningAt: ip, socket, meaning: pod, disks: disks)
    return machine?.proxiedLocations(at: socket, time: time) ?? []
  }

  private func machine(
    listeningAt ip: String, _ socket: Socket, meaning pod: ObjectKey?, disks: VolumeStore
  ) -> PodMachine? {
    guard let (number, _) = listener(at: ip, socket) ?? listener(onNodeAt: socket, meaning: pod),
      containers[number]?.hasMachine == true
    else { return nil }
    var machine = machine(of: number)
    machine.load(from: disks)
    return machine
  }

  mutating func serve(_ inbound: InboundRequest, _ time: HostTime, _ effects: inout RuntimeEffects)
  {
    guard
      let (number, _) = listener(at: inbound.request.host, inbound.socket)
        ?? listener(onNodeAt: inbound.socket, meaning: inbound.pod)
    else { return }
    let page: Page? = drive(number, time, &effects) {
      $0.serve(inbound.request, at: inbound.socket, from: inbound.client, at: time)
    }
    if let page { effects.served(page) }
  }

  /// A running container of a pod that accepts a connection.
  private typealias Listener = (container: UInt64, acceptance: Acceptance)

  private func listener(at ip: String, _ socket: Socket) -> Listener? {
    sandboxes.values.first { $0.isReady && $0.ip == ip }.flatMap { listener(in: $0, socket) }
  }

  private func listener(onNodeAt socket: Socket, meaning pod: ObjectKey?) -> Listener? {
    for sandbox in sandboxes.values where sandbox.isReady && sandbox.config.hostNetwork {
      if let found = listener(in: sandbox, socket),
        found.acceptance == .observed || sandbox.config.pod == pod
      {
        return found
      }
    }
    return nil
  }

  private func listener(in sandbox: Sandbox, _ socket: Socket) -> Listener? {
    for number in sandbox.containers {
      guard let container = containers[number], container.state == .running else { continue }
      if container.hasMachine {
        if let acceptance = machine(of: number).acceptance(of: socket) {
          return (number, acceptance)
        }
      } else if container.plainSockets?.contains(where: socket.overlaps) != false {
        return (number, container.plainSockets == nil ? .assumed : .observed)
      }
    }
    return nil
  }
}
