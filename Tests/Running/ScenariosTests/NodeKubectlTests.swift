import Basics
import Engine
import Foundation
import KubeAPI
import Scenarios
import TestSupport
import Testing

struct NodeKubectlTests {
  @Test func itFindsItsKubeconfigAndReportsWhatIsWrongWithIt() throws {
    try expectPasses(
      """
      - {ssh: master-1, run: k get nodes, output: worker-1}
      - {ssh: worker-1, run: kubectl get nodes, exitCode: 1, output: "server localhost:8080 was refused"}
      - {ssh: worker-1, run: kubectl version --client, output: Client Version}
      - {ssh: master-1, run: kubectl --kubeconfig /no get no, exitCode: 1, output: "stat /no: no such file"}
      - ssh: master-1
        run: KUBECONFIG=/etc/kubernetes/scheduler.conf kubectl get secrets
        exitCode: 1
        output: User "system:kube-scheduler" cannot list
      - ssh: master-1
        run: kubectl config set-context --current --namespace=kube-system; kubectl get pods
        output: etcd-master-1
      - ssh: master-1
        run: sed -i s/:6443/:6444/ ~/.kube/config; kubectl config view | grep 6444 && kubectl get pods
        exitCode: 1
        output: ":6444 was refused - did you specify the right host or port?"
      - {ssh: master-1, run: kubectl --kubeconfig=/etc/kubernetes/admin.conf get no, output: worker-1}
      """)
  }

  @Test func itFailsWithAnExpiredCertificateOrWithoutTheLoadBalancer() throws {
    var world = try expectPasses("- {ssh: master-1, run: 'true'}").world
    let master = try #require(world.host(named: "master-1")).id
    let admin = try #require(ManagedCertificate.all.first { $0.name == "admin.conf" })
    let past = world.wallClock + .seconds(-5)
    world[systemOf: master].issue(admin, until: past)
    let expired = world.run(
      "kubectl get no --kubeconfig /etc/kubernetes/admin.conf", on: "master-1", for: .seconds(5))
    #expect(expired.output == "error: You must be logged in to the server (Unauthorized)\n")
    try world.apply(
      .fail(Fault(.link(from: "master-1", to: world.hosts[0].name, isOneWay: false), .cut)))
    let cut = world.run("kubectl get no", on: "master-1", for: .seconds(40))
    #expect(cut.output.hasSuffix(":6443: i/o timeout\n") && cut.exitCode == 1)
  }

  @Test func itReadsAndWritesTheNodesFiles() throws {
    let runner = try expectPasses(
      """
      - ssh: master-1
        run: kubectl run web --image=nginx --dry-run=client -o yaml > /etc/kubernetes/manifests/x.yaml
      - wait: 15s
      - {kubectl: get pod web-master-1, output: Running}
      - ssh: master-1
        run: |
          echo blue > colour
          kubectl create cm c --from-file=colour --dry-run=client -o yaml | kubectl apply -f -
          mkdir d; kubectl get cm c -o yaml | sed s/blue/red/ > d/c.yaml; kubectl replace -f d
      - {kubectl: get cm c -o yaml, output: red}
      - {ssh: master-1, run: vi colour, exitCode: 1, output: sed -i}
      """)
    try expectReplay(runner.recordingText, endsIn: runner.world)
  }

  @Test func noProgramReachesTheUsersFiles() throws {
    let folder = try TemporaryFolder()
    let text = "{apiVersion: v1, kind: ConfigMap, metadata: {name: private}}"
    let (file, place) = (try folder.write("c.yaml", Data(text.utf8)).path, folder.url.path)
    var world = try expectPasses("- kubectl: apply --dry-run=client -f \(file)").world
    for command in [
      "apply -f FILE", "apply -f DIR", "replace --force -f FILE", "delete -f FILE", "diff -f FILE",
      "create --raw /api/v1/namespaces/default/configmaps -f FILE", "create cm a --from-file=FILE",
      "create cm a --from-file=DIR", "create cm a --from-env-file=FILE",
      "create secret tls a --cert=FILE --key=FILE", "patch ns default --patch-file=FILE",
      "get ns -o go-template-file=FILE", "get ns -o jsonpath-file --template=FILE",
      "get ns -o custom-columns-file=FILE", "config view -o go-template-file=FILE",
      "get ns --kubeconfig=FILE",
    ].map({ "kubectl " + $0 }) + [
      "etcdutl snapshot status FILE", "etcdutl snapshot restore FILE", "etcdutl hashkv FILE",
    ] {
      let line = command.replacing("FILE", with: file).replacing("DIR", with: place)
      let output = world.run(line, on: "master-1", for: .seconds(5)).output
      #expect(output.contains(/does not exist|no such file/), "\(line)")
    }
    let save = "mkdir -p \(place); \(NodeEtcdTests.etcdctl) snapshot save \(place)/s.db"
    #expect(world.run(save, on: "master-1", for: .seconds(5)).exitCode == 0)
    #expect(try FileManager.default.contentsOfDirectory(atPath: place) == ["c.yaml"])
  }

  @Test func editorsAndWatchesWorkOnATerminal() throws {
    var world = try expectPasses("- kubectl: create cm c --from-literal=colour=blue").world
    try world.apply(.ssh(NodeLogin(host: "master-1", terminal: 1, isTTY: true, hasEditor: true)))
    func send(_ input: TerminalInput) throws {
      try world.apply(.terminal(1, input))
      world.advance(to: world.now + .seconds(1))
    }
    func type(_ text: String) throws { try send(.bytes(Array(text.utf8))) }
    var screen: String {
      String(decoding: world.terminal(1, after: 0).chunks.flatMap(\.bytes), as: UTF8.self)
    }
    try type("kubectl edit cm c\r")
    try send(
      .edited(try #require(world.terminal(1, after: 0).draft).text.replacing("blue", with: "red")))
    #expect(screen.contains("configmap/c edited"))
    try type("nano note; cat note\r")
    #expect(world.terminal(1, after: 0).draft?.name == "note")
    try send(.edited("saved text\n"))
    #expect(screen.contains("saved text"))
    try type("kubectl get cm -w\r")
    _ = world.kubectl("create cm during")
    try type("")
    try type("\u{3}")
    _ = world.kubectl("create cm after")
    try type("echo $?\r")
    #expect(screen.contains("during") && !screen.contains("after") && screen.contains("130"))
  }
}

extension NodeKubectlTests {
  @Test func etcdsPodTakesASnapshot() throws {
    let pki = "/etc/kubernetes/pki/etcd"
    try expectPasses(
      """
      - kubectl: >
          -n kube-system exec etcd-master-1 -- etcdctl --cacert \(pki)/ca.crt
          --cert \(pki)/server.crt --key \(pki)/server.key snapshot save /var/lib/etcd/a.db
        output: Snapshot saved at /var/lib/etcd/a.db
      - ssh: workstation
        run: k -n kube-system exec etcd-master-1 -- etcdutl snapshot status /var/lib/etcd/a.db -w table
        output: TOTAL KEYS
      - {ssh: master-1, run: ls /var/lib/etcd, output: a.db}
      - {kubectl: -n kube-system exec etcd-master-1 -- ls, exitCode: 1, output: executable file not found}
      - kubectl: -n kube-system --as jane exec etcd-master-1 -- etcdctl version
        exitCode: 1
        output: Forbidden
      """)
  }

  @Test func anAdministratorsHabitsWork() throws {
    let pki = "/etc/kubernetes/pki/etcd"
    let etcdctl =
      "kubectl -n kube-system exec etcd-master-1 -- etcdctl --cacert \(pki)/ca.crt --cert \(pki)/server.crt --key \(pki)/server.key"
    let lines = [
      (etcdctl + " endpoint health", "is healthy"),
      (etcdctl + " snapshot save /opt/lost.db; ls /opt/lost.db || true", "not simulated"),
      (
        #"kubectl get nodes | awk 'NR>1 && $3 !~ /control/ && $2 == "Ready" {print "<" $1 ">"}'"#,
        "<worker-1>"
      ),
      ("printf '1G\\n9K\\n20M\\n' | sort -rh | tr '\\n' ' '", "1G 20M 9K"),
      (
        "mkdir -p a/b; fallocate -l 2G a/b/big; touch a/small; echo $(find a -size +1G -mmin -5)!",
        "a/b/big!"
      ),
      ("ssh worker-1 -q -- hostname", "worker-1"),
      ("ls -R a", "a/b:\nbig"), ("du -h -d 1 a | wc -l", "2"),
      ("truncate -s 0 a/b/big; wc -c a/b/big", "0"),
      ("journalctl -u kubelet -o cat -g Started --since today", "Started kubelet.service"),
      (
        "openssl req -x509 -nodes -keyout k -out c -subj /CN=shop; openssl x509 -in c -noout -subject",
        "CN=shop"
      ),
      ("curl -s -m 2 https://example.com; echo code $?", "code 0"),
    ]
    var world = try expectPasses("- wait: 1s").world
    for (index, (line, expected)) in lines.enumerated() {
      let terminal = UInt64(900 + index)
      try world.apply(.ssh(NodeLogin(host: "master-1", terminal: terminal, command: line)))
      world.advance(to: world.now + .seconds(3))
      let text = String(
        decoding: world.terminal(terminal, after: 0).chunks.flatMap(\.bytes), as: UTF8.self)
      #expect(text.contains(expected), "\(line): \(text)")
    }
  }
}
