import KubeAPI
import Lessons
import TerminalCore
import Widgets

/// A pane below the machines with a beat's REST call, or with what a printed token says.
struct CallPane {
  let stage: Scene.Stage

  private static let labelColumns: Int = 9

  /// With a blank row and its title.
  var height: Int { stage.has(.checks) ? 5 : stage.has(.token) ? 4 : 0 }

  func render(_ canvas: inout Canvas, in rect: Rect) {
    guard height > 0 else { return }
    let facts = canvas.context.closeUp()
    let isCall = stage.has(.checks)
    let lines = isCall ? lines(of: facts.call, canvas) : lines(ofTokenIn: facts.answers, canvas)
    let place = rect.cut(top: rect.height < height ? 0 : 1).rest
    let inner = canvas.framed(isCall ? "The REST call" : "The token", in: place)
    for (row, line) in lines.enumerated() {
      let label = canvas.span(" " + padded(line.label, Self.labelColumns), .dim)
      canvas.line([label] + line.spans, in: inner, row: row)
    }
  }

  private func lines(of call: RESTCall?, _ canvas: borrowing Canvas)
    -> [(label: String, spans: [Span])]
  {
    var checks: [Span] = []
    for check in RESTCall.checks {
      let isPassed = call?.verdicts[check]
      let sign = isPassed.map { $0 ? canvas.glyphs.check : canvas.glyphs.cross } ?? " "
      let role: Role = isPassed.map { $0 ? .ok : .error } ?? .text
      checks.append(canvas.span("\(check.rawValue) \(sign)  ", role))
    }
    var answer: [Span] = []
    if let (status, isRefusal) = call?.answer {
      answer = [canvas.span(status, isRefusal ? .error : .ok)]
    }
    return [
      ("request", [canvas.span((call?.request ?? "").escapingControls)]), ("checks", checks),
      ("answer", answer),
    ]
  }

  private func lines(ofTokenIn answers: [String], _ canvas: borrowing Canvas)
    -> [(label: String, spans: [Span])]
  {
    guard let subject = answers.compactMap(Self.claims).last?["sub"]?.stringValue else {
      return [("says", [canvas.span("no token yet", .dim)])]
    }
    return [
      ("says", [canvas.span("I am " + subject.escapingControls, .title)]),
      ("signed", [canvas.span("by the API server")]),
    ]
  }

  private static func claims(inToken text: String) -> JSONValue? {
    // A header, the claims and a signature.
    let parts = text.split(whereSeparator: { $0 == "." || $0.isNewline })
    guard parts.count == 3, let bytes = Base64.decodeURL(String(parts[1])) else { return nil }
    return try? JSONParser.parse(bytes)
  }
}
