import Basics
import ContainerModel
import Engine
import SessionInterface

/// Logs in to nodes, in the shell pane or for one command.
extension ClusterSession {
  mutating func start(_ ssh: SSHCommand, line: String) {
    var ssh = ssh
    shareFiles(with: &ssh)
    let needsPane = ssh.command.isEmpty || ssh.wantsTTY == true
    guard needsPane else {
      return launch(CommandRun(ssh, hasEditor: hasScreen, at: timeline.now))
    }
    openPane(ssh, line: line)
  }

  mutating func openPane(_ ssh: SSHCommand, line: String) {
    let isTypedAt = ssh.host == NodeLogin.workstation && !ssh.command.hasPrefix("watch")
    guard hasScreen || ssh.command.isEmpty || isTypedAt else {
      return launch(CommandRun(ssh, hasEditor: false, at: timeline.now))
    }
    let shell = PodShell(ssh, isTTY: true, hasEditor: hasScreen, on: &playhead)
    if let ending = shell.ending { return emit(.commandRefused(line: line, reason: ending.text)) }
    shells.close(on: &playhead)
    commands.dropStream(on: &playhead)
    shells.open(shell)
    emit(.shellOpened)
  }

  /// The file that a program on a node is waiting for the user to edit.
  package var nodeDraft: (name: String, text: String)? {
    (podShell?.ending == nil ? podShell?.draft : nil) ?? command?.nodeDraft
  }

  /// The line that has asked for `nodeDraft`.
  package var editorLine: String {
    guard let shell = podShell, shell.draft != nil else { return lastLine }
    return shell.scrollback.lines(after: max(shell.scrollback.lineCount - 1, 0)).joined()
  }

  mutating func finishNodeEdit(_ text: String?) {
    if podShell?.ending == nil, podShell?.draft != nil {
      shells.finishEdit(text, on: &playhead)
    } else {
      commands.finishNodeEdit(text, on: &playhead)
    }
    // The program writes its file at once, because after a hangup there is no further frame.
    guard text != nil, seek == nil, !isPlayingScene, !timeline.isInPast else { return }
    Playhead.run(to: timeline.now + Self.editorWriteTime, by: .milliseconds(10), in: &self) {
      $0.shells.pump(&$0.playhead)
      return false
    }
  }

  /// A little more than the interval at which a program looks for the editor's answer.
  private static let editorWriteTime: TimeSpan = .milliseconds(120)
}
