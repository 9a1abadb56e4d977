#if Gateways && os(Linux)
  import Basics
  import KubeAPI
  import Platform
  import Synchronization

  extension Benchmark {
    static let class30: Benchmark = classroom(of: 30)
    static let class100: Benchmark = classroom(of: 100)
    static let class100Shared: Benchmark = classroom(of: 100, isShared: true)
    static let class100Lab: Benchmark = classroom(of: 100, playing: .lab)

    /// Learners play a lesson, and type its commands at five keys a second.
    ///
    /// - Parameter isShared: they also receive the teacher's screen, on which the clock runs.
    private static func classroom(
      of count: Int, playing course: Typist.Course = .first, isShared: Bool = false
    ) -> Benchmark {
      let name = "class-\(count)" + (course == .lab ? "-lab" : "") + (isShared ? "-shared" : "")
      return Benchmark(name: name) {
        let stopwatch = Stopwatch()
        let folder = FileManager.default.temporaryDirectory.path + "/orrery-class-\(UUID())"
        defer { try? FileManager.default.removeItem(atPath: folder) }
        do {
          let served = try ServedClass(
            ["/proc/\(getpid())/exe"], [course.rawValue, "--folder", folder])
          if isShared {
            try served.command("lesson off\nshare", expecting: "every browser shows")
          }
          return figures(name, stopwatch, try measure(served, learners: count, playing: course))
        } catch {
          return figures(name, stopwatch, [("problem", .string("\(error)"))])
        }
      }
    }

    private static func measure(_ served: ServedClass, learners: Int, playing course: Typist.Course)
      throws -> [(
        String, JSONValue
      )]
    {
      let results = Mutex<[Result<Typist.Figures, any Error>]>([])
      let (seated, finished) = (DispatchGroup(), DispatchGroup())
      for number in 0..<learners {
        seated.enter()
        finished.enter()
        Parallel.detach { [link = served.link] in
          let result = Result { try Typist.play(course, as: number, at: link, with: seated) }
          results.withLock { $0.append(result) }
          finished.leave()
        }
      }
      let start = DispatchTime.now()
      seated.wait()
      let joining = Double(DispatchTime.now().uptimeNanoseconds - start.uptimeNanoseconds) / 1e9
      finished.wait()
      let typists = try results.withLock { $0 }.map { try $0.get() }
      let delays = typists.flatMap(\.delays).sorted()
      let seats = served.seats
      let memory = seats.map { seat in
        ServedClass.text("smaps_rollup", of: seat).matches(of: /Private_(?:Clean|Dirty): +(\d+)/)
          .compactMap { Double($0.1) }.reduce(0, +) / 1024
      }
      func ticks() -> Int {
        seats.map { ServedClass.statistic(14, of: $0) + ServedClass.statistic(15, of: $0) }.reduce(
          0, +)
      }
      sleep(1)
      let before = ticks()
      sleep(2)
      let hidden = Double(ticks() - before) / Double(sysconf(Int32(_SC_CLK_TCK)))
      func number(_ value: Double) -> JSONValue { .number(decimal(value)) }
      return [
        ("learners", .integer(Int64(learners))), ("keys", .integer(Int64(delays.count))),
        ("secondsUntilAllSeated", number(joining)),
        ("medianKeyMilliseconds", number(delays[delays.count / 2])),
        ("p95KeyMilliseconds", number(delays[delays.count * 95 / 100])),
        ("slowestKeyMilliseconds", number(delays[delays.count - 1])),
        ("largestSeatMiB", number(memory.max() ?? 0)), ("hiddenSeatsCPUSeconds", number(hidden)),
        ("fewestSharedFrames", .integer(Int64(typists.map(\.sharedFrames).min() ?? 0))),
      ]
    }
  }

  /// One learner. A key counts as drawn once a frame has the cursor behind it.
  private struct Typist {
    enum Course: String { case first = "L01", lab }

    /// The column at which a task's terminal takes the first letter.
    private static let afterPrompt: Int = " root@workstation:~# ".count

    let socket: LoopbackSocket
    var prng: PRNG
    var figures: Figures = Figures()

    struct Figures {
      /// The milliseconds that each key took.
      var delays: [Double] = []
      var sharedFrames: Int = 0
    }

    static func play(
      _ course: Course, as number: Int, at link: ServedClass.Link, with others: DispatchGroup
    ) throws
      -> Figures
    {
      let seated = Result {
        let cookie = try link.apply(name: "Learner \(number)", code: link.code).cookie
        var typist = Typist(socket: try link.sit(with: cookie), prng: PRNG(seed: UInt64(number)))
        try typist.expect("\"frame\"")
        return typist
      }
      others.leave()
      var typist = try seated.get()
      while others.wait(timeout: .now()) == .timedOut { try typist.rest(100) }
      try typist.rest(Int(typist.prng.below(5_000)))
      if course == .lab { try typist.playLab() } else { try typist.playFirstLesson() }
      try typist.rest(2_000)
      typist.socket.send(#"{"type":"view"}"#.utf8)
      return typist.figures
    }

    private mutating func playFirstLesson() throws {
      for scene in 1...3 {
        try press("b", "page-down")
        try type(":get pods -o wide")
        try press("enter", "esc", "page-down")
        try rest(1_000)
        try open(scene: scene + 1)
      }
      try type("kubectl expose deployment web --port=80", from: Self.afterPrompt)
      try press("enter", "page-down", "page-down")
    }

    /// The first exercise, and the start of the next, which is on a node.
    private mutating func playLab() throws {
      let pods = "kubectl get pods -n kube-system --field-selector spec.nodeName="
      let lines = [
        "kubectl get nodes", "answer 3", pods + "worker-1", "answer kube-proxy", pods + "master-1",
        "answer etcd",
      ]
      for line in lines {
        try type(line, from: Self.afterPrompt)
        try press("enter")
      }
      try open(scene: 2)
      try rest(1_000)
      try type("ssh master-1", from: Self.afterPrompt)
      try press("enter")
      try rest(1_000)
      try type("ls /etc/kubernetes/manifests", from: " root@master-1:~# ".count)
      try press("enter")
    }

    /// How many presses of PgDn would lead there depends on the machine's speed.
    private mutating func open(scene: Int) throws {
      for key in ":lesson \(scene)" { try press(String(key)) }
      try press("enter")
    }

    private func send(_ key: String) { socket.send(#"{"type":"key","name":"\#(key)"}"#.utf8) }

    private mutating func press(_ keys: String...) throws {
      for key in keys {
        send(key)
        try rest(300 + Int(prng.below(400)))
      }
    }

    private mutating func type(_ line: String, from first: Int = 0) throws {
      for (column, key) in zip((first + 1)..., line) {
        let start = DispatchTime.now().uptimeNanoseconds
        send(String(key))
        try expect("\"cursor\":[\(column),")
        figures.delays.append(Double(DispatchTime.now().uptimeNanoseconds - start) / 1e6)
        try rest(100 + Int(prng.below(200)))
      }
    }

    /// Waits for a message that has the text near its start.
    private mutating func expect(_ text: String) throws {
      let deadline = DispatchTime.now() + 120
      while let message = try receive(until: deadline) {
        let head = String(decoding: message.prefix(80), as: UTF8.self)
        if head.contains(text) { return }
      }
      throw LoopbackSocket.Failure("no frame has \(text)")
    }

    private mutating func receive(until deadline: DispatchTime) throws -> [UInt8]? {
      let message = try socket.receive(until: deadline)
      if message?.starts(with: #"{"projector""#.utf8) == true { figures.sharedFrames += 1 }
      return message
    }

    private mutating func rest(_ milliseconds: Int) throws {
      let deadline = DispatchTime.now() + .milliseconds(milliseconds)
      while try receive(until: deadline) != nil {}
    }
  }
#endif
