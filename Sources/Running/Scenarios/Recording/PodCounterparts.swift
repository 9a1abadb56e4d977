import Basics
import Branching
import Engine
import KubeAPI

/// Finds the pods that stand for those which the user has named, on a cluster that has generated other
/// names.
struct PodCounterparts: Sendable {
  /// The node of each pod with a generated name, and what that name begins with.
  private var originals: [ObjectKey: (prefix: String, node: String)] = [:]
  private var chosen: [ObjectKey: String] = [:]

  /// Each costs a rewind.
  private static let mostPods: Int = 32

  init() {}

  init(namedIn timeline: Timeline) {
    for (index, given) in timeline.inputs[..<timeline.seen].enumerated() {
      guard let key = given.input.namedPod, originals[key] == nil, originals.count < Self.mostPods,
        given.command.map({ $0.words.contains { $0.hasSuffix(key.name) } }) ?? true
      else { continue }
      var past = timeline
      past.rewind(toBeforeInput: index)
      guard let pod = past.world.object(.pod, key)?.pod, !pod.metadata.generateName.isEmpty else {
        continue
      }
      originals[key] = (pod.metadata.generateName, pod.spec.nodeName)
    }
  }

  /// A pod of the same owner, on the same node if there is one.
  private mutating func counterpart(of key: ObjectKey, in world: World) -> String? {
    guard let original = originals[key], world.object(.pod, key) == nil else { return nil }
    if let known = chosen[key] { return known }
    let taken = Set(chosen.values)
    let siblings = world.objects(.pod, in: key.namespace, prefix: original.prefix).filter {
      $0.metadata.deletionTimestamp == nil && !taken.contains($0.key.name)
    }
    let found = siblings.first { $0.pod?.spec.nodeName == original.node } ?? siblings.first
    chosen[key] = found?.key.name
    return chosen[key]
  }

  mutating func rename(_ command: RecordedCommand, in world: World) -> RecordedCommand {
    var words = command.words
    for key in originals.keys.sorted() {
      for index in words.indices where words[index].hasSuffix(key.name) {
        guard let name = counterpart(of: key, in: world) else { continue }
        words[index] = words[index].dropLast(key.name.count) + name
      }
    }
    return words == command.words ? command : RecordedCommand(words, namespace: command.namespace)
  }

  mutating func rename(_ input: Input, in world: World) -> Input {
    guard let key = input.namedPod, let name = counterpart(of: key, in: world) else { return input }
    switch input {
    case .request(var request):
      request.name = name
      return .request(request)
    case .fail(let fault): return .fail(Fault(fault.target.with(podNamed: name), fault.effect))
    case .heal(let target): return .heal(target.with(podNamed: name))
    default: return input
    }
  }
}

extension Input {
  fileprivate var namedPod: ObjectKey? {
    switch self {
    case .request(let request):
      request.kind == .pod && !request.name.isEmpty && isChange ? request.key : nil
    case .fail(let fault): fault.target.podKey
    case .heal(let target): target.podKey
    default: nil
    }
  }
}

extension Fault.Target {
  fileprivate var podKey: ObjectKey? { if case .container(let pod, _) = self { pod } else { nil } }

  fileprivate func with(podNamed name: String) -> Fault.Target {
    guard case .container(let pod, let container) = self else { return self }
    return .container(pod: ObjectKey(namespace: pod.namespace, name: name), name: container)
  }
}
