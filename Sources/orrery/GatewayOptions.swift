import ArgumentParser
import Dashboard
import Engine
import Foundation
import Session

#if Doors
  import Gateway
  import Ncurses
#endif

/// Where the doors for etcd's clients are opened.
struct GatewayOptions: ParsableArguments {
  @Option(
    name: .customLong("etcd-listen"),
    help: "Where the first member listens; the others on the ports after it.")
  var etcdListen = "127.0.0.1:2379"
  @Option(name: .customLong("etcd-cert-file"), help: "The doors' TLS certificate (PEM).")
  var certFile: String?
  @Option(name: .customLong("etcd-key-file"), help: "Its key (PEM).") var keyFile: String?
  @Option(
    name: .customLong("etcd-trusted-ca-file"),
    help: "Who signs clients' certificates (PEM); required off loopback.")
  var trustedCAFile: String?

  #if Doors
    /// Ends the process with one line where it can't be listened there.
    var listening: Listening {
      for (name, file) in [
        ("etcd-cert-file", certFile), ("etcd-key-file", keyFile),
        ("etcd-trusted-ca-file", trustedCAFile),
      ] {
        if let file, !FileManager.default.isReadableFile(atPath: file) {
          Failure.badInput("--\(name) \(file): cannot be read")
        }
      }
      do throws(Listening.Problem) {
        return try Listening(
          etcdListen, certFile: certFile, keyFile: keyFile, trustedCAFile: trustedCAFile)
      } catch {
        Failure.badInput("--etcd-listen \(error)")
      }
    }

    /// Opens a door to each of these members; ends the process in the same way.
    static func open(
      _ members: [String], at listening: Listening, _ mailbox: Mailbox
    ) -> EtcdDoors {
      do throws(Listening.Problem) {
        return try EtcdDoors.openWaiting(members: members, at: listening, mailbox: mailbox)
      } catch {
        Failure.badInput("--etcd-listen \(error)")
      }
    }
  #endif

  /// What a build without the doors says.
  static func notBuilt() -> Never {
    Failure.badInput(
      "this build has no doors; build with them: swift run -c release --traits Doors orrery serve")
  }
}

#if Doors
  extension EtcdDesk: SessionGateway {}

  extension GatewayOptions {
    /// Opens the doors to the members of `spec`, and has the dashboard's loop wake for what comes.
    func open(for spec: ClusterSpec) -> any SessionGateway {
      let members = spec.etcdMachines.map(\.name)
      let mailbox = Mailbox()
      _ = Self.open(members, at: listening, mailbox)
      mailbox.onPost { Terminal.wake() }
      return EtcdDesk(members: members, mailbox: mailbox)
    }
  }
#else
  extension GatewayOptions {
    func open(for _: ClusterSpec) -> any SessionGateway { Self.notBuilt() }
  }
#endif
