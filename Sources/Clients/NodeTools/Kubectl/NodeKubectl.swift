import Basics
import ContainerModel
import Engine
import KubeAPI
import Kubectl
import SimulationKernel

/// `kubectl` on the workstation, on a node or in a pod, with that place's files, credentials and
/// route.
struct NodeKubectl: NodeProgram {
  private var driver: KubectlDriver?
  private var route: KubectlRoute = KubectlRoute()
  private var printedPieces: Int = 0
  private var isEditing: Bool = false
  /// The file that `kubectl edit` names if it fails, and its text.
  private var edited: (path: String, text: String)?

  /// The exec or attach that is being opened, and then its stream.
  private var opening: (answer: UInt64, terminal: UInt64, hasInput: Bool)?
  private var relay: TerminalRelay?
  private var host: HostID = 0
  private var lastAnswer: APIResponse?

  mutating func step(_ io: inout ProgramIO, in world: inout World) {
    if driver == nil, let verb = io.arguments.first, !KubectlInvocation.verbs.contains(verb),
      verb.first != "-",
      let plugin = ((io.call.variables["PATH"] ?? "") + ":/usr/local/bin").split(separator: ":")
        .flatMap({
          world[filesOf: io.host].files(in: io.resolve(String($0).replacing("~", with: "/root")))
        }
        ).map(\.baseName)
        .first(where: { $0.hasPrefix("kubectl-" + verb.replacing("-", with: "_")) })
    {
      return io.refuse("kubectl's plugins; run \(plugin) itself")
    }
    if driver == nil {
      do { driver = KubectlDriver(try begin(io, in: &world)) } catch {
        let isOfContext = error.message.hasPrefix("context was not found")
        return io.fail((isOfContext ? "Error in configuration: " : "error: ") + error.message)
      }
    }
    guard var driver = driver.take() else { return }
    // A script in a pod must not fail for something that only the simulation lacks.
    if driver.invocation.isUnsimulated, io.call.pod != nil { return io.refuse() }
    edit(&driver.invocation, io, in: &world)
    switch relay?.pump(&io, &world) {
    case .exited(let code)?: end(.success(code), &driver)
    case .dropped(let reason)?: end(.failure(.transport(reason)), &driver)
    case nil: break
    }
    var transport = NodeTransport(world: consume world, route: route)
    driver.pump(&transport)
    stream(&driver, io, &transport)
    lastAnswer = transport.lastAnswer ?? lastAnswer
    world = transport.world
    for piece in driver.invocation.pieces[printedPieces...] {
      io.write(piece.text, isError: piece.isError)
    }
    printedPieces = driver.invocation.pieces.count
    act(for: &driver.invocation, &io, &world)
    self.driver = driver
    let isQuiet =
      driver.lastResponseAt.map { world.now - $0 > .seconds(1) } ?? (route.refusal != nil)
    if relay == nil { io.pause = .milliseconds(isQuiet ? 100 : 10) }
    guard let code = driver.invocation.exitCode, io.output.exitCode == nil else { return }
    if code != 0, let edited {
      world[systemOf: io.host].write(edited.text, to: edited.path, mode: 0o600)
    }
    noteCall(io, in: &world)
    interrupt(in: &world)
    io.exit(code)
  }

  /// RBAC's refusals have records of their own, and any other error is an answer.
  private func noteCall(_ io: ProgramIO, in world: inout World) {
    guard let pod = io.call.pod, let lastAnswer else { return }
    var error: String?
    if let status = lastAnswer.refusal {
      if status.isTransport { error = status.message }
      if status.reason == .unauthorized { error = "401 Unauthorized" }
    }
    let isTyped = io.call.terminal != nil || io.call.client != nil
    world.noteAPICall(from: pod.key, error: error, isTyped: isTyped)
  }

  mutating func interrupt(in world: inout World) {
    if let number = driver?.number, route.refusal == nil { world.disconnect(command: number) }
    relay?.close(&world)
    for forward in driver?.invocation.forwards ?? [] {
      world.stopForwarding(forward.local, on: host)
    }
  }

  private mutating func end(_ result: Result<Int32, APIStatus>, _ driver: inout KubectlDriver) {
    (opening, relay) = (nil, nil)
    driver.invocation.endStream(result)
  }

  private mutating func stream(
    _ driver: inout KubectlDriver, _ io: ProgramIO, _ transport: inout NodeTransport
  ) {
    if var request = driver.invocation.takeTerminalRequest(),
      case .exec(var options)? = request.body
    {
      options.terminal = transport.world.unusedTerminal
      request.body = .exec(options)
      request.options.command = driver.number ?? 0
      opening = transport.send(request).map { ($0, options.terminal, options.hasInput) }
    }
    guard let (answer, terminal, hasInput) = opening, let response = transport.takeAnswer(answer)
    else {
      return
    }
    opening = nil
    if let status = response.refusal { return end(.failure(status), &driver) }
    relay = TerminalRelay(
      terminal, typedAt: hasInput ? io.call.inputTerminal : nil, input: io.call.input,
      &transport.world)
  }

  /// Writes the files of `cp`, and opens the ports of `port-forward`.
  private func act(
    for invocation: inout KubectlInvocation, _ io: inout ProgramIO, _ world: inout World
  ) {
    guard !invocation.savedFiles.isEmpty || !invocation.forwards.isEmpty else { return }
    guard io.call.pod == nil else { return io.refuse() }
    for (name, text) in invocation.savedFiles {
      if world[filesOf: host].isDirectory(io.resolve(name)) {
        return io.fail("error: open \(name): is a directory")
      }
      world[systemOf: host].write(text, to: io.resolve(name))
    }
    invocation.savedFiles = []
    for (local, pod, port) in invocation.forwards {
      world.forward(local, on: host, to: pod, port: port)
    }
  }

  private mutating func begin(_ io: ProgramIO, in world: inout World) throws(FaultProblem)
    -> KubectlInvocation
  {
    var (words, system) = (io.arguments, world[systemOf: io.host])
    host = io.host
    if let pod = io.call.pod { system.files = pod.files }
    let (given, contextName) = (
      try Self.take("--kubeconfig", from: &words), try Self.take("--context", from: &words)
    )
    if ["HTTPS_PROXY", "https_proxy"].contains(where: { io.call.variables[$0]?.isEmpty == false }) {
      throw FaultProblem(message: "[orrery] not simulated: a proxy; unset HTTPS_PROXY")
    }
    let listed = (io.call.variables["KUBECONFIG"] ?? "").split(separator: ":").map(String.init)
    let usual = (io.call.variables["HOME"] ?? "/root") + "/.kube/config"
    let paths = (given.map { [$0] } ?? (listed.isEmpty ? [usual] : listed)).map(io.resolve)
    let found = paths.filter { system.files[$0]?.isEmpty == false }
    guard found.count <= 1 else {
      throw FaultProblem(message: "[orrery] not simulated: merging the kubeconfigs in KUBECONFIG")
    }
    let (path, isConfig) = (found.first ?? paths[0], words.first == "config")
    var file: JSONValue = .fields(["apiVersion": "v1", "kind": "Config"])
    if !found.isEmpty { file = try world.software.parse(system.files[path] ?? "") }
    let name = contextName ?? file.string("current-context")
    var namespace = file.items("contexts").first { $0.string("name") == name }?["context"]?.string(
      "namespace")
    var config: NodeKubeconfig?
    if !isConfig, let given, !system.files.exists(path) {
      throw FaultProblem(message: "stat \(given): no such file or directory")
    } else if !isConfig, given != nil || !name.isEmpty {
      config = try system.kubeconfig(at: path, context: contextName)
    } else if let pod = io.call.pod, let token = pod.files[NodeFiles.accountFolder + "/token"] {
      route = KubectlRoute(from: pod.key, on: host, token: token, in: world)
      namespace = pod.key.namespace
    } else {
      route.refusal = ("dial tcp 127.0.0.1:8080: connect: connection refused", world.now)
    }
    var context = KubectlContext(
      namespace: namespace ?? "", files: ShellFiles(files: system.files, call: io.call))
    (context.kubeconfig, context.isInShell, context.hasTerminal) = (file, true, io.call.isTyped)
    context.kubeconfigPath = given ?? path
    var invocation = KubectlInvocation(
      words, isInteractive: true, context: context.discovering(world.registry))
    let skipsVerification = words.prefix { $0 != "--" }.contains {
      ["--insecure-skip-tls-verify", "--insecure-skip-tls-verify=true"].contains($0)
    }
    if skipsVerification { config?.trust = .anyone }
    if let config {
      route = KubectlRoute(config, server: invocation.givenServer, from: host, in: world)
    } else if invocation.givenServer != nil, !words.contains("config") {
      throw FaultProblem(message: "[orrery] not simulated: --server without a kubeconfig")
    }
    invocation.configuredServer = route.url
    invocation.versions.client = system.installedVersion(of: "kubectl").description
    invocation.keepsControls = true
    let urls = words.flatMap { $0.split { "=,".contains($0) } }.map(String.init)
    if words.contains(where: { $0.contains("://") }) {
      world[filesOf: host].forgetDownloads(of: words + urls)
    }
    if let changed = invocation.context.kubeconfig, changed != file {
      invocation.savedFiles = [(path, world.software.text(of: changed))]
    }
    return invocation
  }

  /// Removes a flag that has to be known before the command is parsed, and returns its value.
  private static func take(_ flag: String, from words: inout [String]) throws(FaultProblem)
    -> String?
  {
    var found: String?
    while let at = words.prefix(while: { $0 != "--" }).firstIndex(where: {
      $0 == flag || $0.hasPrefix(flag + "=")
    }) {
      let value = words.remove(at: at).cut(at: "=")?.1
      guard value != nil || at < words.count else {
        throw FaultProblem(message: "flag needs an argument: " + flag)
      }
      found = value ?? words.remove(at: at)
    }
    return found == "" ? nil : found
  }

  private mutating func edit(
    _ invocation: inout KubectlInvocation, _ io: ProgramIO, in world: inout World
  ) {
    guard let draft = invocation.draft else { return }
    let path = edited?.path ?? "/tmp/kubectl-edit-\(world.now.microseconds / 1000).yaml"
    guard let terminal = io.call.client,
      isEditing || world.edit(draft, named: path.baseName, onTerminal: terminal)
    else {
      return invocation.dropDraft(
        "this terminal has no editor; use `kubectl patch`")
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
}
