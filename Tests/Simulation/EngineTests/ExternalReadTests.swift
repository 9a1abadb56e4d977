import Basics
import Branching
import Engine
import Inspection
import KubeAPI
import TestSupport
import Testing
import WorldSupport

/// A real client's read is served from a copy of the world without running Raft. It must succeed
/// exactly when the built-in kubectl's read does, which takes every hop as a message.
@Suite struct ExternalReadTests {
  /// The links to cut. Master 0 is the etcd leader, and `>` cuts one direction.
  static let partitions: [[String]] = [
    [], ["0-1"], ["1-2"], ["0-1", "0-2"], ["0-1", "1-2"], ["0-1", "0-2", "1-2"],
    ["0>1"], ["1>0"], ["0>1", "0>2"], ["1>0", "2>0"], ["0>1", "2>0"], ["0>1", "1>2", "2>0"],
  ]

  @Test(.enabled(if: Repository.playsLongTests)) func readsAgreeUnderPartialPartitions() throws {
    let booted = try World.booted(workers: 1)
    let leader = try #require(booted.leaders(of: "etcd").first)
    let masters = [leader] + booted.etcdMemberNames.filter { $0 != leader }
    var outcomes: Set<Bool> = []
    for cuts in Self.partitions {
      var world = booted
      for cut in cuts {
        let ends = cut.compactMap(\.wholeNumberValue).map { masters[$0] }
        let link = Fault.Target.link(from: ends[0], to: ends[1], isOneWay: cut.contains(">"))
        try world.apply(.fail(Fault(link.canonical)))
      }
      world.advance(to: world.now + .seconds(10))
      for master in masters {
        let origin = RequestOrigin(client: "kubectl", master: master, isBalanced: false)
        for verb in [APIRequest.Verb.get, .list] {
          var request = APIRequest(verb, .namespace, name: verb == .get ? "default" : "")
          var isServed = false
          if case .response(let response, _) = Timeline(world).read(request, from: origin) {
            isServed = succeeded(response)
          }
          // The origin sends the simulated request to the same API server.
          request.options.origin = origin
          var simulated = world
          let response = try? simulated.ask(request, for: .seconds(4))
          #expect(isServed == succeeded(response), "\(verb) through \(master) after \(cuts)")
          outcomes.insert(isServed)
        }
      }
    }
    #expect(outcomes == [true, false])
  }

  private func succeeded(_ response: APIResponse?) -> Bool {
    if case .status? = response { false } else { response != nil }
  }
}
