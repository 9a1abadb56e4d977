/// A line diff of two texts, in the format of `diff -u`.
struct UnifiedDiff {
  /// A line of either text or of both.
  private struct Line {
    let sign: Character
    let text: Substring
  }

  private var lines: [Line] = []

  /// Lines shown before and after a change.
  private static let context = 3
  /// If more lines than this remain after trimming the common prefix and suffix, all of them count
  /// as changed, because a minimal diff takes quadratic time.
  private static let comparedLineLimit = 4000

  init(_ old: String, _ new: String) {
    let (old, new) = (Self.lines(of: old), Self.lines(of: new))
    let (isGone, isNew) = Self.changes(old, new)
    var (i, j) = (0, 0)
    while i < old.count || j < new.count {
      if i < old.count, isGone[i] {
        lines.append(Line(sign: "-", text: old[i]))
        i += 1
      } else if j < new.count, isNew[j] {
        lines.append(Line(sign: "+", text: new[j]))
        j += 1
      } else {
        lines.append(Line(sign: " ", text: old[i]))
        (i, j) = (i + 1, j + 1)
      }
    }
  }

  private static func lines(of text: String) -> [Substring] {
    var lines = text.split(separator: "\n", omittingEmptySubsequences: false)
    if lines.last?.isEmpty == true { lines.removeLast() }
    return lines
  }

  /// Finds the removed and added lines.
  private static func changes(
    _ old: [Substring], _ new: [Substring]
  ) -> (isGone: [Bool], isNew: [Bool]) {
    let start = zip(old, new).prefix { $0 == $1 }.count
    let rest = (old[start...], new[start...])
    let end = zip(rest.0.reversed(), rest.1.reversed()).prefix { $0 == $1 }.count
    let (oldCore, newCore) = (rest.0.dropLast(end), rest.1.dropLast(end))
    var isGone = Array(repeating: false, count: old.count)
    var isNew = Array(repeating: false, count: new.count)
    guard !oldCore.isEmpty, !newCore.isEmpty, oldCore.count + newCore.count <= comparedLineLimit
    else {
      for at in oldCore.indices { isGone[at] = true }
      for at in newCore.indices { isNew[at] = true }
      return (isGone, isNew)
    }
    for change in Array(newCore).difference(from: Array(oldCore)) {
      switch change {
      case .remove(let offset, _, _): isGone[start + offset] = true
      case .insert(let offset, _, _): isNew[start + offset] = true
      }
    }
    settle(&isGone, old)
    settle(&isNew, new)
    return (isGone, isNew)
  }

  /// Shifts a run of changes down if that is equivalent, so that a new list item starts at its dash
  /// (diffutils, `shift_boundaries`).
  private static func settle(_ isChanged: inout [Bool], _ lines: [Substring]) {
    var first = 0
    while first < lines.count {
      guard isChanged[first] else {
        first += 1
        continue
      }
      var end = first
      while end < lines.count, isChanged[end] || lines[first] == lines[end] {
        if !isChanged[end] {
          isChanged[first] = false
          isChanged[end] = true
          first += 1
        }
        end += 1
      }
      first = end
    }
  }

  var isEmpty: Bool { !lines.contains { $0.sign != " " } }

  /// The changes with their context. Nearby changes share a hunk.
  var hunks: String {
    var text = ""
    var start = 0
    while let first = lines[start...].firstIndex(where: { $0.sign != " " }) {
      var last = first
      while let next = lines[(last + 1)...].firstIndex(where: { $0.sign != " " }),
        next - last <= 2 * Self.context + 1
      {
        last = next
      }
      let end = min(lines.count, last + 1 + Self.context)
      text += hunk(max(start, first - Self.context)..<end)
      start = end
    }
    return text
  }

  private func hunk(_ range: Range<Int>) -> String {
    func place(_ sign: Character) -> String {
      let before = lines[..<range.lowerBound].count { $0.sign == " " || $0.sign == sign }
      let count = lines[range].count { $0.sign == " " || $0.sign == sign }
      // An empty range uses the number of the line before it.
      return "\(count == 0 ? before : before + 1)" + (count == 1 ? "" : ",\(count)")
    }
    return "@@ -\(place("-")) +\(place("+")) @@\n"
      + lines[range].map { "\($0.sign)\($0.text)\n" }.joined()
  }
}
