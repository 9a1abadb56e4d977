import Engine
import Etcd

/// A restore's `--initial-cluster`, and the checks that etcdutl makes before it opens the snapshot
/// (`VerifyBootstrap` in server/config).
struct InitialCluster {
  typealias Member = (name: String, peerURLs: [String])

  /// etcdutl's defaults.
  static let defaultName: String = "default"
  static let defaultURL: String = "http://localhost:2380"

  private(set) var members: [Member] = []

  init(_ members: [Member]) { self.members = members }

  /// Parses `a=https://a:2380,b=…`.
  init(parsing text: String) throws(EtcdctlProblem) {
    for part in text.split(separator: ",") {
      let name = String(part.prefix { $0 != "=" })
      let url = try Self.url(part.dropFirst(name.count + 1))
      if let known = members.firstIndex(where: { $0.name == name }) {
        members[known].peerURLs = (members[known].peerURLs + [url]).sorted()
      } else {
        members.append((name, [url]))
      }
    }
  }

  /// Parses `--initial-advertise-peer-urls`.
  static func urls(_ list: String) throws(EtcdctlProblem) -> [String] {
    try list.split(separator: ",", omittingEmptySubsequences: false).map(url).sorted()
  }

  private static func url(_ written: Substring) throws(EtcdctlProblem) -> String {
    let text = written.split(whereSeparator: \.isWhitespace).joined(separator: " ")
    let scheme = text.prefix { $0 != ":" }
    let rest = text.dropFirst(scheme.count)
    if scheme.first?.isNumber == true, !rest.isEmpty {
      throw refusal("parse \"\(text)\": first path segment in URL cannot contain colon")
    }
    guard ["http", "https", "unix", "unixs"].contains(scheme), !rest.isEmpty else {
      throw refusal("URL scheme must be http, https, unix, or unixs: " + text)
    }
    guard scheme.hasPrefix("http") else { return text }
    let location = rest.trimmingPrefix("://")
    let address = location.prefix { $0 != "/" }
    guard location != rest, let port = EtcdURL(String(address)).port else {
      throw refusal("URL address does not have the form \"host:port\": " + text)
    }
    guard port.allSatisfy(\.isNumber) else {
      throw refusal("parse \"\(text)\": invalid port \":\(port)\" after host")
    }
    guard address == location else { throw refusal("URL must not contain a path: " + text) }
    return text
  }

  /// The member must be listed, with the URLs that it advertises. A name equals its address.
  ///
  /// - Parameter lookUp: gives the address of a host name.
  func check(_ name: String, advertises advertised: [String], lookUp: (String) -> String?)
    throws(EtcdctlProblem)
  {
    guard let listed = members.first(where: { $0.name == name })?.peerURLs else {
      throw Self.refusal(
        "couldn't find local name \"\(name)\" in the initial cluster configuration")
    }
    guard let difference = Self.difference(advertised, listed, lookUp) else { return }
    let all = advertised.joined(separator: ",")
    let missing = listed.filter { !advertised.contains($0) }
    guard missing.isEmpty else {
      throw Self.refusal(
        "--initial-cluster has \(Self.text([(name, missing)])) but missing from "
          + "--initial-advertise-peer-urls=\(all) (\(difference))")
    }
    let surplus = advertised.filter { !listed.contains($0) }.joined(separator: ",")
    let flag = "--initial-cluster=" + Self.text([(name, advertised)])
    throw Self.refusal(
      surplus.isEmpty
        ? "failed to resolve \(all) to match \(flag) (\(difference))"
        : "--initial-advertise-peer-urls has \(surplus) but missing from \(flag)")
  }

  func checkForDuplicates() throws(EtcdctlProblem) {
    let urls = members.flatMap(\.peerURLs)
    guard Set(urls).count < urls.count else { return }
    throw Self.refusal("initial cluster \(Self.text(members)) has duplicate url")
  }

  /// Nil if two sorted lists name the same addresses.
  private static func difference(_ a: [String], _ b: [String], _ lookUp: (String) -> String?)
    -> String?
  {
    guard a != b else { return nil }
    guard a.count == b.count else { return "len(\(quoted(a))) != len(\(quoted(b)))" }
    var resolved: [String] = []
    for text in a + b {
      let url = EtcdURL(text)
      // etcd does not resolve `localhost`.
      let isLiteral = url.isLoopback || url.host.allSatisfy { $0.isNumber || $0 == "." }
      guard let address = isLiteral ? url.host : lookUp(url.host) else {
        return "failed to resolve \"\(text)\" (lookup \(url.host): no such host)"
      }
      resolved.append("\(text.prefix { $0 != ":" })://\(address):\(url.port ?? "")")
    }
    let pairs = zip(resolved.prefix(a.count).sorted(), resolved.suffix(b.count).sorted())
    return pairs.first { $0 != $1 }.map { "resolved urls: \"\($0)\" != \"\($1)\"" }
  }

  private static func quoted(_ urls: [String]) -> String {
    "[" + urls.map(\.debugDescription).joined(separator: " ") + "]"
  }

  private static func text(_ members: [Member]) -> String {
    let pairs = members.flatMap { member in member.peerURLs.map { "\(member.name)=\($0)" } }
    return pairs.sorted().joined(separator: ",")
  }

  private static func refusal(_ text: String) -> EtcdctlProblem { EtcdctlProblem(text, code: 1) }
}
