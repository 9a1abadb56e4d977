import KubeAPI

/// `kubectl set serviceaccount deployment/web shop`.
struct SetServiceAccountVerb: ContainerVerb {
  static let done: String = "serviceaccount updated"
  static let refused: String = "failed to patch ServiceAccountName "

  var targets: ContainerTargets
  var isListing: Bool { false }
  private let account: String

  init(_ arguments: KubectlArguments) throws(KubectlProblem) {
    var words = Array(arguments.words.dropFirst())
    guard let account = words.popLast() else {
      throw KubectlProblem(message: "error: serviceaccount is required")
    }
    self.account = account
    targets = try ContainerTargets(words, arguments)
  }

  func change(_ container: inout Container, of object: APIObject, _ io: inout KubectlIO) -> String?
  { nil }

  func conclude(_ object: inout APIObject, _ io: inout KubectlIO) {
    guard var spec = object.podSpec else { return }
    spec.serviceAccountName = account
    object = object.with(podSpec: spec)
  }

  func reportNoMatchingContainer(in object: APIObject, _ io: inout KubectlIO) {}
}
