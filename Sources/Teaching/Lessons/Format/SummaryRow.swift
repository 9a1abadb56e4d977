import Manifests
import Scenarios

extension Scene {
  /// A row of the table with which a lesson sums up.
  public struct SummaryRow: Sendable {
    public internal(set) var part: String
    public internal(set) var job: String
    /// What stops if the part is missing. It is kept back until the scene's result.
    public internal(set) var without: String
    /// The checkpoint that holds the row. A beat at that checkpoint fills the row in.
    public internal(set) var checkpoint: String?

    public static let headings: [String] = ["Part", "Its job", "Without it"]
  }
}

extension LessonReader {
  func summary(_ tree: YAMLTree?, checkpoints: [String]) throws(ManifestProblem) -> [Scene
    .SummaryRow]
  {
    guard let tree else { return [] }
    var rows: [Scene.SummaryRow] = []
    for item in try syntax.list(tree, of: "rows", 1...8) {
      try syntax.check(item, ["part", "job", "without", "check"])
      let checkpoint = item["check"] == nil ? nil : try prose(item["check"])
      if let field = item["check"], !checkpoints.contains(checkpoint ?? "") {
        throw syntax.problem(field, "expected the name of a check under run")
      }
      rows.append(
        Scene.SummaryRow(
          part: try prose(syntax.required("part", in: item)),
          job: try prose(syntax.required("job", in: item)),
          without: try prose(syntax.required("without", in: item)), checkpoint: checkpoint))
    }
    return rows
  }
}

extension Scene {
  /// Whether its beats fill the summary in, row by row.
  public var playsSummary: Bool { summary.contains { $0.checkpoint != nil } }
}
