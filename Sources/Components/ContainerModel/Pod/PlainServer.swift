import KubeAPI

// Most pods only run their image's server. They need no `PodMachine` until they are inspected.
extension ContainerSetup {
  /// Whether `PodMachine.restore` gives the same container as `start` would.
  public var isPlainServer: Bool {
    let spec: Container = spec
    guard podSpec.containers.count == 1, !isEphemeral, podSpec.initContainers.isEmpty,
      spec.command.isEmpty,
      spec.args.isEmpty,
      behavior == nil, expectedRunTime == nil,
      ProbeKind.allCases.allSatisfy({ $0.probe(of: spec) == nil }),
      security("runAsUser") == nil, security("capabilities") == nil,
      security("readOnlyRootFilesystem") == nil,
      (spec.carried["volumeMounts"]?.arrayValue ?? []).allSatisfy({
        $0.string("mountPath").hasPrefix("/var/run/secrets/")
      })
    else { return false }
    guard let profile else {
      return true
    }
    guard let program: ImageProgram = profile.program else { return false }
    return program.isSteady && program.requiredVariables == nil && program.portVariables.isEmpty
      && program.entry["awaits"] == nil && program.entry["portVariable"] == nil
      && program.entry["ports"] != nil && program.entry["refusesValue"] == nil
  }

  /// Where the image's own server listens, if that is known.
  public var imageSockets: [Socket]? { profile?.program?.sockets }

  var entryPointName: String { "the image \(spec.image)" }
}
