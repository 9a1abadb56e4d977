import Basics
import KubeAPI
import Testing

/// Other verbs that take a file: `diff`, `replace`, `get -f`, `apply --server-side`.
struct FileVerbTests {
  private static func settings(_ mode: String, _ more: String = "") -> String {
    """
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: settings
    data:
      mode: \(mode)
    \(more)
    """
  }

  @Test func aDiffShowsWhatApplyingWouldChange() throws {
    var shell = try Shell.withWeb()
    let file = try TemporaryFile("settings.yaml", Self.settings("fast"))
    let (made, _, first) = shell.run("diff -f \(file.path)")
    #expect(first == 1 && made.contains("\n@@ -0,0 +1,") && made.contains("\n+  mode: fast\n"))
    shell.ok("apply -f \(file.path)")
    #expect(shell.ok("diff -f \(file.path)") == "")

    let changed = try TemporaryFile("settings.yaml", Self.settings("slow", "  size: \"3\""))
    let (out, error, code) = shell.run("diff -f \(changed.path)")
    #expect(code == 1 && error == "")
    let lines = out.split(separator: "\n").map(String.init)
    let name = "v1.ConfigMap.default.settings"
    #expect(lines[0].hasPrefix("diff -u -N /tmp/LIVE-") && lines[0].hasSuffix(name))
    #expect(lines[1].hasPrefix("--- /tmp/LIVE-") && lines[2].hasPrefix("+++ /tmp/MERGED-"))
    #expect(
      lines[3...6] == [
        "@@ -1,6 +1,7 @@", " apiVersion: v1", " data:", "-  mode: fast",
      ])
    #expect(lines[7...9] == ["+  mode: slow", "+  size: \"3\"", " kind: ConfigMap"])
    // Nothing was stored.
    #expect(shell.ok("get cm settings -o jsonpath={.data.mode}") == "fast")
    #expect(shell.run("diff -f /nowhere.yaml").code == 2)
  }

  @Test func aSecretsValuesAreNotShown() throws {
    var shell = try Shell.withWeb()
    func manifest(_ value: String) -> String {
      "{apiVersion: v1, kind: Secret, metadata: {name: keys}, data: {a: \(value), b: c2FtZQ==}}"
    }
    let file = try TemporaryFile("keys.yaml", manifest("b25l"))
    shell.ok("apply -f \(file.path)")
    let changed = try TemporaryFile("keys.yaml", manifest("dHdv"))
    let (out, _, code) = shell.run("diff -f \(changed.path)")
    #expect(code == 1)
    #expect(out.contains("\n-  a: '*** (before)'\n+  a: '*** (after)'\n   b: '***'\n"), "\(out)")
  }

  @Test func aReplacementIsTheWholeObject() throws {
    var shell = try Shell.withWeb()
    let file = try TemporaryFile("settings.yaml", Self.settings("fast", "  size: \"3\""))
    #expect(
      shell.refusal("replace -f \(file.path)")
        == "Error from server (NotFound): error when replacing \"\(file.path)\": configmaps "
        + "\"settings\" not found\n")
    shell.ok("create -f \(file.path)")
    shell.ok("label cm settings a=b")
    let smaller = try TemporaryFile("settings.yaml", Self.settings("slow"))
    #expect(shell.ok("replace -f \(smaller.path)") == "configmap/settings replaced\n")
    let key = ObjectKey(namespace: "default", name: "settings")
    let map = try #require(shell.world.object(.configMap, key)?.configMap)
    #expect(map.data == ["mode": "slow"] && map.metadata.labels.isEmpty)
    #expect(
      shell.refusal("replace -f \(smaller.path) --grace-period=3")
        == "error: --grace-period must have --force specified\n")
    let nameless = try TemporaryFile("nameless.yaml", "apiVersion: v1\nkind: ConfigMap\n")
    #expect(
      shell.refusal("replace -f \(nameless.path)")
        == "error: error when replacing \"\(nameless.path)\": resource name may not be empty\n")
  }

  /// Most pod fields are immutable, so the pod is deleted and recreated.
  @Test func aForcedReplacementIsANewObject() throws {
    var shell = try Shell.withWeb()
    shell.ok("run box --image=busybox -- sleep 1000")
    shell.wait(.seconds(10))
    let old = try #require(shell.pod("box")?.metadata.uid)
    let text = shell.ok("run box --image=nginx --dry-run=client -o yaml")
    let file = try TemporaryFile("box.yaml", text)
    #expect(
      shell.ok("replace --force -f \(file.path)")
        == "pod \"box\" deleted from default namespace\npod/box replaced\n")
    let new = try #require(shell.pod("box"))
    #expect(new.metadata.uid != old && new.spec.containers.map(\.image) == ["nginx"])
  }

  @Test func aForcedApplyMakesAnewWhatCannotChange() throws {
    var shell = try Shell.withWeb()
    let old = try #require(shell.deployment("web")?.metadata.uid)
    let text = shell.ok("create deployment web --image=nginx --dry-run=client -o yaml")
    let file = try TemporaryFile(
      "web.yaml", text.replacing("app: web", with: "app: shop"))
    #expect(shell.refusal("apply -f \(file.path)").contains("field is immutable"))
    #expect(shell.ok("apply --force -f \(file.path)") == "deployment.apps/web configured\n")
    let new = try #require(shell.deployment("web"))
    #expect(new.metadata.uid != old && new.spec.selector?.text == "app=shop")
  }

  @Test(arguments: ["create", "apply"])
  func unknownFieldsAreLeftOutWithoutValidation(_ verb: String) throws {
    var shell = try Shell.withWeb()
    let file = try TemporaryFile(
      "settings.yaml",
      "{apiVersion: v1, kind: ConfigMap, metadata: {name: a, nmae: b}, data: {a: b}, dat: {}}")
    #expect(shell.refusal("\(verb) -f \(file.path)").contains("unknown field \"metadata.nmae\""))
    #expect(shell.ok("\(verb) -f \(file.path) --validate=false") == "configmap/a created\n")
  }

  @Test func theCauseOfAChangeIsRecorded() throws {
    var shell = try Shell.withWeb()
    let (out, error, code) = shell.run("scale deploy/web --replicas=2 --record")
    #expect(out == "deployment.apps/web scaled\n" && code == 0)
    #expect(error == "Flag --record has been deprecated, --record will be removed in the future\n")
    #expect(
      shell.deployment("web")?.metadata.annotations["kubernetes.io/change-cause"]
        == "kubectl scale deploy/web --replicas=2 --record=true")
  }

  @Test func someFlagsChangeNothing() throws {
    var shell = try Shell.withWeb()
    #expect(
      shell.ok(
        "get deploy -o name -v=6 --request-timeout=5s --chunk-size=0 "
          + "--context=kubernetes-admin@kubernetes") == "deployment.apps/web\n")
  }

  @Test func aFileNamesWhatIsGot() throws {
    var shell = try Shell.withWeb()
    let file = try TemporaryFile("settings.yaml", Self.settings("fast"))
    #expect(
      shell.refusal("get -f \(file.path)")
        == "Error from server (NotFound): configmaps \"settings\" not found\n")
    shell.ok("apply -f \(file.path)")
    #expect(shell.ok("get -f \(file.path) -o name") == "configmap/settings\n")
    #expect(shell.ok("describe -f \(file.path)").hasPrefix("Name:         settings\n"))
    #expect(
      shell.refusal("get pods -f \(file.path)")
        == "error: when paths, URLs, or stdin is provided as input, you may not specify resource "
        + "arguments as well\n")
  }

  @Test func theServerKnowsWhoseAFieldIs() throws {
    var shell = try Shell.withWeb()
    let file = try TemporaryFile("settings.yaml", Self.settings("fast"))
    #expect(
      shell.ok("apply --server-side --field-manager=alice -f \(file.path)")
        == "configmap/settings serverside-applied\n")
    let changed = try TemporaryFile("settings.yaml", Self.settings("slow"))
    #expect(
      shell.refusal("apply --server-side -f \(changed.path)").hasPrefix(
        "error: Apply failed with 1 conflict: conflict with \"alice\": .data.mode\n"
          + "Please review the fields above--they currently have other managers."))
    #expect(
      shell.ok("apply --server-side --force-conflicts -f \(changed.path)")
        == "configmap/settings serverside-applied\n")
    let shown = shell.ok("get cm settings -o yaml")
    #expect(shown.contains("mode: slow") && !shown.contains("managedFields"))
    #expect(
      shell.refusal("apply --force-conflicts -f \(changed.path)")
        == "error: --force-conflicts only works with --server-side\n")
    let misspelt = try TemporaryFile("settings.yaml", Self.settings("slow", "dat: {}"))
    #expect(
      shell.refusal("apply --server-side -f \(misspelt.path)")
        == "Error from server: failed to create typed patch object (default/settings; /v1, "
        + "Kind=ConfigMap): .dat: field not declared in schema\n")
  }

  /// Field validation is as strict when `apply` updates an object as when it creates one.
  @Test func aMisspeltFieldIsRefused() throws {
    var shell = try Shell.withWeb()
    let file = try TemporaryFile("settings.yaml", Self.settings("fast"))
    shell.ok("apply -f \(file.path)")
    let misspelt = try TemporaryFile("settings.yaml", Self.settings("fast", "dat: {}"))
    let text = shell.refusal("apply -f \(misspelt.path)")
    #expect(text.hasPrefix("The request is invalid: patch: Invalid value: \"map[dat:map[]"))
    #expect(text.hasSuffix(": strict decoding error: unknown field \"dat\"\n"))
  }
}
