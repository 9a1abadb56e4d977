import Inspection
import Troubleshooting

extension Symptom {
  /// What a headline asserts when it says that this fails now.
  var claims: [Claim] {
    switch self {
    case .node(let name): [.not(.wellNode(name))]
    case .workload(let object): [.exists(object), .not(.wellDeployment(object))]
    case .requests(let object), .goal(_, let object): [.exists(object)]
    case .deletion(let object, _): [.terminating(object)]
    default: []
    }
  }
}
