import Foundation
import Ncurses
import TerminalCore
import TestSupport
import Testing

/// Pipes, prompts and progress output, which need both a shell and a terminal.
@Suite(.serialized) final class TerminalInputTests {
  let folder: TemporaryFolder
  var terminal: PseudoTerminal?
  var screen = VTScreen(width: 160, height: 40)

  init() throws {
    folder = try TemporaryFolder()
    _ = try folder.write("map.yaml", Data(UserFileTests.map.utf8))
  }

  deinit {
    guard let terminal else { return }
    kill(-terminal.child, SIGKILL)
    _ = terminal.wait()
    terminal.close()
  }

  func start(_ line: String) {
    let script = """
      cd '\(folder.url.path)'; mkdir tmp lab
      export TERM=xterm-256color LANG=C.UTF-8 TMPDIR="$PWD/tmp"
      export XDG_CONFIG_HOME="$PWD" XDG_STATE_HOME="$PWD"
      orrery() { '\(Repository.binary.path)' "$@" --masters 1 --workers 1; }
      \(line); echo "exit $?"; read end
      """
    terminal = PseudoTerminal(running: ["/bin/sh", "-c", script], width: 160, height: 40)
  }

  func see(_ text: String, after keys: String = "") throws {
    if !keys.isEmpty { terminal?.type(keys) }
    let deadline = Date() + 60
    while !screen.buffer.plainText().contains(text), Date() < deadline,
      let bytes = terminal?.read(timeoutMilliseconds: 100)
    {
      screen.feed(bytes)
    }
    try #require(screen.buffer.plainText().contains(text))
  }

  @Test func pipedManifestsOpenAndARejectedEditLeavesNoTemporaryFile() throws {
    start(
      "export KUBE_EDITOR='sed -i s/ConfigMap/Secret/'; cat map.yaml | orrery - -n shop --paused")
    try see("PAUSE")
    try see("A copy of your changes", after: ":edit cm a\r")
    let path = folder.url.path
    #expect(try FileManager.default.contentsOfDirectory(atPath: path + "/tmp") == [])
    let kept = try String(contentsOfFile: path + "/orrery/rejected-edit.yaml", encoding: .utf8)
    #expect(kept.contains("kind: Secret") && kept.contains("namespace: shop"))
  }

  @Test(arguments: [("y\r", "PAUSE"), ("\r", "exit 2")])
  func theDashboardAsksBeforeAnOutsideRead(answer: String, result: String) throws {
    _ = try folder.write("s.yaml", Data((UserFileTests.header + "- apply: link.yaml\n").utf8))
    start("mv s.yaml lab; cd lab; ln -s ../map.yaml link.yaml; orrery s.yaml --paused")
    try see("[y/N]")
    try see("s.yaml:4: reads link.yaml (")
    try see(result, after: answer)
  }

  @Test func aLongRunShowsProgress() throws {
    start("orrery run map.yaml --for 8760h")
    try see("step 2 of 2, virtual time")
  }
}
