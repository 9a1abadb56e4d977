import Basics
import KubeAPI
import Kubectl
import Testing

/// Commands on several objects of which one fails: the effect on the others, and the order of the
/// messages.
struct SeveralObjectsTests {
  /// A command's standard output and standard error, interleaved as on a terminal.
  private func shown(_ line: String, _ shell: inout Shell) -> String {
    var invocation = KubectlInvocation(line: line)
    shell.world.run(&invocation, for: .minutes(5))
    return invocation.transcript
  }

  private func missing(_ names: String...) -> String {
    names.map { "Error from server (NotFound): deployments.apps \"\($0)\" not found\n" }.joined()
  }

  @Test func errorsStandBelowResults() throws {
    var shell = try Shell.withWeb()
    #expect(
      shown("get deploy gone web none -o name", &shell)
        == "deployment.apps/web\n" + missing("gone", "none"))
    let text = shown("describe deploy gone web", &shell)
    #expect(text.hasPrefix("Name: ") && text.hasSuffix("\n" + missing("gone")))
    #expect(
      shown("label deploy gone web a=b", &shell)
        == "deployment.apps/web labeled\n" + missing("gone"))
    #expect(
      shown("rollout status deploy gone web", &shell)
        == "deployment \"web\" successfully rolled out\n" + missing("gone"))
    #expect(
      shown("rollout undo deploy gone web", &shell)
        == missing("gone") + "no rollout history found for deployment \"web\"\n")
    #expect(
      shown("rollout restart deploy gone web", &shell)
        == "deployment.apps/web restarted\n" + missing("gone"))
  }

  @Test func oneErrorAloneIsCalledOne() throws {
    var shell = try Shell.withWeb()
    let line = "taint \"nokey\" not found\n"
    #expect(shell.refusal("taint nodes worker-1 nokey-") == "error: " + line)
    #expect(shell.refusal("taint nodes worker-1 worker-2 nokey-") == line + line)
  }

  @Test func oneWrongNodeKeepsTheOthersOpen() throws {
    var shell = try Shell.withWeb()
    func isClosed(_ node: String) -> Bool? {
      shell.world.object(.node, ObjectKey(name: node))?.node?.spec.unschedulable
    }
    for line in ["cordon worker-1 gone", "cordon gone worker-1"] {
      #expect(shell.refusal(line) == "Error from server (NotFound): nodes \"gone\" not found\n")
      #expect(isClosed("worker-1") == false)
    }
    #expect(shell.ok("cordon worker-1") == "node/worker-1 cordoned\n")
    #expect(
      shell.ok("cordon nodes/worker-1 worker-2")
        == "node/worker-1 already cordoned\nnode/worker-2 cordoned\n")
    #expect(
      shell.ok("uncordon worker-1 worker-2")
        == "node/worker-1 uncordoned\nnode/worker-2 uncordoned\n")
  }

  @Test func oneWrongNameKeepsTheOthersTheirImage() throws {
    var shell = try Shell.withWeb()
    func image() -> [String]? {
      shell.deployment("web")?.spec.template.spec.containers.map(\.image)
    }
    #expect(shell.refusal("set image deploy gone web nginx=nginx:1.28") == missing("gone"))
    #expect(image() == ["nginx:1.27"])
    #expect(shell.ok("set image deploy/web nginx=nginx:1.27") == "", "it has that image")
    // Missing containers are reported, but the existing one is still updated.
    let (out, error, code) = shell.run("set image deploy/web a=b nginx=nginx:1.28 c=d")
    #expect(out == "deployment.apps/web image updated\n" && code == 1)
    #expect(
      error == "error: unable to find container named \"a\"\n"
        + "error: unable to find container named \"c\"\n")
    #expect(image() == ["nginx:1.28"])
    shell.ok("set image deploy --all *=nginx:1.29")
    #expect(image() == ["nginx:1.29"])
  }

  @Test func initContainersHaveImagesToo() throws {
    var shell = try Shell.withWeb()
    let file = try TemporaryFile(
      "full.yaml",
      """
      apiVersion: v1
      kind: Pod
      metadata: {name: full}
      spec:
        initContainers: [{name: first, image: "busybox:1.36", command: ["true"]}]
        containers: [{name: main, image: "nginx:1.27"}]

      """)
    shell.ok("apply -f \(file.path)")
    #expect(shell.ok("set image pod/full first=busybox:1.37") == "pod/full image updated\n")
    #expect(shell.pod("full")?.spec.initContainers.map(\.image) == ["busybox:1.37"])
  }
}
