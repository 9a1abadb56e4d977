import Basics
import Inspection
import KubeAPI

/// A change that has woken a component, by what matters most in it.
package struct Sight: Sendable, Equatable {
  enum Event: Sendable, Equatable {
    case changed(ChangedField)
    case vanished
    case terminates
    case readiness(Bool)
    case finishes(hasSucceeded: Bool)
    case appeared
    /// The component has found the object in a list, and so does not know its age.
    case wasListed
    /// Only particulars of a pod's status have changed, such as a container's ID.
    case reported
  }

  package let object: ObjectReference
  /// The revision of the object that was seen.
  package let revision: Int64
  let event: Event

  /// The ends of the paths in a pod's status on which somebody may act.
  private static let tellingPodStatus: [String] = [
    ".phase", ".podIP", ".restartCount", ".nominatedNodeName", "].status",
  ]

  package init?(_ sighting: Sighting) {
    guard let event = Self.event(of: sighting) else { return nil }
    self.event = event
    object = sighting.change.object.reference
    revision = sighting.change.object.resourceVersion
  }

  private static func event(of sighting: Sighting) -> Event? {
    guard let after = sighting.change.after else { return .vanished }
    guard let before = sighting.change.before else {
      return sighting.source == .watch ? .appeared : .wasListed
    }
    if before.metadata.deletionTimestamp == nil, after.metadata.deletionTimestamp != nil {
      return .terminates
    }
    if let old = before.pod, let new = after.pod, old.isActive, !new.isActive {
      return .finishes(hasSucceeded: new.status.phase == .succeeded)
    }
    if let old = before.pod, let new = after.pod, old.isReady != new.isReady {
      return .readiness(new.isReady)
    }
    let fields = ChangedField.between(before, after).filter {
      !$0.isIncidental && $0.path != "status.fullyLabeledReplicas"
    }
    guard after.kind == .pod, !fields.isEmpty else { return fields.first.map(Event.changed) }
    let telling = fields.first {
      !$0.isStatus || tellingPodStatus.contains(where: $0.path.hasSuffix)
    }
    return telling.map(Event.changed) ?? .reported
  }

  /// The lower, the more it tells.
  var rank: Int {
    switch event {
    case .changed(let field) where field.isStatus: 4
    case .changed(let field) where field.path.hasPrefix("metadata.") && !isLabelChange: 6
    case .changed: 0
    case .vanished, .terminates, .finishes: 1
    case .readiness: 2
    case .appeared: 3
    case .wasListed: 5
    case .reported: 7
    }
  }

  var isLabelChange: Bool { changedPath?.hasPrefix("metadata.labels") == true }
  package var isSelectorChange: Bool { changedPath?.hasPrefix("spec.selector") == true }

  private var changedPath: String? {
    if case .changed(let field) = event { field.path } else { nil }
  }

  /// With "it" for the object; nil if it says nothing about why anybody would act.
  var clause: Clause? {
    switch event {
    case .vanished: Clause(state: "gone")
    case .terminates: Clause(state: "being deleted")
    case .finishes: Clause(state: "finished")
    case .readiness(let isReady): Clause(state: isReady ? "ready" : "no longer ready")
    case .changed(let field) where isLabelChange:
      Clause(
        one: "its labels have changed (\(field.forms[0]))", several: "their labels have changed")
    case .changed, .appeared, .wasListed, .reported: nil
    }
  }

  /// `Service pay  selector track: blue → green`, `2 pods become ready`.
  ///
  /// - Parameter count: how many objects of its kind have had the same event.
  func forms(count: Int) -> [String] {
    let forms = [text(count: count, isNamed: true), text(count: count, isNamed: false)]
    guard case .changed(let field) = event else { return forms }
    return forms + [field.text] + field.forms
  }

  private func text(count: Int, isNamed: Bool) -> String {
    let kind = object.kind
    let name = kind == .pod ? "pod" : kind.kind
    let article = name.first.map("AEIOU".contains) == true ? "an" : "a"
    let one = isNamed ? "\(name) \(object.key.name)" : "\(article) \(name)"
    let subject = count == 1 ? one : "\(count) \(kind.plural)"
    return switch event {
    case .changed(let field) where count == 1 && !isNamed: "\(name)  \(field.text)"
    case .changed(let field): "\(subject)  \(field.text)"
    case .finishes(let hasSucceeded): subject + (hasSucceeded ? " succeed" : " fail")
    case .vanished: subject + " disappear"
    case .terminates: "the deletion of " + subject
    case .readiness(let isReady): subject + (isReady ? " become ready" : " become unready")
    case .reported: "a new status of " + subject
    case .appeared where count == 1 && !isNamed: "a new " + name
    case .appeared: count == 1 ? "the new " + subject : "\(count) new \(kind.plural)"
    case .wasListed: subject + ", when it listed them all"
    }
  }
}

extension [Sight] {
  /// The newest of those that tell most.
  var mostTelling: Sight? { reversed().min { $0.rank < $1.rank } }

  /// The most telling one, counted with those that are like it, from the longest form to the shortest.
  var summaries: [String] {
    guard let lead = mostTelling else { return [] }
    let like = filter { $0.event == lead.event && $0.object.kind == lead.object.kind }
    return lead.forms(count: like.map(\.object).unique.count)
  }
}
