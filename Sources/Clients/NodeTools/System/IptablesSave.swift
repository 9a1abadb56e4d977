import Basics
import ContainerModel
import Engine
import KubeAPI
import KubeProxy
import Kubelet

/// kube-proxy's rules on this node, as `iptables-save` and `iptables -S` print them.
struct IptablesSave: NodeProgram {
  private var filter: [String] = []
  private var nat: [String] = []

  mutating func step(_ io: inout ProgramIO, in world: inout World) {
    let isSave = io.call.words[0] == "iptables-save"
    guard let arguments = Arguments(io.call.words, isSave ? "t|table=" : "t|table= S"),
      isSave || arguments.has("S")
    else {
      return io.refuse("\(io.call.words.joined(separator: " ")); use iptables-save")
    }
    if let proxy = world.process(.kubeProxy, on: io.host) {
      let table = world.proxies[proxy.index].rules
      for case let service? in table.services.values.map(\.service.service) {
        for port in service.spec.ports {
          add(port, of: service, table, on: world.hosts[io.host].ip)
        }
      }
      let entries = ["PREROUTING", "OUTPUT"].map {
        "-A \($0) \(Self.comment("kubernetes service portals")) -j KUBE-SERVICES"
      }
      if !nat.isEmpty {
        nat = entries + ["-A KUBE-MARK-MASQ -j MARK --set-xmark 0x4000/0x4000"] + nat
        let note = "kubernetes service nodeports; NOTE: this must be the last rule in this chain"
        nat.append(
          "-A KUBE-SERVICES \(Self.comment(note)) -m addrtype --dst-type LOCAL -j KUBE-NODEPORTS")
      }
    }
    let wanted = arguments["t", "table"] ?? (isSave ? nil : "filter")
    for (name, rules) in [("filter", filter), ("nat", nat)] where wanted ?? name == name {
      func chain(_ rule: String) -> String { String(rule.dropFirst(3).prefix { $0 != " " }) }
      let chains = Set(rules.map(chain)).sorted().filter { arguments.operands.first ?? $0 == $0 }
      if isSave { io.print("*" + name) }
      for name in chains where name.hasPrefix("KUBE") {
        io.print(isSave ? ":\(name) - [0:0]" : "-N " + name)
      }
      let grouped = Dictionary(grouping: rules, by: chain)
      for name in chains { io.write((grouped[name] ?? []).map { $0 + "\n" }.joined()) }
      if isSave { io.print("COMMIT") }
    }
    io.exit()
  }

  private mutating func add(
    _ port: ServicePort, of service: Service, _ table: RuleTable, on node: String
  ) {
    let ip = service.spec.clusterIP
    let scheme = port.protocolName.isEmpty ? "tcp" : port.protocolName.lowercased()
    let name = service.key.text + (port.name.isEmpty ? "" : ":" + port.name)
    guard
      let own = table.backends(
        of: Frontend(ip: ip, port: port.port, protocolName: scheme.uppercased()))
    else { return }
    func match(_ ip: String?, _ text: String, port: Int32) -> String {
      (ip.map { "-d \($0)/32 " } ?? "")
        + "-p \(scheme) \(Self.comment(text)) -m \(scheme) --dport \(port)"
    }
    let slices = table.services[service.key]?.slices ?? []
    let backends = EndpointChoice(slices, portName: port.name).backends(onlyOn: nil)
    guard !backends.isEmpty else {
      let rule = match(ip, name + " has no endpoints", port: port.port)
      return filter.append("-A KUBE-SERVICES \(rule) -j REJECT --reject-with icmp-port-unreachable")
    }
    let suffix = Self.suffix(name + scheme)
    let isLocal = service.spec.internalTrafficPolicy == "Local"
    var localBackends = isLocal ? own : []
    if own.isEmpty {
      let rule = match(ip, name + " has no local endpoints", port: port.port)
      filter.append("-A KUBE-SERVICES \(rule) -j DROP")
    } else {
      let chain = (isLocal ? "KUBE-SVL-" : "KUBE-SVC-") + suffix
      nat.append("-A KUBE-SERVICES \(match(ip, name + " cluster IP", port: port.port)) -j \(chain)")
    }
    for ingress in service.status.ingress where !ingress.ip.isEmpty {
      nat.append(
        "-A KUBE-SERVICES \(match(ingress.ip, name + " loadbalancer IP", port: port.port)) -j KUBE-EXT-\(suffix)"
      )
    }
    if port.nodePort > 0 {
      nat.append("-A KUBE-NODEPORTS \(match(nil, name, port: port.nodePort)) -j KUBE-EXT-\(suffix)")
      let outside = Frontend(ip: node, port: port.nodePort, protocolName: scheme.uppercased())
      let local = table.backends(of: outside, isNodeAddress: true, isInternal: false) ?? []
      if service.spec.externalTrafficPolicy != "Local" {
        nat += ["KUBE-MARK-MASQ", "KUBE-SVC-" + suffix].map { "-A KUBE-EXT-\(suffix) -j \($0)" }
      } else if local.isEmpty {
        let rule = match(nil, name + " has no local endpoints", port: port.nodePort)
        filter.append("-A KUBE-EXTERNAL-SERVICES \(rule) -m addrtype --dst-type LOCAL -j DROP")
      } else {
        nat.append("-A KUBE-EXT-\(suffix) -j KUBE-SVL-\(suffix)")
        localBackends = local
      }
    }
    let usesAllBackends = !isLocal || port.nodePort > 0 || !service.status.ingress.isEmpty
    let clusterBackends = usesAllBackends ? backends : []
    balance("KUBE-SVC-" + suffix, over: clusterBackends, name: name, scheme: scheme)
    balance("KUBE-SVL-" + suffix, over: localBackends, name: name, scheme: scheme)
    for backend in clusterBackends + localBackends.filter({ !clusterBackends.contains($0) }) {
      let address = "\(backend.ip):\(backend.port)"
      let chain = "KUBE-SEP-" + Self.suffix(name + scheme + address)
      nat += [
        "-A \(chain) -s \(backend.ip)/32 \(Self.comment(name)) -j KUBE-MARK-MASQ",
        "-A \(chain) -p \(scheme) \(Self.comment(name)) -m \(scheme) -j DNAT --to-destination \(address)",
      ]
    }
  }

  /// Fills a chain with rules that give each backend an equal share.
  private mutating func balance(
    _ chain: String, over backends: [Backend], name: String, scheme: String
  ) {
    for (index, backend) in backends.enumerated() {
      let address = "\(backend.ip):\(backend.port)"
      let target = "KUBE-SEP-" + Self.suffix(name + scheme + address)
      let left = backends.count - index
      let digits = String(100_000_000_000 + 100_000_000_000 / left).dropFirst()
      let choice = left == 1 ? "" : " -m statistic --mode random --probability 0." + digits
      nat.append("-A \(chain) \(Self.comment("\(name) -> \(address)"))\(choice) -j \(target)")
    }
  }

  private static func comment(_ text: String) -> String { "-m comment --comment \"\(text)\"" }

  /// Sixteen base32 characters that depend on the text alone.
  private static func suffix(_ text: String) -> String {
    let alphabet = Array("ABCDEFGHIJKLMNOPQRSTUVWXYZ234567")
    var draws = Draws(SandboxID(componentPod: text, revision: 0).rawValue, 0)
    return String((0..<16).map { _ in alphabet[Int(draws.below(32))] })
  }
}
