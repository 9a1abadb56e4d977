import CClass
import FileAccess
import GatewayCore
import NIOCore
import NIOPosix
import Platform
import Session

/// A class's port and seats, for the teacher's thread.
final class ClassServer {
  let address: ClassAddress
  let code: String
  let writer: ClassWriter
  private let room: NIOLoopBound<Room>
  private let listener: Listener

  init(
    _ folder: ClassFolder, _ register: Register, _ course: Course, at given: ClassAddress,
    seats: Int
  )
    throws
  {
    orrery_raise_file_limit()
    let loop = MultiThreadedEventLoopGroup.singleton.any()
    let (room, writer) = try loop.submit {
      let room = Room(folder, register, course, seats: seats, on: loop)
      return (NIOLoopBound(room, eventLoop: loop), room.writer)
    }.wait()
    let listener = Listener(port: given.listen.port) {
      try await WebServer(address: given, room: room, listener: $0).start()
    }
    try runBlocking { () async throws(ListenAddress.Problem) in
      do { try await listener.bind() } catch {
        throw ListenAddress.Problem(given.listen, port: given.listen.port, error)
      }
    }
    var address = given
    address.listen.port = listener.port
    (self.address, code, self.writer) = (address, register.code, writer)
    (self.room, self.listener) = (room, listener)
    writer.write(json: course, as: ClassFolder.courseFile, in: folder.root)
    inRoom { [address] room in room.change { address.save(in: &$0) } }
    writer.flush()
    if let problem = writer.problem { throw ClassProblem(problem) }
  }

  var link: String { address.page + "#" + code }

  @discardableResult
  func inRoom<Value: Sendable>(_ body: @escaping @Sendable (Room) -> Value) -> Value? {
    try? room.eventLoop.submit { [room] in body(room.value) }.wait()
  }

  /// Waits for the seats to save. Returns why the files are incomplete, if they are.
  func close() -> String? {
    inRoom { $0.finishSeats() }
    let deadline = DispatchTime.now() + .seconds(Int(Limits.turnSeconds))
    while inRoom({ $0.haveSeatsFinished }) == false, .now() < deadline { usleep(20_000) }
    inRoom { $0.stopSeats() }
    writer.flush()
    return writer.problem
  }
}
