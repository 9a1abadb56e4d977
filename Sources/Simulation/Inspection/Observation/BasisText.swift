import Basics
import KubeAPI

extension Basis {
  /// The rule, its inputs and its parameters, one per line. Shown when a step is expanded.
  public var lines: [String] {
    var lines = ["rule: \(rule)"]
    for input in inputs {
      let object = input.object.map { " of \($0.text)" } ?? ""
      let revision = input.revision > 0 ? "@\(input.revision)" : ""
      lines.append(
        "input: \(input.what)\(object)\(revision) = \(input.value.text) (\(input.source))")
    }
    for parameter in parameters {
      lines.append(
        "parameter: \(parameter.name) = \(parameter.value.text)"
          + (parameter.isDefault ? " (default)" : " (set)"))
    }
    for option in alternatives {
      lines.append(
        "\(option.isChosen ? "chosen" : "rejected"): \(option.option) \(option.by): \(option.reason.text)"
      )
    }
    if let absence {
      lines.append("missing: \(absence.what) from \(absence.from) for \(absence.silence.brief)")
    }
    return lines
  }
}
