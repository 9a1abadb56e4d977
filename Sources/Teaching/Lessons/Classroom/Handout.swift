import Engine
import Manifests

extension Lesson {
  /// A Markdown worksheet without the answers. Plays the lesson to fill in its measured values.
  public func handout() throws(ManifestProblem) -> String {
    var loader: SceneLoader = SceneLoader(self)
    var blocks: [String] = ["# \(name): \(title)"]
    if !objective.isEmpty { blocks.append(objective) }
    let command: String = "orrery lesson \(isBuiltIn ? name : file)" + (seed.map { " --seed \($0)" } ?? "")
    blocks.append("Start with `\(command)`. PgDn goes forward and PgUp goes back.")
    let blank: String = String(repeating: "_", count: 50)
    for (index, scene) in scenes.enumerated() {
      let figures: Figures = try loader.open(index).state.figures
      blocks.append("## \(index + 1). \(scene.title)")
      if let cluster: ClusterSpec = scene.cluster {
        blocks.append(Self.describe(cluster))
        let diagram: String = Self.diagram(cluster)
        if !blocks.contains(diagram) { blocks.append(diagram) }
      }
      blocks.append(figures.fill(scene.narration))
      if let prediction: Prediction = scene.prediction {
        let options: [String] = prediction.order.map { "- [ ] " + prediction.label($0) }
        blocks += [
          (prediction.answer == nil ? "**Vote:** " : "**Predict:** ") + figures.fill(prediction.question),
          figures.fill(options.joined(separator: "\n")), "What happened, and why? " + blank,
        ]
      }
      if let task: String = scene.task {
        blocks += ["**Task:** " + figures.fill(task), "What did you do? " + blank]
      }
    }
    return blocks.joined(separator: "\n\n")
  }

  /// The machines as rows of boxes, for the learner to mark up.
  private static func diagram(_ cluster: ClusterSpec) -> String {
    func boxes(_ names: [String], _ parts: [String]) -> [String] {
      let titles: [String] =
        names.count > 5 ? names.prefix(4) + ["\(names.count - 4) more"] : names
      guard let width: Int = (titles + parts).map(\.count).max(), !titles.isEmpty else { return [] }
      func row(_ cell: (String) -> String) -> String { titles.map(cell).joined(separator: " ") }
      func inside(_ text: String) -> String {
        "| " + text + String(repeating: " ", count: width - text.count) + " |"
      }
      let edge: String = row { _ in "+" + String(repeating: "-", count: width + 2) + "+" }
      return [edge, row(inside), edge] + parts.map { part in row { _ in inside(part) } } + [edge]
    }
    let control: [String] = ["API server", "scheduler", "controllers"]
    let members = cluster.etcdMachines.filter { $0.role == .etcd }.map(\.name)
    let tiers: [(link: String, lines: [String])] = [
      ("", boxes(members, ["etcd"])),
      (
        "the API servers store every object in etcd",
        boxes(cluster.masters.map(\.name), control + (members.isEmpty ? ["etcd"] : []))
      ),
      (
        "each kubelet watches an API server for its pods",
        boxes(cluster.workers.map(\.name), ["kubelet", "pods:", ""])
      ),
    ]
    var lines: [String] = []
    for (link, tier) in tiers where !tier.isEmpty {
      lines += (lines.isEmpty ? [] : ["      ^", "      | " + link]) + tier
    }
    return (["```"] + lines + ["```"]).joined(separator: "\n")
  }

  private static func describe(_ cluster: ClusterSpec) -> String {
    let counts: [(count: Int, noun: String)] = [
      (cluster.masters.count, "master"), (cluster.workers.count, "worker"),
      (cluster.etcdMachines.count, "\(cluster.etcd.rawValue) etcd member"),
    ]
    let machines: [String] = counts.filter { $0.count > 0 }
      .map { "\($0.count) \($0.noun)\($0.count == 1 ? "" : "s")" }
    let flags: [String] = cluster.flags.map { "`\($0.component) --\($0.name)=\($0.value)`" }
    return "*New cluster: \((machines + flags).joined(separator: ", ")).*"
  }
}
