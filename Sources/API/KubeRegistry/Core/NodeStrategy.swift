import Basics
import KubeAPI

struct NodeStrategy: TypedStrategy {
  typealias Object = Node

  func applyDefaults(_ node: inout Node) -> Bool { node.applyDefaults() }

  func updated(_ object: Node, old: Node, subresource: APIRequest.Subresource?) -> Node? {
    var node: Node = object
    if subresource == .status {
      if !node.$spec.isIdentical(to: old.$spec) { node.$spec = old.$spec }
      return node
    }
    node.status = old.status
    return node
  }

  func checkCreate(_ node: Node, _ validator: inout Validator) {
    validator.metadata(node.metadata, Node.kind)
    validator.taints(node.spec.taints)
  }

  func checkUpdate(_ node: Node, old: Node, _ validator: inout Validator) {
    validator.metadataUpdate(node.metadata, old.metadata)
    validator.nodeUpdate(node, old)
  }

  func cells(_ node: Node, age: String, now: Timestamp) -> [String] {
    let status: String = node.readiness.column(isCordoned: node.spec.unschedulable)
    func address(_ type: String) -> String {
      Cell.orNone(node.status.addresses.first { $0.type == type }?.address ?? "")
    }
    let info: StringMap = node.status.nodeInfo
    return [
      node.metadata.name, status, Cell.orNone(node.roles.joined(separator: ",")), age,
      info["kubeletVersion"] ?? "", address("InternalIP"), address("ExternalIP"),
      info["osImage"] ?? "<unknown>", info["kernelVersion"] ?? "<unknown>",
      info["containerRuntimeVersion"] ?? "<unknown>",
    ]
  }
}
