import ContainerModel
import Basics
import KubeAPI

/// Identifies a pod sandbox within one runtime. The number fits in a timer's payload; `text` is the
/// displayed ID.
@frozen
public struct SandboxID: Hashable, Comparable, Sendable {
  public var rawValue: UInt64
  public init(rawValue: UInt64) { self.rawValue = rawValue }
  public static func < (a: SandboxID, b: SandboxID) -> Bool { a.rawValue < b.rawValue }
  /// 64 hexadecimal digits.
  public var text: String { Hexadecimal.text(rawValue ^ 0x5A5A_0000_0000_0000) }
}

/// Identifies a container within one runtime.
@frozen
public struct ContainerID: Hashable, Comparable, Sendable {
  public var rawValue: UInt64
  public init(rawValue: UInt64) { self.rawValue = rawValue }
  public static func < (a: ContainerID, b: ContainerID) -> Bool { a.rawValue < b.rawValue }
  /// 64 hexadecimal digits.
  public var text: String { Hexadecimal.text(rawValue) }
}

/// The parameters for creating a sandbox (`PodSandboxConfig`).
public struct SandboxConfig: Sendable {
  public var pod: ObjectKey
  public var uid: UID
  public var hostNetwork: Bool
  /// 0 for the first sandbox of the pod.
  public var attempt: Int32
  /// The memory limit of the pod's cgroup is too low for runc itself.
  var isTooSmall: Bool = false
}

/// The parameters for creating a container (`ContainerConfig`).
public struct ContainerConfig: Sendable {
  var setup: ContainerSetup
  /// How often this container was started before.
  var attempt: Int32

  var name: String { setup.spec.name }
  var image: String { setup.spec.image }
  /// The grace period to use if the pod becomes an orphan.
  var gracePeriodSeconds: Int64 { setup.podSpec.terminationGracePeriodSeconds ?? 30 }
}

/// A call of the kubelet to the container runtime (CRI v1).
public struct CRIRequest: Sendable {
  public enum Call: Sendable {
    /// `Status`.
    case status
    /// `UpdateRuntimeConfig`: the network configuration the node was given.
    case updateRuntimeConfig(podCIDR: String)
    case runPodSandbox(SandboxConfig)
    case stopPodSandbox(SandboxID)
    /// Removes the containers of the sandbox too.
    case removePodSandbox(SandboxID)
    case createContainer(SandboxID, ContainerConfig)
    case startContainer(ContainerID)
    /// Sends SIGTERM now and SIGKILL after `timeout`. The response comes when the container has
    /// exited.
    case stopContainer(ContainerID, timeout: Span)
    case removeContainer(ContainerID)
    /// `ListPodSandbox`, `ListContainers` and `ListImages` in one consistent response.
    case list
    case pullImage(String)
    indirect case inspect(Inspection)
  }

  /// A call that reaches into containers. For logs, HTTP hooks and mounted files, the real kubelet
  /// uses the node's disk and network instead.
  public enum Inspection: Sendable {
    case log(ContainerID, LogOptions)
    case exec(ContainerID, ExecOptions)
    case hook(ContainerID, JSONValue)
    /// New metadata, ConfigMaps and Secrets for the container's pod.
    case update(ContainerID, Pod, [APIObject])
    case usage
  }

  public var id: UInt64
  public var call: Call
  /// The trace record that caused the call.
  public var cause: TraceID
  /// The call's deadline on the host's monotonic clock; nil for no timeout. gRPC passes it on to
  /// the runtime.
  var deadline: Tick?

  func isAwaited(at now: Tick) -> Bool { deadline.map { now < $0 } ?? true }
}

extension CRIRequest.Call {
  /// The call's timeout (`runtimeRequestTimeout`, as applied by
  /// `cri-client/pkg/remote_runtime.go`); nil for a pull, which has none.
  var timeout: Span? {
    let usual = Span.minutes(2)
    switch self {
    case .runPodSandbox: return usual * 2
    case .stopContainer(_, let grace): return usual + grace
    case .pullImage, .inspect(.hook): return nil
    default: return usual
    }
  }
}

public struct CRIResponse: Sendable {
  public enum Result: Sendable {
    case done
    case status(RuntimeStatus)
    case sandbox(SandboxID, ip: String)
    case container(ContainerID)
    case started(at: Timestamp)
    case image(ImageInfo)
    case list(RuntimeSnapshot)
    indirect case output(ContainerOutput)
    case usage([PodUsage])
    case failure(CRIError)
  }
  public var id: UInt64
  public var result: Result
}

/// An event that the runtime pushes to the kubelet (`GetContainerEvents`).
public enum ContainerEvent: Sendable {
  case exited(ContainerID, ContainerExit)
  case sandboxStopped(SandboxID)
  /// A dead container was removed, and not by the kubelet.
  case removed(ContainerID)
  /// The container's injected probe faults have changed. The real kubelet finds out by probing;
  /// `Prober.swift` explains why this one is notified.
  case probesChanged(ContainerID, ProbeFaults)
  /// Its probe results or its usage have changed.
  case changed(ContainerID, ContainerReport)
}

/// A message from the runtime to the kubelet.
public enum CRIMessage: Sendable {
  case response(CRIResponse)
  case event(ContainerEvent)
}

/// A gRPC error of the runtime.
public struct CRIError: Error, Sendable, Equatable {
  /// `NotFound`, `Unknown`, `DeadlineExceeded`, …
  public var code: String
  public var message: String
  public init(code: String = "Unknown", _ message: String) {
    self.code = code
    self.message = message
  }
  /// As the kubelet prints it.
  public var text: String { "rpc error: code = \(code) desc = \(message)" }

  static let deadlineExceeded = CRIError(code: "DeadlineExceeded", "context deadline exceeded")
}

public struct RuntimeStatus: Sendable, Equatable {
  public var isRuntimeReady: Bool
  public var isNetworkReady: Bool
}

public struct ImageInfo: Sendable, Equatable {
  /// The full reference: `docker.io/library/nginx:1.27`.
  public var reference: String
  /// `docker.io/library/nginx@sha256:…`.
  public var repoDigest: String
  public var sizeBytes: Int64
}

/// How a container ended.
public struct ContainerExit: Sendable, Equatable {
  public var exitCode: Int32
  /// `Completed`, `Error`, `OOMKilled`, `StartError`, or `Unknown` after a power loss.
  public var reason: String
  public var message = ""
  public var finishedAt: Timestamp
}

/// A snapshot of a container runtime's state.
public struct RuntimeSnapshot: Sendable {
  public struct Sandbox: Sendable {
    public var id: SandboxID
    public var pod: ObjectKey
    public var uid: UID
    public var isReady: Bool
    public var ip: String
    public var attempt: Int32
    public var createdAt: Timestamp
  }
  public enum State: UInt8, Sendable { case created, running, exited }
  public struct Container: Sendable {
    public var id: ContainerID
    public var sandbox: SandboxID
    public var pod: ObjectKey
    public var uid: UID
    public var name: String
    public var attempt: Int32
    public var image: String
    public var state: State
    public var createdAt: Timestamp
    public var startedAt: Timestamp?
    public var exit: ContainerExit?
    public var probeFaults: ProbeFaults
    var report: ContainerReport
    public var gracePeriodSeconds: Int64
  }
  /// In order of creation.
  public var sandboxes: [Sandbox] = []
  /// In order of creation.
  public var containers: [Container] = []
  public var images: [ImageInfo] = []
  public init() {}
}

/// Generates deterministic IDs that look like hashes.
enum Hexadecimal {
  /// 64 digits that depend on `seed` only.
  static func text(_ seed: UInt64) -> String {
    let digits = Array("0123456789abcdef".utf8)
    var bytes: [UInt8] = []
    bytes.reserveCapacity(64)
    var state = seed
    for _ in 0..<4 {
      state &+= 0x9E37_79B9_7F4A_7C15
      var z = state
      z = (z ^ (z >> 30)) &* 0xBF58_476D_1CE4_E5B9
      z = (z ^ (z >> 27)) &* 0x94D0_49BB_1331_11EB
      z ^= z >> 31
      for shift in stride(from: 60, through: 0, by: -4) {
        bytes.append(digits[Int(z >> UInt64(shift) & 15)])
      }
    }
    return String(decoding: bytes, as: UTF8.self)
  }

  /// A version 4 UUID in the form of the kernel's `boot_id` and of the firmware's `product_uuid`.
  static func uuid(_ seed: UInt64) -> String {
    var digits = Array(text(seed).utf8.prefix(32))
    digits[12] = UInt8(ascii: "4")
    // The variant takes the two top bits of its digit.
    digits[16] = Array("89ab".utf8)[Int(digits[16]) % 4]
    for place in [20, 16, 12, 8] { digits.insert(UInt8(ascii: "-"), at: place) }
    return String(decoding: digits, as: UTF8.self)
  }

  /// A number that depends on `text` only.
  static func hash(_ text: String) -> UInt64 {
    var digest = Digest()
    digest.combine(text)
    return digest.value
  }
}

extension CRIRequest {
  /// Completes a call that creates a container.
  public mutating func supply(_ surroundings: (ContainerSetup) -> Surroundings) {
    guard case .createContainer(let sandbox, var config) = call else { return }
    config.setup.surroundings = surroundings(config.setup)
    call = .createContainer(sandbox, config)
  }
}
