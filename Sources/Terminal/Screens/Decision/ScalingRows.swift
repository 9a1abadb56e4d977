import Basics
import KubeAPI
import TerminalCore
import Widgets

/// An autoscaler's sums, in the order in which it does them.
///
///     sees    CPU at 35% of requests, target 50%
///     needs   3 pods, and has 4
///     keeps   18 because of its 5m window
///     allows  1 to 8 pods
struct ScalingRows {
  let scaling: Basis.Scaling
  let picture: PictureContext

  /// From the most rows to the fewest. The last figures are those that decide.
  var forms: [[Box]] {
    var rows =
      scaling.reading.map(self.rows(of:)) ?? [row("counts", [counted(scaling.current, "pod")])]
    if let window = scaling.window {
      let lead = "\(window.pods) because of its \(window.length.humanDuration)"
      rows.append(row("keeps", [lead + " stabilization window", lead + " window"]))
    }
    let range = "\(scaling.minimum) to \(scaling.maximum) pods"
    let limits = scaling.rateLimit.map {
      ["\(range), but in one pass it may only go to \($0)", "\(range); in one pass only to \($0)"]
    }
    rows.append(row("allows", limits ?? [range]))
    return rows.indices.map { Array(rows[$0...]) }
  }

  private func rows(of reading: Basis.Scaling.Reading) -> [Box] {
    var usage = "\(reading.resource.resourceNoun) at \(reading.usage.brief)"
    if case .percent = reading.usage { usage += " of requests" }
    let needed = counted(reading.neededPods, "pod")
    let brief = "\(needed), and has \(scaling.current)"
    let miss = abs(reading.usage.magnitude - reading.target.magnitude)
    var needs = [brief]
    if reading.measuredPods != scaling.current || reading.assumedPods > 0 {
      needs = [
        "\(brief), with readings from \(reading.measuredPods)",
        "\(brief) (\(reading.measuredPods) measured)",
      ]
    } else if miss > 0, miss <= reading.target.magnitude * reading.tolerance {
      needs = ["\(needed): that is within its tolerance"]
    }
    return [row("sees", ["\(usage), target \(reading.target.brief)"]), row("needs", needs)]
  }

  private func row(_ verb: String, _ forms: [String]) -> Box {
    DecisionLine(verb, words: forms, picture.colour(.text)).box(picture)
  }
}
