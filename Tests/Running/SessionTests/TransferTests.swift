import Foundation
import SessionSupport
import TestSupport
import Testing

@testable import Session

/// Downloads from a server on the loopback address that redirects, packs and stalls.
@Suite(
  .enabled(if: ["curl", "python3"].allSatisfy { Tool.find($0) != nil }, "needs curl and python3"))
final class TransferTests {
  private static let program = """
    import gzip, http.server
    class Pages(http.server.BaseHTTPRequestHandler):
        def log_message(self, *_): pass
        def do_GET(self):
            hops = int(self.path[1:]) if self.path[1:].isdigit() else 0
            self.send_response(302 if hops else 200)
            if hops: self.send_header('Location', f'/{hops - 1}')
            self.send_header('Content-Encoding', 'gzip')
            self.end_headers()
            self.wfile.write(gzip.compress(bytes(17 << 20) if self.path == '/huge' else b'arrived'))
            if self.path == '/stalls': self.rfile.read()
    server = http.server.ThreadingHTTPServer(('127.0.0.1', 0), Pages)
    print(server.server_port, end='', flush=True)
    server.serve_forever()
    """

  private let server: Foundation.Process = Foundation.Process()
  private let url: String
  private var bench: Workbench

  init() throws {
    bench = try Workbench()
    let pipe = Pipe()
    server.executableURL = URL(fileURLWithPath: "/usr/bin/env")
    server.arguments = ["python3", "-c", Self.program]
    server.standardOutput = pipe
    try server.run()
    let port = String(decoding: pipe.fileHandleForReading.availableData, as: UTF8.self)
    url = "http://127.0.0.1:" + port
  }

  deinit { kill(server.processIdentifier, SIGKILL) }

  private func fetch(_ page: String) -> String {
    bench.run("curl -sSL \(url)/\(page)")
    while bench.session.isDownloading {
      usleep(10_000)
      bench.settle()
    }
    return bench.session.command?.text ?? ""
  }

  @Test func tenRedirectsAndSixteenUnpackedMebibytesAreTheLimits() {
    #expect(fetch("10").hasPrefix("arrived"))
    #expect(fetch("11").contains("curl: (47)"))
    #expect(fetch("huge").contains("at most 16 MiB"))
  }

  @Test(arguments: ["wget", "kubectl apply -f"])
  func controlCStopsADownloadAndTheShellGoesOn(program: String) {
    bench.run("\(program) \(url)/stalls; touch after")
    let start = bench.session.timeline.now
    while bench.session.download?.byteCount == 0 { usleep(10_000) }
    bench.settle()
    #expect(bench.session.download?.byteCount == 7 && bench.session.timeline.now == start)
    bench.session.perform(.interrupt)
    #expect(!bench.session.isDownloading)
    bench.type("\(program) \(url)/stalls; touch after")
    #expect(bench.session.isDownloading)
    bench.session.perform(.typeInShell([3]))
    bench.settle()
    #expect(bench.type("echo alive") == "alive")
    #expect(!bench.session.isDownloading && bench.contents(of: ".").isEmpty)
  }
}
