import Basics
import KubeAPI

// Commands that only print.
extension Shell {
  mutating func printer(_ name: String, _ rest: [String]) -> Int32? {
    let line: String?
    switch name {
    case "echo":
      let flags: [String] = Array(rest.prefix { ["-n", "-e", "-ne", "-en"].contains($0) })
      let text: String = rest.dropFirst(flags.count).joined(separator: " ")
      // dash, the sh of Debian, always interprets escapes.
      let hasEscapes: Bool = flags.joined().contains("e") || !isBusyBox && !process.isBash
      return print(
        (hasEscapes ? text.unescaped : text) + (flags.joined().contains("n") ? "" : "\n"))
    case "printf": return Self.format(rest).map { print($0) }
    case "printenv": return printEnvironment(rest)
    case "seq":
      guard let numbers: [String] = Self.sequence(rest) else { return nil }
      return print(String(lines: numbers))
    case "expr":
      guard let value: Int = Arithmetic.evaluate(rest.joined(separator: " "), variable: { $0 }),
        !rest.contains(where: \.isVariableName)
      else { return nil }
      print("\(value)\n")
      return value == 0 ? 1 : 0
    case "date":
      container.isVolatile = true
      line = date(rest.filter { $0 != "-u" })
    case "hostname":
      line =
        rest == ["-f"]
        ? container.setup.qualifiedHostname
        : rest.first?.lowercased() == "-i" ? container.setup.podIP : container.setup.hostname
    case "pwd": line = process.directory
    case "basename": line = rest.count == 1 ? rest[0].baseName : nil
    case "uname": line = rest.isEmpty ? "Linux" : rest == ["-n"] ? container.setup.hostname : nil
    case "whoami": line = user == 0 ? "root" : nil
    case "id": line = identity(rest)
    default: return nil
    }
    return line.map { print($0 + "\n") }
  }

  private var user: Int64? {
    container.setup.security("runAsUser")?.integerValue ?? (image?.isRoot == true ? 0 : nil)
  }

  private func identity(_ flags: [String]) -> String? {
    guard let user else { return nil }
    let setup: ContainerSetup = container.setup
    let group: Int64 = setup.security("runAsGroup")?.integerValue ?? 0
    guard flags.isEmpty else { return ["-u": user, "-g": group][flags[0]].map { String($0) } }
    let extra: [JSONValue] =
      [setup.security("fsGroup") ?? .null]
      + (setup.security("supplementalGroups")?.arrayValue ?? [])
    let groups: [Int64] = [group] + extra.compactMap(\.integerValue).filter { $0 != group }
    func named(_ id: Int64) -> String { id == 0 ? "0(root)" : String(id) }
    return "uid=\(named(user)) gid=\(named(group)) groups="
      + groups.sorted().map(named).joined(separator: ",")
  }

  private mutating func printEnvironment(_ names: [String]) -> Int32 {
    var exported: StringMap = process.variables
    for local in process.locals { exported[local] = nil }
    if names.isEmpty {
      return print(String(lines: exported.entries.map { "\($0.key)=\($0.value)" }))
    }
    var status: Int32 = 0
    for name in names.prefix(Limits.variables) {
      if let value: String = exported[name] {
        print(value + "\n")
      } else {
        if mayBeSetElsewhere(name) { assume("the variable \(name)") }
        status = 1
      }
    }
    return status
  }

  private static func sequence(_ words: [String]) -> [String]? {
    let numbers: [Int] = words.compactMap { Int32($0) }.map { Int($0) }
    guard numbers.count == words.count, (1...3).contains(numbers.count) else { return nil }
    let first: Int = numbers.count > 1 ? numbers[0] : 1
    let step: Int = numbers.count > 2 ? numbers[1] : 1
    guard step != 0 else { return nil }
    return stride(from: first, through: numbers[numbers.count - 1], by: step)
      .prefix(Limits.words + 1).map { String($0) }
  }

  /// `printf` with `%s`, `%d` and widths.
  private static func format(_ words: [String]) -> String? {
    var values: ArraySlice<String> = words.dropFirst()
    var text: String = ""
    repeat {
      var rest: Substring = (words.first ?? "").unescaped[...]
      while let character: Character = rest.popFirst() {
        guard character == "%", rest.first != "%" else {
          text.append(character == "%" ? rest.removeFirst() : character)
          continue
        }
        let flags: Substring = rest.prefix { $0.isDigit || $0 == "-" }
        rest = rest[flags.endIndex...]
        guard let kind: Character = rest.popFirst(), "sd".contains(kind) else { return nil }
        let value: String = values.popFirst() ?? (kind == "d" ? "0" : "")
        let width: Int = Int(Int8(flags) ?? 0)
        let padding: String = String(
          repeating: flags.first == "0" ? "0" : " ", count: max(0, abs(width) - value.count))
        text += width < 0 ? value + padding : padding + value
      }
    } while !values.isEmpty && values.startIndex > 1 && text.utf8.count <= Limits.textBytes
    return text
  }

  private func date(_ words: [String]) -> String? {
    guard let word: String = words.first else { return time.wall.formatted("%a %b %e %T %Z %Y") }
    if word == "-Iseconds" { return time.wall.formatted("%FT%T+00:00") }
    return words.count == 1 && word.first == "+" ? time.wall.formatted(word.dropFirst()) : nil
  }
}

extension String {
  /// With `\n`, `\t`, `\r` and `\\` replaced.
  var unescaped: String {
    var text: String = ""
    var rest: Substring = self[...]
    while let character: Character = rest.popFirst() {
      if character == "\\", let next: Character = rest.first,
        let control: Character = ["n": "\n", "t": "\t", "r": "\r", "\\": "\\"][next]
      {
        rest.removeFirst()
        text.append(control)
      } else {
        text.append(character)
      }
    }
    return text
  }
}

extension Timestamp {
  /// `strftime` in UTC; nil for a conversion that is not supported.
  package func formatted(_ format: Substring) -> String? {
    let parts: [Substring] = rfc3339Micro.split { !$0.isDigit }
    guard parts.count == 7, microseconds >= 0 else { return nil }
    let seconds: Int = Int(microseconds / 1_000_000)
    var text: String = ""
    var rest: Substring = format
    while let character: Character = rest.popFirst() {
      guard character == "%", let code: Character = rest.popFirst() else {
        text.append(character)
        continue
      }
      switch code {
      case "F": text += parts[..<3].joined(separator: "-")
      case "T": text += parts[3..<6].joined(separator: ":")
      case "a": text += "ThuFriSatSunMonTueWed".dropFirst(seconds / 86_400 % 7 * 3).prefix(3)
      case "b":
        text += "---JanFebMarAprMayJunJulAugSepOctNovDec".dropFirst((Int(parts[1]) ?? 0) * 3)
          .prefix(3)
      case "e": text += parts[2].first == "0" ? " \(parts[2].suffix(1))" : String(parts[2])
      case "s": text += String(seconds)
      case "N": text += "\(parts[6])000"
      case "Z": text += "UTC"
      case "z": text += "+0000"
      case "%": text += "%"
      default:
        guard let index: Int = Array("YmdHMSf").firstIndex(of: code) else { return nil }
        text += parts[index]
      }
    }
    return text
  }
}
