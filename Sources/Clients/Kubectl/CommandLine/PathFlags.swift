/// The flags that name files. A scenario's commands find these files beside the scenario too, and
/// the user is told about those that lie elsewhere, so every such flag must be listed here.
extension KubectlArguments {
  private static let fileFormats: [String] = [
    "custom-columns-file", "go-template-file", "jsonpath-file", "templatefile",
  ]

  /// Replaces each file name by the path at which `scope` finds it, and returns those paths.
  mutating func resolvePaths(in scope: any KubectlFiles) -> [String] {
    let isRecursive: Bool = isSet("recursive")
    let hasTemplateFile: Bool = Self.fileFormats.contains(self["output"] ?? "")
    var paths: [String] = []
    func resolve(_ name: String) -> String {
      let path: String = scope.resolve(name)
      paths.append(path)
      return path
    }
    func resolveAfterKey(_ text: String) -> String {
      guard let sign: String.Index = text.firstIndex(of: "=") else { return resolve(text) }
      return String(text[...sign]) + resolve(String(text[sign...].dropFirst()))
    }
    rewriteFlags { name, value in
      let list: [String] = value.split(separator: ",").map(String.init)
      switch name {
      case "filename":
        let isOne: Bool = list.isEmpty || scope.exists(scope.resolve(value))
        let found: [String] = (isOne ? [value] : list).map(scope.resolve)
        paths += found.flatMap { scope.manifests(at: $0, isRecursive: isRecursive) }
        return found
      case "from-file": return list.map(resolveAfterKey)
      case "from-env-file": return list.map(resolve)
      case "cert", "key", "patch-file": return [resolve(value)]
      case "template" where hasTemplateFile: return [resolve(value)]
      case "output" where Self.fileFormats.contains(where: { value.hasPrefix($0 + "=") }):
        return [resolveAfterKey(value)]
      default: return [value]
      }
    }
    return paths
  }
}

extension KubectlInvocation {
  /// The paths that a command would read, found without reading them.
  public static func inputPaths(of words: [String], in scope: any KubectlFiles) -> [String] {
    let command: CommandPath = CommandPath(
      names.contains(words.first ?? "") ? Array(words.dropFirst()) : words)
    var arguments: KubectlArguments? = try? KubectlArguments(
      Array(command.words.dropFirst()), of: command.name,
      in: KubectlContext(namespace: "", files: scope))
    return arguments?.resolvePaths(in: scope) ?? []
  }
}
