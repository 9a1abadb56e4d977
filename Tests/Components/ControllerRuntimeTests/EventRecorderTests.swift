import Basics
import KubeAPI
import Testing

@testable import ControllerRuntime

@Suite struct EventRecorderTests {
  private let time = HostTime(monotonic: .zero + .seconds(1), wall: Timestamp(microseconds: 1))

  private func event(
    _ recorder: inout EventRecorder, _ pod: APIObject, _ reason: String, _ message: String
  ) throws -> Event {
    let said = EventRecorder.RecordedEvent(
      target: TargetReference(pod), type: "Normal", reason: reason, message: message, time: time)
    let correlated = recorder.correlate(said, at: time.monotonic)
    guard case .object(let object)? = correlated?.request.body else { throw NoEvent() }
    return try #require(object.event)
  }
  private struct NoEvent: Error {}

  /// Records `count` events and returns for each its patch, "created", or nil if it was filtered
  /// out.
  private func patches(
    _ recorder: inout EventRecorder, _ count: Int, type: String = "Normal",
    _ message: (Int) -> String
  ) -> [JSONValue?] {
    let pod = Pod(name: "web-1", namespace: "default").boxed
    return (0..<count).map { turn in
      let said = EventRecorder.RecordedEvent(
        target: TargetReference(pod), type: type, reason: "Scaled", message: message(turn),
        time: time)
      guard let request = recorder.correlate(said, at: time.monotonic)?.request else { return nil }
      guard case .patch(let patch)? = request.body else { return .string("created") }
      return patch.document
    }
  }

  /// After ten different messages with the same reason, they are combined into one Event that shows
  /// the latest.
  @Test func similarEventsAreCombinedIntoOne() {
    var recorder = EventRecorder(component: "deployment-controller")
    let asked = patches(&recorder, 13) { "Scaled to \($0)" }
    #expect(asked.prefix(10).allSatisfy { $0 == .string("created") })
    #expect(asked[10]?["count"] == .integer(2) && asked[12]?["count"] == .integer(4))
    #expect(
      asked[12]?["message"] == .string("(combined from similar events): Scaled to 12"))
  }

  /// The 26th event of a type is dropped but counted. Each type has its own burst of 25.
  @Test func whatIsFilteredIsCounted() throws {
    var recorder = EventRecorder(component: "kubelet", host: "worker-1")
    let asked = patches(&recorder, 40) { _ in "Back-off" }
    #expect(asked[24]?["count"] == .integer(25))
    #expect(asked[25...].allSatisfy { $0 == nil })
    #expect(patches(&recorder, 1, type: "Warning") { _ in "Back-off" } == [.string("created")])
    let later = HostTime(
      monotonic: time.monotonic + .minutes(5), wall: time.wall + .minutes(5))
    let said = EventRecorder.RecordedEvent(
      target: TargetReference(Pod(name: "web-1", namespace: "default").boxed), type: "Normal",
      reason: "Scaled", message: "Back-off", time: later)
    let request = recorder.correlate(said, at: later.monotonic)?.request
    guard case .patch(let patch)? = request?.body else { throw NoEvent() }
    #expect(patch.document["count"] == .integer(41))
  }

  @Test func eventsAboutOneObjectShareWhatTheySayOfIt() throws {
    var recorder = EventRecorder(component: "kubelet", host: "worker-1")
    let one = Pod(name: "web-1", namespace: "default").boxed
    let two = Pod(name: "web-2", namespace: "default").boxed
    let created = try event(&recorder, one, "Created", "Created container: web")
    let started = try event(&recorder, one, "Started", "Started container web")
    let other = try event(&recorder, two, "Created", "Created container: web")
    #expect(created.$involvedObject.isIdentical(to: started.$involvedObject))
    #expect(started.involvedObject.name == "web-1" && other.involvedObject.name == "web-2")
    #expect(other.message == created.message && created.message != started.message)
  }
}
