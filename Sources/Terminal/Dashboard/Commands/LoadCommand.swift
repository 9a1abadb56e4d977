import Engine
import Inspection
import KubeAPI
import SessionInterface

/// `:load` and the keys that turn the load up and down.
struct LoadCommand: ContextReader {
  let context: LayerContext

  /// Requests per second.
  private static let loadSteps: [Int] = [0, 100, 200, 400, 800, 1_600, 3_200, 6_400, 12_800]

  /// `load [TARGET] RATE`, where the rate may be `off`.
  func run(_ words: [String]) -> LayerAction {
    guard words.count <= 2, let rate: Int = words.last.flatMap({ $0 == "off" ? 0 : Int($0) }),
      Load.rates.contains(rate)
    else {
      return .say("load SERVICE RATE: 0 to \(Load.rates.upperBound) requests per second", .warn)
    }
    do throws(FaultProblem) {
      return setLoad(rate, on: words.count == 2 ? try Load.target(words[0]) : loadTarget)
    } catch {
      return .say(error.message, .error)
    }
  }

  func turn(isUp: Bool) -> LayerAction {
    if isUp, let refusal { return .say(refusal, .warn) }
    let target: ObjectReference? = loadTarget
    let current: Int = target.map(timeline.world.load(on:)) ?? 0
    let next: Int? =
      isUp ? Self.loadSteps.first { $0 > current } : Self.loadSteps.last { $0 < current }
    guard let next else { return .say(isUp ? "use :load for a higher rate" : "the load is off") }
    return setLoad(next, on: target)
  }

  private func setLoad(_ rate: Int, on target: ObjectReference?) -> LayerAction {
    guard !status.opening.isBooting else { return .sayBooting }
    guard let target else { return .say("create a Service or a Deployment to load first", .warn) }
    let amount: String = rate == 0 ? "off" : "\(rate) requests/s, which need \(rate)m of CPU"
    return .send(
      .apply(.load(Load(target, rate: rate)), notice: "load on \(target.key.name): \(amount)"))
  }

  /// Why the key starts no load here. In k9s, it uncordons a node, or shows who uses an object.
  private var refusal: String? {
    let advice = "for load, select a Service or type :load"
    switch context.selectedRow {
    case .node(let name)?:
      let node = timeline.world.object(.node, ObjectKey(name: name))?.node
      let isAboutLoad = timeline.world.usesLoad && context.screen == .overview
      guard node?.spec.unschedulable == true || !isAboutLoad else { return nil }
      return "press F to uncordon \(name); " + advice
    case .object(let kind, _)? where kind == .service || kind == .horizontalPodAutoscaler:
      return nil
    case .object(let kind, _)? where !kind.isCustom:
      return kind.definition.subresources.contains(.scale) ? nil : advice
    default: return timeline.world.usesLoad ? nil : advice
    }
  }

  /// The selected Service or workload, or else the one loaded last, or else any suitable one.
  /// Autoscaled targets are preferred.
  private var loadTarget: ObjectReference? {
    let world: World = timeline.world
    let autoscaled: [ObjectReference] = world.objects(.horizontalPodAutoscaler).compactMap {
      HorizontalPodAutoscaler($0).target(in: ResourceRegistry())
    }
    var wanted: [ObjectReference] = world.loads.reversed().map(\.target)
    if case .object(let kind, let key)? = context.selectedRow {
      wanted.insert(
        contentsOf: [ObjectReference(.service, key), ObjectReference(kind, key)], at: 0)
    }
    wanted += autoscaled.flatMap { [ObjectReference(.service, $0.key), $0] }
    let others: [APIObject] = (world.objects(.service) + world.objects(.deployment)).filter {
      $0.key.namespace != "kube-system"
    }
    return (wanted.compactMap { world.object($0.kind, $0.key) } + others).first { object in
      if let service: Service = object.service { return !service.spec.selector.isEmpty }
      return !object.kind.isCustom && object.kind.definition.subresources.contains(.scale)
    }?.reference
  }

}
