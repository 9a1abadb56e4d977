import Engine
import Inspection
import TestSupport
import Testing

@testable import Dashboard

struct NodeCommandTests {
  @Test(arguments: [
    ("node add", "worker-", "<none>"), ("node add master", "master-", "control-plane"),
    ("node add worker big --cpu 8 --labels=disk=ssd", "big", "<none>"),
    (
      "sudo kubeadm join 10.0.0.10:6443 --token a.b --control-plane --node-name cp", "cp",
      "control-plane"
    ),
  ])
  func aNodeIsAdded(line: String, prefix: String, roles: String) throws {
    var desk = Desk()
    let count = desk.state.observation.nodes.count
    desk.command(line)
    let node = try #require(desk.state.observation.nodes.dropFirst(count).first)
    #expect(node.name.hasPrefix(prefix) && node.roles == roles)
  }

  @Test(arguments: [
    ("node add --cpu many", "expected a quantity"), ("node remove", "expected node remove NAME"),
    ("node remove nobody", "no host"), ("kubeadm init", "kubeadm runs on the nodes"),
  ])
  func mistakesAreExplained(line: String, message: String) {
    var desk = Desk()
    desk.command(line)
    #expect(desk.text.contains(message))
  }

  @Test func kubeadmResetNamesTheCommandThatItIs() {
    var desk = Desk()
    desk.command("kubeadm reset worker-1")
    #expect(desk.text.contains("worker-1 is leaving the cluster (same as `:node remove`)"))
  }

  @Test(.enabled(if: Repository.playsLongTests))
  func everyViewSurvivesAChangeOfMastersAndItsRewind() {
    var desk = Desk(width: 200, height: 60)
    let start = desk.microseconds
    desk.press(".")
    desk.settle()
    func visitViews() {
      // Enter in the Next view would jump in time.
      desk.press("9 G")
      for key in "234567801" { desk.press("\(key) G tab G enter esc w esc") }
    }
    visitViews()
    desk.command("node add master")
    desk.command("node remove master-1")
    desk.command("node remove worker-1")
    for _ in 0..<3 {
      visitViews()
      desk.press(">")
      desk.settle()
    }
    #expect(desk.state.observation.members.map(\.name) == ["master-2", "master-3", "master-4"])
    visitViews()
    desk.command("goto \(start)us")
    desk.settle()
    visitViews()
    #expect(desk.state.observation.members.first?.name == "master-1")
  }
}
