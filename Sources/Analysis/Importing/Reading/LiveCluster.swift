import FileAccess
import KubeAPI
import Manifests
import Platform

extension Dump {
  /// Reads a cluster through the user's kubectl, which only lists the kinds that are copied.
  /// kubectl keeps standard input and standard error, so that it can ask for a login.
  ///
  /// - Returns: false if only the nodes and pods are sure to be complete.
  public mutating func read(context: String) throws(ManifestProblem) -> Bool {
    guard try get([.node, .pod], context: context) else {
      throw ManifestProblem(
        SourceLocation(file: "--context \(context)"), "kubectl could not list the nodes and pods")
    }
    return try get(Redaction.kinds.filter { $0 != .node && $0 != .pod }, context: context)
  }

  private mutating func get(_ kinds: [ResourceKind], context: String) throws(ManifestProblem)
    -> Bool
  {
    let name = "--context \(context)"
    // With its group, a name cannot mean a custom resource.
    let resources = kinds.map { $0.group.isEmpty ? $0.plural : "\($0.plural).\($0.group)" }
    let words = [
      "kubectl", "get", resources.joined(separator: ","), "--all-namespaces", "--output=json",
      "--context=\(context)",
    ]
    var ends: [Int32] = [0, 0]
    var process: pid_t = 0
    let code = pipe(&ends) == 0 ? Self.spawn(words, output: ends, &process) : errno
    guard code == 0 else {
      throw ManifestProblem(
        SourceLocation(file: name),
        code == ENOENT
          ? "kubectl is not on PATH"
          : "cannot run kubectl: " + FileProblem(name, code: code).goReason)
    }
    close(ends[1])
    var problem: ManifestProblem?
    do { try read(descriptor: ends[0], name: name) } catch {
      problem = error
      kill(process, SIGTERM)
    }
    close(ends[0])
    var status: Int32 = 0
    while waitpid(process, &status, 0) < 0, errno == EINTR {}
    if let problem { throw problem }
    return status == 0
  }

  private static func spawn(_ words: [String], output: [Int32], _ process: inout pid_t) -> Int32 {
    #if canImport(Glibc)
      var actions = posix_spawn_file_actions_t()
    #else
      var actions: posix_spawn_file_actions_t?
    #endif
    posix_spawn_file_actions_init(&actions)
    posix_spawn_file_actions_adddup2(&actions, output[1], STDOUT_FILENO)
    for end in output { posix_spawn_file_actions_addclose(&actions, end) }
    let arguments = words.map { strdup($0) }
    let variables = ProcessInfo.processInfo.environment.map { strdup("\($0.key)=\($0.value)") }
    defer {
      posix_spawn_file_actions_destroy(&actions)
      for text in arguments + variables { free(text) }
    }
    return posix_spawnp(&process, words[0], &actions, nil, arguments + [nil], variables + [nil])
  }
}
