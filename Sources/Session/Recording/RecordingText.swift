import Scenarios

extension ClusterSession {
  /// A recording of what was done.
  public var recordingText: String {
    var recording = Recording(timeline.world.spec)
    var text = recording.header(name: "plain")
    for input in timeline.inputs {
      text += recording.step(input.input, at: input.at, events: input.events)
    }
    return text + recording.end(timeline.world)
  }
}
