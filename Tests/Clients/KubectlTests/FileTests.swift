import Basics
import Foundation
import KubeAPI
import Kubectl
import Testing

/// `apply -f` and `create -f`, and their error messages.
struct FileTests {
  private static let mixed = """
    apiVersion: v1
    kind: ConfigMap
    metadata: {name: first}
    ---
    apiVersion: apps/v1
    kind: Database
    metadata: {name: db}
    spec: {serviceName: db}
    ---
    apiVersion: v1
    kind: ConfigMap
    metadata: {name: second}
    """

  @Test(arguments: ["apply", "create"])
  func aKindThatIsNotModelledKeepsNobodyBack(_ verb: String) throws {
    var shell = try Shell.withWeb()
    let file = try TemporaryFile("mixed.yaml", Self.mixed)
    let (out, error, code) = shell.run("\(verb) -f \(file.path)")
    #expect(out == "configmap/first created\nconfigmap/second created\n")
    #expect(code == 1)
    #expect(
      error == """
        error: resource mapping not found for name: "db" namespace: "" from "\(file.path)": no \
        matches for kind "Database" in version "apps/v1"
        ensure CRDs are installed first

        """)
    #expect(shell.world.object(.configMap, ObjectKey(namespace: "default", name: "second")) != nil)
  }

  @Test func aKindInAnotherVersionIsNamed() throws {
    var shell = try Shell.withWeb()
    let file = try TemporaryFile(
      "old.yaml", "{apiVersion: extensions/v1beta1, kind: Deployment, metadata: {name: web}}\n")
    #expect(
      shell.refusal("apply -f \(file.path)").hasSuffix(
        "ensure CRDs are installed first\nDeployment is in apiVersion apps/v1\n"))
  }

  @Test func whatIsBadIsSaidWhenTheOthersAreThere() throws {
    var shell = try Shell.withWeb()
    let file = try TemporaryFile(
      "mix.yaml",
      """
      {apiVersion: v1, kind: Service, metadata: {name: bad}, spec: {port: 80}}
      ---
      {apiVersion: v1, kind: Secret, metadata: {name: worse}, data: {a: "%"}}
      ---
      {apiVersion: v1, kind: ConfigMap, metadata: {name: good}}

      """)
    let words = { (verb: String) in
      """
      Error from server (BadRequest): error when creating "\(file.path)": Service in version "v1" \
      cannot be handled as a Service: strict decoding error: unknown field "spec.port"
      Error from server (BadRequest): error when creating "\(file.path)": Secret in version "v1" \
      cannot be handled as a Secret: illegal base64 data at input byte 0

      """
    }
    for (verb, done) in [("apply", "created"), ("create", "")] {
      let (out, error, code) = shell.run("\(verb) -f \(file.path)")
      #expect(out == (done.isEmpty ? "" : "configmap/good \(done)\n"))
      #expect(error.hasPrefix(words(verb)), "\(error)")
      #expect(code == 1)
    }
  }

  @Test func aFolderIsItsManifests() throws {
    var shell = try Shell.withWeb()
    let file = try TemporaryFile(
      "b.yaml", "{apiVersion: v1, kind: ConfigMap, metadata: {name: b}}\n")
    let folder = String(file.path.dropLast("b.yaml".count))
    for (name, text) in [
      ("a.json", #"{"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "a"}}"#),
      ("notes.txt", "no manifest"),
    ] {
      try text.write(toFile: folder + name, atomically: true, encoding: .utf8)
    }
    #expect(shell.ok("apply -f \(folder)") == "configmap/a created\nconfigmap/b created\n")
  }

  /// The server warns about manifests that are valid but probably mistaken.
  @Test func theServerWarns() throws {
    var shell = try Shell.withWeb()
    let file = try TemporaryFile(
      "odd.yaml",
      """
      apiVersion: v1
      kind: Pod
      metadata: {name: odd}
      spec:
        nodeSelector: {beta.kubernetes.io/os: linux}
        containers:
        - name: a
          image: nginx
          env: [{name: A, value: "1"}, {name: A, value: "2"}, {name: A, value: "$(A)3"}]
          ports: [{containerPort: 80}, {containerPort: 80}]
      """)
    let (out, error, code) = shell.run("apply -f \(file.path)")
    #expect(out == "pod/odd created\n" && code == 0)
    #expect(
      error == """
        Warning: spec.nodeSelector[beta.kubernetes.io/os]: deprecated since v1.14; use \
        "kubernetes.io/os" instead
        Warning: spec.containers[0].env[1]: hides previous definition of "A", which may be dropped \
        when using apply
        Warning: spec.containers[0].ports[1]: duplicate port definition with \
        spec.containers[0].ports[0]

        """)
  }

  /// `apply` finds existing objects by name, so it requires one.
  @Test func applyWantsNames() throws {
    var shell = try Shell.withWeb()
    let drawn = try TemporaryFile(
      "drawn.yaml", "{apiVersion: v1, kind: ConfigMap, metadata: {generateName: x-}}\n")
    let none = try TemporaryFile("none.yaml", "{apiVersion: v1, kind: ConfigMap, metadata: {}}\n")
    let refusal = "error: from x-: cannot use generate name with apply\n"
    #expect(shell.refusal("apply -f \(drawn.path)") == refusal)
    #expect(shell.refusal("apply --server-side -f \(drawn.path)") == refusal)
    #expect(
      shell.refusal("apply -f \(none.path)") == """
        error: error when retrieving current configuration of:
        Resource: "/v1, Resource=configmaps", GroupVersionKind: "/v1, Kind=ConfigMap"
        Name: "", Namespace: "default"
        from server for: "\(none.path)": resource name may not be empty

        """)
    #expect(
      shell.refusal("apply --server-side -f \(none.path)")
        == "error: resource name may not be empty\n")
    #expect(shell.ok("create -f \(drawn.path)").hasPrefix("configmap/x-"))
  }

  @Test func anUnchangedManifestChangesNothing() throws {
    var shell = try Shell.withWeb()
    let file = try TemporaryFile(
      "d.yaml",
      """
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: d}
      spec:
        selector: {matchLabels: {app: d}}
        template:
          metadata: {labels: {app: d}}
          spec:
            tolerations: [{key: a, operator: Exists, effect: NoSchedule}]
            containers:
            - name: d
              image: nginx
              readinessProbe: {httpGet: {port: 80, path: /}, periodSeconds: 5}
              volumeMounts: [{name: v, mountPath: /v, readOnly: true}]
            volumes: [{name: v, projected: {sources: [{secret: {name: s, items: [{path: b, key: a}]}}]}}]

      """)
    #expect(shell.ok("apply -f \(file.path)") == "deployment.apps/d created\n")
    shell.wait(.seconds(5))
    #expect(shell.ok("apply -f \(file.path)") == "deployment.apps/d unchanged\n")
    #expect(shell.deployment("d")?.metadata.generation == 1)
  }

  @Test func aNamespaceThatIsSaidMustFit() throws {
    var shell = try Shell.withWeb()
    let file = try TemporaryFile(
      "n.yaml", "{apiVersion: v1, kind: ConfigMap, metadata: {name: a, namespace: default}}\n")
    #expect(
      shell.refusal("apply -f \(file.path) -n kube-system")
        == "error: the namespace from the provided object \"default\" does not match the namespace "
        + "\"kube-system\". You must pass '--namespace=default' to perform this operation.\n")
  }

  @Test func severalOfThemStandInLines() throws {
    var shell = try Shell.withWeb()
    let file = try TemporaryFile(
      "two.yaml",
      "{apiVersion: batch/v1, kind: Task, metadata: {name: a}}\n---\n"
        + "{apiVersion: apps/v1, kind: Agent, metadata: {name: b, namespace: x}}\n")
    #expect(
      shell.refusal("apply -f \(file.path)") == """
        resource mapping not found for name: "a" namespace: "" from "\(file.path)": no matches \
        for kind "Task" in version "batch/v1"
        ensure CRDs are installed first
        resource mapping not found for name: "b" namespace: "x" from "\(file.path)": no matches \
        for kind "Agent" in version "apps/v1"
        ensure CRDs are installed first

        """)
  }

  @Test func errorsOfFilesNameThem() throws {
    var shell = try Shell.withWeb()
    #expect(
      shell.refusal("apply -f /nope.yaml") == "error: the path \"/nope.yaml\" does not exist\n")
    let file = try TemporaryFile(
      "twice.yaml", "{apiVersion: v1, kind: ConfigMap, metadata: {name: first}}\n")
    shell.ok("create -f \(file.path)")
    #expect(
      shell.refusal("create -f \(file.path)")
        == "Error from server (AlreadyExists): error when creating \"\(file.path)\": configmaps "
        + "\"first\" already exists\n")
  }

  @Test(arguments: [
    (
      "create deployment web --image=nginx",
      "error: failed to create deployment: deployments.apps \"web\" already exists\n"
    ),
    (
      "create deployment web -n gone --image=nginx",
      "error: failed to create deployment: namespaces \"gone\" not found\n"
    ),
    (
      "create sa default",
      "error: failed to create serviceaccount: serviceaccounts \"default\" already exists\n"
    ),
    (
      "create ns default",
      "Error from server (AlreadyExists): namespaces \"default\" already exists\n"
    ),
    ("create deployment other", "error: required flag(s) \"image\" not set\n"),
    (
      "delete pod x --force --grace-period=5",
      "error: --force and --grace-period greater than 0 cannot be specified together\n"
    ),
    (
      "label deployment web a=-",
      "error: invalid label value: \"a=-\": a valid label must be an empty string or consist of "
        + "alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric "
        + "character (e.g. 'MyValue',  or 'my_value',  or '12345', regex used for validation is "
        + "'(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?')\n"
    ),
    ("help nobody", "error: unknown command \"nobody\" for \"kubectl\"\n"),
  ])
  func refusals(_ line: String, _ text: String) throws {
    try Shell.expectRefusal(line, text)
  }

  @Test func aForcedDeletionWarns() throws {
    var shell = try Shell.withWeb()
    let name = try #require(
      shell.world.objects(.pod).map(\.metadata.name).first { $0.hasPrefix("web") })
    let (out, error, code) = shell.run("delete pod \(name) --force --grace-period=0")
    #expect(code == 0)
    #expect(out == "pod \"\(name)\" force deleted from default namespace\n")
    #expect(
      error == "Warning: Immediate deletion does not wait for confirmation that the running "
        + "resource has been terminated. The resource may continue to run on the cluster "
        + "indefinitely.\n")
    #expect(shell.world.object(.pod, ObjectKey(namespace: "default", name: name)) == nil)
  }

  @Test(arguments: ["", "help", "kubectl help"])
  func helpListsTheVerbs(_ line: String) throws {
    var shell = try Shell.withWeb()
    let text = shell.ok(line)
    let verbs = text.split(separator: "\n").filter { $0.hasPrefix("  ") }.compactMap {
      $0.split(separator: " ").first.map(String.init)
    }
    #expect(verbs == KubectlInvocation.verbs && verbs.contains("rollout"))
  }
}
