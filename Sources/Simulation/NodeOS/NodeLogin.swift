import KubeAPI

/// `ssh NODE [COMMAND]` from the user's machine.
public struct NodeLogin: Sendable, Equatable {
  /// The user's own machine in the world.
  public static let workstation: String = "workstation"

  public var host: String
  /// Names the connection, as for an exec.
  public var terminal: UInt64
  /// Empty for a shell that reads what is typed.
  public var command: String
  public var isTTY: Bool
  /// The client can open a file in the user's editor.
  public var hasEditor: Bool
  /// The files that the client brings along, by path.
  public var files: StringMap = StringMap()
  /// The paths that stand for the user's own files. The client delivers what a command asks about
  /// them, and looks after everything that the command writes.
  public var sharedPaths: [String] = []
  /// The command is known only to look at the cluster.
  public var isReading: Bool = false

  public init(
    host: String, terminal: UInt64, command: String = "", isTTY: Bool = false,
    hasEditor: Bool = false
  ) {
    (self.host, self.terminal, self.command) = (host, terminal, command)
    (self.isTTY, self.hasEditor) = (isTTY, hasEditor)
  }
}
