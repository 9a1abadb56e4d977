import Engine
import Inspection
import KubeAPI

// Facts about a failing workload that are valid, but rarely meant. They are offered as facts, not as causes.
extension World {
  /// - Parameter evidence: the log line or event, which may point to one of its inputs.
  func oddities(of symptom: Symptom, evidence: String) -> [String] {
    guard let subject = symptom.subject, let pod = pods(behind: subject).first else { return [] }
    return inputOddities(of: pod, evidence) + selectorOddities(around: pod)
  }

  private func inputOddities(of pod: Pod, _ evidence: String) -> [String] {
    guard let spec = pod.boxed.json()["spec"] else { return [] }
    var found: [String] = []
    for container in spec.items("initContainers") + spec.items("containers") {
      let sources =
        container.items("env").compactMap { $0["valueFrom"]?["secretKeyRef"] }
        + container.items("envFrom").compactMap { $0["secretRef"] }
      for source in sources {
        let key = ObjectKey(namespace: pod.key.namespace, name: source.string("name"))
        for field in object(.secret, key)?.json()["data"]?.objectValue?.fields ?? []
        where ["", field.key].contains(source.string("key"))
          && Base64.decode(field.value.stringValue ?? "")?.last == 10
        {
          found.appendNew(
            "The value of \(field.key) in Secret \(key.name) ends in a newline, and so does the variable."
          )
        }
      }
      let command = container.items("command").compactMap(\.stringValue)
      if let program = command.first, program.contains(" "), evidence.contains("not found") {
        found.appendNew(
          "All of \"\(program)\" is taken as the program's name. Each word needs an item of its own in command."
        )
      } else if !command.isEmpty, evidence.contains("code 0"), pod.spec.restartPolicy == "Always" {
        found.appendNew(
          "Its command, which replaces the image's own, ends or goes into the background: \(command.joined(separator: " ").clipped(to: 80))."
        )
      }
      for mount in container.items("volumeMounts")
      where evidence.contains(mount.string("mountPath")) {
        guard let volume = spec.items("volumes").first(where: { $0["name"] == mount["name"] }),
          let source = volume["configMap"] ?? volume["secret"]
        else { continue }
        let mode = source["defaultMode"]?.integerValue ?? 0o644
        found.appendNew(
          "\(mount.string("mountPath")) is the read-only volume \(volume.string("name")), which hides what the image has "
            + "there. Its files have the defaultMode 0\(String(mode, radix: 8))\(mode & 0o111 == 0 ? ", so none can be executed" : "")."
        )
      }
    }
    let account = object(
      .serviceAccount, ObjectKey(namespace: pod.key.namespace, name: pod.spec.serviceAccountName))
    let mountsToken =
      spec["automountServiceAccountToken"] ?? account?.json()["automountServiceAccountToken"]
    if mountsToken == .bool(false),
      evidence.contains(/localhost:8080|serviceaccount|[tT]oken|Unauthorized/)
    {
      found.append(
        "The pod has no token for the API server, because it or its ServiceAccount \(pod.spec.serviceAccountName) sets automountServiceAccountToken: false."
      )
    }
    if evidence.contains("Insufficient") {
      let requests = spec.items("containers").flatMap { container in
        (container["resources"]?["requests"]?.objectValue?.fields ?? []).map {
          let isLimit = container["resources"]?["limits"]?[$0.key] == $0.value
          return "\($0.key) \($0.value.stringValue ?? "")"
            + (isLimit ? " (as its limit, which is the default)" : "")
        }
      }
      if !requests.isEmpty { found.append("The pod requests \(requests.joined(separator: ", ")).") }
    }
    for service in objects(.service, in: pod.key.namespace).compactMap(\.service)
    where evidence.contains("tcp://\(service.spec.clusterIP):") {
      let variable = service.key.name.uppercased().replacing("-", with: "_") + "_PORT"
      found.append(
        "Service \(service.key.name) sets \(variable)=tcp://… in every new pod that does not set it or have enableServiceLinks: false."
      )
    }
    return found
  }

  /// The peers of a NetworkPolicy that nothing matches.
  private func selectorOddities(around pod: Pod) -> [String] {
    var found: [String] = []
    for policy in networkPolicies {
      for direction in [NetworkPolicy.Direction.ingress, .egress]
      where policy.isolates(pod, direction) {
        for peer in policy.rules(direction).flatMap({ $0.items(direction.peersField) }) {
          for (field, kind) in [
            ("namespaceSelector", ResourceKind.namespace), ("podSelector", .pod),
          ] {
            guard let json = peer[field], let labels = json["matchLabels"]?.objectValue?.fields,
              !labels.isEmpty
            else { continue }
            let isLocal = kind == .pod && peer["namespaceSelector"] == nil
            let candidates = isLocal ? objects(kind, in: policy.key.namespace) : objects(kind)
            guard
              !candidates.contains(where: { LabelSelector(json: json).matches($0.metadata.labels) })
            else { continue }
            let text = labels.map { "\($0.key)=\($0.value.stringValue ?? "")" }.joined(
              separator: ",")
            found.appendNew(
              "NetworkPolicy \(policy.key.name) has the \(field) \(text), but no \(kind.singular)"
                + "\(isLocal ? " in its own namespace" : "") has that label.")
          }
        }
      }
    }
    return found
  }
}
