/// What etcd has of a node, and how its machine really is.
package struct NodeFacts: Sendable, Hashable {
  package enum Stored: Sendable, CaseIterable { case unregistered, ready, notReady }

  package enum Real: Sendable, CaseIterable {
    /// Nothing is wrong with the machine itself, even if nobody stores its heartbeats.
    case well
    /// It is on, and its heartbeats fail for a cause of its own, such as a kubelet that is down.
    case silent
    case cutOff
    /// It is cut off, and still runs pods of the user.
    case cutOffWithPods
    case off
  }

  package let stored: Stored
  package let real: Real

  package init(stored: Stored, real: Real) {
    self.stored = stored
    self.real = real
  }
}
