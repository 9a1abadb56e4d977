import Basics
import Branching
import Engine
import KubeAPI

/// The user's terminals in pods and on nodes.
struct Shells: Sendable {
  /// The one in the dashboard's pane, open or ended.
  private(set) var own: PodShell?
  /// The logins of `ssh` in the user's own shell, by connection.
  private var relayed: [Int: PodShell] = [:]

  var isEmpty: Bool { own == nil && relayed.isEmpty }
  var isOwnOpen: Bool { own != nil && own?.ending == nil }
  var isAnyOpen: Bool { isOwnOpen || !relayed.isEmpty }

  func isWaiting(at time: Tick) -> Bool {
    own?.isWaiting(at: time) == true || relayed.values.contains { $0.isWaiting(at: time) }
  }

  mutating func pump(_ access: inout some CommandAccess) {
    pumpOwn(&access)
    for number in relayed.keys.sorted() { relayed[number]?.pump(&access) }
  }

  // MARK: The pane

  mutating func open(_ shell: PodShell?) {
    assert(own == nil, "a terminal would be left open")
    own = shell
  }

  mutating func close(on access: inout some CommandAccess) {
    own?.close(&access)
    own = nil
  }

  @discardableResult
  mutating func endIfRewound(_ timeline: Timeline) -> Bool? { own?.endIfRewound(timeline) }

  mutating func pumpOwn(_ access: inout some CommandAccess) { own?.pump(&access) }

  /// Returns false if some of the bytes found no room.
  mutating func type(_ bytes: [UInt8]) -> Bool { own?.type(bytes) ?? true }

  mutating func noteLine(endedBy bytes: [UInt8]) { own?.noteLine(endedBy: bytes) }

  mutating func resize(columns: Int, rows: Int) {
    own?.size = .resize(columns: columns, rows: rows)
  }

  mutating func finishEdit(_ text: String?, on access: inout some CommandAccess) {
    assert(own?.draft != nil, "no program waits for the editor")
    own?.finishEdit(text, &access)
  }

  mutating func use(_ downloader: Downloader) { own?.machine?.downloader = downloader }

  mutating func takeNotes() -> [FileNote] { own?.takeNotes() ?? [] }

  /// The command's own output comes first.
  mutating func show(_ notes: [FileNote], on access: inout some CommandAccess) {
    pumpOwn(&access)
    own?.show(notes)
  }

  // MARK: Logins from the user's own shell

  mutating func takeRelayed(_ connection: Int) -> PodShell? {
    relayed.removeValue(forKey: connection)
  }

  mutating func relay(_ shell: PodShell?, for connection: Int) {
    assert(relayed[connection] == nil, "a connection has two logins")
    relayed[connection] = shell
  }
}
