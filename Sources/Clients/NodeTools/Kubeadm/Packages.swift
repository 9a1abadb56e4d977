import Basics
import ContainerModel
import Engine
import KubeAPI

// apt, dpkg and `kubelet --version`, for the three Kubernetes packages.
extension Procedure.Run {
  private static let lists: String = "/var/lib/apt/lists"

  mutating func managePackages(_ world: inout World) throws {
    guard [.master, .worker].contains(world.hosts[host].role) else {
      throw Procedure.Stop.unsimulated()
    }
    let program = io.call.words[0]
    let flags =
      switch program {
      case "kubelet": "version"
      case "dpkg": "list|l"
      case "apt", "apt-get":
        "yes|y|assume-yes quiet|q allow-change-held-packages allow-downgrades only-upgrade"
      default: ""
      }
    guard let options = Arguments(io.call.words, flags) else { throw Procedure.Stop.unsimulated() }
    let names = Array(options.operands.dropFirst())
    switch (program, options.operands.first) {
    case ("kubelet", nil) where options.isSet("version"):
      print("Kubernetes \(world[systemOf: host].installedVersion(of: "kubelet"))")
    case ("dpkg", _) where options.isSet("list"): try listPackages(options.operands, world)
    case ("apt", "update"), ("apt-get", "update"): try updateLists(&world)
    case ("apt", "install"), ("apt-get", "install"): try install(names, options, world)
    case ("apt", "upgrade") where names.isEmpty, ("apt-get", "upgrade") where names.isEmpty:
      let packages = world[systemOf: host].packages().filter {
        $0.version < available(world).first ?? $0.version
      }
      let held = packages.filter(\.isHeld).map(\.name)
      try install(packages.filter { !$0.isHeld }.map(\.name), keepingBack: held, options, world)
    case ("apt-cache", "madison"):
      for name in names {
        guard NodePackage.names.contains(name) else { throw Self.unknown(name) }
        for version in available(world) {
          let source = NodePackage.repository(of: version.series)
          print("   \(name) | \(version.packageVersion) | \(source)  Packages")
        }
      }
    case ("apt-mark", "showhold"):
      for package in world[systemOf: host].packages() where package.isHeld { print(package.name) }
    case ("apt-mark", "hold"), ("apt-mark", "unhold"):
      guard !names.isEmpty else { throw Self.aptError("No packages found") }
      for name in names {
        try mark(package(name, world), isHeld: options.operands[0] == "hold", &world)
      }
    default: throw Procedure.Stop.unsimulated()
    }
  }

  private static func aptError(_ text: String) -> Procedure.Stop {
    .failure("E: " + text, code: 100)
  }

  private func package(_ name: String, _ world: World) throws -> NodePackage {
    guard let package = world[systemOf: host].packages().first(where: { $0.name == name }) else {
      throw NodePackage.names.contains(name)
        ? Self.aptError("Unable to locate package " + name) : Self.unknown(name)
    }
    return package
  }

  private static func unknown(_ name: String) -> Procedure.Stop {
    .unsimulated("the package \(name); there are containerd, kubeadm, kubectl and kubelet")
  }

  /// The guides ask for these, and every machine has them.
  private static let basePackages: [String] = [
    "apt-transport-https", "ca-certificates", "curl", "gnupg", "gpg",
  ]

  /// Installs a package that the machine does not have. containerd starts at once.
  private mutating func addPackage(_ name: String, _ version: KubernetesVersion?) {
    sleep(.seconds(1))
    then { run, world in
      if let version { run.store(NodePackage(name: name, version: version, isHeld: false), &world) }
      world[systemOf: run.host].unpack(name)
      world.reloadUnits(on: run.host)
      let cause = world.record(action: .installs(name), on: run.host)
      world.noticeFiles(on: run.host, cause: cause)
      if version == nil, let runtime = world.process(.containerRuntime, on: run.host) {
        world.startService(runtime.id, cause: cause)
      }
      run.print("Setting up \(name) (\(version?.packageVersion ?? "2.2.1-1")) ...")
    }
  }

  private func store(_ package: NodePackage, _ world: inout World) {
    let all = (world[systemOf: host].packages().filter { $0.name != package.name } + [package])
      .sorted { $0.name < $1.name }
    world.write(all.map(\.text).joined(), toFile: NodePackage.statusPath, on: host)
  }

  private mutating func mark(_ package: NodePackage, isHeld: Bool, _ world: inout World) {
    let name = package.name
    if package.isHeld == isHeld {
      return print("\(name) was already \(isHeld ? "set" : "not") on hold.")
    }
    print(isHeld ? "\(name) set on hold." : "Canceled hold on \(name).")
    var package = package
    package.isHeld = isHeld
    store(package, &world)
  }

  private mutating func listPackages(_ patterns: [String], _ world: World) throws {
    let packages = world[systemOf: host].packages().filter { package in
      patterns.isEmpty || patterns.contains { Self.matches(package.name, $0) }
    }
    guard !packages.isEmpty else {
      throw Procedure.Stop.failure("dpkg-query: no packages found matching \(patterns[0])")
    }
    let rows = packages.map {
      [$0.isHeld ? "hi" : "ii", $0.name, $0.version.packageVersion, "amd64"]
    }
    io.print(columns: [["||/", "Name", "Version", "Architecture"]] + rows)
  }

  /// A pattern may end in `*`.
  private static func matches(_ text: String, _ pattern: String) -> Bool {
    pattern.last == "*" ? text.hasPrefix(pattern.dropLast()) : text == pattern
  }

  // MARK: Repositories

  /// The repositories in apt's sources, with the newest release of each that exists.
  private func sources(_ world: World) -> [(url: String, release: KubernetesVersion?)] {
    let files = world[filesOf: host]
    return files.files(in: "/etc/apt/sources.list.d").filter { $0.hasSuffix(".list") }
      .flatMap { files[$0]?.lines ?? [] }.filter { $0.hasPrefix("deb ") }.map { line in
        let url = line.split(separator: " ").first { $0.hasPrefix("http") } ?? ""
        let bare = String(url.dropLast(url.last == "/" ? 1 : 0))
        return (
          bare, KubernetesVersion.releases.first { NodePackage.repository(of: $0.series) == bare }
        )
      }
  }

  private static func list(of release: KubernetesVersion) -> String {
    "\(lists)/pkgs.k8s.io_core:_stable:_v\(release.series)_deb_Packages"
  }

  /// The versions in the lists that `apt-get update` has fetched, newest first.
  private func available(_ world: World) -> [KubernetesVersion] {
    let releases = sources(world).compactMap(\.release).filter {
      world[filesOf: host].exists(Self.list(of: $0))
    }
    return Set(releases).sorted(by: >).flatMap { release in
      (0...release.patch).reversed().map { KubernetesVersion(minor: release.minor, patch: $0) }
    }
  }

  private mutating func updateLists(_ world: inout World) throws {
    world[filesOf: host].remove(Self.lists)
    for (index, (url, release)) in sources(world).enumerated() {
      guard let release else {
        print("Err:\(index + 1) \(url)  InRelease\n  403  Forbidden")
        throw Self.aptError("The repository '\(url)  InRelease' is not signed.")
      }
      guard !world[filesOf: host].files(in: "/etc/apt/keyrings").isEmpty else {
        print(
          "Err:\(index + 1) \(url)  InRelease\n  The following signatures couldn't be verified because the public key is not available"
        )
        throw Self.aptError("The repository '\(url)  InRelease' is not signed.")
      }
      print("Get:\(index + 1) \(url)  Packages")
      world.write("Version: \(release.packageVersion)\n", toFile: Self.list(of: release), on: host)
    }
    print("Reading package lists... Done")
  }

  private mutating func install(
    _ requests: [String], keepingBack held: [String] = [], _ options: Arguments,
    _ world: World
  ) throws {
    print("Reading package lists... Done")
    var changes: [(old: NodePackage, new: KubernetesVersion)] = []
    var added: [(name: String, version: KubernetesVersion?)] = []
    for request in requests {
      let (name, pattern) = request.cut(at: "=") ?? (request, "*")
      let isRuntime = name == "containerd" || name == "containerd.io"
      if isRuntime, !world[filesOf: host].exists(NodePath.unit("containerd")) {
        added.append(("containerd", nil))
        continue
      } else if isRuntime || Self.basePackages.contains(name) {
        print("\(name) is already the newest version.")
        continue
      } else if NodePackage.names.contains(name), (try? package(name, world)) == nil,
        !available(world).isEmpty
      {
        guard let new = available(world).first(where: { Self.matches($0.packageVersion, pattern) })
        else {
          throw Self.aptError("Version '\(pattern)' for '\(name)' was not found")
        }
        added.append((name, new))
        continue
      }
      let old = try package(name, world)
      let versions = (available(world) + [old.version]).filter {
        Self.matches($0.packageVersion, pattern)
      }
      guard let new = versions.max() else {
        throw Self.aptError("Version '\(pattern)' for '\(name)' was not found")
      }
      if new == old.version {
        print("\(name) is already the newest version (\(new.packageVersion)).")
      } else {
        changes.append((old, new))
      }
    }
    let (heldChanges, downgrades) = (
      changes.filter(\.old.isHeld), changes.filter { $0.new < $0.old.version }
    )
    let upgrades = changes.filter { $0.new > $0.old.version }
    for (title, names) in [
      ("NEW packages will be installed", added.map(\.name)), ("packages have been kept back", held),
      ("held packages will be changed", heldChanges.map(\.old.name)),
      ("packages will be upgraded", upgrades.map(\.old.name)),
      ("packages will be DOWNGRADED", downgrades.map(\.old.name)),
    ] where !names.isEmpty {
      print("The following \(title):\n  " + names.joined(separator: " "))
    }
    print(
      "\(upgrades.count) upgraded, \(added.count) newly installed, "
        + (downgrades.isEmpty ? "" : "\(downgrades.count) downgraded, ") + "0 to remove.")
    if options.isSet("yes") {
      if !downgrades.isEmpty, !options.isSet("allow-downgrades") {
        throw Self.aptError("Packages were downgraded and -y was used without --allow-downgrades.")
      }
      if !heldChanges.isEmpty, !options.isSet("allow-change-held-packages") {
        throw Self.aptError(
          "Held packages were changed and -y was used without --allow-change-held-packages.")
      }
    } else if !heldChanges.isEmpty || !downgrades.isEmpty {
      ask("Do you want to continue? [Y/n] ") { run, answer in
        guard answer.first != "y", !answer.isEmpty || run.io.call.terminal == nil else { return }
        throw Procedure.Stop.failure("Abort.")
      }
    }
    for (name, version) in added { addPackage(name, version) }
    for (old, new) in changes {
      thenPrint(
        "Unpacking \(old.name) (\(new.packageVersion)) over (\(old.version.packageVersion)) ...")
      sleep(.seconds(1))
      then { run, world in
        var package = old
        (package.version, package.isHeld) = (new, false)
        run.store(package, &world)
        world.record(action: .installs("\(old.name) \(new)"), on: run.host)
        run.print("Setting up \(old.name) (\(new.packageVersion)) ...")
      }
    }
  }
}
