import Benchmarks
import Foundation
import TestSupport
import Testing

@Suite(
  .enabled(if: Repository.playsLongTests),
  .enabled(if: Tool.find("openssl") != nil && Tool.find("curl") != nil, "needs openssl and curl"))
struct HTTPSTests {
  private let folder: TemporaryFolder

  init() throws { folder = try TemporaryFolder() }

  private func path(_ name: String) -> String { folder.url.path + "/" + name }

  @discardableResult
  private func run(_ tool: String, _ arguments: [String]) throws -> String {
    let process = try ChildProcess(try #require(Tool.find(tool)), arguments)
    try #require(process.wait() == 0, "\(process.errors)")
    return process.output
  }

  /// Makes a self-signed certificate, and returns the flags that give it to a class.
  private func certificate(
    _ name: String, key: String = "rsa:2048", days: Int = 30,
    extensions: String = "subjectAltName=IP:127.0.0.1"
  ) throws -> [String] {
    let (crt, secret, request) = (path(name + ".crt"), path(name + ".key"), path(name + ".csr"))
    let settings = try folder.write(name + ".ext", Data(extensions.utf8))
    try run(
      "openssl",
      ["req", "-nodes", "-subj", "/CN=\(name)", "-keyout", secret, "-out", request, "-newkey"]
        + key.split(separator: " ").map(String.init))
    try run(
      "openssl",
      ["x509", "-req", "-in", request, "-signkey", secret, "-days", String(days)]
        + ["-out", crt, "-extfile", settings.path])
    return ["--certificate", crt, "--key", secret]
  }

  /// Holds a class while `body` runs, and returns what its join screen says.
  @discardableResult
  private func meet(_ arguments: [String], body: () throws -> Void = {}) throws -> String {
    let served = try ServedClass([Repository.binary.path], arguments + ["--folder", path("class")])
    let invitation = try served.command("join\nhelp", expecting: "Any other line")
    try body()
    try served.command("quit", expecting: "marks it")
    return invitation
  }

  private func expectPage(at link: String, trusting certificate: String) throws {
    let page = try run("curl", ["-sS", "--noproxy", "*", "--cacert", path(certificate), link])
    #expect(page.contains("Your name"))
  }

  private func refusal(_ arguments: [String]) throws -> String {
    let process = try ChildProcess(
      Repository.binary,
      ["class", "--plain", "--listen", ":0", "--folder", path("class")] + arguments)
    #expect(process.wait() == 2)
    #expect(process.errors.count { $0 == "\n" } == 1)
    return process.errors
  }

  @Test func aClassMovesToHTTPSAndStaysThere() throws {
    let port = try Tool.freePort()
    let link = "https://127.0.0.2:\(port)/"
    try meet(["--resume", "--listen", "127.0.0.2:\(port)", "--url", "http://127.0.0.2:\(port)"])
    let moved = try meet(["--resume", "--https"])
    #expect(moved.contains("Join: " + link) && moved.contains("learners need the new link"))
    let made = folder.read("class/tls.crt")
    for flags in [[], ["--url", link]] {
      let again = try meet(["--resume"] + flags) {
        try expectPage(at: link, trusting: "class/tls.crt")
      }
      #expect(again.contains("Join: " + link) && !again.contains("new link"))
    }
    #expect(folder.read("class/tls.crt") == made)

    let other = "https://127.0.0.3:\(port)/"
    try meet(["--resume", "--listen", "127.0.0.3:\(port)", "--url", ""]) {
      try expectPage(at: other, trusting: "class/tls.crt")
    }
    try meet(["--resume", "--no-https", "--url", "https://class.example.org"]) {
      let page = try run("curl", ["-sS", "--noproxy", "*", "http://127.0.0.3:\(port)/"])
      #expect(page.contains("Your name"))
    }
  }

  @Test func itKeepsTheTeachersCertificateButDoesNotOpenTheNetwork() throws {
    let port = try Tool.freePort()
    let own = try certificate("own", key: "ec -pkeyopt ec_paramgen_curve:P-384")
    let first = try meet(["--resume", "--listen", ":\(port)"] + own)
    #expect(!first.contains("refuse"))
    let register = folder.read("class/class.json").replacing("127.0.0.1", with: "0.0.0.0")
    _ = try folder.write("class/class.json", Data(register.utf8))
    for _ in 0..<2 {
      let again = try meet(["--resume"]) {
        try expectPage(at: "https://127.0.0.1:\(port)/", trusting: "own.crt")
      }
      #expect(again.contains("Join: https://127.0.0.1:\(port)/"))
      #expect(again.contains("add --listen 0.0.0.0:\(port)"))
    }
    try FileManager.default.removeItem(atPath: path("own.crt"))
    #expect(try refusal(["--resume"]).contains("another --certificate"))
  }

  @Test(arguments: [
    ("ed25519", "Ed25519"), ("ec -pkeyopt ec_paramgen_curve:P-521", "P-521"),
    ("ed448", "kind or size of key"),
    ("ec -pkeyopt ec_paramgen_curve:P-224", "kind or size of key"),
  ])
  func aKeyThatBrowsersRefuseGetsOneLine(key: String, message: String) throws {
    #expect(try refusal(certificate("own", key: key)).contains(message))
  }

  @Test func soDoAReversedChainAndAWrongUse() throws {
    let own = try certificate("own")
    _ = try certificate("signer")
    _ = try folder.write("own.crt", Data((folder.read("signer.crt") + folder.read("own.crt")).utf8))
    #expect(try refusal(own).contains("server's certificate first"))
    let client = try certificate("client", extensions: "extendedKeyUsage=clientAuth")
    #expect(try refusal(client).contains("serverAuth"))
  }

  @Test func aCertificateThatBrowsersWarnOfIsNamed() throws {
    #expect(try meet(certificate("old", days: -1)).contains("it expired on"))
    let wildcard = try certificate("any", extensions: "subjectAltName=DNS:*.example.org")
    #expect(try meet(["--resume"] + wildcard).contains("does not name 127.0.0.1"))
    #expect(try !meet(["--resume", "--url", "https://lab.example.org"]).contains("refuse"))
  }
}
