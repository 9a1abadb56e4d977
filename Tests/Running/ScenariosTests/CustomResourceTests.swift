import Basics
import Branching
import Engine
import KubeAPI
import Manifests
import Scenarios
import TestSupport
import Testing

struct CustomResourceTests {
  private static let definition = """
    {apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, \
    metadata: {name: widgets.example.com}, spec: {group: example.com, scope: Namespaced, \
    names: {kind: Widget, plural: widgets}, versions: [{name: v1, served: true, storage: true, \
    schema: {openAPIV3Schema: {type: object, properties: {size: {type: number, default: 1.5}}}}}]}}
    """
  private static let widget = "{apiVersion: example.com/v1, kind: Widget, metadata: {name: a}}"

  @Test(.enabled(if: Repository.playsLongTests), arguments: 1...3)
  func survivesTheLossOfAnyMasterAndReplays(master: Int) throws {
    let runner = try ReplayTests.play(
      """
      apiVersion: orrery/v1
      kind: Scenario
      cluster: {masters: 3, workers: 0, seed: 1}
      timeline:
      - apply: [\(Self.definition), \(Self.widget)]
      - fail: node/master-\(master)
      - wait: 60s
      - kubectl: label widget a team=x
      - expect: {field: {kind: widget, name: a, path: metadata.labels.team, equals: x}}
      - kubectl: delete widget a --cascade=foreground
      - apply: \(Self.widget)
      - kubectl: delete crd widgets.example.com
      """)
    #expect(runner.failed.map(\.found) == [])
    #expect(runner.world.monitor.violations.isEmpty && runner.world.registry.customKinds.isEmpty)
    try expectReplay(runner.recordingText, endsIn: runner.world)
  }

  @Test func aRewindTakesTheDefinitionAway() throws {
    var world = World(ClusterSpec(masters: 1, workers: 0, seed: 1))
    world.powerOn()
    world.converge(deadline: world.now + .minutes(5))
    var timeline = Timeline(world)
    timeline.advance(to: world.now + .seconds(1))
    let objects = try ManifestReader.read(
      text: "---\n\(Self.definition)\n---\n\(Self.widget)", file: "a.yaml"
    ).map(\.object)
    func create(_ object: APIObject) throws -> Int {
      var request = APIRequest(
        .create, object.kind, namespace: object.kind.isNamespaced ? "default" : "")
      request.body = .object(object)
      let id = try #require(try timeline.apply(.request(request)))
      timeline.advance(to: timeline.now + .seconds(1))
      let answer = timeline.takeAnswer(id)
      guard case .status(let status) = try #require(answer) else { return 201 }
      return status.code
    }
    #expect(try objects.map(create) == [201, 201])
    #expect(timeline.world.objects(objects[1].kind).map { $0.json()["size"] } == [.number("1.5")])

    timeline.rewind(to: world.now)
    #expect(timeline.world.registry.customKinds.isEmpty)
    #expect(try create(objects[1]) == 404)
  }

  @Test func defaultsThatMultiplyAreRefused() throws {
    var schema = "{type: string, default: \(String(repeating: "x", count: 50_000))}"
    for _ in 0..<8 {
      schema =
        "{type: array, default: [{}, {}, {}, {}, {}, {}], items: {type: object, properties: {a: \(schema)}}}"
    }
    let definition = Self.definition.replacing("{type: number, default: 1.5}", with: schema)
    let runner = try ReplayTests.play(
      """
      apiVersion: orrery/v1
      kind: Scenario
      cluster: {masters: 1, workers: 0, seed: 1}
      timeline:
      - apply: [\(definition), \(Self.widget)]
      """)
    #expect(runner.failed.count == 1)
    #expect(runner.world.registry.customKinds.map { runner.world.objects($0).count } == [0])
  }

  @Test func anObjectWithoutItsDefinitionIsBadInput() {
    let problem = #expect(throws: ManifestProblem.self) {
      try ManifestReader.read(text: "---\n" + Self.widget, file: "a.yaml")
    }
    #expect(problem?.kind == .unknownKind)
  }
}
