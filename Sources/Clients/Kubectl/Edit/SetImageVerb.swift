import Basics
import KubeAPI

/// `kubectl set image deployment/web nginx=nginx:1.28`.
struct SetImageVerb: ContainerVerb {
  static let done = "image updated"
  static let refused = "failed to patch image update to pod template: "

  var targets: ContainerTargets
  var isListing: Bool { false }
  private var images: [(container: String, image: String)] = []
  /// The change-cause annotation to set; nil without `--record`.
  private let changeCause: String?

  init(_ arguments: KubectlArguments) throws(KubectlProblem) {
    guard arguments.words.first == "image" else {
      throw .unknown(arguments.words, below: "set")
    }
    let (resources, pairs) = try arguments.resourcesAndPairs(
      Array(arguments.words.dropFirst()), "image")
    targets = try ContainerTargets(resources, arguments)
    changeCause = arguments.isSet("record") ? arguments.recorded(as: "set") : nil
    for pair in pairs {
      guard let sign = pair.firstIndex(of: "=") else {
        throw KubectlProblem(message: "error: invalid image format: \(pair)")
      }
      // If a container is listed twice, the last image wins.
      let container = String(pair[..<sign])
      images.removeAll { $0.container == container }
      images.append((container, String(pair[pair.index(after: sign)...])))
    }
    guard !images.isEmpty else {
      throw KubectlProblem(message: "error: at least one image update is required")
    }
    guard images.count == 1 || !images.contains(where: { $0.container == "*" }) else {
      throw KubectlProblem(
        message: "error: all containers are already specified by *, but saw more than one "
          + "container_name=container_image pairs")
    }
  }

  func change(
    _ container: inout Container, of object: APIObject, _ io: inout KubectlIO
  ) -> String? {
    for (name, image) in images where name == "*" || name == container.name {
      container.image = image
    }
    return nil
  }

  /// Reports unknown container names, without blocking the other changes.
  func conclude(_ object: inout APIObject, _ io: inout KubectlIO) {
    let containers = (object.podSpec?.initContainers ?? []) + (object.podSpec?.containers ?? [])
    for (name, _) in images where name != "*" && !containers.contains(where: { $0.name == name }) {
      io.fail(atEnd: .words("error: unable to find container named \"\(name)\""))
    }
    guard let changeCause else { return }
    object = object.withMetadata { $0.annotations[RolloutRevisions.changeCause] = changeCause }
  }

  func reportNoMatchingContainer(in object: APIObject, _ io: inout KubectlIO) {}
}
