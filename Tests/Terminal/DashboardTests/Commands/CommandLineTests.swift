import Engine
import Foundation
import KubeAPI
import TerminalCore
import TestSupport
import Testing

@testable import Application
@testable import Dashboard
@testable import Session

extension Desk {
  fileprivate var deployments: [String] {
    state.timeline.world.userObjects(.deployment).map(\.key.name)
  }

  fileprivate mutating func paste(_ text: String) { frame(keys: [.char(":"), .paste(text)]) }

  /// Pastes, presses Enter, and returns what the last command printed.
  @discardableResult
  mutating func enter(_ text: String) -> String {
    frame(keys: [.char(":"), .paste(text), .enter])
    settle()
    return session.command?.text ?? ""
  }
}

struct CommandLineTests {
  @Test(.enabled(if: Repository.playsLongTests)) func theReducerLeavesTheWorldAlone() {
    var app = Desk().loop.app
    let (now, inputs) = (app.session.timeline.now, app.session.timeline.inputs.count)
    let commands = app.state.reduce(.char("f")) + app.state.reduce(.char("."))
    #expect(app.session.timeline.now == now && app.session.timeline.inputs.count == inputs)
    app.run(commands)
    #expect(app.state.timeline.now > now && app.state.observation.faults.count == 1)
  }

  @Test(arguments: ["\n", "\r", "\r\n", " # it's cache next\n\n"])
  func pastedLinesAreSeparateCommands(_ separator: String) {
    var desk = Desk()
    desk.paste("kubectl delete deploy web\(separator)kubectl get deploy cache")
    #expect(desk.text.contains("Enter runs 2 commands") && desk.deployments == ["cache", "web"])
    desk.press("enter")
    desk.settle()
    #expect(desk.deployments == ["cache"] && desk.state.history.count == 2)
    #expect(desk.text.contains("\"web\" deleted") && desk.text.contains("UP-TO-DATE"))
  }

  @Test func anUnbracketedPasteIsNotReadAsHotkeys() {
    var desk = Desk()
    let text = ":kubectl delete deploy web\nkubectl get deploy cache\n"
    desk.frame(keys: text.unicodeScalars.map { $0 == "\n" ? .enter : .char($0) })
    desk.settle()
    #expect(desk.deployments == ["cache"] && desk.text.contains("UP-TO-DATE"))
  }

  @Test func cancellingDropsTheRemainingLines() throws {
    let folder = try TemporaryFolder()
    defer { withExtendedLifetime(folder) {} }
    let backup = folder.url.appendingPathComponent("backup.db")
    var desk = Desk()
    desk.paste("delete deploy web\n")
    desk.press("esc")
    let lines = [
      "fail node/worker-2", "etcdctl snapshot save \(backup.path)",
      "etcdutl snapshot restore \(backup.path)", "fail node/worker-1",
    ]
    desk.enter(lines.joined(separator: "\n") + "\n")
    #expect(desk.text.contains("etcd will be restored"), "\(desk.text)")
    desk.press("esc")
    desk.settle()
    #expect(desk.deployments.count == 2 && desk.state.observation.faults.count == 1)
  }

  @Test(arguments: [
    "$ etcdctl put a b", "sudo ETCDCTL_API=3 etcdctl \\\n  put a \\ \r\n  b\n",
    "export ETCDCTL_API=3\nsudo -E etcdctl put a b # note",
  ])
  func runbookLinesWork(_ text: String) {
    var desk = Desk()
    #expect(desk.enter(text) == "OK\n")
    desk.enter("etcdctl get \\")
    desk.frame(keys: [.char("a"), .enter])
    desk.settle()
    #expect(desk.session.command?.text == "a\nb\n")
  }

  @Test func anOpenQuoteRunsNothing() {
    var desk = Desk()
    let inputs = desk.state.timeline.inputs.count
    desk.enter("delete deploy 'web")
    #expect(desk.state.notice?.role == .error && desk.state.timeline.inputs.count == inputs)
  }

  @Test(arguments: [
    (["cat <<EOF", "delete deploy web", "EOF"], "delete deploy web\n"),
    (["for i in a b", "do echo $i", "done"], "a\nb\n"),
    (["export N=worker-1", "ssh $N hostname"], "worker-1\n"),
    (["echo first", "ssh worker-1 echo $HOME; hostname"], "/root\nworker-1\n"),
    (["export A=b", "ssh worker-1 echo $A; hostname"], "b\nworker-1\n"),
    (["ssh worker-1 'echo $(hostname)'; hostname"], "worker-1\nworkstation\n"),
    (["ssh worker-1 'hostname' | ssh worker-2 'cat'"], "worker-1\n"),
    ([#"ssh worker-1 "echo a | sed '1a\  b'""#], "a\n  b\n"), (["echo early &"], "early\n"),
    (["echo 'a, b c' | awk -F', ' '{print $2}' | xargs -I{} echo '<{}>'"], "<b c>\n"),
    (["ssh worker-2 <<EOF", "hostname", "EOF"], "worker-2\n"),
    (["echo 'a:1 b' | tr -s '[[:space:]]' '\\n'"], "a:1\nb\n"),
    (["alias kg='k get'", "kg deploy web -o name && echo $?"], "deployment.apps/web\n0\n"),
  ])
  func theLineIsAShell(_ lines: [String], _ expected: String) {
    var desk = Desk()
    for line in lines.dropLast() { desk.enter(line) }
    #expect(desk.enter(lines[lines.count - 1]) == expected)
    #expect(desk.deployments.count == 2)
  }

  @Test(arguments: ["get pods -w", "etcdctl watch a"])
  func controlCStopsOnlyTheCommand(_ line: String) {
    var desk = Desk()
    desk.enter(line)
    desk.press("ctrl-c")
    #expect(desk.text.contains("interrupted") && desk.session.command?.exitCode == 130)
    desk.press("ctrl-c")
    #expect(desk.state.overlays.isEmpty && desk.state.effects.isEmpty)
    desk.press("ctrl-c")
    #expect(desk.state.effects == [.quit])
  }

  @Test(arguments: [
    ("grep -ic MASTER", "3\n"), ("grep -v worker | tail -1", "node/master-3\n"),
    ("grep 'r-4\\|r-5'|wc -l", "2\n"), ("grep 'r-4|r-5'", ""), ("grep -w work", ""),
    ("grep -nE -A1 'r-(4|9)$'", "7:node/worker-4\n8-node/worker-5\n"),
    ("sort | head -n 1", "node/master-1\n"),
  ])
  func outputIsFiltered(_ filter: String, _ expected: String) {
    var desk = Desk()
    #expect(desk.enter("get nodes -o name | " + filter) == expected)
    #expect(desk.session.command?.exitCode == (expected.isEmpty ? 1 : 0))
  }

  @Test func aSecretCanBeDecoded() {
    var desk = Desk()
    desk.enter("create secret generic s --from-literal=k=hello")
    #expect(desk.enter("get secret s -o jsonpath='{.data.k}' | base64 -d") == "hello")
  }

  @Test func aRedirectionKeepsAnExistingFile() throws {
    let path = NSTemporaryDirectory() + "/" + UUID().uuidString
    defer { try? FileManager.default.removeItem(atPath: path) }
    var desk = Desk()
    try "deployment.apps/web\n".write(toFile: path, atomically: false, encoding: .utf8)
    #expect(desk.enter("delete deploy web > \(path)").contains("use >| to replace it"))
    #expect(desk.deployments.count == 2)
    desk.enter("get deploy absent >| \(path)")
    #expect(try String(contentsOfFile: path, encoding: .utf8) == "deployment.apps/web\n")
    desk.enter("get deploy cache -o name >| \(path)")
    #expect(try String(contentsOfFile: path, encoding: .utf8) == "deployment.apps/cache\n")
  }

  @Test(arguments: ["add node", "snapshot", "restore", "compact", "log", "etcd", "write"])
  func aHarmlessSearchSelectsNoFault(_ search: String) {
    var desk = Desk()
    desk.frame(keys: [.char("g"), .ctrl("k"), .paste(search), .enter])
    #expect(
      desk.state.timeline.inputs.allSatisfy { if case .fail = $0.input { false } else { true } })
  }

  @Test func tabAndDownReachEveryCommand() throws {
    var desk = Desk()
    desk.press(":")
    let all = desk.state.modes.prompt.completions(
      try #require(desk.state.prompt), in: desk.state.layerContext
    ).choices
    desk.frame(keys: all.indices.map { $0 % 2 == 0 ? .tab : .down })
    #expect(desk.state.prompt?.text == all.last && desk.text.contains("live list"))
    desk.press("down down up")
    #expect(desk.state.prompt?.text == all.first)
  }

  @Test func aCustomKindHasALiveListThatSurvivesARewind() throws {
    let path = NSTemporaryDirectory() + "/" + UUID().uuidString + ".yaml"
    defer { try? FileManager.default.removeItem(atPath: path) }
    let definition = """
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: widgets.example.com}
      spec:
        group: example.com
        scope: Namespaced
        names: {plural: widgets, singular: widget, kind: Widget}
        versions:
        - name: v1
          served: true
          storage: true
          schema: {openAPIV3Schema: {type: object, properties: {size: {type: string}}}}
          additionalPrinterColumns: [{name: Size, type: string, jsonPath: .size}]
      """
    let widget = "apiVersion: example.com/v1\nkind: Widget\nmetadata: {name: a}\nsize: huge"
    var desk = Desk()
    for manifest in [definition, widget] {
      try manifest.write(toFile: path, atomically: true, encoding: .utf8)
      #expect(desk.enter("apply -f " + path).contains("created"))
      desk.press("esc . . .")
    }
    desk.enter("widgets")
    #expect(desk.text.contains("SIZE") && desk.text.contains("huge"))
    desk.press("<")
    #expect(desk.text.contains("No widgets in default"))
  }
}
