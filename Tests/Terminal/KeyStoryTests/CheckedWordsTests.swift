import Basics
import Engine
import Inspection
import TestSupport
import Testing

@testable import Dashboard
@testable import Screens

/// Stories in which the overview once said what was not so.
@Suite(.enabled(if: Repository.playsLongTests))
struct CheckedWordsTests {
  private func console(_ cluster: Console.Cluster = .usual, _ lines: String...) -> Console {
    var console = Console.atRest(Console.Start(cluster: cluster))
    for line in lines { console.enter(line) }
    return console
  }

  private func screen(_ console: Console) -> String { console.screen(width: 120, height: 36) }

  @Test func aBadImageIsNotBlamedOnACertificate() {
    let console = console(
      .usual, "fail node/master-3 expire-certs", "goto 130s",
      "set image deployment/web nginx=nginx:nope", "set image deployment/web nginx=nginx:nope",
      "goto 190s")
    #expect(console.sentence("NOW").contains("nginx:nope"), "\(screen(console))")
    #expect(screen(console).contains(/\d (ImagePullBackOff|ErrImagePull)/), "\(screen(console))")
  }

  @Test func aDeadClusterIsPromisedNothing() {
    let console = console(.oneMaster, "fail node/master-1", "goto 2m", "fail node/worker-2")
    #expect(console.sentence("NEXT").contains(/^No step comes.* Press .*repair both faults/))
  }

  @Test func aMemberThatNobodyRestartsHasExited() {
    let console = console(
      .oneMaster, "fail process/master-1/kubelet", "fail disk/master-1 full", "goto 4m")
    #expect(console.sentence("NOW").contains("etcd there has exited"), "\(screen(console))")
    #expect(screen(console).contains("master-1 exited"), "\(screen(console))")
    #expect(screen(console).contains("etcd has exited"), "\(screen(console))")
  }

  @Test func aLeaderOnAFullDiskHasItsQuorum() throws {
    var console = console(.oneMaster, "fail disk/master-1 full")
    for _ in 0..<6 where !console.sentence("LAST").contains("majority") { console.press("N") }
    try #require(console.sentence("LAST").contains("majority"))
    #expect(!screen(console).lowercased().contains("quorum"), "\(screen(console))")
  }

  @Test func aRefusedManifestIsNamed() {
    let console = console(
      .oneMaster,
      "ssh master-1 sudo sed -i 's/^metadata:/metadata;/' /etc/kubernetes/manifests/kube-apiserver.yaml",
      "goto 2m")
    #expect(console.sentence("NOW").contains("refuses kube-apiserver.yaml"), "\(screen(console))")
  }

  @Test func whatAShellLineLetHappenIsNotAnnounced() {
    let console = console(
      .oneMaster,
      "ssh master-1 sudo sh -c 'mv /etc/kubernetes/manifests/kube-scheduler.yaml /root; sleep 30'",
      "goto 2m")
    #expect(!console.sentence("NEXT").contains("will stop"), "\(screen(console))")
    #expect(console.sentence("NOW").contains("kube-scheduler is stopped"))
  }

  @Test func aWaitIsNotCalledOver() {
    let console = console(.mixed, "fail node/worker-1", "fail node/worker-2", "goto 9m")
    #expect(screen(console).contains(/StatefulSet +began to wait/), "\(screen(console))")
    #expect(console.screen(width: 80, height: 24).contains("StatefulSet   began to wait"))
  }

  @Test func aDaemonSetWantsThePodsOfItsLivingNodes() throws {
    let console = console(.mixed, "fail node/worker-1 shutdown", "goto 3m")
    let grid = try #require(console.state[OverviewScreen.self].rows?.board?.grid)
    let daemons = try #require(grid.workloads.first { $0.reference.kind == .daemonSet })
    #expect(daemons.columns.map { $0[.deployment] == .asked } == [false, true, true])
  }

  @Test func aCutChangesNoRule() {
    let row = screen(console(.oneMaster, "fail zone/zone-1 cut")).split(separator: "\n")
      .first { $0.hasPrefix(" routed ") }
    #expect(row?.count { "■▣".contains($0) } == 8)
  }

  @Test(arguments: [true, false])
  func theReadmesLoopIsStoppedAndReleased(isInOneTurn: Bool) {
    var console = console(.usual, "fail loop/replicaset")
    func enterAndStep(_ line: String) {
      let typed = ": " + line.split(separator: " ").joined(separator: " space ") + " enter"
      for keys in isInOneTurn ? [typed + " N"] : [typed, "N"] { console.press(keys) }
    }
    enterAndStep("scale deployment web --replicas=8")
    #expect(screen(console).contains(/created +(■ ){6}□ □/), "\(screen(console))")
    enterAndStep("heal all")
    for _ in 2...6 { console.press("N") }
    #expect(screen(console).contains(/routed +(■ ){8}/), "\(screen(console))")
  }
}
