import Basics
import Engine
import Foundation
import KubeAPI
import Manifests
import TestSupport

/// Helpers that drive a world as a user would, through API requests only.
extension World {
  private static let bootedWorlds: Memo<ClusterSpec, World> = Memo()

  /// A cluster with this seed that has booted and converged. Each is booted only once.
  package static func booted(
    masters: Int = 3, workers: Int = 2, seed: UInt64 = 42
  ) throws -> World {
    let spec = ClusterSpec(masters: masters, workers: workers, seed: seed)
    return try bootedWorlds.value(for: spec) { try boot(spec) }
  }

  /// Boots a cluster anew, and waits until it has converged.
  package static func boot(_ spec: ClusterSpec) throws -> World {
    var world = World(spec)
    world.powerOn()
    guard world.converge(deadline: world.now + .minutes(5)) else {
      throw WorldProblem("seed \(spec.seed): never booted: \(world.convergence().missing)")
    }
    return world
  }

  /// The answer to a request, waiting at most `span` for it.
  package mutating func ask(_ request: APIRequest, for span: Span = .seconds(70)) throws
    -> APIResponse
  {
    guard let id = try apply(.request(request)) else { throw WorldProblem("no request") }
    let deadline = now + span
    while !hasAnswer(id), step(through: deadline) {}
    guard let answer = takeAnswer(id) else { throw WorldProblem("no answer to \(request.path)") }
    return answer
  }

  package mutating func create(_ object: APIObject) throws {
    let kind = object.kind
    let given = object.metadata.namespace
    let namespace = kind.isNamespaced ? (given.isEmpty ? "default" : given) : ""
    var request = APIRequest(.create, kind, namespace: namespace)
    request.body = .object(object)
    switch try ask(request) {
    case .object, .warned(_, .object): break
    default: throw WorldProblem("\(request.path) was refused")
    }
  }

  package mutating func create(yaml: String) throws {
    for document in try ManifestReader.read(text: yaml, file: "inline.yaml") {
      try create(document.object)
    }
  }

  /// Sets a deployment's replicas without waiting for the response.
  package mutating func scale(_ name: String, to replicas: Int32) throws {
    var request = APIRequest(.patch, .deployment, namespace: "default", name: name)
    request.body = .patch(
      Patch(
        .merge,
        .object(
          JSONObject([
            ("spec", .object(JSONObject([("replicas", .integer(Int64(replicas)))])))
          ]))))
    guard case .object = try ask(request) else { throw WorldProblem("no scaling of \(name)") }
  }

  package static let webService: String = """
    apiVersion: v1
    kind: Service
    metadata: {name: web}
    spec: {selector: {app: web}, ports: [{port: 80}]}
    """

  /// A deployment's manifest.
  package static func web(replicas: Int, cpu: String = "100m") -> String {
    """
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web}
    spec:
      replicas: \(replicas)
      selector: {matchLabels: {app: web}}
      template:
        metadata: {labels: {app: web}}
        spec:
          containers:
            - {name: web, image: "nginx:1.27", resources: {requests: {cpu: \(cpu)}}}
    """
  }
}

package struct WorldProblem: Error, CustomStringConvertible {
  package let description: String
  package init(_ description: String) { self.description = description }
}
