import Basics
import KubeAPI

/// Sends `events.k8s.io/v1` Events, as the scheduler does (client-go's `tools/events`). Each is
/// sent independently, and tried 12 times about 10 s apart if no server is reachable. Repeats about
/// the same revision of an object form a series. The second occurrence is written at once; later
/// ones every 30 minutes, or after 6 minutes without a repeat.
///
/// The owner sends each `EventRequest` that it gets, and passes back the response with its number.
public struct EventSeriesBroadcaster: Sendable {
  private struct Attempt: Sendable {
    var request: APIRequest
    /// The create request to fall back on, if `request` is a patch.
    var whole: APIRequest?
    /// Whether the Event is a series, even after the patch has fallen back to a create.
    var isSeries: Bool
    var cause: TraceID
    var failures = 0
  }

  /// A series ends after this long without a repeat.
  public static let finishTime = Span.minutes(6)
  /// An ongoing series is rewritten at this interval, so that its TTL does not expire.
  public static let refreshTime = Span.minutes(30)

  private let reporter: Shared<Event.Reporter>
  /// The Events and their series, keyed by a digest of the fields that identify a repeat.
  private var known = LookupTable<UInt64, Event>()
  private var attempts = LookupTable<UInt64, Attempt>()
  private var lastNumber: UInt64 = 0
  private var names = EventNames()

  /// - Parameters:
  ///   - controller: the reporting controller: `default-scheduler`.
  ///   - host: the host it runs on, a part of the reporting instance.
  public init(controller: String, host: String) {
    var reporter = Event.Reporter()
    reporter.reportingComponent = controller
    reporter.reportingInstance = controller + "-" + host
    self.reporter = Shared(wrappedValue: reporter)
  }

  /// The number of Events in flight or waiting for a retry.
  public var count: Int { attempts.count }

  /// The most failed attempts of any pending Event.
  public var failures: Int { attempts.sortedKeys.compactMap { attempts[$0]?.failures }.max() ?? 0 }

  /// Records an Event about an object. `action` is what the component was doing.
  public mutating func record(
    _ object: APIObject, related: APIObject? = nil, type: String, reason: String, action: String,
    message: String, at time: HostTime, because cause: TraceID
  ) -> EventRequest? {
    record(
      TargetReference(object), related: related, type: type, reason: reason, action: action,
      message: message, at: time, because: cause)
  }

  /// Records an Event about an object known only by reference.
  public mutating func record(
    _ target: TargetReference, related: APIObject? = nil, type: String, reason: String,
    action: String, message: String, at time: HostTime, because cause: TraceID
  ) -> EventRequest? {
    var digest = Digest()
    digest.combine(type)
    digest.combine(action)
    digest.combine(reason)
    target.combineIdentity(into: &digest)
    digest.combine(target.resourceVersion)
    if let related {
      digest.combine(related.metadata.uid.high)
      digest.combine(related.metadata.uid.low)
    }
    let key = digest.value
    if var old = known[key] {
      let isNew = old.series == nil
      old.series = Event.Series(count: old.occurrences + 1, lastObservedTime: time.wall)
      known[key] = old
      return isNew ? write(old, because: cause) : nil
    }
    let event = event(
      target, related, type: type, reason: reason, action: action, message: message, time.wall)
    known[key] = event
    return write(event, because: cause)
  }

  /// Handles the response to the request with this number.
  ///
  /// - Parameter seed: randomizes the retry delays, so that clients do not all retry at once.
  public mutating func answered(
    _ number: UInt64, _ response: APIResponse, at now: Tick, seed: UInt64
  ) -> EventRequest.Next {
    guard var attempt = attempts[number] else { return .nothing }
    guard case .status(let status) = response, status.code != 200 else {
      attempts.removeValue(forKey: number)
      return .nothing
    }
    if status.isNotFound, let whole = attempt.whole {
      attempt.request = whole
      attempt.whole = nil
      attempts[number] = attempt
      return .send(EventRequest(number: number, request: whole, cause: attempt.cause))
    }
    attempt.failures += 1
    // Also retry a series whose first Event was stored between the failed patch and the create.
    let mayRetry = status.isTransport || (status.isAlreadyExists && attempt.isSeries)
    guard mayRetry, attempt.failures < EventBroadcaster.maxTries else {
      attempts.removeValue(forKey: number)
      return .nothing
    }
    attempts[number] = attempt
    var draws = Draws(seed, 0x6576_656E_7473 ^ number, now.microseconds)
    return .wait(draws.jitter(EventBroadcaster.sleep, by: Ratio(1, 4)))
  }

  /// The request to resend after this attempt's retry delay.
  public func retry(_ number: UInt64) -> EventRequest? {
    attempts[number].map { EventRequest(number: number, request: $0.request, cause: $0.cause) }
  }

  /// Describes the retry timer.
  public func purposeOfRetry(_ number: UInt64) -> Deadline? {
    guard let attempt = attempts[number], attempt.failures > 0 else { return nil }
    let about = attempt.request.key.name.split(separator: ".").dropLast().joined(separator: ".")
    return Deadline(
      .retry, nil,
      "writes an Event about \(about) again (try \(attempt.failures + 1) of "
        + "\(EventBroadcaster.maxTries))")
  }

  /// Writes finished series one last time, and forgets old single Events. Call it every
  /// `finishTime`.
  public mutating func finishSeries(at wall: Timestamp, because cause: TraceID) -> [EventRequest] {
    var turns: [EventRequest] = []
    for key in known.sortedKeys {
      guard let event = known[key], let last = event.lastSeen, wall - last > Self.finishTime
      else { continue }
      known.removeValue(forKey: key)
      if event.series != nil { turns.append(write(event, because: cause)) }
    }
    return turns
  }

  /// Writes the current state of every series. Call it every `refreshTime`.
  public mutating func refreshSeries(because cause: TraceID) -> [EventRequest] {
    var turns: [EventRequest] = []
    for key in known.sortedKeys {
      guard let event = known[key], event.series != nil else { continue }
      turns.append(write(event, because: cause))
    }
    return turns
  }

  /// Starts writing an Event. A series is patched, with a create as the fallback.
  private mutating func write(_ event: Event, because cause: TraceID) -> EventRequest {
    let metadata = event.metadata
    func request(_ verb: APIRequest.Verb, _ body: APIRequest.Body) -> APIRequest {
      var request = APIRequest(verb, .event, namespace: metadata.namespace, name: metadata.name)
      request.body = body
      return request
    }
    let create = request(.create, .object(event.boxed))
    var attempt = Attempt(request: create, isSeries: event.series != nil, cause: cause)
    if let series = event.series {
      let time = series.lastObservedTime.map { JSONValue.string($0.rfc3339Micro) }
      let fields = JSONObject([
        ("count", .integer(Int64(series.count))), ("lastObservedTime", time ?? .null),
      ])
      let document = JSONObject([("series", .object(fields))])
      attempt.request = request(.patch, .patch(Patch(.strategicMerge, .object(document))))
      attempt.whole = create
    }
    lastNumber += 1
    attempts[lastNumber] = attempt
    return EventRequest(number: lastNumber, request: attempt.request, cause: nil)
  }

  private mutating func event(
    _ target: TargetReference, _ related: APIObject?, type: String, reason: String,
    action: String, message: String, _ wall: Timestamp
  ) -> Event {
    var content = Event.Content(reporter)
    content.type = type
    content.reason = reason
    content.action = action
    content.message = message
    content.eventTime = wall
    if let related {
      let metadata = related.metadata
      content.carried["related"] = .object(
        JSONObject([
          ("apiVersion", .string(related.kind.apiVersion)), ("kind", .string(related.kind.kind)),
          ("name", .string(metadata.name)), ("namespace", .string(metadata.namespace)),
          ("resourceVersion", .string(String(related.resourceVersion))),
          ("uid", .string(metadata.uid.text)),
        ]))
    }
    let namespace = target.namespace.isEmpty ? "default" : target.namespace
    return Event(
      metadata: ObjectMeta(
        name: names.next(about: target, at: wall), namespace: namespace),
      about: target, content)
  }
}
