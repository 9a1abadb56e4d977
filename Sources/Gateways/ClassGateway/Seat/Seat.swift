import Application
import Basics
import CClass
import Dashboard
import FileAccess
import Lessons
import Platform
import Session
import TerminalCore
import Themes

/// The process that runs one learner's dashboard. All it has is a socket to the server.
public struct Seat {
  let page: PageTerminal
  var loop: DashboardLoop
  var work: Coursework
  var course: Course
  private var saved: Coursework.Files
  private var status: SeatStatus = SeatStatus()
  var lastLines: (typed: String?, run: String) = (nil, "")
  var viewer: Viewer?
  var picture: (buffer: CellBuffer?, at: UInt64) = (nil, 0)
  /// When the work was saved last, and whether the learner has done something since.
  private var savedAt: UInt64 = 0
  var isChanged: Bool = true
  private var savedShape: [Int] = []
  private var lastActivity: (inputs: Int, isBusy: Bool) = (0, false)
  /// Since when the simulation has wanted all the CPU time that it can get.
  private var hurriesSince: UInt64?
  /// The number of the edit that the page shows, and what it saved last.
  var editor: Int?
  var editedText: String?
  /// Whether the teacher has paused the class, and the real microseconds that pauses have taken.
  var isHeld: Bool = false
  private var heldTime: UInt64 = 0
  /// The teacher's command that is running, with its `CommandRun.number`, and how the last one ended.
  var running: (line: Int, command: Int)?
  var outcome: LineOutcome?

  /// Becomes the seats' starter, and in each of its forks a seat, if the server asked for that.
  ///
  /// - Parameter options: reads the files that the class was started with.
  public static func runIfNamed(options: ([String]) -> ClusterSession.Options) {
    guard CommandLine.arguments == ["orrery", "class-seat"] else { return }
    let isConfined = orrery_starter_confine(Limits.seatMemory)
    var starter = SeatStarter(preparesScenes: isConfined)
    let scenes = starter.runUntilForked()
    let page = PageTerminal()
    guard isConfined, orrery_seat_confine() else {
      page.send(.closed(reason: "The server's kernel cannot confine a seat, so none is started."))
      _exit(1)
    }
    orrery_seat_allow(Limits.openingSeconds)
    page.receive(within: -1)
    guard case .order(.start(let course, let files))? = page.takeRequests().first else { _exit(1) }
    HostFiles.seal(keeping: course.files.mapValues(Array.init))
    var seat = Seat(page, course, files, options(course.paths), scenes)
    while true { seat.turn() }
  }

  private init(
    _ page: PageTerminal, _ course: Course, _ files: Coursework.Files,
    _ given: ClusterSession.Options, _ scenes: SceneLoader?
  ) {
    (self.page, saved, self.course) = (page, files, course)
    work = Coursework(files, options: given)
    work.preparedScenes = scenes
    let (session, problem) = work.resume()
    var options = App.Options()
    (options.dashboard.themeNames, options.dashboard.history) = (ThemeLibrary.names, work.history)
    loop = DashboardLoop(App(options, session: session), depth: .trueColor, isAscii: false)
    loop.hostEffects = []
    loop.edit { $0.enterClass(inBrowser: true) }
    take(course)
    runLines()
    if let problem { loop.edit { $0.state.show(lostWork: problem) } }
  }

  static func now() -> UInt64 { DispatchTime.now().uptimeNanoseconds / 1000 }

  private mutating func turn() {
    orrery_seat_allow(Limits.turnSeconds)
    let isInExam = loop.session.isOnCall && loop.session.drill?.isExam == true
    if hasLineToRun || !isHeld && (page.isVisible || viewer != nil || isInExam) {
      prepareNextScene()
      pace()
      page.base = loop.currentTheme.base
      _ = loop.turn(
        on: page, clock: { [heldTime] in Self.now() - heldTime },
        isKeyWaiting: { [page] in page.hasInput() })
    } else {
      standStill()
    }
    for request in page.takeRequests() {
      switch request {
      case .input(let input): handle(input)
      case .order(let order): obey(order)
      }
      isChanged = true
    }
    followDashboard()
    runLines()
    let activity = (loop.state.timeline.inputs.count, loop.state.isBusy)
    if page.wasUsed || activity != lastActivity { isChanged = true }
    (page.wasUsed, lastActivity) = (false, activity)
    let shape = loop.session.shape
    let interval: UInt64 = isChanged ? 500_000 : loop.state.isBusy || isInExam ? 3_000_000 : .max
    if shape != savedShape || Self.now() - savedAt >= interval { save() }
    sendPicture()
  }

  /// Simulates the way to the next scene while the learner reads, until anything arrives. A slice
  /// takes longer on a busy machine, and the seat then rests longer too.
  private mutating func prepareNextScene() {
    let sliceMicroseconds: UInt64 = 2_000
    let restFactor = 10
    guard !isChanged, viewer == nil, !hasLineToRun else { return }
    var restMilliseconds = 0
    while !page.hasInput(within: restMilliseconds) {
      orrery_seat_allow(Limits.openingSeconds)
      defer { orrery_seat_allow(Limits.turnSeconds) }
      let start = Self.now()
      guard loop.prepareNextScene(while: { Self.now() < start + sliceMicroseconds }) else { return }
      restMilliseconds = Int(Self.now() - start) * restFactor / 1000
    }
  }

  /// Waits for the next packet, with the clock stopped.
  private mutating func standStill() {
    loop.edit { $0.updateSession { $0.concludeTask() } }
    save()
    if isHeld {
      page.dropKeys()
      page.base = loop.currentTheme.base
      page.present(loop.draw(width: page.size.width, height: page.size.height).buffer, cursor: nil)
    }
    let start = Self.now()
    page.receive(within: -1)
    if isHeld { heldTime += Self.now() - start }
  }

  /// A seat that runs flat out for long gets half a core. One that nobody sees only keeps time.
  private mutating func pace() {
    hurriesSince = loop.session.needsFullSpeed ? hurriesSince ?? Self.now() : nil
    if let hurriesSince, Self.now() - hurriesSince > 3_000_000 { page.rest = 12 }
    if !page.isVisible, viewer == nil, !hasLineToRun { page.rest = 2_000 }
    // Keys are drawn at once. Only what moves by itself gets fewer frames on a busy machine.
    loop.frameTime = min(max(page.turnTime * 20, 100_000), 1_000_000)
    if loop.frameTime > 200_000, !loop.session.needsFullSpeed { page.rest = max(page.rest, 200) }
    page.patience = isChanged || viewer != nil ? 250 : nil
  }

  mutating func say(_ text: String, isProblem: Bool = false) {
    loop.edit { $0.state.announce(text, isProblem: isProblem) }
    page.redraw()
  }

  mutating func change(_ body: (inout Coursework, inout ClusterSession) throws -> Void) {
    orrery_seat_allow(Limits.openingSeconds)
    loop.edit { $0.change(&work, body) }
    isChanged = true
    page.redraw()
  }

  private mutating func followDashboard() {
    var commands: [String] = []
    if loop.state.hasClassCommands { loop.edit { commands = $0.state.takeClassCommands() } }
    for words in commands.map(ShellWords.split) {
      if words[0] == "drill" {
        change { try $0.drill(Array(words.dropFirst()), in: &$1) }
      } else {
        say("Only the teacher runs the class", isProblem: true)
      }
    }
    if work.hasLeftLesson(loop.session) { change { $0.returnFromLesson(in: &$1) } }
    performEffects()
    followEditor()
  }

  mutating func save() {
    let files = loop.save(&work)
    (savedAt, isChanged, savedShape) = (Self.now(), false, loop.session.shape)
    for copy in work.takeCopies() { page.send(Packet(.copy, copy.json)) }
    for (index, (_, part)) in Coursework.Files.names.enumerated()
    where files[keyPath: part] != saved[keyPath: part] {
      if files[keyPath: part].utf8.count < Limits.savedFile {
        page.send(Packet(.file, [UInt8(index)] + files[keyPath: part].utf8))
      } else if saved[keyPath: part].utf8.count < Limits.savedFile {
        let limit = Limits.savedFile >> 20
        page.send(.notice(text: "Your work is larger than \(limit) MiB, and is no longer saved."))
      }
    }
    saved = files
    report()
  }

  private mutating func report() {
    var new = SeatStatus(loop.session)
    (new.assignment, new.outcome) = (work.assignment, outcome)
    let lines = (typed: loop.state.history.last, run: loop.session.lastLine)
    let latest =
      lines.run != lastLines.run && !lines.run.isEmpty
      ? lines.run : lines.typed != lastLines.typed ? lines.typed ?? "" : status.lastCommand
    (new.lastCommand, lastLines) = (String(latest.unicodeScalars.prefix(200)), lines)
    guard new != status else { return }
    status = new
    page.send(Packet(.status, new.json))
  }

  private mutating func sendPicture() {
    guard let viewer, Self.now() >= picture.at + 100_000 else { return }
    let buffer = loop.picture(
      width: min(viewer.width, Limits.screen.width),
      height: min(viewer.height, Limits.screen.height), theme: viewer.theme,
      depth: ColorDepth(rawValue: viewer.depth) ?? .mono, isAscii: viewer.isAscii,
      isBig: viewer.isProjector)
    if buffer != picture.buffer { page.send(Packet(.picture, buffer.pictureBytes)) }
    picture = (buffer, Self.now())
  }
}
