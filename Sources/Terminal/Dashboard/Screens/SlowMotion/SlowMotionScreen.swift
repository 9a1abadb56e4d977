import Basics
import Inspection
import KubeAPI
import Session
import TerminalCore

/// One step, a hop at a time, on the picture of the view that it was opened from.
struct SlowMotionScreen: Screen {
  struct Rows: RowSource {
    let hops: Int

    func count(_ pane: Pane) -> Int? { pane == .hops ? hops : nil }
    func row(_ pane: Pane, _ index: Int) -> RowID? {
      (0..<hops).contains(index) ? .group("step \(index + 1)") : nil
    }
    func index(of id: RowID, in pane: Pane) -> Int? { (0..<hops).first { row(pane, $0) == id } }
  }

  /// A hop with the cluster as it was.
  struct Still: Sendable {
    let hop: SlowMotion.Hop
    let cluster: ClusterView
    @Shared var snapshot: Snapshot
  }

  /// How far a timeline has got.
  struct Moment: Sendable, Equatable {
    var events: UInt64 = 0
    var inputs: Int = 0
  }

  enum Playback: Sendable, Equatable {
    case stopped
    /// It begins with the next frame.
    case starting
    /// In real microseconds.
    case showing(since: UInt64, until: UInt64)
  }

  static let id: ScreenID = .slowMotion

  var rows: Rows?
  private(set) var title: String = ""
  private(set) var stills: [Still] = []
  private(set) var service: ObjectReference?
  /// The view to go back to.
  private(set) var origin: ScreenID = .overview
  /// Once the timeline has moved on, this is no longer what the user is looking at.
  private(set) var moment: Moment = Moment()
  var playback: Playback = .stopped
  private(set) var isTable: Bool = false
  /// Whether the hops inside etcd are drawn on the members and their logs.
  private(set) var showsRaft: Bool = false

  init() {}

  init(
    _ motion: SlowMotion, stills: [Still], from origin: ScreenID, at moment: Moment, isTable: Bool
  ) {
    title = motion.title
    service = motion.service
    self.stills = stills
    self.origin = origin
    self.moment = moment
    self.isTable = isTable
    showsRaft = origin == .etcd
    playback = isTable ? .stopped : .starting
  }

  func still(at index: Int) -> Still? {
    stills.indices.contains(index) ? stills[index] : stills.last
  }

  /// In real microseconds.
  func readingTime(at index: Int) -> UInt64 {
    GuidedPace.readingTime(of: still(at: index)?.hop.sentences.first ?? "")
  }

  /// How far the hop's message has travelled, in thousandths.
  func progress(at now: UInt64) -> Int {
    guard case .showing(let since, let until) = playback else { return 500 }
    return Int(min((now - min(since, now)) * 1000 / (until - since), 1000))
  }

  /// Lets real time pass. Returns the hop to go on to, if it is time.
  mutating func play(at now: UInt64, from index: Int) -> Int? {
    var shown = index
    switch playback {
    case .stopped: return nil
    case .showing(_, let until) where now < until: return nil
    case .showing: shown += 1
    case .starting: break
    }
    playback =
      shown + 1 < stills.count
      ? .showing(since: now, until: now + readingTime(at: shown)) : .stopped
    return shown
  }

  mutating func read(_ context: ScreenContext) { rows = Rows(hops: stills.count) }

  func keys(_ context: ScreenContext) -> [ScreenKey<Self>] {
    let index = context.cursor(.hops).index
    func go(to place: Int) -> (inout Self) -> [ScreenAction] {
      { screen in
        screen.playback = .stopped
        return [.select(.hops, index: place)]
      }
    }
    let hasEtcd = !isTable && stills.contains { $0.hop.stage.isInsideEtcd }
    let offersTraffic = service == nil && context.snapshot.health.reach != nil
    let isAtEnd = index + 1 >= stills.count
    var keys: [ScreenKey<Self>] = [
      ScreenKey(.move(.left), hint: "Back", priority: 11, perform: go(to: index - 1)),
      ScreenKey(.move(.right), hint: "Next hop", priority: 12, perform: go(to: index + 1)),
      ScreenKey(.move(.up), perform: go(to: index - 1)),
      ScreenKey(.move(.down), perform: go(to: index + 1)),
      ScreenKey(.open, perform: go(to: index + 1)),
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
        $0.isTable.toggle()
        return []
      },
      ScreenKey(.fold, hint: hasEtcd ? raftHint : nil, priority: 6) {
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

  private var raftHint: String { showsRaft ? "Whole cluster" : "Inside etcd" }

  func render(_ canvas: inout Canvas, in rect: Rect) {
    SlowMotionView(screen: self).render(&canvas, in: rect)
  }
}

extension ScreenID {
  public static let slowMotion: ScreenID = ScreenID(
    "slow-motion", "Slow motion", key: "", panes: [.hops])
}

extension Pane {
  static let hops: Pane = Pane(title: "Hops")
}
