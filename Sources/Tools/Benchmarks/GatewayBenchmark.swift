#if Gateways
  import Engine
  import Platform
  import KubeAPI

  extension Benchmark {
    /// 1-KiB puts through the gRPC gateway, from a hundred clients of this same process: with one
    /// member and with three.
    static let etcdGatewayPuts: Benchmark = gatewayPuts("etcd-door-puts", members: 1)
    static let etcdGatewayPuts3: Benchmark = gatewayPuts("etcd-door-puts-3-members", members: 3)

    private static func gatewayPuts(_ name: String, members: Int) -> Benchmark {
      Benchmark(name: name) {
        let load: GatewayLoad = GatewayLoad(
          members: members, clients: 100, puts: 20_000, valueBytes: 1024)
        let stopwatch = Stopwatch()
        let result = load.run()
        return figures(
          name, stopwatch,
          [
            ("clients", .integer(100)), ("puts", .integer(Int64(result.puts))),
            ("failures", .integer(Int64(result.failures))),
            ("putsPerSecond", .number(decimal(result.putsPerSecond))),
            ("virtualSeconds", .number(decimal(result.virtualSeconds))),
          ])
      }
    }
  }
#endif
