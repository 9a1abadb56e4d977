import ArgumentParser
import Basics
import FileAccess
import KubeAPI
import Platform
import Session

#if Gateways
  import Dispatch
  import KubeGateway
#endif

/// `orrery service NAME`. Each request is sent from the served cluster's workstation, so it takes the
/// way of any client outside the cluster.
struct ServiceCommand: ParsableCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "service",
    abstract: "Give your browser a loopback address for something that `orrery serve` runs.")

  @Argument(help: "A NodePort or LoadBalancer Service, ingress/NAME or gateway/NAME.") var name:
    String
  @Option(name: [.short, .long], help: "Its namespace.") var namespace: String = "default"
  @Option(help: "The local port; 0 takes a free one.") var port: UInt16 = 0
  @Option(help: "The Host header. Default: the first host that is routed.") var host: String?

  func run() throws {
    #if Gateways
      signal(SIGPIPE, SIG_IGN)
      let workstation = Workstation()
      let (url, routed) = target(workstation)
      let (host, name, port) = (host ?? routed, name, port)
      Task {
        do {
          try await TunnelServer.run(port: Int(port)) { port in
            StandardStream.output.print("http://127.0.0.1:\(port)\n")
            let note =
              "It leads to \(name) at \(url)\(host.map { ", as " + $0 } ?? ""). Ctrl-C closes it."
            StandardStream.error.print(note.escapingControls + "\n")
          } respond: { method, path, headers, body in
            workstation.request(
              method, url + path,
              headers.filter { $0.name != "host" } + (host.map { [("host", $0)] } ?? []), body)
          }
        } catch { Failure.badInput("port \(port): \(error)") }
      }
      dispatchMain()
    #else
      GatewayOptions.notBuilt()
    #endif
  }

  private func target(_ workstation: Workstation) -> (url: String, host: String?) {
    func get(_ words: String...) -> JSONValue {
      let result = workstation.run(["kubectl", "get", "-o", "json", "-n", namespace] + words)
      guard result.code == 0,
        let json = try? JSONParser.parse(String(decoding: result.output, as: UTF8.self))
      else {
        Failure.badInput(String(result.errors.prefix { $0 != "\n" }))
      }
      return json
    }
    let object = get(name.contains("/") ? name : "service/" + name)
    let (spec, status) = (object["spec"] ?? .null, object["status"] ?? .null)
    let balancer = status["loadBalancer"]?.items("ingress").first?["ip"]?.stringValue
    var (address, port, hosts, scheme) = (balancer, Int64(80), [String](), "http")
    switch object.string("kind") {
    case "Ingress": hosts = spec.items("rules").map { $0.string("host") }
    case "Gateway":
      let listener = spec.items("listeners").first ?? .null
      (address, port) = (
        status.items("addresses").first?.string("value"), listener["port"]?.integerValue ?? 80
      )
      scheme = listener.string("protocol").lowercased()
      hosts =
        [listener.string("hostname")]
        + get("httproutes", "-A").items("items").compactMap { $0["spec"] }
        .filter { $0.items("parentRefs").contains { $0["name"] == object["metadata"]?["name"] } }
        .flatMap { $0.strings("hostnames") }
    default:
      guard let first = spec.items("ports").first, let nodePort = first["nodePort"]?.integerValue
      else {
        Failure.badInput(
          "\(name): expected a NodePort or LoadBalancer Service, an Ingress or a Gateway")
      }
      let ready = get("nodes").items("items").compactMap { $0["status"] }.last {
        $0.items("conditions").contains {
          $0.string("type") == "Ready" && $0.string("status") == "True"
        }
      }
      address =
        balancer
        ?? ready?.items("addresses").first { $0.string("type") == "InternalIP" }?.string("address")
      port = balancer == nil ? nodePort : first["port"]?.integerValue ?? 80
    }
    guard let address else { Failure.badInput("\(name) has no address yet") }
    return ("\(scheme)://\(address):\(port)", hosts.first { !$0.isEmpty && $0.first != "*" })
  }
}

/// Runs commands on the workstation of a served cluster, over the socket that its `ssh` uses.
private struct Workstation: Sendable {
  private let folder: String

  init() {
    let own = Set([Paths.temporaryFolder, "/tmp"]).flatMap { parent in
      Paths.names(in: parent).filter { $0.hasPrefix("orrery-") }.map { Paths.join(parent, $0) }
    }.filter { FileStatus($0)?.owner == geteuid() }
    let live = (ProcessInfo.processInfo.environment["ORRERY_SHELL"].map { [$0] } ?? own).filter {
      LoginChannel(folder: $0) != nil
    }
    guard live.count == 1 else {
      Failure.badInput(
        live.isEmpty
          ? "no cluster is being served; start `orrery serve` first"
          : "several clusters are being served; choose one with the ORRERY_SHELL line that it printed"
      )
    }
    folder = live[0]
  }

  func run(_ words: [String]) -> (code: UInt8, output: [UInt8], errors: String) {
    var (output, errors) = ([UInt8](), "")
    let channel = LoginChannel(folder: folder)
    let login = ["pipe", "-n", "workstation", words.map(ShellWords.quoted).joined(separator: " ")]
    channel?.send(.login, login.joined(separator: "\0").utf8)
    while let channel, channel.isOpen {
      channel.flush()
      var entry = pollfd(fd: channel.descriptor, events: Int16(POLLIN), revents: 0)
      _ = poll(&entry, 1, 200)
      while let (kind, bytes) = channel.receive() {
        if kind == .output { output += bytes }
        if kind == .errorOutput { errors += String(decoding: bytes, as: UTF8.self) }
        if kind == .exit { return (bytes.first ?? 255, output, errors) }
      }
    }
    return (255, [], "the cluster is no longer being served")
  }

  func request(
    _ method: String, _ url: String, _ headers: [(name: String, value: String)], _ body: String
  )
    -> (status: Int, [(name: String, value: String)], body: [UInt8])
  {
    // curl would read a file for a body that starts with @.
    guard body.first != "@", !body.contains("\0") else { return (415, [], []) }
    let options =
      headers.flatMap { ["-H", "\($0.name): \($0.value)"] } + (body.isEmpty ? [] : ["-d", body])
    let (code, output, errors) = run(["curl", "-sSkv", "-m", "10", "-X", method] + options + [url])
    let lines = errors.split(separator: "\n")
    let head = lines.filter { $0.hasPrefix("< ") }.map {
      $0.dropFirst(2).split(separator: " ", maxSplits: 1)
    }
    let notices = lines.filter { !$0.hasPrefix("< ") }.map { $0 + "\n" }.joined()
    guard code == 0, let status = head.first?.last.flatMap({ Int($0.prefix(3)) }) else {
      return (502, [("content-type", "text/plain")], Array(notices.utf8))
    }
    let fields = head.dropFirst().map { (String($0[0].dropLast()), String($0.last ?? "")) }
    return (status, fields, output.isEmpty ? Array(notices.utf8) : output)
  }
}
