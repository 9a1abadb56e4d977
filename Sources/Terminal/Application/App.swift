import Basics
import Dashboard
import Lessons
import Screens
import Session
import SessionInterface
import TerminalCore

/// A session and its dashboard. Neither knows the other: this passes commands one way, and events, the
/// status and the view of the cluster the other way.
public struct App: Sendable {
  /// The startup options of both.
  @dynamicMemberLookup
  public struct Options: Sendable {
    public var session: ClusterSession.Options = ClusterSession.Options()
    public var dashboard: AppState.Options = AppState.Options()

    public init() {}

    public subscript<Value>(dynamicMember path: WritableKeyPath<ClusterSession.Options, Value>)
      -> Value
    {
      get { session[keyPath: path] }
      set { session[keyPath: path] = newValue }
    }
  }

  /// Change it with `updateSession`, or the dashboard does not learn of it.
  public internal(set) var session: ClusterSession {
    unsafeAddress { boxedSession.address }
    unsafeMutableAddress { boxedSession.mutableAddress() }
  }
  private var boxedSession: Shared<ClusterSession>
  public var state: AppState

  /// - Parameter existing: a session that already exists, in place of one made from the options.
  public init(_ options: Options, session existing: ClusterSession? = nil) {
    let session = existing ?? ClusterSession(options.session)
    boxedSession = Shared(wrappedValue: session)
    state = AppState(options.dashboard, status: session.status, view: session.view)
  }

  // MARK: From the dashboard to the session

  public mutating func handle(_ key: Key) { run(state.reduce(key)) }

  package mutating func handle(_ intent: Intent) { updateState { $0.apply(intent) } }

  /// Changes the dashboard, and runs the commands that it has queued.
  package mutating func updateState(_ change: (inout AppState) -> Void) {
    change(&state)
    run(state.takeCommands())
  }

  /// The commands are one action of the user's, which is undone as one.
  package mutating func run(_ commands: [SessionCommand]) {
    var hasBegunAction = false
    for command in commands {
      updateSession {
        if $0.perform(command, isPartOfAction: hasBegunAction) { hasBegunAction = true }
      }
    }
    state.announceReservedKeys()
  }

  // MARK: From the session to the dashboard

  /// Changes the session, and tells the dashboard what has come of it.
  package mutating func updateSession(_ change: (inout ClusterSession) -> Void) {
    state.returnView()
    change(&session)
    let events = session.takeEvents()
    state.receive(events, status: session.status, view: session.view)
    let followUps = state.takeCommands()
    if !followUps.isEmpty { run(followUps) }
  }

  /// The same for work of which the dashboard need not learn before the next update.
  package mutating func updateSessionUnseen<Result>(_ change: (inout ClusterSession) -> Result)
    -> Result
  {
    state.returnView()
    defer { state.lend(session.view) }
    return change(&session)
  }

  // MARK: Time

  /// Lets virtual time catch up with `now`, in real microseconds, while `hasTime` allows.
  ///
  /// - Returns: whether an external client is active.
  @discardableResult
  public mutating func advance(now: UInt64, hasTime: () -> Bool) -> Bool {
    state.beginTurn(at: now)
    if state.hasScreen { startQueuedLine() }
    while state.hasHeldInputReady { updateState { $0.takeHeldInput() } }
    session.set(.watchedServices(state.watchedServices))
    let shell = state.geometry.shell
    if !shell.isEmpty { session.set(.shellSize(columns: shell.width, rows: shell.height)) }
    var isActive = false
    updateSession { isActive = $0.advance(now: now, hasTime: hasTime) }
    lookAhead(while: hasTime)
    state.endTurn()
    return isActive
  }

  /// Uses idle time to find the next step for NEXT. `N` goes on from there.
  package mutating func lookAhead(while hasTime: () -> Bool) {
    let isShown = state.needsForecast
    updateSession { $0.lookAhead(isShown: isShown, while: hasTime) }
    updateState { $0.followForecast() }
  }

  private mutating func startQueuedLine() {
    guard state.hasLineReady else { return }
    var line: String?
    updateSession { line = $0.takeLine() }
    guard let line else { return }
    handle(Intent.submit(line))
    session.endLine()
  }

  // MARK: Opening

  public mutating func play(_ player: LessonPlayer) { updateSession { $0.play(player) } }

  public mutating func play(_ start: LessonStart) { updateSession { $0.play(start) } }

  /// Nil while a lesson or a drill has the screen.
  var runPlace: RunPlace? {
    guard !session.isLessonCluster else { return nil }
    let view = state.openView
    return RunPlace(session, view: view.name, list: view.list)
  }

  /// Opens the dashboard as it was left.
  public mutating func resume(_ place: RunPlace) {
    updateSession(place.restore)
    updateState { $0.reopenView(named: place.view, list: place.list) }
  }

  public mutating func resume(_ last: LastLesson, at start: LessonStart) {
    updateSession { last.open(start, in: &$0) }
  }
}

extension ClusterSession {
  /// A line for each command and line that leaving cuts short.
  public var unfinishedWork: [String] { pendingWork.map(\.report) }
}
