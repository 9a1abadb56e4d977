import Basics
import Branching
import Engine

/// Finds the user's actions in a recording that names none: each command or instant counts as one.
struct AssumedActions {
  private var commands: Set<ObjectIdentifier> = []
  private var lastInstant: Tick?
  private var isOpening: Bool = true

  static func marking(_ steps: [ScenarioStep]) -> [ScenarioStep] {
    guard steps.allSatisfy({ $0.begins == nil }) else { return steps }
    var actions = AssumedActions()
    return steps.map { step in
      var step = step
      step.begins = actions.name(beginningWith: step)
      return step
    }
  }

  private mutating func name(beginningWith step: ScenarioStep) -> String? {
    guard let input = step.recordedInput else { return nil }
    if let command = step.command {
      guard commands.insert(ObjectIdentifier(command)).inserted else { return nil }
      isOpening = isOpening && command.appliesGivenManifests
      lastInstant = nil
      return isOpening ? nil : command.line
    }
    guard let name = Self.name(of: input), step.at != lastInstant else { return nil }
    lastInstant = step.at
    isOpening = false
    return name
  }

  /// Nil for what a real client has sent, and for what only goes with a command.
  private static func name(of input: Input) -> String? {
    switch input {
    case .fail(let fault): fault.text
    case .heal, .healAll, .kill, .load, .role, .deliver, .hold, .drop, .addMachine, .removeMachine,
      .etcdRestore, .etcdJoin, .etcdForceNewCluster:
      input.summary
    case .ssh(let login): login.command.isEmpty ? nil : login.command
    case .terminal(_, .bytes(let keys)): keys.endsLine ? "a line in a shell" : nil
    case .request, .terminal, .hangUp, .files, .etcdOpen, .etcdRequest, .etcdClose: nil
    }
  }
}

extension RecordedCommand {
  /// Whether it applies the manifests that Orrery was started with.
  fileprivate var appliesGivenManifests: Bool { words.last == "(inline)" }
}

extension [UInt8] {
  /// Whether these keys include Enter.
  package var endsLine: Bool { contains(UInt8(ascii: "\r")) || contains(UInt8(ascii: "\n")) }
}
