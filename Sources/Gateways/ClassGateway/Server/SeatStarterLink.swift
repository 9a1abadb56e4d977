import CClass
import Platform

/// The server's end of the socket to a `SeatStarter`. That process ends when the socket closes.
final class SeatStarterLink {
  /// False after a starter has ended, since the lesson may be what ended it.
  let preparesScenes: Bool
  /// Whether a request has found the starter gone.
  private(set) var hasEnded: Bool = false
  private let process: pid_t
  private let socket: Int32
  private var lastNumber: Int64 = 0

  /// Nil if the system refuses another process.
  init?(preparesScenes: Bool) {
    var socket: Int32 = -1
    let process = orrery_seat_spawn("/proc/self/exe", &socket)
    guard process > 0 else { return nil }
    self.process = process
    self.socket = socket
    self.preparesScenes = preparesScenes
  }

  deinit {
    close(socket)
    DispatchQueue.global().async { [process] in waitpid(process, nil, 0) }
  }

  /// Returns the new seat's number and socket. What is written there waits until the seat runs.
  func startSeat() -> (number: Int64, socket: Int32)? {
    lastNumber += 1
    let seat = orrery_seat_request_start(socket, lastNumber)
    if seat >= 0 { return (lastNumber, seat) }
    hasEnded = errno == EPIPE || errno == ECONNRESET
    return nil
  }

  func endSeat(_ number: Int64) { orrery_seat_request_end(socket, number) }
}
