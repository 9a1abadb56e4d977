import Inspection
import KubeAPI
import TerminalCore
import Widgets

/// A stage's pane of who may do what: a row from each RoleBinding's users to its role, and one for each
/// Role that nobody has.
struct AccessRows {
  private struct Grant {
    /// Nil for a role without a binding.
    let binding: (name: String, users: String)?
    let role: String
    let rights: String
  }

  private var grants: [Grant] = []

  init(_ cluster: ClusterView) {
    func own(_ kind: ResourceKind) -> [APIObject] {
      cluster.objects(kind).filter { !$0.key.namespace.hasPrefix("kube-") }
    }
    var unbound = own(.role)
    for binding in own(.roleBinding).map(RBACBinding.init) {
      let role = binding.role
      unbound.removeAll { $0.reference == role }
      let users = binding.subjects.map {
        $0.namespace.isEmpty ? $0.name : "\($0.namespace):\($0.name)"
      }
      grants.append(
        Grant(
          binding: (binding.object.key.name, users.joined(separator: ", ")),
          role: "\(role.kind.kind) \(role.key.name)",
          rights: Self.rights(of: cluster.object(role.kind, role.key))))
    }
    grants += unbound.map {
      Grant(binding: nil, role: "Role " + $0.key.name, rights: Self.rights(of: $0))
    }
  }

  private static func rights(of role: APIObject?) -> String {
    guard let rules = role.map({ RBACRole($0).rules }) else { return "is missing" }
    guard rules.count == 1, let rule = rules.first else { return "\(rules.count) rules" }
    return rule.verbs.joined(separator: ", ") + " " + rule.resources.joined(separator: ", ")
  }

  /// With its title.
  var height: Int { max(grants.count, 1) + 1 }

  func render(_ canvas: inout Canvas, in rect: Rect) {
    let inner = canvas.framed("Who may do what", in: rect).inset(horizontal: 1)
    guard !grants.isEmpty else {
      return canvas.line("No Role, and no RoleBinding", .dim, in: inner)
    }
    for (index, grant) in grants.prefix(max(inner.height, 0)).enumerated() {
      canvas.draw(in: inner.row(index)) { row(of: grant, $0) }
    }
  }

  private func row(of grant: Grant, _ picture: PictureContext) -> Box {
    func label(_ text: String) -> Box {
      picture.label([" \(text.escapingControls) "], picture.theme[.box]).width(.fit)
    }
    func words(_ text: String, _ role: Role) -> Box {
      picture.note([text.escapingControls], role, .left).width(.fit)
    }
    let arrow = words(picture.isAscii ? "->" : "─▶", .dim)
    let holder =
      grant.binding.map {
        [words($0.users, .title), arrow, label("RoleBinding " + $0.name), arrow]
      }
      ?? [words("nobody has it", .warn), words(picture.theme.glyphs.cross, .error)]
    return .row(holder + [label(grant.role), words(grant.rights, .info), .spacer], gap: 1)
  }
}
