import Basics
import Engine
import Etcd
import MVCC

/// An etcdctl command, as a state machine over requests and responses.
protocol EtcdctlVerb: Sendable {
  /// Whether the command is read-only: it changes no key, lease, alarm or member.
  var isReading: Bool { get }
  mutating func begin(_ io: inout EtcdctlIO) throws(EtcdctlProblem)
  mutating func receive(
    _ answer: EtcdctlAnswer, _ call: EtcdctlCall, _ io: inout EtcdctlIO
  ) throws(EtcdctlProblem)
  /// Called at the wake-up time that the verb requested.
  mutating func wake(_ io: inout EtcdctlIO) throws(EtcdctlProblem)
}

extension EtcdctlVerb {
  var isReading: Bool { false }

  mutating func receive(
    _ answer: EtcdctlAnswer, _ call: EtcdctlCall, _ io: inout EtcdctlIO
  ) throws(EtcdctlProblem) {}
  mutating func wake(_ io: inout EtcdctlIO) throws(EtcdctlProblem) {}
}

/// A request from a verb.
struct EtcdctlCall: Sendable {
  var request: EtcdRequest
  /// The hosts to try, in order.
  var hosts: [String]
  /// An ID that the verb uses to match the response.
  var tag = 0
  /// Nil to wait indefinitely.
  var timeout: Span?
  /// When it was made.
  var madeAt = Tick.zero
}

enum EtcdctlAnswer: Sendable {
  case response(EtcdResponse, EtcdHeader)
  /// A server or connection error, as the text after `Error:`.
  case failure(String)
  case watch(WatchResponse, EtcdHeader)
  case watchCanceled(EtcdError, compactRevision: Int64)
}

/// The context, output and requests of one step of a verb.
struct EtcdctlIO {
  let now: Tick
  let arguments: EtcdctlArguments
  /// Hosts with a member, in order.
  let members: [String]
  /// Hosts where etcd is running, in order.
  let running: [String]
  let initialCluster: [(name: String, peerURLs: [String])]
  let hasKubernetes: Bool
  /// The IP addresses of `members`.
  let addresses: [String?]
  let printer: EtcdctlPrinter
  let shell: (any EtcdMachine)?

  var output = ""
  var errorOutput = ""
  var calls: [EtcdctlCall] = []
  /// Inputs other than requests, for etcdutl and the etcd command.
  var inputs: [Input] = []
  var exitCode: Int32?
  var wakeAt: Tick?
  /// Whether the call stays open after its first response.
  var isStreaming = false

  mutating func print(_ line: String) { output += line + "\n" }
  mutating func warn(_ line: String) { errorOutput += line + "\n" }
  mutating func end(_ code: Int32 = 0) { exitCode = code }

  /// Sends a request to one of `hosts`, which default to the command's endpoints.
  mutating func call(
    _ request: EtcdRequest, at hosts: [String]? = nil, tag: Int = 0, timeout: Span? = nil,
    isPatient: Bool = false
  ) {
    let span = isPatient ? timeout : timeout ?? commandTimeout
    calls.append(
      EtcdctlCall(
        request: request, hosts: hosts ?? endpoints.map(\.host), tag: tag, timeout: span,
        madeAt: now))
  }

  /// `--command-timeout`, 5 s unless it is given.
  var commandTimeout: Span {
    (try? arguments.span("command-timeout")).flatMap { $0 } ?? .seconds(5)
  }

  /// The names and hosts in `--endpoints`. Defaults to all members, as if ETCDCTL_ENDPOINTS listed
  /// them.
  var endpoints: [(name: String, host: String)] {
    guard let given = arguments.endpoints else {
      return members.map { ("https://\($0):2379", $0) }
    }
    return given.map { endpoint in
      let host: String = Self.host(of: endpoint)
      let isClientPort: Bool = EtcdURL(endpoint).port ?? "2379" == "2379"
      return (endpoint, isClientPort ? member(at: endpoint) ?? host : host)
    }
  }

  /// The endpoints that `--cluster` takes from the member list.
  func clientEndpoints(of list: [ClusterMember]) -> [(name: String, host: String)] {
    list.flatMap(\.clientURLs).map { ($0, member(at: $0) ?? Self.host(of: $0)) }
  }

  /// The member that a URL names by host name or address. Runbooks assume a shell on a member's
  /// host, so on the user's machine loopback means the first running member.
  func member(at text: String) -> String? {
    let url: EtcdURL = EtcdURL(text)
    if url.isLoopback, let shell { return members.first { $0 == shell.name } }
    if url.isLoopback { return running.first ?? members.first }
    return zip(members, addresses).first { $0 == url.host || $1 == url.host }?.0
  }

  /// `https://master-1:2379`, `master-1:2379` and `master-1` all give the same host.
  static func host(of endpoint: String) -> String { EtcdURL(endpoint).host }
}
