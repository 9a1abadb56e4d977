/// The probes of a container that fail because of an injected fault.
public struct ProbeFaults: OptionSet, Sendable, Hashable {
  public let rawValue: UInt8
  public init(rawValue: UInt8) { self.rawValue = rawValue }
  public static let liveness = ProbeFaults(rawValue: 1)
  public static let readiness = ProbeFaults(rawValue: 2)
  public static let startup = ProbeFaults(rawValue: 4)
}
