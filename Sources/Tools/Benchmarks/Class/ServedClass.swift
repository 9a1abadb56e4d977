#if os(Linux)
  import KubeAPI
  import Ncurses
  import Platform

  /// `orrery class --plain` on a free port of this machine. It is killed when the value is released.
  package final class ServedClass {
    package private(set) var link: Link = Link(port: 0, code: "")
    private let terminal: PseudoTerminal
    private var unread: String = ""

    /// What a learner needs to join.
    package struct Link: Sendable {
      package let port: Int
      package let code: String

      package init(port: Int, code: String) { (self.port, self.code) = (port, code) }

      package var origin: String { "http://127.0.0.1:\(port)" }

      package func apply(name: String, code: String, headers: [String: String] = [:]) throws -> (
        status: Int, cookie: String?
      ) {
        let form = JSONValue.object(JSONObject([("name", .string(name)), ("code", .string(code))]))
        let (status, head) = try LoopbackSocket(port: port).request(
          "POST /join", headers: headers.merging(["Origin": origin]) { own, _ in own },
          body: form.text())
        return (status, head.firstMatch(of: /(?i)set-cookie: ([^;]+)/).map { String($0.1) })
      }

      /// Opens a seat's socket, with a screen of 120x36.
      package func sit(with cookie: String?, showsDashboard: Bool = true) throws -> LoopbackSocket {
        let socket = try LoopbackSocket(port: port)
        let status = try socket.upgrade(
          "/socket", headers: ["Origin": origin, "Cookie": cookie ?? ""])
        guard status == 101 else { throw LoopbackSocket.Failure("the seat is refused: \(status)") }
        if showsDashboard { socket.send(#"{"type":"view","x":120,"y":36}"#.utf8) }
        return socket
      }
    }

    /// - Parameter program: the words that start Orrery.
    package init(_ program: [String], _ arguments: [String]) throws {
      let port = arguments.contains("--resume") ? [] : ["--listen", ":0"]
      let words = program + ["class", "--plain"] + port + arguments
      guard let terminal = PseudoTerminal(running: words, width: 200, height: 50) else {
        throw LoopbackSocket.Failure("\(program) cannot be started")
      }
      self.terminal = terminal
      let found = try output(until: "Type help").firstMatch(of: /:(\d+)\/#([\d-]+)/)
      link = Link(port: found.flatMap { Int($0.1) } ?? 0, code: String(found?.2 ?? ""))
    }

    deinit {
      kill(terminal.child, SIGKILL)
      _ = terminal.wait()
      terminal.close()
    }

    /// Types a command of the teacher's, and returns the output up to the expected text.
    @discardableResult
    package func command(_ line: String, expecting text: String) throws -> String {
      terminal.type(line + "\n")
      return try output(until: text)
    }

    private func output(until text: String) throws -> String {
      let deadline = DispatchTime.now() + 120
      while !unread.contains(text) {
        guard .now() < deadline, let bytes = terminal.read(timeoutMilliseconds: 100) else {
          throw LoopbackSocket.Failure("expected \"\(text)\" in: \(unread)")
        }
        unread += String(decoding: bytes, as: UTF8.self)
      }
      defer { unread = "" }
      return unread
    }

    package var process: pid_t { terminal.child }

    /// The seats' processes, oldest first.
    package var seats: [pid_t] { starters.flatMap(Self.children) }

    /// The process from which the seats are forked, once there is one.
    package var starters: [pid_t] { Self.children(of: process) }

    private static func children(of process: pid_t) -> [pid_t] {
      let all = (try? FileManager.default.contentsOfDirectory(atPath: "/proc")) ?? []
      return all.compactMap { pid_t($0) }.filter { Self.statistic(4, of: $0) == Int(process) }
        .sorted { (Self.statistic(22, of: $0), $0) < (Self.statistic(22, of: $1), $1) }
    }

    /// A field of `/proc/PID/stat`, numbered as in proc(5).
    package static func statistic(_ field: Int, of process: pid_t) -> Int {
      let fields = text("stat", of: process).split(separator: ")").last?.split(separator: " ")
      return fields?.dropFirst(field - 3).first.flatMap { Int($0) } ?? 0
    }

    package static func text(_ file: String, of process: pid_t) -> String {
      let descriptor = open("/proc/\(process)/\(file)", O_RDONLY)
      defer { close(descriptor) }
      var bytes = [UInt8](repeating: 0, count: 8192)
      let count = read(descriptor, &bytes, bytes.count)
      return String(decoding: bytes.prefix(max(count, 0)), as: UTF8.self)
    }
  }
#endif
