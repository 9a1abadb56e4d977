import Engine
import KubeAPI
import Testing

struct CustomResourceTests {
  static let definition = """
    apiVersion: apiextensions.k8s.io/v1
    kind: CustomResourceDefinition
    metadata: {name: widgets.example.com}
    spec:
      group: example.com
      scope: Namespaced
      names: {kind: Widget, plural: widgets, shortNames: [wd], categories: [toys]}
      versions:
      - name: v1beta1
        served: true
        storage: true
        schema: &schema
          openAPIV3Schema:
            type: object
            properties:
              spec:
                type: object
                required: [color]
                properties:
                  color: {type: string, enum: [red, blue]}
                  size: {type: integer, default: 1, maximum: 10}
                  extra: {type: object, x-kubernetes-preserve-unknown-fields: true}
                  parts:
                    type: array
                    x-kubernetes-list-type: map
                    x-kubernetes-list-map-keys: [id]
                    items: {type: object, required: [id], properties: {id: {type: string}}}
              status: {type: object, properties: {size: {type: integer}}}
      - name: v1
        served: true
        storage: false
        schema: *schema
        selectableFields: [{jsonPath: .spec.color}]
        subresources:
          status: {}
          scale: {specReplicasPath: .spec.size, statusReplicasPath: .status.size}
        additionalPrinterColumns:
        - {name: Color, type: string, jsonPath: .spec.color}
        - {name: Size, type: integer, jsonPath: .spec.size, priority: 1}
    """

  private func widget(_ spec: String, _ metadata: String = "name: a") -> String {
    "apiVersion: example.com/v1\nkind: Widget\nmetadata: {\(metadata)}\nspec: {\(spec)}\n"
  }

  private func withWidget() throws -> Shell {
    var shell = try Shell.withWeb()
    #expect(
      try shell.apply(Self.definition)
        == "customresourcedefinition.apiextensions.k8s.io/widgets.example.com created\n")
    #expect(try shell.apply(widget("color: red")) == "widget.example.com/a created\n")
    return shell
  }

  @Test func listsByNameCategoryVersionAndField() throws {
    var shell = try withWidget()
    shell.ok("wait --for=condition=Established crd/widgets.example.com")
    #expect(shell.ok("get wd -o wide") == "NAME   COLOR   SIZE\na      red     1\n")
    #expect(shell.ok("get toys --field-selector spec.color=red") == "NAME   COLOR\na      red\n")
    #expect(shell.ok("get toys --field-selector spec.color=blue") == "")
    #expect(shell.ok("get widget a -o jsonpath={.apiVersion}") == "example.com/v1")
    #expect(
      shell.ok("get widgets.v1beta1.example.com a -o jsonpath={.apiVersion}")
        == "example.com/v1beta1")
    #expect(
      shell.world.objects(shell.world.registry.customKinds[0]).map(\.kind.version) == ["v1beta1"])
    #expect(shell.ok("api-resources --api-group=example.com -o name") == "widgets.example.com\n")
    #expect(
      shell.ok("explain widget.spec").contains("color\t<string> -required-\n  enum: red, blue"))
    #expect(shell.ok("describe widget a").contains("Color:  red"))
  }

  @Test func appliesScalesAndKeepsStatusApart() throws {
    var shell = try withWidget()
    #expect(try shell.apply(widget("color: red")) == "widget.example.com/a unchanged\n")
    #expect(
      try shell.apply(widget("color: blue, extra: {x: 1}")) == "widget.example.com/a configured\n")
    shell.ok("scale widget a --replicas=4")
    shell.ok("label widget a team=x")
    shell.ok(
      #"patch widget a --subresource=status --type=merge -p '{"status":{"size":2},"spec":{"size":9}}'"#
    )
    #expect(
      shell.ok(#"patch widget a --type=merge -p '{"status":{"size":3},"spec":{"unknown":1}}'"#)
        .contains("no change"))
    #expect(
      shell.ok("get widget a -o jsonpath='{.metadata.generation} {.spec} {.status}'")
        == #"3 {"color":"blue","extra":{"x":1},"size":4} {"size":2}"#)
    #expect(shell.refusal("scale widget a --replicas=11").contains("less than or equal to 10"))
    #expect(shell.refusal("patch widget a -p {}").contains("unknown format"))
  }

  @Test func serverSideApplyMergesListsByTheirKeys() throws {
    var shell = try withWidget()
    for id in ["x", "z"] {
      try shell.apply(widget("parts: [{id: \(id)}]"), "--server-side --field-manager=\(id)")
    }
    #expect(shell.ok("get widget a -o jsonpath={.spec.parts[*].id}") == "x z")
  }

  @Test(arguments: [
    ("size: 2", "spec.color: Required value"),
    ("color: green", #"spec.color: Unsupported value: "green": supported values: "red", "blue""#),
    ("color: red, size: big", #"spec.size in body must be of type integer: "string""#),
    ("color: red, sise: 1", #"strict decoding error: unknown field "spec.sise""#),
    ("color: red, parts: [{id: x}, {id: x}]", #"spec.parts[1]: Duplicate value: {"id":"x"}"#),
  ])
  func refusesWhatTheSchemaForbids(spec: String, message: String) throws {
    var shell = try withWidget()
    #expect(try shell.apply(widget(spec, "name: b"), code: 1).contains(message))
  }

  @Test(arguments: [
    ("plural: widgets", "plural: things", "must be spec.names.plural"),
    ("storage: false", "storage: true", "exactly one version"),
    ("example.com", "example", "at least one dot"),
    ("example.com", "example.k8s.io", "protected groups"),
    ("type: string, enum", "enum", "properties[spec].properties[color].type: Required value"),
    ("scope: Namespaced", "scope: Global", "spec.scope: Unsupported value"),
    ("maximum: 10", "maximum: ten", "of type float64"),
  ])
  func refusesABadDefinition(good: String, bad: String, message: String) throws {
    var shell = try Shell.withWeb()
    #expect(try shell.apply(Self.definition.replacing(good, with: bad), code: 1).contains(message))
    #expect(shell.world.registry.customKinds.isEmpty)
  }

  @Test func deletingTheDefinitionDeletesItsObjectsAndTheirDependents() throws {
    var shell = try withWidget()
    try shell.apply(widget("color: red", "name: held, finalizers: [example.com/hold]"))
    let uid = shell.ok("get widget held -o jsonpath={.metadata.uid}")
    try shell.apply(
      "kind: ConfigMap\napiVersion: v1\nmetadata: {name: child, ownerReferences: [{apiVersion: example.com/v1, kind: Widget, name: held, uid: \(uid)}]}"
    )
    shell.ok("delete crd widgets.example.com --wait=false")
    shell.wait(.seconds(3))
    #expect(shell.ok("get widgets -o name") == "widget.example.com/held\n")
    #expect(try shell.apply(widget("color: red"), code: 1).contains("definition is terminating"))
    shell.ok(#"patch widget held --type=merge -p '{"metadata":{"finalizers":null}}'"#)
    shell.wait(.seconds(3))
    #expect(
      shell.refusal("get widgets") == "error: the server doesn't have a resource type \"widgets\"\n"
    )
    #expect(shell.refusal("get configmap child").contains("not found"))

    try shell.apply(Self.definition.replacing("Namespaced", with: "Cluster"))
    try shell.apply(widget("color: blue", "name: again"))
    shell.wait(.seconds(3))
    #expect(shell.ok("get widgets -n kube-system -o name") == "widget.example.com/again\n")
    #expect(shell.world.monitor.violations.isEmpty)
  }

  @Test func deletingANamespaceDeletesStoredAndCustomObjects() throws {
    var shell = try withWidget()
    shell.ok("create namespace team")
    try shell.apply(widget("color: red") + "---\n" + StoredKindTests.policy, "-n team")
    shell.ok("delete namespace team")
    #expect(shell.ok("get widgets,netpol -A -o jsonpath={..namespace}") == "default")
  }

  @Test func explainStopsAtARecursiveType() throws {
    var shell = try Shell.withWeb()
    #expect(shell.ok("explain crd --recursive").ranges(of: "allOf\t<[]JSONSchemaProps>").count == 1)
  }
}

extension Shell {
  /// Applies a manifest, and returns standard error followed by standard output.
  @discardableResult
  mutating func apply(
    _ manifest: String, _ flags: String = "", code: Int32 = 0,
    _ place: SourceLocation = #_sourceLocation
  ) throws -> String {
    let file = try TemporaryFile("manifest.yaml", manifest)
    let result = withExtendedLifetime(file) { run("apply -f \(file.path) \(flags)") }
    #expect(result.code == code, "\(result.error)", sourceLocation: place)
    return result.error + result.out
  }
}
