import Engine
import KubeAPI
import Kubectl
import Manifests
import Scenarios
import Testing

/// Manifests that come with a scenario are applied as `kubectl apply -f` would apply the file.
struct ManifestApplyTests {
  @Test func whatWasAppliedIsKeptAsItWasWritten() throws {
    var world = try World.withShop(try DataFile.manifests("k8s/shop.yaml"), seed: 3)
    func lastApplied(_ kind: ResourceKind, _ key: ObjectKey) -> String? {
      world.object(kind, key)?.metadata.annotations[ClientSideApply.annotation]
    }
    #expect(
      lastApplied(.namespace, ObjectKey(name: "backend"))
        == #"{"apiVersion":"v1","kind":"Namespace","metadata":{"annotations":{},"name":"backend"}}"#
        + "\n")
    let service = try #require(
      lastApplied(.service, ObjectKey(namespace: "backend", name: "cart")))
    #expect(!service.contains("status") && !service.contains("targetPort"))
    let again = world.kubectl("apply -f \(DataFile.path("k8s/shop.yaml"))")
    let lines = again.text.split(separator: "\n")
    #expect(again.exitCode == 0 && lines.count == 8)
    // The server does not store `stringData`, so kubectl sees a difference and sends it every time.
    #expect(
      lines.filter { !$0.hasSuffix(" unchanged") } == ["secret/cart-key configured"],
      "\(again.text)")
  }

  /// A scenario's manifests are applied only once, so they may use `generateName`.
  @Test func anObjectWithoutANameIsCreated() throws {
    let text = "{apiVersion: v1, kind: ConfigMap, metadata: {generateName: note-}}"
    let world = try World.withShop(try ManifestReader.read(text: text, file: "n.yaml"), seed: 3)
    let notes = world.objects(.configMap).filter { $0.metadata.name.hasPrefix("note-") }
    #expect(notes.count == 1 && notes[0].metadata.annotations.isEmpty)
  }

  @Test func anObjectTooLargeForTheLastAppliedAnnotationIsAppliedWithoutIt() throws {
    func step(_ letter: String) -> String {
      "- apply: {apiVersion: v1, kind: ConfigMap, metadata: {name: a}, "
        + "data: {a: \(String(repeating: letter, count: 300_000))}}\n"
    }
    let world = try expectPasses(step("x") + step("z")).world
    let object = try #require(world.object(.configMap, ObjectKey(namespace: "default", name: "a")))
    #expect(object.json()["data"]?.string("a") == String(repeating: "z", count: 300_000))
    #expect(object.metadata.annotations.isEmpty)
  }
}
