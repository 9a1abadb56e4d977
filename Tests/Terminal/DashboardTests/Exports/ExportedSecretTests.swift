import Basics
import Engine
import FileAccess
import KubeAPI
import Lessons
import Manifests
import SessionSupport
import TerminalCore
import TestSupport
import Testing

@testable import Application
@testable import Dashboard
@testable import Session
@testable import SessionInterface

/// Nothing that is exported has a Secret's value.
@Suite(.enabled(if: Repository.playsLongTests)) struct ExportedSecretTests {
  /// Values of random words, between which stand the signs that get escaped.
  private struct Values {
    var chance: PRNG
    private(set) var words: [String] = []

    private static let signs: [String] = [" ", "\"", "'", "\\", " \\\\", "$(", "<&", "é", "\n"]

    mutating func word() -> String {
      let letters = Array("ABCDEFGHJKLMPQRSTVWYabcdefghimps23456789")
      words.append(String((0..<9).map { _ in letters[chance.index(below: letters.count)] }))
      return words[words.count - 1]
    }

    mutating func next(isOneLine: Bool = false) -> String {
      let signs = Self.signs.dropLast(isOneLine ? 1 : 0)
      return (0..<3).map { _ in word() + signs[chance.index(below: signs.count)] }.joined() + word()
    }

    /// No escape changes a word. In base64, a word has three spellings, by where it begins.
    func found(in text: String) -> [String] {
      let joined = text.filter { !$0.isWhitespace }
      return words.filter { word in
        let encoded = (0..<3).map { Base64.encode(Array(word.utf8.dropFirst($0).prefix(6))) }
        return ([word] + encoded).contains { joined.utf8.firstRange(of: $0.utf8) != nil }
      }
    }
  }

  private func manifest(_ name: String, _ values: inout Values) -> String {
    let block = values.next().split(separator: "\n").map { "    " + $0 }.joined(separator: "\n")
    return "apiVersion: v1\nkind: Secret\nmetadata: {name: \(name)}\n"
      + "data: {a: \(Base64.encode(Array(values.next().utf8)))}\n"
      + "stringData:\n  b: \(values.next().quotedYAML)\n  c: |\n\(block)\n"
  }

  private func lines(_ values: inout Values) -> [String] {
    func quoted() -> String { ShellWords.quoted(values.next()) }
    let merge = "{\"stringData\":{\"b\":\(JSONValue.string(values.next()).text())}}"
    let encoded = Base64.encode(Array(values.next().utf8))
    return [
      "create secret generic literal --from-literal=a=\(quoted()) --from-literal z=\(quoted())",
      "create secret generic system -n kube-system --from-literal=a=\(quoted())",
      "create secret docker-registry pull --docker-username=robot --docker-password=\(quoted())",
      "create secret generic file --from-file=value.txt",
      "create secret generic env --from-env-file=values.env",
      "create secret tls site --cert=site.crt --key=site.key", "apply -f applied.yaml",
      "apply -f changed.yaml", "replace -f replaced.yaml",
      "kubectl apply -f - <<'EOF'\n\(manifest("typed", &values))EOF",
      "cat piped.yaml | kubectl create -f -", "patch secret literal -p \(ShellWords.quoted(merge))",
      #"patch secret literal --type=json -p '[{"op":"add","path":"/data/c","value":"\#(encoded)"}]'"#,
      "WORD=\(quoted())", "kubectl create secret generic variable --from-literal=a=\"$WORD\"",
      "ssh master-1 kubectl create secret generic node --from-literal=a=\(quoted())",
    ]
  }

  private func exports(of lesson: Lesson) throws -> (texts: [String], warnings: [String]) {
    let export = LessonExport(lesson)
    let page = try LessonPage(export)
    let handouts = [
      try export.handout(isForTeacher: false), try export.handout(isForTeacher: true),
    ]
    return (handouts + [page.html(), page.lastPicture], export.warnings)
  }

  @Test(arguments: Repository.anySeeds(3, cutTo: 1)) func noExportHasAValueForAnySeed(seed: UInt64)
    throws
  {
    var values = Values(chance: PRNG(seed: seed))
    var files = ["value.txt": values.next(), "values.env": "A=\(values.next(isOneLine: true))\n"]
    for (name, kind) in [("site.crt", "CERTIFICATE"), ("site.key", "PRIVATE KEY")] {
      files[name] =
        "-----BEGIN \(kind)-----\n\(values.word())\n\(values.word())\n-----END \(kind)-----\n"
    }
    for name in ["applied", "changed", "replaced"] {
      files[name + ".yaml"] = manifest("applied", &values)
    }
    files["piped.yaml"] = manifest("piped", &values)
    var bench = try Workbench(files)
    bench.session.perform(.mark("Secrets"))
    for line in lines(&values) {
      let output = bench.run(line)
      #expect(bench.session.command?.exitCode == 0, "\(line): \(output)")
    }
    let refused =
      "create secret generic literal --from-literal=a=" + ShellWords.quoted(values.next())
    #expect(bench.run(refused).contains("already exists"))
    bench.run("create configmap plain --from-literal=COLOR=turquoise")
    for line in [
      "get secrets -A -o yaml", "etcdctl get /registry/secrets/default/literal -w json",
      "get secret typed -o jsonpath={.data.b} | base64 -d | cut -c1-9",
    ] {
      bench.run(line)
    }
    bench.run("delete secret system -n kube-system")
    let draft = LessonDraft(bench.session, name: "demo")
    #expect(draft.omissions == [], "\(draft.text)")
    #expect(values.found(in: draft.text) == values.words, "the search finds what is there")
    let (texts, warnings) = try exports(
      of: LessonReader.read(bytes: Array(draft.text.utf8), file: "demo.yaml"))
    #expect(texts.flatMap(values.found) == [] && warnings == [], "\(texts[0])")
    #expect(texts[0].contains("COLOR=turquoise") && texts[2].contains("kubernetes.io/tls"))
  }

  @Test func aPictureOfTheScreenHasNoValue() {
    var values = Values(chance: PRNG(seed: 1))
    var desk = Desk(picture: (80, 24))
    let value = values.next(isOneLine: true) + values.next(isOneLine: true)
    desk.command("create secret generic login --from-literal=a=" + ShellWords.quoted(value))
    for line in ["get secret login -o yaml", "get secret login -o jsonpath={.data.a} | base64 -d"] {
      desk.command(line)
      let picture = desk.loop.screenshot(as: .text, size: (80, 24))
      #expect(values.found(in: desk.text) != [] && values.found(in: picture) == [], "\(picture)")
    }
  }

  @Test func aManifestNeedNotHaveBeenApplied() throws {
    let head = "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\n"
    var bench = try Workbench([
      "shown.yaml": head + "stringData: {a: Violet-3090}",
      "tried.yaml": head + "stringData: {a: Copper-6120}",
    ])
    bench.run("cat shown.yaml")
    bench.run("apply -f tried.yaml --dry-run=client -o yaml")
    let secrets = bench.session.secrets()
    #expect(secrets.mask.hiding(in: "Violet-3090 Copper-6120") == "*********** ***********")
    for (unknown, value) in [
      ("│ data:    │\n│   pin: OTE3 │\n│ kind: Secret", "OTE3"),
      ("stringData:\n  pin: |\n    seven", "seven"),
      (#"{"kind":"Secret","data":{"pin":"OTE3"}}"#, "OTE3"),
    ] {
      let covered = covering(unknown, with: secrets)
      #expect(covered.contains("pin") && !covered.contains(value), "\(covered)")
    }
    #expect(!covering("kind: ConfigMap\ndata:\n  a: b", with: secrets).contains("*"))
  }

  @Test(arguments: [SessionCommand.undo, .startOver, .lesson(.start("tour"))])
  func aValueStaysCoveredOnceItsSecretIsGone(command: SessionCommand) throws {
    var bench = try Workbench()
    // Only the store has this value, since the node's shell computes it.
    bench.run(
      "ssh master-1 'kubectl create secret generic a --from-literal=b=$(echo MARZIPAN77 | tr A-Z a-z)'"
    )
    bench.session.play(command)
    #expect(bench.session.timeline.world.objects(.secret).allSatisfy { $0.key.name != "a" })
    #expect(bench.session.secrets().mask.hiding(in: "marzipan77") == "**********")
  }

  @Test func aValueThatWasUndoneIsCoveredInTheResumedRun() throws {
    var bench = try Workbench()
    let state = PrivateFolder(bench.path("../saved"))
    var files = SessionFiles()
    files.run = RunPart(in: state)
    bench.run("create secret generic a --from-literal=b=marzipan77")
    bench.session.play(.undo)
    #expect(files.finish(bench.session).error == nil)
    let run = try #require(SavedRun.all(in: state).first)
    var resumed = try EarlierWork(run).session(ClusterSession.Options())
    #expect(resumed.secrets().mask.hiding(in: "marzipan77") == "**********")
  }

  private func covering(_ text: String, with secrets: ScreenSecrets) -> String {
    var buffer = CellBuffer(width: 60, height: 4, style: .plain)
    for (row, line) in text.split(separator: "\n").enumerated() {
      buffer.text(String(line), x: 0, y: row, style: .plain)
    }
    buffer.hideSecrets(secrets)
    return buffer.plainText()
  }

  @Test func aPictureHasNoPieceOrEncodingOfAValue() {
    var desk = Desk(picture: (80, 24))
    desk.command(
      "create secret generic db --from-literal=pin=917 --from-literal=word=Xq7swordfish42")
    desk.command("create secret generic typo --from-literl=other=opensesame")
    var session = desk.session
    let secrets = session.secrets()
    #expect(secrets.mask.hiding(in: "opensesame") == "**********")
    let encoded = Base64.encode(Array("a:Xq7swordfish42".utf8))
    for text in ["word=Xq7swo│", "│fish42  Ready", "word=Xq…", "WHE3c3dv", encoded] {
      let left = covering(text, with: secrets).replacing(/word=|Ready|…|│|\*|\s/, with: "")
      #expect(left.isEmpty, "\(text) leaves \(left)")
    }
    #expect(covering("19170 passwords, 917 pods", with: secrets).hasPrefix("19170 passwords, 917"))
    desk.command("get secret db -o jsonpath={.data.pin} | base64 -d")
    #expect(desk.text.contains(/│ *917\s/))
    #expect(!desk.loop.screenshot(as: .text, size: (80, 24)).contains(/│ *917\s/))
  }

  @Test func aMisspeltCommandShowsNoValue() throws {
    let lines = [
      "create secret generic a --from-literl=a=walrus1", "create secret generic a a=walrus2",
      "creat secrets generic a --from-literal a=walrus3",
      "create secret docker-registry a --docker-pasword=walrus4",
    ]
    let steps = lines.map { "{kubectl: \($0), exitCode: 1, show: true}" }.joined(separator: ", ")
    let handout = try lesson(running: steps).handout(isForTeacher: true)
    #expect(handout.contains("--from-literl=a=") && !handout.contains("walrus"), "\(handout)")
  }

  private func lesson(running steps: String) throws -> Lesson {
    let text = """
      apiVersion: orrery/v1
      kind: Lesson
      metadata: {name: own, title: Own}
      cluster: {masters: 1, workers: 1}
      scenes: [{title: T, say: S, run: [\(steps)]}]
      """
    return try LessonReader.read(bytes: Array(text.utf8), file: "own.yaml")
  }

  @Test func aNameStaysReadableAndIsWarnedOf() throws {
    let (texts, warnings) = try exports(
      of: lesson(
        running:
          "{kubectl: create secret generic postgres --from-literal=user=postgres --from-literal=pin=42}"
      ))
    #expect(
      texts[0].contains("generic postgres --from-literal=user=xxxxxxxx --from-literal=pin=xx"))
    #expect(
      warnings.count == 1 && warnings[0].contains("user in the Secret default/postgres"),
      "\(warnings)")
  }

  @Test func aComputedValueIsMaskedAndWarnedOf() throws {
    let (texts, warnings) = try exports(
      of: lesson(
        running: """
          {ssh: workstation, run: "kubectl create secret generic made --from-literal=a=`echo SWORDFISH | tr A-Z a-z`"}, \
          {kubectl: get secret made -o yaml, show: true}
          """))
    #expect(texts[2].contains("a: ************") && !texts.joined().contains("c3dvcmRmaXNo"))
    #expect(warnings.count == 1 && warnings[0].contains("the Secret default/made"), "\(warnings)")
  }

  @Test func aLessonThatNeedsItsValueIsMaskedAndWarnedOf() throws {
    let (texts, warnings) = try exports(
      of: lesson(
        running: "{kubectl: create secret generic made --from-literal=a=swordfish}, "
          + "{kubectl: get secret made -o yaml, output: c3dv, show: true}"))
    #expect(!texts.joined().contains("swordfish") && !texts.joined().contains("c3dvcmRmaXNo"))
    #expect(warnings.count == 1 && warnings[0].contains("fails with stand-ins"), "\(warnings)")
  }
}
