import Engine
import Explain

extension World {
  func whyNot(_ goal: WhyNotGoal) -> WhyNot { WhyNot(goal, in: self) }
  func why(_ subject: WhySubject) -> Explanation { Explanation(subject, in: self) }
}
