import Basics
import KubeAPI
import Testing

/// `set env`, `set resources` and `set selector`.
struct SetTests {
  private func variables(_ shell: Shell) -> [String] {
    let containers = shell.deployment("web")?.spec.template.spec.containers ?? []
    return (containers.first?.carried["env"]?.arrayValue ?? []).map { $0.text() }
  }

  @Test func variablesAreSetListedAndTakenOff() throws {
    var shell = try Shell.withWeb()
    #expect(
      shell.ok("set env deploy/web MODE=fast NOTE='a b=c'") == "deployment.apps/web env updated\n")
    #expect(
      variables(shell) == [
        #"{"name":"MODE","value":"fast"}"#, #"{"name":"NOTE","value":"a b=c"}"#,
      ])
    // Nothing is printed for an unchanged object.
    #expect(shell.ok("set env deployment web MODE=fast") == "")
    #expect(
      shell.refusal("set env deploy/web MODE=slow --overwrite=false")
        == "error: deployments/web 'MODE' already has a value (fast), and --overwrite is false\n")
    #expect(
      shell.ok("set env deployments --all MODE=slow NOTE-") == "deployment.apps/web env updated\n")
    #expect(
      shell.ok("set env deploy/web --list") == "# Deployment web, container nginx\nMODE=slow\n")
    #expect(shell.ok("set env deploy/web MODE-") == "deployment.apps/web env updated\n")
    #expect(variables(shell).isEmpty)
  }

  @Test func variablesComeFromAConfigMap() throws {
    var shell = try Shell.withWeb()
    shell.ok("create configmap settings --from-literal=db-url=x --from-literal=MODE=y")
    let (out, error, code) = shell.run("set env deploy/web --from=configmap/settings --prefix=APP_")
    #expect(out == "deployment.apps/web env updated\n" && code == 0)
    #expect(error == "Warning: key db-url transferred to DB_URL\n")
    #expect(
      shell.ok("set env deploy/web --list") == """
        # Deployment web, container nginx
        # APP_MODE from configmap settings, key MODE
        # APP_DB_URL from configmap settings, key db-url

        """)
  }

  @Test func resourcesAreSetWhereTheContainersAreMeant() throws {
    var shell = try Shell.withWeb()
    #expect(
      shell.ok("set resources deploy web -c 'ng*x' --limits=cpu=200m,memory=64Mi --requests=cpu=0")
        == "deployment.apps/web resource requirements updated\n")
    let resources = shell.deployment("web")?.spec.template.spec.containers.first?.resources
    #expect(resources?.limits.entries.map(\.quantity.text) == ["200m", "64Mi"])
    #expect(resources?.requests.entries.map(\.name) == ["cpu"])
    #expect(
      shell.refusal("set resources deploy web -c other --limits=cpu=1")
        == "error: unable to find container named other\n")
  }

  @Test func aServicesSelectorIsReplaced() throws {
    var shell = try Shell.withWeb()
    func selector(_ shell: Shell) -> String? {
      shell.world.object(.service, ObjectKey(namespace: "default", name: "web"))?.service
        .map { LabelSelector(matchLabels: $0.spec.selector).text }
    }
    shell.ok("expose deployment web --port=80")
    #expect(selector(shell) == "app=web")
    #expect(
      shell.ok("set selector service web tier=front --dry-run=client")
        == "service/web selector updated (dry run)\n")
    #expect(selector(shell) == "app=web")
    #expect(
      shell.ok("set selector service/web tier=front,track=new") == "service/web selector updated\n")
    #expect(selector(shell) == "tier=front,track=new")
    #expect(
      shell.refusal("set selector service web 'tier in (a,b)'")
        == "error: match expression [{tier In [a b]}] not supported on this object\n")
  }

  @Test(arguments: [
    ("set selector", "one selector is required"),
    ("set selector deploy web a=b", "setting a selector is only supported for Services"),
    (
      "set env A=b",
      "one or more resources must be specified as <resource> <name> or <resource>/<name>"
    ),
    (
      "set env deploy/web A=b deploy/web",
      "all resources must be specified before environment changes: deploy/web A=b deploy/web"
    ),
    (
      "set env deploy/web A=b A-",
      "can not both modify and remove the same environment variable in the same command"
    ),
    (
      "set env deploy/web --keys=a",
      "when specifying --keys, a configmap or secret must be provided with --from"
    ),
    (
      "set env node/worker-1 A=b",
      "nodes/worker-1 the object is not a pod or does not have a pod template: *v1.Node"
    ),
    (
      "set resources deploy web",
      "you must specify an update to requests or limits (in the form of --requests/--limits)"
    ),
    (
      "set resources deploy web --limits=cpu",
      "Invalid argument syntax cpu, expected <resource>=<value>"
    ),
  ])
  func whatCannotBeIsSaid(_ line: String, _ text: String) throws {
    try Shell.expectRefusal(line, "error: \(text)\n")
  }
}
