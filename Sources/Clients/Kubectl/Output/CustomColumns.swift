import KubeAPI

/// `get -o custom-columns=NAME:.metadata.name,NODE:.spec.nodeName`.
struct CustomColumns {
  private let columns: [(header: String, path: RelaxedPath)]

  init(_ spec: String) throws(KubectlProblem) {
    guard !spec.isEmpty else {
      throw KubectlProblem(
        message: "error: custom-columns format specified but no custom columns given")
    }
    var columns: [(header: String, path: RelaxedPath)] = []
    for part in spec.split(separator: ",", omittingEmptySubsequences: false) {
      let pair = part.split(separator: ":", maxSplits: 1, omittingEmptySubsequences: false)
      guard pair.count == 2 else {
        throw KubectlProblem(
          message: "error: unexpected custom-columns spec: \(part), expected "
            + "<header>:<json-path-expr>")
      }
      columns.append((String(pair[0]), try RelaxedPath(String(pair[1]), about: "error: ")))
    }
    self.columns = columns
  }

  /// `custom-columns-file`: a line of headers above a line of paths.
  init(file path: String, in files: any KubectlFiles) throws(KubectlProblem) {
    let lines = try OutputTemplate.text(of: path, "template \(path)", in: files).split(
      separator: "\n"
    ).map {
      $0.split(whereSeparator: \.isWhitespace).map(String.init)
    }
    guard lines.count >= 2 else {
      throw KubectlProblem(
        message: "error: invalid template, missing "
          + (lines.isEmpty ? "header line. " : "spec line. ")
          + "Expected format is one line of space separated headers, one line of space separated "
          + "column specs.")
    }
    guard lines[0].count == lines[1].count else {
      throw KubectlProblem(
        message: "error: number of headers (\(lines[0].count)) and field specifications "
          + "(\(lines[1].count)) don't match")
    }
    var columns: [(header: String, path: RelaxedPath)] = []
    for (header, path) in zip(lines[0], lines[1]) {
      columns.append((header, try RelaxedPath(path, about: "error: ")))
    }
    self.columns = columns
  }

  /// Renders the table. If a path fails on an object, returns the earlier rows and the error.
  func table(_ objects: [APIObject], hasHeader: Bool) -> (text: String, problem: JSONPathProblem?) {
    var rows = hasHeader ? [columns.map(\.header)] : []
    for object in objects {
      let json = object.json()
      var row: [String] = []
      for column in columns {
        do throws(JSONPathProblem) {
          let values = try column.path.values(in: json)
          row.append(
            values.isEmpty ? "<none>" : values.map(\.goText).joined(separator: ","))
        } catch {
          return (TabText.table(rows), error)
        }
      }
      rows.append(row)
    }
    return (TabText.table(rows), nil)
  }
}
