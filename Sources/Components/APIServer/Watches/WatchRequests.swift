import Basics
import KubeAPI

/// WATCH: opening, bookmarks, ending.
extension APIServer {
  mutating func openWatch(
    _ client: Client, _ request: APIRequest, _ time: HostTime, into effects: inout Effects
  ) {
    var watch: ParkedWatch = ParkedWatch(client: client, request: request, cause: effects.cause)
    let selection: Selection
    do throws(APIStatus) {
      guard try resolve(&watch.request, into: &effects) else { return parkedWatches.append(watch) }
      selection = try Selection(watch.request)
    } catch {
      effects.respond(client, .status(error))
      return
    }
    guard cache(request.kind).isReady else {
      parkedWatches.append(watch)
      if !WatchCache.isKept(request.kind) {
        // Start at the watch's revision, so that the cache has every change that the watch needs.
        startCache(watch.request.kind, at: request.options.resourceVersion ?? 0, into: &effects)
      }
      return
    }
    open(watch, selection, time, into: &effects)
  }

  /// Registers a watch and sends its initial events: all current objects if the resource version is
  /// unset or 0, otherwise the changes after that version.
  private mutating func open(
    _ watch: ParkedWatch, _ selection: Selection, _ time: HostTime, into effects: inout Effects
  ) {
    let kind = watch.request.kind
    let index = slots[kind]
    let options = watch.request.options
    let wanted = options.resourceVersion ?? 0
    var missed: [WatchEvent] = []
    if options.sendInitialEvents ?? (wanted == 0) {
      let revision: Int64 = caches[index].revision
      guard wanted <= revision else {
        // The cache is behind what the client has seen, so the client starts over.
        let message: String = "too large resource version: \(wanted), current: \(revision)"
        return effects.watchClosed(
          watch.client, APIStatus(code: 410, reason: .expired, message: message))
      }
      if let status: APIStatus = caches[index].readError(selection) {
        return effects.watchClosed(watch.client, status)
      }
      missed = caches[index].select(selection).map { WatchEvent(.added, $0) }
      if options.sendInitialEvents != nil, options.allowWatchBookmarks {
        let end: APIObject = kind.empty(at: revision).withMetadata {
          $0.annotations["k8s.io/initial-events-end"] = "true"
        }
        missed.append(WatchEvent(.bookmark, end))
      }
    } else if wanted != 0 {
      do { missed = try changes(kind, after: wanted, selection) } catch {
        effects.watchClosed(watch.client, error)
        return
      }
    }
    // Each watch gets a random timeout, so that a server's watches do not all end together.
    var draws = Draws(
      seed, kind.seed << 48 | watch.client.connection & 0xFFFF_FFFF,
      watch.client.request)
    let lifetime = draws.span(configuration.minRequestTimeout, configuration.minRequestTimeout * 2)
    let watcher = Watcher(
      client: watch.client, kind: options.clientKind ?? kind, selection: selection,
      from: max(wanted, caches[index].revision), wantsBookmarks: options.allowWatchBookmarks,
      deadline: time.monotonic + lifetime)
    let slot = watchers[index].add(watcher, kind: kind)
    watches[watch.client] = WatchPlace(kind: kind, slot: slot)
    if !missed.isEmpty { effects.watchEvents(watch.client, watcher.converted(missed)) }
  }

  private func changes(
    _ kind: ResourceKind, after revision: Int64, _ selection: Selection
  ) throws(APIStatus) -> [WatchEvent] {
    try cache(kind).changes(after: revision).compactMap { change in
      change.seen(through: selection).map(change.event)
    }
  }

  /// Ends every watch of a kind, as when its cache starts over.
  mutating func closeWatches(
    _ kind: ResourceKind, _ status: APIStatus?, into effects: inout Effects
  ) {
    let index = slots[kind]
    for slot in 0..<watchers[index].slots.count {
      guard let watcher = watchers[index].slots[slot] else { continue }
      watchers[index].remove(slot, kind: kind)
      watches[watcher.client] = nil
      effects.watchClosed(watcher.client, status)
    }
  }

  /// Visits a sixtieth of the watches each second, to send a bookmark or close an expired watch.
  mutating func everySecond(_ time: HostTime, into effects: inout Effects) {
    effects.arm(TimerID(tag: TimerTag.second), after: .seconds(1))
    let turn = Int(time.monotonic.microseconds / 1_000_000 % 60)
    finalizeDefinitions(time, into: &effects)
    for index in caches.indices where caches[index].isReady {
      let kind: ResourceKind = caches[index].kind
      guard watchers[index].count > 0 else { continue }
      var bookmark: [WatchEvent]?
      for slot in stride(from: turn, to: watchers[index].slots.count, by: 60) {
        guard let watcher = watchers[index].slots[slot] else { continue }
        if watcher.deadline <= time.monotonic {
          watchers[index].remove(slot, kind: kind)
          watches[watcher.client] = nil
          effects.watchClosed(watcher.client, nil)
        } else if watcher.wantsBookmarks, caches[index].revision >= watcher.from {
          let events =
            bookmark ?? [WatchEvent(.bookmark, kind.empty(at: caches[index].revision))]
          bookmark = events
          effects.watchEvents(watcher.client, watcher.converted(events))
        }
      }
    }
  }
}
