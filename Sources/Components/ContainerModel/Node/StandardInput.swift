/// The ways in which a program's arguments name its standard input.
public enum StandardInput {
  private static let devices: [String] = ["/dev/stdin", "/dev/fd/0", "/proc/self/fd/0"]

  public static func isAt(_ path: String) -> Bool { path == "-" || devices.contains(path) }

  /// Whether a word such as `-f-` or `--from-file=key=/dev/stdin,other` names it.
  static func isNamed(in word: String) -> Bool {
    guard !word.hasPrefix("--from-literal=") else { return false }
    return word.trimmingPrefix("-f").split(separator: ",").contains { item in
      isAt(String(item.split(separator: "=").last ?? ""))
    }
  }
}
