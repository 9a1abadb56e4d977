import Engine
import KubeAPI
import Testing

@testable import Dashboard

/// The simulator's own commands take names as the screen shows them.
struct LooseNameTests {
  @Test(arguments: [
    ("fail scheduler", "process/masters/kube-scheduler"), ("fail worker-2", "mean node/worker-2?"),
    ("kill kube-apiserver", "/kube-apiserver"), ("heal kubelet", "process/master-1/kubelet"),
    ("fail container/default/web", "may mean web-"), ("fail nonsense", "expected node/HOST"),
  ])
  func aWordThatIsNoTargetGetsOffers(line: String, offer: String) {
    var desk = Desk()
    desk.command(line)
    #expect(desk.state.notice?.text.contains(offer) == true, "\(desk.text)")
    #expect(desk.state.timeline.world.activeFaults.isEmpty)
  }

  @Test func aPodCanBeNamedAsItsCardShowsIt() throws {
    let world = Desk().state.timeline.world
    let pod = try #require(world.objects(.pod).map(\.key).first { $0.name.hasPrefix("web-") })
    let ending = pod.name.suffix(5)
    let names = LooseNames(world: world)
    for shown in ["web-…\(ending)", "web-...\(ending)", "web-\(ending)", pod.name] {
      #expect(try names.target("container/default/" + shown) == .container(pod: pod, name: ""))
    }
  }
}
