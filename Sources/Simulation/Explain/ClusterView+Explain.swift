import Inspection
import KubeAPI

extension ClusterView {
  /// The NetworkPolicy rules that limit the traffic to a Service, in words.
  package func ingressRules(protecting service: Service) -> [String] {
    NetworkPolicyDiagnosis(world).ingressRules(protecting: service)
  }
}
