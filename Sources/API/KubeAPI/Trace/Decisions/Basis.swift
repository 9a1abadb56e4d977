import Basics

/// The explanation of a decision: its inputs, parameters and alternatives. It is a class, so that
/// it adds only one pointer to a `Note`.
public final class Basis: Sendable {
  /// A value that the decision read.
  public struct Input: Sendable, Equatable {
    public enum Source: Sendable {
      /// An informer's or the scheduler's copy, which may lag.
      case cache
      /// Read from the API server for this decision.
      case server
      /// The component's own memory.
      case memory
      case clock
    }
    public var what: String
    public var value: Value
    /// The object that the value came from, and its revision; nil and 0 if there is none.
    public var object: ObjectReference?
    public var revision: Int64
    public var source: Source

    public init(
      _ what: String, _ text: String, of object: ObjectReference? = nil, revision: Int64 = 0,
      _ source: Source = .cache
    ) {
      self.init(what, .text(text), of: object, revision: revision, source)
    }

    public init(
      _ what: String, _ value: Value, of object: ObjectReference? = nil, revision: Int64 = 0,
      _ source: Source = .cache
    ) {
      self.what = what
      self.value = value
      self.object = object
      self.revision = revision
      self.source = source
    }
  }

  /// A flag or constant that the rule used.
  public struct Parameter: Sendable, Equatable {
    public var name: String
    public var value: Value
    public var isDefault: Bool
    public init(_ name: String, _ text: String, isDefault: Bool = true) {
      self.init(name, .text(text), isDefault: isDefault)
    }

    public init(_ name: String, _ value: Value, isDefault: Bool = true) {
      self.name = name
      self.value = value
      self.isDefault = isDefault
    }
  }

  /// An option that was considered, including the chosen one.
  public struct Alternative: Sendable, Equatable {
    public var option: String
    public var isChosen: Bool
    /// The part that evaluated the option, such as a scheduler plugin.
    public var by: String
    public var reason: Value
    public init(_ option: String, isChosen: Bool = false, by: String = "", _ reason: String) {
      self.init(option, isChosen: isChosen, by: by, .text(reason))
    }

    public init(_ option: String, isChosen: Bool = false, by: String = "", _ reason: Value) {
      self.option = option
      self.isChosen = isChosen
      self.by = by
      self.reason = reason
    }
  }

  /// An expected message that did not arrive: its description, its sender (`kubelet@worker-2`), and
  /// how long it has been missing on the waiting component's clock.
  public struct Absence: Sendable, Equatable {
    public var what: String
    public var from: String
    public var silence: Span
    /// The last one received.
    public var last: ObjectReference?
    public var lastRevision: Int64
    public init(
      _ what: String, from: String, silence: Span, last: ObjectReference? = nil,
      lastRevision: Int64 = 0
    ) {
      self.what = what
      self.from = from
      self.silence = silence
      self.last = last
      self.lastRevision = lastRevision
    }
  }

  /// The rule's upstream name: a function, flag or plugin.
  public let rule: String
  public let comparison: Comparison?
  public let inputs: [Input]
  public let parameters: [Parameter]
  public let alternatives: [Alternative]
  public let absence: Absence?
  /// The other triggers since the previous sync. Level-triggered controllers merge several triggers
  /// into one decision.
  public let coalesced: [TraceID]

  public init(
    _ rule: String, comparing comparison: Comparison? = nil, inputs: [Input] = [],
    parameters: [Parameter] = [],
    alternatives: [Alternative] = [], absence: Absence? = nil, coalesced: [TraceID] = []
  ) {
    self.rule = rule
    self.comparison = comparison
    self.inputs = inputs
    self.parameters = parameters
    self.alternatives = alternatives
    self.absence = absence
    self.coalesced = coalesced
  }

  /// A copy with these causes added.
  public func also(_ causes: [TraceID]) -> Basis {
    causes.isEmpty
      ? self
      : Basis(
        rule, comparing: comparison, inputs: inputs, parameters: parameters,
        alternatives: alternatives,
        absence: absence, coalesced: coalesced + causes)
  }
}
