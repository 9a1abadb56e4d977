import Basics
import Etcd
import KubeAPI
import Kubelet
import SimulationKernel

// `kubectl exec` into etcd's pod. Its container has the node's network, certificates and data
// directory, so the node's own etcdctl and etcdutl stand in for the image's.
extension World {
  /// Starts the command. Returns the kubelet's response, or nil if that comes with the command's end.
  mutating func execInEtcd(_ call: KubeletCall, _ options: ExecOptions, in pod: Pod)
    -> KubeletResponse?
  {
    let command = options.command
    let program = command.first ?? ""
    guard ["etcd", "etcdctl", "etcdutl"].contains(program.baseName) else {
      return .failure(.internalError(Self.failureOfExec(lacking: program)))
    }
    let asksVersion = program.baseName == "etcd"
    guard !asksVersion || command.dropFirst() == ["--version"] else {
      return .failure(.badRequest("[orrery] not simulated: a second etcd in etcd's container"))
    }
    let paths = command.dropFirst().map {
      $0.cut(at: "=")?.after ?? $0
    }
    if command.contains("snapshot"),
      let path = paths.first(where: {
        ($0.first == "/" || $0.hasSuffix(".db")) && pod.hostPath(of: $0) != $0
      })
    {
      let mounts = (pod.spec.containers[0].carried["volumeMounts"]?.arrayValue ?? [])
        .map { $0.string("mountPath") }.joined(separator: " or ")
      return .failure(
        .badRequest("\(path) in etcd's container is not simulated; use a path below " + mounts))
    }
    let line = asksVersion ? ["echo", "etcd Version: " + EtcdConfig.version] : command
    let login = NodeLogin(
      host: pod.spec.nodeName, terminal: options.terminal == 0 ? unusedTerminal : options.terminal,
      command: line.map(ShellWords.quoted).joined(separator: " "), isTTY: options.isTTY)
    do { try logIn(login, for: options.terminal == 0 ? call : nil) } catch {
      return .failure(.internalError(error.message))
    }
    return options.terminal == 0 ? nil : .output(ContainerOutput())
  }

  /// The image has etcd's three programs, and no shell.
  private static func failureOfExec(lacking program: String) -> String {
    let reason =
      program.contains("/")
      ? "stat \(program): no such file or directory" : "executable file not found in $PATH"
    return "error executing command in container: failed to exec in container: "
      + "OCI runtime exec failed: exec failed: unable to start container process: "
      + "exec: \"\(program)\": \(reason)"
  }

  /// Answers the exec that has waited for this terminal's end, if there is one.
  mutating func finishExec(on id: UInt64, host: HostID) {
    guard let terminal = terminals[id], let call = terminal.call else { return }
    terminals[id] = nil
    let chunks = terminal.chunks.indices.map { terminal.chunks[$0] }
    let texts = [false, true].map { isError in
      String(lossless: chunks.filter { $0.isError == isError }.flatMap(\.bytes))
    }
    let output = ContainerOutput(
      stdout: texts[0], stderr: texts[1], exitCode: terminal.exitCode ?? 0)
    send(.output(output), answering: call, from: host, cause: .none)
  }
}
