import Basics
import KubeAPI
import PersistentCollections

/// A program that is described rather than interpreted.
struct Server: Sendable {
  enum Content: Sendable {
    case unknown
    case text(String)
    /// The input of `nc -l`, which may include HTTP headers.
    case raw(String)
    /// `isComplete` is false if the configuration may serve other paths.
    case files(root: String, isComplete: Bool)
  }

  static let defaultUsage: ResourceUsage = ResourceUsage(cpuMilli: 1, memoryBytes: 16 << 20)

  /// Nil accepts any port.
  var ports: [Int32]?
  var usage: ResourceUsage = ResourceUsage()
  /// The usage follows from the command line, so it may exceed the container's limit.
  var isUsageStated: Bool = false
  var content: Content = .unknown
  var program: ImageProgram?
  var readyAt: Tick = .zero
  var unhealthyAt: Tick?
  var end: Tick?
  var exitCode: Int32 = 0
  var servesOnce: Bool = false

  func nextChange(after now: Tick) -> Tick? {
    ([readyAt, unhealthyAt ?? .zero].filter { $0 > now } + (end.map { [$0] } ?? [])).min()
  }

  func page(at path: String?, _ files: FileSystem, now: Tick) -> Page {
    if case .raw(let text) = content {
      let hasHeaders: Bool = path != nil && text.hasPrefix("HTTP/")
      return Page(
        body: hasHeaders ? String(lines: text.lines.drop { $0.utf8.count > 1 }.dropFirst()) : text)
    }
    guard let path else { return Page(body: "") }
    if let unhealthyAt, unhealthyAt <= now { return Page(status: 500) }
    switch content {
    case .unknown, .raw: return Page()
    case .text(let text): return Page(body: text)
    case .files(let root, let isComplete):
      let target: String = FileSystem.resolve(
        "." + FileSystem.resolve(String(path.prefix { $0 != "?" }), in: "/"), in: root)
      let isFolder: Bool = files[target] == .directory
      let entry: FileEntry = files[isFolder ? FileSystem.resolve("index.html", in: target) : target]
      guard isComplete else { return Page(body: files.isModified(root) ? entry.file?.text : nil) }
      guard entry == .missing else { return Page(body: entry.file?.text) }
      return Page(status: isFolder ? program?.folderStatus ?? 404 : 404)
    }
  }
}

extension ContainerInstance {
  /// Any argument, variable or file that could configure the program makes its ports unknown.
  func server(for program: ImageProgram, _ arguments: [String], _ files: FileSystem, at now: Tick)
    -> Server
  {
    let isStock: Bool =
      arguments.allSatisfy(program.arguments.contains)
      && !program.configuration.contains(where: files.isModified)
      && !program.portVariables.contains { environment[$0] != nil }
    var server: Server = Server(
      ports: isStock ? program.ports : nil, usage: program.usage, program: program)
    if let root: String = program.documentRoot {
      server.content = .files(root: root, isComplete: isStock)
    }
    if let body: String = program.body { server.content = .text(render(body, at: .powerOn)) }
    server.end = program.runFor.map { now + $0 }
    server.unhealthyAt = program.healthyFor.map { now + $0 }
    return server
  }

  /// Fills in `{hostname}` and `date`'s conversions in a profile's text.
  func render(_ template: String, at time: Timestamp) -> String {
    let text: String = time.formatted(template[...]) ?? template
    return text.utf8.contains(UInt8(ascii: "{"))
      ? text.replacing("{hostname}", with: setup.hostname) : text
  }

  /// The process that accepts connections on a port.
  func listener(on port: Int32, at now: Tick) -> (id: Int, server: Server)? {
    for (id, process) in processes {
      if let server: Server = process.server, server.readyAt <= now,
        server.ports?.contains(port) ?? true
      {
        return (id, server)
      }
    }
    return isRunning && hasUnknownProgram ? (0, Server()) : nil
  }

  mutating func replaceServer(of id: Int, with server: Server) {
    processes.modify(id) { $0.frames[$0.frames.count - 1] = .serve(server) }
    version += 1
  }
}

extension PodMachine {
  /// Containers share their pod's ports. One that is known to listen wins over one that might.
  func listener(on port: Int32, at now: Tick) -> (index: Int, id: Int, server: Server)? {
    let found: [(index: Int, id: Int, server: Server)] = containers.indices.compactMap { index in
      containers[index].listener(on: port, at: now).map { (index, $0.id, $0.server) }
    }
    return found.first { $0.server.ports != nil } ?? found.first
  }

  /// - Parameter isCertain: leaves out programs whose ports are unknown.
  public func accepts(port: Int32, isCertain: Bool) -> Bool {
    listener(on: port, at: lastRun).map { !isCertain || $0.server.ports != nil } ?? false
  }

  /// Serves a connection; nil if nothing listens.
  public mutating func serve(_ request: NetworkRequest, from client: String, at time: HostTime)
    -> Page?
  {
    let now: Tick = time.monotonic
    guard let (index, id, server) = listener(on: request.port ?? 0, at: now) else { return nil }
    var files: FileSystem = containers[index].fileSystem(volumes)
    var page: Page = server.page(at: request.path, files, now: now)
    if server.servesOnce {
      var closing: Server = server
      closing.end = now + .milliseconds(1)
      containers[index].replaceServer(of: id, with: closing)
    }
    guard let path: String = request.path, let program: ImageProgram = server.program else {
      return page
    }
    page.latency = program.requestCPU * 3 / 2
    containers[index].meter.add(program.requestCPU, at: now)
    guard let log: String = program.accessLog else { return page }
    let line: String =
      "\(client) - - [\(time.wall.formatted("%d/%b/%Y:%T %z") ?? "")] \"GET \(path) HTTP/1.1\" "
      + "\(page.status) \(page.body?.utf8.count ?? 0) \"-\" \"\(request.agent)\"\n"
    // The image links this file to standard output, unless a volume covers it.
    if files.mount(of: log) == nil {
      containers[index].log.append(line, at: time.wall)
    } else {
      files.append(line, to: log)
      volumes = files.volumes
    }
    return page
  }
}
