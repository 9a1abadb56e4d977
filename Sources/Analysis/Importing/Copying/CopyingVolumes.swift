import KubeAPI

// Every volume becomes one of the simulated cloud's, and stays in its zone or on its node.
extension ClusterCopy {
  private static let affinityPath: String = "spec.nodeAffinity.required.nodeSelectorTerms"

  static func claimSpec(isShared: Bool = false) -> JSONValue {
    var spec = JSONValue.fields(["accessModes": [isShared ? "ReadWriteMany" : "ReadWriteOnce"]])
    spec[at: "resources.requests.storage"] = .string("1Gi")
    return spec
  }

  mutating func copyVolumes() {
    var users: [ObjectKey: [String]] = [:]
    for group in groups {
      let nodes = group["nodes"]?.objectValue?.fields.compactMap(\.value.stringValue) ?? []
      for name in Self.claims(of: group) {
        users[
          ObjectKey(namespace: group.text(at: "metadata.namespace"), name: name), default: []] +=
          nodes.filter { !$0.isEmpty }
      }
    }
    for (reference, json) in objects {
      for name in reference.kind.templatePath.flatMap({ json[at: $0] }).map(Self.claims) ?? [] {
        users[ObjectKey(namespace: reference.key.namespace, name: name), default: []] += []
      }
    }
    var bound: Set<String> = []
    for key in Set(listed(.persistentVolumeClaim).map(\.reference.key)).union(users.keys).sorted() {
      bound.insert(copyClaim(key, nodes: Set(users[key] ?? []).sorted()))
    }
    for volume in listed(.persistentVolume) where !bound.contains(volume.reference.key.name) {
      if volume.json[at: "spec.claimRef"] == nil {
        add(volume: volume.json, isLocal: volume.isLocal, usedOn: [])
      } else {
        report.skip("Volumes whose claims are not in the dump", volume.reference.key.name)
      }
    }
    copyStorageClasses()
  }

  private static func claims(of pod: JSONValue) -> [String] {
    pod.list(at: "spec.volumes").compactMap {
      $0[at: "persistentVolumeClaim.claimName"]?.stringValue
    }
  }

  /// Returns the name of the claim's volume; empty if it has none.
  private mutating func copyClaim(_ key: ObjectKey, nodes: [String]) -> String {
    let listed = dump.objects[ObjectReference(.persistentVolumeClaim, key)]?.json
    var claim =
      listed
      ?? Self.made(
        .persistentVolumeClaim, key, .fields(["spec": Self.claimSpec(isShared: nodes.count > 1)]))
    var name = claim.text(at: "spec.volumeName")
    if name.isEmpty, !nodes.isEmpty || listed == nil {
      name = dump.volumes[key] ?? String("\(key.namespace).\(key.name)".prefix(253))
    }
    let volume = dump.objects[ObjectReference(.persistentVolume, ObjectKey(name: name))]
    if listed == nil, let spec = volume?.json["spec"] {
      for field in ["accessModes", "storageClassName", "volumeMode"] {
        claim[at: "spec." + field] = spec[field]
      }
    }
    if !name.isEmpty {
      if volume == nil {
        report.assume(
          "Volumes that the dump lacks are in their pod's zone, unless shared", key.text)
      }
      var spec = claim["spec"] ?? .null
      spec[at: "capacity"] = spec[at: "resources.requests"]
      for field in ["resources", "volumeName"] { spec[at: field] = nil }
      add(
        volume: volume?.json
          ?? Self.made(.persistentVolume, ObjectKey(name: name), .fields(["spec": spec])),
        isLocal: volume?.isLocal ?? spec.string("storageClassName").hasPrefix("local"),
        usedOn: nodes)
      claim[at: "spec.volumeName"] = .string(name)
    }
    add(claim)
    return name
  }

  private mutating func add(volume original: JSONValue, isLocal: Bool, usedOn nodes: [String]) {
    var volume = original
    let name = volume.text(at: "metadata.name")
    volume[at: "spec.claimRef"] = nil
    volume[at: isLocal ? "spec.hostPath" : "spec.csi"] =
      isLocal
      ? .fields(["path": "/volumes/" + name])
      : .fields(["driver": CloudDriver.name, "volumeHandle": name])
    let isShared = volume.list(at: "spec.accessModes").contains {
      $0.stringValue?.hasSuffix("Many") == true
    }
    let isListed = dump.objects[ObjectReference(.persistentVolume, ObjectKey(name: name))] != nil
    let labels = volume[at: "metadata.labels"]
    var place: (key: String, values: [String])?
    if let zones = (labels?[Self.zoneLabel] ?? labels?[Self.oldZoneLabel])?.stringValue {
      place = (Self.zoneLabel, zones.split(separator: "__").map(String.init))
    } else if !isListed, !isShared, let node = nodes.first {
      let key = isLocal ? Self.hostnameLabel : Self.zoneLabel
      place = nodeLabels[node]?[key].map { (key, [$0]) }
    }
    if let place, volume.list(at: Self.affinityPath).isEmpty {
      let requirement = JSONValue.fields([
        "key": place.key, "operator": "In", "values": place.values,
      ])
      volume.setList(at: Self.affinityPath, [.fields(["matchExpressions": [requirement]])])
    }
    add(volume)
  }

  private mutating func copyStorageClasses() {
    for listed in listed(.storageClass) {
      var json = listed.json
      let provisioner = json.string("provisioner")
      if provisioner != "kubernetes.io/no-provisioner", !CloudDriver.serves(provisioner) {
        json[at: "provisioner"] = .string(CloudDriver.name)
      }
      add(json)
    }
    let claims = objects.values.flatMap {
      $0.string("kind") == "PersistentVolumeClaim" ? [$0] : $0.list(at: "spec.volumeClaimTemplates")
    }
    for name in Set(claims.map { $0.text(at: "spec.storageClassName") }).subtracting([""]).sorted()
    where objects[ObjectReference(.storageClass, ObjectKey(name: name))] == nil {
      report.assume("StorageClasses that the dump lacks make a disk in the pod's zone", name)
      let fields = JSONValue.fields([
        "provisioner": CloudDriver.name, "volumeBindingMode": "WaitForFirstConsumer",
      ])
      add(Self.made(.storageClass, ObjectKey(name: name), fields))
    }
  }
}
