import Basics
import KubeAPI

// The report for programs and for pull requests.
extension Report {
  package var json: JSONValue {
    let failures = outcomes.map { outcome in
      func entries(_ isWanted: (WorkloadName) -> Bool) -> JSONValue {
        .array(
          outcome.findings.filter { isWanted($0.workload) }.map { json($0, in: outcome.failure) })
      }
      return Self.object([
        ("target", .string(outcome.failure.target)),
        ("workloads", entries { !$0.takesRequests && $0 != .controlPlane }),
        ("services", entries(\.takesRequests)),
        ("controlPlane", entries { $0 == .controlPlane }),
      ])
    }
    let missed = unjudged.map {
      Self.object(
        $0.workload.fields + [
          ("reason", .string($0.reason)), ("accepted", $0.accepted.map(JSONValue.string)),
          ("fails", .bool(check?.fails($0) == true)),
        ])
    }
    let changed = changes?.map {
      Self.object(
        $0.workload.fields + [
          ("failure", .string($0.kind)), ("before", .string($0.before)),
          ("after", .string($0.after)),
          ("worse", .bool($0.isWorse)),
        ])
    }
    return Self.object([
      ("failures", .array(failures)), ("notJudged", .array(missed)),
      (
        "exempt",
        .array(
          exempt.map { Self.object($0.name.fields + [("reason", .string($0.reason.rawValue))]) })
      ),
      ("verdict", verdict.map(JSONValue.string)),
      ("changes", changed.map(JSONValue.array)),
      ("notes", allNotes.json), ("passed", check.map { _ in .bool(breach == nil) }),
    ])
  }

  private func json(_ finding: Impact, in failure: SingleFailure) -> JSONValue {
    let remedy = finding.remedy.map {
      Self.object([
        ("commands", $0.commands.json), ("afterFailure", .bool($0.isResponse)),
        ("result", .string($0.result)),
      ])
    }
    return Self.object(
      finding.workload.fields + [
        ("downSeconds", .integer(Int64(finding.downSeconds))),
        ("recovers", .bool(finding.recovers)),
        ("severity", .string(finding.severity.rawValue)), ("verdict", .string(finding.verdict)),
        ("outageSeconds", .integer(Int64(finding.outage.secondsRoundedUp))),
        ("lasting", .bool(finding.isLasting)), ("blocksDrain", .bool(finding.blocksDrain)),
        ("lostRequests", .integer(Int64(finding.lostRequests))), ("cause", finding.cause.json),
        ("remedy", remedy), ("flag", finding.missingAllowance.map { .string($0.flag) }),
        ("accepted", finding.accepted.map(JSONValue.string)),
        ("fails", .bool(fails(finding, in: failure))),
      ])
  }

  private static func object(_ fields: [(String, JSONValue?)]) -> JSONValue {
    .object(JSONObject(fields.compactMap { name, value in value.map { (name, $0) } }))
  }

  /// One test case for each failure, and one for each thing that was not judged.
  package var junit: String {
    func escaped(_ text: String) -> String {
      text.escapingControls.unicodeScalars.map {
        "<>&\"".unicodeScalars.contains($0)
          ? "&#\($0.value);" : (0xFFFE...0xFFFF).contains($0.value) ? "?" : String($0)
      }.joined()
    }
    var cases: [(kind: String, name: String, failing: [String], lines: [String])] = outcomes.map {
      outcome in
      let told = outcome.findings.filter { $0.severity > .harmless }
      return (
        outcome.failure.kind, outcome.failure.target,
        told.filter { fails($0, in: outcome.failure) }.map(\.headline),
        told.flatMap { [$0.headline] + $0.details.map { "  \($0.label) \($0.text)" } }
      )
    }
    cases += unjudged.map {
      ("start", $0.workload.text, check?.fails($0) == true ? [$0.reason] : [], [$0.reason])
    }
    if let unreadProblem { cases.append(("start", "files", [unreadProblem], [])) }
    if cases.allSatisfy(\.failing.isEmpty), let breach {
      cases.append(("start", "workloads", [breach], []))
    }
    let body = cases.map { entry in
      let text = entry.lines.map(escaped).joined(separator: "\n")
      let inner =
        entry.failing.first.map { "<failure message=\"\(escaped($0))\">\(text)</failure>" }
        ?? (text.isEmpty ? "" : "<system-out>\(text)</system-out>")
      return
        "  <testcase classname=\"what-if.\(entry.kind)\" name=\"\(escaped(entry.name))\">\(inner)</testcase>\n"
    }
    return """
      <?xml version="1.0" encoding="UTF-8"?>
      <testsuite name="orrery what-if" tests="\(cases.count)" failures="\(cases.count { !$0.failing.isEmpty })">
      \(body.joined())</testsuite>

      """
  }

  /// The text report, with everything after the summary folded away.
  package var markdown: String {
    // Entities keep names from turning into markup, links or mentions.
    func escaped(_ text: String) -> String {
      text.escapingControls.unicodeScalars.map {
        "\\`*_[]<>&|~@#!$".unicodeScalars.contains($0) ? "&#\($0.value);" : String($0)
      }.joined().replacing("://", with: "&#58;//").replacing("www.", with: "www&#46;")
    }
    func rendered(_ lines: [Line]) -> [String] {
      lines.compactMap { line in
        switch line {
        case .plain(let text) where text.hasPrefix(" "):
          "- " + escaped(String(text.drop { $0 == " " }))
        case .plain(let text): text.isEmpty ? nil : "\n" + escaped(text) + "\n"
        case .failure(let failure): "\n#### If \(escaped(failure.text))\n"
        case .finding(let text, _): "- **\(escaped(text))**"
        case .detail(let label, let text):
          "  - " + (label.isEmpty ? "" : label + ": ") + escaped(text)
        case .end: nil
        }
      }
    }
    let parts =
      ["### Orrery what-if"] + rendered(summary.map(Line.plain))
      + ["\n<details><summary>All findings</summary>"] + rendered(body) + ["\n</details>\n"]
    return parts.joined(separator: "\n")
  }
}

extension WorkloadName {
  fileprivate var fields: [(String, JSONValue?)] {
    [("namespace", .string(namespace)), ("kind", .string(kind)), ("name", .string(name))]
  }
}
