import KubeAPI
import KubeRegistry
import Testing

/// Common mistakes in pod specs, and the validation errors that the API server reports, in order.
@Suite struct PodMistakeTests {
  private static let pod = #"""
    {"apiVersion":"v1","kind":"Pod","metadata":{"name":"a","namespace":"default"},
     "spec":{"containers":[{"name":"a","image":"nginx"}]}}
    """#

  /// The validation errors, one per line, of a pod whose spec has `fields`.
  private func causes(_ fields: String) throws -> String {
    let patch = try JSONParser.parse("{\"spec\":{\(fields)}}")
    let pod = try APIObject(json: JSONParser.parse(Self.pod).mergePatched(with: patch))
    return pod.defaulted().validateCreate().map { $0.field + ": " + $0.message }
      .joined(separator: "\n")
  }

  /// The validation errors of a pod whose only container has these extra `fields`.
  private func causes(inContainer fields: String) throws -> String {
    try causes("\"containers\":[{\"name\":\"a\",\"image\":\"nginx\",\(fields)}]")
  }

  @Test func aFaultyVolumeCannotBeMounted() throws {
    let found = try causes(
      #"""
      "volumes":[{"name":"v","configMap":{"defaultMode":755}}],
      "containers":[{"name":"a","image":"nginx",
        "volumeMounts":[{"name":"v","mountPath":"/v","subPath":"/x"}]}]
      """#)
    #expect(
      found == #"""
        spec.volumes[0].configMap.name: Required value
        spec.volumes[0].configMap.defaultMode: Invalid value: 755: must be a number between 0 and \#
        0777 (octal), both inclusive
        spec.containers[0].volumeMounts[0].name: Not found: "v"
        spec.containers[0].volumeMounts.subPath: Invalid value: "/x": must be a relative path
        """#)
  }

  @Test func sourcesOfVolumes() throws {
    let found = try causes(
      #"""
      "volumes":[
        {"name":"s","secret":{"items":[{"key":"k","path":"../k"}]}},
        {"name":"both","hostPath":{"path":"/x","type":"Folder"},"emptyDir":{}},
        {"name":"h","hostPath":{"path":"/x","type":"Folder"}},
        {"name":"c","persistentVolumeClaim":{}}]
      """#)
    #expect(
      found == #"""
        spec.volumes[0].secret.secretName: Required value
        spec.volumes[0].secret.items[0].path: Invalid value: "../k": must not contain '..'
        spec.volumes[1].hostPath: Forbidden: may not specify more than 1 volume type
        spec.volumes[2].hostPath.type: Unsupported value: "Folder": supported values: "", \#
        "BlockDevice", "CharDevice", "Directory", "DirectoryOrCreate", "File", "FileOrCreate", \#
        "Socket"
        spec.volumes[3].persistentVolumeClaim.claimName: Required value
        """#)
  }

  @Test func filesThatTellAPodOfItself() throws {
    let found = try causes(
      #"""
      "volumes":[
        {"name":"d","downwardAPI":{"items":[
          {"path":"ip","fieldRef":{"fieldPath":"status.podIP"}},
          {"path":"cpu","resourceFieldRef":{"resource":"limits.cpu"}},{"path":"x"}]}},
        {"name":"p","projected":{"sources":[
          {"configMap":{"items":[{"key":"a","path":"b"}]}},
          {"secret":{"name":"s","items":[{"key":"a","path":"b"}]}},
          {"serviceAccountToken":{"path":"t","expirationSeconds":300}}]}},
        {"name":"good","projected":{"sources":[
          {"serviceAccountToken":{"path":"t"}},{"configMap":{"name":"c"}},
          {"downwardAPI":{"items":[{"path":"n","fieldRef":{"fieldPath":"metadata.name"}}]}}]}}]
      """#)
    #expect(
      found == #"""
        spec.volumes[0].downwardAPI.fieldRef.fieldPath: Unsupported value: "status.podIP": \#
        supported values: "metadata.annotations", "metadata.labels", "metadata.name", \#
        "metadata.namespace", "metadata.uid"
        spec.volumes[0].downwardAPI.resourceFieldRef.containerName: Required value
        spec.volumes[0].downwardAPI: Required value: one of fieldRef and resourceFieldRef is required
        spec.volumes[1].projected.sources[0].configMap.name: Required value
        spec.volumes[1].projected: Invalid value: "s": conflicting duplicate paths
        spec.volumes[1].projected.sources[2].serviceAccountToken.expirationSeconds: Invalid \#
        value: 300: may not specify a duration less than 10 minutes
        """#)
  }

  @Test func mountsThatCannotBe() throws {
    let found = try causes(
      #"""
      "volumes":[{"name":"v","emptyDir":{}}],
      "containers":[{"name":"a","image":"nginx","volumeMounts":[
        {"name":"v","mountPath":"/a","mountPropagation":"Bidirectional"},
        {"name":"v","mountPath":"/b","subPath":"x","subPathExpr":"y"},
        {"name":"v","mountPath":"/c","recursiveReadOnly":"Enabled"}]}]
      """#)
    #expect(
      found == #"""
        spec.containers[0].volumeMounts.mountPropagation: Forbidden: Bidirectional mount \#
        propagation is available only to privileged containers
        spec.containers[0].volumeMounts[1].subPathExpr: Invalid value: "y": subPathExpr and \#
        subPath are mutually exclusive
        spec.containers[0].volumeMounts.recursiveReadOnly: Forbidden: may only be specified when \#
        readOnly is true
        """#)
  }

  /// Pairs of pod spec fields and the single validation error that they cause.
  @Test(arguments: [
    (
      #""hostAliases":[{"ip":"localhost","hostnames":["a"]}]"#,
      #"spec.hostAliases[0].ip: Invalid value: "localhost": must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)"#
    ),
    (
      #""dnsConfig":{"nameservers":["1.1.1.1","1.1.1.2","1.1.1.3","1.1.1.4"]}"#,
      #"spec.dnsConfig.nameservers: Invalid value: ["1.1.1.1","1.1.1.2","1.1.1.3","1.1.1.4"]: must not have more than 3 nameservers"#
    ),
    (
      #""dnsConfig":{"nameservers":["dns.google"]}"#,
      #"spec.dnsConfig.nameservers[0]: Invalid value: "dns.google": must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)"#
    ),
    (
      #""os":{"name":"Linux"}"#,
      #"spec.os: Unsupported value: "Linux": supported values: "linux", "windows""#
    ),
    (
      #""ephemeralContainers":[{"name":"d","image":"busybox"}]"#,
      "spec.ephemeralContainers: Forbidden: cannot be set on create"
    ),
    (
      #""nodeName":"w","schedulingGates":[{"name":"a.b/c"}]"#,
      "spec.nodeName: Forbidden: cannot be set until all schedulingGates have been cleared"
    ),
    (
      #""topologySpreadConstraints":[{"maxSkew":1,"topologyKey":"zone","whenUnsatisfiable":"DoNotSchedule","matchLabelKeys":["a"]}]"#,
      "spec.topologySpreadConstraints[0].matchLabelKeys: Forbidden: must not be specified when labelSelector is not set"
    ),
    (
      #""containers":[{"name":"a","image":"x","resources":{"limits":{"hugepages-2Mi":"4Mi"}}}]"#,
      "spec.containers[0].resources: Forbidden: HugePages require cpu or memory"
    ),
    (
      #""containers":[{"name":"a","image":"x","resources":{"requests":{"cpu":"1"}}}],"resources":{"requests":{"cpu":"500m"}}"#,
      #"spec.resources.requests[cpu]: Invalid value: "500m": must be greater than or equal to aggregate container requests of 1"#
    ),
    (
      #""securityContext":{"appArmorProfile":{"type":"Localhost"}}"#,
      "spec.securityContext.appArmorProfile.localhostProfile: Required value: must be set when AppArmor type is Localhost"
    ),
  ])
  func whatAPodCannotSay(_ fields: String, _ cause: String) throws {
    #expect(try causes(fields) == cause)
  }

  @Test func variablesFromElsewhere() throws {
    let found = try causes(
      inContainer: #"""
        "env":[
          {"name":"A","valueFrom":{}},
          {"name":"B","value":"b","valueFrom":{"secretKeyRef":{"name":"s"}}},
          {"name":"C","valueFrom":{"fieldRef":{"fieldPath":"status.podIp"}}},
          {"name":"D","valueFrom":{"fieldRef":{"fieldPath":"status.phase"}}},
          {"name":"E","valueFrom":{"fieldRef":{"fieldPath":"metadata.labels['app']"}}}],
        "envFrom":[{"configMapRef":{}},{}]
        """#)
    #expect(
      found == #"""
        spec.containers[0].env[0].valueFrom: Invalid value: "": must specify one of: `fieldRef`, \#
        `resourceFieldRef`, `configMapKeyRef`, `secretKeyRef` or `fileKeyRef`
        spec.containers[0].env[1].valueFrom.secretKeyRef.key: Required value
        spec.containers[0].env[1].valueFrom: Invalid value: "": may not be specified when `value` \#
        is not empty
        spec.containers[0].env[2].valueFrom.fieldRef.fieldPath: Invalid value: "status.podIp": \#
        error converting fieldPath: field label not supported: status.podIp
        spec.containers[0].env[3].valueFrom.fieldRef.fieldPath: Unsupported value: \#
        "status.phase": supported values: "metadata.name", "metadata.namespace", "metadata.uid", \#
        "spec.nodeName", "spec.serviceAccountName", "status.hostIP", "status.hostIPs", \#
        "status.podIP", "status.podIPs"
        spec.containers[0].envFrom[0].configMapRef.name: Required value
        spec.containers[0].envFrom: Invalid value: "": must specify one of: `configMapRef` or \#
        `secretRef`
        """#)
  }

  @Test func hooks() throws {
    let found = try causes(
      inContainer: #""lifecycle":{"postStart":{},"preStop":{"sleep":{"seconds":60}}}"#)
    #expect(
      found == #"""
        spec.containers[0].lifecycle.postStart: Required value: must specify a handler type
        spec.containers[0].lifecycle.preStop.sleep: Invalid value: 60: must be non-negative and \#
        less than terminationGracePeriodSeconds (30)
        """#)
  }

  @Test func rightsThatContradict() throws {
    let ofContainer = try causes(
      inContainer:
        #""securityContext":{"privileged":true,"allowPrivilegeEscalation":false,"runAsUser":-1}"#)
    #expect(
      ofContainer == #"""
        spec.containers[0].securityContext.runAsUser: Invalid value: -1: must be between 0 and \#
        2147483647, inclusive
        spec.containers[0].securityContext: Invalid value: {"Capabilities":null,"Privileged":true,\#
        "SELinuxOptions":null,"WindowsOptions":null,"RunAsUser":-1,"RunAsGroup":null,\#
        "RunAsNonRoot":null,"ReadOnlyRootFilesystem":null,"AllowPrivilegeEscalation":false,\#
        "ProcMount":null,"SeccompProfile":null,"AppArmorProfile":null}: cannot set \#
        `allowPrivilegeEscalation` to false and `privileged` to true
        """#)
    let ofPod = try causes(#""securityContext":{"fsGroup":-5,"seccompProfile":{}}"#)
    #expect(
      ofPod == #"""
        spec.securityContext.fsGroup: Invalid value: -5: must be between 0 and 2147483647, inclusive
        spec.securityContext.seccompProfile.type: Required value: type is required when \#
        seccompProfile is set
        """#)
  }

  @Test func storageIsAskedForByClaims() throws {
    #expect(
      try causes(inContainer: #""resources":{"requests":{"storage":"1Gi"}}"#)
        == #"spec.containers[0].resources.requests[storage]: Invalid value: "storage": must be a standard resource for containers"#
    )
  }

  @Test func withoutTheClustersNameServersThereMustBeOthers() throws {
    #expect(
      try causes(#""dnsPolicy":"None""#)
        == "spec.dnsConfig: Required value: must provide `dnsConfig` when `dnsPolicy` is None")
  }
}
