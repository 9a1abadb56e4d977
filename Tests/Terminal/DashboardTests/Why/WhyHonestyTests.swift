import TestSupport
import Testing

/// Why opens with what is down, and calls nothing well that never was.
@Suite(.enabled(if: Repository.playsLongTests)) struct WhyHonestyTests {
  private let manifests: String = "/etc/kubernetes/manifests"

  @Test func aComponentsPodOpensWithWhatIsDown() {
    var desk = Desk()
    desk.command("ssh master-1 mv \(manifests)/etcd.yaml /root/")
    desk.skip(seconds: 200)
    for name in ["kube-apiserver", "etcd", "kube-scheduler"] {
      let opening = desk.why("pod/kube-system/\(name)-master-1").first ?? ""
      #expect(opening.contains("etcd") && !opening.contains("tolerat"), "\(opening)")
    }
  }

  @Test(arguments: ["node/none", "configmap/default/none", "namespace/none"])
  func aMissingObjectIsNotHealthy(name: String) {
    let answer = Desk.smallShop.why(name)
    #expect(answer.first?.hasSuffix("does not exist.") == true, "\(answer)")
    #expect(!answer.joined().contains("nothing wrong"))
  }

  @Test func aMissingAccountLeadsToTheControllerManager() {
    var desk = Desk.smallShop
    desk.command("ssh master-1 sed -i s/elect=/elekt=/ \(manifests)/kube-controller-manager.yaml")
    desk.skip(seconds: 30)
    desk.command("create namespace lab")
    desk.command("run first --image=nginx -n lab")
    for name in ["pod/lab/first", "serviceaccount/lab/default", "configmap/lab/kube-root-ca.crt"] {
      let answer = desk.why(name)
      #expect(answer.first?.contains("kube-controller-manager") == true, "\(answer)")
      #expect(!answer.joined().contains("It worked until"))
    }
  }

  @Test(arguments: [("nginx", "works"), ("nginx:nope", "fails for another reason")])
  func whatNeverRanHasNotWorked(image: String, replay: String) {
    var desk = Desk.smallShop
    desk.command("fail process/master-1/kube-scheduler")
    desk.command("create deployment till --image=" + image)
    desk.skip(seconds: 40)
    let answer = desk.why("deployment/till").joined()
    #expect(!answer.contains("It worked until"))
    #expect(answer.contains("A replay without that " + replay))
  }

  @Test func aLoadBalancerWithoutNodesIsFoundAndRepaired() {
    var desk = Desk.smallShop
    let label = "node.kubernetes.io/exclude-from-external-load-balancers"
    desk.command("label nodes --all --overwrite \(label)=")
    desk.command("expose deployment web --name=shop --port=80 --type=LoadBalancer")
    desk.skip(seconds: 20)
    let answer = desk.why("service/shop")
    #expect(answer.first?.contains("has no nodes: each has the label") == true, "\(answer)")
    #expect(answer.joined().contains("Repair: A copy works"))
  }
}
