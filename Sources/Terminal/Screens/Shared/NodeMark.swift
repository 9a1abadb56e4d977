import Inspection
import TerminalCore

/// How a node is drawn: one row of a table over what is stored and what is real. All words are from
/// the longest form to the shortest.
package struct NodeMark {
  /// What is wrong with the machine.
  package let badge: [String]
  /// What the cluster believes. Empty if the node is Ready, and that is true.
  package let words: [String]
  package let role: Role

  package init(_ node: NodeFacts) {
    badge =
      switch node.real {
      case .well, .silent: []
      case .cutOff, .cutOffWithPods: ["CUT OFF", "CUT"]
      case .off: ["OFF"]
      }
    (words, role) = Self.belief(about: node)
  }

  private static func belief(about node: NodeFacts) -> ([String], Role) {
    switch (node.stored, node.real) {
    case (.unregistered, .off): (["not registered", "no Node"], .dim)
    case (.unregistered, _): (["not registered", "no Node"], .pending)
    case (.ready, .well): ([], .ok)
    case (.ready, _): (["still marked Ready", "marked Ready", "Ready?"], .warn)
    case (.notReady, .cutOffWithPods):
      (["NotReady, but its pods run", "NotReady, pods run", "NotReady"], .error)
    case (.notReady, _): (["marked NotReady", "NotReady"], .error)
    }
  }
}
