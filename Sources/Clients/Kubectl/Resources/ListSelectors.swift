import KubeAPI

/// The list filters `-l` and `--field-selector`.
struct ListSelectors {
  private let labels: LabelSelector?
  private let fields: FieldSelector?
  /// The label selector as typed.
  private let labelText: String
  private let fieldText: String

  /// - Parameter kinds: the kinds to list. An invalid selector gives one server error for each
  ///   kind.
  init(_ arguments: KubectlArguments, of kinds: [ResourceKind]) throws(KubectlProblem) {
    let labelText = arguments["selector"] ?? ""
    let fieldText = arguments["field-selector"] ?? ""
    self.labelText = labelText
    self.fieldText = fieldText
    do throws(SelectorProblem) {
      labels = try labelText.isEmpty ? nil : LabelSelector(text: labelText)
      fields = try fieldText.isEmpty ? nil : FieldSelector(text: fieldText)
    } catch {
      let status = APIStatus.badRequest(error.message)
      let lines = kinds.map { KubectlIO.text(Self.about($0, labelText, fieldText, status)) }
      throw KubectlProblem(message: lines.joined(separator: "\n"))
    }
  }

  func narrow(_ request: inout APIRequest) {
    request.options.labelSelector = labels
    request.options.fieldSelector = fields
  }

  /// Adds the resource and selectors to a list error.
  func about(_ kind: ResourceKind, _ status: APIStatus) -> APIStatus {
    Self.about(kind, labelText, fieldText, status)
  }

  /// As `resource.EnhanceListError` does.
  private static func about(
    _ kind: ResourceKind, _ labels: String, _ fields: String, _ status: APIStatus
  ) -> APIStatus {
    guard status.reason == .badRequest || status.isNotFound else { return status }
    let list = "\"\(kind.resourceText)\""
    let asked =
      labels.isEmpty && fields.isEmpty
      ? "list \(list)"
      : "find \(list) that match label selector \"\(labels)\", field selector \"\(fields)\""
    var copy = status
    copy.message = "Unable to \(asked): \(status.message)"
    return copy
  }
}

extension ResourceKind {
  /// The kind as Go prints a `schema.GroupVersionResource`: `apps/v1, Resource=deployments`.
  var resourceText: String { "\(group)/\(version), Resource=\(plural)" }
}
