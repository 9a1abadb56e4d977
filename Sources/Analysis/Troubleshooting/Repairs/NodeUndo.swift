import Basics
import ContainerModel
import Engine
import Explain

/// The commands that take back what was done in a node's shell.
struct NodeUndo {
  let host: String
  let before: NodeFiles
  let after: NodeFiles
  /// The services that were stopped by hand.
  let stopped: [String]

  init?(on name: String, from earlier: World, to later: World) {
    guard let id = later.host(named: name)?.id else { return nil }
    var opened = earlier
    opened.open(id)
    host = name
    before = opened[filesOf: id]
    after = later[filesOf: id]
    stopped = [Process.Role.containerRuntime, .kubelet].filter { role in
      later.process(role, on: id)?.isHeldDown == true
        && earlier.process(role, on: id)?.isHeldDown == false
    }.map(\.name)
  }

  /// Nil if something was lost that no short command brings back.
  var command: Command? {
    let paths = { (files: NodeFiles) in
      files.files(below: "/").map(\.path).filter {
        !$0.hasPrefix("/var/lib/etcd") && !$0.hasSuffix("_history")
      }
    }
    let old = paths(before)
    let new = paths(after)
    var created = new.filter { !old.contains($0) }
    var lines: [String] = []
    var touched: [String] = []
    var started: [String] = []
    for path in old where before[path] != after[path] {
      if path.hasPrefix(NodePath.link(enabling: "").dropLast(".service".count)) {
        let service = String(path.baseName.dropLast(".service".count))
        lines.append("systemctl enable --now " + service)
        started.append(service)
      } else if let text = after[path] {
        guard let edit = Self.edit(text, into: before[path] ?? "") else { return nil }
        lines.append("sed -i \(ShellWords.quoted(edit)) \(ShellWords.quoted(path))")
      } else if let moved = created.firstIndex(where: { after[$0] == before[path] }) {
        lines.append(ShellWords.line(["mv", created.remove(at: moved), path]))
      } else {
        return nil
      }
      touched.append(path)
    }
    // A file in the way, or one that fills the disk. Other new files do no harm.
    let sizes = after.files(below: "/").filter { $0.size >= 1 << 30 }.map(\.path)
    let strays = created.filter { $0.hasPrefix("/etc/") || sizes.contains($0) }
    if !strays.isEmpty { lines.append(ShellWords.line(["rm"] + strays)) }
    let kubeletFiles = (touched + strays).filter {
      $0.contains("kubelet") && !$0.contains(".wants/")
    }
    if kubeletFiles.contains(where: { $0.contains("/systemd/") }) {
      lines.append("systemctl daemon-reload")
    }
    if !kubeletFiles.isEmpty {
      lines.append("systemctl restart kubelet")
      started.append("kubelet")
    }
    lines += stopped.filter { !started.contains($0) }.map { service in
      let isEnabled = after.exists(NodePath.link(enabling: service))
      return "systemctl \(isEnabled ? "start" : "enable --now") \(service)"
    }
    return (1...5).contains(lines.count)
      ? .onNode(host, script: lines.joined(separator: "; ")) : nil
  }

  /// A sed script that turns one text into the other; nil unless they differ in a few lines.
  private static func edit(_ current: String, into wanted: String) -> String? {
    let have = current.split(separator: "\n", omittingEmptySubsequences: false)
    let want = wanted.split(separator: "\n", omittingEmptySubsequences: false)
    let steps = want.difference(from: have)
    guard steps.count <= 8 else { return nil }
    if steps.insertions.isEmpty {
      return steps.removals.compactMap {
        if case .remove(let offset, _, _) = $0 { "\(offset + 1)d" } else { nil }
      }
      .joined(separator: ";")
    }
    if steps.count == 1, case .insert(let offset, let line, _)? = steps.first, offset > 0 {
      return "\(offset)a\\\(line)"
    }
    guard have.count == want.count else { return nil }
    return have.indices.filter { have[$0] != want[$0] }.map {
      "\($0 + 1)" + substitution(have[$0], want[$0])
    }
    .joined(separator: ";")
  }

  /// Replaces the part that differs, widened to whole words.
  private static func substitution(_ have: Substring, _ want: Substring) -> String {
    let isWord = { (character: Character) in
      character.isLetter || character.isNumber || "-.".contains(character)
    }
    var head = zip(have, want).prefix { $0 == $1 }.map(\.0)
    while head.last.map(isWord) == true { head.removeLast() }
    var tail = zip(have.dropFirst(head.count).reversed(), want.dropFirst(head.count).reversed())
      .prefix { $0 == $1 }.map(\.0)
    while tail.last.map(isWord) == true { tail.removeLast() }
    var old = have.dropFirst(head.count).dropLast(tail.count)
    var new = want.dropFirst(head.count).dropLast(tail.count)
    if old.isEmpty || have.ranges(of: old).count > 1 {
      old = have
      new = want
    }
    func escaped(_ text: Substring, _ special: String) -> String {
      text.map { special.contains($0) ? "\\\($0)" : String($0) }.joined()
    }
    return "s|\(escaped(old, #"\[*^$|"#))|\(escaped(new, #"\&|"#))|"
  }
}
