import Scenarios

extension ClusterSession {
  /// A recording of what was done.
  public var recordingText: String {
    Recording.text(of: timeline, name: "plain")
  }
}
