import Basics
import Engine
import Inspection
import KubeAPI
import TerminalCore
import TestSupport
import Testing

@testable import Application
@testable import Dashboard
@testable import Screens

/// The views' text is readable: untruncated if there is space, and in the right order.
struct LegibilityTests {
  @Test("the trace explains its shapes", arguments: [(80, 24), (120, 40)])
  func legend(size: (width: Int, height: Int)) {
    var desk = Desk(width: size.width, height: size.height)
    desk.press("8")
    #expect(desk.text.contains("• write  ◆ decision  ○ observation  ● lifecycle  ▲ input"))
  }

  @Test("a write is seen to be committed in etcd, and names its object first")
  func commit() {
    var desk = Desk(width: 100, height: 30)
    desk.press("8")
    let writes = desk.lines.filter { $0.contains("updated status of pod") }
    let row = /kubelet +├─+▶•─+▶• +(web|cache)-\S+ +updated status of pod/
    #expect(!writes.isEmpty && writes.allSatisfy { $0.contains(row) }, "\(desk.text)")
  }

  @Test("a narrow trace has a column for each actor, and shows the selected record in full")
  func narrowTrace() throws {
    var desk = Desk()
    desk.press("8")
    #expect(desk.text.contains(/controllers +cache +updated status of deployment/), "\(desk.text)")
    guard case .action(let id)? = desk.state.selectedRow else {
      Issue.record("no record is selected")
      return
    }
    let world = desk.state.timeline.world
    let words = ActionText(world.action(try #require(world.trace[id]))).text
    let shown = desk.lines.dropFirst(18).flatMap { $0.split(separator: " ") }
    #expect(shown.joined(separator: " ").contains(words), "\(desk.text)")
  }

  @Test("the details of deployments, replica sets and services begin with their figures")
  func facts() throws {
    var desk = Desk(width: 120, height: 40)
    func open(_ kind: ResourceKind, _ key: ObjectKey) {
      desk.loop.edit { $0.state.openDetails(of: .object(kind, key)) }
      desk.frame()
    }
    let web = ObjectKey(namespace: "default", name: "web")
    open(.deployment, web)
    #expect(desk.text.contains("6 desired, 6 updated, 6 total, 6 available, 0 unavailable"))
    #expect(desk.text.contains("MinimumReplicasAvailable"), "\(desk.text)")
    desk.press("esc")
    let sets = desk.state.timeline.world.userObjects(.replicaSet)
    open(.replicaSet, try #require(sets.first { $0.metadata.name.hasPrefix("web-") }).key)
    #expect(desk.text.contains("6 current, 6 desired, 6 ready"), "\(desk.text)")
    desk.press("esc")
    open(.service, web)
    #expect(desk.text.contains("6 of 6 ready") && desk.text.contains("app=web"), "\(desk.text)")
  }

  @Test("a container runtime is seen to work for its kubelet")
  func sandboxes() {
    var desk = Desk(width: 160, height: 40)
    desk.press("8")
    desk.loop.edit { $0.state.filter = "sandbox" }
    desk.frame()
    let rows = desk.lines.filter { $0.contains("sandbox of pod has") }
    #expect(rows.count == 10 && rows.allSatisfy { $0.contains(/●◀─+┤/) }, "\(desk.text)")
  }

  @Test("the overview has room for every node, and names who made each decision")
  func overview() {
    let desk = Desk(width: 120, height: 40)
    for node in desk.state.observation.nodes { #expect(!desk.line(with: node.name).isEmpty) }
    #expect(desk.text.contains(/endpointslice +adds 8 pods/))
    #expect(!desk.text.contains("kube-proxy"))
  }

  @Test(
    "what is wrong with a pod is read in full in the overview",
    .enabled(if: Repository.playsLongTests))
  func status() throws {
    var desk = Desk(width: 120, height: 40)
    desk.press("4 F i")
    desk.settle()
    desk.press("esc esc esc 1")
    desk.loop.edit { app in
      app.timeline.advance(to: app.state.timeline.now + .seconds(60))
      app.state.refresh()
    }
    desk.frame()
    let pod = try #require(desk.state.observation.pods.first { !$0.isReady })
    #expect([.errImagePull, .imagePullBackOff].contains(pod.summary.status))
    #expect(desk.text.contains(" \(pod.summary.status) "), "\(desk.text)")
  }

  @Test("addresses, owners and ages are not cut where there is room")
  func columns() throws {
    var desk = Desk(width: 200, height: 60)
    let web = try #require(desk.state.observation.pods.first { $0.key.name.hasPrefix("web-") })
    desk.press("4")
    #expect(desk.text.contains(web.owner), "\(desk.text)")
    desk.press("3")
    guard case .node(let node)? = desk.state.selectedRow else {
      Issue.record("no node is selected")
      return
    }
    for pod in desk.state.observation.pods.pods(on: node) {
      let line = desk.lines.first { $0.contains(pod.key.name) } ?? ""
      #expect(line.contains(" \(pod.age.humanDuration)"), "\(line)")
    }
    let service = desk.state.timeline.world.object(
      .service, ObjectKey(namespace: "default", name: "web"))?.service
    let address = try #require(service).spec.clusterIP
    for (width, height) in [(80, 24), (120, 40), (200, 60)] {
      (desk.width, desk.height) = (width, height)
      desk.press("7")
      #expect(desk.text.contains(" \(address) "), "\(desk.text)")
    }
  }

  @Test("a directory of thousands of keys says how many", .enabled(if: Repository.playsLongTests))
  func manyKeys() throws {
    var options = Desk.options
    options.spec = ClusterSpec(workers: 150)
    var desk = Desk(cold: options)
    while desk.state.isBooting { desk.frame() }
    desk.press("5 tab")
    let count = try #require(desk.state[EtcdScreen.self].rows).keys.first?.count ?? 0
    #expect(count > 1000 && desk.line(with: "/registry/").contains(" \(count) keys"))
  }

  @Test("a pod's events tell its story from the first to the last")
  func events() throws {
    let desk = Desk()
    let pod = try #require(desk.state.observation.pods.first)
    let story = ["Scheduled", "Pulling", "Pulled", "Created", "Started"]
    let lines = desk.state.details.eventLines(of: .pod(pod.uid))
    let told = lines.flatMap { $0.runs.map(\.text) }.filter { story.contains($0) }
    #expect(told == story, "\(told)")
  }
}
