import KubeAPI
import Testing

/// kubectl's error messages for files that it cannot parse.
struct ManifestWordsTests {
  private static let head = "apiVersion: v1\nkind: ConfigMap\nmetadata: "

  @Test(arguments: [
    (head + "{name: a}\ndata:\n  a: b\n c: d\n", "line 5: did not find expected key"),
    (head + "{name: a}\ndata:\n  a: @x\n", "line 5: found character that cannot start any token"),
    (head + "name: a\n", "line 3: mapping values are not allowed in this context"),
    (head + "{name: a\n", "line 3: did not find expected ',' or '}'"),
    (head + "{name: \"a\n", "line 4: found unexpected end of stream"),
    (head + "{name: a}\ndata:\n- a\nb\n", "line 7: could not find expected ':'"),
    (head + "{name: *other}\n", "unknown anchor 'other' referenced"),
    (
      head + "\n\tname: a\n",
      "line 4: found character that cannot start any token\n[orrery] indent with spaces, not tabs"
    ),
  ])
  func noYAML(_ text: String, _ why: String) throws {
    try expectRefusal(
      "create", text, "error parsing FILE: error converting YAML to JSON: yaml: \(why)")
  }

  @Test(arguments: [
    (
      #"{"apiVersion": "v1" "kind": "ConfigMap"}"#,
      "json: offset 21: invalid character '\"' after object key:value pair"
    ), (#"{"apiVersion": "v1", "metadata": {"#, "unexpected EOF"),
    ("a: b\n--- c\nd: e\n", "invalid Yaml document separator: c"),
  ])
  func noDocument(_ text: String, _ why: String) throws {
    try expectRefusal("apply", text, "error parsing FILE: \(why)")
  }

  @Test(arguments: [
    ("metadata: {name: a}\n", "[apiVersion not set, kind not set]"),
    ("apiVersion: v1\nmetadata: {name: a}\n", "kind not set"),
    ("apiVersion: 1\nkind: ConfigMap\n", "apiVersion isn't string type"),
    ("- a\n- b\n", "invalid object to validate"),
  ])
  func noObject(_ text: String, _ why: String) throws {
    try expectRefusal(
      "apply", text,
      "error validating \"FILE\": error validating data: \(why); if you choose to ignore these "
        + "errors, turn validation off with --validate=false")
  }

  /// kubectl decodes the metadata itself before it sends a request.
  @Test(arguments: [
    ("{name: 5}", "number into Go struct field ObjectMeta.metadata.name of type string"),
    ("{labels: {a: 1}}", "number into Go struct field ObjectMeta.metadata.labels of type string"),
    ("x", "string into Go struct field metadataOnlyObject.metadata of type v1.ObjectMeta"),
  ])
  func metadataThatCannotBeRead(_ metadata: String, _ why: String) throws {
    for verb in ["apply", "create", "delete"] {
      try expectRefusal(
        verb, Self.head + metadata + "\n",
        "unable to decode \"FILE\": json: cannot unmarshal " + why)
    }
  }

  @Test func whoOnlyDeletesDoesNotValidate() throws {
    try expectRefusal(
      "delete", "metadata: {name: a}\n",
      "unable to decode \"FILE\": Object 'Kind' is missing in '{\"metadata\":{\"name\":\"a\"}}'")
    try expectRefusal("apply", "# nothing\n", "no objects passed to apply")
  }

  private func expectRefusal(_ verb: String, _ text: String, _ words: String) throws {
    let file = try TemporaryFile("bad.yaml", text)
    try Shell.expectRefusal(
      "\(verb) -f \(file.path)", "error: \(words.replacing("FILE", with: file.path))\n")
  }

  /// Documents before the syntax error are applied and those after it are not. Other files are
  /// still applied.
  @Test func theDocumentsBeforeAMistakeCount() throws {
    var shell = try Shell.withWeb()
    func map(_ name: String) -> String { Self.head + "{name: \(name)}\n" }
    let bad = try TemporaryFile(
      "bad.yaml", map("one") + "---\n" + map("two") + " data: {}\n---\n" + map("three"))
    let good = try TemporaryFile("good.yaml", map("four"))
    let (out, error, code) = shell.run("apply -f \(bad.path) -f \(good.path)")
    #expect(out == "configmap/one created\nconfigmap/four created\n" && code == 1)
    #expect(
      error == "error: error parsing \(bad.path): error converting YAML to JSON: yaml: line 3: did "
        + "not find expected key\n")
  }
}
