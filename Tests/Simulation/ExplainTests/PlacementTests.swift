import Basics
import Engine
import Explain
import KubeAPI
import Testing
import WorldSupport

struct PlacementTests {
  private func answer(labelling nodes: [String]) throws -> String {
    var world = try World.booted(masters: 1, workers: 2)
    for node in nodes {
      var request = APIRequest(.patch, .node, name: node)
      let patch = ["disk", "labels", "metadata"].reduce(JSONValue.string("ssd")) {
        .object(JSONObject([($1, $0)]))
      }
      request.body = .patch(Patch(.merge, patch))
      _ = try world.ask(request)
    }
    try world.apply(.fail(Fault(.host("worker-1"))))
    world.advance(to: world.now + .seconds(70))
    try world.create(
      yaml: "{apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {nodeSelector: {disk: ssd}, "
        + "containers: [{name: c, image: nginx}]}}")
    world.advance(to: world.now + .seconds(1))
    return try #require(world.whyNot(.running(ObjectKey(namespace: "default", name: "a"))).unmet)
      .words
  }

  @Test func aMasterIsNamedOnlyIfItHasTheLabel() throws {
    let remark = "master-1 has the control plane's taint"
    #expect(try answer(labelling: ["master-1", "worker-1"]).hasSuffix(remark))
    #expect(try !answer(labelling: ["worker-1"]).contains(remark))
  }
}
