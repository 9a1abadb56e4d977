import Basics
import Inspection
import KubeAPI
import Story
import TerminalCore

/// One step, a hop at a time, on the picture of the view that it was opened from.
package struct SlowMotionScreen: Screen {
  package struct Rows: RowSource {
    let hops: Int

    package func count(_ pane: Pane) -> Int? { pane == .hops ? hops : nil }
    package func row(_ pane: Pane, _ index: Int) -> RowID? {
      (0..<hops).contains(index) ? .group("step \(index + 1)") : nil
    }
    package func index(of id: RowID, in pane: Pane) -> Int? {
      (0..<hops).first { row(pane, $0) == id }
    }
  }

  /// A hop with the cluster as it was.
  package struct Still: Sendable {
    package let hop: SlowMotion.Hop
    package let cluster: ClusterView
    @Shared package var snapshot: Snapshot
    /// The index of the whole hop that it is, or is a detail of.
    let whole: Int
  }

  /// How far a timeline has got.
  package struct Moment: Sendable, Equatable {
    let events: UInt64
    let inputs: Int

    package init(events: UInt64 = 0, inputs: Int = 0) {
      self.events = events
      self.inputs = inputs
    }
  }

  package enum Playback: Sendable, Equatable {
    case stopped
    /// It begins with the next frame.
    case starting
    /// In real microseconds.
    case showing(until: UInt64)
  }

  package static let id: ScreenID = .slowMotion

  package var rows: Rows?
  private(set) var title: String = ""
  /// The hops that are stepped through. Those that are open have their details in their place.
  package private(set) var stills: [Still] = []
  private var wholes: [(still: Still, details: [Still])] = []
  private var opened: Set<Int> = []
  private(set) var path: RequestPath?
  /// The view to go back to.
  package private(set) var origin: ScreenID = .overview
  /// Once the timeline has moved on, this is no longer what the user is looking at.
  package private(set) var moment: Moment = Moment()
  package var playback: Playback = .stopped
  package var travel: HopTravel = .leaving
  /// An export has the picture without the panes around it.
  package var isPictureAlone: Bool = false
  /// A lesson's beat has one hop, and the lesson's own words and keys.
  package private(set) var isBeat: Bool = false
  private(set) var isTable: Bool = false
  /// Whether the hops inside etcd are drawn on the members and their logs.
  private var showsRaft: Bool = false
  private var staysInsideEtcd: Bool = false

  package init() {}

  package init(_ motion: SlowMotion, from origin: ScreenID, at moment: Moment, isTable: Bool) {
    title = motion.title
    path = motion.path
    self.origin = origin
    self.moment = moment
    self.isTable = isTable
    showsRaft = origin == .etcd
    staysInsideEtcd = motion.staysInsideEtcd
    playback = isTable ? .stopped : .starting
    wholes = Self.stills(of: motion.hops)
    arrange()
  }

  package init(beat motion: SlowMotion, from origin: ScreenID, at moment: Moment) {
    self.init(motion, from: origin, at: moment, isTable: false)
    isBeat = true
    playback = .stopped
    // The votes are drawn on the stage, like every other beat.
    staysInsideEtcd = false
  }

  private static func stills(of hops: [SlowMotion.Hop]) -> [(still: Still, details: [Still])] {
    var snapshot = Snapshot(hops[0].cluster)
    var snapshots: [UInt64: Snapshot] = [:]
    // A snapshot is refreshed forwards, and many hops share one.
    for hop in (hops + hops.flatMap(\.details)).sorted(by: { $0.events < $1.events })
    where snapshots[hop.events] == nil {
      snapshot.refresh(hop.cluster)
      snapshots[hop.events] = snapshot
    }
    return hops.enumerated().map { index, whole in
      func still(_ hop: SlowMotion.Hop) -> Still {
        Still(
          hop: hop, cluster: hop.cluster, snapshot: snapshots[hop.events] ?? snapshot, whole: index)
      }
      return (still(whole), whole.opened.map(still))
    }
  }

  /// The Service that a user's request goes to.
  package var service: ObjectReference? { path?.service.map { ObjectReference(.service, $0) } }

  func drawsMembers(for hop: SlowMotion.Hop) -> Bool {
    staysInsideEtcd || showsRaft && hop.stage.isInsideEtcd
  }

  package mutating func openAllDetails() {
    opened = Set(wholes.indices)
    arrange()
  }

  /// A table has every detail.
  private mutating func arrange() {
    stills = wholes.enumerated().flatMap { index, whole in
      isTable || opened.contains(index) ? whole.details : [whole.still]
    }
    rows = Rows(hops: stills.count)
  }

  /// Changes which hops there are, and selects the beginning of the one that was shown.
  private mutating func rearrange(at index: Int, _ change: (inout Self) -> Void) -> [ScreenAction] {
    let whole = still(at: index)?.whole
    change(&self)
    arrange()
    playback = .stopped
    travel = .leaving
    return [.select(.hops, index: stills.firstIndex { $0.whole == whole } ?? 0)]
  }

  package func still(at index: Int) -> Still? {
    stills.indices.contains(index) ? stills[index] : stills.last
  }

  /// In real microseconds. It outlasts the messages' travel.
  package func readingTime(at index: Int) -> UInt64 {
    let words = ReadingTime.of(still(at: index)?.hop.sentences.first ?? "")
    return max(words, HopTravel.duration * 3 / 2)
  }

  /// Lets real time pass. Returns the hop to go on to, if it is time.
  package mutating func play(at now: UInt64, from index: Int) -> Int? {
    defer { travel.advance(to: now) }
    var shown = index
    switch playback {
    case .stopped: return nil
    case .showing(let until) where now < until: return nil
    case .showing: shown += 1
    case .starting: break
    }
    travel = .leaving
    playback = shown + 1 < stills.count ? .showing(until: now + readingTime(at: shown)) : .stopped
    return shown
  }

  package mutating func read(_ context: ScreenContext) { rows = Rows(hops: stills.count) }

  package func keys(_ context: ScreenContext) -> [ScreenKey<Self>] {
    guard !isBeat else { return Self.keysOfBeat }
    let index = context.cursor(.hops).index
    func go(to place: Int) -> (inout Self) -> [ScreenAction] {
      { screen in
        screen.playback = .stopped
        if screen.stills.indices.contains(place) { screen.travel = .leaving }
        return [.select(.hops, index: place)]
      }
    }
    let hasEtcd = !isTable && !staysInsideEtcd && stills.contains { $0.hop.stage.isInsideEtcd }
    let hasDetails = !isTable && wholes.contains { !$0.still.hop.details.isEmpty }
    let offersTraffic = path == nil && context.snapshot.health.reach != nil
    let isAtEnd = index + 1 >= stills.count
    var keys: [ScreenKey<Self>] = [
      ScreenKey(.move(.left), hint: "Back", priority: 11, perform: go(to: index - 1)),
      ScreenKey(.move(.right), hint: "Next hop", priority: 12, perform: go(to: index + 1)),
      ScreenKey(.move(.up), perform: go(to: index - 1)),
      ScreenKey(.move(.down), perform: go(to: index + 1)),
      ScreenKey(.open, hint: hasDetails ? "Details" : nil, priority: 9) { screen in
        guard hasDetails, let whole = screen.still(at: index)?.whole,
          !screen.wholes[whole].still.hop.details.isEmpty
        else { return go(to: index + 1)(&screen) }
        return screen.rearrange(at: index) { $0.opened.formSymmetricDifference([whole]) }
      },
      ScreenKey(.toggleRun, hint: playback == .stopped ? "Play" : "Pause", priority: 10) {
        let restarts = $0.playback == .stopped && isAtEnd
        $0.playback = $0.playback == .stopped ? .starting : .stopped
        return restarts ? [.select(.hops, index: 0)] : []
      },
      ScreenKey(.back, hint: "Close", priority: 12) {
        [context.hasSomethingToClose ? .passOn : .show($0.origin)]
      },
      ScreenKey(.slowMotion) { [.show($0.origin)] },
      ScreenKey(.arrange, hint: isTable ? "Picture" : "Table", priority: 5) {
        $0.rearrange(at: index) { $0.isTable.toggle() }
      },
      ScreenKey(.fold, hint: hasEtcd ? raftHint : nil, priority: 6) {
        guard !$0.staysInsideEtcd else { return [.say("only etcd takes part in this write")] }
        $0.showsRaft.toggle()
        return []
      },
    ]
    if offersTraffic {
      keys.append(
        ScreenKey(.focusNext, hint: "A user's request", priority: 7) { _ in
          [.slowMotion(.traffic(nil))]
        })
    }
    let needsSelection: [Intent] = [
      .failOrHeal, .faultMenu, .why, .edit, .podShell, .filter, .zoom,
    ]
    return keys
      + needsSelection.map {
        ScreenKey($0) { _ in [.say("Press Esc first to close the slow motion")] }
      }
      + [.nextMoment, .changeBefore, .quiz, .role].map {
        ScreenKey($0) { [.show($0.origin), .passOn] }
      }
  }

  /// What needs a selection goes back to the cluster of the same moment.
  private static var keysOfBeat: [ScreenKey<Self>] {
    let intents: [Intent] = [
      .move(.left), .move(.right), .move(.up), .move(.down), .open, .failOrHeal, .faultMenu, .why,
      .edit, .podShell, .filter, .zoom, .focusNext, .focusPrevious,
    ]
    return intents.map { ScreenKey($0) { [.show($0.origin), .passOn] } }
  }

  private var raftHint: String { showsRaft ? "Whole cluster" : "Inside etcd" }

  package func render(_ canvas: inout Canvas, in rect: Rect) {
    SlowMotionView(screen: self).render(&canvas, in: rect)
  }
}

extension ScreenID {
  package static let slowMotion: ScreenID = ScreenID(
    "slow-motion", "Slow motion", key: "", panes: [.hops])
}

extension Pane {
  package static let hops: Pane = Pane(title: "Hops")
}
