import Basics

extension ShellWords {
  /// A command that is written as a YAML block, after `>` or `|`, ends with a line break.
  static func split(ofStep text: String) -> [String] {
    split(String(text.reversed().drop(while: \.isNewline).reversed()))
  }
}
