import KubeAPI
import Testing

/// `-o jsonpath` templates and the output that real kubectl gives for them.
struct JSONPathTests {
  private static let nodes = """
    {"kind": "List", "items": [
      {"metadata": {"name": "a", "labels": {"topology.kubernetes.io/zone": "north", "tier": "1"}},
       "spec": {"podCIDR": "10.0.0.0/24", "taints": [{"key": "x"}, {"key": "y"}]},
       "status": {"ready": true, "capacity": {"cpu": "4"},
         "conditions": [{"type": "Ready", "status": "True"}, {"type": "Full", "status": "False"}]}},
      {"metadata": {"name": "b", "labels": {"topology.kubernetes.io/zone": "south"}},
       "spec": {"podCIDR": "10.0.1.0/24", "taints": [{"key": "z"}], "unschedulable": true},
       "status": {"ready": false, "capacity": {"cpu": "8"}, "note": null,
         "conditions": [{"type": "Ready", "status": "Unknown"}]}}
    ], "sizes": [5, 2, 6, 1], "weights": [1.5, 2], "text": "a<b"}
    """

  private func filled(_ template: String, allowsMissingKeys: Bool = true) throws -> String {
    try JSONPathTemplate(template).text(
      for: JSONParser.parse(Self.nodes), allowsMissingKeys: allowsMissingKeys)
  }

  @Test(arguments: [
    ("plain text", "plain text"), ("", ""), ("{}", ""),
    (#"{.items[0].metadata.name}{"\n"}"#, "a\n"),
    (#"{.kind}{"\t{}\x21"}{'\'q\''}"#, "List\t{}!'q'"),
    ("{.items[0].metadata.name}: {.items[0].status.ready}", "a: true"),
    ("before-{.nothing.there}-after", "before--after"),
    // Paths
    ("{.items[*].metadata.name}", "a b"), ("{$.items[1].metadata.name}", "b"),
    ("{.items[-1].metadata.name}", "b"), ("{.sizes[0:2]}", "5 2"), ("{.sizes[:-1]}", "5 2 6"),
    ("{.sizes[1:]}", "2 6 1"), ("{.sizes[::2]}", "5 6"), ("{.sizes[7:7]}", ""),
    ("{.sizes[0,2]}", "5 6"), ("{.weights[*]}", "1.5 2"),
    ("{..podCIDR}", "10.0.0.0/24 10.0.1.0/24"),
    ("{.items[*]..key}", "x y z"), ("{.items[1].status.capacity.*}", "8"),
    ("{.items[0]['metadata.name', 'status.capacity']}", #"a {"cpu":"4"}"#),
    ("{['kind']}", "List"),
    // Dots in a key must be escaped even inside quotes, because quoted text is parsed as a path
    // too.
    (#"{.items[0].metadata.labels.topology\.kubernetes\.io/zone}"#, "north"),
    (#"{.items[0].metadata.labels['topology\.kubernetes\.io/zone']}"#, "north"),
    ("{.items[0].metadata.labels['topology.kubernetes.io/zone']}", ""),
    // Filters
    (#"{.items[*].status.conditions[?(@.type=="Ready")].status}"#, "True Unknown"),
    ("{.items[?(@.spec.unschedulable)].metadata.name}", "b"),
    ("{.items[?(@.status.ready==true)].metadata.name}", "a"), ("{.sizes[?(@<5)]}", "2 1"),
    ("{.sizes[?(@ >= 5)]}", "5 6"), ("{.items[?(@.metadata.name != 'a')].metadata.name}", "b"),
    (#"{.items[?(@.metadata.labels.tier=="1")].metadata.name}"#, "a"),
    // Ranges
    (
      #"{range .items[*]}{.metadata.name}{"\t"}{.spec.podCIDR}{"\n"}{end}"#,
      "a\t10.0.0.0/24\nb\t10.0.1.0/24\n"
    ),
    (
      "{range .items[*]}{.metadata.name}:{range .spec.taints[*]} {.key}{end};{end}{.kind}",
      "a: x y;b: z;List"
    ),
    ("{range .none[*]}{.a}{range .b[*]}{.c}{end}{end}{.kind}", "List"),
    ("{range .sizes[0:2]}<{@}>{end}", "<5><2>"),
    // Values
    ("{.sizes}", "[5,2,6,1]"), ("{.items[1].status.note}", "null"), ("{.text}", "a<b"),
    (#"{.items[0].status.conditions[0]}"#, #"{"status":"True","type":"Ready"}"#),
    ("{.items[0].spec.taints[*]}", #"{"key":"x"} {"key":"y"}"#),
  ]) func templates(_ template: String, _ text: String) throws {
    #expect(try filled(template) == (template == "{}" ? try everything() : text))
  }

  /// The whole test document as Go encodes it: with sorted keys and `<` escaped.
  private func everything() throws -> String {
    try JSONParser.parse(Self.nodes).sorted.text().split(separator: "<").joined(
      separator: "\\u003c")
  }

  @Test(arguments: [
    ("{.a", "unclosed action"), ("{", "unclosed action"), ("{.a[", "unterminated array"),
    ("{.a[x]}", "invalid array index x"), ("{....a}", "invalid multiple recursive descent"),
    ("{[?(@.a==1}", "unterminated filter"), (#"{"a}"#, "unterminated quoted string"),
    (#"{"\q"}"#, #"unquote string "\q" error invalid syntax"#),
    ("{.a #}", "unrecognized character in action: U+0023 '#'"), (#"{.a\"#, "unclosed action"),
    ("{+}", "cannot parse number +"),
  ]) func whatIsNoTemplate(_ text: String, _ message: String) {
    #expect(throws: JSONPathProblem(message)) { try JSONPathTemplate(text) }
  }

  @Test(arguments: [
    ("{.kind.name.x}", "name is not found"), ("{name}", "unrecognized identifier name"),
    ("{end}", "not in range, nothing to end"), ("{.kind[0]}", "string is not array or slice"),
    ("{.items[0].spec[0]}", "map[string]interface {} is not array or slice"),
    ("{.sizes[4]}", "array index out of bounds: index 4, length 4"),
    ("{.sizes[3:1]}", "starting index 3 is greater than ending index 1"),
    ("{.sizes[::0]}", "step must be > 0"), ("{.sizes[?(@<>1)]}", "unrecognized filter operator <>"),
    ("{.sizes[?(@=='5')]}", "incompatible types for comparison"),
    ("{.items[?(@.spec==1)]}", "invalid type for comparison"),
    ("{.kind[?(@.a)]}", "List is not array or slice and cannot be filtered"),
  ]) func whatDoesNotFit(_ template: String, _ message: String) {
    #expect(throws: JSONPathProblem(message)) { try filled(template, allowsMissingKeys: false) }
  }

  @Test func objectsAreEqualWhateverTheOrderOfTheirFields() throws {
    func json(_ text: String) throws -> JSONValue { try JSONParser.parse(text) }
    #expect(try json(#"{"a":1,"b":[{"c":2,"d":3}]}"#) == json(#"{"b":[{"d":3,"c":2}],"a":1}"#))
    #expect(try json(#"{"a":1,"b":2}"#) != json(#"{"b":1,"a":2}"#))
    #expect(try json(#"{"a":1,"b":2}"#) != json(#"{"a":1,"c":2}"#))
    #expect(try json(#"{"a":1}"#) != json(#"{"a":1,"b":2}"#))
    #expect(try json("[1,2]") != json("[2,1]"))
  }
}
