import ControllerRuntime

/// Collects a goal's requirements in the order in which they are checked.
struct RequirementChain {
  let question: String
  private var requirements: [WhyNot.Requirement]
  private var waits: [ControllerWait] = []

  init(_ question: String, after other: WhyNot? = nil) {
    self.question = question
    requirements = other?.requirements ?? []
  }

  mutating func pass(_ fact: String) {
    requirements.append(WhyNot.Requirement(words: fact, isMet: true))
  }

  /// Records the reason that leads to the next requirement.
  mutating func follow(_ wait: ControllerWait?) {
    if let wait { waits.append(wait) }
  }

  // MARK: Unmet requirements

  /// - Parameters:
  ///   - cause: a remark on how the obstacle came about.
  ///   - advice: for this cluster, in place of the obstacle's own.
  mutating func fail(
    _ obstacle: Obstacle, _ details: [String] = [], cause: String? = nil, advice: Advice? = nil
  ) {
    requirements.append(
      WhyNot.Requirement(
        words: obstacle.long, isMet: false, details: details, cause: cause, advice: advice,
        obstacle: obstacle))
  }

  /// Records a problem that follows from an obstacle.
  mutating func fail(
    _ problem: String, _ details: [String] = [], behind obstacle: Obstacle, advice: Advice? = nil
  ) {
    requirements.append(
      WhyNot.Requirement(
        words: problem, isMet: false, details: details, cause: obstacle.long, advice: advice,
        obstacle: obstacle))
  }

  /// Records an obstacle, or the deeper one that it follows from.
  mutating func fail(_ obstacle: Obstacle, _ details: [String], behind deeper: Obstacle?) {
    guard let deeper else { return fail(obstacle, details) }
    fail(obstacle.long, details, behind: deeper)
  }

  /// Records a problem that follows from another goal not being reached.
  mutating func fail(_ problem: String, because other: WhyNot, _ details: [String]? = nil) {
    let root = other.unmet
    let rootDetails = root?.cause == nil ? root?.details : root?.rootDetails
    waits += other.waits
    requirements.append(
      WhyNot.Requirement(
        words: problem, isMet: false, details: details ?? other.obstacle, cause: other.rootProblem,
        advice: root?.advice, obstacle: root?.obstacle, rootDetails: rootDetails ?? []))
  }

  /// Records an obstacle, which follows from another goal if that is not reached either.
  mutating func fail(_ obstacle: Obstacle, because other: WhyNot) {
    if other.unmet == nil { fail(obstacle) } else { fail(obstacle.long, because: other) }
  }

  /// Records something that is not so, where no obstacle is known to hold an object up: a missing
  /// Event, a slow answer, or a failure without a cause. NOW never repeats it.
  mutating func observe(_ problem: String, _ details: [String] = [], advice: Advice? = nil) {
    requirements.append(
      WhyNot.Requirement(words: problem, isMet: false, details: details, advice: advice))
  }

  /// Records why the goal is not reached, where that is as it should be.
  mutating func excuse(_ reason: String, _ details: [String] = []) {
    requirements.append(
      WhyNot.Requirement(words: reason, isMet: false, details: details, isHarmless: true))
  }

  @discardableResult
  mutating func require(
    _ isMet: Bool, _ fact: String, else obstacle: Obstacle, _ details: [String] = []
  ) -> Bool {
    if isMet { pass(fact) } else { fail(obstacle, details) }
    return isMet
  }

  @discardableResult
  mutating func require(
    _ isMet: Bool, _ fact: String, orObserve problem: String, _ details: [String] = []
  ) -> Bool {
    if isMet { pass(fact) } else { observe(problem, details) }
    return isMet
  }

  @discardableResult
  mutating func require(_ other: WhyNot, _ fact: String, else problem: String) -> Bool {
    if other.unmet == nil { pass(fact) } else { fail(problem, because: other) }
    return other.unmet == nil
  }

  // MARK: Ends

  func answer(_ waiter: WhyNot.Waiter?) -> WhyNot {
    WhyNot(question: question, requirements: requirements, waiter: waiter, waits: waits)
  }

  func excused(_ reason: String) -> WhyNot {
    var chain: RequirementChain = self
    chain.excuse(reason)
    return chain.answer(nil)
  }

  /// Ends the chain with an obstacle that only the user can remove.
  func blocked(_ obstacle: Obstacle, _ details: [String] = [], advice: Advice? = nil) -> WhyNot {
    waiting(obstacle, details, for: .user(advice ?? obstacle.advice))
  }

  /// Ends the chain with an obstacle, and who acts on it next.
  func waiting(
    _ obstacle: Obstacle, _ details: [String] = [], cause: String? = nil, for waiter: WhyNot.Waiter?
  ) -> WhyNot {
    var chain = self
    chain.fail(obstacle, details, cause: cause)
    return chain.answer(waiter)
  }

  /// Ends the chain with a problem whose obstacle only the user can remove.
  func blocked(
    _ problem: String, _ details: [String] = [], behind obstacle: Obstacle, advice: Advice? = nil
  ) -> WhyNot {
    waiting(problem, details, behind: obstacle, for: .user(advice ?? obstacle.advice))
  }

  func waiting(
    _ problem: String, _ details: [String] = [], behind obstacle: Obstacle, advice: Advice? = nil,
    for waiter: WhyNot.Waiter?
  ) -> WhyNot {
    var chain = self
    chain.fail(problem, details, behind: obstacle, advice: advice)
    return chain.answer(waiter)
  }

  /// Ends the chain with a problem that lasts until another goal is reached.
  func blocked(_ problem: String, because other: WhyNot, _ details: [String]? = nil) -> WhyNot {
    var chain = self
    chain.fail(problem, because: other, details)
    return chain.answer(other.waiter)
  }

  /// Ends the chain as `observe` does. Only the user can change it.
  func observed(_ problem: String, _ details: [String] = [], advice: Advice? = nil) -> WhyNot {
    var chain = self
    chain.observe(problem, details)
    return chain.answer(.user(advice))
  }

  /// Ends the chain with its last requirement, which is met.
  func reached(_ fact: String) -> WhyNot {
    var chain = self
    chain.pass(fact)
    return chain.answer(nil)
  }

  func notFound(_ noun: String) -> WhyNot { blocked(.missing(kind: noun)) }
}
