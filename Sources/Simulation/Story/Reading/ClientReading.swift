import Basics
import Engine
import Inspection
import KubeAPI

// What the user does, and what programs outside the simulation do.
extension RecordReading {
  /// A client of the API that is not one of the cluster's components.
  struct Client {
    let actor: Actor
    /// The record of its request.
    let request: Trace.Entry?

    /// The kind that its request names.
    var requested: ResourceKind? { request?.record.note.subject?.kind }

    init?(of entry: Trace.Entry, in world: World, user: Actor) {
      let note = entry.record.note
      var name: String?
      switch note.reason {
      case .requestRefused(_, _, _, let client), .requestUnanswered(_, _, let client): name = client
      case .write: break
      default:
        guard note.kind == .input else { return nil }
        actor = user
        request = nil
        return
      }
      // Beyond another write lies the request that a component has only reacted to.
      request = world.trace.chain(from: entry.cause, limit: 2)
        .prefix { note.kind != .write || $0.record.note.kind != .write }
        .first { $0.record.note.sender != nil }
      // An exec writes nothing. A component's write may follow from it, and is still its own.
      if note.kind == .write, ActionText.author(of: note) == .kubelet,
        case .request(let sent)? = request.flatMap({ world.recordedInput(of: $0.id) })?.input,
        sent.isConnection
      {
        return nil
      }
      guard let sender = name ?? request?.record.note.sender else {
        guard ActionText.author(of: note) == .user else { return nil }
        actor = user
        return
      }
      // A client's name in the trace is its program, and then any user but the administrator.
      let program = String(sender.prefix { $0 != " " })
      actor = ["kubectl", "curl"].contains(program) ? user : Actor(outside: program)
    }
  }

  /// Any write can be told like this, by what it changes.
  func draft(byDiffOf write: Note.Write) -> Draft {
    if note.subresource == .eviction { return Draft(.writes(.evict)) }
    switch write {
    case .created, .createdDefaults: return Draft(.writes(.create))
    case .finalized where client != nil:
      return Draft(saying: Phrase("remove", slot: Phrase.Slot("the last finalizer of ")))
    case .deleted, .finalized, .markedTerminating, .markedForDeletion, .awaitsFinalizers:
      return Draft(.writes(.delete))
    case .bound(let node):
      let because = client == nil ? change?.reasonForLateBinding : nil
      return Draft(.writes(.bind(node: node)), because: because, machine: node)
    case .scaled(let replicas): return Draft(.writes(.scale(replicas: replicas)))
    case .updated, .patched, .applied: return Draft(kindOfEdit)
    }
  }

  private var kindOfEdit: Step.Kind {
    let change = change
    if let before = change?.before?.node?.spec.unschedulable,
      let after = change?.after?.node?.spec.unschedulable, before != after
    {
      return .writes(after ? .cordon : .uncordon)
    }
    if let typedLine { return .runsCommand(typedLine) }
    guard let before = change?.before, let after = change?.after else { return .writes(.edit(nil)) }
    return .writes(.edit(ChangedField.between(before, after).first?.text))
  }

  /// Nil for a line that is too long to be quoted.
  var typedLine: String? {
    let longestLine = 70
    // A Secret's value may stand in it.
    guard let words = line?.words, note.subject?.kind != .secret else { return nil }
    let whole = words.joined(separator: " ")
    return whole.count > longestLine ? nil : whole
  }

  func outcome(ofRefusal code: Int, _ message: String) -> Outcome {
    let tooManyRequests = 429
    // A program meets conflicts and missing objects all the time, and deals with them.
    guard client?.actor == user else { return .housekeeping }
    let isEviction = code == tooManyRequests && Complaint.isBudgetsRefusal(message)
    let kind: Step.Kind =
      isEviction ? .evictionRefused : .requestRefused(code: code, message: message)
    return .step(Draft(kind, comparing: compared))
  }

  // MARK: Faults

  func draft(ofFault target: String, _ description: String) -> Draft {
    let recorded = world.recordedInputs.reversed().first { $0.record <= entry.id }
    guard recorded?.record == entry.id, case .fail(let fault)? = recorded?.input else {
      let phrase = Phrase("break", "something", because: description)
      return Draft(.other(phrase, topic: description, isTrouble: false))
    }
    return Draft(.injectsFault(fault), about: [], machine: Fault.Target(target)?.machine)
  }

  func draft(ofRepair text: String) -> Draft {
    guard let target = Fault.Target(text) else { return Draft(.repairs(nil), about: []) }
    guard !isOneOfSeveralRepairs else {
      return Draft(.repairs(nil), about: target.machine.map { [Step.Target(node: $0)] } ?? [])
    }
    // Nothing may have been wrong with it.
    let request = Draft(saying: Phrase("ask", "to heal " + target.noun)).kind
    let kind = lastFault(of: target).map(Step.Kind.repairs) ?? request
    return Draft(kind, about: [], machine: target.machine)
  }

  /// Whether the user has healed all faults at once, and there were several.
  private var isOneOfSeveralRepairs: Bool {
    guard case .healAll? = input else { return false }
    let nearby: UInt64 = 50
    let records = (entry.id.rawValue - min(entry.id.rawValue, nearby)...entry.id.rawValue + nearby)
      .compactMap { world.trace[TraceID($0)] }
    let repairs = records.count {
      if case .faultHealed = $0.record.note.reason { $0.at == entry.at } else { false }
    }
    return repairs > 1
  }

  /// Nil if the user has not broken it since it was last healed.
  private func lastFault(of target: Fault.Target) -> Fault? {
    var faults: [Fault] = []
    var isLatest = true
    for earlier in world.recordedInputs.reversed() where earlier.record <= entry.id {
      // The latest input is this repair.
      if earlier.input.heals(target), !isLatest { break }
      isLatest = false
      if case .fail(let fault) = earlier.input, fault.target == target { faults.append(fault) }
    }
    // A machine that is off has no other trouble that matters.
    return faults.first { $0.use?.impact == .stops } ?? faults.first
  }
}

extension Note {
  /// The client that has sent a request.
  fileprivate var sender: String? {
    if case .requestSent(_, let name) = reason { name } else { nil }
  }
}

extension Input {
  fileprivate func heals(_ target: Fault.Target) -> Bool {
    switch self {
    case .heal(target), .healAll: true
    default: false
    }
  }
}

extension Fault.Target {
  fileprivate var machine: String? { [.host, .process].contains(kind) ? place : nil }
}
