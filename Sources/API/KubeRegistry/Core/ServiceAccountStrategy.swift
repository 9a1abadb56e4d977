import Basics
import KubeAPI

struct ServiceAccountStrategy: TypedStrategy {
  typealias Object = ServiceAccount

  func cells(_ account: ServiceAccount, age: String, now: Timestamp) -> [String] {
    [account.metadata.name, age]
  }
}
