import Basics
import KubeAPI

/// A network command that is waiting for its response.
struct Client: Sendable {
  var arguments: Arguments
  var request: NetworkRequest
  var timeout: Span
  /// The earlier tries of a client that does not give up at once.
  var failures: Int = 0

  /// The name under which the kubelet's own HTTP requests run.
  static let kubelet: String = "kubelet"

  /// The same for its probes, which also fail on an HTTP error.
  static let prober: String = "kube-probe"
  static let bash: String = "bash"

  /// How long the command takes, given the response.
  func duration(of response: NetworkResponse) -> Span {
    switch response.outcome {
    case .timedOut: timeout
    case .noNameServer: .seconds(5)
    case .connected(let page): max(min(page.latency, timeout), Limits.shortestSleep)
    default: Limits.shortestSleep
    }
  }
}

// wget, curl, nc and the database clients.
extension Shell {
  /// How long Linux retries a connection that gets no reply.
  static let connectTimeout: Span = .seconds(127)

  private static let clientOptions: [String: String] = [
    "wget": """
    O|output-document= T|timeout= t|tries= U|user-agent= P|directory-prefix= header= post-data= \
    q|quiet S|server-response spider no-check-certificate no-cache no-verbose
    """,
    "curl": """
    o|output= m|max-time= connect-timeout= w|write-out= H|header= X|request= d|data= \
    u|user= A|user-agent= cacert= resolve= retry= s|silent S|show-error f|fail k|insecure I|head \
    i|include v|verbose O|remote-name L|location g|globoff 4|ipv4 no-keepalive noproxy= \
    q|disable interface= compressed
    """,
    "nc": "w= q= -zvntuN", "ncat": "w= -zvntu", "netcat": "w= q= -zvntuN", "telnet": "",
  ]

  mutating func networkCommand(_ name: String, _ words: [String]) -> Int32? {
    if name == "ping" { return ping(words) }
    if ["nslookup", "dig", "host", "getent"].contains(name) { return lookUp(name, words) }
    let database = ImageLibrary.shared.databaseClients[name]
    let portFlag = database?.string("portFlag") ?? ""
    let accepted =
      Self.clientOptions[name]
      ?? database.map { _ in
        "* h|host= port= u= U= d= e= c= a= \(portFlag)=" + (portFlag == "P" ? " p=" : "")
      }
    guard let arguments = accepted.flatMap({ Arguments(words, $0) }) else { return nil }
    var request: NetworkRequest?
    var timeout: String?
    switch name {
    case "wget", "curl":
      timeout = arguments["timeout", "max-time", "connect-timeout"]
      request = httpRequest(arguments)
      let authority = arguments.operands.first?.trimmingPrefix("http://").prefix { $0 != "/" }
      if request == nil, name == "wget", isBusyBox, arguments.operands.count == 1,
        let port = authority?.cut(at: ":")?.after, authority?.hasSuffix("ps:") == false,
        authority?.hasSuffix("tp:") == false, !port.contains(":")
      {
        return fail("wget: bad port '\(port)'")
      }
    case "nc", "ncat", "netcat", "telnet":
      timeout = arguments["w"]
      let address = arguments.operands.flatMap { $0.split(separator: ":") }
      guard address.count == 2, let port = UInt16(address[1]) else { return nil }
      request = NetworkRequest(host: String(address[0]), port: Int32(port))
      request?.isUDP = arguments.has("u")
      if !arguments.has("z"), process.streams[0] != .terminal { request?.write(input().text) }
    default:
      // Without a host it uses a local socket or a configuration file.
      guard let host = arguments["h"], !["", "localhost"].contains(host), !host.contains("/"),
        !host.contains(":")
      else { return query(arguments) }
      let port = Int32(arguments[portFlag, "port"] ?? "")
      request = NetworkRequest(
        host: host, port: port ?? Int32(database?["port"]?.integerValue ?? 0))
    }
    guard let request else { return nil }
    let limit: Span? = Arguments.duration(timeout).flatMap {
      $0 > .zero ? max($0, Limits.shortestSleep) : nil
    }
    return send(request, arguments, timeout: limit ?? Self.connectTimeout)
  }

  /// What bash does for a redirection to `/dev/tcp/HOST/PORT`.
  mutating func connect(to host: String, port: Int32) -> Int32 {
    send(
      NetworkRequest(host: host, port: port), Arguments(program: Client.bash),
      timeout: Self.connectTimeout)
  }

  mutating func send(
    _ request: NetworkRequest, _ arguments: Arguments, timeout: Span, failures: Int = 0
  ) -> Int32 {
    push(
      .request(Client(arguments: arguments, request: request, timeout: timeout, failures: failures))
    )
    var request = request
    (request.resolver, request.isTyped) = (request.resolver ?? resolver, isUserCommand)
    if request.port != nil {
      request.headers["host"] = request.headers["host"] ?? request.authority
      request.serverName = request.host
      // curl's `--resolve NAME:PORT:ADDRESS`.
      let given = arguments.all("resolve").first { $0.hasPrefix(request.host + ":") }
      request.host =
        given?.split(separator: ":").last.map(String.init) ?? files.address(of: request.host)
        ?? request.host
    }
    requests.append(request)
    return 0
  }

  private mutating func httpRequest(_ arguments: Arguments) -> NetworkRequest? {
    guard arguments.operands.count == 1, var request = NetworkRequest(url: arguments.operands[0])
    else { return nil }
    if arguments.has("retry") { assume("curl's option retry") }
    request.headers["user-agent"] =
      arguments["U", "A", "user-agent"] ?? (arguments.program == "wget" ? "Wget" : "curl")
    for (field, value) in arguments.all("header").compactMap({ $0.cut(at: ":") }) {
      request.headers[field.lowercased()] = String(value.drop { $0 == " " })
    }
    if arguments.program == "curl", let user = arguments["u"] {
      request.headers["authorization"] = "Basic " + Base64.encode(Array(user.utf8))
    }
    let data = arguments.program == "curl" ? arguments["d", "data"] : arguments["post-data"]
    request.body =
      data.flatMap { $0.first == "@" ? contents(of: String($0.dropFirst()), for: "curl") : $0 }
      ?? ""
    request.method =
      arguments["X", "request"]
      ?? (data != nil ? "POST" : arguments.has("I", "head") ? "HEAD" : "GET")
    return request
  }

  mutating func report(_ response: NetworkResponse, to client: Client) -> Int32 {
    if client.arguments.program == "nginx" {
      return resolvedForNginx(client.request.host, response)
    }
    if client.arguments.program == "connect" { return reportConnection(response, client) }
    if client.arguments.program == "guestbook" { return registeredGuestbook(response, client) }
    guard client.request.port != nil else { return reportLookup(response, client) }
    if client.arguments.program == "ping" { return reportPing(response, client) }
    switch downloaded(response, for: client) {
    case .response(let status, let location, let body)?:
      var page = Page(status: status, body: body)
      page.location = location
      return client.arguments.program == "wget" ? wget(page, client) : curl(page, client)
    case .failed(let code, let problem)? where client.arguments.program == "curl":
      return endCurl(client, code: "000", status: code, problem)
    case .failed(_, let problem)?: return fail("wget: " + problem)
    case .declined?, nil: break
    }
    if client.arguments.program == "wget", !client.arguments.has("q", "quiet"),
      let address = response.addresses.first
    {
      fail("Connecting to \(client.request.authority) (\(address):\(client.request.port ?? 0))")
    }
    guard case .connected(let page) = response.outcome, page.latency <= client.timeout else {
      return reportFailure(response, client)
    }
    if client.arguments.program == Client.prober { return continueProbe(after: page, client) }
    if client.arguments.program == "wget" || client.arguments.has("L"),
      let next = client.request.redirected(by: page)
    {
      return send(next, client.arguments, timeout: client.timeout)
    }
    if let mismatch = page.mismatch {
      guard client.arguments.program == "curl" else {
        return fail("\(client.arguments.program): error getting response: Connection reset by peer")
      }
      let (status, problem): (Int32, String) =
        mismatch == .notTLS
        ? (35, "TLS connect error: wrong version number") : (52, "Empty reply from server")
      return endCurl(client, code: "000", status: status, problem)
    }
    switch client.arguments.program {
    case Client.kubelet, Client.bash: return 0
    case "wget": return wget(page, client)
    case "curl": return curl(page, client)
    case "nc", "ncat", "netcat", "telnet":
      if client.arguments.has("v") {
        fail("\(client.request.host) (\(response.address):\(client.request.port ?? 0)) open")
      }
      let whole = client.request.path == nil ? page : Page(body: page.message(at: time.wall))
      return client.arguments.has("z") ? 0 : save(page.body == nil ? page : whole, client, as: "-")
    default: return query(client.arguments)
    }
  }

  private mutating func continueProbe(after page: Page, _ client: Client) -> Int32 {
    switch ProbeStep(after: page, for: client.request) {
    case .follows(let next):
      let waiting = Client(arguments: client.arguments, request: next, timeout: client.timeout)
      push(.request(waiting))
      requests.append(next.sent(fromNode: container.setup.nodeIP))
      return 0
    case .ends(.failure(let problem)): return fail(problem)
    case .ends(.warning(let text)): return fail(text, status: 0)
    case .ends: return 0
    }
  }

  /// A database client is connected. Only its health check is simulated.
  private mutating func query(_ arguments: Arguments) -> Int32 {
    let isPing: Bool =
      arguments.program == "pg_isready" || arguments.operands.contains { $0.lowercased() == "ping" }
    if isPing,
      let reply: String = ImageLibrary.shared.databaseClients[arguments.program]?["ping"]?
        .stringValue
    {
      let place =
        "\(arguments["h", "host"] ?? "/var/run/postgresql"):\(arguments["p", "port"] ?? "5432")"
      return print(reply.replacing("{place}", with: place) + "\n")
    }
    assume("database queries")
    process.ground = .assumed
    return 0
  }

  private mutating func reportFailure(_ response: NetworkResponse, _ client: Client) -> Int32 {
    let (program, host) = (client.arguments.program, client.request.host)
    let port: Int32 = client.request.port ?? 0
    let isResolved: Bool = !response.addresses.isEmpty
    let isRefused: Bool = response.outcome == .refused
    let address = host.hasPrefix("127.") ? host : response.address
    switch program {
    case "curl":
      let (status, problem): (Int32, String) =
        !isResolved
        ? (6, "Could not resolve host: \(host)")
        : isRefused
          ? (7, "Failed to connect to \(host) port \(port): Connection refused")
          : (28, "Connection timed out after \(client.timeout.microseconds / 1000) milliseconds")
      return endCurl(client, code: "000", status: status, problem)
    case Client.kubelet, Client.prober:
      let problem: String =
        !isResolved ? "no such host" : isRefused ? "connect: connection refused" : "i/o timeout"
      return fail(client.request.kubeletError("dial tcp \(host):\(port): \(problem)"))
    case Client.bash:
      let problem =
        !isResolved ? "Invalid argument" : isRefused ? "Connection refused" : "Connection timed out"
      fail("bash: " + (isResolved ? "connect: " + problem : host + ": Name or service not known"))
      return fail("bash: /dev/tcp/\(host)/\(port): \(problem)")
    case "pg_isready":
      print("\(host):\(port) - no response\n")
      return 2
    case _ where !isResolved:
      return fail(
        "\(program): bad address '\(program == "wget" ? client.request.authority : host)'")
    // A datagram that is dropped is no error.
    case _ where client.request.isUDP && !isRefused: return 0
    case "wget" where !isRefused: return fail("wget: download timed out")
    case _ where client.arguments.has("z") && !client.arguments.has("v"): return 1
    default:
      return fail(
        "\(program): can't connect to remote host (\(address)): Connection "
          + (isRefused ? "refused" : "timed out"))
    }
  }

  private mutating func wget(_ page: Page, _ client: Client) -> Int32 {
    let arguments: Arguments = client.arguments
    let isQuiet: Bool = arguments.has("q", "quiet")
    if arguments.has("S", "server-response") {
      fail(page.head(at: time.wall).map { "  " + $0 }.joined(separator: "\n"))
    }
    guard page.status < 400 else { return fail("wget: server returned error: " + page.statusLine) }
    if arguments.has("spider") { return isQuiet ? 0 : fail("remote file exists", status: 0) }
    let name: String = (arguments["P", "directory-prefix"] ?? ".") + "/" + client.request.fileName
    let target = arguments["O", "output-document"] ?? unusedName(name, isQuiet: isQuiet)
    return save(page, client, as: target)
  }

  /// GNU wget replaces no file: it writes `NAME.1`, then `NAME.2`, and so on.
  private mutating func unusedName(_ name: String, isQuiet: Bool) -> String {
    guard !isBusyBox else { return name }
    var unused = name
    var number = 0
    while files[resolve(unused)].file != nil, number < Limits.words {
      number += 1
      unused = "\(name).\(number)"
    }
    if number > 0, !isQuiet { fail("Saving to: '\(unused.trimmingPrefix("./"))'") }
    return unused
  }

  private mutating func curl(_ page: Page, _ client: Client) -> Int32 {
    let arguments: Arguments = client.arguments
    let code: String = String(page.status)
    if arguments.has("L"), let location = page.location { remark("the redirect to " + location) }
    if page.hasClusterCertificate, !arguments.has("k", "insecure", "cacert"),
      process.variables["CURL_CA_BUNDLE"] == nil
    {
      return endCurl(
        client, code: "000", status: 60,
        "SSL certificate problem: unable to get local issuer certificate")
    }
    if page.status >= 400, arguments.has("f", "fail") {
      return endCurl(client, code: code, status: 22, "The requested URL returned error: \(code)")
    }
    let name: String =
      arguments["o", "output"]
      ?? (arguments.has("O", "remote-name") ? client.request.fileName : "-")
    var page: Page = page
    let head = (page.head(at: time.wall) + ["", ""]).joined(separator: "\r\n")
    if arguments.has("v", "verbose") {
      fail(page.head(at: time.wall).map { "< " + $0 }.joined(separator: "\n"))
    }
    if arguments.has("I", "head") { page.body = "" }
    if arguments.has("I", "head", "i", "include") { page.body = page.body.map { head + $0 } }
    let status: Int32 = save(page, client, as: name) == 0 ? 0 : 23
    return endCurl(client, code: code, status: status, "Failure writing output to destination")
  }

  private mutating func endCurl(_ client: Client, code: String, status: Int32, _ problem: String)
    -> Int32
  {
    if let format: String = client.arguments["w", "write-out"] {
      let text: String = format.unescaped.replacing("%{http_code}", with: code)
      if text.contains("%{") { assume("curl -w \(format)") }
      print(text)
    }
    let isSilent: Bool =
      client.arguments.has("s", "silent") && !client.arguments.has("S", "show-error")
    return status == 0 || isSilent ? status : fail("curl: (\(status)) \(problem)", status: status)
  }

  private mutating func save(_ page: Page, _ client: Client, as name: String) -> Int32 {
    let context: String = "\(client.arguments.program): can't open '\(name)'"
    guard
      let stream: Stream = name == "-"
        ? process.streams[1] : open(name, appends: false, context: context)
    else { return 1 }
    if let body: String = page.body {
      write(body, to: stream)
    } else {
      writeUnknown("the content of the response from \(client.request.host)", to: stream)
    }
    return 0
  }
}
