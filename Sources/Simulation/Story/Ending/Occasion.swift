import Basics
import Engine
import Inspection
import KubeAPI

/// The user's deeds in a story, in words that can follow "Since".
struct Occasion {
  /// Deeds in a row that are told together, as a clause and as a noun.
  private struct Part {
    /// From the longest form to the shortest.
    let clauses: [String]
    let noun: String
  }

  private let deeds: [Deed]

  private static let mostNamedParts: Int = 3

  init(_ deeds: [Deed]) { self.deeds = deeds }

  /// From the longest form to the shortest.
  var forms: [String] {
    let parts = runs.map(Self.part)
    guard parts.count > 1 else { return forms(ofOnly: parts[0]) }
    let summary = "your \(deeds.count) actions"
    guard parts.count <= Self.mostNamedParts else { return [summary] }
    let nouns = [parts.map(\.noun).listed, summary]
    let areCommands = deeds.allSatisfy { if case .change(_?) = $0.kind { true } else { false } }
    return areCommands ? nouns : [parts.map { $0.clauses[0] }.listed] + nouns
  }

  /// A command by itself needs no verb.
  private func forms(ofOnly part: Part) -> [String] {
    switch deeds[0].kind {
    case .fault: part.clauses + [part.noun]
    case .change(_?): [part.noun, "your change"]
    default: [part.noun]
    }
  }

  /// Faults in a row make one part, and so do like deeds of any other kind.
  private var runs: [[Deed]] {
    var runs: [[Deed]] = []
    for deed in deeds {
      let last = runs.last?.last
      if last?.kind == deed.kind || last?.fault != nil && deed.fault != nil {
        runs[runs.count - 1].append(deed)
      } else {
        runs.append([deed])
      }
    }
    return runs
  }

  private static func part(_ run: [Deed]) -> Part {
    switch run[0].kind {
    case .fault: part(of: run.compactMap(\.fault))
    case .repair where run.last?.isPartial == true:
      Part(clauses: ["you repaired some"], noun: "a partial repair")
    case .repair: Part(clauses: ["you repaired it"], noun: "the repair")
    case .restore: Part(clauses: ["you restored etcd"], noun: "the restore")
    case .kill where run.count == 1 && !run[0].isRepeated:
      Part(clauses: ["you killed a process"], noun: "your change")
    case .kill: Part(clauses: ["you killed processes"], noun: "your change")
    case .change(let command?): Part(clauses: ["you ran " + command], noun: command)
    case .change(nil): Part(clauses: ["you made a change"], noun: "your change")
    }
  }

  private static func part(of faults: [Fault]) -> Part {
    if faults.allSatisfy(\.isPowerCut) {
      let machines = faults.map(\.target.place).unique
      let named = machines.count <= 2 ? [machines.joined(separator: " and ")] : []
      let numbered = machines.count > 1 ? ["\(machines.count) machines"] : []
      return Part(clauses: (named + numbered).map { $0 + " lost power" }, noun: "the power cut")
    }
    guard faults.count > 1 else {
      return Part(clauses: ["you " + faults[0].pastAction], noun: "the fault")
    }
    let noun = "the \(faults.count) faults"
    guard faults.allSatisfy({ $0.stopsSameComponent(as: faults[0]) }) else {
      let named = faults.count == 2 ? ["you " + faults.map(\.pastAction).listed] : []
      return Part(clauses: named + ["you caused \(faults.count) faults"], noun: noun)
    }
    let component = faults[0].target.role?.longName ?? ""
    return Part(clauses: ["you stopped \(faults.count) \(component) processes"], noun: noun)
  }
}

extension Fault {
  fileprivate func stopsSameComponent(as other: Fault) -> Bool {
    effect == .stop && target.role != nil && target.role == other.target.role
  }

  fileprivate var isPowerCut: Bool { target.kind == .host && effect == .powerOff }
}
