import Basics
import KubeAPI

/// `pods/log` and `pods/exec`.
extension RESTCall {
  /// The first byte of each message in the `channel.k8s.io` WebSocket protocols.
  private enum Channel: UInt8 {
    case output = 1
    case errorOutput, status
  }

  mutating func readContainerOptions(_ url: RequestURL) throws(APIStatus) {
    let container: String = url["container"] ?? ""
    if request.subresource == .exec {
      guard !url.flag("tty") else {
        throw .badRequest("Orrery does not simulate terminals: run one command, without -t")
      }
      sendsInput = url.flag("stdin")
      request = .exec(
        in: request.key, ExecOptions(container: container, command: url.all("command")))
      return
    }
    func number(_ name: String, atLeast least: Int) throws(APIStatus) -> Int64? {
      guard let value: Int = try url.integer(name) else { return nil }
      guard value >= least else { throw .badRequest("\(name) must be at least \(least)") }
      return Int64(value)
    }
    var options: LogOptions = LogOptions()
    options.container = container
    options.previous = url.flag("previous")
    options.timestamps = url.flag("timestamps")
    options.tailLines = try number("tailLines", atLeast: 0)
    options.limitBytes = try number("limitBytes", atLeast: 1)
    options.sinceSeconds = try number("sinceSeconds", atLeast: 1)
    if let text: String = url["sinceTime"] {
      options.sinceTime = Timestamp(rfc3339: text)
      if options.sinceTime == nil { throw .badRequest("sinceTime must be an RFC 3339 time") }
    }
    followsLog = url.flag("follow")
    request = .log(of: request.key, options)
  }

  /// The binary WebSocket messages of an exec response.
  public func execFrames(_ response: APIResponse) -> [[UInt8]] {
    func frames(_ channel: Channel, _ bytes: [UInt8]) -> [[UInt8]] {
      bytes.isEmpty ? [] : [[channel.rawValue] + bytes]
    }
    switch response {
    case .warned(_, let inner): return execFrames(inner)
    case .output(let output):
      return frames(.output, Array(output.stdout.utf8))
        + frames(.errorOutput, Array(output.stderr.utf8))
        + frames(.status, Self.exitStatus(Int(output.exitCode)).encoded())
    case .status(let status): return frames(.status, status.document(about: .pod).encoded())
    default: return execFrames(.status(.internalError("the exec returned no output")))
    }
  }

  private static func exitStatus(_ code: Int) -> JSONValue {
    guard code != 0 else { return .fields(["status": "Success"]) }
    let cause: JSONValue = .fields(["reason": "ExitCode", "message": String(code)])
    return .fields([
      "status": "Failure", "message": "command terminated with non-zero exit code: \(code)",
      "reason": "NonZeroExitCode", "details": JSONValue.fields(["causes": [cause]]),
    ])
  }
}
