import ArgumentParser
import Dashboard
import Engine
import Foundation
import Session

#if Doors
  import Gateway
  import Ncurses
#endif

/// The flags that say where the etcd gateway listens.
struct GatewayOptions: ParsableArguments {
  @Option(
    name: .customLong("etcd-listen"),
    help: "Where the first member listens; the others on the ports after it.")
  var etcdListen: String = "127.0.0.1:2379"
  @Option(name: .customLong("etcd-cert-file"), help: "The gateway's TLS certificate (PEM).")
  var certFile: String?
  @Option(name: .customLong("etcd-key-file"), help: "Its key (PEM).") var keyFile: String?
  @Option(
    name: .customLong("etcd-trusted-ca-file"),
    help: "Who signs clients' certificates (PEM); required off loopback.")
  var trustedCAFile: String?

  #if Doors
    /// Exits with one line if the flags are invalid.
    var address: ListenAddress {
      for (name, file) in [
        ("etcd-cert-file", certFile), ("etcd-key-file", keyFile),
        ("etcd-trusted-ca-file", trustedCAFile),
      ] {
        if let file, !FileManager.default.isReadableFile(atPath: file) {
          Failure.badInput("--\(name) \(file): cannot be read")
        }
      }
      do throws(ListenAddress.Problem) {
        return try ListenAddress(
          etcdListen, certFile: certFile, keyFile: keyFile, trustedCAFile: trustedCAFile)
      } catch {
        Failure.badInput("--etcd-listen \(error)")
      }
    }

    /// Opens the members' ports, or exits with one line.
    static func open(
      _ members: [String], stopped: [String] = [], at address: ListenAddress, _ mailbox: Mailbox
    ) -> EtcdGateway {
      let gateway: EtcdGateway = EtcdGateway(at: address, mailbox: mailbox)
      do throws(ListenAddress.Problem) {
        try gateway.openBlocking(members: members, stopped: stopped)
      } catch {
        Failure.badInput("--etcd-listen \(error)")
      }
      return gateway
    }

    /// Opens the gateway beside the dashboard, whose loop wakes for each request.
    func open(for spec: ClusterSpec) -> any SessionGateway {
      let mailbox: Mailbox = Mailbox()
      mailbox.onPost { Terminal.wake() }
      return EtcdDispatcher(
        Self.open(spec.etcdMachines.map(\.name), at: address, mailbox), mailbox: mailbox)
    }
  #else
    func open(for _: ClusterSpec) -> any SessionGateway { Self.notBuilt() }
  #endif

  static func notBuilt() -> Never {
    Failure.badInput(
      "this build has no gateway; build one with: swift run -c release --traits Doors orrery serve")
  }
}

#if Doors
  extension EtcdDispatcher: SessionGateway {
    public mutating func handOutMany(_ timeline: inout Engine.Timeline) -> Bool {
      handOut(&timeline)
    }
  }
#endif
