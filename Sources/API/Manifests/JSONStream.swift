import KubeAPI

/// JSON objects that follow one another, as `jq` and `kubectl -o json` print them.
public enum JSONStream {
  /// The first syntax error, with its position in the whole text; nil if every value is valid.
  public static func error(in bytes: [UInt8]) -> JSONSyntaxError? {
    for part in parts(of: bytes) {
      do throws(JSONSyntaxError) { _ = try JSONParser.parse(Array(part)) } catch {
        var found: JSONSyntaxError = error
        found.offset += part.startIndex
        (found.line, found.column) = SourceText.place(of: found.offset, in: bytes)
        return found
      }
    }
    return nil
  }

  /// The first syntax error of a file, for its user.
  public static func problem(in bytes: [UInt8], file: String) -> ManifestProblem? {
    guard let error = error(in: bytes) else { return nil }
    let remedy = bytes.starts(with: "```".utf8) ? "; remove the Markdown code fence" : ""
    return ManifestProblem(
      SourceLocation(file: file, line: error.line, column: error.column), error.message + remedy)
  }

  /// Splits the text before each top-level object but the first.
  static func parts(of bytes: [UInt8]) -> [ArraySlice<UInt8>] {
    var starts: [Int] = []
    var depth: Int = 0
    var isInString: Bool = false
    var at: Int = 0
    while at < bytes.count {
      switch Unicode.Scalar(bytes[at]) {
      case "\"": isInString.toggle()
      case "\\": at += 1
      case _ where isInString: break
      case "{", "[":
        if depth == 0 { starts.append(at) }
        depth += 1
      case "}", "]": depth -= 1
      default: break
      }
      at += 1
    }
    let cuts: [Int] = Array(starts.dropFirst())
    return zip([0] + cuts, cuts + [bytes.count]).map { bytes[$0..<$1] }
  }
}
