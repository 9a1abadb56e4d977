import Foundation
import TestSupport
import Testing

/// Checks the sources against the table of targets and the import rules in `Sources/README.md`.
struct ImportTests {
  static let root = Repository.root

  /// What each target imports, system modules and packages included.
  let imports: [String: Set<String>]
  let layers: [String: Int]

  init() throws {
    let sources = Self.root.appending(path: "Sources")
    var imports = ["Themes": try Self.imports(in: Self.root.appending(path: "themes"))]
    for role in try FileManager.default.contentsOfDirectory(atPath: sources.path)
    where !["Examples", "Manual", "run"].contains(role) && !role.contains(".") {
      let folder = sources.appending(path: role)
      for name in try FileManager.default.contentsOfDirectory(atPath: folder.path) {
        imports[name] = try Self.imports(in: folder.appending(path: name))
      }
    }
    self.imports = imports
    let table = try String(contentsOf: sources.appending(path: "README.md"), encoding: .utf8)
    var layers: [String: Int] = [:]
    for row in table.matches(of: /\| (\d+) \| `(\w+)`/) { layers[String(row.2)] = Int(row.1) }
    self.layers = layers
  }

  static func imports(in folder: URL) throws -> Set<String> {
    var names: Set<String> = []
    let statement = /\s*(?:@?\w+ )*import (?:\w+ )?(\w+)[\w.]*/
    for path in try FileManager.default.subpathsOfDirectory(atPath: folder.path)
    where path.hasSuffix(".swift") {
      let text = try String(contentsOf: folder.appending(path: path), encoding: .utf8)
      for line in text.prefix(4000).split(separator: "\n") where line.contains("import ") {
        if let match = line.wholeMatch(of: statement) {
          names.insert(String(match.1))
        }
      }
    }
    return names
  }

  func everythingImported(by target: String) -> Set<String> {
    (imports[target] ?? []).reduce(into: []) { all, name in
      if all.insert(name).inserted { all.formUnion(everythingImported(by: name)) }
    }
  }

  @Test func importsGoToLowerLayers() throws {
    #expect(Set(layers.keys) == Set(imports.keys))
    for (target, names) in imports {
      let layer = try #require(layers[target])
      #expect(names.filter { layers[$0] ?? -1 >= layer } == [], "\(target)")
    }
  }

  /// The manifest adds each target's indirect dependencies, so a missing one would still build.
  @Test func eachTargetDeclaresWhatItImports() throws {
    let manifest = try String(
      contentsOf: Self.root.appending(path: "Package.swift"), encoding: .utf8)
    let declarations = manifest.matches(
      of: /(module|tests)\(\s*"(\w+\/(\w+))"(?:,\s*\[([^\]]*)\])?/)
    #expect(declarations.count > imports.count)
    for match in declarations {
      let isTest = match.1 == "tests"
      let folder = Self.root.appending(
        path: isTest ? "Tests/\(match.2)Tests" : "Sources/\(match.2)")
      let added = manifest.matches(of: /add\(\[([^\]]*)\][^\n]*to: "(\w+)"\)/).filter {
        $0.2 == match.3
      }
      let lists = ([match.4 ?? ""] + added.map(\.1)).joined()
      let missing = try Self.imports(in: folder).filter {
        layers[$0] != nil && !lists.contains("\"\($0)\"")
      }
      #expect(missing == [], "\(folder.lastPathComponent)")
    }
  }

  @Test(arguments: ["Explain", "Story"])
  func theEngineImportsNothingFromOutsideTheProject(target: String) {
    let engine = everythingImported(by: target)
    #expect(engine.isSuperset(of: ["Engine", "Inspection", "Raft"]))
    #expect(engine.subtracting(imports.keys) == [])
  }

  @Test(arguments: ["Explain", "Troubleshooting", "Scenarios"])
  func explainingAndRunningTellNoStory(target: String) {
    let known = everythingImported(by: target)
    #expect(known.contains("Inspection") && !known.contains("Story"))
  }

  @Test func nothingImportsAllOfFoundation() {
    for (target, names) in imports where names.contains("Foundation") {
      #expect(names.contains("FoundationEssentials"), "\(target) would link ICU; import Platform")
    }
  }

  @Test func clientsOfTheAPIKnowNeitherEtcdNorTheEngine() {
    for client in ["Controllers", "KubeScheduler", "Kubelet", "KubeProxy", "Kubectl"] {
      let known = everythingImported(by: client)
      #expect(known.contains("KubeAPI"))
      #expect(known.intersection(["APIServer", "Etcd", "MVCC", "Engine"]) == [], "\(client)")
    }
  }

  /// A node's shell runs these, and gives them its own files.
  @Test(arguments: [("Kubectl", ["KubectlFiles.swift"]), ("NodeTools", [])])
  func onlyOneFileOfKubectlKnowsTheUsersFiles(target: String, allowed: [String]) throws {
    let folder = Self.root.appending(path: "Sources/Clients/" + target)
    let access =
      /FileAccess|FileScope|FileManager|ProcessInfo|getenv|ManifestReader\.(?:bytes|paths|files|isFolder|read\(path)|Kustomization\.check/
    let found = try FileManager.default.subpathsOfDirectory(atPath: folder.path).filter {
      try $0.hasSuffix(".swift")
        && String(contentsOf: folder.appending(path: $0), encoding: .utf8).contains(access)
    }
    #expect(found == allowed)
  }
}
