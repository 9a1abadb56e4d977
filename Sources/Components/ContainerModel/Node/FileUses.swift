import Basics

/// Collects the files that one step reads and writes. Reading a file does not mutate the tree, so this
/// is a class. It changes only during that step.
final class FileUses: @unchecked Sendable {
  fileprivate let outer: FileUses?
  fileprivate var effects: [LineEffect] = []
  fileprivate var isOpen: Bool = true

  fileprivate init(outer: FileUses?) { self.outer = outer }

  func note(_ effect: LineEffect) {
    if isOpen, effects.last != effect { effects.append(effect) }
  }
}

extension NodeFiles {
  package mutating func beginNotingUses() { tree.shared.uses = FileUses(outer: tree.shared.uses) }

  /// Returns what has been read and written since `beginNotingUses`.
  package mutating func endNotingUses() -> [LineEffect] {
    guard let uses = tree.shared.uses else { return [] }
    uses.isOpen = false
    tree.shared.uses = uses.outer
    return uses.effects
  }
}
