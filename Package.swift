// swift-tools-version: 6.2
import PackageDescription

/// `.ci/run` sets `ORRERY_STRICT`. Without it, a newer compiler's warning does not stop a build.
let warnings: [SwiftSetting] =
  Context.environment["ORRERY_STRICT"] == nil ? [] : [.treatAllWarnings(as: .error)]

/// Debug builds serve the edit-test loop, so they have the planted bugs without the trait.
let strict: [SwiftSetting] =
  [.swiftLanguageMode(.v6), .define("PlantedBugs", .when(configuration: .debug))] + warnings

/// A target of the engine or the display; `dependencies` are layers below it only.
func module(_ name: String, _ dependencies: [Target.Dependency] = []) -> Target {
  .target(name: name, dependencies: dependencies, swiftSettings: strict)
}

/// The tests of the target `name`.
func tests(
  _ name: String, _ dependencies: [Target.Dependency], exclude: [String] = []
) -> Target {
  .testTarget(
    name: name + "Tests", dependencies: dependencies, exclude: exclude, swiftSettings: strict)
}

let yams: Target.Dependency = .product(name: "Yams", package: "Yams")
let arguments: Target.Dependency = .product(
  name: "ArgumentParser", package: "swift-argument-parser")

/// The gateway's packages take minutes to compile, so they are behind the trait `Doors`.
func gated(_ product: String, _ package: String) -> Target.Dependency {
  .product(name: product, package: package, condition: .when(traits: ["Doors"]))
}

let grpcCore: Target.Dependency = gated("GRPCCore", "grpc-swift-2")
let grpcTransport: Target.Dependency = gated(
  "GRPCNIOTransportHTTP2Posix", "grpc-swift-nio-transport")
let gatewayPackages: [Target.Dependency] = [
  grpcCore, grpcTransport,
  gated("GRPCProtobuf", "grpc-swift-protobuf"),
  gated("SwiftProtobuf", "swift-protobuf"),
  gated("NIOCore", "swift-nio"),
  gated("NIOHTTP2", "swift-nio-http2"),
]
let httpsPackages: [Target.Dependency] = [
  gated("HummingbirdCore", "hummingbird"),
  gated("HummingbirdTLS", "hummingbird"),
  gated("NIOCore", "swift-nio"),
  gated("NIOPosix", "swift-nio"),
  gated("NIOWebSocket", "swift-nio"),
  gated("NIOSSL", "swift-nio-ssl"),
  gated("X509", "swift-certificates"),
]
let testClientPackages: [Target.Dependency] = [
  gated("NIOPosix", "swift-nio"),
  gated("NIOHPACK", "swift-nio-http2"),
  gated("NIOSSL", "swift-nio-ssl"),
]

let package = Package(
  name: "orrery",
  products: [.executable(name: "orrery", targets: ["orrery"])],
  traits: [
    .trait(name: "Doors", description: "Gateways for real clients: etcd's gRPC API."),
    .trait(name: "PlantedBugs", description: "For tests: bugs that prove the invariants."),
  ],
  dependencies: [
    .package(url: "https://github.com/jpsim/Yams", from: "6.2.2"),
    .package(url: "https://github.com/apple/swift-argument-parser", from: "1.8.2"),
    // Of the trait Doors alone: neither fetched nor compiled without it.
    .package(url: "https://github.com/grpc/grpc-swift-2", from: "2.4.3"),
    .package(url: "https://github.com/grpc/grpc-swift-nio-transport", from: "2.9.2"),
    .package(url: "https://github.com/grpc/grpc-swift-protobuf", from: "2.4.1"),
    .package(url: "https://github.com/apple/swift-protobuf", from: "1.39.0", traits: []),
    .package(url: "https://github.com/apple/swift-nio", from: "2.101.2"),
    .package(url: "https://github.com/apple/swift-nio-http2", from: "1.46.0"),
    .package(url: "https://github.com/apple/swift-nio-ssl", from: "2.37.6"),
    .package(url: "https://github.com/apple/swift-certificates", from: "1.21.1"),
    .package(url: "https://github.com/hummingbird-project/hummingbird", from: "2.28.1", traits: []),
  ],
  targets: [
    // Sources/README.md has the layers.
    module("Basics"),
    module("PersistentCollections", ["Basics"]),
    module("TerminalCore"),
    module("FileAccess"),
    module("Linearizability", ["Basics"]),
    module("Bolt"),
    module("SimulationKernel", ["Basics", "PersistentCollections"]),
    module("Raft", ["Basics", "PersistentCollections"]),
    module("MVCC", ["Basics", "PersistentCollections"]),
    .target(name: "CKubeData", exclude: ["README.md", "data", "extract-schema.py"]),
    module("KubeAPI", ["Basics", "CKubeData", "PersistentCollections"]),
    module("Widgets", ["TerminalCore"]),
    module("Etcd", ["Basics", "Bolt", "PersistentCollections", "Raft", "MVCC"]),
    module("ControllerRuntime", ["Basics", "PersistentCollections", "KubeAPI"]),
    module("KubeRegistry", ["Basics", "KubeAPI"]),
    module(
      "APIServer", ["Basics", "PersistentCollections", "KubeAPI", "KubeRegistry", "MVCC", "Etcd"]),
    module(
      "KubeScheduler", ["Basics", "PersistentCollections", "KubeAPI", "ControllerRuntime"]),
    module("Controllers", ["Basics", "PersistentCollections", "KubeAPI", "ControllerRuntime"]),
    module("Kubelet", ["Basics", "PersistentCollections", "KubeAPI", "ControllerRuntime"]),
    module("KubeProxy", ["Basics", "PersistentCollections", "KubeAPI", "ControllerRuntime"]),
    module(
      "Engine",
      [
        "Basics", "PersistentCollections", "SimulationKernel", "Raft", "MVCC", "KubeAPI", "Etcd",
        "ControllerRuntime", "APIServer", "KubeScheduler", "Controllers", "Kubelet", "KubeProxy",
      ]),
    module(
      "Inspection",
      [
        "APIServer", "KubeRegistry", "Basics", "ControllerRuntime", "Controllers", "Engine", "Etcd",
        "KubeAPI", "KubeProxy", "KubeScheduler", "Kubelet", "MVCC", "PersistentCollections", "Raft",
        "SimulationKernel",
      ]),
    module(
      "Explain",
      [
        "Basics", "ControllerRuntime", "Controllers", "Engine", "Etcd", "Inspection", "KubeAPI",
        "KubeProxy", "KubeScheduler", "Kubelet", "MVCC", "SimulationKernel",
      ]),
    module("Manifests", ["Basics", "FileAccess", "KubeAPI", yams]),
    module("Kubectl", ["Basics", "FileAccess", "KubeAPI", "KubeRegistry", "Manifests"]),
    module("Etcdctl", ["Basics", "FileAccess", "KubeAPI", "MVCC", "Etcd", "Engine"]),
    .systemLibrary(name: "CZlib", providers: [.apt(["zlib1g-dev"])]),
    module(
      "Scenarios",
      [
        "Basics", "FileAccess", "Linearizability", "MVCC", "KubeAPI", "Etcd", "Engine",
        "Inspection", "Explain",
        "Manifests", "Kubectl",
        "Etcdctl", "CZlib", yams,
      ]),
    .target(
      name: "Gateway", dependencies: ["Basics", "MVCC", "Etcd", "Engine"] + gatewayPackages,
      exclude: ["Proto/kv.proto", "Proto/rpc.proto"], swiftSettings: strict),
    .target(name: "LessonFiles", exclude: ["data"]),
    module(
      "Lessons",
      [
        "Basics", "Engine", "Etcd", "Inspection", "KubeAPI", "LessonFiles", "Manifests",
        "Scenarios",
      ]),
    .target(
      name: "Themes", dependencies: ["TerminalCore", "Manifests", yams], path: "themes",
      resources: [.embedInCode("data")], swiftSettings: strict),
    .target(
      name: "CNcurses",
      linkerSettings: [.linkedLibrary("ncursesw"), .linkedLibrary("tinfo")]),
    module("Ncurses", ["TerminalCore", "CNcurses"]),
    module(
      "Session",
      [
        "Basics", "Lessons", "FileAccess", "ControllerRuntime", "Engine", "Etcdctl", "Explain",
        "Inspection",
        "KubeAPI", "Kubectl", "Manifests", "Scenarios", "TerminalCore",
      ]),
    module(
      "Dashboard",
      [
        "Basics", "Lessons", "FileAccess", "Engine", "Explain", "Inspection", "KubeAPI",
        "Manifests",
        "PersistentCollections", "Session", "TerminalCore", "Themes", "Widgets",
      ]),
    module(
      "Benchmarks",
      [
        "Basics", "Lessons", "Scenarios", "KubeAPI", "Engine", "Inspection", "Explain", "Kubectl",
        "SimulationKernel",
        "Raft", "MVCC",
        "TerminalCore", "Dashboard", "Session", "Ncurses",
        .target(name: "Gateway", condition: .when(traits: ["Doors"])), grpcCore, grpcTransport,
      ]),
    .executableTarget(
      name: "orrery",
      dependencies: [
        "Basics", "Lessons", "FileAccess", "KubeAPI", "Engine", "Inspection", "Manifests",
        "Kubectl",
        "Scenarios",
        "TerminalCore",
        "Widgets", "Themes", "Dashboard", "Session", "Ncurses", "Benchmarks",
        arguments,
        .target(name: "Gateway", condition: .when(traits: ["Doors"])),
      ],
      swiftSettings: strict),
    // Tests
    tests("Architecture", []),
    tests("Basics", ["Basics", "PersistentCollections"]),
    tests("FileAccess", ["FileAccess"]),
    tests("Bolt", ["Basics", "Bolt"]),
    tests("SimulationKernel", ["Basics", "SimulationKernel"]),
    tests("Raft", ["Basics", "Raft"], exclude: ["Scripts"]),
    tests("Linearizability", ["Basics", "Linearizability"]),
    tests("MVCC", ["Basics", "PersistentCollections", "MVCC"]),
    tests("Etcd", ["Basics", "Raft", "MVCC", "Etcd"]),
    tests("KubeAPI", ["Basics", "KubeAPI", "KubeRegistry", "Manifests"]),
    tests("ControllerRuntime", ["Basics", "KubeAPI", "ControllerRuntime"]),
    tests("APIServer", ["Basics", "KubeAPI", "MVCC", "Etcd", "APIServer"]),
    tests(
      "KubeScheduler", ["Basics", "KubeAPI", "ControllerRuntime", "KubeScheduler", "Manifests"]),
    tests("Controllers", ["Basics", "KubeAPI", "ControllerRuntime", "Controllers"]),
    tests("Kubelet", ["Basics", "KubeAPI", "ControllerRuntime", "Kubelet", "KubeProxy"]),
    tests("Etcdctl", ["Basics", "Engine", "Inspection", "Etcdctl"]),
    tests("Kubectl", ["Basics", "Scenarios", "KubeAPI", "Engine", "Kubectl"]),
    tests(
      "Engine",
      [
        "Basics", "KubeAPI", "MVCC", "Etcd", "Engine", "Inspection", "Explain", "Manifests",
        "SimulationKernel",
      ]),
    tests(
      "Scenarios",
      [
        "Basics", "Linearizability", "KubeAPI", "Etcd", "Engine", "Inspection", "Manifests",
        "Kubectl", "Etcdctl",
        "MVCC", "Scenarios",
      ],
      exclude: ["Data"]),
    tests("Lessons", ["Engine", "Lessons", "Manifests"]),
    tests("TerminalCore", ["TerminalCore", "Widgets", "Ncurses", "Themes"]),
    tests(
      "Dashboard",
      [
        "Basics", "FileAccess", "Lessons", "KubeAPI", "Kubectl", "Dashboard", "Session", "Engine",
        "Inspection",
        "Explain",
        "Scenarios",
        "TerminalCore",
        "Themes",
      ],
      exclude: ["Golden"]),
    tests(
      "Gateway",
      [
        "Basics", "MVCC", "Etcd", "Engine", "Etcdctl", "Gateway", "Benchmarks", "TerminalCore",
        "Ncurses",
      ]
        + gatewayPackages + testClientPackages),
    tests("EndToEnd", ["Ncurses", "TerminalCore"], exclude: ["Stories"]),
  ]
)

// `swift test --filter` still builds every target. `ORRERY_TESTS=Controllers,Kubelet swift test`
// keeps only those test targets and what they depend on.
if let selection: String = Context.environment["ORRERY_TESTS"] {
  var needed: Set<String> = []
  var pending: [String] = selection.split(separator: ",").map { $0 + "Tests" }
  // These suites start the binary.
  if pending.contains("EndToEndTests") || pending.contains("GatewayTests") {
    pending.append("orrery")
  }
  while let name: String = pending.popLast() {
    guard needed.insert(name).inserted else { continue }
    for dependency in package.targets.first(where: { $0.name == name })?.dependencies ?? [] {
      switch dependency {
      case .byNameItem(let name, _), .targetItem(let name, _): pending.append(name)
      default: break
      }
    }
  }
  package.targets.removeAll { !needed.contains($0.name) }
  package.products.removeAll { !needed.contains($0.name) }
  // SwiftPM fetches a package that no target mentions, so drop all but Yams and ArgumentParser.
  if !needed.contains("Gateway") { package.dependencies.removeSubrange(2...) }
}
