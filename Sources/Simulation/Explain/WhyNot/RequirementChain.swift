/// Collects a goal's requirements in the order in which they are checked.
struct RequirementChain {
  let question: String
  private var requirements: [WhyNot.Requirement]

  init(_ question: String, after other: WhyNot? = nil) {
    self.question = question
    requirements = other?.requirements ?? []
  }

  mutating func pass(_ fact: String) {
    requirements.append(WhyNot.Requirement(words: fact, isMet: true))
  }

  /// - Parameter problem: must read well alone, because it opens the answer.
  mutating func fail(
    _ problem: String, _ details: [String] = [], cause: String? = nil, advice: Advice? = nil
  ) {
    requirements.append(
      WhyNot.Requirement(
        words: problem, isMet: false, details: details, cause: cause, advice: advice)
    )
  }

  /// - Parameters:
  ///   - cause: a remark on how the obstacle came about.
  ///   - advice: for this cluster, in place of the obstacle's own.
  mutating func fail(
    _ obstacle: Obstacle, _ details: [String] = [], cause: String? = nil, advice: Advice? = nil
  ) {
    fail(obstacle.long, details, cause: cause, advice: advice)
    requirements[requirements.count - 1].obstacle = obstacle
  }

  /// Records a problem that follows from an obstacle, if there is one.
  mutating func fail(_ problem: String, _ details: [String], behind obstacle: Obstacle?) {
    fail(problem, details, cause: obstacle?.long)
    requirements[requirements.count - 1].obstacle = obstacle
  }

  /// Records why the goal is not reached, where that is as it should be.
  mutating func excuse(_ reason: String, _ details: [String] = []) {
    requirements.append(
      WhyNot.Requirement(words: reason, isMet: false, details: details, isHarmless: true))
  }

  func excused(_ reason: String) -> WhyNot {
    var chain: RequirementChain = self
    chain.excuse(reason)
    return chain.answer(nil)
  }

  /// Records a problem that follows from another goal not being reached.
  mutating func fail(_ problem: String, because other: WhyNot, _ details: [String]? = nil) {
    let root = other.unmet
    let rootDetails = root?.cause == nil ? root?.details : root?.rootDetails
    requirements.append(
      WhyNot.Requirement(
        words: problem, isMet: false, details: details ?? other.obstacle, cause: other.rootProblem,
        advice: root?.advice, obstacle: root?.obstacle, rootDetails: rootDetails ?? []))
  }

  @discardableResult
  mutating func require(
    _ isMet: Bool, _ fact: String, else problem: String, _ details: [String] = [],
    cause: String? = nil
  ) -> Bool {
    if isMet { pass(fact) } else { fail(problem, details, cause: cause) }
    return isMet
  }

  @discardableResult
  mutating func require(_ other: WhyNot, _ fact: String, else problem: String) -> Bool {
    if other.unmet == nil { pass(fact) } else { fail(problem, because: other) }
    return other.unmet == nil
  }

  func answer(_ waiter: WhyNot.Waiter?) -> WhyNot {
    WhyNot(question: question, requirements: requirements, waiter: waiter)
  }

  /// Ends the chain with a problem that only the user can fix.
  func blocked(
    _ problem: String, _ details: [String] = [], cause: String? = nil, advice: Advice? = nil
  ) -> WhyNot {
    waiting(problem, details, cause: cause, for: .user(advice))
  }

  /// Ends the chain with a problem, and who acts on it next.
  func waiting(
    _ problem: String, _ details: [String] = [], cause: String? = nil, advice: Advice? = nil,
    for waiter: WhyNot.Waiter?
  ) -> WhyNot {
    var chain = self
    chain.fail(problem, details, cause: cause, advice: advice)
    return chain.answer(waiter)
  }

  /// Ends the chain with an obstacle that only the user can remove.
  func blocked(_ obstacle: Obstacle, _ details: [String] = []) -> WhyNot {
    waiting(obstacle, details, for: .user(obstacle.advice))
  }

  /// Ends the chain with an obstacle, and who acts on it next.
  func waiting(
    _ obstacle: Obstacle, _ details: [String] = [], cause: String? = nil, for waiter: WhyNot.Waiter?
  ) -> WhyNot {
    var chain = self
    chain.fail(obstacle, details, cause: cause)
    return chain.answer(waiter)
  }

  /// Ends the chain with a problem that lasts until another goal is reached.
  func blocked(_ problem: String, because other: WhyNot, _ details: [String]? = nil) -> WhyNot {
    var chain = self
    chain.fail(problem, because: other, details)
    return chain.answer(other.waiter)
  }

  /// Ends the chain with its last requirement, which is met.
  func reached(_ fact: String) -> WhyNot {
    var chain = self
    chain.pass(fact)
    return chain.answer(nil)
  }

  func notFound(_ noun: String) -> WhyNot {
    blocked("the \(noun) does not exist")
  }
}
