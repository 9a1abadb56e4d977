import Basics
import Engine
import Explain
import Inspection
import KubeAPI
import TestSupport
import Testing
import WorldSupport

/// For every listed question, the answer leads back to inputs, faults or process starts, cites only
/// existing records, fits in six lines, and changes when its rule is removed.
struct QuestionListTests {
  @Test(
    .enabled(if: Repository.playsLongTests),
    arguments: Repository.sweep(ListedQuestion.all, takingEvery: 3))
  func everyAnswerRestsOnARule(_ question: ListedQuestion) throws {
    let world = try question.world(true)
    let asked = try question.ask(world)
    let given = Answer(asked, in: world)
    try given.check(in: world, Comment(rawValue: question.name))
    #expect(given.reasons.contains(question.mark), "\(given.reasons)")

    #expect(given.opening.allSatisfy { $0.count > 1 && $0.last == "." }, "\(given.opening)")
    #if PlantedBugs
      // With every rendered text replaced, the answer has the same steps and requirements.
      let reworded = Wording.$replacement.withValue(.init(Self.scramble)) {
        Answer(asked, in: world).reasons
      }
      #expect(Self.unscramble(reworded) == given.reasons)
    #endif
    let other = try question.world(false)
    let without = Answer(try question.ask(other), in: other)
    #expect(!without.reasons.contains(question.mark), "\(without.reasons)")
  }

  #if PlantedBugs
    @Test func theSimulationDoesNotReadItsOwnText() throws {
      let start = try Booted.shop()
      let leader = try #require(start.leaders(of: "etcd").first)
      func run() throws -> (digest: UInt64, answer: String) {
        var world = start
        try world.apply(.fail(Fault(.host(leader))))
        world.advance(to: world.now + .seconds(20))
        return (world.digest().value, Answer(.why(.leader("etcd")), in: world).reasons)
      }
      let plain = try run()
      let reworded = try Wording.$replacement.withValue(.init(Self.scramble)) { try run() }
      #expect(reworded.digest == plain.digest)
      #expect(reworded.answer != plain.answer)
      #expect(Self.unscramble(reworded.answer) == plain.answer)
    }
  #endif

  /// Moves ASCII into the private use area, where no English matches it.
  @Sendable static func scramble(_ text: String) -> String { shift(text, 0..<128, by: 0xE000) }

  static func unscramble(_ text: String) -> String { shift(text, 0xE000..<0xE080, by: -0xE000) }

  private static func shift(_ text: String, _ range: Range<Int>, by offset: Int) -> String {
    let scalars = text.unicodeScalars.map { scalar -> Unicode.Scalar in
      range.contains(Int(scalar.value))
        ? Unicode.Scalar(Int(scalar.value) + offset) ?? scalar : scalar
    }
    return String(String.UnicodeScalarView(scalars))
  }

  /// The full answer to either kind of question.
  struct Answer {
    let why: Explanation?
    let whyNot: WhyNot?

    init(_ asked: ListedQuestion.Asked, in world: World) {
      switch asked {
      case .why(let subject): (why, whyNot) = (world.why(subject), nil)
      case .whyNot(let goal): (why, whyNot) = (nil, world.whyNot(goal))
      }
    }

    /// The text of the answer's reasoning. Excludes the question itself and any note on why the
    /// trace ends.
    var reasons: String {
      var lines: [String] = []
      for step in why?.steps ?? [] { lines += [step.text] + (step.basis?.lines ?? []) }
      if let whyNot { lines += [whyNot.summary, whyNot.advice ?? ""] + whyNot.lines(20) }
      return lines.joined(separator: "\n")
    }

    var opening: [String] {
      [why?.summary, whyNot?.summary, whyNot?.advice].compactMap { $0 }
    }

    func check(in world: World, _ comment: Comment) throws {
      if let why { try WhyTests.check(why, in: world, comment) }
      guard let whyNot else { return }
      #expect(whyNot.lines().count <= 6, comment)
      #expect(!whyNot.requirements.isEmpty, comment)
      guard let waiter = whyNot.waiter else { return }
      if let action = waiter.suppressor {
        #expect(world.trace[action.record]?.record.note.kind == .input, comment)
        #expect(world.recordedInput(of: action.record) != nil, comment)
      }
      if let due = waiter.earliest { #expect(due >= world.now, comment) }
      if let item = waiter.item {
        #expect(
          world.pending(limit: 5_000, folding: false).contains {
            $0.due == item.due && $0.process == item.process
          }, comment)
      }
    }
  }
}
