// swift-tools-version: 6.2
import PackageDescription

// MARK: Build variants (see "Builds" in Tests/README.md)

let environment: [String: String] = Context.environment

/// The test targets to build, or nil for all.
let selectedTests: [String]? = environment["ORRERY_TESTS"]?.split(separator: ",").map {
  $0 + "Tests"
}

/// The gateways' libraries take as long to compile as all the rest, so scripts can leave them out:
/// "0" builds none, and "class" only the web server of a class.
let gateways: String = {
  let needsGateways = selectedTests?.contains { $0.hasSuffix("GatewayTests") } ?? true
  return environment["ORRERY_GATEWAYS"] ?? (needsGateways ? "1" : "0")
}()
let hasWebServer: Bool = gateways != "0"
let hasClientGateways: Bool = hasWebServer && gateways != "class"

/// Where an idle cluster spends its time. NEXT needs these to look minutes ahead within a second.
let core: Set<String> = [
  "Basics", "PersistentCollections", "SimulationKernel", "Raft", "MVCC", "Etcd", "TerminalCore",
  "Patterns", "APIServer", "ControllerRuntime", "KubeProxy", "Engine", "Branching",
]

/// What the long simulations of `Tests/run --all` run in.
let engine: Set<String> = core.union([
  "KubeAPI", "Controllers", "KubeScheduler", "Kubelet", "ClusterDefinition", "Linearizability",
  "NodeOS",
])

/// A debug build optimises only these, because the optimiser takes six times as long as the rest
/// of the compiler.
let optimised: Set<String> = environment["ORRERY_BUILD"] == "tests" ? engine : core

/// Every flag here suits both build systems. The others are in `.ci/compiler-flags.sh`.
func settings(of name: String) -> [SwiftSetting] {
  let inDebug: BuildSettingCondition = .when(configuration: .debug)
  var settings: [SwiftSetting] = [.define("PlantedBugs", inDebug)]
  // `-O` alone would drop the assertions.
  if optimised.contains(name) {
    settings.append(.unsafeFlags(["-O", "-assert-config", "Debug"], inDebug))
  }
  if name == "ClassGateway", hasClientGateways { settings.append(.define("Gateways")) }
  // Only these, so that adding the gateways recompiles nothing else.
  if name == "orrery" || name == "Benchmarks" {
    if hasClientGateways { settings.append(.define("Gateways")) }
    if hasWebServer { settings.append(.define("WebServer")) }
  }
  // Only in CI, so that a newer compiler's warning does not stop a user's build.
  if environment["ORRERY_STRICT"] != nil { settings.append(.treatAllWarnings(as: .error)) }
  return settings
}

// MARK: Kinds of target

func name(of path: String) -> String { String(path.split(separator: "/")[1]) }

/// A Swift target in `Sources/ROLE/NAME`.
func module(_ path: String, _ dependencies: [Target.Dependency] = [], exclude: [String] = [])
  -> Target
{
  .target(
    name: name(of: path), dependencies: dependencies, path: "Sources/" + path, exclude: exclude,
    swiftSettings: settings(of: name(of: path)))
}

/// A C target that embeds data files.
func data(_ path: String, exclude: [String] = []) -> Target {
  .target(name: name(of: path), path: "Sources/" + path, exclude: exclude)
}

/// A C library of the system. Linux finds it without pkg-config, whose flags SwiftPM warns about.
func library(_ path: String, pkgConfig: String, apt: String, brew: String) -> Target {
  #if os(macOS)
    .systemLibrary(
      name: name(of: path), path: "Sources/" + path, pkgConfig: pkgConfig,
      providers: [.brew([brew])])
  #else
    .systemLibrary(name: name(of: path), path: "Sources/" + path, providers: [.apt([apt])])
  #endif
}

/// The C wrapper of ncurses. On a Mac it uses Homebrew's, because Apple's is too old.
///
/// Homebrew's `unctrl.h` must not take the place of the one in Apple's `Darwin` module. So this
/// target has the only path to it, and uses no modules. SwiftPM would pass the paths that
/// pkg-config finds on to every Swift target above this one.
func ncurses(_ path: String) -> Target {
  #if arch(arm64)
    let usualHomebrew = "/opt/homebrew"
  #else
    let usualHomebrew = "/usr/local"
  #endif
  let keg = (environment["HOMEBREW_PREFIX"] ?? usualHomebrew) + "/opt/ncurses"
  let headers = ["-I\(keg)/include/ncursesw", "-I\(keg)/include", "-fno-modules"]
  let onMac: BuildSettingCondition = .when(platforms: [.macOS])
  return .target(
    name: name(of: path), path: "Sources/" + path,
    cSettings: [.unsafeFlags(headers, onMac), .define("_DARWIN_C_SOURCE", onMac)],
    linkerSettings: [
      .unsafeFlags(["-L\(keg)/lib"], onMac),
      .linkedLibrary("ncursesw"),
      .linkedLibrary("tinfo", .when(platforms: [.linux])),
    ])
}

/// The tests in `Tests/ROLE/NAMETests`.
func tests(_ path: String, _ dependencies: [Target.Dependency], exclude: [String] = []) -> Target {
  let name = name(of: path) + "Tests"
  // SwiftPM needs an index of the tests. The scripts turn indexing off for everything else.
  let index: [SwiftSetting] =
    environment["ORRERY_INDEX_STORE"].map {
      [.unsafeFlags(["-index-store-path", $0, "-index-ignore-system-modules"])]
    } ?? []
  return .testTarget(
    name: name, dependencies: dependencies + ["TestSupport"], path: "Tests/\(path)Tests",
    exclude: exclude, swiftSettings: settings(of: name) + index)
}

/// What several test targets share, in `Tests/Support/NAMESupport`.
func support(_ subject: String, _ dependencies: [Target.Dependency] = []) -> Target {
  let name = subject + "Support"
  return .target(
    name: name, dependencies: dependencies, path: "Tests/Support/" + name,
    swiftSettings: settings(of: name))
}

func products(_ names: String..., of package: String) -> [Target.Dependency] {
  names.map { .product(name: $0, package: package) }
}

/// Makes the linker send these calls of Swift's runtime through `CReferenceCounts`.
let referenceCountWrappers: [String] = [
  "retain", "retain_n", "release", "release_n", "bridgeObjectRetain", "bridgeObjectRetain_n",
  "bridgeObjectRelease", "bridgeObjectRelease_n",
].flatMap { ["-Xlinker", "--wrap=swift_" + $0] }

// MARK: Gateways

let nio: [Target.Dependency] = products("NIOCore", "NIOPosix", of: "swift-nio")
let grpc: [Target.Dependency] =
  products("GRPCCore", of: "grpc-swift-2")
  + products("GRPCNIOTransportHTTP2Posix", of: "grpc-swift-nio-transport")
  + products("GRPCProtobuf", of: "grpc-swift-protobuf")
  + products("SwiftProtobuf", of: "swift-protobuf") + products("NIOHTTP2", of: "swift-nio-http2")
let http: [Target.Dependency] =
  products("HummingbirdCore", of: "hummingbird")
  + products("NIOHTTP1", "NIOWebSocket", of: "swift-nio")
  + products("HTTPTypes", of: "swift-http-types") + products("Logging", of: "swift-log")
  + products("Crypto", of: "swift-crypto")
let tls: [Target.Dependency] =
  products("HummingbirdTLS", of: "hummingbird") + products("NIOSSL", of: "swift-nio-ssl")
  + products("X509", of: "swift-certificates") + products("SwiftASN1", of: "swift-asn1")
let https: [Target.Dependency] = http + tls

let webServerPackages: [Package.Dependency] = [
  .package(url: "https://github.com/apple/swift-crypto", "3.12.3"..<"5.0.0"),
  .package(url: "https://github.com/apple/swift-http-types", from: "1.8.0"),
  .package(url: "https://github.com/apple/swift-log", from: "1.16.2"),
  .package(url: "https://github.com/apple/swift-nio", from: "2.101.2"),
  .package(url: "https://github.com/hummingbird-project/hummingbird", from: "2.28.1", traits: []),
]

let gatewayPackages: [Package.Dependency] = [
  .package(url: "https://github.com/grpc/grpc-swift-2", from: "2.4.3"),
  .package(url: "https://github.com/grpc/grpc-swift-nio-transport", from: "2.9.2"),
  .package(url: "https://github.com/grpc/grpc-swift-protobuf", from: "2.4.1"),
  .package(url: "https://github.com/apple/swift-protobuf", from: "1.39.0", traits: []),
  .package(url: "https://github.com/apple/swift-nio-http2", from: "1.46.0"),
  .package(url: "https://github.com/apple/swift-nio-ssl", from: "2.37.6"),
  .package(url: "https://github.com/apple/swift-asn1", from: "1.7.4"),
  .package(url: "https://github.com/apple/swift-certificates", from: "1.21.1"),
]

let gatewayTargets: [Target] = [
  module(
    "Gateways/EtcdGateway",
    ["Basics", "Branching", "Engine", "Etcd", "GatewayCore", "MVCC", "Platform"] + nio + grpc,
    exclude: ["Proto/kv.proto", "Proto/rpc.proto"]),
  module(
    "Gateways/KubeGateway",
    [
      "APIServer", "Basics", "Branching", "CZlib", "Engine", "FileAccess", "GatewayCore", "KubeAPI",
      "KubeREST", "MVCC", "Manifests", "Platform",
    ] + nio + https),
  tests(
    "Gateways/EtcdGateway",
    [
      "Basics", "Benchmarks", "Engine", "Etcd", "EtcdGateway", "Etcdctl", "GatewayCore", "MVCC",
      "Ncurses", "Session", "SessionInterface", "TerminalCore",
    ] + nio + grpc + products("NIOHPACK", of: "swift-nio-http2")
      + products("NIOSSL", of: "swift-nio-ssl")),
  tests(
    "Gateways/KubeGateway",
    [
      "Basics", "Branching", "CZlib", "Engine", "FileAccess", "GatewayCore", "Inspection",
      "KubeAPI", "KubeGateway", "KubeREST", "Scenarios", "Session", "SessionInterface", "Story",
    ] + nio
      + https,
    exclude: ["Data"]),
]

/// A seat is confined with seccomp, which only Linux has.
let classTargets: [Target] = [
  data("Gateways/CClass", exclude: ["page"]),
  module(
    "Gateways/ClassGateway",
    [
      "Application", "Basics", "CClass", "CZlib", "Dashboard", "FileAccess", "GatewayCore",
      "Inspection", "KubeAPI", "Lessons", "Platform", "Screens", "Session", "SessionInterface",
      "TerminalCore", "Themes", "Widgets",
    ] + nio + http),
]

// MARK: The package

let package: Package = Package(
  name: "orrery",
  platforms: [.macOS(.v15)],
  products: [.executable(name: "orrery", targets: ["orrery"])],
  traits: [
    .trait(name: "PlantedBugs", description: "For tests: bugs that prove the invariants.")
  ],
  dependencies: [.package(url: "https://github.com/apple/swift-argument-parser", from: "1.8.2")],
  targets: [
    module("Support/Basics"),
    module("Support/PersistentCollections", ["Basics"]),
    module("Support/Patterns"),
    module("Support/Platform"),
    module("Support/FileAccess", ["Basics", "Platform"]),
    library("Support/CZlib", pkgConfig: "zlib", apt: "zlib1g-dev", brew: "zlib"),
    library("Support/CLibYAML", pkgConfig: "yaml-0.1", apt: "libyaml-dev", brew: "libyaml"),

    module("Etcd/Raft", ["Basics", "PersistentCollections"]),
    module("Etcd/MVCC", ["Basics", "PersistentCollections"]),
    module("Etcd/Bolt"),
    module("Etcd/Etcd", ["Basics", "Bolt", "MVCC", "PersistentCollections", "Raft"]),

    module("API/KubeAPI", ["Basics", "CKubeData", "Patterns"]),
    data(
      "API/CKubeData", exclude: ["README.md", "data", "extract-schema.py", "extract-time-zones.py"]),
    module("API/KubeRegistry", ["Basics", "KubeAPI", "Patterns"]),
    module("API/KubeREST", ["Basics", "KubeAPI", "KubeRegistry", "Manifests"]),
    module("API/Manifests", ["CLibYAML", "FileAccess", "KubeAPI", "Platform"]),

    module(
      "Components/APIServer",
      ["Basics", "Etcd", "KubeAPI", "KubeRegistry", "MVCC", "PersistentCollections"]),
    module("Components/ControllerRuntime", ["Basics", "KubeAPI", "PersistentCollections"]),
    module(
      "Components/Controllers", ["Basics", "ControllerRuntime", "KubeAPI", "PersistentCollections"]),
    module(
      "Components/KubeScheduler",
      ["Basics", "ControllerRuntime", "KubeAPI", "PersistentCollections"]),
    module(
      "Components/Kubelet",
      ["Basics", "ContainerModel", "ControllerRuntime", "KubeAPI", "PersistentCollections"]),
    module(
      "Components/ContainerModel",
      ["Basics", "CKubeData", "KubeAPI", "Patterns", "PersistentCollections"]),
    module(
      "Components/KubeProxy", ["Basics", "ControllerRuntime", "KubeAPI", "PersistentCollections"]),

    module("Simulation/SimulationKernel", ["Basics", "PersistentCollections"]),
    module(
      "Simulation/ClusterDefinition", ["Basics", "ContainerModel", "KubeAPI", "KubeRegistry"]),
    module(
      "Simulation/NodeOS",
      [
        "Basics", "CKubeData", "ClusterDefinition", "ContainerModel", "Etcd", "KubeAPI", "Kubelet",
        "SimulationKernel",
      ]),
    module(
      "Simulation/Branching",
      [
        "APIServer", "Basics", "ContainerModel", "Engine", "Etcd", "KubeAPI", "MVCC", "NodeOS",
        "Raft", "SimulationKernel",
      ]),
    module(
      "Simulation/Engine",
      [
        "APIServer", "Basics", "ClusterDefinition", "ContainerModel", "ControllerRuntime",
        "Controllers", "Etcd", "KubeAPI", "KubeProxy", "KubeRegistry", "KubeScheduler", "Kubelet",
        "MVCC", "NodeOS", "PersistentCollections", "Raft", "SimulationKernel",
      ]),
    module(
      "Simulation/Inspection",
      [
        "APIServer", "Basics", "Branching", "ContainerModel", "ControllerRuntime", "Controllers",
        "Engine", "Etcd", "KubeAPI", "KubeProxy", "KubeRegistry", "KubeScheduler", "Kubelet",
        "MVCC", "NodeOS", "Patterns", "PersistentCollections", "Raft", "SimulationKernel",
      ]),
    module(
      "Simulation/Story",
      [
        "APIServer", "Basics", "Branching", "ContainerModel", "ControllerRuntime", "Engine", "Etcd",
        "Inspection", "KubeAPI", "KubeProxy", "KubeScheduler", "Kubelet", "MVCC", "Raft",
        "SimulationKernel",
      ]),
    module(
      "Simulation/Explain",
      [
        "APIServer", "Basics", "Branching", "ContainerModel", "ControllerRuntime", "Controllers",
        "Engine", "Etcd", "Inspection", "KubeAPI", "KubeProxy", "KubeScheduler", "Kubelet", "MVCC",
        "Raft", "SimulationKernel",
      ]),

    module(
      "Clients/Kubectl",
      ["Basics", "FileAccess", "KubeAPI", "KubeREST", "KubeRegistry", "Manifests", "Platform"]),
    module("Clients/Etcdctl", ["Basics", "Engine", "Etcd", "FileAccess", "KubeAPI", "MVCC"]),

    module(
      "Clients/NodeTools",
      [
        "Basics", "ContainerModel", "Engine", "Etcd", "Etcdctl", "KubeAPI", "KubeProxy", "Kubectl",
        "Kubelet", "Manifests", "SimulationKernel",
      ]),

    module(
      "Running/Scenarios",
      [
        "APIServer", "Basics", "Branching", "CZlib", "ContainerModel", "Engine", "Etcd", "Etcdctl",
        "FileAccess", "Inspection", "KubeAPI", "Kubectl", "Linearizability", "MVCC", "Manifests",
        "NodeTools",
      ]),
    module(
      "Running/StoryPlayback",
      [
        "Basics", "Branching", "ControllerRuntime", "Engine", "Explain", "Inspection", "KubeAPI",
        "Kubectl", "Scenarios", "Story",
      ]),
    module(
      "Teaching/Lessons",
      [
        "Basics", "Branching", "ContainerModel", "Engine", "Etcd", "Etcdctl", "FileAccess",
        "Inspection", "KubeAPI", "LessonFiles", "MVCC", "Manifests", "Platform", "Scenarios",
        "Story", "TerminalCore",
      ]),
    module(
      "Analysis/Troubleshooting",
      [
        "APIServer", "Basics", "Branching", "ContainerModel", "ControllerRuntime", "Engine",
        "Etcdctl", "Explain", "Inspection", "KubeAPI", "Kubectl", "MVCC", "Platform", "Scenarios",
      ]),
    module(
      "Analysis/WhatIf",
      [
        "Basics", "ContainerModel", "ControllerRuntime", "Engine", "Explain", "Inspection",
        "KubeAPI", "KubeProxy", "Kubectl", "MVCC", "Manifests", "Platform", "Scenarios",
        "SimulationKernel", "Troubleshooting",
      ]),
    data("Teaching/LessonFiles", exclude: ["data", "drills", "page"]),
    module(
      "Running/SessionInterface",
      [
        "Basics", "Branching", "ContainerModel", "Engine", "Etcdctl", "Inspection", "KubeAPI",
        "Kubectl", "Lessons", "Story", "StoryPlayback", "TerminalCore",
      ]),
    module(
      "Running/Session",
      [
        "Basics", "Branching", "ContainerModel", "ControllerRuntime", "Engine", "Etcd", "Etcdctl",
        "Explain", "FileAccess", "Inspection", "KubeAPI", "KubeRegistry", "Kubectl", "Lessons",
        "MVCC", "Manifests", "Platform", "Scenarios", "SessionInterface", "Story", "StoryPlayback",
        "TerminalCore",
      ]),

    module("Terminal/TerminalCore"),
    module("Terminal/Widgets", ["TerminalCore"]),
    module("Terminal/Ncurses", ["CNcurses", "Platform", "TerminalCore"]),
    ncurses("Terminal/CNcurses"),
    .target(
      name: "Themes", dependencies: ["Manifests", "TerminalCore"], path: "themes",
      resources: [.embedInCode("data")], swiftSettings: settings(of: "Themes")),
    module(
      "Terminal/Screens",
      [
        "Basics", "Branching", "Engine", "Explain", "Inspection", "KubeAPI", "Lessons",
        "PersistentCollections", "Story", "TerminalCore", "Widgets",
      ]),
    module(
      "Terminal/Dashboard",
      [
        "Basics", "Branching", "Engine", "Explain", "FileAccess", "Inspection", "KubeAPI",
        "Lessons", "Manifests", "Screens", "SessionInterface", "Story", "StoryPlayback",
        "TerminalCore", "Themes", "Troubleshooting", "WhatIf", "Widgets",
      ]),
    module(
      "Terminal/Application",
      [
        "Basics", "Branching", "Dashboard", "Engine", "Explain", "FileAccess", "Inspection",
        "KubeAPI", "Lessons", "Manifests", "Screens", "Session", "SessionInterface", "Story",
        "StoryPlayback", "TerminalCore", "Themes", "Troubleshooting", "WhatIf",
      ]),

    module(
      "Tools/Benchmarks",
      [
        "Application", "Basics", "Branching", "Dashboard", "Engine", "Explain", "FileAccess",
        "Inspection", "KubeAPI", "Kubectl", "Lessons", "MVCC", "Manifests", "Ncurses", "Platform",
        "Raft", "Scenarios", "Screens", "Session", "SessionInterface", "SimulationKernel",
        "TerminalCore", "Troubleshooting", "WhatIf",
      ]),
    module(
      "Tools/Fuzzing",
      [
        "Basics", "Branching", "ControllerRuntime", "Engine", "Etcd", "Etcdctl", "Explain",
        "Inspection", "KubeAPI", "Kubectl", "Linearizability", "Manifests", "Scenarios",
        "Troubleshooting",
      ]),
    module(
      "Analysis/Importing",
      [
        "Basics", "CLibYAML", "Engine", "FileAccess", "KubeAPI", "Kubelet", "Manifests", "Platform",
        "Scenarios",
      ]),
    module(
      "Tools/ScreenSweep",
      [
        "Application", "Basics", "Branching", "Dashboard", "Engine", "Explain", "Fuzzing",
        "Inspection", "KubeAPI", "Kubectl", "Lessons", "Manifests", "Scenarios", "Screens",
        "Session", "SimulationKernel", "Story", "StoryPlayback", "TerminalCore", "Troubleshooting",
      ]),
    module("Tools/Linearizability", ["Basics"]),

    .executableTarget(
      name: "orrery",
      dependencies: [
        "Application", "Basics", "Benchmarks", "Branching", "CReferenceCounts", "Dashboard",
        "Engine",
        "FileAccess", "Fuzzing",
        "Importing", "Inspection", "KubeAPI", "Lessons", "Manifests", "ManualFiles", "Ncurses",
        "Platform", "Scenarios", "ScreenSweep", "Session", "SessionInterface", "TerminalCore",
        "Themes",
        "Troubleshooting", "WhatIf",
      ] + products("ArgumentParser", of: "swift-argument-parser"),
      path: "Sources/App/orrery", swiftSettings: settings(of: "orrery")),
    data("App/ManualFiles"),
    .target(
      name: "CReferenceCounts", path: "Sources/App/CReferenceCounts",
      cSettings: [.unsafeFlags(["-O2"])],
      linkerSettings: [.unsafeFlags(referenceCountWrappers, .when(platforms: [.linux]))]),

    support("Test"),
    support("World", ["Basics", "Engine", "Explain", "KubeAPI", "Manifests", "TestSupport"]),
    support(
      "Session",
      ["Basics", "Engine", "FileAccess", "Manifests", "Session", "SessionInterface", "TestSupport"]),
    tests("Support/Basics", ["Basics", "PersistentCollections"]),
    tests("Support/FileAccess", ["FileAccess"]),
    tests("Etcd/Raft", ["Basics", "Raft"], exclude: ["Scripts"]),
    tests("Etcd/MVCC", ["Basics", "MVCC"]),
    tests("Etcd/Bolt", ["Basics", "Bolt"]),
    tests("Etcd/Etcd", ["Basics", "Etcd", "MVCC", "Raft"]),
    tests("API/KubeAPI", ["Basics", "KubeAPI", "KubeRegistry", "Manifests"]),
    tests("Components/APIServer", ["APIServer", "Basics", "Etcd", "KubeAPI", "KubeREST", "MVCC"]),
    tests("Components/ControllerRuntime", ["Basics", "ControllerRuntime", "KubeAPI"]),
    tests("Components/Controllers", ["Basics", "ControllerRuntime", "Controllers", "KubeAPI"]),
    tests("Components/KubeScheduler", ["Basics", "ControllerRuntime", "KubeAPI", "KubeScheduler"]),
    tests(
      "Components/Kubelet",
      ["Basics", "ContainerModel", "ControllerRuntime", "KubeAPI", "KubeProxy", "Kubelet"],
      exclude: ["Data"]),
    tests("Simulation/SimulationKernel", ["Basics", "SimulationKernel"]),
    tests(
      "Simulation/Engine",
      [
        "Basics", "Branching", "Engine", "Etcd", "Explain", "Inspection", "KubeAPI", "KubeRegistry",
        "MVCC", "SimulationKernel", "WorldSupport",
      ]),
    tests(
      "Simulation/Story",
      [
        "Basics", "ControllerRuntime", "Engine", "Explain", "Inspection", "KubeAPI",
        "KubeScheduler", "Story",
      ], exclude: ["Golden"]),
    tests(
      "Simulation/Explain",
      ["Basics", "Branching", "Engine", "Etcd", "Explain", "Inspection", "KubeAPI", "WorldSupport"]),
    tests(
      "Running/StoryPlayback",
      ["Basics", "Branching", "Engine", "Story", "StoryPlayback", "WorldSupport"]),
    tests(
      "Running/Session",
      [
        "Basics", "Branching", "Engine", "FileAccess", "Inspection", "KubeAPI", "Lessons",
        "Scenarios", "Session", "SessionInterface", "SessionSupport", "Story", "TerminalCore",
      ]),
    tests(
      "Terminal/Screens",
      [
        "Basics", "Branching", "Engine", "Inspection", "KubeAPI", "Lessons", "Scenarios", "Screens",
        "TerminalCore", "WorldSupport",
      ], exclude: ["Data"]),
    tests("Clients/Kubectl", ["Basics", "Engine", "KubeAPI", "Kubectl", "Scenarios"]),
    tests("Clients/Etcdctl", ["Basics", "Engine", "Etcdctl", "Inspection"]),
    tests(
      "Running/Scenarios",
      [
        "Basics", "Branching", "ClusterDefinition", "ContainerModel", "ControllerRuntime",
        "Controllers", "Engine", "Etcd", "Etcdctl", "Explain", "Inspection", "KubeAPI", "KubeProxy",
        "Kubectl", "MVCC", "Manifests", "NodeOS", "Scenarios", "SimulationKernel",
        "Troubleshooting", "WorldSupport",
      ], exclude: ["Data"]),
    tests(
      "Analysis/Troubleshooting",
      [
        "Basics", "Branching", "Engine", "Etcd", "Etcdctl", "Explain", "Inspection", "KubeAPI",
        "Kubectl", "Lessons", "Manifests", "Scenarios", "Troubleshooting",
      ]),
    tests(
      "Tools/ScreenSweep",
      [
        "Basics", "Branching", "Engine", "Explain", "Inspection", "KubeAPI", "Scenarios",
        "ScreenSweep", "Story",
      ]),
    tests(
      "Analysis/WhatIf",
      ["Basics", "Engine", "KubeAPI", "Kubectl", "Manifests", "Platform", "Scenarios", "WhatIf"]),
    tests(
      "Teaching/Lessons",
      ["Basics", "Branching", "Engine", "KubeAPI", "Kubectl", "Lessons", "Manifests", "Scenarios"]),
    tests("Terminal/TerminalCore", ["Ncurses", "TerminalCore", "Themes", "Widgets"]),
    tests(
      "Terminal/Dashboard",
      [
        "Application", "Basics", "Branching", "ControllerRuntime", "Dashboard", "Engine", "Explain",
        "FileAccess", "Inspection", "KubeAPI", "Lessons", "Manifests", "Scenarios", "Screens",
        "Session", "SessionInterface", "SessionSupport", "Story", "StoryPlayback", "TerminalCore",
        "Themes", "Troubleshooting", "Widgets",
      ], exclude: ["Golden"]),
    tests(
      "Terminal/KeyStory",
      [
        "Application", "Basics", "Branching", "Dashboard", "Engine", "Explain", "FileAccess",
        "Inspection", "KubeAPI", "KubeProxy", "Kubectl", "Lessons", "Manifests", "Scenarios",
        "Screens", "Session", "Story", "StoryPlayback", "TerminalCore",
      ], exclude: ["Scripts"]),
    tests(
      "Tools/Fuzzing", ["Basics", "Engine", "Etcd", "Fuzzing", "Linearizability", "Scenarios"]),
    tests(
      "Analysis/Importing", ["Basics", "Engine", "Importing", "KubeAPI", "Manifests", "Scenarios"],
      exclude: ["Data"]),
    tests("Tools/Linearizability", ["Basics", "Linearizability"]),
    tests("App/Architecture", []),
    tests("App/EndToEnd", ["Ncurses", "TerminalCore"], exclude: ["StoredChecks", "Stories"]),
  ]
)

@MainActor func add(_ dependencies: [Target.Dependency], to name: String) {
  package.targets.first { $0.name == name }?.dependencies += dependencies
}

if hasWebServer {
  package.dependencies += webServerPackages
  package.targets.append(module("Gateways/GatewayCore", ["FileAccess", "Platform"] + nio))
  #if os(Linux)
    package.targets += classTargets
    add(["ClassGateway"], to: "orrery")
  #endif
}

if hasClientGateways {
  package.dependencies += gatewayPackages
  package.targets += gatewayTargets
  #if os(Linux)
    package.targets.append(
      tests(
        "Gateways/ClassGateway",
        [
          "Basics", "Benchmarks", "Branching", "Dashboard", "Engine", "Lessons", "Ncurses",
          "Scenarios", "Session", "SessionInterface", "TerminalCore",
        ] + nio))
    add(tls, to: "ClassGateway")
  #endif
  add(["EtcdGateway", "GatewayCore"] + grpc, to: "Benchmarks")
  add(["EtcdGateway", "GatewayCore", "KubeGateway"], to: "orrery")
}

/// The targets with these names, and all that they depend on.
@MainActor func closure(of names: [String]) -> Set<String> {
  var (pending, found) = (names, Set<String>())
  while let name = pending.popLast() {
    guard found.insert(name).inserted else { continue }
    pending += dependencyNames(of: package.targets.first { $0.name == name })
  }
  return found
}

func dependencyNames(of target: Target?) -> [String] {
  (target?.dependencies ?? []).compactMap {
    if case .byNameItem(let name, _) = $0 { name } else { nil }
  }
}

// SwiftPM recompiles a target only if a direct dependency changes. But a struct's layout also
// depends on the indirect ones, so an incremental build would make a binary that crashes.
for target in package.targets {
  let direct = dependencyNames(of: target)
  target.dependencies += closure(of: direct).subtracting(direct).sorted().map { .byName(name: $0) }
}

// `swift test --filter` still builds every target. `ORRERY_TESTS=Controllers,Kubelet swift test`
// keeps only those test targets and what they depend on.
if var pending = selectedTests {
  // These suites start the binary.
  let startsBinary = pending.contains { $0 == "EndToEndTests" || $0.hasSuffix("GatewayTests") }
  if startsBinary, environment["ORRERY_BINARY"] == nil { pending.append("orrery") }
  let needed = closure(of: pending)
  package.targets.removeAll { !needed.contains($0.name) }
  package.products.removeAll { !needed.contains($0.name) }
}
