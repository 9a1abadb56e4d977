import Basics
import ContainerModel
import KubeAPI
import SimulationKernel

/// A certificate on a node. Its file holds these fields in PEM's armour, and no key.
package struct NodeCertificate: Sendable, Equatable {
  package var subject: String
  /// The common name of the authority that signed it.
  package var issuer: String
  package var notBefore: Timestamp
  package var notAfter: Timestamp

  package static let year: Span = .hours(8760)

  package var text: String {
    let fields = [subject, issuer, notBefore.rfc3339, notAfter.rfc3339]
    return Self.armour("CERTIFICATE", fields.joined(separator: "\n"))
  }

  static func armour(_ label: String, _ content: String) -> String {
    var (lines, rest) = (["-----BEGIN \(label)-----"], Base64.encode(content.utf8)[...])
    while !rest.isEmpty {
      lines.append(String(rest.prefix(64)))
      rest = rest.dropFirst(64)
    }
    return (lines + ["-----END \(label)-----\n"]).joined(separator: "\n")
  }

  static func expiry(_ notAfter: Timestamp, at time: Timestamp) -> String {
    "x509: certificate has expired or is not yet valid: current time \(time.rfc3339) is after "
      + notAfter.rfc3339
  }
}

extension NodeCertificate {
  package init?(_ text: String) {
    let bytes = Base64.decode(text.lines.filter { !$0.hasPrefix("-----") }.joined()) ?? []
    let fields = String(decoding: bytes, as: UTF8.self).lines
    guard fields.count == 4, let start = Timestamp(rfc3339: fields[2]),
      let end = Timestamp(rfc3339: fields[3])
    else { return nil }
    self.init(subject: fields[0], issuer: fields[1], notBefore: start, notAfter: end)
  }
}

/// A certificate that kubeadm issues for a year, in a file of its own or in a kubeconfig.
package struct ManagedCertificate: Sendable {
  /// kubeadm's name for it.
  package let name: String
  package let subject: String
  /// The name of one of `authorities`.
  package let authority: String

  package static let authorities: KeyValuePairs<String, String> = [
    "ca": "kubernetes", "etcd-ca": "etcd-ca", "front-proxy-ca": "front-proxy-ca",
  ]

  package static let all: [ManagedCertificate] = [
    ("admin.conf", "kubernetes-admin", "ca"), ("apiserver", "kube-apiserver", "ca"),
    ("apiserver-etcd-client", "kube-apiserver-etcd-client", "etcd-ca"),
    ("apiserver-kubelet-client", "kube-apiserver-kubelet-client", "ca"),
    ("controller-manager.conf", "system:kube-controller-manager", "ca"),
    ("etcd-healthcheck-client", "kube-etcd-healthcheck-client", "etcd-ca"),
    ("etcd-peer", "", "etcd-ca"), ("etcd-server", "", "etcd-ca"),
    ("front-proxy-client", "front-proxy-client", "front-proxy-ca"),
    ("scheduler.conf", "system:kube-scheduler", "ca"),
    ("super-admin.conf", "kubernetes-super-admin", "ca"),
  ].map(ManagedCertificate.init)

  package var path: String { Self.path(of: name) }

  /// The file of a certificate, an authority or a kubeconfig.
  package static func path(of name: String) -> String {
    name.hasSuffix(".conf")
      ? "/etc/kubernetes/" + name
      : NodePath.pki + (name.hasPrefix("etcd-") ? "/etcd/" + name.dropFirst(5) : "/" + name)
        + ".crt"
  }
}

/// The server and the identity in a kubeconfig's first entries.
package struct NodeKubeconfig: Sendable {
  package let server: String
  package let certificate: NodeCertificate?
}

extension World {
  /// The errors are client-go's.
  package func kubeconfig(at path: String, on host: HostID) throws(FaultProblem) -> NodeKubeconfig {
    let files = self[filesOf: host]
    guard let text = files[path] else {
      throw FaultProblem(message: "stat \(path): no such file or directory")
    }
    let json: JSONValue
    do { json = try software.parse(text) } catch {
      throw FaultProblem(message: "error loading config file \"\(path)\": \(error.message)")
    }
    guard let server = json.items("clusters").first?["cluster"]?["server"]?.stringValue else {
      throw FaultProblem(message: "invalid configuration: no configuration has been provided")
    }
    let user = json.items("users").first?["user"] ?? .null
    var pem = String(
      decoding: Base64.decode(user.string("client-certificate-data")) ?? [], as: UTF8.self)
    if let file = user["client-certificate"]?.stringValue {
      guard let text = files[NodeFiles.resolve(file)] else {
        throw FaultProblem(
          message: "invalid configuration: unable to read client-cert \(file): open \(file): "
            + "no such file or directory")
      }
      pem = text
    }
    return NodeKubeconfig(server: server, certificate: NodeCertificate(pem))
  }

  /// The certificate in a PEM file or a kubeconfig.
  package func certificate(at path: String, on host: HostID) -> NodeCertificate? {
    self[filesOf: host][path].flatMap(NodeCertificate.init)
      ?? (try? kubeconfig(at: path, on: host))?.certificate
  }

  /// Issues a certificate again. Running processes keep the one that they have loaded.
  package mutating func issue(_ managed: ManagedCertificate, on host: HostID, until end: Timestamp)
  {
    var files = self[filesOf: host]
    write(managed, in: &files, of: host, until: end, at: wallClock(of: host))
    self[filesOf: host] = files
  }

  /// When the certificates that a process has loaded expire.
  package func certificateExpiry(of id: ProcessID) -> Timestamp {
    nodes[processes[id].host]?.launches[id]?.certificatesExpire ?? installedAt
      + NodeCertificate.year
  }

  /// The error that a client on this host gets from an API server's certificate.
  package func certificateError(of server: ProcessID, seenFrom host: HostID) -> String? {
    let (expiry, time) = (certificateExpiry(of: server), wallClock(of: host))
    return time > expiry
      ? "tls: failed to verify certificate: " + NodeCertificate.expiry(expiry, at: time) : nil
  }

  func installCertificates(in files: inout NodeFiles, of host: HostID, at time: Timestamp) {
    let (role, name) = (hosts[host].role, hosts[host].name)
    let (year, decade) = (time + NodeCertificate.year, time + NodeCertificate.year * 10)
    for (authority, subject) in ManagedCertificate.authorities
    where role == .master || authority == (role == .etcd ? "etcd-ca" : "ca") {
      let path = ManagedCertificate.path(of: authority)
      let own = NodeCertificate(
        subject: subject, issuer: subject, notBefore: installedAt,
        notAfter: installedAt + NodeCertificate.year * 10)
      files.write(own.text, to: path, at: time)
      if role == .master {
        files.write(Self.key, to: path.dropLast(3) + "key", at: time, mode: 0o600)
      }
    }
    let hasEtcd = process(.etcd, on: host) != nil
    for managed in ManagedCertificate.all
    where managed.name.hasPrefix("etcd-") ? hasEtcd : role == .master {
      write(managed, in: &files, of: host, until: year, at: time)
    }
    guard role != .etcd else { return }
    // The kubelet rotates its own certificate, and the cloud provider's outlasts kubeadm's.
    var others = [("kubelet.conf", "system:node:" + name)]
    if role == .master {
      others.append(("cloud-controller-manager.conf", "system:cloud-controller-manager"))
      files.write(Self.key, to: NodePath.pki + "/sa.key", at: time, mode: 0o600)
      files.write(
        NodeCertificate.armour("PUBLIC KEY", "simulated"), to: NodePath.pki + "/sa.pub", at: time)
      files.write(
        files["/etc/kubernetes/admin.conf"] ?? "", to: NodePath.kubeconfig, at: time, mode: 0o600)
    }
    for (file, subject) in others {
      let own = ManagedCertificate(name: file, subject: subject, authority: "ca")
      write(own, in: &files, of: host, until: decade, at: time)
    }
  }

  private static let key: String = NodeCertificate.armour("PRIVATE KEY", "simulated")

  private func write(
    _ managed: ManagedCertificate, in files: inout NodeFiles, of host: HostID, until end: Timestamp,
    at time: Timestamp
  ) {
    let end = end.truncatedToSeconds
    let certificate = NodeCertificate(
      subject: managed.subject.isEmpty ? hosts[host].name : managed.subject,
      issuer: ManagedCertificate.authorities.first { $0.key == managed.authority }?.value ?? "",
      notBefore: min(time, end + NodeCertificate.year * -1).truncatedToSeconds, notAfter: end)
    guard managed.name.hasSuffix(".conf") else {
      files.write(certificate.text, to: managed.path, at: time)
      return files.write(Self.key, to: managed.path.dropLast(3) + "key", at: time, mode: 0o600)
    }
    let isLocal = hosts[host].role == .master && !managed.name.contains("admin")
    let authority = files[ManagedCertificate.path(of: "ca")] ?? ""
    func entry(_ name: String, _ kind: String, _ fields: JSONValue) -> JSONValue {
      .array([.object(JSONObject([("name", .string(name)), (kind, fields)]))])
    }
    let cluster: JSONValue = .fields([
      "certificate-authority-data": Base64.encode(authority.utf8),
      "server": "https://\(isLocal ? hosts[host].ip : ControlPlaneEndpoint.ip):6443",
    ])
    let user: JSONValue = .fields([
      "client-certificate-data": Base64.encode(certificate.text.utf8),
      "client-key-data": Base64.encode(Self.key.utf8),
    ])
    let (name, context) = (certificate.subject, certificate.subject + "@kubernetes")
    let json: JSONValue = .fields([
      "apiVersion": "v1", "kind": "Config", "clusters": entry("kubernetes", "cluster", cluster),
      "contexts": entry(context, "context", .fields(["cluster": "kubernetes", "user": name])),
      "current-context": context, "users": entry(name, "user", user),
    ])
    files.write(software.text(of: json), to: managed.path, at: time, mode: 0o600)
  }
}
