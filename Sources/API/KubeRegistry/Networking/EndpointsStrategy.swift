import Basics
import KubeAPI

struct EndpointsStrategy: TypedStrategy {
  typealias Object = Endpoints

  func applyDefaults(_ endpoints: inout Endpoints) -> Bool {
    var isChanged: Bool = false
    for (subset, entry) in endpoints.subsets.enumerated() {
      for port in entry.ports.indices where entry.ports[port].protocolName ?? "" == "" {
        endpoints.subsets[subset].ports[port].protocolName = "TCP"
        isChanged = true
      }
    }
    return isChanged
  }

  func checkCreate(_ endpoints: Endpoints, _ validator: inout Validator) {
    validator.metadata(endpoints.metadata, .endpoints)
    validator.subsets(endpoints.subsets)
  }

  func checkUpdate(_ endpoints: Endpoints, old: Endpoints, _ validator: inout Validator) {
    validator.metadataUpdate(endpoints.metadata, old.metadata)
    validator.subsets(endpoints.subsets)
  }

  func cells(_ endpoints: Endpoints, age: String, now: Timestamp) -> [String] {
    let targets: [String] = endpoints.subsets.flatMap { subset -> [String] in
      let addresses: [String] = subset.addresses.map(\.ip)
      guard !subset.ports.isEmpty else { return addresses }
      return subset.ports.flatMap { port in
        addresses.map { ($0.contains(":") ? "[\($0)]" : $0) + ":\(port.port ?? 0)" }
      }
    }
    let none: String = endpoints.subsets.isEmpty ? "<none>" : ""
    return [endpoints.metadata.name, Cell.limited(targets, none), age]
  }
}

extension Validator {
  fileprivate mutating func subsets(_ subsets: [EndpointSubset]) {
    for (index, subset) in subsets.enumerated() {
      let path: Path = "\(root)subsets[\(index)]"
      if subset.addresses.isEmpty, subset.notReadyAddresses.isEmpty {
        required(path, "must specify `addresses` or `notReadyAddresses`")
      }
      subsetAddresses(path + ".addresses", subset.addresses)
      subsetAddresses(path + ".notReadyAddresses", subset.notReadyAddresses)
      for (position, entry) in subset.ports.enumerated() {
        subsetPort("\(path).ports[\(position)]", entry, needsName: subset.ports.count > 1)
      }
    }
  }

  private mutating func subsetAddresses(_ list: Path, _ entries: [EndpointAddress]) {
    for (index, entry) in entries.enumerated() {
      let path: Path = "\(list)[\(index)]"
      address(path + ".ip", entry.ip)
      if !entry.hostname.isEmpty {
        check(path + ".hostname", entry.hostname, NameRules.dns1123Label(entry.hostname))
      }
      if let node: String = entry.nodeName {
        check(path + ".nodeName", node, NameRules.dns1123Subdomain(node))
      }
      if let problem: String = IPv4.parse(entry.ip[...]).flatMap(IPAddress.endpointProblem) {
        invalid(path + ".ip", entry.ip.json, problem)
      }
    }
  }

  private mutating func subsetPort(_ path: Path, _ entry: EndpointPort, needsName: Bool) {
    if let name: String = entry.name, !name.isEmpty {
      check(path + ".name", name, NameRules.dns1123Label(name))
    } else if needsName {
      required(path + ".name")
    }
    port(path + ".port", entry.port ?? 0)
    let protocols: [String] = ["SCTP", "TCP", "UDP"]
    if !protocols.contains(entry.protocolName ?? "") {
      notSupported(path + ".protocol", entry.protocolName.json, protocols)
    }
  }
}
