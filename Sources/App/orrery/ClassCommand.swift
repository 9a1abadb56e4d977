import Application
import ArgumentParser
import Basics
import Dashboard
import FileAccess
import Lessons
import Manifests
import Ncurses
import Platform
import Session

#if WebServer && os(Linux)
  import ClassGateway
#endif

/// `orrery class [LESSON | FILE…]`
struct ClassCommand: ParsableCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "class", abstract: "Teach a room: every learner gets a cluster in the browser.",
    discussion: "F2 switches between your dashboard and the board. See `orrery manual class`.")

  private static let usualSeats: Int = 100

  @Argument(help: "A lesson to start everyone in, or the manifests or scenario of their clusters.")
  var files: [String] = []
  @Option(
    help: ArgumentHelp(
      "The address to listen on; 0.0.0.0:8080 opens it to the network. Default: 127.0.0.1:8080.",
      valueName: "address"))
  var listen: String?
  @Option(help: "The address that learners open, behind a proxy or a container's port.")
  var url: String?
  @Flag(
    inversion: .prefixedNo,
    help: "Serve HTTPS, with a certificate that Orrery makes unless you give one.")
  var https: Bool?
  @Option(help: ArgumentHelp("Serve HTTPS with this certificate, in PEM.", valueName: "file"))
  var certificate: String?
  @Option(help: ArgumentHelp("The certificate's private key, in PEM.", valueName: "file"))
  var key: String?
  @Option(help: "The most learners, 1 to 500.") var seats: Int = Self.usualSeats
  @Option(help: "Where the class is kept. Default: a new folder in Orrery's state folder.")
  var folder: String?
  @Flag(help: "Continue the latest class, or the one in --folder, if there is one.")
  var resume: Bool = false
  @Flag(help: "No screen: print the join link, and take commands from standard input.")
  var plain: Bool = false
  @Flag(help: "Use the layout for projectors.") var big: Bool = false
  @OptionGroup(title: "Display") var display: DisplayOptions

  func validate() throws {
    guard (1...500).contains(seats) else {
      throw ValidationError("--seats \(seats): expected a number from 1 to 500")
    }
    guard (certificate == nil) == (key == nil) else {
      throw ValidationError("--certificate and --key go together")
    }
    guard https != false || url != nil && certificate == nil else {
      throw ValidationError("--no-https is for a proxy, so it takes --url and no --certificate")
    }
    guard display.cast == nil else { throw ValidationError("a class cannot be cast with --cast") }
    guard !files.contains("-") else {
      throw ValidationError("a class needs files that it can read again, not standard input")
    }
  }

  #if WebServer && os(Linux)
    /// Becomes a learner's seat, if a class has started this process as one.
    static func runSeatIfNamed() { Seat.runIfNamed { start(from: $0).options } }

    /// A cluster that starts from these files, and all the files that it uses.
    private static func start(from paths: [String], asksFirst: Bool = false) -> (
      options: ClusterSession.Options, paths: [String]
    ) {
      guard let cluster = try? ClusterOptions.parse([]) else { return (.init(), []) }
      let input = InputFiles(
        paths, cluster: cluster, fallback: DemoApplication.manifests, asksFirst: asksFirst)
      for notice in input.notices { Failure.warn(notice) }
      guard !input.scenario.isRecording else {
        Failure.badInput(
          "\(paths[0]): a class starts from a lesson, manifests or a scenario, not a recording")
      }
      var options = ClusterSession.Options()
      options.take(input.scenario)
      options.isGuided = true
      options.spec.takesTurns = input.takesTurnsOnScreen
      return (options, input.paths)
    }

    func run() throws {
      var dashboard = try DashboardCommand.parse([])
      (dashboard.big, dashboard.display) = (big, display)
      let user = UserFiles(configurationPath: display.config)
      let options = dashboard.options(user, nil)
      let (terminal, frameTime) = (dashboard.terminal(user), dashboard.frameTime(user))
      guard plain || isatty(STDIN_FILENO) == 1 && isatty(STDOUT_FILENO) == 1 else {
        Failure.badInput("the board needs a terminal; --plain needs none")
      }
      let teacher: Teacher
      do { teacher = try open() } catch { Failure.badInput("\(error)") }
      var app = teacher.app(options)
      if plain {
        app = runPlain(teacher, app)
      } else {
        do throws(TerminalError) { try terminal.open() } catch {
          Failure.badInput("\(error); --plain needs none")
        }
        var loop = DashboardLoop(
          app, depth: terminal.depth, isAscii: terminal.ascii, themes: user.themes)
        loop.frameTime = frameTime
        Terminal.noteForCrash("`\(resumption(of: teacher))` continues this class")
        Desk(teacher, on: terminal).run(&loop) { DispatchTime.now().uptimeNanoseconds / 1000 }
        terminal.close()
        for problem in [loop.finishCast(), loop.finish()] { problem.map(Failure.warn) }
        app = loop.app
      }
      if let problem = teacher.close(app) { Failure.badInput(problem) }
      Failure.warn("the class is saved in \(teacher.path)")
      Failure.warn(
        "`\(resumption(of: teacher))` continues it, and `orrery grade` on that folder marks it")
      Terminal.reraisePendingSignal()
    }

    /// The command that continues the class, at the same address.
    private func resumption(of teacher: Teacher) -> String {
      let flags = [
        ("--folder", folder ?? teacher.path), ("--listen", listen), ("--url", url),
        ("--certificate", certificate), ("--key", key),
        ("--seats", seats == Self.usualSeats ? nil : String(seats)),
      ]
      return "orrery class --resume "
        + ShellWords.line(flags.flatMap { flag, value in value.map { [flag, $0] } ?? [] })
    }

    /// Puts the manifests in the home folders. A lesson itself stays out, because it has the answers.
    private func handOut(_ paths: [String], isLesson: Bool, in course: inout Course) {
      let folders = files.map { Paths.folder(of: Paths.canonical($0)) }
      for path in Set(paths.map(Paths.canonical)).sorted() where FileStatus(path)?.isRegular == true
      {
        do { try course.handOut(path, from: (isLesson ? [] : ["."]) + folders) } catch {
          Failure.warn("not in the learners' home folders: \(error)")
        }
      }
    }

    /// The file, or those of the folder that are meant for a cluster.
    private static func manifests(at path: String) -> [String] {
      ManifestReader.manifestPaths(path, isRecursive: false).filter {
        $0 == path || !Course.isTeachersOwn($0)
      }
    }

    /// The lesson that the arguments name, if they do.
    private func lesson() throws -> String? {
      guard let name = files.first else { return nil }
      if LessonLibrary.id(matching: name) == nil {
        guard let status = FileStatus(name) else {
          throw ClassProblem("\(name): no such lesson or file; `orrery lessons` lists the lessons")
        }
        let trees = status.isRegular ? try YAMLTree.documents(InputFile.read(name), file: name) : []
        guard trees.first?["kind"]?.json == .string("Lesson") else { return nil }
      }
      guard files.count == 1 else { throw ClassProblem("\(name): a lesson takes no other files") }
      let lesson = try LessonLibrary.load(name) { Console.disclose($0, asksFirst: !plain) }
      _ = try LessonPlayer(lesson)
      return lesson.nameInClass
    }

    private func open() throws -> Teacher {
      var given = folder.map(ClassFolder.init) ?? (resume ? .latest : nil)
      if resume, given?.exists == true { try given?.useCopiesOfFiles() }
      let lesson = try lesson()
      if lesson == nil { _ = Self.start(from: files, asksFirst: !plain) }
      // A seat is given files, and has no folders to look in.
      let paths = (lesson == nil ? files : []).flatMap(Self.manifests).map(Paths.canonical)
      guard given != nil || !resume else { throw ClassProblem("--resume: no class is saved") }
      let earlier = given?.exists == true ? given : nil
      if let folder, earlier == nil,
        Paths.names(in: folder).contains(where: {
          !["lost+found", "tls.crt", "tls.key"].contains($0)
        })
      {
        throw ClassProblem("--folder \(folder): expected a class's folder, or an empty one")
      }
      guard resume || earlier == nil else {
        throw ClassProblem("--folder \(folder ?? ""): it holds a class; --resume continues it")
      }
      let begun = try earlier?.register().lesson
      var course = try earlier?.course() ?? Course()
      let known = course.paths.filter { paths.contains($0) || !Course.isTeachersOwn($0) }
      guard earlier == nil || paths.isEmpty || paths == known else {
        throw ClassProblem(
          "--resume: the class started from other files; apply these, and hand out your cluster")
      }
      if earlier == nil { course.paths = paths }
      course.withdrawUnnamedFiles(keeping: (try? begun.map(Course.paths(readBy:))) ?? [])
      let (options, used) = Self.start(from: course.paths)
      if earlier == nil {
        course.files = try Course.files(at: used)
        handOut(used, isLesson: false, in: &course)
      }
      if let lesson, lesson != begun {
        handOut(try Course.paths(readBy: lesson), isLesson: true, in: &course)
      }
      let access = ClassAccess(
        listen: listen, url: url, https: https, certificate: certificate, key: key)
      let isNew = given.map { FileStatus($0.root.path) == nil } ?? true
      if isNew { try given?.root.create() }
      let home = try given.take() ?? .new()
      let lock = try FileLock(home.root.path)
      do {
        let address = try access.address(after: earlier?.register(), in: home.root)
        return try Teacher(
          home, lock: lock, course: course, lesson: lesson, options: options, address: address,
          seats: seats)
      } catch {
        if isNew { rmdir(home.root.path) }
        throw error
      }
    }

    /// The class goes on when standard input ends, as it does in a container.
    private func runPlain(_ teacher: Teacher, _ app: App) -> App {
      signal(SIGPIPE, SIG_IGN)
      Terminal.listenForEnd()
      var (desk, input) = (PlainDesk(teacher, app), InputLines())
      while !desk.narrator.isOver(after: nil), !Terminal.isAskedToEnd {
        let now = DispatchTime.now().uptimeNanoseconds / 1000
        let lines = desk.advance(now: now) {
          DispatchTime.now().uptimeNanoseconds / 1000 < now + 30_000
        }
        for line in lines { StandardStream.output.print(line.escapingControls + "\n") }
        for line in input.take(waiting: desk.narrator.needsFullSpeed ? 0 : 50) { desk.submit(line) }
      }
      return desk.narrator.app
    }
  #else
    static func runSeatIfNamed() {}

    func run() {
      Failure.badInput(
        "a class needs Linux and a build with the gateways; see `orrery manual class`")
    }
  #endif
}
