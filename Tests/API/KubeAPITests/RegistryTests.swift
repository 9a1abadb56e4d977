import Basics
import Foundation
import KubeAPI
import KubeRegistry
import TestSupport
import Testing

struct RegistryTests {
  @Test func constantsNameTheirEntries() {
    let kinds: [ResourceKind] = [
      .namespace, .node, .pod, .service, .endpointSlice, .configMap, .secret, .serviceAccount,
      .event, .lease, .deployment, .replicaSet, .customResourceDefinition, .ipAddress,
    ]
    #expect(
      kinds.map(\.kind) == [
        "Namespace", "Node", "Pod", "Service", "EndpointSlice", "ConfigMap", "Secret",
        "ServiceAccount", "Event", "Lease", "Deployment", "ReplicaSet", "CustomResourceDefinition",
        "IPAddress",
      ])
  }

  @Test func handlesAndBodiesStaySmall() {
    #expect(MemoryLayout<ResourceKind>.stride == 8)
    #expect(MemoryLayout<ObjectReference?>.stride == 40)
    #expect(MemoryLayout<APIObject.Body>.stride == 32)
  }

  @Test func noStoragePrefixContainsAnother() {
    let prefixes = ResourceRegistry().storedKinds.map(\.registryPrefix)
    for prefix in prefixes { #expect(prefixes.count { $0.hasPrefix(prefix) } == 1, "\(prefix)") }
  }

  @Test func everyFieldHasATypeAndItsOwnProtobufNumber() {
    let names = Set(Schema.essentialTypes.sortedKeys + Schema.otherTypes.sortedKeys)
    for name in names {
      let fields = Schema.named(name).fields
      // An embedded kind's `apiVersion` and `kind` exist only in JSON.
      let numbered = fields.count - (name == "PersistentVolumeClaim" ? 2 : 0)
      #expect(Set(fields.map(\.protobufPath)).subtracting([[]]).count == numbered, "\(name)")
      #expect(names.isSuperset(of: fields.compactMap(\.shape.leafType)), "\(name)")
    }
    #expect(Schema.named("Volume").field("emptyDir")?.protobufPath == [2, 2])
  }

  @Test func listTypesComeFromTheSchema() {
    #expect(ResourceKind.service.root["spec"]["ports"].listType == .map(["port", "protocol"]))
    #expect(ResourceKind.endpointSlice.root["ports"].listType == .atomic)
    #expect(ResourceKind.pod.root["metadata"]["finalizers"].listType == .set)
  }

  @Test func agreesWithTheRealServer() throws {
    let path = Repository.path("Tests/Comparisons/api/api-facts.json")
    let facts = try JSONParser.parse(String(contentsOfFile: path, encoding: .utf8))
    for resource in facts.items("resources") where !resource.string("name").contains("/") {
      let name = resource.string("kind")
      #expect(
        ResourceKind(apiVersion: resource.string("groupVersion"), kind: name) != nil, "\(name)")
    }
    for kind in ResourceRegistry().versions {
      let real = try #require(
        facts.items("resources").first {
          $0.string("name") == kind.plural && $0.string("groupVersion") == kind.apiVersion
        })
      #expect(kind.kind == real.string("kind") && kind.singular == real.string("singularName"))
      #expect(
        kind.isNamespaced == real.isTrue("namespaced")
          && kind.shortNames == real.strings("shortNames"))
      #expect(kind.definition.verbs == real.strings("verbs").sorted(), "\(kind)")
      guard let table = facts["tables"]?[kind.plural] else { continue }
      let columns = PrintedTable.columns(of: kind)
      #expect(columns.map(\.name) == table.items("columns").map { $0.string("name") })
      #expect(columns.map(\.isWide) == table.items("columns").map { $0["priority"] == .integer(1) })
    }
  }
}
