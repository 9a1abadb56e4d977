import ControllerRuntime
import KubeAPI

// How pods become endpoints, for both the EndpointSlice and the Endpoints controller.

extension Pod {
  var isEndpoint: Bool { !isFinished && !status.podIP.isEmpty }

  var endpointTarget: TargetReference {
    var target: TargetReference = TargetReference()
    target.kind = "Pod"
    target.namespace = metadata.namespace
    target.name = metadata.name
    target.uid = metadata.uid
    return target
  }

  /// The pod's host name in the Service's DNS subdomain, if it has one, as StatefulSet pods do.
  func hostname(in service: Service) -> String? {
    spec.carried["subdomain"]?.stringValue == service.metadata.name
      ? spec.carried["hostname"]?.stringValue : nil
  }
}

extension Service {
  /// False without a selector (the user writes the endpoints) and for ExternalName (there are
  /// none).
  var selectsPods: Bool { spec.type != "ExternalName" && !spec.selector.isEmpty }

  /// The target ports, resolved for this pod. A named port that the pod lacks is omitted.
  func endpointPorts(of pod: Pod) -> [EndpointPort] {
    spec.ports.compactMap { servicePort in
      let protocolName: String = servicePort.protocolName.isEmpty ? "TCP" : servicePort.protocolName
      var port: EndpointPort = EndpointPort()
      port.name = servicePort.name
      port.protocolName = protocolName
      port.appProtocol = servicePort.appProtocol
      switch servicePort.targetPort {
      case .integer(let number): port.port = number == 0 ? servicePort.port : number
      case .string(let name): port.port = pod.port(named: name, protocolName: protocolName)
      }
      return port.port == nil ? nil : port
    }
  }
}

extension ControllerContext {
  /// The Services whose endpoints may change with this pod.
  mutating func services(affectedBy delta: Delta, _ pod: Pod) -> [ObjectKey] {
    guard case .updated(let before, _) = delta, let old: Pod = before.pod else {
      return pod.isEndpoint ? services(selecting: pod) : []
    }
    guard old.isEndpoint || pod.isEndpoint else { return [] }
    let isChanged: Bool =
      old.isEndpoint != pod.isEndpoint || old.isReady != pod.isReady
      || old.status.podIP != pod.status.podIP || old.spec.nodeName != pod.spec.nodeName
      || (old.metadata.deletionTimestamp == nil) != (pod.metadata.deletionTimestamp == nil)
    guard old.metadata.labels != pod.metadata.labels else {
      return isChanged ? services(selecting: pod) : []
    }
    let current = services(selecting: pod)
    let former = services(selecting: old)
    // New labels alone matter only to the Services that gain or lose the pod.
    return (current + former).filter { isChanged || current.contains($0) != former.contains($0) }
  }

  private mutating func services(selecting pod: Pod) -> [ObjectKey] {
    objects(.service, selecting: pod).map(\.key)
  }

  mutating func pods(of service: Service) -> [Pod] {
    let selector = LabelSelector(matchLabels: service.spec.selector)
    return pods(in: service.metadata.namespace, matching: selector).compactMap(\.pod)
  }
}
