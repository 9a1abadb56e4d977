import Engine
import SessionInterface

/// A prompt at which a machine's shell takes a line.
struct Prompt: Equatable {
  let text: String
  let machine: String
  let folder: String
  /// Whether each line has a login of its own, with the settings that the last one has left.
  let isOnWorkstation: Bool

  static let workstation: String = "workstation"
  private static let home: String = "/root"

  /// The workstation's, unless a shell is open.
  init(in status: SessionStatus) {
    guard let shell = status.shell, shell.ending == nil else {
      let path = status.commands.folder
      let isAtHome = path == Self.home || path.hasPrefix(Self.home + "/")
      folder = isAtHome ? "~" + path.dropFirst(Self.home.count) : path
      machine = Self.workstation
      text = "root@\(machine):\(folder)# "
      isOnWorkstation = true
      return
    }
    text = shell.scrollback.currentLine
    isOnWorkstation = false
    // Only its prompt tells where a further `ssh` or a `cd` has led.
    let shown = text.firstMatch(of: /root@([^\s:]+):(.*)# $/)
    machine = shown.map { String($0.1) } ?? shell.place.name
    folder = shown.map { String($0.2) } ?? "~"
  }
}

extension ShellStatus.Place {
  var name: String {
    switch self {
    case .pod(let name), .node(let name): name
    case .workstation: Prompt.workstation
    }
  }
}
