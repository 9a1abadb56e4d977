import Basics

extension Note {
  /// How a container has come to run.
  public struct ContainerStart: Sendable, Equatable {
    public let image: String
    /// False if the node had the image already.
    public let wasPulled: Bool
    /// Whether this is the first run of a container that is not an init container.
    public let isFirstOfApp: Bool

    public init(image: String, wasPulled: Bool, isFirstOfApp: Bool) {
      self.image = image
      self.wasPulled = wasPulled
      self.isFirstOfApp = isFirstOfApp
    }
  }

  /// How a component's process has come to run.
  public enum ProcessStart: Sendable, Equatable {
    /// For the first time since its machine was powered on.
    case atBoot
    /// The delay is its supervisor's. It is zero if the process was kept from running.
    case again(delay: Span)
  }
}
