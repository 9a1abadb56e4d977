import Basics
import Branching
import Engine
import Inspection
import KubeAPI
import TestSupport
import Testing
import WorldSupport

@testable import Screens

struct ObjectListTests {
  private static let shop = Result {
    var world = try World.booted(masters: 1, workers: 2)
    try world.create(yaml: World.web(replicas: 10) + "\n---\n" + World.webService)
    try world.create(yaml: World.web(replicas: 2).replacing("web", with: "cache"))
    world.advance(to: world.now + .seconds(10))
    return world
  }

  private func pods(
    _ settings: ListSettings = ListSettings(.pod), filter: String = "", in world: World,
    seen: Observation? = nil, after old: ObjectList<PodKind>? = nil
  ) -> ObjectList<PodKind> {
    ObjectList(
      PodKind((seen ?? world.observe()).pods), settings, filter: filter,
      in: ClusterView(Branching.Timeline(world)), after: old)
  }

  private func texts(_ list: ObjectList<PodKind>) -> [String] {
    (0..<list.count).map { row in
      switch list.entry(row) {
      case .heading(let heading): "\(heading.name) \(heading.tally.ready)/\(heading.tally.total)"
      case .item(let pod): "\(pod.key.text) \(pod.summary.status) \(pod.age)"
      case nil: "nothing"
      }
    }
  }

  @Test(arguments: [
    ("", 12), ("cache", 2), ("^CACHE|^etcd", 3), ("! web !kube-system", 2), ("-l app=cache", 2),
    ("-l app in (web,cache)", 12), ("-lapp=web", 10), ("-f cche-5b8x", 0), ("-f etdmastr", 1),
    ("web(", 0), ("-l =", 0),
  ])
  func aFilterKeeps(filter: String, count: Int) throws {
    #expect(pods(filter: filter, in: try Self.shop.get()).count == count)
  }

  @Test func aWorkloadAServiceANodeAndANamespaceLeadToTheirPods() throws {
    let world = try Self.shop.get()
    func count(under kind: ResourceKind, _ name: String) -> Int? {
      let key = ObjectKey(namespace: kind.isNamespaced ? "default" : "", name: name)
      return world.object(kind, key).flatMap(ListSettings.init(under:)).map {
        pods($0, in: world).count
      }
    }
    #expect(count(under: .deployment, "cache") == 2)
    #expect(count(under: .service, "web") == 10)
    #expect(count(under: .namespace, "default") == 12)
    #expect(count(under: .node, "worker-1") == world.observe().pods.pods(on: "worker-1").count)
    #expect(count(under: .service, "kubernetes") == nil)
  }

  @Test func aPrintedColumnIsSortedByItsNumber() throws {
    let cluster = ClusterView(Branching.Timeline(try Self.shop.get()))
    var settings = ListSettings(.deployment, namespace: "default")
    settings.sort = "READY"
    settings.isDescending = true
    let list = ObjectList(PrintedKind(.deployment, in: cluster), settings, filter: "", in: cluster)
    #expect((0..<list.count).map { list.item($0)?.key.name } == ["web", "cache"])
  }

  @Test func aListThatFollowsChangesEqualsAFreshOne() throws {
    var world = try Self.shop.get()
    var seen = world.observe()
    var arrangements: [(ListSettings, String)] = []
    for sort in PodKind(seen.pods).sorts.map(\.name) {
      for group in [nil] + PodKind(seen.pods).groups {
        var settings = ListSettings(.pod)
        settings.sort = sort
        settings.group = group
        settings.isDescending = sort == "AGE" || sort == "NAME"
        settings.folded = ["worker-2"]
        arrangements.append((settings, group == .owner ? "-l app=web" : ""))
      }
    }
    var lists = arrangements.map { pods($0, filter: $1, in: world, seen: seen) }
    for replicas: Int32 in [12, 3] {
      try world.scale("web", to: replicas)
      for _ in 0..<3 {
        world.advance(to: world.now + .milliseconds(700))
        world.update(&seen)
        let anew = world.observe()
        for (at, (settings, filter)) in arrangements.enumerated() {
          lists[at] = pods(settings, filter: filter, in: world, seen: seen, after: lists[at])
          let fresh = pods(settings, filter: filter, in: world, seen: anew)
          #expect(texts(lists[at]) == texts(fresh) && lists[at].tally == fresh.tally, "\(settings)")
          let rows = 0..<fresh.count
          #expect(rows.map { lists[at].id($0).flatMap(lists[at].row(of:)) } == Array(rows))
        }
      }
    }
    #expect(seen.pods.userCount == 5)
    #expect(seen.pods.readyCount == seen.pods.userPods.count { $0.isReady })
    for node in ["worker-1", "worker-2"] {
      #expect(
        seen.pods.pods(on: node).map(\.uid) == seen.pods.filter { $0.node == node }.map(\.uid))
      #expect(seen.pods.count(on: node) == seen.pods.userPods.count { $0.node == node })
    }
  }
}
