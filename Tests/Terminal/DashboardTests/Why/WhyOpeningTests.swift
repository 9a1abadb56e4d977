import Basics
import Engine
import Foundation
import Inspection
import KubeAPI
import Session
import TestSupport
import Testing

@testable import Dashboard

/// On the smallest terminal, a why sheet opens with the answer and what to do about it.
@Suite struct WhyOpeningTests {
  /// The screen as running text, without borders or line breaks.
  private func prose(_ desk: Desk) -> String {
    desk.text.split { $0.isWhitespace || !$0.isASCII }.joined(separator: " ")
  }

  private func sentences(_ desk: Desk) -> [String] {
    let texts =
      desk.state.sheet?.lines.map { $0.runs.map(\.text).joined().drop { $0 == " " } } ?? []
    return texts.filter { !$0.isEmpty }.map(String.init)
  }

  @Test(.enabled(if: Repository.playsLongTests)) func theClustersFirstAnswerListsTheOtherProblems()
  {
    var desk = Desk(width: 80, height: 24)
    desk.command("set image deployment/web nginx=nginx:nope")
    desk.command("set image deployment/cache redis=redis:nope")
    desk.skip(seconds: 30)
    desk.press("esc C")
    let first = sentences(desk)
    #expect(first.firstIndex(of: "The whole list:") == 3 && Set(first).count == 6, "\(first)")
    #expect(desk.text.contains("The whole list:"), "\(desk.text)")
    #expect(!first.joined().contains(/copy|replay/), "\(first)")
    desk.press("w")
    #expect(sentences(desk).contains { $0.hasPrefix("2. ") })
    desk.press("w")
    #expect(sentences(desk) == first)
  }

  @Test(.enabled(if: Repository.playsLongTests)) func theReplayKeyShowsTheReplayOfANamedAction() {
    var desk = Desk(width: 80, height: 24)
    desk.command("set image deployment/web nginx=nginx:nope")
    desk.skip(seconds: 30)
    desk.press("esc C r")
    #expect(prose(desk).contains("A replay without that works."), "\(desk.text)")
  }

  @Test(.enabled(if: Repository.playsLongTests))
  func aPoweredOffNodeAndItsTerminatingPod() throws {
    var desk = Desk(width: 80, height: 24)
    let pod = try #require(desk.state.observation.pods.first { $0.node == "worker-2" })
    let cut = desk.state.timeline.now
    desk.press("j f w")
    #expect(
      prose(desk).contains("worker-2 is off, but the node stays Ready until its grace period"))
    desk.press("esc")
    desk.skip(seconds: 60)
    desk.press("w")
    #expect(
      sentences(desk) == [
        "worker-2 is off.", "It worked until \(cut.clock), when you cut the power of worker-2.",
        "To repair it, run `:heal node/worker-2`.",
      ])
    #expect(desk.text.contains("w Show the evidence"))
    var repairing = desk
    repairing.press("enter")
    #expect(repairing.state.prompt?.text == "heal node/worker-2")
    desk.press("w")
    #expect(
      prose(desk).contains("when you cut the power of worker-2. A replay without that works."))
    #expect(desk.text.contains("last heartbeat"))
    desk.press("esc")
    desk.command("delete pod \(pod.key.name) --wait=false")
    desk.command("why pod/\(pod.key.name)")
    for part in [
      "worker-2 is off, so its kubelet cannot confirm the deletion.", "`:heal node/worker-2`",
    ] {
      #expect(prose(desk).contains(part))
    }
    #expect(!prose(desk).contains("applied manifests"))
  }

  @Test(.enabled(if: Repository.playsLongTests))
  func aMissingNodeLabelIsNamed() throws {
    var desk = Desk(width: 80, height: 24)
    desk.command(
      #"patch deploy web -p '{"spec":{"template":{"spec":{"nodeSelector":{"disk":"ssd"}}}}}'"#)
    desk.skip(seconds: 3)
    let pod = try #require(desk.state.observation.pods.first { $0.node.isEmpty })
    desk.command("why pod/\(pod.key.name)")
    #expect(prose(desk).contains("The pod needs disk=ssd; no node has it."))
    #expect(prose(desk).contains("To repair it, run `kubectl rollout undo deployment/web`"))
    desk.press("esc")
    desk.command("label node worker-3 disk=ssd")
    desk.skip(seconds: 5)
    desk.press("8 /")
    desk.type("bound \(pod.key.name)")
    desk.press("enter G w")
    #expect(prose(desk).contains("bound pod \(pod.key.text) to worker-3"))
  }

  @Test(.enabled(if: Repository.playsLongTests))
  func aServiceThatFailsAfterARestore() {
    let path = FileManager.default.temporaryDirectory.appendingPathComponent(
      "orrery-why-\(UUID().uuidString).db"
    ).path
    defer { try? FileManager.default.removeItem(atPath: path) }
    var desk = Desk(width: 80, height: 24)
    desk.command("etcdctl snapshot save \(path)")
    desk.command("delete deploy web")
    desk.skip(seconds: 10)
    desk.command("etcdutl snapshot restore \(path)")
    desk.press("y")
    desk.settle()
    desk.skip(seconds: 40)
    desk.press("esc 7 G k w")
    #expect(
      prose(desk).contains("All requests to web fail (no endpoint) because caches still hold"))
  }

  @Test(.enabled(if: Repository.playsLongTests)) func aWrongTargetPort() {
    var desk = Desk(width: 80, height: 24)
    desk.command(#"patch svc web -p '{"spec":{"ports":[{"port":80,"targetPort":81}]}}'"#)
    desk.skip(seconds: 4)
    desk.command("why service/web")
    #expect(
      prose(desk).contains("All requests to web fail (refused) because they go to port 81 of"))
  }

  @Test(.enabled(if: Repository.playsLongTests)) func aDeletedNodeCountsDownToGarbageCollection()
    throws
  {
    var desk = Desk(width: 80, height: 24)
    let pod = try #require(desk.state.observation.pods.first { $0.node == "worker-2" })
    desk.command("fail cloud/worker-2")
    desk.skip(seconds: 75)
    desk.command("why pod/\(pod.key.name)")
    #expect(prose(desk).contains("the pod is waiting for garbage collection"))
    desk.press("w")
    #expect(desk.text.contains(/that is in [\d.]+s/))
  }
}
