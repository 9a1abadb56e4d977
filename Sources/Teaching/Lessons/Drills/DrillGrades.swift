import Basics

/// The results of a class in drills, as text or as CSV.
public struct DrillGrades: Sendable {
  private var learners: [(name: String, results: [DrillResult])] = []

  public init() {}

  public var isEmpty: Bool { learners.isEmpty }

  public mutating func add(_ results: [DrillResult], of learner: String) {
    learners.append((learner, results))
  }

  /// Each learner's attempts, and then a table with one row for each learner.
  public var lines: [String] {
    guard !isEmpty else { return [] }
    var lines: [String] = []
    var rows: [[String]] = [["Drills", "solved", "tried", "in exams", "time", "hints", "lost"]]
    for (name, results) in learners {
      lines.append("\(name): drills")
      lines += results.map {
        "  \($0.drill), seed \($0.seed)\($0.isExam ? ", in an exam" : ""): \($0.summary)"
      }
      let solved: [DrillResult] = results.filter { $0.outcome == .solved }
      let exams: Int = results.count(where: \.isExam)
      func total(_ figure: (DrillResult) -> Int) -> Int { results.map(figure).reduce(0, +) }
      rows.append([
        name.escapingControls, String(Set(solved.map(\.drill)).count),
        String(Set(results.map(\.drill)).count),
        exams == 0 ? "-" : "\(solved.count(where: \.isExam)) of \(exams)",
        DrillResult.clock(total(\.seconds)), String(total(\.hints)), String(total(\.lostRequests)),
      ])
    }
    return lines + [""] + TextTable.lines(rows, gap: 2)
  }

  /// One line for each attempt.
  public var csv: [String] {
    guard !isEmpty else { return [] }
    return ["learner,drill,seed,exam,outcome,seconds,hints,lost,credit"]
      + learners.flatMap { name, results in
        results.map {
          "\(GradeTable.text(name)),\(GradeTable.text($0.drill)),\($0.seed),\($0.isExam),"
            + "\($0.outcome.rawValue),\($0.seconds),\($0.hints),\($0.lostRequests),\($0.credit)"
        }
      }
  }
}
