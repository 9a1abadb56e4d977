import Basics
import KubeAPI

/// A `location` of nginx that has a `proxy_pass`, and a request that it passes on.
public struct ProxiedLocation: Sendable, Equatable {
  /// As the configuration writes it, such as `/api/` or `~ \.php$`.
  public let name: String
  /// The name of its server block, if the port has several.
  public let host: String?
  /// Nil if no request was found that gets there.
  public let path: String?

  public func request(to ip: String, port: Int32) -> NetworkRequest {
    var request = FrontPage.request(to: ip, port: port, path: path ?? "/")
    request.headers["host"] = host
    return request
  }
}

extension PodMachine {
  /// Changes nothing, not even a log.
  public func proxiedLocations(at socket: Socket, time: HostTime) -> [ProxiedLocation] {
    guard let (index, _, server) = listener(on: socket, at: lastRun),
      case .nginx(let site) = server.content
    else { return [] }
    let container = containers[index]
    let files = container.fileSystem(volumes)
    func isPassedOn(_ location: ProxiedLocation) -> Bool {
      let request = location.request(to: container.setup.podIP, port: socket.port)
      let exchange = container.exchange(
        request, from: container.setup.nodeIP, with: server, files, at: time)
      return exchange.page.upstream != nil
    }
    let places = site.listens.filter { $0.socket.port == socket.port }.map(\.server).unique
    return places.map { site.servers[$0] }.flatMap { block -> [ProxiedLocation] in
      let host = places.count > 1 ? block.sampleHost : nil
      let locations = block.children.flattened.all("location")
      return locations.filter { $0.children["proxy_pass"] != nil }.map { location in
        let name = location.arguments.joined(separator: " ")
        let candidates = block.paths(to: location).map {
          ProxiedLocation(name: name, host: host, path: $0)
        }
        return candidates.first(where: isPassedOn)
          ?? ProxiedLocation(name: name, host: host, path: nil)
      }
    }
  }
}

extension NginxDirective {
  /// No site is likely to have a file of this name.
  private static let unusedName: String = "orrery"

  /// A host that a server block answers for.
  fileprivate var sampleHost: String? {
    let name = children["server_name"]?.arguments[0]
    return name.map { String($0.trimmingPrefix(".")).replacing("*", with: Self.unusedName) }
  }

  /// The paths by which a request to this server block may come to one of its locations.
  fileprivate func paths(to location: NginxDirective) -> [String] {
    let name = location.selector.path
    let isNamed = name.first == "@"
    let entries = children.flattened.all("location").filter { entry in
      isNamed ? entry.children["try_files"]?.arguments.last == name : entry.isSame(as: location)
    }
    return entries.flatMap { entry in
      entry.samplePaths.filter { locations(for: $0).first?.isSame(as: entry) == true }
    }
  }

  private func isSame(as other: NginxDirective) -> Bool {
    place == other.place && arguments == other.arguments
  }

  /// Paths that a location may match. The caller tries them.
  private var samplePaths: [String] {
    let (modifier, written) = selector
    guard modifier.first == "~" else { return [written, written + Self.unusedName] }
    let text = Self.sampleText(matching: written)
    return [text, "/" + text, "/" + Self.unusedName + text].filter { $0.first == "/" }
  }

  /// A text that the usual regular expressions match: it takes the first of each choice, and leaves
  /// out what is optional.
  private static func sampleText(matching pattern: String) -> String {
    var text = pattern.replacing(/\(\?(:|P?<\w+>)/, with: "(")
    text.replace(/\\d|\[0-9\]/, with: "1")
    text.replace(/\\w|\[\^[^\]]*\]/, with: "a")
    text.replace(/\[([^\]])[^\]]*\]/) { $0.1 }
    text.replace(/(\([^()]*\)|\\?[^()])[*?]/, with: "")
    text.replace(/\|[^()]*/, with: "")
    text.replace(/\\(.)|[()^$+]/) { $0.1 ?? "" }
    return text
  }
}
