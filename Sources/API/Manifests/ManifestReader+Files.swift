import FileAccess
import KubeAPI

extension ManifestReader {
  /// The objects in a file, or in the manifests of a folder; `-` is standard input.
  ///
  /// - Parameter skip: takes each file of a folder that is not a manifest. Without it, such a file
  ///   is an error.
  public static func read(
    path: String, isRecursive: Bool = false, registry: ResourceRegistry = ResourceRegistry(),
    keepsUnknown: Bool = false, in scope: FileScope = FileScope(),
    skip: ((String) -> Void)? = nil
  ) throws(ManifestProblem) -> [ManifestDocument] {
    try Kustomization.check(path: path)
    guard isFolder(path) else {
      return try read(
        bytes: try bytes(path: path, in: scope), file: path, registry: registry,
        keepsUnknown: keepsUnknown)
    }
    let files: [String] = paths(path, isRecursive: isRecursive)
    for file in files { try Kustomization.check(path: file) }
    for file in files { try refuseHelmTemplate(file, in: scope) }
    var found: [(tree: YAMLTree, file: String)] = []
    for file in files {
      let contents = try bytes(path: file, in: scope)
      if let documents = try trees(ifManifest: contents, file: file) {
        found += documents.map { ($0, file) }
      } else if let skip {
        skip(file)
      } else {
        found += try trees(contents, file: file).map { ($0, file) }
      }
    }
    var documents: [ManifestDocument] = []
    var registry: ResourceRegistry = registry
    // Read CustomResourceDefinitions first, so that any file can use their kinds.
    for isDefinition in [true, false] {
      for (tree, file) in found
      where (tree.json.string("kind") == ResourceKind.customResourceDefinition.kind) == isDefinition
      {
        let read: [ManifestDocument] = try objects(
          in: tree, file: file, registry: registry, keepsUnknown: keepsUnknown)
        registry.register(read)
        documents += read
      }
    }
    guard !documents.isEmpty else { throw problem(withoutObjects: path, files: files) }
    // File names give no useful order: deployment.yaml sorts before namespace.yaml.
    return documents.filter(\.isNamespace) + documents.filter { !$0.isNamespace }
  }

  /// Says what to open in place of a folder that has no objects of its own.
  private static func problem(withoutObjects folder: String, files: [String]) -> ManifestProblem {
    let deeper = paths(folder, isRecursive: true)
    if let kustomization = deeper.first(where: Kustomization.isNamed) {
      return Kustomization.problem(kustomization)
    }
    let location = SourceLocation(file: folder)
    if files.contains(where: { Paths.name(of: $0) == "Chart.yaml" }) {
      return Rendering(.helmChart, folder: folder).problem(at: location)
    }
    let expected = files.isEmpty ? ".yaml, .yml or .json files" : "files with apiVersion and kind"
    let hint = deeper.count > files.count ? " (-R reads subdirectories)" : ""
    return ManifestProblem(
      location, "no objects found in the directory; expected \(expected)\(hint)")
  }

  /// The bytes of a file, up to the size limit.
  public static func bytes(path: String, in scope: FileScope = FileScope()) throws(ManifestProblem)
    -> [UInt8]
  {
    let location: SourceLocation = SourceLocation(file: path)
    guard !isFolder(path) else {
      throw ManifestProblem(location, "is a directory; expected a file")
    }
    do throws(FileProblem) {
      try scope.check(path)
      return try InputFile.read(path, limit: InputLimits.bytes)
    } catch {
      switch error.kind {
      case .missing:
        throw ManifestProblem(location, "the path \"\(path)\" does not exist", kind: .missingFile)
      case .tooLarge: throw ManifestProblem(location, error.reason)
      case .occupied, .inUse, .other:
        throw ManifestProblem(location, "cannot be read: \(error.goReason)")
      }
    }
  }

  /// The sorted names of a folder's regular files, without links; nil if `path` is not a folder.
  public static func files(inFolder path: String) -> [String]? {
    guard isFolder(path) else { return nil }
    return Paths.names(in: path).filter { name in
      let file: String = Paths.join(path, name)
      return FileStatus(file)?.isRegular == true && FileStatus.linkOwner(file) == nil
    }
  }

  /// The files that `-f path` means: the file itself, or the manifests in a folder.
  public static func paths(_ path: String, isRecursive: Bool) -> [String] {
    guard isFolder(path) else { return [path] }
    // macOS leaves a binary `._name` beside each file in archives and on shared drives.
    return Paths.names(in: path).filter { !$0.hasPrefix("._") }.flatMap { name -> [String] in
      let inner: String = Paths.join(path, name)
      guard isFolder(inner) else {
        return [".json", ".yaml", ".yml"].contains(where: name.hasSuffix) ? [inner] : []
      }
      // A link to a folder could form a loop. kubectl does not follow one either.
      return isRecursive && FileStatus.linkOwner(inner) == nil
        ? paths(inner, isRecursive: true) : []
    }
  }

  public static func isFolder(_ path: String) -> Bool {
    path != "-" && FileStatus(path)?.isFolder == true
  }
}

extension ManifestDocument {
  var isNamespace: Bool { json["kind"] == .string("Namespace") }
}
