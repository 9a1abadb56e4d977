import ContainerModel
import Engine
import Etcdctl
import Kubectl

/// The words of kubectl, etcdctl and the shell. The dashboard may ask at any time, and
/// nothing changes.
package enum CommandVocabulary {
  package static var kubectlNames: [String] { Array(KubectlInvocation.names) }
  package static var kubectlVerbs: [String] { KubectlInvocation.verbs }
  package static var rolloutSubcommands: [String] { KubectlInvocation.rolloutSubcommands }
  package static var etcdPrograms: [String] { EtcdctlInvocation.programs }

  package static var shellCommands: [String] { LoginSettings.commands }

  /// Whether a shell would ask for more, as in a loop or a here-document.
  package static func isIncomplete(_ script: String) -> Bool { ShellLine.isIncomplete(script) }

  package static func hasOpenDocument(_ script: String) -> Bool {
    ShellLine.hasOpenDocument(script)
  }

  /// Whether the last program of a line is `less` or `more`, and writes to the terminal.
  package static func endsInPager(_ script: String) -> Bool {
    let line = ShellLine(script)
    let program = line.calls.last?.words.first { $0 != "sudo" }
    return (program == "less" || program == "more") && !line.isRedirected
  }

  package static func etcdWords(after words: [String], in world: World) -> [String] {
    EtcdctlInvocation.completions(
      after: words, hosts: world.etcdHosts, members: world.etcdMemberIDs)
  }
}
