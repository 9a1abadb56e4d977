import Benchmarks
import Foundation
import TestSupport
import Testing

struct SeatTests {
  /// Opens the seat's socket, and returns the status and the new cookie.
  private func enter(_ link: ServedClass.Link, with cookie: String, from address: String) throws
    -> (status: Int, cookie: String, socket: LoopbackSocket)
  {
    let socket = try LoopbackSocket(port: link.port, from: address)
    let (status, head) = try socket.request(
      "GET /socket",
      headers: [
        "Origin": link.origin, "Cookie": cookie, "Upgrade": "websocket", "Connection": "Upgrade",
        "Sec-WebSocket-Version": "13", "Sec-WebSocket-Key": "AAAAAAAAAAAAAAAAAAAAAA==",
      ])
    return (status, String(head.firstMatch(of: /(?i)set-cookie: ([^;]+)/)?.1 ?? ""), socket)
  }

  @Test func aCopiedOrReplacedTokenGetsNoSeat() throws {
    let folder = try TemporaryFolder()
    let served = try ServedClass(in: folder)
    let link = served.link
    let first = try #require(try link.apply(name: "Ada", code: link.code).cookie)
    let lost = try enter(link, with: first, from: "127.0.0.1")
    // The reply was lost, so the old token comes again.
    let second = try enter(link, with: first, from: "127.0.0.1")
    #expect([lost.status, second.status] == [101, 101] && second.cookie != first)
    for copy in [first, second.cookie] {
      #expect(try enter(link, with: copy, from: "127.0.0.2").status == 409)
    }
    let third = try enter(link, with: second.cookie, from: "127.0.0.1")
    #expect(third.status == 101)
    for replaced in [first, lost.cookie] {
      #expect(try enter(link, with: replaced, from: "127.0.0.2").status == 403)
    }
    try served.board(showing: "claimed twice")
    try served.command("release 1", expecting: "whoever joins next")
    #expect(try enter(link, with: third.cookie, from: "127.0.0.1").status == 401)
    let again = try #require(try link.apply(name: "Ada", code: link.code).cookie)
    #expect(try enter(link, with: again, from: "127.0.0.2").status == 101)
  }

  @Test func anEarlierTokenHoldsOnlyWhereTheSeatWasLastUsed() throws {
    let folder = try TemporaryFolder()
    var served: ServedClass? = try ServedClass(in: folder)
    let link = try #require(served?.link)
    var cookies = [try #require(try link.apply(name: "Ada", code: link.code).cookie)]
    for index in 0..<3 {
      cookies.append(try enter(link, with: cookies[index], from: "127.0.0.1").cookie)
    }
    for earlier in cookies.reversed() {
      #expect(try enter(link, with: earlier, from: "127.0.0.1").status == 101)
    }
    #expect(try served?.board(showing: "Ada").contains("claimed twice") == false)
    try served?.command("quit", expecting: "marks it")
    served = nil
    served = try ServedClass("--resume", in: folder)
    let back = try enter(link, with: cookies[1], from: "127.0.0.1")
    #expect(back.status == 101)
    try eventually("the seat stays taken") {
      try enter(link, with: back.cookie, from: "127.0.0.2").status == 101
    }
    #expect(try enter(link, with: cookies[1], from: "127.0.0.1").status == 403)
    try served?.board(showing: "claimed twice")
  }

  @Test func overHTTPSOnlyACookieFromHTTPIsReplaced() throws {
    let folder = try TemporaryFolder()
    var served: ServedClass? = try ServedClass(in: folder)
    let link = try #require(served?.link)
    let plain = try #require(try link.apply(name: "Ada", code: link.code).cookie)
    try served?.command("quit", expecting: "marks it")
    served = nil
    served = try ServedClass("--resume", "--url", "https://class.example.org", in: folder)
    let secure = try enter(link, with: plain, from: "127.0.0.1").cookie
    let joined = try #require(try link.apply(name: "Bo", code: link.code).cookie)
    for cookie in [secure, secure, joined] {
      let entry = try enter(link, with: cookie, from: "127.0.0.1")
      #expect(entry.status == 101 && entry.cookie.isEmpty)
    }
    #expect(try enter(link, with: plain, from: "127.0.0.2").status == 403)
    withExtendedLifetime(served) {}
  }

  @Test func aSeatFollowsItsLearnerOnceTheOldConnectionIsSilent() throws {
    let folder = try TemporaryFolder()
    let served = try ServedClass(in: folder)
    let cookie = try #require(try served.link.apply(name: "Ada", code: served.link.code).cookie)
    let silent = try enter(served.link, with: cookie, from: "127.0.0.1")
    try eventually("the seat stays taken") {
      try enter(served.link, with: silent.cookie, from: "127.0.0.3").status == 101
    }
    withExtendedLifetime(silent) {}
  }

  @Test func anExamOnTheNetworkNeedsHTTPS() throws {
    let folder = try TemporaryFolder()
    let served = try ServedClass("--url", "http://class.example.org:80", in: folder)
    try served.command("exam 2", expecting: "needs HTTPS")
  }

  @Test(.enabled(if: Tool.find("chromium") != nil, "needs chromium"), arguments: ["http", "https"])
  func aBrowserKeepsItsSeat(scheme: String) throws {
    let folder = try TemporaryFolder()
    let browser = try Browser(try #require(Tool.find("chromium")))
    var served: ServedClass? =
      scheme == "https"
      ? try ServedClass("L01", "--https", in: folder) : try ServedClass("L01", in: folder)
    let link = try #require(served?.link)
    let relay = try Relay(to: link.port)
    let address = "\(scheme)://127.0.0.1:\(relay.port)/"
    let windows = try ["Ada", "Bo"].map { name in
      let window = try Window(in: browser, downloads: folder.url)
      try window.call("Security.setIgnoreCertificateErrors", ["ignore": true])
      try window.join(address + "#" + link.code, as: name)
      try window.see("What exists at that moment?")
      return window
    }
    let ada = windows[0]
    var marks = 0
    func expectSeat() throws {
      marks += 1
      try eventually("Ada has lost her seat in trial \(marks): \(try ada.text)") {
        usleep(200_000)
        try served?.command("say mark-\(marks)\njoin", expecting: "Join: ")
        return try ada.text.contains("mark-\(marks)")
      }
      #expect(try served?.board(showing: "2 here").contains("claimed twice") == false)
    }
    func cookies() throws -> [[String: Any]] {
      try ada.call("Network.getCookies")["cookies"] as? [[String: Any]] ?? []
    }
    let before = try cookies().first?["value"] as? String
    try ada.evaluate("addEventListener('beforeunload', (e) => e.stopImmediatePropagation(), true)")
    try ada.reload()
    try ada.see("What exists at that moment?")
    try expectSeat()
    let after = try cookies().first?["value"] as? String
    #expect((after == before) == (scheme == "https"))
    relay.loseReplies(for: .seconds(3))
    try expectSeat()
    relay.move(to: "127.0.0.2")
    try expectSeat()
    try served?.command("quit", expecting: "marks it")
    served = nil
    // A page that stayed open would connect by itself, and that can cancel a reload.
    for window in windows { try window.open("about:blank") }
    served = try ServedClass("--resume", in: folder)
    for window in windows { try window.open(address) }
    try expectSeat()
  }
}
