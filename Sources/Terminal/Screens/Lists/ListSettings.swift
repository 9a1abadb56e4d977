import KubeAPI

/// What a table of objects lists, and how the user has arranged it.
package struct ListSettings: Sendable, Equatable {
  package enum Group: String, Sendable { case node, namespace, owner, zone }

  /// The object whose pods are listed, or the CronJob whose Jobs are.
  package struct Parent: Sendable, Equatable {
    let reference: ObjectReference
    /// Nil for a node and for a CronJob.
    var selector: LabelSelector?
  }

  package let kind: ResourceKind
  /// Nil for all namespaces.
  package var namespace: String?
  var parent: Parent?
  /// Whether it lists the system's pods and the other namespaces too.
  package var showsOthers: Bool = false
  /// Whether it has only what `kubectl get` prints, as a drill demands.
  package var isPrinted: Bool = false

  var sort: String = ListSettings.usualSort
  var isDescending: Bool = false
  package internal(set) var group: Group?
  /// The headings of the groups that are folded.
  var folded: Set<String> = []
  /// An index into the kind's sets of columns.
  var columnSet: Int = 0
  /// How many columns have been scrolled out to the left.
  var skippedColumns: Int = 0

  static let usualSort: String = "NAME"

  package init(_ kind: ResourceKind, namespace: String? = nil) {
    self.kind = kind
    self.namespace = kind.isNamespaced ? namespace : nil
  }

  /// The way from a workload, a node, a Service or a namespace to what runs for it. Nil for
  /// anything else, and for a Service that selects no pods.
  package init?(under object: APIObject) {
    let selector =
      object.service.map { LabelSelector(matchLabels: $0.spec.selector) }
      ?? object.workload?.selector
    switch object.kind {
    case .namespace:
      self.init(.pod, namespace: object.key.name)
      return
    case .node: self.init(.pod)
    case .cronJob: self.init(.job, namespace: object.key.namespace)
    case _ where selector?.isEmpty == false: self.init(.pod, namespace: object.key.namespace)
    default: return nil
    }
    parent = Parent(reference: object.reference, selector: selector)
  }

  private var isWidened: Bool { parent == nil && (showsOthers || group == .namespace) }

  /// The one namespace that is listed at the moment.
  var shownNamespace: String? { isWidened ? nil : namespace }

  /// The system's pods would crowd out the user's. A filter still finds them.
  var hidesSystemPods: Bool { kind == .pod && namespace == nil && parent == nil && !isWidened }

  /// Whether it has every object, in the order of their names.
  var isNatural: Bool {
    sort == Self.usualSort && group == nil && shownNamespace == nil && parent == nil
  }

  /// Whether both list the same objects in the same order, in either direction.
  func orders(as other: ListSettings) -> Bool {
    var same = other
    same.isDescending = isDescending
    same.folded = folded
    same.columnSet = columnSet
    same.skippedColumns = skippedColumns
    return same == self
  }

  var title: String {
    if let parent = parent?.reference {
      return "\(kind.plural) \(parent.kind == .node ? "on" : "of") \(parent.kind.singular) "
        + parent.key.name
    }
    guard kind.isNamespaced else { return kind.plural }
    return "\(kind.plural) in \(shownNamespace ?? "all namespaces")"
  }

  /// The kubectl command that prints the same kind.
  package var command: String {
    "get \(kind.plural) " + (shownNamespace.map { "-n " + $0 } ?? "-A")
  }
}
