import ControllerRuntime
import Engine
import Explain
import Inspection
import KubeAPI

/// What a test that passes rests on.
struct Grounds {
  private let world: World

  init(_ world: World) { self.world = world }

  /// - Parameter symptom: one whose reading is `works`.
  func ground(of symptom: Symptom) -> Reading {
    if let setting = unsimulatedSetting(behind: symptom) {
      return .unobserved("\(setting) (not simulated)")
    }
    guard let subject = symptom.subject, let found = world.object(subject.kind, subject.key) else {
      return .works
    }
    guard !subject.key.isSystemComponent else { return .works }
    /// A field that refers to nothing may be the mistake, although no test shows it.
    func unlessLoose() -> Reading {
      let end = LooseEnds(world).looseEnds(behind: symptom).first { $0.object.reference == subject }
      return end.map { .assumed("it is harmless that " + $0.sentence.dropLast()) } ?? .works
    }
    switch symptom {
    case .goal(.reconciled, _)
    where ![.persistentVolumeClaim, .podDisruptionBudget].contains(found.kind):
      return .unobserved("whatever uses \(subject.phrase)")
    case .workload:
      if let wait = ControllerWaits(world).on(subject).first(where: \.isIntended),
        !world.isPlanted(.whyOmitsIntendedWaits)
      {
        let clause = wait.reason == .paused ? "\(subject.phrase) is paused" : wait.long
        return .notable(clause)
      }
      if found.kind == .cronJob, Triage(world).latestJob(of: found) == nil {
        return .unobserved("\(subject.phrase), which has not run yet")
      }
      let run = (found.kind == .cronJob ? Triage(world).latestJob(of: found) : nil) ?? found
      if run.view(as: Job.self).map({ $0.outcome == nil }) == true {
        return .unobserved("the end of \(run.reference.phrase), which is still running")
      }
      guard let pod = world.pods(of: run.reference).last else { return .works }
      let guesses =
        (pod.spec.initContainers + pod.spec.containers).flatMap {
          world.assumptions(ofContainer: $0.name, in: pod)
        }
        + pod.claims.map { "what a real disk for \($0.key.name) holds, such as lost+found" }
      let list = guesses.unique.prefix(3).joined(separator: ", ")
      return list.isEmpty
        ? unlessLoose() : .assumed("\(subject.phrase) works (not simulated: \(list))")
    case .requests:
      if let missing = found.service.flatMap({ MissingBalancer($0, in: world) }) {
        return .notable(missing.clause)
      }
      let classes = world.objects(.ingressClass)
      if found.kind == .ingress, Ingress(found).spec["ingressClassName"] == nil, !classes.isEmpty,
        found.metadata.annotations[Ingress.classAnnotation] == nil
      {
        return .assumed("a controller serves \(subject.phrase), which has no class")
      }
      guard world.reach(of: found)?.isAssumed == true else { return unlessLoose() }
      let declared = Mechanism(world).pods(behind: subject).prefix(1).flatMap(\.spec.containers)
        .flatMap(\.ports)
      let other = declared.first { port in
        found.service?.spec.ports.contains {
          $0.targetPort == .integer(port.containerPort) && $0.protocolName != port.protocolName
        } == true && declared.count { $0.containerPort == port.containerPort } == 1
      }
      return .assumed(
        "the pods behind \(subject.phrase) listen on its ports"
          + (other.map { ", although they declare \($0.containerPort) only for \($0.protocolName)" }
            ?? ""))
    default: return .works
    }
  }

  /// The first setting of a component that Orrery has said that it does not act on.
  private func unsimulatedSetting(behind symptom: Symptom) -> String? {
    let (role, name): (Process.Role, String)
    switch symptom {
    case .process(let own, let host): (role, name) = (own, host)
    case .node(let node): (role, name) = (.kubelet, node)
    default: return nil
    }
    guard let host = world.host(named: name), let process = world.process(role, on: host.id) else {
      return nil
    }
    return world.nodes[host.id]?.launches[process.id]?.unsimulated.first.map { "\($0) on \(name)" }
  }
}
