import Platform

/// A built-in filter after `|`. No external program is ever started.
enum OutputFilter: Sendable {
  case grep(Grep)
  case head(Int)
  case tail(Int)
  case sort, countLines, decodeBase64

  init(_ words: [String]) throws(ShellProblem) {
    let arguments: [String] = Array(words.dropFirst())
    switch words.first {
    case "grep": self = .grep(try Grep(arguments))
    case "egrep": self = .grep(try Grep(["-E"] + arguments))
    case "head": self = .head(try Self.lineCount(arguments))
    case "tail": self = .tail(try Self.lineCount(arguments))
    case "sort" where arguments.isEmpty: self = .sort
    case "wc" where arguments == ["-l"]: self = .countLines
    case "base64" where arguments == ["-d"] || arguments == ["--decode"]: self = .decodeBase64
    default: throw ShellProblem("expected grep, head, tail, sort, wc -l or base64 -d after |")
    }
  }

  private static func lineCount(_ arguments: [String]) throws(ShellProblem) -> Int {
    if arguments.isEmpty { return 10 }
    let text: String = arguments.joined()
    let digits: Substring = text.dropFirst(text.hasPrefix("-n") ? 2 : 1)
    guard text.hasPrefix("-"), digits.allSatisfy(\.isNumber), let count: Int = Int(digits) else {
      throw ShellProblem("head and tail take -n LINES")
    }
    return count
  }

  func apply(to text: String) throws(ShellProblem) -> String {
    var lines: [String] = text.components(separatedBy: "\n")
    let breaks: Int = lines.count - 1
    if lines.last == "" { lines.removeLast() }
    switch self {
    case .grep(let grep): lines = grep.select(from: lines)
    case .head(let count): lines = Array(lines.prefix(count))
    case .tail(let count): lines = Array(lines.suffix(count))
    case .sort: lines.sort()
    case .countLines: lines = [String(breaks)]
    case .decodeBase64:
      guard let data: Data = Data(base64Encoded: lines.joined()),
        let decoded: String = String(data: data, encoding: .utf8)
      else {
        throw ShellProblem("base64: the input is not base64-encoded text")
      }
      return decoded
    }
    return lines.map { $0 + "\n" }.joined()
  }
}
