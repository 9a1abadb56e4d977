import Basics
import KubeAPI
import KubeREST
import Manifests

/// One run of `kubectl`.
///
/// It does no cluster I/O itself. The caller sends the requests from `takeRequests` and passes the
/// responses back, so the simulation keeps running during the command.
public struct KubectlInvocation: Sendable {
  /// Leaves the control characters in a container's output, for a caller that escapes them itself.
  public var keepsControls: Bool = false
  /// The versions to report. The caller knows which API server answers.
  public var versions: (client: String, server: String) = (
    ServerVersion.gitVersion, ServerVersion.gitVersion
  )

  /// A request to send, and the token that identifies its response.
  public struct Outgoing: Sendable {
    public let token: Int
    public internal(set) var request: APIRequest
    /// How long to wait before it is sent.
    public let delay: Span
  }

  /// A piece of standard output or standard error.
  public struct Piece: Sendable, Hashable {
    public internal(set) var text: String
    public let isError: Bool
  }

  /// The command line, without `kubectl`.
  public let arguments: [String]
  public private(set) var output = ""
  public private(set) var errorOutput = ""
  /// Standard output and standard error, interleaved as in a terminal.
  public private(set) var pieces: [Piece] = []
  /// All that was printed, as a terminal shows it.
  public var transcript: String { pieces.map(\.text).joined() }
  /// Nil while the command is running.
  public private(set) var exitCode: Int32?
  public var isFinished: Bool { exitCode != nil }

  /// The context for the next command.
  public private(set) var context = KubectlContext()

  /// Text to open in the user's editor. The command waits until the caller calls `takeEdited` or
  /// `dropDraft`.
  public private(set) var draft: String?

  /// It was refused although the real kubectl would have run it.
  public private(set) var isUnsimulated: Bool = false
  /// The files to write and the ports to listen on, for a caller that is a shell.
  public var savedFiles: [(name: String, text: String)] = []
  public private(set) var forwards: [(local: Int32, pod: ObjectKey, port: Int32)] = []
  /// The exec or attach that the caller is to connect a stream to.
  private var terminalRequest: APIRequest?
  private var isStreaming: Bool = false

  private var verb: (any KubectlVerb)?
  /// Whether the command is read-only.
  public var isReading: Bool { verb?.isReading ?? true }
  /// What it waits for; nil if it does not wait for the cluster.
  package var awaited: KubectlWait? { verb?.awaited }
  private var outgoing: [Outgoing] = []
  private var open = LookupTable<Int, KubectlRequest>()
  /// Requests that are queued behind the request in flight, `turn`.
  private var queue: [KubectlRequest] = []
  private var turn: Int?
  /// The token of the command's open watch.
  private var watch: Int?
  /// A watch that was the first request. The time is not known until it delivers.
  private var unloggedWatch: APIRequest?
  /// The caller's ID for the open watch.
  public var watchNumber: UInt64?
  /// Whether the verb waits for the events of an `ObjectWatch`.
  private var isWatchingObject: Bool = false
  /// What the driver has yet to do about that watch.
  var watchOrder: KubectlIO.WatchOrder?
  private var options: CommonOptions = CommonOptions()
  /// The server in the kubeconfig.
  package var configuredServer: String = ControlPlaneEndpoint.url
  /// `--server`.
  package var givenServer: String? { options.server }
  var server: String { givenServer ?? configuredServer }
  var requestTimeout: Span? { options.requestTimeout }
  /// Whether it makes one plain HTTP request, as `get --raw` does.
  var isRaw: Bool { verb is RawVerb }
  private var nextToken = 0
  /// Each warning is printed once.
  private var warned: LookupSet<String> = LookupSet()
  private var hasBegun = false
  private var hasFailed = false
  /// Errors for individual objects, which are printed at the end.
  private var failures: [KubectlIO.Failure] = []
  private var failureCode: Int32 = 1

  /// Splits the command line as a shell would. The leading `kubectl` is optional.
  ///
  /// - Parameters:
  ///   - isInteractive: whether the caller can stream watch events and open an editor.
  ///   - context: the context left by the previous command.
  public init(line: String, isInteractive: Bool = false, context: KubectlContext = KubectlContext())
  {
    let problem = Self.shellProblem(in: line)
    self.init(
      problem == nil ? ShellWords.split(line) : [], isInteractive: isInteractive, context: context)
    if let problem { refuse(KubectlProblem(message: "error: " + problem)) }
  }

  public init(
    _ arguments: [String], isInteractive: Bool = false, context: KubectlContext = KubectlContext()
  ) {
    let isNamed = arguments.first.map(Self.names.contains) ?? false
    let words = isNamed ? Array(arguments.dropFirst()) : arguments
    self.arguments = words
    self.context = context
    let problem: KubectlProblem?
    do throws(KubectlProblem) {
      verb = try Self.parse(
        words, isInteractive: isInteractive, context: context, options: &options)
      if let config = verb as? ConfigVerb { self.context = config.context }
      problem = nil
    } catch {
      problem = error
    }
    if options.isRecorded {
      let text = "Flag --record has been deprecated, --record will be removed in the future\n"
      take(Piece(text: text, isError: true))
    }
    if let problem { refuse(problem) }
  }

  /// The program's name and its common alias.
  public static let names = ["kubectl", "k"]

  /// The error if the line needs a shell: it has an unquoted, unescaped pipe, redirection or
  /// command separator. Nil otherwise.
  public static func shellProblem(in line: String) -> String? {
    let sign = line.indices.first {
      "|&;<>".contains(line[$0]) && ShellWords.split(line[..<$0] + " |").last == "|"
    }
    guard let sign else { return nil }
    return "there is no shell here for `\(line[sign])`; -l and --field-selector choose objects, "
      + "-o name lists them, and `/` filters the lists of the dashboard"
  }

  private mutating func refuse(_ problem: KubectlProblem) {
    verb = nil
    take(Piece(text: problem.message + "\n", isError: true))
    (exitCode, isUnsimulated) = (problem.exitCode, problem.isUnsimulated)
  }

  /// `kubectl apply` of manifests that were read already.
  public static func apply(
    _ manifests: [ManifestDocument], context: KubectlContext = KubectlContext()
  ) -> KubectlInvocation {
    var invocation = KubectlInvocation(arguments: ["apply", "-f", "(inline)"])
    invocation.context = context
    invocation.verb = ApplyVerb(manifests, in: context.defaultNamespace)
    return invocation
  }

  private init(arguments: [String]) { self.arguments = arguments }

  /// The requests to send now. The first call starts the command.
  ///
  /// - Parameter seed: the world's seed, for the random names that kubectl generates.
  public mutating func takeRequests(seed: UInt64) -> [Outgoing] {
    if !hasBegun, !isFinished {
      hasBegun = true
      advance(.begin(seed))
      unloggedWatch = outgoing.first { $0.token == watch }?.request
    }
    defer { outgoing = [] }
    return outgoing
  }

  /// Handles the response to a request. `now` is the user's wall clock.
  public mutating func receive(_ token: Int, _ response: APIResponse, now: Timestamp) {
    guard let request = open.removeValue(forKey: token) else { return }
    if turn == token { turn = nil }
    var response = response
    if case .warned(let warnings, let answer) = response {
      for warning in warnings where warned.insert(warning) {
        take(Piece(text: "Warning: \(warning)\n", isError: true))
      }
      response = answer
    }
    log(request.request, response, now: now)
    let unsent: Int = outgoing.count
    advance(.answer(request, response, now))
    for next in outgoing[unsent...] where next.request.verb == .watch {
      log(next.request, nil, now: now)
    }
  }

  /// Handles what the verb's `ObjectWatch` has brought.
  mutating func receive(_ output: WatchReflector.Output, now: Timestamp) {
    switch output {
    case .event(let event): advance(.observed(event, now))
    case .response(let request, let response): log(request, response, now: now)
    case .warning(let error):
      take(Piece(text: RequestLog.failedWatch(error, now: now) + "\n", isError: true))
    case .closed(let status):
      watchOrder = .stop
      let closed = "error: watch closed before UntilWithoutRetry timeout"
      refuse(KubectlProblem(message: status.map(KubectlIO.text) ?? closed))
    }
  }

  private mutating func log(_ request: APIRequest, _ response: APIResponse?, now: Timestamp) {
    guard options.verbosity >= RequestLog.verbosity else { return }
    if options.verbosity >= RequestLog.verbosityOfHeaders, warned.insert(RequestLog.notice) {
      take(Piece(text: RequestLog.notice, isError: true))
    }
    let lines = RequestLog.lines(
      request, response, server: server, level: options.verbosity, now: now)
    take(Piece(text: lines, isError: true))
  }

  /// Receives the edited draft and the name of its file.
  public mutating func takeEdited(_ text: String, in file: String) {
    guard draft != nil else { return }
    draft = nil
    advance(.edited(text, file))
  }

  /// The draft could not be edited.
  public mutating func dropDraft(_ problem: String) {
    guard draft != nil else { return }
    draft = nil
    refuse(KubectlProblem(message: "error: " + problem))
  }

  /// Whether the command ends by asking the caller for a terminal.
  public var opensTerminal: Bool { (verb as? ExecVerb)?.opensTerminal == true }

  /// The exec that the caller is to connect a stream to. It is returned once. A shell then calls
  /// `endStream`; for any other caller, the command is over.
  public mutating func takeTerminalRequest() -> APIRequest? {
    guard var request = terminalRequest.take() else { return nil }
    request.credentials = options.credentials
    request.options.server = givenServer ?? ""
    if !isStreaming { verb = nil }
    return request
  }

  public mutating func endStream(_ result: Result<Int32, APIStatus>) {
    isStreaming = false
    advance(.streamEnded(result))
  }

  /// Whether the command is following a watch or a log.
  public var isFollowing: Bool {
    !isFinished && (watch != nil || (verb as? LogsVerb)?.isFollowing == true)
  }

  /// Handles watch events. The command exits when the watch ends, silently unless the watch was
  /// rejected.
  public mutating func follow(_ batch: WatchEvents, now: Timestamp) {
    guard var verb, let watch else { return }
    if let request = unloggedWatch.take() { log(request, nil, now: now) }
    var io = KubectlIO()
    (io.now, io.printer) = (now, options.printer)
    verb.follow(batch.events, &io)
    self.verb = verb
    if batch.isOver {
      open.removeValue(forKey: watch)
      self.watch = nil
      if let status = batch.status, !status.isTransport { io.fail(status) }
    }
    take(io)
    if batch.isOver { finish() }
  }

  private mutating func take(_ io: KubectlIO) {
    for var piece in io.pieces {
      if io.hasContainerOutput, !keepsControls { piece.text = piece.text.printable }
      take(piece)
    }
    options.printer = io.printer
    failures += io.failures
    hasFailed = hasFailed || io.hasFailed
    failureCode = max(failureCode, io.failureCode)
  }

  private mutating func finish() {
    var io = KubectlIO()
    io.printer = options.printer
    io.reportGathered()
    take(io)
    for piece in KubectlIO.pieces(of: failures) { take(piece) }
    exitCode = hasFailed ? failureCode : 0
  }

  private mutating func take(_ piece: Piece) {
    var piece: Piece = piece
    if piece.isError { piece.text = piece.text.escapingControls }
    pieces.append(piece)
    if piece.isError { errorOutput += piece.text } else { output += piece.text }
  }

  private mutating func emit(_ request: KubectlRequest) {
    open[nextToken] = request
    if request.request.verb == .watch { watch = nextToken }
    outgoing.append(
      Outgoing(
        token: nextToken, request: request.request.clearingVersionOnCreate, delay: request.delay))
    outgoing[outgoing.count - 1].request.credentials = options.credentials
    if let manager = options.fieldManager, request.request.isMutating {
      outgoing[outgoing.count - 1].request.options.fieldManager = manager
    }
    nextToken += 1
  }

  private enum Progress {
    case begin(UInt64)
    case answer(KubectlRequest, APIResponse, Timestamp)
    case observed(ObjectWatch.Event, Timestamp)
    case edited(String, String)
    case streamEnded(Result<Int32, APIStatus>)
  }

  private mutating func advance(_ progress: Progress) {
    guard var verb else { return }
    var io = KubectlIO()
    (io.versions, io.printer) = (versions, options.printer)
    switch progress {
    case .begin(let seed):
      io.seed = seed
      verb.begin(&io)
    case .answer(let request, let response, let now):
      io.now = now
      verb.receive(request, response, &io)
    case .observed(let event, let now):
      io.now = now
      if case .timedOut = event { io.stopWatching() }
      verb.observe(event, &io)
    case .edited(let text, let file): verb.edited(text, in: file, &io)
    case .streamEnded(let result): verb.streamEnded(result, &io)
    }
    self.verb = verb
    take(io)
    for request in io.requests {
      if request.isSequential { queue.append(request) } else { emit(request) }
    }
    if turn == nil, !queue.isEmpty {
      turn = nextToken
      emit(queue.removeFirst())
    }
    if let order = io.watchOrder { pass(order) }
    draft = io.draft
    savedFiles += io.savedFiles
    forwards += io.forwards
    if let request = io.stream {
      (terminalRequest, isStreaming) = (request, context.isInShell)
      log(request, nil, now: io.now)
    }
    if open.isEmpty, draft == nil, !isStreaming, !isWatchingObject, exitCode == nil { finish() }
  }

  private mutating func pass(_ order: KubectlIO.WatchOrder) {
    switch order {
    case .start(var watch):
      watch.list.credentials = options.credentials
      watchOrder = .start(watch)
      isWatchingObject = true
    case .stop:
      watchOrder = .stop
      isWatchingObject = false
    }
  }
}

/// A verb's request, with a tag to recognize its response.
struct KubectlRequest: Sendable {
  var request: APIRequest
  var tag: Int = 0
  var delay = Span.zero

  /// Whether the request is sent sequentially, as kubectl handles one object at a time. Delayed
  /// requests and evictions run concurrently.
  var isSequential: Bool { delay == .zero && request.subresource != .eviction }
}

/// The output and requests of one step of a verb.
struct KubectlIO {
  fileprivate(set) var pieces: [KubectlInvocation.Piece] = []
  var requests: [KubectlRequest] = []
  var printer: ObjectPrinter = ObjectPrinter()
  var hasFailed = false
  var hasContainerOutput: Bool = false
  /// The exit code on failure.
  var failureCode: Int32 = 1
  /// The world's seed. Set only during `begin`.
  fileprivate(set) var seed: UInt64 = 0
  /// The user's wall clock. Set only during `receive`, `observe` and `follow`.
  fileprivate(set) var now: Timestamp = .powerOn
  fileprivate(set) var versions: (client: String, server: String) = ("", "")

  /// Text to open in the user's editor. `KubectlVerb.edited` receives the result.
  fileprivate(set) var draft: String?

  fileprivate var stream: APIRequest?
  fileprivate var savedFiles: [(name: String, text: String)] = []
  fileprivate var forwards: [(local: Int32, pod: ObjectKey, port: Int32)] = []

  enum WatchOrder {
    case start(ObjectWatch)
    case stop
  }

  fileprivate var watchOrder: WatchOrder?

  /// Replaces the verb's watch. `KubectlVerb.observe` receives its events.
  mutating func watch(_ watch: ObjectWatch) { watchOrder = .start(watch) }

  mutating func stopWatching() { watchOrder = .stop }

  mutating func edit(_ text: String) { draft = text }

  /// Opens an exec or attach. `KubectlVerb.streamEnded` receives the result.
  mutating func connect(_ request: APIRequest) { stream = request }

  mutating func save(_ text: String, as name: String) { savedFiles.append((name, text)) }

  mutating func listen(on local: Int32, for pod: ObjectKey, port: Int32) {
    forwards.append((local, pod, port))
  }

  mutating func print(_ line: String) { write(line + "\n") }

  /// Writes to standard output without adding a newline.
  mutating func write(_ text: String) { add(text, isError: false) }

  /// Writes a line to standard error without failing the command.
  mutating func warn(_ line: String) { add(line + "\n", isError: true) }

  mutating func fail(_ line: String) {
    warn(line)
    hasFailed = true
  }

  private mutating func add(_ text: String, isError: Bool) {
    if let last = pieces.indices.last, pieces[last].isError == isError {
      pieces[last].text += text
    } else {
      pieces.append(KubectlInvocation.Piece(text: text, isError: isError))
    }
  }

  /// Prints an API error as kubectl does, and fails the command.
  mutating func fail(_ status: APIStatus) { fail(Self.text(status)) }

  /// An error for one of several objects.
  enum Failure {
    /// A client-side error, usually without the `error: ` prefix.
    case words(String)
    case status(APIStatus)
    /// A hint from Orrery about the other errors. It does not count as an error.
    case remark(String)
  }

  /// The errors to print after all other output.
  fileprivate(set) var failures: [Failure] = []

  /// Records errors to print at the end, so that the command can continue with other objects.
  mutating func failAll(_ failures: [Failure]) {
    self.failures += failures
    hasFailed = hasFailed || !failures.isEmpty
  }

  /// Records one error to print at the end.
  mutating func fail(atEnd failure: Failure) { failAll([failure]) }

  /// A single error gets the `error: ` prefix; several are printed one per line (`cmdutil.CheckErr`
  /// of an aggregate).
  fileprivate static func pieces(of failures: [Failure]) -> [KubectlInvocation.Piece] {
    let count = failures.count { if case .remark = $0 { false } else { true } }
    var io = KubectlIO()
    for failure in failures {
      switch failure {
      case .words(let text):
        io.warn(count == 1 && !text.hasPrefix("error: ") ? "error: " + text : text)
      case .status(let status): io.warn(count == 1 ? text(status) : standardText(status))
      case .remark(let text): io.warn(text)
      }
    }
    return io.pieces
  }

  mutating func send(_ request: APIRequest, tag: Int = 0, after delay: Span = .zero) {
    requests.append(KubectlRequest(request: request, tag: tag, delay: delay))
  }

  /// `Error from server (NotFound): pods "x" not found`, as `cmdutil.CheckErr` prints it.
  static func text(_ status: APIStatus) -> String {
    if status.wrapping == .sentence { return "error: " + status.message }
    return status.reason == .invalid ? invalidText(status) : standardText(status)
  }

  /// The text of an error that is one of several (`cmdutil.StandardErrorMessage`).
  private static func standardText(_ status: APIStatus) -> String {
    if status.isTransport { return ConnectionError.text(status) }
    if status.code == 401 {
      return "error: You must be logged in to the server (\(status.message))"
    }
    if status.reason == .unknown { return "Error from server: " + status.message }
    return "Error from server (\(status.reason.rawValue)): " + status.message
  }

  private static func invalidText(_ status: APIStatus) -> String {
    let isNamed = !status.kind.isEmpty || !status.name.isEmpty
    let what =
      isNamed ? "The \(status.kind) \"\(status.name)\" is invalid" : "The request is invalid"
    // If there are causes, omit the message, which repeats them.
    guard status.causes.isEmpty else { return what + ": " + invalidDetail(status) }
    return isNamed || status.message.isEmpty ? what : what + ": " + status.message
  }

  private static func invalidDetail(_ status: APIStatus) -> String {
    if status.causes.count == 1 { return status.causes[0].field + ": " + status.causes[0].message }
    return status.causes.map { "\n* " + $0.field + ": " + $0.message }.joined()
  }
}
