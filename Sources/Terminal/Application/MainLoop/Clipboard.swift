import Dashboard
import FileAccess

/// Gets a text to the user's clipboard. A terminal never says whether it has taken one, so a program
/// of the desktop is asked too.
public struct Clipboard: Sendable {
  enum Outcome: Equatable {
    case copied
    /// Only the terminal was asked, which may have ignored it. The file has the text.
    case unconfirmed(file: String?)
  }

  private let folder: PrivateFolder
  /// Shell commands that take the text on their standard input, in the order of trying.
  private let helpers: [String]
  private let trustsTerminal: Bool

  private static let fileName: String = "clip"
  private static let patienceInMilliseconds: Int32 = 2_000
  /// They take OSC 52 unless the user has turned it off.
  private static let willingTerminals: [String] = [
    "kitty", "alacritty", "foot", "wezterm", "ghostty", "contour",
  ]

  public init(environment: [String: String], folder: PrivateFolder) {
    func has(_ name: String) -> Bool { environment[name]?.isEmpty == false }
    // Over ssh, this machine's clipboard is not the user's, unless X is forwarded.
    let isLocal = !has("SSH_CONNECTION") && !has("SSH_TTY")
    let candidates = [
      (isLocal, "pbcopy"), (isLocal && has("WAYLAND_DISPLAY"), "wl-copy"),
      (has("DISPLAY"), "xclip -selection clipboard"), (has("DISPLAY"), "xsel --clipboard --input"),
      (isLocal && has("WSL_DISTRO_NAME"), "clip.exe"), (has("TMUX"), "tmux load-buffer -w -"),
    ]
    self.folder = folder
    helpers = candidates.filter(\.0).map(\.1)
    let names = ["TERM", "TERM_PROGRAM"].compactMap { environment[$0]?.lowercased() }
    let isWilling =
      has("WT_SESSION")
      || names.contains { name in Self.willingTerminals.contains { name.contains($0) } }
    trustsTerminal = isWilling && !has("TMUX") && !has("STY")
  }

  /// Call it after the terminal has been sent the text.
  func take(_ text: String) -> Outcome {
    let isSaved = (try? folder.write(text, as: Self.fileName)) != nil
    let path = Paths.join(folder.path, Self.fileName)
    if trustsTerminal || isSaved && handOver(path) { return .copied }
    return .unconfirmed(file: isSaved ? path : nil)
  }

  private func handOver(_ path: String) -> Bool {
    guard !helpers.isEmpty else { return false }
    let attempts = helpers.map { "\($0) <\"$1\" >/dev/null" }.joined(separator: " || ")
    guard
      let shell = try? HostProgram(
        ["sh", "-c", "{ \(attempts); } && echo", "sh", path], isQuiet: true)
    else { return false }
    let isDone = shell.read(waitingMilliseconds: Self.patienceInMilliseconds)?.isEmpty == false
    _ = shell.finish(stopping: true)
    return isDone
  }
}
