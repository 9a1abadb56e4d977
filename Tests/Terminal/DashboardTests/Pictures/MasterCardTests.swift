import Basics
import Engine
import TestSupport
import Testing

@testable import Dashboard

struct MasterCardTests {
  @Test(.enabled(if: Repository.playsLongTests), arguments: [1, 3])
  func withoutWorkersTheMastersShowThePods(masters: Int) {
    var desk = Desk(picture: (80, 24)) { options in
      options.manifests = []
      options.spec = ClusterSpec(masters: masters, workers: 0)
      for index in options.spec.machines.indices {
        options.spec.machines[index].isDedicated = false
      }
    }
    desk.command("create deployment web --image=nginx:1.27")
    for replicas in [1, 2, 7, 60] {
      desk.command("scale deployment web --replicas=\(replicas)")
      desk.pass(.seconds(60))
      for size in [(80, 24), (120, 36), (200, 50)] {
        (desk.width, desk.height) = size
        desk.frame()
        let cards = (1...masters).map { desk.card(of: "master-\($0)") }.joined()
        #expect(cards.matches(of: /web|■/).count == replicas, "\(desk.text)")
      }
    }
  }
}
