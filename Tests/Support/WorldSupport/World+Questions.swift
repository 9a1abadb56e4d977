import Engine
import Explain

extension World {
  package func whyNot(_ goal: WhyNotGoal) -> WhyNot { WhyNot(goal, in: self) }
  package func why(_ subject: WhySubject) -> Explanation { Explanation(subject, in: self) }
}
