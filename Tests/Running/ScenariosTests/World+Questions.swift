import Engine
import Explain

extension World {
  func whyNot(_ goal: WhyNotGoal) -> WhyNot { WhyNot(goal, in: self) }
}
