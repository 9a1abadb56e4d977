import Basics
import ContainerModel
import Engine
import KubeAPI
import Kubectl

/// `kubectl` on a node: the built-in one, with the node's files and kubeconfig.
struct NodeKubectl: NodeProgram {
  private var driver: KubectlDriver?
  private var route: KubectlRoute = KubectlRoute()
  private var printedPieces: Int = 0
  private var isEditing: Bool = false
  /// The file that `kubectl edit` names if it fails, and its text.
  private var edited: (path: String, text: String)?

  mutating func step(_ io: inout ProgramIO, in world: inout World) {
    if driver == nil {
      do { driver = KubectlDriver(try begin(io, in: &world)) } catch {
        return io.fail("error: " + error.message)
      }
    }
    guard var driver = driver.take() else { return }
    edit(&driver.invocation, io, in: &world)
    withUnsafeMutablePointer(to: &world) {
      var transport = NodeTransport(world: $0, route: route)
      driver.pump(&transport)
    }
    for piece in driver.invocation.pieces[printedPieces...] {
      io.write(piece.isError ? Self.reworded(piece.text) : piece.text, isError: piece.isError)
    }
    printedPieces = driver.invocation.pieces.count
    self.driver = driver
    let isQuiet =
      driver.lastResponseAt.map { world.now - $0 > .seconds(1) } ?? (route.refusal != nil)
    io.pause = .milliseconds(isQuiet ? 100 : 10)
    guard let code = driver.invocation.exitCode else { return }
    if code != 0, let edited {
      let time = world.wallClock(of: io.host)
      world[filesOf: io.host].write(edited.text, to: edited.path, at: time, mode: 0o600)
    }
    interrupt(in: &world)
    io.exit(code)
  }

  mutating func interrupt(in world: inout World) {
    if let watch = driver?.invocation.watchNumber { world.cancelWatch(watch) }
  }

  private mutating func begin(_ io: ProgramIO, in world: inout World) throws(FaultProblem)
    -> KubectlInvocation
  {
    var words = io.arguments
    let path = try Self.takeKubeconfig(from: &words, io, world[filesOf: io.host])
    var file: JSONValue = .fields(["apiVersion": "v1", "kind": "Config"])
    if let path {
      route = KubectlRoute(try world.kubeconfig(at: path, on: io.host), from: io.host, in: world)
      file = try world.software.parse(world[filesOf: io.host][path] ?? "")
    } else {
      route.refusal = ("dial tcp localhost:8080: connect: connection refused", world.now)
    }
    let namespace = file.items("contexts").first?["context"]?.string("namespace") ?? ""
    var context = KubectlContext(
      namespace: namespace, files: ShellFiles(files: world[filesOf: io.host], call: io.call))
    context.kubeconfig = file.omittingKeys
    var invocation = KubectlInvocation(
      words, isInteractive: true, context: context.discovering(world.registry))
    invocation.versions.client = world.installedVersion(of: "kubectl", on: io.host).description
    guard invocation.context.namespace != namespace else { return invocation }
    var contexts = file.items("contexts")
    guard let path, var fields = file.objectValue, var first = contexts.first?.objectValue else {
      throw FaultProblem(message: "no current context is set")
    }
    first[path: "context.namespace"] = .string(invocation.context.namespace)
    contexts[0] = .object(first)
    fields["contexts"] = .array(contexts)
    let (text, time) = (world.software.text(of: .object(fields)), world.wallClock(of: io.host))
    world[filesOf: io.host].write(text, to: path, at: time)
    return invocation
  }

  /// The file to load; nil if there is none. Only one that `--kubeconfig` names has to exist.
  private static func takeKubeconfig(
    from words: inout [String], _ io: ProgramIO, _ files: NodeFiles
  )
    throws(FaultProblem) -> String?
  {
    var given = ""
    while let at = words.prefix(while: { $0 != "--" }).firstIndex(where: {
      $0 == "--kubeconfig" || $0.hasPrefix("--kubeconfig=")
    }) {
      let value = words.remove(at: at).cut(at: "=")?.1
      guard value != nil || at < words.count else {
        throw FaultProblem(message: "flag needs an argument: --kubeconfig")
      }
      given = value ?? words.remove(at: at)
    }
    guard given.isEmpty else { return io.resolve(given) }
    let listed = (io.call.variables["KUBECONFIG"] ?? "").split(separator: ":").map(String.init)
    let usual = (io.call.variables["HOME"] ?? "/root") + "/.kube/config"
    return (listed.isEmpty ? [usual] : listed).map(io.resolve).first { files[$0]?.isEmpty == false }
  }

  private mutating func edit(
    _ invocation: inout KubectlInvocation, _ io: ProgramIO, in world: inout World
  ) {
    guard let draft = invocation.draft else { return }
    let path = edited?.path ?? "/tmp/kubectl-edit-\(world.now.microseconds / 1000).yaml"
    guard let terminal = io.call.terminal,
      isEditing || world.edit(draft, named: path.baseName, onTerminal: terminal)
    else {
      return invocation.dropDraft(
        "this terminal has no editor; use the dashboard's node shell, or `kubectl patch`")
    }
    let answer = world.takeEdited(onTerminal: terminal)
    isEditing = answer == nil
    guard let answer else { return }
    guard let text = answer else {
      return invocation.dropDraft("there was a problem with the editor")
    }
    edited = (path, text)
    invocation.takeEdited(text, in: path)
  }

  /// kubectl has words of its own for a refused connection.
  private static func reworded(_ text: String) -> String {
    let (head, tail) = ("Unable to connect to the server: dial tcp ", "connection refused\n")
    guard text.hasPrefix(head), text.hasSuffix(tail) else { return text }
    let address = text.dropFirst(head.count).prefix { $0 != " " }.dropLast()
    return
      "The connection to the server \(address) was refused - did you specify the right host or port?\n"
  }
}

extension JSONValue {
  /// A kubeconfig as `config view` shows it.
  fileprivate var omittingKeys: JSONValue {
    if let items = arrayValue { return .array(items.map(\.omittingKeys)) }
    guard var object = objectValue else { return self }
    for field in object.fields {
      object[field.key] =
        field.key.hasSuffix("-data") ? .string("DATA+OMITTED") : field.value.omittingKeys
    }
    return .object(object)
  }
}
