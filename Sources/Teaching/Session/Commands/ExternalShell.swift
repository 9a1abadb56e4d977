/// The user's own shell, set up for the real kubectl.
package enum ExternalShell {
  package static func exportLine(kubeconfig: String) -> String {
    let isPlain: Bool = kubeconfig.allSatisfy { $0.isLetter || $0.isNumber || "/.-_".contains($0) }
    let quoted: String = "'" + kubeconfig.replacing("'", with: "'\\''") + "'"
    return "export KUBECONFIG=" + (isPlain ? kubeconfig : quoted)
  }

  package static func command(kubeconfig: String, isPaused: Bool, note: String? = nil) -> [String] {
    let greeting: String = """

      kubectl, helm and k9s in this shell use Orrery's cluster, which is \(isPaused ? "paused" : "running").
      For another terminal: \(exportLine(kubeconfig: kubeconfig))
      Type exit to return to the dashboard.
      """
    let script: String = #"printf '%s\n' "$1"; export KUBECONFIG="$2"; exec "${SHELL:-/bin/sh}""#
    return ["/bin/sh", "-c", script, "sh", greeting + (note.map { "\n\n" + $0 } ?? ""), kubeconfig]
  }
}
