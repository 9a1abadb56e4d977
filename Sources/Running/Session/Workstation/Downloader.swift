import Basics
import ContainerModel
import KubeAPI

/// Downloads with the system's `curl`, and only from hosts that the user has typed. So a recording
/// whose commands are still running cannot reach a host of its own choice.
struct Downloader: Sendable {
  /// Names that are reserved for examples and private use, which courses give their Ingresses.
  private static let reserved: [String] = [
    "example", "example.com", "example.net", "example.org", "internal", "invalid", "local", "test",
  ]

  /// False in a lesson or a drill.
  var isOn: Bool = true
  let transfers: Transfers = Transfers()
  private var hosts: Set<String> = []

  mutating func note(typed line: String) {
    for word in line.split(whereSeparator: { $0.isWhitespace || "'\"=,;|&()<>`".contains($0) }) {
      if hosts.count < 10_000, let host = Self.authority(of: String(word)) { hosts.insert(host) }
    }
  }

  /// Nil unless it has a dot or a port.
  private static func authority(of url: String) -> String? {
    let text = url[(url.firstRange(of: "://")?.upperBound ?? url.startIndex)...].prefix {
      !"/?#".contains($0)
    }.lowercased()
    return text.contains { ".:".contains($0) } ? text : nil
  }

  private func isSimulated(_ url: String) -> Bool {
    let name = "." + (Self.authority(of: url) ?? "").prefix { $0 != ":" }
    return !isOn || Self.reserved.contains { name.hasSuffix("." + $0) }
  }

  /// Starts the download that a request needs, if any. Returns whether it can be answered now.
  func prepare(_ request: FileRequest) -> Bool {
    guard case .download(let followsRedirects) = request.need else { return true }
    if let hasEnded = transfers.hasEnded(request) { return hasEnded }
    let isTyped = hosts.contains(Self.authority(of: request.path) ?? "")
    guard isTyped, !isSimulated(request.path) else { return true }
    transfers.start(request, followsRedirects: followsRedirects)
    return false
  }

  /// Call it once `prepare` has returned true.
  func takeAnswer(to request: FileRequest) -> (Download.Answer, FileNote?) {
    let url = request.path
    guard let answer = transfers.takeAnswer(to: request) else {
      let note = FileNote(text: "not downloaded, since you have not typed its host: " + url)
      return (.declined, isSimulated(url) ? nil : note)
    }
    guard case .response(let status, _, let body) = answer else {
      return (answer, FileNote(text: "tried the real network, and downloaded nothing: " + url))
    }
    guard status < 300 else {
      return (answer, FileNote(text: "the real network answered \(status): " + url))
    }
    let size = counted(body.byteCount, "byte")
    return (answer, FileNote(text: "downloaded \(size) from the real network: " + url))
  }
}
