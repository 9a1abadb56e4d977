import Basics
import Branching
import Engine
import KubeAPI
import TerminalCore
import Testing

@testable import Application
@testable import Dashboard
@testable import Session

/// How programs that use the cluster through `--serve` appear on the screen.
struct OutsideClientTests {
  /// Each of its clients creates a ConfigMap.
  struct Gateway: ClientGateway {
    let clients: [ExternalClient]
    var hasWritten = false

    init(_ names: [String]) {
      clients = names.map { name in
        var client = ExternalClient(program: name, user: name)
        client.connections["master-1"] = 1
        return client
      }
    }

    mutating func receiveRequests(_ timeline: inout some TimelineAccess) -> Bool {
      guard !hasWritten else { return false }
      hasWritten = true
      for (index, client) in clients.enumerated() {
        var create = APIRequest(.create, .configMap, namespace: "default")
        create.body = .object(ConfigMap(name: "note-\(index)", namespace: "default").boxed)
        create.options.origin = RequestOrigin(
          client: client.program, master: "master-1", isBalanced: true)
        _ = try? timeline.apply(.request(create))
      }
      return true
    }

    func sendResponses(_: inout some TimelineAccess) -> Bool { false }
    func isWaiting(at _: Tick) -> Bool { false }
    func shut() {}
  }

  private func desk(serving names: [String], size: (Int, Int)) -> Desk {
    var desk = Desk(picture: size)
    desk.loop.edit { $0.session.set(.gateway(Gateway(names))) }
    desk.frame()
    desk.pass(.seconds(1))
    return desk
  }

  @Test(arguments: [(80, 24), (200, 60)]) func aNameHarmsNoScreen(width: Int, height: Int) {
    let name = "\u{1B}[2J\u{7}\r\n" + String(repeating: "x", count: 10_000)
    var desk = desk(serving: [name], size: (width, height))
    #expect(desk.actions.contains { $0.hasPrefix("[2Jxxx") }, "\(desk.actions)")
    #expect(desk.text.contains("creates configmap note-0"), "\(desk.text)")
    for view in "1234567890" {
      desk.press(String(view))
      let rows = desk.text.split(separator: "\n")
      #expect(rows.allSatisfy { TextWidth.of(String($0)) <= width }, "\(desk.text)")
      #expect(rows.joined().unicodeScalars.allSatisfy { $0 >= " " }, "\(desk.text)")
      #expect(rows.last?.contains("Help") == true, "\(desk.text)")
    }
  }

  @Test func aFewAreNamedAndManyAreCounted() {
    let few = desk(serving: ["helm", "k9s"], size: (200, 60))
    #expect(few.text.contains("helm, k9s"), "\(few.text)")
    var many = desk(serving: (1...40).map { "operator-\($0)" }, size: (80, 24))
    many.press("2")
    #expect(many.text.contains("40 clients"), "\(many.text)")
  }
}
