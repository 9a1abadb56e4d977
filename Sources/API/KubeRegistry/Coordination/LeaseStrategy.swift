import Basics
import KubeAPI

struct LeaseStrategy: TypedStrategy {
  typealias Object = Lease

  func checkCreate(_ lease: Lease, _ validator: inout Validator) {
    validator.metadata(lease.metadata, Lease.kind)
    validator.leaseSpec(lease.spec)
  }

  func checkUpdate(_ lease: Lease, old: Lease, _ validator: inout Validator) {
    validator.metadataUpdate(lease.metadata, old.metadata)
    validator.leaseSpec(lease.spec)
  }

  func cells(_ lease: Lease, age: String, now: Timestamp) -> [String] {
    [lease.metadata.name, lease.spec.holderIdentity ?? "", age]
  }
}
