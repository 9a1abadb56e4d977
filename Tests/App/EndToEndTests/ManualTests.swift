import Foundation
import TestSupport
import Testing

/// Runs the examples in the README and the manual.
struct ManualTests {
  struct Example: CustomTestStringConvertible {
    let page: String
    let language: String
    let text: String

    var lines: [String] { text.split(separator: "\n").map(String.init) }
    var testDescription: String { "\(page): \(text.prefix(40).prefix { $0 != "\n" })" }

    /// The dashboard commands, without the leading `:`. Commands that need a file are left out.
    var commands: [String] {
      lines.filter {
        $0.hasPrefix(":") || $0.contains(/^kubectl \S/) && !$0.contains(/^[^#]*( -f |\|)/)
      }
      .map { String($0.trimmingPrefix(":")) }
    }

    /// The shell lines that need no terminal.
    var headlessLines: [String] {
      lines.filter {
        $0.contains(
          /^orrery (run|examples|lessons|manual|(lesson|drill) .*--(list|check|handout|source))\b/)
      }
    }
  }

  static let root = Repository.root
  static let topics =
    ((try? FileManager.default.contentsOfDirectory(atPath: root.path + "/Sources/Manual")) ?? [])
    .filter { $0.hasSuffix(".md") }.map { String($0.dropLast(3)) }.sorted()

  static func text(_ path: String) -> String {
    (try? String(contentsOf: root.appending(path: path), encoding: .utf8)) ?? ""
  }

  static let examples: [Example] = (["README.md"] + topics.map { "Sources/Manual/\($0).md" })
    .flatMap { page in
      text(page).matches(of: /(?s)```(\w*)\n(.*?)```/).map {
        Example(page: page, language: String($0.1), text: String($0.2))
      }
    }

  /// Runs `script` in a folder that holds the example, and the files that examples refer to.
  private func run(_ script: String, files: [String: String] = [:]) throws -> OrreryCommand {
    let folder = try TemporaryFolder()
    defer { withExtendedLifetime(folder) {} }
    try FileManager.default.createDirectory(
      at: folder.url.appending(path: "orrery/themes"), withIntermediateDirectories: true)
    _ = try OrreryCommand(["examples", "--write", folder.url.path])
    _ = try folder.write("shop.yaml", Data(folder.read("k8s/shop.yaml").utf8))
    for (name, text) in files { _ = try folder.write(name, Data(text.utf8)) }
    let path = folder.url.path
    let command = try OrreryCommand(
      [], environment: ["TMPDIR": path, "XDG_CONFIG_HOME": path, "XDG_STATE_HOME": path],
      after: "set -e; cd \"$TMPDIR\"; orrery() { \"$0\" \"$@\"; }\n\(script)\nexit")
    #expect(command.exitCode == 0, "\(command.output)\(command.errors)")
    return command
  }

  @Test(
    .enabled(if: Repository.playsLongTests), arguments: examples.filter { $0.language == "yaml" })
  func aFileWorks(example: Example) throws {
    let text = example.text
    if text.contains("kind: Lesson") {
      _ = try run("orrery lesson a.yaml --check", files: ["a.yaml": text])
    } else if text.contains("kind: Drill") || text.contains("kind: Task") {
      _ = try run("orrery drill a.yaml --check", files: ["a.yaml": text])
    } else if text.contains("kind: Scenario") {
      _ = try run("orrery run a.yaml", files: ["a.yaml": text])
    } else if text.hasPrefix("apiVersion:") {
      _ = try run("orrery run a.yaml --until converged", files: ["a.yaml": text])
    } else if text.hasPrefix("  - title:") {
      let opening = """
        apiVersion: orrery/v1
        kind: Lesson
        metadata: {name: slides, title: Slides}
        scenes:

        """
      _ = try run("orrery lesson a.yaml --check", files: ["a.yaml": opening + text])
    } else if text.hasPrefix("  - ") {
      let opening = """
        apiVersion: orrery/v1
        kind: Scenario
        metadata: {name: steps}
        timeline:
          - apply: shop.yaml
          - until: converged

        """
      _ = try run("orrery run a.yaml", files: ["a.yaml": opening + text])
    } else if text.contains(/^(stage|beats):/) {
      let opening = """
        apiVersion: orrery/v1
        kind: Lesson
        metadata: {name: beats, title: Beats}
        scenes:
          - title: A pod
            say: We run a pod.
            run:
              - kubectl: run web --image=nginx
              - {check: It runs, that: {pods: {ready: 1}}, within: 1m}
            explain: It runs.

        """
      let fields = text.split(separator: "\n").map { "    \($0)\n" }.joined()
      _ = try run("orrery lesson a.yaml --check", files: ["a.yaml": opening + fields])
    } else if text.hasPrefix("steps:") {
      let opening = """
        apiVersion: orrery/v1
        kind: Lesson
        metadata: {name: steps, title: Steps}
        scenes:
          - title: The scheduler
            say: One scheduler is active.
            explain: A standby takes over.

        """
      let fields = text.split(separator: "\n").map { "    \($0)\n" }.joined()
      _ = try run("orrery lesson a.yaml --check", files: ["a.yaml": opening + fields])
    } else if text.hasPrefix("- names:") {
      _ = try run("orrery run shop.yaml --images a.yaml --until converged", files: ["a.yaml": text])
    } else if let theme = text.prefixMatch(of: /name: (\w+)/)?.1 {
      let command = try run(
        "orrery --plain --paused --theme \(theme)", files: ["orrery/themes/\(theme).yaml": text])
      #expect(command.errors == "")
    } else {
      #expect(try run("orrery --plain --paused", files: ["orrery/config.yaml": text]).errors == "")
    }
  }

  @Test(
    .enabled(if: Repository.playsLongTests), arguments: examples.filter { !$0.commands.isEmpty })
  func dashboardCommandsWork(example: Example) throws {
    let command = try run(
      "orrery --plain --paused < lines",
      files: ["lines": (example.commands + ["get ns default"]).joined(separator: "\n") + "\n"])
    // One example shows a refusal, which is a step like any other.
    let said = command.output.replacing("You got error 422", with: "")
    #expect(!said.contains(/(?i)error|unknown|expected|usage:/), "\(command.output)")
    #expect(command.output.contains(/default +Active/), "\(command.output)")
  }

  @Test(
    .enabled(if: Repository.playsLongTests),
    arguments: examples.filter { !$0.headlessLines.isEmpty })
  func shellLinesWork(example: Example) throws {
    _ = try run(example.headlessLines.joined(separator: "\n"))
  }

  /// Each of these is an error that lists what the parser accepts.
  @Test(
    .enabled(if: Repository.playsLongTests),
    arguments: [
      "timeline: [{zz: 1}]", "timeline: [{expect: {zz: 1}}]",
      "timeline: [{expect: {pods: {zz: 1}}}]",
      "timeline: [{expect: {event: {zz: 1}}}]", "timeline: [{expect: {etcd: {zz: 1}}}]",
      "timeline: [{expect: {node: a, zz: 1}}]", "timeline: [{expect: {field: {zz: 1}}}]",
      "cluster: {zz: 1}", "cluster: {machines: [{zz: 1}]}", "cluster: {flags: {etcd: {zz: 1}}}",
      "cluster: {flags: {kube-apiserver: {zz: 1}}}",
      "cluster: {flags: {kube-controller-manager: {zz: 1}}}",
    ])
  func theScenarioLanguageIsListed(fields: String) throws {
    let text = "{apiVersion: orrery/v1, kind: Scenario, \(fields)}"
    let error = try OrreryCommand(["run", "-"], input: Data(text.utf8)).errors
    let list = try #require(error.firstMatch(of: /(?:expected|there are) (.*)/)?.1, "\(error)")
    let page = Self.text("Sources/Manual/scenarios.md")
    for word in list.replacing(" or ", with: ", ").split(separator: ", ") {
      #expect(page.contains("`\(word)`") || page.contains("\(word): "), "\(word)")
    }
  }

  @Test func everyCommandIsListed() throws {
    let help = try run("echo help | orrery --plain --paused --empty --masters 1 --workers 0").output
    let pages = Self.topics.map { Self.text("Sources/Manual/\($0).md") }.joined()
    let words = help.matches(of: /\n {2,6}([a-z]+) {2,}/).map(\.1)
    #expect(words.contains("topology"), "\(help)")
    for word in words {
      #expect(pages.contains(":\(word)") || pages.contains("`\(word)"), "\(word)")
    }
  }

  @Test(.enabled(if: Repository.playsLongTests), arguments: topics) func aPageIsBuiltInAndListed(
    topic: String
  ) throws {
    let title = Self.text("Sources/Manual/\(topic).md").dropFirst(2).prefix { $0 != "\n" }
    #expect(try run("orrery manual \(topic)").output.hasPrefix(title + "\n="))
    #expect(Self.text("README.md").contains("(Sources/Manual/\(topic).md)"))
  }

  @Test func aWordOfAHeadingOpensItsPage() throws {
    #expect(try OrreryCommand(["manual", "ingress"]).output.hasPrefix("Network and access\n="))
    #expect(try OrreryCommand(["manual", "zz"]).exitCode == 2)
  }

  @Test(arguments: ["overview", "views"]) func picturesAreLeftOut(topic: String) throws {
    try #require(Self.text("Sources/Manual/\(topic).md").contains("\n!["))
    let output = try OrreryCommand(["manual", topic]).output
    #expect(output.hasPrefix("The \(topic)\n="))
    #expect(!output.contains(/![A-Z\[]|\n\n\n/), "\(output)")
  }

  @Test func theListHasTheReadmesGroups() throws {
    let listed = try run("orrery manual").output.matches(of: /(?m)^([a-z-]+) +(?:(\w+) {2})?/)
      .flatMap { [$0.2, $0.1] }.compactMap { $0 }
    let rows = Self.text("README.md").matches(of: /\n\| (?:\*\*(\w+)\*\*|\[([a-z-]+)\]\S+ \| \w)/)
    #expect(rows.compactMap(\.1) == ["Start", "Teach", "Practise", "Rehearse", "Reference"])
    #expect(listed == rows.compactMap { $0.1 ?? $0.2 })
  }

  @Test(arguments: topics) func linksLeadToPagesAndHeadings(topic: String) {
    let links = Self.text("Sources/Manual/\(topic).md")
      .matches(of: /\]\(([a-z-]+)\.md(?:#([a-z-]+))?/)
    for link in links {
      #expect(Self.topics.contains(String(link.1)))
      guard let anchor = link.2 else { continue }
      let page = Self.text("Sources/Manual/\(link.1).md").lowercased().replacing(" ", with: "-")
      #expect(page.contains("#-\(anchor)\n"), "\(link.0)")
    }
  }
}
