import ArgumentParser
import Basics
import FileAccess
import Lessons
import Manifests
import Session

/// `orrery drill [ID|FILE]`
struct DrillCommand: ParsableCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "drill", abstract: "Find out why a cluster is broken, and repair it.",
    discussion: """
      Type kubectl commands to investigate. Ctrl-G gives a hint, and Ctrl-X gives up.

      Exit code of --check: 0 if the drill is broken at first, stays broken and is cured by its \
      model repair, 1 if not, 2 on bad input, 3 if an invariant breaks.
      """)

  private static let topics: String = DrillSource.Topic.allCases.map(\.rawValue)
    .joined(separator: ", ")

  @Argument(help: "An ID from --list, or a file of drills. Default: one you have not solved.")
  var drill: String?
  @Option(help: "One of \(topics).") var topic: String?
  @Option(help: "1 to 3. Level 1 needs only the beginners' lessons, and level 3 has two causes.")
  var level: Int?
  @Option(help: "Picks the drill, the names and the victim. Default: random, or 1 with --check.")
  var seed: UInt64?
  @Flag(help: "Continue the drill or exam that you left, with the time that it had left.")
  var resume: Bool = false
  @Flag(help: "List the drills, with your progress.") var list: Bool = false
  @Option(
    name: .customLong("exam"),
    help: ArgumentHelp(
      "Against the clock: a number of drills, or a mock exam, cka or ckad.", valueName: "exam"))
  var examName: String?
  @Flag(help: "Tasks in which you build something, in place of repairs.") var tasks: Bool = false
  @Option(help: "The exam's time limit. Default: 6 for each drill.") var minutes: Int?
  @Flag(help: "Play the model repair without a screen.") var check: Bool = false
  @Flag(help: "With --check: check every drill that matches.") var all: Bool = false
  @Flag(help: "With --check: fail on a warning too.")
  var strict: Bool = false
  @Option(help: ArgumentHelp("Keep the results here, for `orrery grade`.", valueName: "file"))
  var answers: String?
  @Flag(help: "No screen: commands from standard input.") var plain: Bool = false
  @OptionGroup(title: "Display") var display: DisplayOptions
  @Flag(help: "Serve the Kubernetes and etcd APIs, for the real kubectl.") var serve: Bool = false
  @OptionGroup(title: "Real clients") var gateway: GatewayOptions

  private var curriculum: Curriculum? { Curriculum.all.first { $0.name == examName?.lowercased() } }
  private var exam: Int? { examName.map { Int($0) ?? 1 } }

  func validate() throws {
    func require(_ holds: Bool, _ message: String) throws {
      guard holds else { throw ValidationError(message) }
    }
    try require(
      topic.map { DrillSource.Topic(rawValue: $0) != nil } ?? true,
      "--topic \(topic ?? ""): expected one of \(Self.topics)")
    try require((1...3).contains(level ?? 1), "--level \(level ?? 0): expected 1, 2 or 3")
    try require(
      (1...600).contains(minutes ?? 1), "--minutes \(minutes ?? 0): expected a number from 1 to 600"
    )
    try require(
      examName.map { Int($0) != nil || curriculum != nil } ?? true,
      "--exam \(examName ?? ""): expected a number, cka or ckad")
    try require(
      curriculum == nil || drill == nil && topic == nil && level == nil && !tasks,
      "a mock exam chooses its own questions")
    try require(
      !resume
        || drill == nil && topic == nil && level == nil && seed == nil && exam == nil
          && answers == nil && !(list || check || tasks),
      "--resume continues the saved drill as it was; it takes --plain, --serve and display options")
    try require(minutes == nil || exam != nil, "--minutes needs --exam")
    try require(!strict || check, "--strict needs --check")
    try require(!all || check && exam == nil, "--all needs --check, and cannot go with --exam")
    try require(
      !list || !check && exam == nil && seed == nil,
      "--list cannot go with --check, --exam or --seed")
    try require(
      !(list || check) || !serve && !plain && display.cast == nil && (list || answers == nil),
      "--serve, --plain, --cast and --answers apply only to a drill that you play")
  }

  func run() throws {
    do {
      if resume {
        let saver = try DrillPart(resumingIn: .state)
        return try open(DrillStart(results: DrillResultsFile(saver.resultsPath), saver: saver))
      }
      let pool: [DrillSource] = try matchingDrills()
      let most = pool.count + (try reserve(beyond: pool)).count
      guard (1...most).contains(exam ?? 1) else {
        Failure.badInput("--exam \(exam ?? 0): expected 1 to \(most), the drills that match")
      }
      if check { return try check(pool) }
      let file: DrillResultsFile = try DrillResultsFile(answers)
      if list { printList(pool, try file.read()) } else { try play(pool, file) }
    } catch let code as ExitCode {
      throw code
    } catch {
      Failure.badInput("\(error)")
    }
  }

  /// The drills of every level.
  private func drillsOnTopic() throws(ManifestProblem) -> [DrillSource] {
    var pool: [DrillSource] = try DrillLibrary().drills
    if let drill {
      pool = pool.filter { $0.id == drill.lowercased() }
      do throws(ManifestProblem) {
        if pool.isEmpty {
          pool = try DrillLibrary(bytes: ManifestReader.bytes(path: drill), file: drill).drills
        }
      } catch {
        guard error.kind == .missingFile else { throw error }
        Failure.badInput("\(drill): no such drill or file; `orrery drill --list` lists the drills")
      }
    }
    if drill == nil, curriculum == nil, tasks || !list && !all {
      pool.removeAll { $0.isTask != tasks }
    }
    return pool.filter { (topic ?? $0.topic.rawValue) == $0.topic.rawValue }
  }

  /// The drills of higher levels, which fill up an exam that its own level cannot.
  private func reserve(beyond pool: [DrillSource]) throws(ManifestProblem) -> [DrillSource] {
    guard level != nil, let own = pool.first?.level else { return [] }
    return try drillsOnTopic().filter { $0.level > own }
  }

  private func matchingDrills() throws(ManifestProblem) -> [DrillSource] {
    var pool = try drillsOnTopic()
    // The beginners' lessons do not reach every topic, so level 1 may mean its easiest drills.
    let wanted = level == 1 && topic != nil ? pool.map(\.level).min() : level
    pool = pool.filter { (wanted ?? $0.level) == $0.level }
    if pool.isEmpty { Failure.badInput("no drill has that topic and level; see --list") }
    return pool
  }

  private func printList(_ pool: [DrillSource], _ results: [DrillResult]) {
    let width: Int = pool.map(\.id.count).max() ?? 0
    for source in pool {
      let gap: String = String(repeating: " ", count: width + 2 - source.id.count)
      let best: String? = results.best(of: source.id).map {
        $0.outcome == .solved ? "  [solved in \(DrillResult.clock($0.seconds))]" : "  [tried]"
      }
      print(
        "\(source.id)\(gap)level \(source.level)  \(source.title)\(best ?? "")".escapingControls)
    }
  }

  private func questions(from pool: [DrillSource], seed: UInt64) throws -> [DrillSource] {
    if let curriculum { return curriculum.draw(from: pool, seed: seed) }
    let own = Array(pool.shuffled(seed: seed).prefix(exam ?? 1))
    let missing = (exam ?? 1) - own.count
    guard missing > 0 else { return own }
    let higher = try reserve(beyond: pool).shuffled(seed: seed).sorted { $0.level < $1.level }
    let added = higher.prefix(missing)
    let levels = added.map { String($0.level) }.unique.joined(separator: " and ")
    Failure.warn(
      "level \(own[0].level) has only \(own.count) of the drills, "
        + "so the exam takes \(missing) more from level \(levels)")
    return own + added
  }

  private func check(_ pool: [DrillSource]) throws {
    let first: UInt64 = seed ?? 1
    var code: Int32 = 0
    for (index, source) in try (all ? pool : questions(from: pool, seed: first))
      .enumerated()
    {
      let result = try DrillCheck(
        Drill(source, seed: all ? first : first &+ UInt64(index)), isStrict: strict)
      for line in result.lines { print(line.escapingControls) }
      code = max(code, result.brokeInvariant ? 3 : result.passed ? 0 : 1)
    }
    if code != 0 { throw ExitCode(code) }
  }

  private func play(_ pool: [DrillSource], _ file: DrillResultsFile) throws {
    let first: UInt64 = seed ?? .random(in: 1...99_999)
    var drills: [DrillSource] = pool.shuffled(seed: first)
    if exam != nil {
      drills = try questions(from: pool, seed: first)
    } else if seed == nil {
      let results: [DrillResult] = try file.read()
      // New drills come first, then those that were tried, then the solved ones.
      func rank(_ source: DrillSource) -> Int {
        (results.best(of: source.id).map { $0.outcome == .solved ? 20 : 10 } ?? 0) + source.level
      }
      drills.sort { rank($0) < rank($1) }
    }
    // A mistake in a later drill of a teacher's file must not surface in the middle of an exam.
    for source in drills where drill != nil { _ = try Drill(source, seed: first) }
    var plan = DrillPlan(drills, seed: first)
    let isBuiltIn = try drill.map { name in
      try DrillLibrary().drills.contains { $0.id == name.lowercased() }
    }
    if isBuiltIn == false { plan.file = drill.map(Paths.canonical) }
    plan.examSeconds = exam.map {
      (minutes ?? (curriculum == nil ? $0 * 6 : Curriculum.minutes)) * 60
    }
    plan.curriculum = curriculum?.name
    var player = try DrillPlayer(
      drills, seed: first, examSeconds: plan.examSeconds,
      clock: serve ? .opening(at: ClusterSession.present) : .usual)
    player.curriculum = curriculum
    let saver = DrillPart(in: .state, resultsPath: answers)
    try open(DrillStart(new: (player, plan), results: file, saver: saver))
  }

  private func open(_ start: DrillStart) throws {
    if !plain { Console.attachKeyboard() }
    var dashboard = try DashboardCommand.parse([])
    dashboard.plain = plain
    dashboard.display = display
    dashboard.serve = serve
    dashboard.gateway = gateway
    dashboard.run(lesson: nil, drill: start)
  }
}
