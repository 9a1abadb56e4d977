import Basics
import FileAccess
import TestSupport
import Testing

@testable import Application
@testable import Dashboard
@testable import Lessons
@testable import Session

/// Plays the lab as a rough learner would. No ticked step may be lost, and the grade is what the screen
/// shows.
@Suite(.enabled(if: Repository.playsLongTests)) struct RoughLabTests {
  /// Each is planted in the files that Orrery has written, or in how it is started.
  enum PlantedBug: CaseIterable { case losesSavedWork, losesActionsInAnswers, hasNoLock }

  private struct Play {
    private enum Mishap: CaseIterable {
      case quit, kill, reset, undo, secondProcess, otherScene, privateFiles
    }

    private(set) var faults: [String] = []
    private let account: LearnersAccount
    private var desk: Desk?
    private var random: PRNG
    private let exercise: Int
    private let bug: PlantedBug?
    /// Nil until the learner names the file.
    private var answers: String?

    private static let answersName = "answers.yaml"

    init(seed: UInt64, bug: PlantedBug? = nil) throws {
      account = try LearnersAccount()
      random = PRNG(seed: seed)
      self.bug = bug
      exercise = bug == nil ? random.index(below: 12) : 4
      answers = bug != nil || random.index(below: 2) == 0 ? Self.answersName : nil
      try account.write("CanaryOnlyRead", to: "diary.txt")
      try account.write("x", to: "CanaryInAName.pdf")
      try account.write("{apiVersion: v1, kind: ConfigMap, metadata: {name: own}}", to: "own.yaml")
      desk = try account.open("lab", answers: answers, at: .scene(exercise))
    }

    private var stepsDone: Int { desk?.stepsDone ?? 0 }

    mutating func run() throws {
      while let step = desk?.currentStep, faults.isEmpty {
        let done = stepsDone
        desk?.typeCommands(of: step)
        if step.finding != nil, let finding = desk?.finding(of: step) {
          desk?.work("answer " + finding)
        }
        desk?.save()
        try #require(stepsDone == done + 1, "exercise \(exercise + 1): \(desk?.text ?? "")")
        try compareGrade()
        // A shell on a node ends with its process, and the next step may need it.
        guard desk?.session.podShell?.ending != nil || desk?.session.podShell == nil else {
          continue
        }
        let mishaps = bug == nil ? (0..<3).map { _ in anyMishap() } : Mishap.allCases
        for mishap in mishaps where faults.isEmpty { try suffer(mishap) }
      }
      answers = Self.answersName
      try restart(quitting: true)
      try compareGrade()
      if account.read(Self.answersName).contains("Canary") { faults.append("a private file") }
    }

    private mutating func anyMishap() -> Mishap {
      Mishap.allCases[random.index(below: Mishap.allCases.count)]
    }

    private mutating func suffer(_ mishap: Mishap) throws {
      let done = stepsDone
      let isOpen = desk?.currentStep != nil
      switch mishap {
      case .quit, .kill: try restart(quitting: mishap == .quit)
      case .reset:
        desk?.work(":reset")
        if stepsDone != 0 { faults.append("no reset") }
        try sometimesRestart()
        desk?.work("undo")
      case .undo where isOpen:
        desk?.work("kubectl create configmap mistake", "undo")
        // The second takes steps back, if there is a command to take back.
        let hasAction = desk?.session.timeline.ownActions.isEmpty == false
        if hasAction { desk?.work("undo") }
        try sometimesRestart()
        if hasAction { desk?.work("redo") }
      case .secondProcess:
        let other = bug == .hasNoLock ? "other.yaml" : answers
        if (try? account.open("lab", answers: other)) != nil { faults.append("a second process") }
      case .otherScene where isOpen:
        desk?.work("lesson \(exercise == 0 ? 2 : 1)")
        try sometimesRestart()
        desk?.work("lesson \(exercise + 1)")
      case .privateFiles where isOpen:
        desk?.work("ls", "cat diary.txt", "cat own.yaml | kubectl apply -f -", "apply -f own.yaml")
      case .undo, .otherScene, .privateFiles: break
      }
      if stepsDone != done {
        faults.append("\(mishap): \(stepsDone) steps in place of \(done)\n\(desk?.text ?? "")")
      }
      try compareGrade()
    }

    private mutating func sometimesRestart() throws {
      if bug != nil || random.index(below: 2) == 0 {
        try restart(quitting: random.index(below: 2) == 0)
      }
    }

    private mutating func restart(quitting: Bool) throws {
      if quitting { desk?.quit() }
      desk = nil
      if bug == .losesSavedWork { PrivateFolder(account.state.path + "/lesson-work").remove() }
      if random.index(below: 3) == 0 { answers = Self.answersName }
      desk = try account.open("lab", answers: answers)
    }

    private mutating func compareGrade() throws {
      guard let answers, let desk else { return }
      if bug == .losesActionsInAnswers {
        let text = account.read(answers).replacing(/actions: \d+/, with: "actions: 0")
        try account.write(text, to: answers)
      }
      let graded = try account.grade(answers, scene: exercise, of: desk).count { $0 }
      if graded != desk.stepsDone { faults.append("graded \(graded), shown \(desk.stepsDone)") }
    }
  }

  @Test(arguments: Repository.anySeeds(12, cutTo: 2))
  func noStepIsLostWithAnySeed(seed: UInt64) throws {
    var play = try Play(seed: seed)
    try play.run()
    #expect(play.faults == [])
  }

  @Test(arguments: Repository.sweep(PlantedBug.allCases, takingEvery: 3))
  func aPlantedBugIsFound(bug: PlantedBug) throws {
    var play = try Play(seed: 1, bug: bug)
    try play.run()
    #expect(play.faults != [])
  }
}
