import ArgumentParser

/// The flags of every command that opens the dashboard.
struct DisplayOptions: ParsableArguments {
  @Flag(help: "Draw with ASCII characters only.") var ascii: Bool = false
  @Flag(help: "Light each step's way at once, without a mark that travels along it.")
  var noMotion: Bool = false
  @Option(help: "The color theme.") var theme: String?
  @Option(help: "The color depth: 24bit, 256, 16, 8 or none. Default: the terminal's.")
  var color: String?
  @Option(help: "The most frames per second, 1 to 60; 4 suits a slow link. Default: 30.")
  var fps: Int?
  @Option(help: "Write the session as an asciicast, or as an animation if the name ends in .svg.")
  var cast: String?
  @Option(help: "The configuration file. Default: $XDG_CONFIG_HOME/orrery/config.yaml.")
  var config: String?
}
