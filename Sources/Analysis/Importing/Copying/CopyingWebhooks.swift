import KubeAPI

extension ClusterCopy {
  /// Keeps the webhooks whose backends are in the copy, because those can hold up a recovery.
  mutating func copyWebhooks() {
    for listed in Redaction.webhookKinds.flatMap(listed) {
      var json = listed.json
      let kept = json.items("webhooks").filter { webhook in
        let key = ObjectKey(
          namespace: webhook.text(at: "clientConfig.service.namespace"),
          name: webhook.text(at: "clientConfig.service.name"))
        let selector =
          objects[ObjectReference(.service, key)]?[at: "spec.selector"]?.objectValue?.fields ?? []
        let isServed =
          !selector.isEmpty
          && dump.pods.values.contains { pod in
            pod.key.namespace == key.namespace && pod.state == .live && pod.isReady
              && selector.allSatisfy { pod.shape[at: "metadata.labels"]?[$0.key] == $0.value }
          }
        if !isServed {
          report.skip(
            "Webhooks without a ready pod in the dump; they block nothing", webhook.string("name"))
        } else if webhook["matchConditions"] != nil {
          report.skip("Webhooks with CEL conditions; they block nothing", webhook.string("name"))
        }
        return isServed && webhook["matchConditions"] == nil
      }
      json.setList(
        at: "webhooks",
        kept.map { webhook in
          // The version before v1 allowed other values.
          var webhook = webhook
          (webhook[at: "sideEffects"], webhook[at: "admissionReviewVersions"]) = (
            .string("None"), ["v1"].json
          )
          return webhook
        })
      if !kept.isEmpty, let valid = accepted(json)?.json { webhooks.append(valid) }
    }
  }
}
