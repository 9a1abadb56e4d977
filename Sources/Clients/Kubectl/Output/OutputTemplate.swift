import KubeAPI
import Manifests

/// `-o jsonpath=TEMPLATE`, `-o go-template=TEMPLATE` and their variants
/// (`printers.JSONPathPrinter`, `printers.GoTemplatePrinter`).
struct OutputTemplate: Sendable {
  private enum Engine: Sendable {
    case jsonPath(JSONPathTemplate)
    /// `jsonpath-as-json`: prints each part's matches as a list.
    case lists(JSONPathTemplate)
    case go(GoTemplate)
  }

  private let raw: String
  private let engine: Engine

  /// The formats that take a template, and whether it is read from a file.
  private static let formats: [(name: String, isFile: Bool)] = [
    ("jsonpath", false), ("jsonpath-as-json", false), ("jsonpath-file", true),
    ("go-template", false), ("go-template-file", true), ("template", false), ("templatefile", true),
  ]

  /// Nil if `format` is not a template format.
  ///
  /// - Parameter template: the value of `--template`, used if `format` includes no template.
  ///   Without a format, it is a Go template.
  init?(_ format: String, template: String?, files: any KubectlFiles) throws(KubectlProblem) {
    let parts = format.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
    let name = parts.first.map(String.init) ?? ""
    let isAlone = name.isEmpty && template != nil
    guard let known = Self.formats.first(where: { $0.name == (isAlone ? "go-template" : name) })
    else { return nil }
    let value = parts.count == 2 ? String(parts[1]) : template ?? ""
    guard !value.isEmpty else {
      throw KubectlProblem(message: "error: template format specified but no template given")
    }
    raw = known.isFile ? try Self.text(of: value, "--template \(value)", in: files) : value
    if known.name.hasPrefix("jsonpath") {
      do throws(JSONPathProblem) {
        let template = try JSONPathTemplate(raw)
        engine = known.name == "jsonpath-as-json" ? .lists(template) : .jsonPath(template)
      } catch {
        throw KubectlProblem(message: "error: error parsing jsonpath \(raw), \(error.message)")
      }
    } else {
      do throws(GoTemplate.Problem) { engine = .go(try GoTemplate(raw)) } catch {
        throw KubectlProblem(message: "error: error parsing template \(raw), \(error.message)")
      }
    }
  }

  /// Reads a template file.
  static func text(of path: String, _ name: String, in files: any KubectlFiles)
    throws(KubectlProblem) -> String
  {
    do throws(ManifestProblem) {
      return TextDecoding.text(try files.bytes(at: path))
    } catch {
      let why = error.kind == .missingFile ? "no such file or directory" : error.message
      throw KubectlProblem(message: "error: error reading \(name), open \(path): \(why)")
    }
  }

  /// The rendered template, with no newline added, and the execution error if there is one.
  func filled(with json: JSONValue) -> (text: String, problem: String?) {
    switch engine {
    case .go(let template):
      do throws(GoTemplate.Problem) { return (try template.text(for: json), nil) } catch {
        let name = JSONValue.string(raw).text()
        return (
          error.written + """
            Error executing template: \(error.message). Printing more information for debugging the \
            template:
            \ttemplate was:
            \t\t\(raw)
            \traw data was:
            \t\t\(json.sorted.text())
            \tobject given to template engine was:
            \t\t\(json.goText)


            """, "error: error executing template \(name): \(error.message)"
        )
      }
    case .jsonPath(let template):
      do throws(JSONPathProblem) { return (try template.text(for: json), nil) } catch {
        return ("", problem(error, json))
      }
    case .lists(let template):
      do throws(JSONPathProblem) {
        let lists = try template.results(in: json)
        return (
          lists.map { JSONValue.array($0).sorted.text(pretty: true) + "\n" }.joined(), nil
        )
      } catch { return ("", problem(error, json)) }
    }
  }

  private func problem(_ error: JSONPathProblem, _ json: JSONValue) -> String {
    """
    error: error executing jsonpath \(JSONValue.string(raw).text()): Error executing \
    template: \(error.message). Printing more information for debugging the template:
    \ttemplate was:
    \t\t\(raw)
    \tobject given to jsonpath engine was:
    \t\t\(json.goSyntax)

    """
  }
}

extension JSONValue {
  /// The value as Go's `%#v` prints it.
  fileprivate var goSyntax: String {
    switch self {
    case .null: "interface {}(nil)"
    case .bool, .integer, .number, .string: text()
    case .array(let items): "[]interface {}{" + items.map(\.goSyntax).joined(separator: ", ") + "}"
    case .object(let object):
      "map[string]interface {}{"
        + object.fields.map { JSONValue.string($0.key).text() + ":" + $0.value.goSyntax }
        .joined(separator: ", ") + "}"
    }
  }
}
