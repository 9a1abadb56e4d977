import Basics
import ControllerRuntime
import KubeAPI

extension Pass {
  /// The part of a sync that is about one Service.
  init(on service: ObjectKey, from old: ServiceRules?, to new: ServiceRules?) {
    self.init(on: ObjectReference(.service, service))
    let before = old?.sources ?? []
    let after = new?.sources ?? []
    for object in after {
      let earlier = before.first { $0.reference == object.reference }
      guard earlier?.resourceVersion != object.resourceVersion else { continue }
      sightings.append(Sighting(ObjectChange(from: earlier, to: object)))
    }
    let isSame =
      old?.backends == new?.backends && old?.frontend == new?.frontend
      && old?.service.service?.status == new?.service.service?.status
    if !isSame { actions = [.rewritesRules] }
    let count = Basis.Count(old?.pods.count ?? 0, .routedPods, wanted: new?.pods.count ?? 0)
    let differsByNode = old?.isLocal == true || new?.isLocal == true
    let givesOutcome = isSame || count.counted != count.wanted
    if givesOutcome, !differsByNode { comparison = .count(count) }
  }
}

extension ServiceRules {
  fileprivate var sources: [APIObject] { [service] + slices }

  fileprivate var backends: [Backend] {
    (service.service?.spec.ports ?? []).flatMap {
      EndpointChoice(slices, portName: $0.name).backends(onlyOn: nil)
    }
  }

  /// The selector reaches kube-proxy only through the slices.
  fileprivate var frontend: ServiceSpec? {
    var spec = service.service?.spec
    spec?.selector = StringMap()
    return spec
  }
}
