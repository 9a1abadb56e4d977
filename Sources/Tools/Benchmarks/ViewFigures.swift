import Application
import Dashboard
import KubeAPI
import Ncurses
import Platform
import Screens
import Synchronization
import TerminalCore

/// Measures the cost of each view at four frames per second, advancing the world by 250 ms per
/// frame.
struct ViewFigures {
  let fields: [(String, JSONValue)]

  private static let frames = 24
  /// Ten seconds: every node renews its lease once.
  private static let steadyFrames = 40
  private static let size = (width: 200, height: 60)

  /// - Parameter loop: paused; it runs while the views are measured.
  init(_ loop: DashboardLoop) {
    var loop = loop
    let wire = TerminalMeter(width: Self.size.width, height: Self.size.height)
    var fields: [(String, JSONValue)] = []
    loop.take(.char(" "))
    for screen in ScreenID.allCases { fields += Self.figures(of: screen, &loop, wire) }
    loop.take(.char(" "))
    loop.take(ScreenID.overview.keyStroke)
    fields += Self.growth(&loop)
    wire?.close()
    self.fields = fields
  }

  /// Measures only the bytes that each view sends while nothing happens.
  init(bytesOf loop: DashboardLoop) {
    var loop = loop
    let wire = TerminalMeter(width: Self.size.width, height: Self.size.height)
    defer { wire?.close() }
    loop.take(.char(" "))
    fields = ScreenID.allCases.compactMap { screen in
      guard let wire else { return nil }
      loop.take(screen.keyStroke)
      _ = wire.present(Self.draw(&loop))
      let bytes = Self.steadyBytes(&loop, wire) / Self.steadyFrames
      return ("\(screen)SteadyBytesPerFrame", .integer(Int64(bytes)))
    }
  }

  private static func figures(
    of screen: ScreenID, _ loop: inout DashboardLoop, _ wire: TerminalMeter?
  ) -> [(String, JSONValue)] {
    let opened = Stopwatch()
    loop.take(screen.keyStroke)
    // Optional, so that the frame is released once it is shown, as in the main loop.
    var frame = Optional(draw(&loop))
    let open = opened.cpuMicroseconds
    _ = frame.take().map { wire?.present($0) }
    var looks: [Double] = []
    var draws: [Double] = []
    var keys: [Double] = []
    var presents: [Double] = []
    var bytes = 0
    for turn in 0..<frames {
      loop.pass(.milliseconds(250))
      looks.append(Stopwatch.time { loop.look() })
      draws.append(Stopwatch.time { frame = draw(&loop) })
      if let frame = frame.take(), let wire {
        let sent = wire.present(frame)
        bytes += sent.bytes
        presents.append(sent.microseconds)
      }
      // Move down the list and back up, which is the most common interaction.
      keys.append(
        Stopwatch.time {
          loop.take(turn % 2 == 0 ? .char("j") : .char("k"))
          _ = draw(&loop)
        })
    }
    func field(_ name: String, _ value: Double) -> (String, JSONValue) {
      ("\(screen)\(name)", .number(Benchmark.decimal(value)))
    }
    var fields = [
      field("OpenMs", open / 1000), field("DrawMs", median(draws) / 1000),
      field("LookMs", median(looks) / 1000), field("LookWorstMs", (looks.max() ?? 0) / 1000),
      field("KeyMs", median(keys) / 1000),
    ]
    guard let wire else { return fields }
    let steady = steadyBytes(&loop, wire)
    fields += [
      field("WriteMs", median(presents) / 1000),
      ("\(screen)BytesPerFrame", .integer(Int64(bytes / frames))),
      ("\(screen)SteadyBytesPerFrame", .integer(Int64(steady / steadyFrames))),
    ]
    return fields
  }

  /// The terminal output while no key is pressed, which a slow link must sustain.
  private static func steadyBytes(_ loop: inout DashboardLoop, _ wire: TerminalMeter) -> Int {
    var bytes = 0
    for _ in 0..<steadyFrames {
      loop.pass(.milliseconds(250))
      loop.look()
      bytes += wire.present(draw(&loop)).bytes
    }
    return bytes
  }

  private static func draw(_ loop: inout DashboardLoop) -> ScreenFrame {
    loop.draw(width: size.width, height: size.height)
  }

  /// The heap growth in bytes over 10,000 frames of an idle cluster.
  private static func growth(_ loop: inout DashboardLoop) -> [(String, JSONValue)] {
    for _ in 0..<200 { _ = draw(&loop) }
    let before = Heap.bytesInUse
    for _ in 0..<10_000 { _ = draw(&loop) }
    return [("heapGrowthBytesOver10000Frames", .integer(Int64(Heap.bytesInUse - before)))]
  }

  private static func median(_ values: [Double]) -> Double {
    values.isEmpty ? 0 : values.sorted()[values.count / 2]
  }
}

/// Measures real terminal output: ncurses writes to a pseudo-terminal, and the bytes are counted at
/// the other end.
private final class TerminalMeter {
  private let terminal: Terminal
  private let pty: PseudoTerminal
  private let counter = Counter()

  /// Counts bytes up to a bell character, which no frame contains. Waiting for silence instead
  /// would miscount under load.
  private final class Counter: Sendable {
    static let bell: UInt8 = 7
    private let count = Atomic(0)
    private let rung = DispatchSemaphore(value: 0)

    func add(_ bytes: [UInt8]) {
      count.add(bytes.count, ordering: .relaxed)
      if bytes.last == Self.bell { rung.signal() }
    }

    /// Waits for the next bell and returns the number of bytes since the previous one.
    func take() -> Int {
      rung.wait()
      return count.exchange(0, ordering: .relaxed) - 1
    }
  }

  init?(width: Int, height: Int) {
    guard let pty = PseudoTerminal(width: width, height: height) else { return nil }
    self.pty = pty
    let variables = [
      "TERM": "xterm-256color", "COLORTERM": "truecolor", "LANG": "C.UTF-8",
    ]
    var configuration = Terminal.Configuration(
      capabilities: Capabilities(variable: { variables[$0] }))
    configuration.input = pty.slave
    configuration.output = pty.slave
    configuration.handlesCrashes = false
    terminal = Terminal(configuration)
    let (counter, end) = (counter, pty)
    DispatchQueue.global().async {
      while let bytes = end.read(timeoutMilliseconds: 1000) { counter.add(bytes) }
    }
    do throws(TerminalError) { try terminal.open() } catch { return nil }
  }

  /// Writes a frame, and returns the bytes sent and the time taken.
  func present(_ frame: ScreenFrame) -> (bytes: Int, microseconds: Double) {
    let stopwatch = Stopwatch()
    terminal.present(frame.buffer, cursor: frame.cursor)
    let took = stopwatch.wallSeconds * 1e6
    pty.writeOutput(String(Unicode.Scalar(Counter.bell)))
    return (counter.take(), took)
  }

  func close() {
    terminal.close()
    pty.close()
  }
}

/// Statistics from malloc.
enum Heap {
  /// From `malloc_info`: the memory obtained from the system, minus free blocks.
  static var bytesInUse: Int {
    guard let symbol = dlsym(nil, "malloc_info") else { return 0 }
    typealias Info = @convention(c) (Int32, UnsafeMutablePointer<FILE>) -> Int32
    var text: UnsafeMutablePointer<CChar>?
    var size = 0
    guard let stream = open_memstream(&text, &size) else { return 0 }
    _ = unsafeBitCast(symbol, to: Info.self)(0, stream)
    fclose(stream)
    defer { free(text) }
    guard let text else { return 0 }
    // The totals come last.
    let xml = String(cString: text)
    func last(_ mark: String) -> Int {
      guard let at = xml.ranges(of: mark).last,
        let start = xml[at.upperBound...].firstRange(of: "size=\"")
      else { return 0 }
      return Int(xml[start.upperBound...].prefix { $0.isNumber }) ?? 0
    }
    return last("<system type=\"current\"") + last("<total type=\"mmap\"")
      - last("<total type=\"fast\"") - last("<total type=\"rest\"")
  }
}
