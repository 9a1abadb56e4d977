import Basics
import ControllerRuntime
import Engine
import Inspection
import KubeAPI

/// An answer to "why not?": the goal's requirements in order, the first that is unmet, and who acts
/// next.
public struct WhyNot: Sendable {
  public struct Requirement: Sendable {
    /// What is true now, whether or not that meets the requirement.
    public let words: String
    public let isMet: Bool
    /// Supporting facts, one per line.
    public var details: [String] = []
    /// The underlying problem, if this one follows from another.
    var cause: String?
    /// What the user must do, if waiting will not help.
    var advice: Advice?
    /// Whether it is normal for the requirement to be unmet.
    var isHarmless: Bool = false
    /// The underlying problem as a value, and the facts that support it.
    var obstacle: Obstacle?
    var rootDetails: [String] = []
  }

  /// Who acts next.
  public struct Waiter: Sendable {
    /// Nil if no component will act and it is up to the user.
    public let who: String?
    /// What `who` will do, or what the user might do; that may be empty.
    public internal(set) var evidence: String
    /// Nil when waiting for an event rather than a time.
    public let earliest: Tick?
    /// The timer or message that triggers the action.
    public let item: PendingItem?
    /// The fault that is in the way.
    public internal(set) var suppressor: RecordedInput?
    /// The commands that `evidence` suggests.
    var commands: [Command] = []
  }

  public struct Line: Sendable {
    public enum Part: Sendable { case met, missing, detail, heldUp, next }

    public let part: Part
    public let text: String
  }

  public let question: String
  public let requirements: [Requirement]
  public let waiter: Waiter?
  /// The controllers' reasons that lead from the question to the obstacle, in that order.
  package let waits: [ControllerWait]

  /// The first unmet requirement; nil if the goal is reached.
  public var unmet: Requirement? { requirements.first { !$0.isMet } }

  /// The answer in one sentence.
  public var summary: String { requirements.isEmpty ? "" : clause.asSentence }

  package var isFailing: Bool { unmet?.isHarmless == false }

  /// The problem at the bottom of the chain.
  package var rootProblem: String? { unmet.map { $0.cause ?? $0.words } }

  /// The problem at the bottom of the chain, as a value; nil if nothing is wrong, or none is known.
  package var rootObstacle: Obstacle? { isFailing ? unmet?.obstacle : nil }

  /// The reasons on the way that the summary leaves out.
  package var trail: [String] {
    let summary = clause
    // A remark on how the obstacle came about takes its place in the summary.
    let clauses = waits.filter(\.isTelling).map(\.long) + [rootObstacle?.long].compactMap(\.self)
    return clauses.unique.filter {
      $0 != rootProblem && $0 != summary
    }
  }

  /// The facts about the unmet requirement, and then those about the bottom of the chain.
  package var facts: [String] {
    guard let unmet else { return [] }
    let repeatsRoot = { (line: String) in unmet.cause.map(line.hasSuffix) ?? false }
    guard !unmet.rootDetails.isEmpty else { return (trail + unmet.details).unique }
    return (trail + unmet.details.filter { !repeatsRoot($0) } + unmet.rootDetails).unique
  }

  package var clause: String {
    guard let fact: Requirement = unmet ?? requirements.last else { return "" }
    return fact.words + (fact.cause.map { " because " + $0 } ?? "")
  }

  /// What may help; nobody has tried it.
  package var suggestion: Advice? {
    guard unmet?.advice == nil, let waiter, waiter.who == nil, !waiter.evidence.isEmpty else {
      return unmet?.advice ?? unmet?.obstacle?.advice
    }
    return Advice(text: waiter.evidence, commands: waiter.commands)
  }

  public var advice: String? { suggestion?.text.asSentence }

  /// The unmet requirement and its details, for use in another answer.
  var obstacle: [String] { unmet.map { [$0.words] + $0.details } ?? [] }

  /// The chain behind the summary, in at most `limit` lines.
  public func answer(_ limit: Int = 6) -> [Line] {
    var lines: [Line] = []
    let met: [String] = requirements.prefix { $0.isMet }.map(\.words)
    if !met.isEmpty {
      lines.append(Line(part: .met, text: "checked: " + met.joined(separator: "; ")))
    }
    if let unmet {
      lines.append(Line(part: .missing, text: "blocked: " + unmet.words))
      lines += (trail.filter { $0 != unmet.words } + unmet.details).unique.map {
        Line(part: .detail, text: "  " + $0)
      }
    }
    let ending: [Line] = waiter?.lines ?? []
    return Array((lines.prefix(max(1, limit - ending.count)) + ending).prefix(limit))
  }

  public func lines(_ limit: Int = 6) -> [String] { answer(limit).map(\.text) }
}

extension WhyNot.Waiter {
  init(_ item: PendingItem, suppressor: RecordedInput? = nil) {
    self.init(item.owner, item.words, earliest: item.due, item: item, suppressor: suppressor)
  }

  init(
    _ who: String?, _ evidence: String, earliest: Tick? = nil, item: PendingItem? = nil,
    suppressor: RecordedInput? = nil
  ) {
    self.init(who: who, evidence: evidence, earliest: earliest, item: item, suppressor: suppressor)
  }

  /// The pending item or, if there is none, the user.
  static func next(_ item: PendingItem?, after suppressor: RecordedInput?) -> Self {
    item.map { Self($0, suppressor: suppressor) } ?? .user(after: suppressor)
  }

  /// The pending item or, if there is none, what a component will do in time.
  static func next(
    _ item: PendingItem?, else who: String, _ evidence: String = "acts on the next watch event"
  ) -> Self {
    item.map { Self($0) } ?? Self(who, evidence)
  }

  /// Nothing happens until the user acts.
  static func user(_ advice: Advice? = nil, after suppressor: RecordedInput? = nil) -> Self {
    var waiter = Self(nil, advice?.text ?? "", suppressor: suppressor)
    waiter.commands = advice?.commands ?? []
    return waiter
  }

  fileprivate var lines: [WhyNot.Line] {
    var lines: [WhyNot.Line] = []
    if let suppressor {
      let fault: String =
        switch suppressor.input {
        case .fail(let fault): "FAULT \(fault.text)"
        case .kill(let host, let process): "FAULT \(process) on \(host) is killed"
        default: "a held or dropped message"
        }
      lines.append(WhyNot.Line(part: .heldUp, text: "cause: \(suppressor.at.clock) \(fault)"))
    }
    if let who {
      let time: String = earliest.map { ", at \($0.clock) or later" } ?? ""
      lines.append(WhyNot.Line(part: .next, text: "next: \(who): \(evidence)\(time)"))
    }
    return lines
  }
}
