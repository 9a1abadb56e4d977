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

/// These suites spend their time in the product's code, so optimising theirs only slows the build.
let unoptimised: Set<String> = [
  "Dashboard", "EndToEnd", "Engine", "Etcdctl", "Lessons", "Scenarios",
]

/// The tests of the target `name`.
func tests(
  _ name: String, _ dependencies: [Target.Dependency], exclude: [String] = []
) -> Target {
  .testTarget(
    name: name + "Tests", dependencies: dependencies, exclude: exclude,
    swiftSettings: strict + (unoptimised.contains(name) ? [.unsafeFlags(["-Onone"])] : []))
}

/// A C library of the system. Linux finds it without pkg-config, whose flags SwiftPM warns about.
func library(_ name: String, pkgConfig: String, apt: String, brew: String) -> Target {
  #if os(macOS)
    .systemLibrary(name: name, pkgConfig: pkgConfig, providers: [.brew([brew])])
  #else
    .systemLibrary(name: name, providers: [.apt([apt])])
  #endif
}

let arguments: Target.Dependency = .product(
  name: "ArgumentParser", package: "swift-argument-parser")

/// The gateway's packages take minutes to compile, so they are behind the trait `Doors`.
func gated(_ product: String, _ package: String) -> Target.Dependency {
  .product(name: product, package: package, condition: .when(traits: ["Doors"]))
}

func gateway(_ name: String) -> Target.Dependency {
  .target(name: name, condition: .when(traits: ["Doors"]))
}

let grpcCore: Target.Dependency = gated("GRPCCore", "grpc-swift-2")
let grpcTransport: Target.Dependency = gated(
  "GRPCNIOTransportHTTP2Posix", "grpc-swift-nio-transport")
let gatewayPackages: [Target.Dependency] = [
  grpcCore, grpcTransport,
  gated("GRPCProtobuf", "grpc-swift-protobuf"),
  gated("SwiftProtobuf", "swift-protobuf"),
  gated("NIOCore", "swift-nio"),
  gated("NIOPosix", "swift-nio"),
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
  gated("NIOHPACK", "swift-nio-http2"),
  gated("NIOSSL", "swift-nio-ssl"),
]

let package = Package(
  name: "orrery",
  platforms: [.macOS(.v15)],
  products: [.executable(name: "orrery", targets: ["orrery"])],
  traits: [
    .trait(name: "Doors", description: "Gateways for real clients: the Kubernetes and etcd APIs."),
    .trait(name: "PlantedBugs", description: "For tests: bugs that prove the invariants."),
  ],
  dependencies: [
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
    library("CLibYAML", pkgConfig: "yaml-0.1", apt: "libyaml-dev", brew: "libyaml"),
    library("CZlib", pkgConfig: "zlib", apt: "zlib1g-dev", brew: "zlib"),
    library("SystemNcurses", pkgConfig: "ncursesw", apt: "libncurses-dev", brew: "ncurses"),
    .target(name: "ManualFiles"),
    module("Platform"),
    module("Basics"),
    module("PersistentCollections", ["Basics"]),
    module("TerminalCore"),
    module("FileAccess", ["Platform"]),
    module("Linearizability", ["Basics"]),
    module("Bolt"),
    module("SimulationKernel", ["Basics", "PersistentCollections"]),
    module("Raft", ["Basics", "PersistentCollections"]),
    module("MVCC", ["Basics", "PersistentCollections"]),
    .target(
      name: "CKubeData",
      exclude: ["README.md", "data", "extract-schema.py", "extract-time-zones.py"]),
    module("KubeAPI", ["Basics", "CKubeData"]),
    module("Widgets", ["TerminalCore"]),
    module("Etcd", ["Basics", "Bolt", "MVCC", "PersistentCollections", "Raft"]),
    module("ControllerRuntime", ["Basics", "KubeAPI", "PersistentCollections"]),
    module("KubeRegistry", ["Basics", "KubeAPI"]),
    module(
      "APIServer", ["Basics", "Etcd", "KubeAPI", "KubeRegistry", "MVCC", "PersistentCollections"]),
    module(
      "KubeScheduler", ["Basics", "ControllerRuntime", "KubeAPI", "PersistentCollections"]),
    module("Controllers", ["Basics", "ControllerRuntime", "KubeAPI", "PersistentCollections"]),
    module("ContainerModel", ["Basics", "CKubeData", "KubeAPI", "PersistentCollections"]),
    module(
      "Kubelet",
      ["Basics", "ContainerModel", "ControllerRuntime", "KubeAPI", "PersistentCollections"]),
    module("KubeProxy", ["Basics", "ControllerRuntime", "KubeAPI", "PersistentCollections"]),
    module(
      "Engine",
      [
        "APIServer", "Basics", "CKubeData", "ContainerModel", "ControllerRuntime", "Controllers",
        "Etcd", "KubeAPI", "KubeProxy", "KubeScheduler", "Kubelet", "MVCC", "PersistentCollections",
        "Raft", "SimulationKernel",
      ]),
    module(
      "Inspection",
      [
        "APIServer", "Basics", "ControllerRuntime", "Controllers", "Engine", "Etcd", "KubeAPI",
        "KubeProxy", "KubeRegistry", "KubeScheduler", "Kubelet", "MVCC", "PersistentCollections",
        "Raft", "SimulationKernel",
      ]),
    module(
      "Explain",
      [
        "APIServer", "Basics", "ControllerRuntime", "Controllers", "Engine", "Etcd", "Inspection",
        "KubeAPI", "KubeProxy", "KubeScheduler", "Kubelet", "MVCC", "SimulationKernel",
      ]),
    module("Manifests", ["CLibYAML", "FileAccess", "KubeAPI", "Platform"]),
    module("KubeREST", ["Basics", "KubeAPI", "KubeRegistry", "Manifests"]),
    module(
      "Kubectl",
      ["Basics", "FileAccess", "KubeAPI", "KubeREST", "KubeRegistry", "Manifests", "Platform"]),
    module("Etcdctl", ["Basics", "Engine", "Etcd", "FileAccess", "KubeAPI", "MVCC"]),
    module(
      "Scenarios",
      [
        "APIServer", "Basics", "CZlib", "Engine", "Etcd", "Etcdctl", "Explain", "FileAccess",
        "Inspection", "KubeAPI", "Kubectl", "Linearizability", "MVCC", "Manifests",
      ]),
    .target(
      name: "Gateway",
      dependencies: ["Basics", "Engine", "Etcd", "MVCC", "Platform"] + gatewayPackages,
      exclude: ["Proto/kv.proto", "Proto/rpc.proto"], swiftSettings: strict),
    module(
      "APIGateway",
      [
        "APIServer", "Basics", "Engine", "FileAccess", "Gateway", "KubeAPI", "KubeREST", "MVCC",
        "Platform",
      ] + httpsPackages),
    .target(name: "LessonFiles", exclude: ["data"]),
    module(
      "Lessons",
      [
        "Basics", "Engine", "Etcd", "Inspection", "KubeAPI", "LessonFiles", "Manifests", "Platform",
        "Scenarios",
      ]),
    .target(
      name: "Themes", dependencies: ["Manifests", "TerminalCore"], path: "themes",
      resources: [.embedInCode("data")], swiftSettings: strict),
    .target(
      name: "CNcurses", dependencies: ["SystemNcurses"],
      linkerSettings: [
        .linkedLibrary("ncursesw"), .linkedLibrary("tinfo", .when(platforms: [.linux])),
      ]),
    module("Ncurses", ["CNcurses", "TerminalCore"]),
    module(
      "Session",
      [
        "Basics", "ControllerRuntime", "Engine", "Etcdctl", "Explain", "FileAccess", "Inspection",
        "KubeAPI", "Kubectl", "Lessons", "Manifests", "Platform", "Scenarios", "TerminalCore",
      ]),
    module(
      "Dashboard",
      [
        "Basics", "Engine", "Explain", "FileAccess", "Inspection", "KubeAPI", "Lessons",
        "Manifests", "PersistentCollections", "Session", "TerminalCore", "Themes", "Widgets",
      ]),
    module(
      "Benchmarks",
      [
        "Basics", "Dashboard", "Engine", "Explain", "Inspection", "KubeAPI", "Kubectl", "Lessons",
        "MVCC", "Ncurses", "Platform", "Raft", "Scenarios", "Session", "SimulationKernel",
        "TerminalCore", gateway("Gateway"), grpcCore, grpcTransport,
      ]),
    .executableTarget(
      name: "orrery",
      dependencies: [
        "Basics", "Benchmarks", "Dashboard", "Engine", "FileAccess", "Inspection", "KubeAPI",
        "Lessons", "Manifests", "ManualFiles", "Ncurses", "Platform", "Scenarios", "Session",
        "TerminalCore", "Themes", arguments, gateway("Gateway"), gateway("APIGateway"),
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
    tests("MVCC", ["Basics", "MVCC"]),
    tests("Etcd", ["Basics", "Etcd", "MVCC", "Raft"]),
    tests("KubeAPI", ["Basics", "KubeAPI", "KubeRegistry", "Manifests"]),
    tests("ControllerRuntime", ["Basics", "ControllerRuntime", "KubeAPI"]),
    tests("APIServer", ["APIServer", "Basics", "Etcd", "KubeAPI", "KubeREST", "MVCC"]),
    tests(
      "KubeScheduler", ["Basics", "ControllerRuntime", "KubeAPI", "KubeScheduler"]),
    tests("Controllers", ["Basics", "ControllerRuntime", "Controllers", "KubeAPI"]),
    tests(
      "Kubelet",
      ["Basics", "ContainerModel", "ControllerRuntime", "KubeAPI", "KubeProxy", "Kubelet"],
      exclude: ["Data"]),
    tests("Etcdctl", ["Basics", "Engine", "Etcdctl", "Inspection"]),
    tests("Kubectl", ["Basics", "Engine", "KubeAPI", "Kubectl", "Scenarios"]),
    tests(
      "Engine",
      [
        "Basics", "Engine", "Etcd", "Explain", "Inspection", "KubeAPI", "KubeRegistry", "MVCC",
        "Manifests", "SimulationKernel",
      ]),
    tests(
      "Scenarios",
      [
        "Basics", "ControllerRuntime", "Controllers", "Engine", "Etcd", "Explain", "Inspection",
        "KubeAPI", "Kubectl", "Linearizability", "MVCC", "Manifests", "Scenarios",
        "SimulationKernel",
      ],
      exclude: ["Data"]),
    tests("Lessons", ["Engine", "Lessons", "Manifests"]),
    tests("TerminalCore", ["Ncurses", "TerminalCore", "Themes", "Widgets"]),
    tests(
      "Dashboard",
      [
        "Basics", "Dashboard", "Engine", "Explain", "FileAccess", "Inspection", "KubeAPI",
        "Kubectl", "Lessons", "Manifests", "Scenarios", "Session", "TerminalCore", "Themes",
      ],
      exclude: ["Golden"]),
    tests(
      "Gateway",
      [
        "Basics", "Benchmarks", "Engine", "Etcd", "Etcdctl", "Gateway", "MVCC", "Ncurses",
        "TerminalCore",
      ]
        + gatewayPackages + testClientPackages),
    tests(
      "APIGateway",
      ["APIGateway", "Basics", "Engine", "FileAccess", "Gateway", "KubeAPI", "Scenarios"]
        + httpsPackages,
      exclude: ["Data"]),
    tests("EndToEnd", ["Ncurses", "TerminalCore"], exclude: ["Stories"]),
  ]
)

// `swift test --filter` still builds every target. `ORRERY_TESTS=Controllers,Kubelet swift test`
// keeps only those test targets and what they depend on.
if let selection: String = Context.environment["ORRERY_TESTS"] {
  var needed: Set<String> = []
  var pending: [String] = selection.split(separator: ",").map { $0 + "Tests" }
  // These suites start the binary.
  if pending.contains(where: ["EndToEndTests", "GatewayTests", "APIGatewayTests"].contains) {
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
  // SwiftPM fetches a package that no target mentions, so drop all but ArgumentParser.
  if !needed.contains("Gateway") { package.dependencies.removeSubrange(1...) }
}
