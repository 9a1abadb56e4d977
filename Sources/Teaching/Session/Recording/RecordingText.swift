import Scenarios

extension ClusterSession {
  /// The session's inputs as a replayable scenario file.
  public var recordingText: String {
    Recording.text(of: timeline, name: "plain")
  }
}
