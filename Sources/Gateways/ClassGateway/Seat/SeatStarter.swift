import CClass
import FileAccess
import Lessons
import Platform
import Session

/// The process from which every seat is forked. It simulates the way to a lesson's scenes once, and
/// the seats inherit the result.
///
/// It reads only what the teacher has given the class. A learner's work and keys go to the seat.
struct SeatStarter {
  /// What the server writes first to a new seat's socket.
  struct Preparation: Codable {
    /// The scene that the class is at; nil if there is nothing to prepare.
    let scene: QuestionID?
    let files: [String: Data]
  }

  private let preparesScenes: Bool
  private var scenes: SceneLoader?
  private var files: [String: Data] = [:]
  private var hasLaterScenes: Bool = false
  /// The seats that the server has not ended, by their numbers. They are not reaped before that, so
  /// no other process can get one of these IDs.
  private var seats: [Int64: pid_t] = [:]

  /// How long a seat may have to wait for the later scenes. It opens any others by itself.
  private static let preparationMicroseconds: UInt64 = 5_000_000

  init(preparesScenes: Bool) { self.preparesScenes = preparesScenes }

  /// Serves the server's requests. It returns only in a new seat, with the scenes that are ready.
  mutating func runUntilForked() -> SceneLoader? {
    var number: Int64 = 0
    var socket: Int32 = -1
    while orrery_seat_next_request(&number, &socket) {
      guard socket >= 0 else {
        end(number)
        continue
      }
      let packet = Packet(readingExactlyFrom: socket)
      prepare(packet.flatMap { Preparation(json: $0.body) })
      let process = orrery_seat_fork(socket)
      if process == 0 { return scenes }
      if process > 0 { seats[number] = process }
    }
    _exit(0)
  }

  private mutating func end(_ number: Int64) {
    guard let process = seats.removeValue(forKey: number) else { return }
    kill(process, SIGKILL)
    waitpid(process, nil, 0)
  }

  /// The first seat of a lesson waits only for its own scene. Sharing the rest pays from the second.
  private mutating func prepare(_ preparation: Preparation?) {
    guard preparesScenes, let preparation, let scene = preparation.scene else {
      scenes = nil
      return
    }
    orrery_seat_allow(Limits.openingSeconds)
    defer { orrery_seat_allow(0) }
    let isKnown = scenes?.lesson.nameInClass == scene.lesson && files == preparation.files
    if !isKnown {
      files = preparation.files
      HostFiles.seal(keeping: files.mapValues(Array.init))
      scenes = (try? Lesson.inClass(scene.lesson)).map(SceneLoader.init)
      hasLaterScenes = false
    }
    open(scene.scene)
    if isKnown, !hasLaterScenes { openScenes(after: scene.scene) }
  }

  private mutating func openScenes(after first: Int) {
    hasLaterScenes = true
    let deadline = Seat.now() + Self.preparationMicroseconds
    var next = first + 1
    while Seat.now() < deadline, open(next) { next += 1 }
  }

  /// A scene that fails is left to the seat, which reports it.
  @discardableResult
  private mutating func open(_ index: Int) -> Bool {
    guard scenes?.lesson.scenes.indices.contains(index) == true else { return false }
    return (try? scenes?.open(index)) != nil
  }
}
