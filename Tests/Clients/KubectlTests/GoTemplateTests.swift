import TestSupport
import Testing

/// `get -o go-template=`. The expected outputs come from kubectl 1.34 with a deployment `web`.
struct GoTemplateTests {
  @Test func templatesAreFilledIn() throws {
    var shell = try Shell.withWeb()
    for (template, text) in [
      ("{{.spec.replicas}} {{.nope}} {{.nope.x}}", "3 <no value> <no value>"),
      (#"{{range .spec.template.spec.containers}}{{.name}}{{"\n"}}{{end}}"#, "nginx\n"),
      ("{{range $k, $v := .metadata.labels}}{{$k}}={{$v}} {{end}}", "app=web "),
      ("{{range $i, $x := .a}}{{$i}}{{else}}none{{end}}{{range 3}}{{.}}{{end}}", "none012"),
      ("{{if eq .spec.replicas 3}}three{{else if .kind}}other{{end}}", "three"),
      ("{{if .nope}}a{{else if .kind}}b{{else}}c{{end}}", "b"),
      ("{{with $x := .kind}}{{$x}} {{.}}{{else}}no{{end}}", "Deployment Deployment"),
      ("{{ $x := .metadata }}{{$x.name}} {{- 1 -}} \n y {{/* c */}}.", "web1y ."),
      (
        #"{{.metadata.name | printf "%-5s|"}}{{printf "%s %v %q %05d %t %%" .kind 3 .kind 42 true}}"#,
        "web  |Deployment 3 \"Deployment\" 00042 true %"
      ),
      (
        #"{{index .metadata.labels "app"}} {{(index .spec.template.spec.containers 0).name}}"#,
        "web nginx"
      ),
      (#"{{print 1 2 "a" "b" 3}} {{println .kind}}{{len .kind}}"#, "1 2ab3 Deployment\n10"),
      (
        #"{{and 1 0}} {{or 0 "x"}} {{not 1}} {{lt 1 2}} {{eq "a" "b" "a"}} {{ .x.y.z | not }}"#,
        "0 x false true true true"
      ),
      (
        #"{{exists . "spec" "replicas"}} {{"bm8=" | base64decode}} {{`a"b`}}"#,
        "true no a\"b"
      ),
      ("{{.spec.selector}} {{.a |}}", "map[matchLabels:map[app:web]] <no value>"),
      (
        #"{{range 5}}{{if eq . 1}}{{continue}}{{end}}{{if gt . 2}}{{break}}{{end}}{{.}}{{end}}"#,
        "02"
      ),
      (#"{{printf "%d" "x"}} {{printf "%s"}}"#, "%!d(string=x) %!s(MISSING)"),
      (#"{{printf "%99999999999d"}}"#, "%!(NOVERB)"),
    ] {
      #expect(shell.ok("get deploy web -o go-template='\(template)'") == text, "\(template)")
    }
    #expect(shell.ok("get deploy web --template='{{.kind}}'") == "Deployment")
    #expect(shell.ok("get deploy web -o template --template='{{.kind}}'") == "Deployment")
    #expect(shell.ok("get pods -o go-template='{{len .items}}'") == "3")
  }

  @Test(arguments: [
    ("{{.foo", "unclosed action"), ("{{foo}}", "function \"foo\" not defined"),
    ("{{end}}", "unexpected {{end}}"), ("{{else}}", "unexpected {{else}}"),
    ("{{if .a}}", "unexpected EOF"), ("{{$y}}", "undefined variable \"$y\""),
    ("{{|}}", "unexpected \"|\" in command"), ("{{#}}", "unexpected \"#\" in command"),
    ("{{if}}x{{end}}", "missing value for if"), ("{{\"a}}", "unterminated quoted string"),
    ("{{break}}", "{{break}} outside {{range}}"),
    ("{{.metadata.}}", "unexpected <.> in operand"),
  ])
  func whatIsNoTemplate(_ template: String, _ why: String) throws {
    try Shell.expectRefusal(
      "get deploy web -o go-template='\(template)'",
      "error: error parsing template \(template), template: output:1: \(why)\n")
  }

  /// A deeply nested template gives an error instead of overflowing the stack.
  @Test(.enabled(if: Repository.playsLongTests)) func noTemplateIsTooDeep() throws {
    var shell = try Shell.withWeb()
    let parentheses = String(repeating: "(", count: 100_000)
    let choices = String(repeating: "{{else if .a}}", count: 100_000)
    for template in ["{{\(parentheses)", "{{if .a}}\(choices){{end}}"] {
      let answer = shell.refusal("get deploy web -o go-template='\(template)'")
      #expect(answer.hasSuffix(": max expression depth exceeded\n"))
    }
  }

  @Test(arguments: [
    ("{{nil}}", "1:2", "nil", "nil is not a command"),
    (
      "{{.metadata.name.foo}}", "1:11", ".metadata.name.foo",
      "can't evaluate field foo in type interface {}"
    ),
    (
      "{{eq .spec.replicas 2.0}}", "1:2", "eq .spec.replicas 2.0",
      "error calling eq: incompatible types for comparison"
    ),
    ("{{range .kind}}x{{end}}", "1:8", ".kind", "range can't iterate over Deployment"),
    ("{{len .spec.replicas}}", "1:2", "len .spec.replicas", "error calling len: len of type int64"),
    (
      "{{index .spec .none}}", "1:2", "index .spec .none",
      "error calling index: value is nil; should be of type string"
    ),
    (
      "{{index .spec.template.spec.containers .none}}", "1:2",
      "index .spec.template.spec.containers .none",
      "error calling index: cannot index slice/array with nil"
    ),
    ("{{len}}", "1:2", "len", "wrong number of args for len: want 1 got 0"),
    ("{{.kind .kind}}", "1:2", ".kind", "kind is not a method but has arguments"),
    (
      "a\n {{index .spec.template.spec.containers 7}}", "2:3",
      "index .spec.template.spec.containers 7", "error calling index: index out of range: 7"
    ),
  ])
  func whatDoesNotFit(_ template: String, _ place: String, _ node: String, _ why: String) throws {
    var shell = try Shell.withWeb()
    let (out, error, code) = shell.run("get deploy web -o go-template='\(template)'")
    let message = "template: output:\(place): executing \"output\" at <\(node)>: \(why)"
    #expect(out.contains("Error executing template: \(message). Printing more"), "\(out)")
    #expect(error.hasSuffix(": \(message)\n") && code == 1, "\(error)")
  }

  @Test func otherFormatsWithTemplates() throws {
    var shell = try Shell.withWeb()
    #expect(
      shell.ok("get deploy web -o jsonpath-as-json='{.metadata.labels}'")
        == "[\n    {\n        \"app\": \"web\"\n    }\n]\n")
    let file = try TemporaryFile("columns.txt", "NAME  X\n.metadata.name .spec.replicas\n")
    #expect(
      shell.ok("get deploy web -o custom-columns-file=\(file.path)") == "NAME   X\nweb    3\n")
    #expect(
      shell.refusal("get deploy web -o go-template-file=/nope")
        == "error: error reading --template /nope, open /nope: no such file or directory\n")
    #expect(
      shell.refusal("get deploy web -o go-template")
        == "error: template format specified but no template given\n")
  }
}
