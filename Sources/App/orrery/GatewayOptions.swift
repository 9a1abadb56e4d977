import ArgumentParser
import Engine
import FileAccess
import Platform
import Session

#if Gateways
  import KubeGateway
  import EtcdGateway
  import GatewayCore
#endif

/// The flags that say where the gateways listen.
struct GatewayOptions: ParsableArguments {
  @Option(
    help: """
      Where the Kubernetes API's load balancer listens; the masters use the ports after it. \
      Default: 127.0.0.1:6443, or free ports if that is taken.
      """)
  var listen: String?
  @Option(help: "Where to write the kubeconfig. Default: a temporary file.") var kubeconfig: String?
  @Option(
    name: .customLong("user"),
    help: "Add a client certificate and a context to the kubeconfig: NAME or NAME=GROUP,GROUP.")
  var users: [String] = []
  @Option(
    name: .customLong("etcd-listen"),
    help: """
      Where the first etcd member listens; the others follow. `off` opens no etcd port. \
      Default: 127.0.0.1:2379, or free ports if that is taken.
      """)
  var etcdListen: String?
  @Option(name: .customLong("etcd-cert-file"), help: "The etcd gateway's TLS certificate (PEM).")
  var certFile: String?
  @Option(name: .customLong("etcd-key-file"), help: "Its key (PEM).") var keyFile: String?
  @Option(
    name: .customLong("etcd-trusted-ca-file"),
    help: "Who signs clients' certificates (PEM); required off loopback.")
  var trustedCAFile: String?
  @Flag(
    name: .customLong("etcd-any-user"),
    help:
      "Let every user of this machine use the etcd ports, which give full control of the cluster.")
  var admitsAnyUser: Bool = false

  #if Gateways
    /// Exits with one line if the flags are invalid.
    var address: ListenAddress? {
      if etcdListen == "off" { return nil }
      for (name, file) in [
        ("etcd-cert-file", certFile), ("etcd-key-file", keyFile),
        ("etcd-trusted-ca-file", trustedCAFile),
      ] {
        if let file, !FileManager.default.isReadableFile(atPath: file) {
          Failure.badInput("--\(name) \(file): cannot be read")
        }
      }
      do throws(ListenAddress.Problem) {
        var address = try ListenAddress(
          etcdListen ?? "127.0.0.1:2379", certFile: certFile, keyFile: keyFile,
          trustedCAFile: trustedCAFile)
        address.admitsAnyUser = admitsAnyUser
        return address
      } catch {
        Failure.badInput("--etcd-listen \(error)")
      }
    }

    var apiAddress: ListenAddress {
      let usual: String = "127.0.0.1:6443"
      do throws(ListenAddress.Problem) {
        return try ListenAddress(parsing: listen ?? usual, example: usual)
      } catch {
        Failure.badInput("--listen \(error)")
      }
    }

    var kubeconfigFile: OutputFile? {
      guard let kubeconfig else { return nil }
      do throws(FileProblem) { return try OutputFile(kubeconfig, as: .kubeconfig) } catch {
        Failure.badInput("--kubeconfig \(error)")
      }
    }

    var certifiedUsers: [CertifiedUser] {
      users.reduce(into: [.admin]) { all, text in
        guard let user: CertifiedUser = CertifiedUser(text) else {
          Failure.badInput("--user \(text): expected NAME or NAME=GROUP,GROUP, such as jane=dev")
        }
        if all.contains(where: { $0.name == user.name }) {
          Failure.badInput("--user \(text): there already is a user with that name")
        }
        all.append(user)
      }
    }

    /// Rejects bad flags before a cluster is booted.
    func check() { _ = (address, apiAddress, kubeconfigFile, certifiedUsers) }
  #else
    func check() { Self.notBuilt() }
    func open(for _: ClusterSession, _: SessionStart) -> OpenGateways { Self.notBuilt() }
  #endif

  static func notBuilt() -> Never {
    Failure.badInput(
      "this build has no gateways; `Sources/run serve` adds them")
  }
}
