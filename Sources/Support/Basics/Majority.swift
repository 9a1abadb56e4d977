/// More than half of a group, such as etcd's voters.
public struct Majority: Sendable {
  /// The fewest members that are more than half.
  public let size: Int

  public init(of members: Int) { size = members / 2 + 1 }

  public func isReached(by count: Int) -> Bool { count >= size }

  /// How many of the `healthy` members may still fail. Negative if they are too few already.
  public func spare(among healthy: Int) -> Int { healthy - size }
}
