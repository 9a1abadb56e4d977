import Basics
import KubeAPI

// ping, and a kubectl that uses the pod's own token.
extension Shell {
  private static let account: String = "/var/run/secrets/kubernetes.io/serviceaccount/"

  mutating func ping(_ words: [String]) -> Int32? {
    let arguments = Arguments(words, valued: "c W w i")
    guard arguments.hasOnly("cW", names: ["sent", "received"]), arguments.operands.count == 1 else {
      return nil
    }
    var request = NetworkRequest(host: arguments.operands[0])
    request.port = 0
    return send(request, arguments, timeout: .seconds(1))
  }

  /// Reports one echo request, and sends the next. Two options of its own carry the counts.
  mutating func reportPing(_ response: NetworkResponse, _ client: Client) -> Int32 {
    let (host, arguments) = (client.request.host, client.arguments)
    guard let address = response.addresses.first else { return fail("ping: bad address '\(host)'") }
    let sent = (Int(UInt32(arguments["sent"] ?? "") ?? 0)) + 1
    let isAnswered = response.outcome != .timedOut
    let received = (Int(UInt32(arguments["received"] ?? "") ?? 0)) + (isAnswered ? 1 : 0)
    if sent == 1 { print("PING \(host) (\(address)): 56 data bytes\n") }
    if isAnswered { print("64 bytes from \(address): seq=\(sent - 1) ttl=62 time=0.300 ms\n") }
    guard sent >= Int(arguments["c"] ?? "") ?? .max else {
      let count = arguments["c"].map { ["-c", $0] } ?? []
      push(
        .sleep(until: now + (isAnswered ? .milliseconds(900) : .zero)),
        .invoke(["ping", host, "--sent=\(sent)", "--received=\(received)"] + count))
      return 0
    }
    print(
      "\n--- \(host) ping statistics ---\n\(sent) packets transmitted, \(received) packets received, "
        + "\((sent - received) * 100 / sent)% packet loss\n")
    return received > 0 ? 0 : 1
  }

  /// `kubectl get` and `kubectl delete`, with a resource and perhaps a name.
  mutating func kubectl(_ words: [String]) -> Int32? {
    let arguments = Arguments(words, valued: "n namespace")
    let operands = arguments.operands.flatMap { $0.split(separator: "/") }.map(String.init)
    guard arguments.hasOnly("nA", names: ["namespace", "all-namespaces"]),
      (2...3).contains(operands.count),
      operands[0] == "get" || operands[0] == "delete" && operands.count == 3,
      let kind = ResourceKind(commandLineName: operands[1])
    else { return nil }
    guard let token = files[Self.account + "token"].file?.text else {
      return fail(
        "The connection to the server localhost:8080 was refused - did you specify the right host or port?"
      )
    }
    let namespace =
      arguments.has("A", "all-namespaces")
      ? "" : arguments["n", "namespace"] ?? container.setup.metadata.namespace
    var request = NetworkRequest(host: "10.96.0.1", port: 443)
    request.path =
      APIRequest(.get, kind, namespace: namespace, name: operands.dropFirst(2).first ?? "").path
    (request.method, request.isSecure) = (operands[0] == "get" ? "GET" : "DELETE", true)
    request.headers = ["authorization": "Bearer " + token, "accept": NetworkRequest.kubectlText]
    return send(request, arguments, timeout: .seconds(30))
  }
}
