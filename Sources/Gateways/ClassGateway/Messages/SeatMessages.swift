import Platform
import Session
import TerminalCore

/// A message between the server and a seat: its length in four bytes, its kind, and its body.
struct Packet {
  enum Kind: UInt8 {
    /// To the seat: a `PageInput`, and a `SeatOrder`.
    case input, order
    /// From the seat: JSON for its page, a `SeatStatus`, a picture for the teacher, and a file whose
    /// first byte is its index in `Coursework.Files.names`.
    case page, status, picture, file
    /// From the seat: a `Coursework.Copy`, and the answer to `SeatOrder.finish`.
    case copy, finished
    /// To the starter, before it forks the seat: a `SeatStarter.Preparation`.
    case preparation
  }

  let kind: Kind
  let body: [UInt8]

  init(_ kind: Kind, _ body: [UInt8]) { (self.kind, self.body) = (kind, body) }

  /// Waits for one packet, and leaves the later ones in the socket.
  init?(readingExactlyFrom socket: Int32) {
    func receive(_ count: Int) -> [UInt8]? {
      var bytes = [UInt8](repeating: 0, count: count)
      return recv(socket, &bytes, count, Int32(MSG_WAITALL)) == count ? bytes : nil
    }
    guard let header = receive(Self.headerLength), let kind = Kind(rawValue: header[4]),
      let body = receive(Self.bodyLength(in: header))
    else { return nil }
    self.init(kind, body)
  }

  private static let headerLength: Int = 5

  private static func bodyLength(in header: [UInt8]) -> Int {
    header[..<4].reduce(0) { $0 << 8 | Int($1) }
  }

  var bytes: [UInt8] {
    [24, 16, 8, 0].map { UInt8(truncatingIfNeeded: body.count >> $0) } + [kind.rawValue] + body
  }

  /// Removes the first packet, if all of it has arrived.
  static func take(from bytes: inout [UInt8], limit: Int = .max) throws -> Packet? {
    guard bytes.count >= headerLength else { return nil }
    let length = bodyLength(in: bytes)
    guard length <= limit, let kind = Kind(rawValue: bytes[4]) else {
      throw ClassProblem("a malformed packet")
    }
    let end = headerLength + length
    guard bytes.count >= end else { return nil }
    defer { bytes = Array(bytes[end...]) }
    return Packet(kind, Array(bytes[headerLength..<end]))
  }
}

enum SeatOrder: Codable {
  case start(Course, Coursework.Files)
  case take(Course)
  case watch(Viewer?)
  /// After a crash, running on could repeat it, and keys for a shell may still be on their way.
  case recover
  /// The class ends, so open work is handed in and saved.
  case finish
  /// A vote that was cast with the page's buttons.
  case choose(QuestionID, option: Int)
  /// The learner asks for the teacher's scene.
  case join(QuestionID)
  /// The teacher has gone to a beat of a scene, as `LessonAction.showBeat` numbers them.
  case showBeat(QuestionID, index: Int)
  /// Stops or restarts the seat's clock, with that of an exam.
  case hold(Bool)
  case archive(name: String, votes: [QuestionID: Int], open: Set<QuestionID>)
}

/// The teacher's terminal, for which a watched seat draws a second picture.
struct Viewer: Codable, Equatable, Sendable {
  var width: Int
  var height: Int
  var theme: String
  var depth: UInt8
  var isAscii: Bool
  var isProjector: Bool
}

/// A learner's row on the board.
struct SeatStatus: Codable, Equatable, Sendable {
  var place: String = ""
  var activity: String = ""
  /// Whether a task or a drill is open, so that time without progress means something.
  var isWorking: Bool = false
  /// Nil for one that only a run can decide.
  var checkpoints: [Bool?] = []
  var hints: Int = 0
  var lastCommand: String = ""
  var votes: [QuestionID: Int] = [:]
  var played: Set<QuestionID> = []
  var scene: QuestionID?
  /// The option that is chosen on the screen. Unlike a vote, it changes after the scene was played.
  var choice: Int?
  var isInExam: Bool = false
  /// The number of the last assignment that the seat has heard of.
  var assignment: Int = 0
  var outcome: LineOutcome?
}

/// How a command of the teacher's ended in one cluster.
struct LineOutcome: Codable, Equatable, Sendable {
  let number: Int
  var problem: String?
}

extension CellBuffer {
  /// The size, and then the cells as they are in memory.
  var pictureBytes: [UInt8] {
    [width >> 8, width, height >> 8, height].map { UInt8(truncatingIfNeeded: $0) }
      + withCells { Array(UnsafeRawBufferPointer($0)) }
  }

  /// Nil unless the bytes are a whole picture. Control characters never reach the terminal.
  init?(picture bytes: [UInt8]) {
    guard bytes.count >= 4 else { return nil }
    let (width, height) = (Int(bytes[0]) << 8 | Int(bytes[1]), Int(bytes[2]) << 8 | Int(bytes[3]))
    let stride = MemoryLayout<Cell>.stride
    guard bytes.count == 4 + width * height * stride else { return nil }
    self.init(width: width, height: height)
    bytes.withUnsafeBytes { raw in
      for index in 0..<width * height {
        let cell = raw.loadUnaligned(fromByteOffset: 4 + index * stride, as: Cell.self)
        guard cell.width > 0, TextWidth.of(cell.scalar) == Int(cell.width),
          cell.mark == 0 || TextWidth.of(cell.mark) == 0
        else { continue }
        text(cell.character, x: index % width, y: index / width, style: cell.style)
      }
    }
  }
}
