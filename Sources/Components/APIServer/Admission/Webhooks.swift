import KubeAPI

// No webhook is ever called. One with a backend admits everything unchanged, and one without fails.
extension APIServer {
  /// In the order that their webhooks run.
  static let webhookKinds: [ResourceKind] = [
    .named("mutatingwebhookconfigurations"), .named("validatingwebhookconfigurations"),
  ]

  /// Refuses the write if it needs a webhook that has no backend, or parks it until that is known.
  mutating func isStoppedByWebhook(_ call: Call, _ proposal: Proposal, into effects: inout Effects)
    -> Bool
  {
    // A broken webhook must not keep a server from starting, or prevent its own removal.
    if case .own = call.requester { return false }
    if Self.webhookKinds.contains(call.request.kind) { return false }
    for kind in Self.webhookKinds {
      guard let configurations = policies(kind) else {
        park(call.id)
        return true
      }
      for hook in configurations.flatMap({ $0.fields["webhooks"]?.arrayValue ?? [] }) {
        let hook = Webhook(json: hook)
        guard hook.hasRule(for: call.request, proposal), selects(hook, call, proposal.object) else {
          continue
        }
        guard let status = failure(of: hook) else {
          // Only users name a field manager.
          guard !call.request.options.fieldManager.isEmpty else { continue }
          let warning =
            "the webhook \"\(hook.json.string("name"))\" was not called: webhooks are not simulated"
          calls.modify(call.id) {
            if !$0.admissionWarnings.contains(warning) { $0.admissionWarnings.append(warning) }
          }
          continue
        }
        if isAudited(call) {
          let isMutating = kind == Self.webhookKinds.first
          audit?.add(failedWebhook: status, of: proposal.object, isMutating: isMutating)
        }
        finish(call.id, .status(status), into: &effects)
        return true
      }
    }
    return false
  }

  private func failure(of hook: Webhook) -> APIStatus? {
    guard let service = hook.requiredService, let problem = problem(reaching: service) else {
      return nil
    }
    return APIStatus(
      code: 500, reason: .internalError,
      message: "Internal error occurred: failed calling webhook \"\(hook.json.string("name"))\": "
        + "failed to call webhook: Post \"\(hook.url)\": \(problem)")
  }

  private func selects(_ hook: Webhook, _ call: Call, _ object: APIObject) -> Bool {
    let objects: LabelSelector = hook.json.field("objectSelector")
    guard [object, call.current ?? object].contains(where: { objects.matches($0.metadata.labels) })
    else { return false }
    let namespace =
      object.kind == .namespace ? object : cached(.namespace, ObjectKey(name: object.key.namespace))
    let namespaces: LabelSelector = hook.json.field("namespaceSelector")
    return namespace.map { namespaces.matches($0.metadata.labels) } ?? true
  }

  private func problem(reaching key: ObjectKey) -> String? {
    guard let service = cached(.service, key)?.service else {
      return "service \"\(key.name)\" not found"
    }
    if service.spec.type == "ExternalName" { return nil }
    let slices = cached(.endpointSlice, in: key.namespace)
    if slices.contains(where: { $0.endpointSlice?.isReady(forService: key.name) == true }) {
      return nil
    }
    // Such a pod often waits for a certificate, which no simulated program writes.
    let selector = service.spec.selector.entries
    let isStarting = cached(.pod, in: key.namespace).compactMap(\.pod).contains { pod in
      pod.isBeingCreated && !selector.isEmpty
        && selector.allSatisfy { pod.metadata.labels[$0.key] == $0.value }
    }
    return isStarting ? nil : "no endpoints available for service \"\(key.name)\""
  }
}

/// One entry of a webhook configuration.
private struct Webhook {
  let json: JSONValue

  private var service: JSONValue? { json["clientConfig"]?["service"] }

  /// The Service without which a matching request fails; nil if that is not certain.
  var requiredService: ObjectKey? {
    guard let service, json.string("failurePolicy") != "Ignore",
      json.items("matchConditions").isEmpty
    else { return nil }
    return ObjectKey(namespace: service.string("namespace"), name: service.string("name"))
  }

  var url: String {
    let service = service ?? .null
    let port = service["port"]?.integerValue ?? 443
    let path = service.string("path")
    let timeout = json["timeoutSeconds"]?.integerValue ?? 10
    return "https://\(service.string("name")).\(service.string("namespace")).svc:\(port)"
      + "\(path.isEmpty ? "/" : path)?timeout=\(timeout)s"
  }

  func hasRule(for request: APIRequest, _ proposal: Proposal) -> Bool {
    let kind = request.kind
    let isCreation = request.verb == .create || proposal.action == .create
    let operation = isCreation ? "CREATE" : request.verb == .delete ? "DELETE" : "UPDATE"
    let subresource = request.subresource?.rawValue ?? ""
    return json.items("rules").contains { rule in
      func lists(_ field: String, _ value: String) -> Bool {
        rule.strings(field).contains { $0 == "*" || $0 == value }
      }
      let hasResource = rule.strings("resources").contains { pattern in
        let parts = pattern.split(separator: "/").map(String.init) + ["", ""]
        return ["*", kind.plural].contains(parts[0]) && ["*", subresource].contains(parts[1])
      }
      return hasResource && lists("operations", operation) && lists("apiGroups", kind.group)
        && lists("apiVersions", kind.version)
        && rule.string("scope") != (kind.isNamespaced ? "Cluster" : "Namespaced")
    }
  }
}

extension Pod {
  /// Whether it has a node, and nothing has happened to its containers yet.
  fileprivate var isBeingCreated: Bool {
    guard !spec.nodeName.isEmpty, status.phase == .pending, metadata.deletionTimestamp == nil
    else { return false }
    return (status.initContainerStatuses + status.containerStatuses).allSatisfy {
      guard case .waiting(let reason, _) = $0.state else { return false }
      return reason == "ContainerCreating" || reason == "PodInitializing"
    }
  }
}
