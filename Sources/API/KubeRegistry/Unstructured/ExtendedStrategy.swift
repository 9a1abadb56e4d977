import Basics
import KubeAPI

/// The strategy of a kind that is stored as JSON and needs more than `resources.json` can say. Each
/// hook is optional, and adds to the rules given there.
protocol ExtendedStrategy: RESTStrategy {
  /// Runs before the defaults in `resources.json`.
  func withDefaults(_ object: APIObject) -> APIObject
  func created(_ object: APIObject, now: Timestamp) -> APIObject
  func check(_ object: APIObject, old: APIObject?, _ validator: inout Validator)
  func extraWarnings(_ object: APIObject, old: APIObject?) -> [String]
  /// The cell in the column `heading`; nil to use the column's templates.
  func cell(_ heading: String, of object: APIObject, now: Timestamp) -> String?
}

extension ExtendedStrategy {
  func withDefaults(_ object: APIObject) -> APIObject { object }
  func created(_ object: APIObject, now: Timestamp) -> APIObject { object }
  func check(_ object: APIObject, old: APIObject?, _ validator: inout Validator) {}
  func extraWarnings(_ object: APIObject, old: APIObject?) -> [String] { [] }
  func cell(_ heading: String, of object: APIObject, now: Timestamp) -> String? { nil }
}

extension ExtendedStrategy {
  func defaulted(_ object: APIObject) -> APIObject {
    StoredStrategy().defaulted(withDefaults(object))
  }

  func prepareForCreate(_ object: APIObject, now: Timestamp) -> APIObject {
    created(StoredStrategy().prepareForCreate(object, now: now), now: now)
  }

  func prepareForUpdate(_ object: APIObject, old: APIObject, subresource: APIRequest.Subresource?)
    -> APIObject
  {
    StoredStrategy().prepareForUpdate(object, old: old, subresource: subresource)
  }

  func validate(_ object: APIObject, old: APIObject?) -> [APIStatus.Cause] {
    StoredStrategy().validate(object, old: old) + Validator.run { check(object, old: old, &$0) }
  }

  func warnings(_ object: APIObject, old: APIObject?) -> [String] {
    StoredStrategy().warnings(object, old: old) + extraWarnings(object, old: old)
  }

  func scaled(_ object: APIObject, to replicas: Int32) -> APIObject? {
    StoredStrategy().scaled(object, to: replicas)
  }

  func rows(_ objects: [APIObject], of kind: ResourceKind, now: Timestamp) -> [[String]] {
    let headings: [String] = ColumnTemplate.entries(of: kind).map { $0.first ?? "" }
    return zip(objects, StoredStrategy().rows(objects, of: kind, now: now)).map { object, row in
      zip(headings, row).map { cell($0, of: object, now: now) ?? $1 }
    }
  }
}
