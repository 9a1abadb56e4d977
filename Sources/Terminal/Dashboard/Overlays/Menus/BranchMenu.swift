import Basics
import Branching
import Engine
import Inspection
import KubeAPI

/// The menu for switching between branches and comparing them.
struct BranchMenu: ContextReader {
  let context: LayerContext

  var items: [MenuItem] {
    let branches = timeline.branches
    guard branches.count > 1 else {
      return [
        .heading("To start a branch, rewind (<) and make a change"),
        otherTopology,
      ]
    }
    var items = [MenuItem.heading("Switch to")]
    for branch in branches {
      let began = branch.parent == nil ? "from the start" : "since \(clockText(branch.forkedAt))"
      let what = branch.isUndone ? nil : Self.what(began: branch)
      let mark = branch.isCurrent ? " (here)" : ""
      items.append(
        MenuItem(
          nil, branch.name + mark,
          "\(began), to \(clockText(branch.end))" + (what.map { ": " + $0 } ?? ""),
          branch.isCurrent ? nil : .intent(.switchBranch(branch.id))))
    }
    items.append(.heading("Compare with the current branch"))
    let here = timeline.branch
    for branch in branches where branch.id != here.id {
      items.append(
        MenuItem(
          nil, "\(here.name) and \(branch.name)", "show the differences",
          .intent(.compareBranches(here.id, branch.id))))
    }
    return items + [.heading("New branch"), otherTopology]
  }

  private var otherTopology: MenuItem {
    let other = timeline.world.spec.etcd == .stacked ? "external" : "stacked"
    return MenuItem(
      nil, "With \(other) etcd", "replay your actions",
      .intent(.submit("topology \(other)")))
  }

  /// Describes a branch by its first action. The root branch, and a branch that forks at power-on,
  /// are described by their last action.
  static func what(began branch: Branch) -> String? {
    let actions = actions(branch.inputs.map(\.input))
    guard let first = actions.first, branch.forkedAt > .zero, branch.parent != nil else {
      return actions.last
    }
    return first + (actions.count > 1 ? ", and \(actions.count - 1) more" : "")
  }

  /// Describes inputs as user actions. A drain's many inputs (cordon, list pods, evict each) become
  /// one action.
  static func actions(_ inputs: [Input]) -> [String] {
    var actions: [String] = []
    var listed = ""
    for input in inputs {
      if case .request(let request) = input, request.kind == .pod, request.verb == .list {
        let wanted = request.options.fieldSelector?.requirements ?? []
        listed = wanted.first { $0.field == "spec.nodeName" && $0.isEqual }?.value ?? ""
      }
      guard let action = words(input, listed: listed), action != actions.last else { continue }
      if action == drain(listed), actions.last == cordon(listed) { actions.removeLast() }
      actions.append(action)
    }
    return actions
  }

  private static func drain(_ node: String) -> String { "drain \(node)" }
  private static func cordon(_ node: String) -> String { "\(node) is cordoned" }

  /// Describes one input, or returns nil if it is too minor to describe a branch.
  private static func words(_ input: Input, listed node: String) -> String? {
    switch input {
    case .fail(let fault): fault.text
    case .heal(let target): target.healNotice
    case .healAll: "everything is healed"
    case .kill(let host, let process): "\(process) on \(host) is killed"
    case .request(let request) where request.subresource == .eviction:
      node.isEmpty ? "evict \(request.kind.singular) \(request.name)" : drain(node)
    case .request(let request) where request.kind == .node && request.body?.cordons != nil:
      request.body?.cordons == true ? cordon(request.name) : "\(request.name) is uncordoned"
    case .request(let request) where request.isMutating:
      "\(request.verb.rawValue) \(request.kind.singular) \(request.name)"
    default: nil
    }
  }

}

extension APIRequest.Body {
  /// True if this patch cordons a node, false if it uncordons one, and nil otherwise.
  fileprivate var cordons: Bool? {
    guard case .patch(let patch) = self, let value = patch.document["spec"]?["unschedulable"] else {
      return nil
    }
    return value == .bool(true)
  }
}
