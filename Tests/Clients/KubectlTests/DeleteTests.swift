import Basics
import KubeAPI
import Kubectl
import Testing

/// `delete`: which objects it selects, and how it waits for them.
struct DeleteTests {
  private static let solo = """
    apiVersion: v1
    kind: Pod
    metadata: {name: solo, labels: {app: solo}}
    spec:
      terminationGracePeriodSeconds: 20
      containers: [{name: a, image: "busybox:1.36", command: [sleep, infinity]}]

    """

  /// A shell with a pod that is slow to terminate.
  private func shell() throws -> (Shell, TemporaryFile) {
    var shell = try Shell.withWeb()
    let file = try TemporaryFile("solo.yaml", Self.solo)
    shell.ok("apply -f \(file.path)")
    shell.ok("wait pod solo --for=condition=Ready --timeout=60s")
    return (shell, file)
  }

  @Test func itReturnsOnceTheObjectIsGone() throws {
    var (shell, file) = try shell()
    #expect(
      shell.ok("delete -f \(file.path)") == "pod \"solo\" deleted from default namespace\n")
    #expect(shell.pod("solo") == nil)
    #expect(shell.ok("apply -f \(file.path)") == "pod/solo created\n")
  }

  @Test func itReturnsAtOnceWhereAsked() throws {
    var (shell, _) = try shell()
    let before = shell.world.now
    shell.ok("delete pod solo --wait=false")
    #expect(shell.pod("solo")?.metadata.deletionTimestamp != nil)
    #expect(shell.world.now < before + .seconds(1))
  }

  @Test func itGivesUpWaiting() throws {
    var (shell, _) = try shell()
    shell.ok("patch pod solo --type=merge -p '{\"metadata\":{\"finalizers\":[\"a.b/c\"]}}'")
    let (out, error, code) = shell.run("delete pod solo --timeout=5s --now")
    #expect(out == "pod \"solo\" deleted from default namespace\n")
    #expect(error == "error: timed out waiting for the condition on pods/solo\n")
    #expect(code == 1)
    // The pod is deleted only once its finalizer is removed.
    shell.ok("patch pod solo --type=merge -p '{\"metadata\":{\"finalizers\":null}}'")
    shell.ok("wait pod/solo --for=delete")
    #expect(shell.pod("solo") == nil)
  }

  /// The drain times out with kubectl's message if a pod cannot be deleted.
  @Test func aDrainGivesUpWaiting() throws {
    var (shell, _) = try shell()
    shell.ok("patch pod solo --type=merge -p '{\"metadata\":{\"finalizers\":[\"a.b/c\"]}}'")
    let node = try #require(shell.pod("solo")?.spec.nodeName)
    let error = shell.refusal("drain \(node) --force --timeout=45s")
    let reason =
      "error when waiting for pod \"solo\" in namespace \"default\" to terminate: "
      + "context deadline exceeded"
    #expect(error.contains("unable to drain node \"\(node)\" due to error: \(reason), continuing"))
    #expect(error.hasSuffix("There are pending nodes to be drained:\n \(node)\nerror: \(reason)\n"))
  }

  /// All nodes are cordoned first and then drained one by one. If any node is unknown, none is
  /// changed.
  @Test func nodesAreDrainedInTurn() throws {
    var shell = try Shell.withWeb()
    #expect(
      shell.refusal("drain worker-1 nope")
        == "Error from server (NotFound): nodes \"nope\" not found\n")
    #expect(shell.ok("get node worker-1 -o jsonpath={.spec.unschedulable}") == "")
    let lines = shell.ok("drain worker-1 worker-2").split(separator: "\n").map(String.init)
    #expect(lines.prefix(2) == ["node/worker-1 cordoned", "node/worker-2 cordoned"])
    let first = try #require(lines.firstIndex(of: "node/worker-1 drained"))
    #expect(lines[first + 1].hasPrefix("evicting pod default/web-"))
    #expect(lines[2..<first].contains { $0.hasSuffix(" evicted") })
    #expect(lines.last == "node/worker-2 drained")
  }

  @Test func severalKindsAreOneQuestion() throws {
    var shell = try Shell.withWeb()
    #expect(shell.ok("delete deploy,svc,cm -l app=nobody") == "No resources found\n")
    #expect(
      shell.ok("delete svc,deploy -l app=web -o name") == "deployment.apps/web\n")
    #expect(shell.ok("delete pods --field-selector status.phase=Failed") == "No resources found\n")
  }

  @Test func whatIsMissingKeepsNobodyBack() throws {
    var (shell, _) = try shell()
    let (out, error, code) = shell.run("delete pod gone solo")
    #expect(out == "pod \"solo\" deleted from default namespace\n")
    #expect(error == "Error from server (NotFound): pods \"gone\" not found\n")
    #expect(code == 1)
    #expect(shell.ok("delete pod gone --ignore-not-found") == "")
  }

  @Test(arguments: [
    ("delete pod a --all", "error: name cannot be provided when a selector is specified\n"),
    ("delete pod a -l b=c", "error: name cannot be provided when a selector is specified\n"),
    (
      "delete pod/a --all",
      "error: selectors and the all flag cannot be used when passing resource/name arguments\n"
    ),
    ("delete pod --all -l b=c", "error: cannot set --all and --selector at the same time\n"),
    ("delete pod a -A", "error: a resource cannot be retrieved by name across all namespaces\n"),
    ("delete pod", "error: resource(s) were provided, but no name was specified\n"),
    (
      "delete pod a --cascade=never",
      "error: invalid cascade value (never). Must be \"background\", \"foreground\", or "
        + "\"orphan\"\n"
    ),
    (
      "delete pod a -o yaml", "error: unexpected -o output mode: yaml. We only support '-o name'\n"
    ),
    ("get pod a -l b=c", "error: name cannot be provided when a selector is specified\n"),
  ])
  func refusals(_ line: String, _ text: String) throws { try Shell.expectRefusal(line, text) }
}
