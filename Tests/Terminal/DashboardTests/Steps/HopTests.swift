import Engine
import Inspection
import KubeAPI
import Lessons
import TerminalCore
import TestSupport
import Testing

@testable import Application
@testable import Dashboard
@testable import Screens
@testable import Story

/// What slow motion says must be true of Kubernetes, and what it says must be drawn.
@Suite(.enabled(if: Repository.playsLongTests)) struct HopTests {
  private func opened(_ commands: String..., request: String = "", size: (Int, Int) = (120, 36))
    throws -> Desk
  {
    var desk = Desk(picture: size)
    for command in commands {
      desk.command(command)
      desk.press("esc")
    }
    desk.command("request " + request)
    try #require(desk.state.screen == .slowMotion, "\(desk.text)")
    return desk
  }

  // MARK: A write

  @Test(arguments: [(80, 24), (120, 36), (200, 50)])
  func aWriteCarriesItsChangeToEachMember(width: Int, height: Int) throws {
    var desk = try opened("scale deployment web --replicas=8", size: (width, height))
    let stages: [SlowMotion.Stage] = [
      .client, .checks, .leader, .followers, .commit, .response, .watchers,
    ]
    try #require(desk.hops.map(\.stage) == stages)
    let index = try #require(desk.hops[0].entry?.index)
    let labelled = [(0, 0), (0, 1000), (2, 0), (2, 1000)].map { hop, position in
      desk.showHop(hop, at: position)
      return desk.lines.filter { $0.contains("replicas: 6 → 8") }
    }
    #expect(labelled[2] != labelled[3] && !labelled.contains([]), "\(desk.text)")
    desk.showHop(1)
    #expect(desk.text.contains(/✓ ?who ✓ ?may ✓ ?valid/), "\(desk.text)")
    desk.showHop(3, at: 500)
    #expect(desk.text.ranges(of: "[\(index)]").count == 1, "\(desk.text)")
    desk.showHop(3)
    #expect(desk.text.ranges(of: "[\(index)]").count >= 2, "\(desk.text)")
    desk.showHop(4)
    #expect(desk.text.contains("\(index) ✓ 2 of 3"), "\(desk.text)")
  }

  @Test func aKeyOpensDetailsAndFoldsThem() throws {
    var desk = try opened(
      "create quota q --hard=configmaps=50", "goto +10s", "create configmap solo")
    desk.press("right enter")
    let opened = desk.hops.dropFirst().prefix { $0.stage != .leader }
    #expect(opened.map(\.stage).suffix(3) == [.admission, .validation, .admission])
    #expect(opened.last?.summary.contains("ResourceQuota") == true)
    #expect(opened.last?.checks.map(\.name) == ["who", "may", "valid", "quota"])
    desk.press("right enter")
    #expect(desk.text.contains("step 2 of 7"), "\(desk.text)")
  }

  @Test(arguments: [
    ("label node worker-1 example.com/disk=ssd", "disk: ssd"),
    ("taint node worker-1 gpu=yes:NoSchedule", "taints + gpu:NoSchedule"),
    ("set image deployment/web nginx=nginx:1.28", "image: nginx:1.27 → nginx:1.28"),
    ("create configmap solo", "new ConfigMap solo"), ("delete service web", "delete Service web"),
  ])
  func aLabelSaysWhatChanges(command: String, label: String) throws {
    #expect(try opened(command).hops[0].messages.first?.label.first == label)
  }

  @Test func aSecretsValueDoesNotTravel() throws {
    let desk = try opened(
      "create secret generic s --from-literal=key=old",
      #"patch secret s -p '{"data":{"key":"bmV3"}}'"#)
    #expect(desk.hops[0].messages.first?.label.first == "key: a new value")
  }

  @Test func eachComponentCallsAsItselfAndOpensTheWriteThatItIsNamedFor() throws {
    var desk = Desk(picture: (80, 24))
    desk.command("scale deployment web --replicas=9")
    let steps = [
      ("The Deployment controller", "PUT", "replicasets", "kube-system:deployment-controller"),
      ("The ReplicaSet controller", "POST", "/pods", "kube-system:replicaset-controller"),
      ("The scheduler", "POST", "/binding", "system:kube-scheduler"),
      ("ready", "PATCH", "/status", "system:node:worker-"),
      ("EndpointSlice controller", "PUT", "endpointslices", "kube-system:endpointslice-controller"),
    ]
    for (caption, method, path, user) in steps {
      desk.step(until: caption)
      var slow = desk
      slow.press("V")
      let summaries = slow.details.map(\.summary)
      try #require(summaries.count > 3, "\(slow.text)")
      #expect(summaries[0].contains(method) && summaries[0].contains(path), "\(summaries)")
      #expect(summaries.contains { $0.contains(user) }, "\(summaries)")
      let allower = method == "PATCH" ? "the Node authorizer allows it" : "allows it"
      #expect(summaries.contains { $0.hasSuffix(allower) }, "\(summaries)")
      guard method == "POST", path == "/pods" else { continue }
      let first = try #require(desk.state.shownStep?.pods.first)
      #expect(slow.hops[0].messages[0].label[0] == "new Pod " + first.name)
    }
  }

  @Test func aLostNodesWritesHaveTheRealControllersMethods() throws {
    var desk = Desk(picture: (120, 36))
    desk.command("fail node/worker-2")
    var methods: [String: Set<Substring>] = [:]
    for _ in 0..<8 {
      desk.press("N")
      desk.settle()
      var slow = desk
      slow.press("V")
      guard slow.state.screen == .slowMotion, let first = slow.details.first?.summary,
        let match = first.firstMatch(of: /(PUT|PATCH|DELETE) \S*\/(nodes|pods)\/[^\/ ]+(\/status)?/)
      else { continue }
      methods[String(match.2 + (match.3 ?? "")), default: []].insert(match.1)
    }
    // The node's condition, its taint, the eviction, and a pod's status.
    #expect(
      methods == [
        "nodes/status": ["PUT"], "nodes": ["PATCH"], "pods": ["DELETE"], "pods/status": ["PATCH"],
      ])
  }

  @Test func aWriteWithoutAQuorumMayBeCommittedLater() throws {
    var desk = Desk(picture: (120, 36))
    let members = desk.state.observation.members
    let leader = try #require(members.first { $0.role == .leader }).name
    for member in members where member.name != leader { desk.inject("etcd/" + member.name) }
    desk.command("create configmap solo --server=https://\(leader):6443")
    desk.command("request")
    let last = try #require(desk.hops.last)
    #expect(last.isFailure && last.sentences[0].contains("not committed yet"), "\(last.sentences)")
    desk.showHop(desk.hops.count - 1)
    #expect(desk.text.contains("] 1 of 3"), "\(desk.text)")
  }

  @Test func etcdctlsWriteIsFollowedThroughRaft() throws {
    var desk = try opened("etcdctl put /color blue", size: (100, 30))
    try #require(desk.hops.map(\.stage) == [.client, .leader, .followers, .commit, .response])
    let index = try #require(desk.hops[0].entry?.index)
    desk.showHop(0)
    #expect(desk.text.contains("gets put /color"), "\(desk.text)")
    let frames = [100, 900].map { position in
      desk.showHop(2, at: position)
      return desk.text
    }
    #expect(frames[0] != frames[1] && frames[0].contains(/\d+ [▶▲▼]|◀ \d+/), "\(frames[0])")
    desk.showHop(3)
    #expect(desk.text.contains("2 of 3 have saved it"), "\(desk.text)")
    #expect(desk.hops[2].sentences[0].contains("entry \(index)"))
    #expect(!desk.details.contains { $0.sentences[0].contains("API server") })
  }

  @Test(arguments: [(0, "1 of 3 members is no quorum"), (5, "has no leader")])
  func etcdctlsWriteStopsWithoutAQuorum(seconds: Int, words: String) throws {
    var desk = Desk(picture: (100, 30))
    let members = desk.state.observation.members
    let leader = try #require(members.first { $0.role == .leader }).name
    for member in members where member.name != leader { desk.inject("etcd/" + member.name) }
    desk.pass(.seconds(seconds))
    desk.command("etcdctl put /color blue --endpoints " + leader)
    desk.command("request")
    let last = try #require(desk.hops.last)
    #expect(last.isFailure && last.sentences[0].contains(words), "\(last.sentences)")
  }

  @Test func aWebhookThatCannotBeCalledIsNoFaultOfEtcd() throws {
    var desk = Desk(picture: (120, 36))
    desk.apply(
      """
      apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingWebhookConfiguration
      metadata: {name: guard}
      webhooks:
        - name: guard.example.com
          admissionReviewVersions: [v1]
          sideEffects: None
          clientConfig: {service: {namespace: default, name: missing}}
          rules: [{operations: [CREATE], apiGroups: [""], apiVersions: [v1], resources: [configmaps]}]
      """)
    desk.pass(.seconds(2))
    desk.command("create configmap solo")
    desk.command("request")
    #expect(desk.details.filter(\.isFailure).map(\.stage) == [.admission, .response])
  }

  // MARK: An election

  @Test(arguments: [(80, 24), (200, 50)])
  func aCutLinkLiesBetweenItsEndsAndAMemberRefuses(width: Int, height: Int) throws {
    var desk = Desk(picture: (width, height))
    try #require(desk.state.observation.members[1].role == .leader)
    desk.inject("link/master-2/master-3")
    desk.pass(.seconds(3))
    #expect(desk.text.contains(/╦═+ master-2 ✗ master-3 ═+╗/), "\(desk.text)")
    #expect(!desk.card(of: "master-3").contains("✗"), "\(desk.text)")
    desk.command("request election")
    let refusal = try #require(desk.hops.firstIndex { $0.host == "master-1" })
    #expect(desk.hops[refusal].sentences[0].contains("still hears the leader, master-2"))
    desk.showHop(refusal)
    #expect(desk.text.contains(/follower +no vote|no vote: hears master-2/), "\(desk.text)")
  }

  @Test(arguments: [(80, 24), (120, 36)])
  func aCutLinkToAWorkerNamesBothEnds(width: Int, height: Int) {
    var desk = Desk(picture: (width, height))
    desk.inject("link/worker-2/master-1")
    desk.pass(.seconds(1))
    #expect(desk.text.contains(/(m1|master-1) ✗ (w2|worker-2)/), "\(desk.text)")
  }

  // MARK: A user's request

  private static func patch(_ spec: String) -> String { "patch svc web -p '{\"spec\":{\(spec)}}'" }

  @Test(arguments: [
    (#""sessionAffinity":"ClientIP""#, "by session affinity", false),
    (
      #""type":"LoadBalancer","externalTrafficPolicy":"Local""#, "avoids nodes without a pod", false
    ),
    (#""type":"NodePort","externalTrafficPolicy":"Local""#, "it is dropped", true),
    (#""internalTrafficPolicy":"Local""#, "it is dropped", true),
  ])
  func aRequestFollowsTheServicesPolicies(spec: String, words: String, fails: Bool) throws {
    let desk = try opened(
      "scale deployment web --replicas=2", Self.patch(spec), "goto +2m", request: "web")
    let told = desk.hops.map { $0.sentences[0] }.joined(separator: " ")
    #expect(told.contains(words) && desk.hops.last?.isFailure == fails, "\(told)")
    #expect((desk.state.snapshot.health.reach?.percent != 100) == fails)
  }

  @Test func anIngressPassesNoRuleOfKubeProxy() throws {
    var desk = Desk(picture: (80, 24))
    desk.command("create ingress shop --rule=shop.example/*=web:80")
    desk.pass(.minutes(1))
    desk.loop.edit { $0.state.openSlowMotion(.traffic(nil)) }
    #expect(desk.hops.map(\.stage) == [.caller, .proxy, .pod])
  }

  @Test func aPodOnAMasterIsReachedThroughThatMaster() throws {
    let sentence = try opened(request: "kube-dns").hops.last?.sentences[0] ?? ""
    #expect(sentence.contains("on master-") && !sentence.contains("no master"), "\(sentence)")
  }

  @Test func theRuleIsDrawnWithItsDeadEndpoint() throws {
    var desk = try opened("fail node/worker-2", request: "web", size: (80, 24))
    desk.showHop(2)
    #expect(desk.text.contains(/user +─+▶ +Service web/), "\(desk.text)")
    #expect(desk.text.contains(#/1/6 +[─●]+▶ +web-\S+ +✗/#), "\(desk.text)")
  }

  // MARK: Exports

  @Test func anExportMovesAndHasNoPanes() throws {
    var desk = try opened("scale deployment web --replicas=8", size: (200, 50))
    let svg = desk.loop.screenshot(as: .svg, size: (200, 50))
    #expect(svg.ranges(of: "replicas:").count > 6)
    #expect(svg.contains("master-1") && !svg.contains("Hops") && !svg.contains("Quit"))
  }
}

extension Desk {
  /// Stops slow motion at a hop, with its messages at so many thousandths of their way.
  mutating func showHop(_ index: Int, at position: Int = 1000) {
    loop.edit {
      $0.state[SlowMotionScreen.self].playback = .stopped
      $0.state[SlowMotionScreen.self].travel = .resting(at: position)
      $0.state.select(.hops, index: index)
    }
    frame()
  }
}
