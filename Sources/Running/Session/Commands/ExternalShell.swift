import Basics
import FileAccess
import Platform

/// The user's own shell, set up for the real kubectl and for `ssh` to the nodes.
package enum ExternalShell {
  package static func exportLine(kubeconfig: String) -> String {
    "export KUBECONFIG=" + ShellWords.quoted(kubeconfig)
  }

  /// Writes the shell's startup files to the server's folder, and returns the command that starts it.
  package static func command(
    kubeconfig: String?, logins: LoginServer, isPaused: Bool, note: String? = nil
  ) throws(FileProblem) -> [String] {
    let clients: String =
      kubeconfig.map {
        """
        kubectl, helm and k9s in this shell use Orrery's cluster, which is \(isPaused ? "paused" : "running").
        For another terminal: \(exportLine(kubeconfig: $0))
        """
      } ?? "kubectl is not set up in this shell: start orrery with --serve for that."
    let greeting: String = """

      \(clients)
      ssh NODE [COMMAND] here means Orrery's nodes, and reaches no real machine.
      Type exit to return to the dashboard.
      """
    for (name, text) in startupFiles { try logins.folder.write(text + "\n", as: name) }
    // An empty kubeconfig keeps kubectl away from the user's real clusters.
    return [
      "/bin/sh", "-c", script, "sh", greeting + (note.map { "\n\n" + $0 } ?? ""),
      kubeconfig ?? "/dev/null", logins.folder.path,
    ]
  }

  private static let script: String = #"""
    printf '%s\n' "$1"
    export KUBECONFIG="$2" ORRERY_SHELL="$3" PATH="$3:$PATH"
    shell="${SHELL:-/bin/sh}"
    case "${shell##*/}" in
    bash) exec "$shell" --rcfile "$3/bashrc" ;;
    zsh) export ORRERY_ZDOTDIR="${ZDOTDIR:-$HOME}" ZDOTDIR="$3" ;;
    fish) exec "$shell" -C 'functions -e ssh; set -gx PATH $ORRERY_SHELL $PATH' ;;
    sh | ash | dash | *ksh) export ORRERY_ENV="$ENV" ENV="$3/shrc" ;;
    *) echo "If your shell's startup files reset PATH, put $3 first again." ;;
    esac
    exec "$shell"
    """#

  /// Each runs the user's own file, which may reset PATH, and then puts Orrery's `ssh` first again.
  private static var startupFiles: [(name: String, text: String)] {
    let last =
      "\n" + #"unalias ssh 2>/dev/null; unset -f ssh 2>/dev/null; PATH="$ORRERY_SHELL:$PATH""#
    func source(_ path: String) -> String { "if [ -r \"\(path)\" ]; then . \"\(path)\"; fi" }
    let zsh = "ZDOTDIR=\"$ORRERY_ZDOTDIR\"\n"
    let back = "\nORRERY_ZDOTDIR=\"$ZDOTDIR\"; ZDOTDIR=\"$ORRERY_SHELL\""
    return [
      ("bashrc", source("$HOME/.bashrc") + last), ("shrc", source("$ORRERY_ENV") + last),
      (".zshenv", zsh + source("$ZDOTDIR/.zshenv") + back),
      (".zshrc", zsh + source("$ZDOTDIR/.zshrc") + last),
    ]
  }
}
