import Basics
import Engine
import KubeAPI
import TerminalCore
import TestSupport
import Testing

@testable import Application
@testable import Dashboard
@testable import Screens

/// "Why" questions, typed as text or asked with `w` on the selection.
@Suite struct WhyStoryTests {
  @Test(
    "w names the harm that was just done, and what it does", .enabled(if: Repository.playsLongTests)
  )
  func fault() throws {
    var desk = Desk(width: 120, height: 40)
    let leader = try #require(desk.state.observation.members.first { $0.role == .leader }).name
    desk.command("fail disk/\(leader) slow 500ms")
    let text = desk.state.whyLines(about: .member(leader))
      .map { $0.runs.map(\.text).joined() }.joined(separator: "\n")
    #expect(text.contains("FAULT the disk of \(leader): fsync takes 500ms more"))
    #expect(text.contains("so every etcd write waits for its disk, 500ms or more"))
    #expect(text.contains("why is etcd@\(leader) up?"))
    desk.command("heal disk/\(leader)")
    let healed = desk.state.whyLines(about: .member(leader))
    #expect(!healed.contains { line in line.runs.contains { $0.text.contains("FAULT") } })
  }

  @Test(
    "`:why` asks any question by words, each is answered in a sheet",
    .enabled(if: Repository.playsLongTests))
  func words() {
    var desk = Desk(width: 120, height: 40)
    for (line, question) in [
      ("nothing", "why does nothing happen?"), ("writes", "why are writes not committed?"),
      ("request", "no request is waiting for an answer"),
      ("lb", "why does the load balancer send to kube-apiserver on master-1?"),
      ("etcd/master-1", "why is etcd@master-1 up?"),
      ("process/worker-1/kubelet", "why is kubelet@worker-1 up?"),
      ("leader etcd", "why is this etcd the leader?"),
      ("drain worker-2", "why is node worker-2 not drained?"),
      ("rollout web", "why is the rollout of deployment default/web not done?"),
      ("endpoints web", "The service has 6 ready endpoints."),
      ("controller deployment-controller", "why does deployment-controller do nothing?"),
      ("restore", "No snapshot has been restored."),
      ("event node/worker-2", "why is there no Event about node/worker-2?"),
      ("deploy/web", "why is deployment/default/web"), ("tuesday", "Questions you can ask"),
      ("node/worker-2 spec.podCIDR", "spec.podCIDR of worker-2 is set to 10.244."),
      ("node/worker-2", "why is worker-2 Ready?"),
      ("gone ns/backend", "why is namespace backend not gone?"),
      ("rollout deployment/web", "why is the rollout of deployment default/web not done?"),
    ] {
      desk.press(":")
      desk.type("why " + line)
      desk.press("enter w")
      #expect(desk.text.contains(question), "\(line)")
      #expect(!desk.text.contains("send nothing"), "every server is in turn")
      desk.press("esc")
    }
    desk.press(":")
    desk.type("why pod/nobody")
    desk.press("enter")
    #expect(desk.text.contains("no pod \"nobody\""))
    let words = WhyCommand(context: desk.state.layerContext).candidates(after: ["why"])
    #expect(words.contains("event") && words.contains("node/worker-2"), "\(words)")
  }

  @Test(
    "a namespace that stays is explained by what is left in it",
    .enabled(if: Repository.playsLongTests))
  func stuckNamespace() {
    var desk = Desk(width: 120, height: 40)
    var settings = ConfigMap(name: "settings", namespace: "backend")
    settings.metadata.finalizers = ["example.com/hold"]
    desk.loop.edit { app in
      for object in [Namespace(name: "backend").boxed, settings.boxed] {
        var create = APIRequest(.create, object.kind, namespace: object.key.namespace)
        create.body = .object(object)
        app.run([.apply(.request(create), notice: "")])
        app.timeline.advance(to: app.state.timeline.now + .seconds(2))
      }
      app.run([.apply(.request(APIRequest(.delete, .namespace, name: "backend")), notice: "")])
      app.timeline.advance(to: app.state.timeline.now + .seconds(30))
      app.state.refresh()
    }
    for line in ["why ns/backend", "why gone ns/backend"] {
      desk.command(line)
      desk.press("w")
      #expect(desk.text.contains("The namespace still contains 1 configmap"), "\(line)")
      #expect(desk.text.contains("configmap/backend/settings has finalizer example.com/hold"))
      #expect(!desk.text.contains("Remove finalizer"), "nobody has tried that")
      desk.press("esc")
    }
  }

  /// The text of a sheet.
  private func text(_ lines: [SheetLine]) -> String {
    lines.map { $0.runs.map(\.text).joined() }.joined(separator: "\n")
  }

  @Test(
    "the load balancer, the cloud and controllers have details of their own",
    .enabled(if: Repository.playsLongTests))
  func externalHosts() throws {
    var desk = Desk(width: 120, height: 40)
    let balancer = text(desk.state.details.lines(of: .host("lb-1")))
    #expect(balancer.contains("In rotation   3 of 3"))
    #expect(balancer.contains("master-2    UP    passed"))
    let cloud = text(desk.state.details.lines(of: .host("cloud")))
    #expect(cloud.contains("Instances (8)") && cloud.contains("running"))
    #expect(cloud.contains("Load balancers (0)"))
    #expect(cloud.contains("to worker-5"))
    let controller = text(
      desk.state.details.lines(
        of: .controller(process: "kube-controller-manager", name: "replicaset-controller")))
    #expect(controller.contains("Last decision") && controller.contains("creates pod"))
    #expect(controller.contains("replicasets"))

    // An API server is stopped: it is skipped, and w on the balancer asks why.
    desk.loop.edit { app in
      app.run([
        .apply(.fail(Fault(.process(host: "master-1", name: "kube-apiserver"))), notice: "")
      ])
      app.timeline.advance(to: app.state.timeline.now + .seconds(12))
      app.state.refresh()
    }
    desk.frame()
    #expect(text(desk.state.details.lines(of: .host("lb-1"))).contains("master-1    DOWN  fails"))
    let why = text(desk.state.whyLines(about: .host("lb-1")))
    #expect(why.contains("why does the load balancer skip kube-apiserver on master-1?"))
    #expect(why.contains("FAULT kube-apiserver on master-1 is stopped"))
    #expect(why.contains("Did that cause it?"))
    #expect(
      text(desk.state.whyLines(about: .control(.apiServer, host: "master-1"))).contains(
        "kube-apiserver on master-1 is stopped, so its health checks fail."))
  }

  @Test(
    "an API server without its etcd is marked on the map, and w names the member",
    .enabled(if: Repository.playsLongTests))
  func unreadyServer() {
    var desk = Desk(width: 120, height: 40)
    desk.loop.edit { app in
      app.run([.apply(.fail(Fault(.process(host: "master-2", name: "etcd"))), notice: "")])
      app.timeline.advance(to: app.state.timeline.now + .seconds(5))
      app.state.refresh()
    }
    desk.press("2")
    #expect(desk.text.contains("API server not ready"), "\(desk.text)")
    let why = text(desk.state.whyLines(about: .control(.apiServer, host: "master-2")))
    #expect(why.contains("why is kube-apiserver on master-2 not ready?"))
    #expect(why.contains("The API server cannot reach etcd@master-2, the only member it uses."))
    #expect(why.contains("FAULT etcd on master-2 is stopped"))
    let other = text(desk.state.whyLines(about: .control(.apiServer, host: "master-1")))
    #expect(!other.contains("not ready?"))
  }

  @Test(
    "a pod of a dead machine counts as ready because nobody has noticed yet",
    .enabled(if: Repository.playsLongTests))
  func podOfDeadMachine() throws {
    var desk = Desk(width: 120, height: 40)
    let pod = try #require(desk.state.observation.pods.first { !$0.node.isEmpty })
    desk.loop.edit { app in
      app.run([.apply(.fail(Fault(.host(pod.node))), notice: "")])
      app.timeline.advance(to: app.state.timeline.now + .seconds(20))
      app.state.refresh()
    }
    let why = text(desk.state.whyLines(about: .pod(pod.uid)))
    #expect(why.contains("why does node \(pod.node) still count as ready?"), "\(why)")
    #expect(why.contains("FAULT \(pod.node) loses power"))
  }

  @Test(
    "without a quorum nobody can write that a dead master is not ready",
    .enabled(if: Repository.playsLongTests))
  func deadMasterWithoutQuorum() {
    var desk = Desk(width: 120, height: 40)
    desk.loop.edit { app in
      for host in ["master-1", "master-2"] {
        app.run([.apply(.fail(Fault(.host(host))), notice: "")])
        app.timeline.advance(to: app.state.timeline.now + .seconds(5))
      }
      app.state.refresh()
    }
    let why = text(desk.state.whyLines(about: .node("master-2")))
    #expect(why.contains("why does node master-2 still count as ready?"), "\(why)")
    #expect(why.contains("The node's status cannot be updated because etcd has no quorum"))
    let blamed = why.split(separator: "\n").first { $0.contains("cause: ") } ?? ""
    #expect(blamed.hasSuffix("FAULT master-2 loses power"), "\(why)")
    // For a healthy node, the question is not why it still counts as ready.
    let other = text(desk.state.whyLines(about: .node("worker-1")))
    #expect(other.contains("why are writes not committed?"), "\(other)")
    #expect(!other.contains("still count as ready?"))
  }

  @Test(
    "w on a heading asks about its node; without a selection, about the cluster",
    .enabled(if: Repository.playsLongTests))
  func headingsAndNothing() {
    var desk = Desk(width: 120, height: 40)
    desk.press("4 v g")
    #expect(desk.state.selectedRow == .group("worker-1"))
    desk.press("w w")
    #expect(desk.text.contains("why is worker-1 Ready?"))
    desk.press("esc")
    let titles = desk.state.hints(.unicode).map(\.title)
    #expect(titles.contains("Why?"))

    desk.loop.edit { $0.state.filter = "zzz" }
    desk.frame()
    let left = desk.state.hints(.unicode).map(\.title)
    #expect(left.contains("Why?") && !left.contains("Details"), "\(left)")
    desk.press("enter")
    #expect(desk.text.contains("nothing is selected"))
    desk.press("w")
    #expect(desk.text.contains("What is wrong?"))
  }

  @Test(
    "without a load balancer the question is why it is down, and no other",
    .enabled(if: Repository.playsLongTests))
  func balancerIsDown() {
    var desk = Desk(width: 120, height: 40)
    desk.loop.edit { $0.state.give(.fail(Fault(.host("lb-1"))), said: "") }
    desk.command("why lb")
    desk.press("w")
    #expect(desk.text.contains("why is load-balancer@lb-1 down?"))
    #expect(desk.text.contains("FAULT lb-1 loses power"))
    #expect(!desk.text.contains("why does the load balancer send"))
  }

  @Test(
    "connections that time out over a cut link lead to the link",
    .enabled(if: Repository.playsLongTests))
  func cutLink() {
    var desk = Desk(width: 120, height: 40)
    let node = desk.state.observation.pods[0].node
    let client = node == "worker-1" ? "worker-2" : "worker-1"
    desk.loop.edit {
      let cut = Fault(.link(from: client, to: node, isOneWay: true))
      $0.state.give(.fail(cut), said: "")
    }
    let service = RowID.object(.service, ObjectKey(namespace: "default", name: "cache"))
    let told = "\(client) can't reach \(node): FAULT link \(client) -> \(node) is cut"
    #expect(text(desk.state.whyLines(about: service)).contains(told))
    desk.command("why endpoints cache")
    desk.press("w")
    #expect(desk.text.contains("\(client) can't reach \(node)"), "\(desk.text)")
  }

  @Test(
    "two causes that would each have done are left out together",
    .enabled(if: Repository.playsLongTests))
  func both() throws {
    var desk = Desk(width: 120, height: 40)
    desk.loop.edit { app in
      app.run([.apply(.fail(Fault(.host("worker-2"), .cut)), notice: "")])
      app.run([.apply(.fail(Fault(.process(host: "worker-2", name: "kubelet"))), notice: "")])
      app.timeline.advance(to: app.state.timeline.now + .seconds(70))
      app.state.refresh()
    }
    desk.press("j w r")
    #expect(desk.text.contains("No: without the cut it would be the same"))
    #expect(desk.text.contains("With all 2 left out:"))
    #expect(desk.text.contains("Yes: without these 2 actions worker-2 would be Ready"))
    // The values shown belong to the last answer.
    let without = desk.lines.first { $0.contains("Without  ") } ?? ""
    #expect(without.contains("True"), "\(desk.text)")
  }

  @Test(
    "r, or the last line, runs the world again without the cause",
    .enabled(if: Repository.playsLongTests), arguments: ["r", "G enter"])
  func without(_ keys: String) {
    var desk = Desk(width: 120, height: 40)
    desk.press("j f")
    desk.loop.edit { app in
      app.timeline.advance(to: app.state.timeline.now + .seconds(70))
      app.state.refresh()
    }
    desk.press("w w")
    #expect(desk.text.contains("r replays without it"))
    desk.press(keys)
    #expect(desk.text.contains("Did that cause it? FAULT worker-2 loses power"), "\(desk.text)")
    #expect(desk.text.contains("Yes: without the power loss worker-2 would be Ready"))
    // The sheet now on top has no replay action.
    desk.press("r")
    #expect(desk.text.contains("Press w, then press r to replay without the cause"))
  }

  @Test(
    "of a pod that has no node yet only what keeps it is told",
    .enabled(if: Repository.playsLongTests))
  func pendingPod() throws {
    var desk = Desk(width: 120, height: 40)
    var pod = Pod(name: "lost", namespace: "default")
    pod.spec.nodeSelector["disk"] = "ssd"
    var container = Container()
    container.name = "c"
    container.image = "nginx"
    pod.spec.containers = [container]
    var create = APIRequest(.create, .pod, namespace: "default")
    create.body = .object(pod.boxed)
    desk.loop.edit { app in
      app.run([.apply(.request(create), notice: "")])
      app.timeline.advance(to: app.state.timeline.now + .seconds(5))
      app.state.refresh()
    }
    let found = try #require(desk.state.observation.pods[pod.key])
    let answer = text(desk.state.whyLines(about: .pod(found.uid)))
    #expect(answer.contains("The pod needs disk=ssd; no node has it."), "\(answer)")
  }
}
