import KubeAPI

extension Shell {
  /// What sudo keeps or sets anew under `env_reset`, which is on by default, also for root.
  private static let variablesUnderSudo: [String] = [
    "HOME", "HOSTNAME", "LANG", "PATH", "SHELL", "TERM", "USER",
  ]
  private static let keepingOptions: [String] = ["-E", "--preserve-env"]

  /// The user is root already, so it only cleans the environment. It starts a program, and so cannot run
  /// `cd`. Nil for an option that is not simulated.
  mutating func sudo(_ words: [String]) -> Int32? {
    let known = Self.keepingOptions + ["-i", "-s", "-H", "--", "su", "-"]
    let options = words.prefix(while: known.contains)
    let command = words.dropFirst(options.count)
    guard command.first?.first != "-" else { return nil }
    let startsShell = options.contains("-i") || options.contains("-s")
    if let program = command.first(where: { !$0.contains("=") }), !startsShell,
      Self.builtins.contains(program), lacks(program)
    {
      return fail("sudo: \(program): command not found")
    }
    let logsIn = options.contains("-i") || options.contains("-")
    let keepsAll = options.contains(where: Self.keepingOptions.contains)
    // `env` takes any NAME=VALUE before the command.
    spawn(.invoke(command.isEmpty ? ["bash"] : ["env"] + command)) { child in
      if logsIn { child.directory = "/root" }
      guard !keepsAll else { return }
      for name in child.variables.entries.map(\.key) where !Self.variablesUnderSudo.contains(name) {
        child.variables[name] = nil
      }
      child.locals.removeAll { !Self.variablesUnderSudo.contains($0) }
    }
    return 0
  }
}
