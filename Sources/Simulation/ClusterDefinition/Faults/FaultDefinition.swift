import Basics
import KubeAPI

extension Fault {
  /// Everything about an effect except its words and its mechanics. `FaultEffects.swift` has one for each.
  package struct Definition {
    /// The word that names the effect on the command line and in a scenario.
    package let name: String
    package let argument: Argument?
    /// Whether the fault happens once and leaves nothing to heal.
    package let isMomentary: Bool
    /// One for each kind of target that supports the effect.
    package let uses: [Use]

    init(_ name: String, _ argument: Argument? = nil, isMomentary: Bool = false, uses: [Use]) {
      self.name = name
      self.argument = argument
      self.isMomentary = isMomentary
      self.uses = uses
    }
  }

  /// The value that follows an effect's name, and how to make the effect from another value.
  package enum Argument {
    case duration(Span, (Span) -> Effect)
    case durations(Span, Span, (Span, Span) -> Effect)
    case number(Int, ClosedRange<Int>, isOptional: Bool, (Int) -> Effect)
    case probes(ProbeFaults)
  }

  /// What a fault does to whatever runs on its target. The quorum forecast relies on it.
  package enum Impact {
    /// It keeps running, or restarts by itself.
    case degrades
    case disconnects
    /// It does no work until the fault is healed.
    case stops
    /// It stops, and its data is gone.
    case erases
  }

  /// Where in its target's menu a fault is listed.
  package enum MenuSection {
    case general, power, network, pressure
    /// Listed for a master.
    case certificates
    /// Listed while the process is running.
    case signals
    /// Listed if the process runs as a static pod.
    case manifest
  }

  /// An effect on one kind of target.
  package struct Use {
    package let kind: Target.Kind
    package let impact: Impact
    package let key: Unicode.Scalar
    package let title: String
    /// Shown beside the title in place of the forecast.
    package let detail: String?
    package let section: MenuSection
    /// Whether the effect suits this particular target.
    let suits: (Target) -> Bool

    init(
      _ kind: Target.Kind, _ impact: Impact, menu key: Unicode.Scalar, _ title: String,
      detail: String? = nil, in section: MenuSection = .general,
      if suits: @escaping (Target) -> Bool = { _ in true }
    ) {
      self.kind = kind
      self.impact = impact
      self.key = key
      self.title = title
      self.detail = detail
      self.section = section
      self.suits = suits

    }
  }

  /// Nil if this kind of target does not support the effect.
  package var use: Use? { effect.definition.uses.first { $0.kind == target.kind } }

  /// Whether the fault happens once and leaves nothing to heal.
  public var isMomentary: Bool { effect.definition.isMomentary }
}

extension Fault.Target {
  /// The effects that this target supports, with arguments large enough to have a visible result.
  public var effects: [Fault.Effect] {
    Fault.Effect.examples.filter { Fault(self, $0).use?.suits(self) == true }
  }

  /// The names of `effects`, each once.
  public var effectNames: [String] { Fault.Effect.names(of: effects) }
}

extension Fault.Effect {
  public var name: String { definition.name }

  /// The names of all effects, in alphabetical order.
  public static let names: [String] = names(of: examples).sorted()

  /// The names of the effects that take an argument.
  public static let namesWithArgument: [String] = names(
    of: examples.filter { $0.definition.argument != nil })

  fileprivate static func names(of effects: [Fault.Effect]) -> [String] {
    effects.map(\.name).reduce(into: []) { if !$0.contains($1) { $0.append($1) } }
  }
}
