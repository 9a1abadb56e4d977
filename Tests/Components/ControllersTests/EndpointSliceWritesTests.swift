import Basics
import KubeAPI
import Testing

@testable import Controllers

@Suite struct EndpointSliceWritesTests {
  private typealias Label = EndpointSliceController.Label

  /// A Service whose slices are up to date until a test changes something.
  struct Sync {
    var service: Service = Service(name: "web", namespace: "default")
    var ports: [Int32] = [80, 443]
    var pods: Range<Int> = 0..<0
    var slices: [EndpointSlice] = []

    init(sizes: [Int]) {
      service.metadata.uid = UID(high: 1, low: 1)
      var made: [EndpointSlice] = []
      for size in sizes {
        pods = pods.upperBound..<pods.upperBound + size
        made += writes.created
      }
      slices = made
      pods = 0..<pods.upperBound
    }

    var writes: EndpointSliceWrites {
      let group = EndpointGroup(ports: ports.map(Self.port), endpoints: pods.map(Self.endpoint))
      return EndpointSliceWrites(
        service, desired: pods.isEmpty ? [] : [group], existing: slices, trigger: nil)
    }

    /// The sizes of the created (+), updated (~) and deleted (-) slices.
    var summary: String {
      let writes = writes
      return [("+", writes.created), ("~", writes.updated), ("-", writes.deleted)]
        .flatMap { sign, slices in slices.map { "\(sign)\($0.endpoints.count)" } }
        .joined(separator: " ")
    }

    private static func port(_ number: Int32) -> EndpointPort {
      var port = EndpointPort()
      port.port = number
      return port
    }

    private static func endpoint(_ number: Int) -> Endpoint {
      var endpoint = Endpoint()
      endpoint.addresses = ["10.0.\(number / 250).\(number % 250)"]
      endpoint.targetRef = TargetReference()
      return endpoint
    }
  }

  private func summary(_ sizes: [Int], after change: (inout Sync) -> Void) -> String {
    var sync = Sync(sizes: sizes)
    change(&sync)
    return sync.summary
  }

  /// The last column is for a Service that is being deleted.
  private static let packings: [([Int], Range<Int>, String, String)] = [
    ([], 0..<0, "+0", ""), ([0], 0..<0, "", ""), ([0], 0..<3, "~3", "~3"),
    ([3], 0..<0, "~0", "~0"), ([3], 3..<5, "~2", "~2"), ([0, 0], 0..<0, "~0 -0", "~0 -0"),
    ([], 0..<230, "+100 +100 +30", ""), ([20, 20, 20], 0..<60, "", ""),
    ([60, 55], 0..<240, "+100 ~85", "~85"), ([70, 70], 0..<290, "+100 +50", ""),
    ([10, 80], 1..<95, "~14", "~14"), ([10, 80], 10..<89, "~79 -10", "~79 -10"),
  ]

  @Test(arguments: packings)
  func packsWithFewWrites(sizes: [Int], pods: Range<Int>, usual: String, whileDeleted: String) {
    var sync = Sync(sizes: sizes)
    sync.pods = pods
    #expect(sync.summary == usual)
    sync.service.metadata.deletionTimestamp = .powerOn
    #expect(sync.summary == whileDeleted)
  }

  @Test func newPortsRepackTheSlices() {
    #expect(summary([40, 40, 40]) { $0.ports = [81] } == "~20 ~100 -40")
    #expect(summary([40, 40, 40]) { $0.ports.reverse() } == "")
  }

  @Test func aSliceThatDoesNotSuitTheServiceIsReplaced() {
    #expect(summary([3]) { $0.service.metadata.uid.low = 2 } == "+3 -3")
    #expect(summary([3]) { $0.slices[0].metadata.ownerReferences = [] } == "+3 -3")
    #expect(summary([3]) { $0.slices[0].addressType = "FQDN" } == "+3 -3")
    #expect(summary([0]) { $0.slices[0].addressType = "IPv6" } == "+0 -0")
  }

  @Test func onlyTheServicesOwnLabelsCauseAWrite() {
    #expect(summary([3, 4]) { $0.service.metadata.labels["tier"] = "a" } == "~3 ~4")
    #expect(summary([0]) { $0.service.metadata.labels["tier"] = "a" } == "~0")
    #expect(summary([3, 4]) { $0.slices[1].metadata.labels["tier"] = "a" } == "~4")
    #expect(summary([3]) { $0.slices[0].metadata.labels[Label.headless] = "" } == "")
    for reserved in [Label.serviceName, Label.managedBy, Label.headless] {
      #expect(summary([3]) { $0.service.metadata.labels[reserved] = "other" } == "")
    }
  }

  @Test func anEndpointIsComparedWithoutItsPodsVersion() {
    #expect(summary([3]) { $0.slices[0].endpoints[0].targetRef?.resourceVersion = "7" } == "")
    #expect(summary([3]) { $0.slices[0].endpoints[0].zone = "a" } == "~3")
    #expect(summary([3]) { $0.slices[0].endpoints[0].nodeName = "a" } == "~3")
    #expect(summary([3]) { $0.slices[0].endpoints[0].serving = false } == "~3")
  }
}
