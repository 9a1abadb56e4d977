import Basics
import KubeAPI
import PersistentCollections

/// Builds Event objects and correlates repeats (client-go's `tools/record`). A repeated Event
/// increments `count` with a patch. Ten similar Events within ten minutes are combined. After 25
/// Events of one type about one object, a source is limited to one every 5 minutes.
struct EventRecorder: Sendable {
  /// An Event as the component reported it, before correlation.
  struct RecordedEvent: Sendable {
    var target: TargetReference
    var type: String
    var reason: String
    var message: String
    var time: HostTime
    /// The trace record that caused the Event.
    var cause: TraceID = .none
  }

  /// The API request that stores an Event.
  struct Correlated: Sendable {
    var request: APIRequest
    /// The create request to use if the Event to patch is gone; nil if `request` is already a
    /// create.
    var whole: APIRequest?
  }

  private struct Seen: Sendable {
    var name: String
    var count: Int32
    let first: Timestamp
  }
  private struct Similar: Sendable {
    /// Digests of the distinct messages. The first is stored inline, as there is usually only one.
    var message: Digest
    var others: [Digest] = []
    var last: Tick

    /// Adds a message. If there are now ten distinct ones, drops the oldest and returns true.
    mutating func reachesLimit(adding digest: Digest) -> Bool {
      if digest != message, !others.contains(digest) { others.append(digest) }
      guard others.count >= 9 else { return false }
      message = others.removeFirst()
      return true
    }
  }

  let component: String
  let host: String
  private let reporter: Shared<Event.Reporter>
  private var names = EventNames()
  // Not hash tables, which would be over half empty with a kubelet's few dozen entries.
  private var seen: PersistentMap<UInt64, Seen> = PersistentMap()
  private var similar: PersistentMap<UInt64, Similar> = PersistentMap()
  /// The previous Event. The next one is often about the same object.
  private var previous: Event?
  /// Recent strings, for reuse: a kubelet reports the same text for each of its pods.
  private var texts: [String] = []
  private var spam = LookupTable<Digest, TokenBucketPerFiveMinutes>()

  init(component: String, host: String = "") {
    self.component = component
    self.host = host
    var reporter = Event.Reporter()
    reporter.sourceComponent = component
    reporter.sourceHost = host
    reporter.reportingComponent = component
    reporter.reportingInstance = host
    self.reporter = Shared(wrappedValue: reporter)
  }

  /// The request that stores an Event; nil if the spam filter drops it. A dropped Event is still
  /// counted, so the next one that passes has the right `count`.
  mutating func correlate(_ said: RecordedEvent, at now: Tick) -> Correlated? {
    let target = said.target
    // client-go joins these fields into string keys. Digests are smaller, and there are thousands.
    let source = Self.spamKey(target, said.type)
    var key = source
    key.combine(said.reason)
    let isCombined = shouldAggregate(key, said.message, now)
    let text = isCombined ? "(combined from similar events): " + said.message : said.message
    // Combined Events share one key, whatever their message.
    if !isCombined {
      key.combine(target.fieldPath)
      key.combine(text)
    }
    let wall = said.time.wall.truncatedToSeconds

    let correlated: Correlated
    if var earlier = seen[key.value] {
      earlier.count += 1
      seen[key.value] = earlier
      let namespace = target.namespace.isEmpty ? "default" : target.namespace
      var request = APIRequest(.patch, .event, namespace: namespace, name: earlier.name)
      let document = JSONValue.object(
        JSONObject([
          ("count", .integer(Int64(earlier.count))),
          ("lastTimestamp", .string(wall.rfc3339)),
          ("message", .string(text)),
        ]))
      request.body = .patch(Patch(.strategicMerge, document))
      correlated = Correlated(
        request: request,
        whole: creation(of: said, text, earlier, first: earlier.first, last: wall))
    } else {
      let new = Seen(name: names.next(about: target, at: said.time.wall), count: 1, first: wall)
      if seen.count >= 4096 { seen.removeAll() }
      seen[key.value] = new
      correlated = Correlated(request: creation(of: said, text, new, first: wall, last: wall))
    }
    let passes = spam[source, default: TokenBucketPerFiveMinutes(at: now)].take(at: now)
    return passes ? correlated : nil
  }

  /// The spam filter's key: the source, the object and the Event type.
  private static func spamKey(_ target: TargetReference, _ type: String) -> Digest {
    var key = Digest()
    target.combineIdentity(into: &key)
    key.combine(type)
    return key
  }

  private mutating func creation(
    of said: RecordedEvent, _ text: String, _ seen: Seen, first: Timestamp, last: Timestamp
  ) -> APIRequest {
    let namespace = said.target.namespace.isEmpty ? "default" : said.target.namespace
    var content = Event.Content(reporter)
    content.reason = said.reason
    content.message = shared(text)
    content.type = said.type
    content.firstTimestamp = first
    content.lastTimestamp = last
    content.count = seen.count
    var event = Event(
      metadata: ObjectMeta(name: seen.name, namespace: namespace), about: said.target, content)
    if let previous, previous.involvedObject == said.target {
      event.$involvedObject = previous.$involvedObject
    }
    previous = event
    var request = APIRequest(.create, .event, namespace: namespace, name: seen.name)
    request.body = .object(event.boxed)
    return request
  }

  /// Interns `text`, so that Events with equal text share one string.
  private mutating func shared(_ text: String) -> String {
    if let known = texts.first(where: { $0 == text }) { return known }
    if texts.count == Self.rememberedTexts { texts.removeFirst() }
    texts.append(text)
    return text
  }

  private static let rememberedTexts = 8

  /// When the spam filter will next allow both Normal and Warning Events about an object; nil if it
  /// allows both now.
  func heldUntil(about object: APIObject, at now: Tick) -> Tick? {
    ["Normal", "Warning"].compactMap {
      spam[Self.spamKey(TargetReference(object), $0)]?.emptyUntil(now)
    }.max()
  }

  /// Whether to combine the Event: true from ten distinct messages within 600 s (EventAggregator).
  private mutating func shouldAggregate(_ key: Digest, _ message: String, _ now: Tick) -> Bool {
    var digest = Digest()
    digest.combine(message)
    var record = similar[key.value] ?? Similar(message: digest, last: now)
    if now - record.last > .seconds(600) { record = Similar(message: digest, last: now) }
    record.last = now
    let shouldAggregate = record.reachesLimit(adding: digest)
    if similar.count >= 4096 { similar.removeAll() }
    similar[key.value] = record
    return shouldAggregate
  }
}

/// The spam filter's bucket: a burst of 25, then one token every 300 s.
struct TokenBucketPerFiveMinutes: Sendable {
  private var tokens = 25
  private var filledAt: Tick

  init(at now: Tick) { filledAt = now }

  /// When the next token arrives; nil if one is available now.
  func emptyUntil(_ now: Tick) -> Tick? {
    let next = filledAt + .seconds(300)
    return tokens > 0 || next <= now ? nil : next
  }

  mutating func take(at now: Tick) -> Bool {
    let periods = (now - filledAt).microseconds / Span.seconds(300).microseconds
    if periods > 0 {
      tokens = min(25, tokens + Int(periods))
      filledAt += .seconds(300) * Int(periods)
    }
    guard tokens > 0 else { return false }
    tokens -= 1
    return true
  }
}
