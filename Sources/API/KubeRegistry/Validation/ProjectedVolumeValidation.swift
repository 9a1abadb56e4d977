import KubeAPI

// Validates projected and downward API volumes (pkg/apis/core/validation/validation.go).

extension Validator {
  /// The pod fields that a downward API file may reference.
  private static let fieldsInFiles = [
    "metadata.annotations", "metadata.labels", "metadata.name", "metadata.namespace",
    "metadata.uid",
  ]
  private static let shortestTokenLifetime: Int64 = 600
  private static let longestTokenLifetime: Int64 = 1 << 32

  /// Validates the files of a downward API volume. The API omits item indexes from the error paths.
  mutating func podFiles(_ path: Path, _ source: JSONValue) {
    for file in source["items"]?.arrayValue ?? [] {
      needsText(path, file, "path")
      filePath(path + ".path", file["path"]?.stringValue ?? "")
      switch (file["fieldRef"], file["resourceFieldRef"]) {
      case (let field?, let resource):
        podField(path + ".fieldRef", field, Self.fieldsInFiles)
        if resource != nil {
          invalid(
            path, "resource".json,
            "fieldRef and resourceFieldRef can not be specified simultaneously")
        }
      case (nil, let resource?):
        resourceField(path + ".resourceFieldRef", resource, isInVolume: true)
      case (nil, nil): required(path, "one of fieldRef and resourceFieldRef is required")
      }
      fileMode(path + ".mode", file["mode"])
    }
  }

  mutating func projectedSources(_ path: Path, _ volume: JSONValue) {
    fileMode(path + ".defaultMode", volume["defaultMode"])
    var taken: [String] = []
    for (index, source) in (volume["sources"]?.arrayValue ?? []).enumerated() {
      let place: Path = "\(path).sources[\(index)]"
      if let secret = source["secret"] {
        projectedData(place + ".secret", secret)
        conflicts(path, secret, secret["name"]?.stringValue, &taken)
      }
      if let map = source["configMap"] {
        projectedData(place + ".configMap", map)
        conflicts(path, map, map["name"]?.stringValue, &taken)
      }
      if let files = source["downwardAPI"] {
        podFiles(place + ".downwardAPI", files)
        conflicts(path, files, nil, &taken)
      }
      if let token = source["serviceAccountToken"] {
        tokenLifetime(place + ".serviceAccountToken.expirationSeconds", token)
        // The API omits the source from this error's path.
        needsText(path, token, "path")
        filePath(path + ".path", token["path"]?.stringValue ?? "")
      }
      if source.objectValue?.fields.count ?? 0 > 1 {
        forbidden(place, "may not specify more than 1 volume type per source")
      }
    }
  }

  private mutating func projectedData(_ path: Path, _ source: JSONValue) {
    needsText(path, source, "name")
    chosenFiles(path, source)
  }

  /// Reports duplicate file paths. The error shows the source's name, or else the path.
  private mutating func conflicts(
    _ path: Path, _ source: JSONValue, _ name: String?, _ taken: inout [String]
  ) {
    for item in source["items"]?.arrayValue ?? [] {
      guard let file = item["path"]?.stringValue, !file.isEmpty else { continue }
      if taken.contains(file) {
        invalid(path, (name ?? file).json, "conflicting duplicate paths")
      } else {
        taken.append(file)
      }
    }
  }

  private mutating func tokenLifetime(_ path: Path, _ token: JSONValue) {
    let seconds = token["expirationSeconds"]?.integerValue ?? 0
    if seconds < Self.shortestTokenLifetime {
      invalid(path, seconds.json, "may not specify a duration less than 10 minutes")
    }
    if seconds > Self.longestTokenLifetime {
      invalid(path, seconds.json, "may not specify a duration larger than 2^32 seconds")
    }
  }
}
