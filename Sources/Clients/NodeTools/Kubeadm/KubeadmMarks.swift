import Basics
import ContainerModel
import Engine
import KubeAPI

// The phase `mark-control-plane` of `kubeadm init` and `kubeadm join`.
extension Procedure.Run {
  private static let markingTimeout: Span = .minutes(2)
  private static let markingInterval: Span = .milliseconds(500)

  /// A master that has registered for the first time has its marks already, and needs no request.
  mutating func markControlPlane(_ options: Arguments, _ world: World) throws {
    let name = world.hosts[host].name
    print(
      "[mark-control-plane] Marking the node \(name) as control-plane by adding the taints [\(Taint.controlPlane):NoSchedule]"
    )
    try connect(options, world)
    wait(upTo: Self.markingTimeout, until: { $0.object(.node, ObjectKey(name: name)) != nil }) {
      run, _ in
      throw run.failure("nodes \"\(name)\" not found")
    }
    then { run, world in run.mark(name, until: world.now + Self.markingTimeout, world) }
  }

  /// Tries again after an error, since the kubelet and the controllers write to a new Node too.
  private mutating func mark(_ name: String, until deadline: Tick, _ world: World) {
    guard let node = world.object(.node, ObjectKey(name: name))?.node,
      let marked = ControlPlaneMarks().added(to: node)
    else { return }
    var request = Self.request(.update, .node, name)
    request.body = .object(marked.boxed)
    attempt(request) { run, world, result in
      guard let error = result.error else { return }
      guard world.now < deadline else {
        throw run.failure("failed to mark the node: \(error.message)")
      }
      run.sleep(Self.markingInterval)
      run.then { run, world in run.mark(name, until: deadline, world) }
    }
  }
}
