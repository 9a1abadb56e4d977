import Engine
import KubeAPI
import Kubectl
import Testing

/// `kubectl edit` with fake editors that each make one change. The expected messages come from
/// kubectl 1.34 with the same editors.
struct EditTests {
  private var shell: Shell
  private var drafts: [String] = []

  init() throws { shell = try Shell.withWeb() }

  /// Edits the deployment once with each editor.
  private mutating func edit(
    _ line: String = "edit deployment web", _ editors: (String) -> String...
  ) -> KubectlInvocation {
    var invocation = KubectlInvocation(line: line, isInteractive: true)
    shell.world.run(&invocation, for: .seconds(1))
    for editor in editors {
      guard let draft = invocation.draft else { break }
      drafts.append(draft)
      invocation.takeEdited(editor(draft), in: "/tmp/edit.yaml")
      shell.world.run(&invocation, for: .seconds(1))
    }
    return invocation
  }

  private static func replicas(_ text: String) -> (String) -> String {
    { draft in
      draft.split(separator: "\n", omittingEmptySubsequences: false).map {
        $0.hasPrefix("  replicas: ") ? "  replicas: " + text : String($0)
      }.joined(separator: "\n")
    }
  }

  @Test mutating func whatWasChangedIsPatched() {
    let done = edit("edit deployment/web --output-patch", Self.replicas("5"))
    #expect(drafts[0].hasPrefix("# Please edit the object below. Lines beginning with a '#' will"))
    #expect(drafts[0].contains("\n#\napiVersion: apps/v1\nkind: Deployment\n"))
    #expect(
      done.output == "Patch: {\"spec\":{\"replicas\":5},\"status\":{\"replicas\":5}}\n"
        + "deployment.apps/web edited\n")
    #expect(done.exitCode == 0 && shell.deployment("web")?.spec.replicas == 5)
  }

  @Test mutating func nothingChangedIsNoError() {
    let done = edit { $0 + "# a remark\n" }
    #expect(done.errorOutput == "Edit cancelled, no changes made.\n" && done.exitCode == 0)
  }

  @Test mutating func aCommentInABlockScalarIsData() {
    let script = "#!/bin/sh\n# Say hello.\necho hello\n"
    _ = edit("create configmap tools '--from-literal=run=\(script)'")
    let untouched = edit("edit configmap tools") { $0 }
    #expect(untouched.errorOutput == "Edit cancelled, no changes made.\n")
    _ = edit("edit configmap tools") { $0.replacing("echo hello", with: "echo bye") }
    let stored = edit("get configmap tools -o jsonpath={.data.run}")
    #expect(stored.output == "#!/bin/sh\n# Say hello.\necho bye\n")
  }

  @Test mutating func whatIsInvalidComesBack() {
    let done = edit("edit deployment web", Self.replicas("-3"), Self.replicas("2"))
    #expect(
      drafts[1].contains(
        """
        # reopened with the relevant failures.
        #
        # deployments.apps "web" was not valid:
        # * spec.replicas: Invalid value: -3: must be greater than or equal to 0
        #
        apiVersion: apps/v1

        """), "\(drafts[1])")
    #expect(done.errorOutput == "error: deployments.apps \"web\" is invalid\n")
    #expect(done.output == "deployment.apps/web edited\n" && done.exitCode == 0)
  }

  @Test(arguments: [
    ("[", "yaml: line 17: did not find expected ',' or ']'"),
    ("1\nx", "yaml: line 18: could not find expected ':'"),
  ]) mutating func whatIsNoYAMLComesBack(_ text: String, _ why: String) {
    let done = edit("edit deployment web", Self.replicas(text), { $0 })
    let reason = "# * <nil>: Invalid value: \"The edited file failed validation\": " + why + "\n"
    #expect(drafts[1].contains(reason), "\(drafts[1])")
    #expect(
      done.errorOutput == """
        error: deployments.apps "web" is invalid
        A copy of your changes has been stored to "/tmp/edit.yaml"
        error: Edit cancelled, no valid changes were saved.

        """)
    #expect(done.exitCode == 1)
  }

  @Test mutating func aNameStays() {
    let done = edit { $0.replacing("\n  name: web\n", with: "\n  name: wob\n") }
    #expect(
      done.errorOutput == "A copy of your changes has been stored to \"/tmp/edit.yaml\"\n"
        + "error: At least one of apiVersion, kind and name was changed\n")
    #expect(done.exitCode == 1)
  }

  /// The object is deleted while it is open in the editor.
  @Test mutating func whatIsGoneCannotBePatched() {
    var invocation = KubectlInvocation(line: "edit deployment web", isInteractive: true)
    shell.world.run(&invocation, for: .seconds(1))
    let draft = invocation.draft ?? ""
    shell.ok("delete deployment web")
    invocation.takeEdited(Self.replicas("5")(draft), in: "/tmp/edit.yaml")
    shell.world.run(&invocation, for: .seconds(1))
    #expect(
      invocation.errorOutput == "error: deployments.apps \"web\" could not be found on the server\n"
        + "The edits you made on deleted resources have been saved to \"/tmp/edit.yaml\"\n")
  }

  @Test func whereNobodySitsThereIsNoEditor() throws {
    try Shell.expectRefusal(
      "edit deployment web",
      "error: kubectl edit works on the dashboard's command line only; `kubectl patch` may do "
        + "instead\n")
  }
}
