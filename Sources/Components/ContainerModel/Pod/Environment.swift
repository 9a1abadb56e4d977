import KubeAPI

// Environment variables, the downward API and the command line.
extension ContainerSetup {
  static let defaultPath: String = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"

  /// The variables that the manifest sets.
  private func declaredVariables(_ volumes: VolumeStore = VolumeStore()) -> StringMap {
    var variables = serviceVariables
    for source in spec.carried["envFrom"]?.arrayValue ?? [] {
      for entry in data(.configMap, source["configMapRef"]).entries
        + data(.secret, source["secretRef"]).entries
      {
        variables[source.string("prefix") + entry.key] = entry.value
      }
    }
    for variable in spec.carried["env"]?.arrayValue ?? [] {
      let name: String = variable.string("name")
      if let source: JSONValue = variable["valueFrom"] {
        variables[name] =
          source["fileKeyRef"].flatMap { value(inFile: $0, volumes) } ?? value(from: source)
          ?? variables[name]
      } else {
        variables[name] = Self.expand(variable.string("value"), variables)
      }
    }
    return variables
  }

  func environment(_ volumes: VolumeStore, isRoot: Bool) -> StringMap {
    var variables = declaredVariables(volumes)
    let defaults = [
      ("PATH", Self.defaultPath), ("HOSTNAME", hostname), ("HOME", isRoot ? "/root" : "/"),
    ]
    let own = profile?.variables(of: spec.image).entries.map { ($0.key, $0.value) } ?? []
    for (name, value) in own + defaults where variables[name] == nil { variables[name] = value }
    return variables
  }

  /// A `fileKeyRef` reads lines such as `KEY='value'`.
  private func value(inFile reference: JSONValue, _ volumes: VolumeStore) -> String? {
    let path = FileSystem.resolve(reference.string("path"), in: "/")
    let text = volumes.trees[volumeKey(reference.string("volumeName"))]?.entries[path]?.file?.text
    return text?.lines.compactMap { $0.cut(at: "=") }.first { $0.before == reference.string("key") }
      .map { $0.after.first == "'" ? String($0.after.dropFirst().prefix { $0 != "'" }) : $0.after }
  }

  /// Why a required `fileKeyRef` has no value. An unknown program may have written one.
  func missingFileKey(_ volumes: VolumeStore) -> String? {
    for variable in spec.carried["env"]?.arrayValue ?? [] {
      guard let reference = variable["valueFrom"]?["fileKeyRef"], !reference.isTrue("optional"),
        volumes.trees[volumeKey(reference.string("volumeName"))]?.isComplete != false,
        value(inFile: reference, volumes) == nil
      else { continue }
      return
        "environment variable key \"\(reference.string("key"))\" not found in file \"\(reference.string("path"))\""
    }
    return nil
  }

  /// Empty if the container runs the entry point of an unknown image.
  func commandLine(_ image: ImageProfile?) -> [String] {
    let words: [String] = expanded(spec.command + spec.args)
    guard spec.command.isEmpty else { return words }
    guard let image else {
      // Assume that a shell or `sleep` in the arguments gets run, with or without an entry point.
      return ["sh", "bash", "sleep"].contains(words.first?.baseName) ? words : []
    }
    if words.isEmpty { return image.entrypoint + image.command }
    // These entry points run a program that is named, and otherwise pass the arguments on.
    if image.entrypoint.isEmpty, let tool = image.entry["defaultProgram"]?.stringValue,
      image.allPrograms(isAlpine: false)?.contains(words[0].baseName) == false
    {
      return [tool] + words
    }
    // The entry points of official images pass options on to their server.
    let isOptions: Bool = image.entrypoint.isEmpty && words[0].first == "-" && image.program != nil
    return (isOptions ? Array(image.command.prefix(1)) : image.entrypoint) + words
  }

  func expanded(_ words: [String]) -> [String] {
    guard words.contains(where: { $0.utf8.contains(UInt8(ascii: "$")) }) else { return words }
    let variables: StringMap = declaredVariables()
    return words.prefix(Limits.words).map { Self.expand($0, variables) }
  }

  /// A probe's command gets only the values that the manifest spells out.
  func expanded(probe words: [String]) -> [String] {
    var variables = StringMap()
    for variable in spec.carried["env"]?.arrayValue ?? [] {
      variables[variable.string("name")] = variable.string("value")
    }
    return words.prefix(Limits.words).map { Self.expand($0, variables) }
  }

  /// Replaces `$(NAME)` and `$$` as the kubelet does. Unknown names stay as they are.
  private static func expand(_ text: String, _ variables: StringMap) -> String {
    var result: String = ""
    var rest: Substring = text[...]
    while result.utf8.count <= Limits.textBytes, let character: Character = rest.popFirst() {
      if character == "$", rest.first == "(",
        let end: String.Index = rest.prefix(256).firstIndex(of: ")"),
        let value: String = variables[String(rest[..<end].dropFirst())]
      {
        result += value
        rest = rest[end...].dropFirst()
      } else {
        if character == "$", rest.first == "$" { rest.removeFirst() }
        result.append(character)
      }
    }
    return result
  }

  /// A `valueFrom`, or an item of a downward API volume.
  func value(from source: JSONValue) -> String? {
    if let key: JSONValue = source["configMapKeyRef"] {
      return data(.configMap, key)[key.string("key")]
    }
    if let key: JSONValue = source["secretKeyRef"] { return data(.secret, key)[key.string("key")] }
    if let reference: JSONValue = source["resourceFieldRef"] { return resource(reference) }
    return source["fieldRef"].map { field($0.string("fieldPath")) }
  }

  private func field(_ path: String) -> String {
    switch path {
    case "metadata.name": return metadata.name
    case "metadata.namespace": return metadata.namespace
    case "metadata.uid": return metadata.uid.text
    case "spec.nodeName": return podSpec.nodeName
    case "spec.serviceAccountName": return podSpec.serviceAccountName
    case "status.podIP", "status.podIPs": return podIP
    case "status.hostIP", "status.hostIPs": return nodeIP
    default:
      // The kubelet adds two annotations to its own copy of a pod.
      var map: StringMap = [
        "kubernetes.io/config.seen": (metadata.creationTimestamp ?? .powerOn).rfc3339Micro
          .dropLast() + "000Z",
        "kubernetes.io/config.source": "api",
      ]
      map.merge(metadata.annotations)
      if path.hasPrefix("metadata.labels") { map = metadata.labels }
      if let key: Substring = path.split(separator: "'").dropFirst().first {
        return map[String(key)] ?? ""
      }
      return map.entries.map { "\($0.key)=\(JSONValue.string($0.value).text())" }.joined(
        separator: "\n")
    }
  }

  private func resource(_ reference: JSONValue) -> String? {
    guard let (list, name) = reference.string("resource").cut(at: ".") else { return nil }
    let owner: Container =
      (podSpec.initContainers + podSpec.containers).first {
        $0.name == reference.string("containerName")
      } ?? spec
    let quantity: Quantity =
      (list == "limits" ? owner.resources.limits : owner.resources.requests)[name]
      ?? (list == "limits" ? surroundings?.node?.node?.status.allocatable[name] : nil)
      ?? Quantity(0)
    let divisor: Quantity =
      Quantity(reference.string("divisor")).flatMap { $0.isZero ? nil : $0 } ?? Quantity(1)
    let amount: Int64 = name == "cpu" ? quantity.milliValue : quantity.value
    let unit: Int64 = max(1, name == "cpu" ? divisor.milliValue : divisor.value)
    return String(amount / unit + (amount % unit > 0 ? 1 : 0))
  }
}
