import Basics
import Kubectl
import Testing

struct UserInputTests {
  @Test(arguments: ["apply", "create", "replace --force"])
  func anExportedObjectIsCreated(verb: String) throws {
    var shell = try Shell.withWeb()
    shell.ok("create configmap saved --from-literal=a=b")
    let text = "\u{FEFF}" + shell.ok("get cm saved -o yaml").replacing("\n", with: "\r\n")
    let file = try TemporaryFile("saved.yaml", text)
    shell.ok("delete cm saved")
    withExtendedLifetime(file) { _ = shell.ok("\(verb) -f \(file.path)") }
    #expect(shell.ok("get cm saved -o jsonpath={.data.a}") == "b")
  }

  @Test(arguments: [
    "describe cm banner", "get cm banner -o custom-columns=A:.data.a,B:.kind",
    "get cm '\u{1B}[31m\r'", "'\u{1B}[31m\r'",
  ])
  func controlCharactersAreEscaped(line: String) throws {
    var shell = try Shell.withWeb()
    shell.ok("create configmap banner '--from-literal=a=\u{1B}[31m\r'")
    let (out, error, _) = shell.run(line)
    #expect((out + error).contains("^[[31m\\r"))
    #expect(!(out + error).utf8.contains(0x1B))
  }

  @Test(arguments: ["apply -k prod", "delete --kustomize=prod", "kustomize prod"])
  func aKustomizationGetsTheWorkingForm(line: String) {
    #expect(
      KubectlInvocation(line: line).errorOutput.hasSuffix("kubectl kustomize prod | orrery -\n"))
  }

  @Test func theDocumentsOfAFileShareTheAliasLimit() throws {
    let document =
      "apiVersion: v1\nkind: List\nitems: []\nx: [&t " + String(repeating: "x", count: 20_000)
      + String(repeating: ", *t", count: 500) + "]\n---\n"
    let file = try TemporaryFile("aliases.yaml", document + document)
    var shell = try Shell.withWeb()
    let said = withExtendedLifetime(file) { shell.refusal("apply -f \(file.path)") }
    #expect(said.contains("16 MiB of text"))
  }
}
