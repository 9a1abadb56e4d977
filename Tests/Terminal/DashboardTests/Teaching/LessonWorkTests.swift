import FileAccess
import Foundation
import TestSupport
import Testing

@testable import Application
@testable import Dashboard
@testable import Lessons
@testable import Session

/// A lesson's work outlasts the process, and reaches the teacher without the learner's other files.
@Suite(.enabled(if: Repository.playsLongTests)) struct LessonWorkTests {
  private static let lesson = """
    apiVersion: orrery/v1
    kind: Lesson
    metadata: {name: small, title: A small lab}
    cluster: {masters: 1, workers: 1}
    scenes:
      - title: Notes
        say: Type each command.
        steps:
          - {goal: Create a note., commands: kubectl create configmap note, that: {object: {kind: configmap, name: note}}}
          - {goal: Count the nodes., commands: kubectl get nodes, finding: 2}
          - {goal: Name the worker., commands: kubectl get nodes, finding: worker-1}
      - title: Files
        say: Type each command.
        steps:
          - {goal: Write /opt/proof., commands: touch /opt/proof, that: {value: {file: /opt/proof, node: workstation}, is: 1}}
          - {goal: Name the namespace., commands: kubectl get pods -A, finding: kube-system}

    """
  private static let note = "{apiVersion: v1, kind: ConfigMap, metadata: {name: note}}\n"

  private let account: LearnersAccount

  init() throws {
    account = try LearnersAccount()
    try account.write(Self.lesson, to: "lab.yaml")
  }

  private func open(_ answers: String? = nil) throws -> Desk {
    try account.open("lab.yaml", answers: answers)
  }

  /// Does two steps, and is killed.
  private func doTwoSteps(_ answers: String? = nil, then lines: String...) throws {
    var desk = try open(answers)
    desk.work("kubectl create configmap note", "answer 2")
    try #require(desk.stepsDone == 2, "\(desk.text)")
    for line in lines { desk.work(line) }
  }

  @Test(arguments: [nil, "a.yaml"]) func itOpensAtTheSameStepOnTheSameCluster(answers: String?)
    throws
  {
    try doTwoSteps(answers, then: "kubectl create configmap later")
    var desk = try open(answers)
    #expect(desk.stepsDone == 2 && desk.has(configMap: "later"), "\(desk.text)")
    desk.work("undo", "undo")
    #expect(desk.stepsDone == 0 && !desk.has(configMap: "note"), "\(desk.text)")
    #expect(SavedRun.all(in: account.state).isEmpty)
  }

  @Test func aNewBranchHasNoMarksOfOneThatRedoHasDropped() throws {
    do {
      var desk = try open()
      desk.work("kubectl create configmap note", "kubectl create configmap other", "answer 2")
      desk.work("undo")
      try #require(desk.stepsDone == 1)
      desk.work("redo")
    }
    var desk = try open()
    desk.work("kubectl create configmap mistake", "undo")
    #expect(desk.stepsDone == 2, "\(desk.text)")
  }

  @Test func whatWasUndoneComesBackAfterAKill() throws {
    try doTwoSteps(then: "undo")
    var desk = try open()
    #expect(desk.stepsDone == 0)
    desk.work("redo")
    #expect(desk.stepsDone == 2, "\(desk.text)")
  }

  @Test(arguments: ["undo", "redo"]) func aResetCanBeUndoneAfterAKill(line: String) throws {
    try doTwoSteps("a.yaml", then: ":reset")
    var desk = try open("a.yaml")
    #expect(desk.stepsDone == 0 && !desk.has(configMap: "note"))
    desk.work(line)
    #expect(desk.stepsDone == 2 && desk.has(configMap: "note"), "\(desk.text)")
  }

  @Test func theSolutionCanBeUndoneButStaysSeen() throws {
    try doTwoSteps("a.yaml")
    var desk = try open("a.yaml")
    desk.press("ctrl-x esc")
    desk.save()
    #expect(!account.read("a.yaml").contains("sawSolution"))
    desk.press("ctrl-x y")
    #expect(desk.session.lesson?.showsSolution == true)
    desk.loop.app.run([.undo])
    desk.save()
    #expect(desk.stepsDone == 2 && desk.session.lesson?.showsSolution == false, "\(desk.text)")
    #expect(account.read("a.yaml").contains("sawSolution: true"))
  }

  @Test func anExerciseWaitsWhileAnotherIsOpen() throws {
    try doTwoSteps(then: "lesson 2")
    var desk = try open()
    #expect(desk.session.lesson?.index == 1)
    desk.work("lesson 1")
    #expect(desk.stepsDone == 2, "\(desk.text)")
  }

  @Test(arguments: [("finding: worker-1", "finding: master-1"), ("workers: 1", "workers: 2")])
  func anEditedSceneStartsAgain(old: String, new: String) throws {
    try doTwoSteps("a.yaml")
    try account.write(Self.lesson.replacing(old, with: new), to: "lab.yaml")
    let desk = try open("a.yaml")
    #expect(desk.stepsDone == 0 && !desk.has(configMap: "note"))
    #expect(desk.text.contains("has been edited"), "\(desk.text)")
  }

  @Test func learnersShareAnAccount() throws {
    try doTwoSteps("ada.yaml")
    let bob = try open("bob.yaml")
    #expect(bob.stepsDone == 0)
    #expect(try open("ada.yaml").stepsDone == 2)
    #expect(throws: FileProblem.self) { try open("bob.yaml") }
    try FileManager.default.removeItem(atPath: account.path("ada.yaml"))
    #expect(try open("ada.yaml").stepsDone == 0, "a new file is a new learner's")
    withExtendedLifetime(bob) {}
  }

  @Test func workWithoutAFileJoinsTheFirstThatIsNamed() throws {
    try doTwoSteps(then: "answer worker-1", "lesson 2", "touch /opt/proof")
    let first = try open("ada.yaml")
    #expect(first.session.lesson?.index == 1 && first.stepsDone == 1, "\(first.text)")
    #expect(try account.grade("ada.yaml", scene: 0, of: first) == [true, true, true])
    let second = try open("bob.yaml")
    #expect(second.session.lesson?.solved == [] && second.stepsDone == 0)
  }

  @Test func answersThatWereContinuedElsewhereComeFirst() throws {
    do {
      var desk = try open("a.yaml")
      desk.work("kubectl create configmap note")
    }
    let home = try LearnersAccount()
    try home.write(Self.lesson, to: "lab.yaml")
    try home.write(account.read("a.yaml"), to: "a.yaml")
    var there = try home.open("lab.yaml", answers: "a.yaml")
    there.work("answer 2")
    try account.write(home.read("a.yaml"), to: "a.yaml")
    #expect(try open("a.yaml").stepsDone == 2)
  }

  @Test func aDamagedJournalIsNamedAndKept() throws {
    try doTwoSteps()
    let parent = account.state.path + "/lesson-work"
    let folder = PrivateFolder(parent + "/" + Paths.names(in: parent)[0])
    let name = try #require(Paths.names(in: folder.path).first { $0.hasPrefix("journal") })
    let damaged = try #require(folder.read(name)).replacing("note", with: "nute")
    try folder.write(damaged, as: name)
    var desk = try open()
    #expect(desk.text.contains("Some of your work is missing"), "\(desk.text)")
    desk.quit()
    #expect(folder.read(name) == damaged)
  }

  @Test(arguments: [nil, "a.yaml"]) func theLastScreenSaysHowToHandIn(answers: String?) throws {
    var desk = try account.open("lab.yaml", answers: answers, at: .scene(1))
    desk.work("touch /opt/proof", "answer kube-system")
    desk.press("page-down")
    let text = desk.text.filter { !$0.isWhitespace }
    #expect(text.contains(answers == nil ? "--answersFILE" : "a.yamltoyourteacher"), "\(desk.text)")
  }

  @Test(arguments: [
    ["cat note.yaml | kubectl apply -f -"],
    ["cat note.yaml", "cat note.yaml | kubectl apply -f -"],
    ["cp note.yaml /opt/n.yaml", "kubectl apply -f /opt/n.yaml | cat"],
    ["for f in n*.yaml; do kubectl apply -f $f; done"],
    ["N=$(grep -o 'note' note.yaml)", "kubectl create configmap $N"],
    ["bash", "ls", "cat *.txt", "cat note.yaml | kubectl apply -f -", "exit"],
  ])
  func theAnswersHaveOnlyTheFilesThatWereUsed(lines: [String]) throws {
    try account.write(Self.note, to: "note.yaml")
    try account.write("x", to: "CanaryInAName.pdf")
    try account.write("CanaryOnlyRead", to: "diary.txt")
    try account.write(
      Self.note.replacing("note}", with: "draft}, data: {a: CanaryOnlyTried}"), to: "draft.json")
    var desk = try open("a.yaml")
    desk.work("ls", "ls -l | wc -l", "cat *.pdf", "cat diary.txt", "echo more >> diary.txt")
    desk.work("kubectl apply --dry-run=server -f draft.json")
    for line in lines { desk.work(line) }
    desk.work("answer 2")
    #expect(desk.stepsDone == 2, "\(desk.text)")
    #expect(try account.grade("a.yaml", scene: 0, of: desk) == [true, true, false])
    #expect(!account.read("a.yaml").lowercased().contains("canary"), "\(account.read("a.yaml"))")
  }

  @Test func aFileThatACheckNamesCountsFromAnEarlierVisit() throws {
    var desk = try account.open("lab.yaml", answers: "a.yaml", at: .scene(1))
    desk.work("echo mine > /opt/proof", ":reset", "ls /opt", "answer kube-system")
    #expect(desk.stepsDone == 2, "\(desk.text)")
    #expect(try account.grade("a.yaml", scene: 1, of: desk) == [true, true])
  }
}
