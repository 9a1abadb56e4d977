import ArgumentParser
import Basics
import FileAccess
import Importing
import Manifests
import Platform

/// `orrery import`: writes a scenario that is a copy of a real cluster.
struct ImportCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "import",
    abstract: "Write a scenario that is a copy of a real cluster, without its secrets.",
    discussion: """
      Reads the YAML or JSON of `kubectl get nodes,ns,all,pdb,pv,pvc,sc,pc -A`, or the folder of \
      `kubectl cluster-info dump`. It keeps the nodes, the workloads and where each pod runs, and \
      ends with what it kept, assumed and skipped. See `orrery manual what-if`.
      """)

  @Argument(help: ArgumentHelp("Files or folders; - is standard input.", valueName: "dump"))
  var dumps: [String] = []
  @Option(help: ArgumentHelp("The scenario to write.", valueName: "file")) var to: String
  @Option(
    help: ArgumentHelp(
      "Read this context's cluster with your kubectl. It runs only get, and never for Secrets.",
      valueName: "name"))
  var context: String?
  @Flag(help: "Let the scenario replace any file.") var force: Bool = false

  mutating func validate() throws {
    if context == "" { throw ValidationError("--context: expected the name of a kubectl context") }
    if to == "-" { throw ValidationError("--to -: expected a file") }
    if context != nil, let dump = dumps.first {
      throw ValidationError("--context reads the cluster itself, and takes no dump such as \(dump)")
    }
    if context == nil, dumps.isEmpty, isatty(STDIN_FILENO) == 1 {
      throw ValidationError("import: expected a dump, - for standard input, or --context NAME")
    }
  }

  mutating func run() throws {
    let paths = dumps.isEmpty && context == nil ? ["-"] : dumps
    var outputs = OutputPaths(
      force: force, inputs: paths.flatMap { ManifestReader.paths($0, isRecursive: true) })
    let file = outputs.claim("--to", to, as: .imported)
    let copy: ClusterCopy
    do throws(ManifestProblem) { copy = try read(paths) } catch {
      Failure.badInput(error.description)
    }
    let name = String(Paths.name(of: to).prefix { $0 != "." })
    file?.writeOrExit(Seal.added(to: copy.text(name: name)))
    let isPlain = to.allSatisfy { $0.isLetter || $0.isNumber || "/._-".contains($0) }
    let word = (isPlain ? to : "'" + to.replacing("'", with: "'\\''") + "'").escapingControls
    print(
      copy.report.text + """

        Wrote \(to.escapingControls). It still has your names, labels and images.
          Open it:                   orrery \(word)
          Try every single failure:  orrery what-if \(word)
        """)
  }

  private func read(_ paths: [String]) throws(ManifestProblem) -> ClusterCopy {
    // A progress line would erase kubectl's prompts.
    let progress = context == nil ? ProgressLine("reading the dump") : nil
    defer { progress?.finish() }
    var dump = Dump()
    dump.onProgress = { progress?.update("reading the dump: \($0) objects") }
    for path in paths { try dump.read(path: path) }
    var isComplete = true
    if let context { isComplete = try dump.read(context: context) }
    progress?.update("making the copy")
    var copy = try ClusterCopy(dump, source: paths.first ?? "--context \(context ?? "")")
    if !isComplete {
      copy.report.assume("The cluster has none of the objects that kubectl failed to list")
    }
    return copy
  }
}
