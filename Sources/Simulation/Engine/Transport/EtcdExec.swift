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
    let script = command.count == 3 && command[0].hasSuffix("sh") && command[1] == "-c"
    let words = script ? ShellWords.split(command[2]) : command
    let program = words.first { !$0.contains("=") && $0 != "env" }?.baseName
    let asksVersion = program == "etcd" && words.dropFirst() == ["--version"]
    guard asksVersion || ["etcdctl", "etcdutl"].contains(program) else {
      let subject = "\(program ?? "env") in etcd's container; only etcdctl and etcdutl run there"
      return .failure(.badRequest("[orrery] not simulated: " + subject))
    }
    let paths = words.drop { $0.baseName != program }.dropFirst().map {
      $0.cut(at: "=")?.after ?? $0
    }
    if words.contains("snapshot"),
      let path = paths.first(where: {
        ($0.first == "/" || $0.hasSuffix(".db")) && pod.hostPath(of: $0) != $0
      })
    {
      let mounts = (pod.spec.containers[0].carried["volumeMounts"]?.arrayValue ?? [])
        .map { $0.string("mountPath") }.joined(separator: " or ")
      return .failure(
        .badRequest("\(path) in etcd's container is not simulated; use a path below " + mounts))
    }
    var line = script ? ["bash", "-c", command[2]] : command
    if asksVersion { line = ["echo", "etcd Version: " + EtcdConfig.version] }
    let login = NodeLogin(
      host: pod.spec.nodeName, terminal: options.terminal == 0 ? unusedTerminal : options.terminal,
      command: line.map(ShellWords.quoted).joined(separator: " "), isTTY: options.isTTY)
    do { try logIn(login, for: options.terminal == 0 ? call : nil) } catch {
      return .failure(.internalError(error.message))
    }
    return options.terminal == 0 ? nil : .output(ContainerOutput())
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
