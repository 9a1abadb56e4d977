import Basics
import KubeAPI

/// The strategy of a kind with a Swift type. A step returns nil to leave the object as it is.
protocol TypedStrategy: RESTStrategy {
  associatedtype Object: Resource

  /// Returns whether any default was missing.
  func applyDefaults(_ object: inout Object) -> Bool
  func created(_ object: Object, now: Timestamp) -> Object?
  func updated(_ object: Object, old: Object, subresource: APIRequest.Subresource?) -> Object?
  func checkCreate(_ object: Object, _ validator: inout Validator)
  func checkUpdate(_ object: Object, old: Object, _ validator: inout Validator)
  func warnings(about object: Object, old: Object?) -> [String]
  /// The field behind the scale subresource.
  var replicas: WritableKeyPath<Object, Int32?>? { get }
  func cells(_ object: Object, age: String, now: Timestamp) -> [String]
}

extension TypedStrategy {
  func applyDefaults(_ object: inout Object) -> Bool { false }
  func created(_ object: Object, now: Timestamp) -> Object? { nil }
  func updated(_ object: Object, old: Object, subresource: APIRequest.Subresource?) -> Object? {
    nil
  }
  func checkCreate(_ object: Object, _ validator: inout Validator) {
    validator.metadata(object.metadata, Object.kind)
  }
  func checkUpdate(_ object: Object, old: Object, _ validator: inout Validator) {
    validator.metadataUpdate(object.metadata, old.metadata)
  }
  func warnings(about object: Object, old: Object?) -> [String] { [] }
  var replicas: WritableKeyPath<Object, Int32?>? { nil }
}

extension TypedStrategy {
  func defaulted(_ object: APIObject) -> APIObject {
    var typed: Object = unboxed(object)
    return applyDefaults(&typed) ? APIObject(typed.body) : object
  }

  func prepareForCreate(_ object: APIObject, now: Timestamp) -> APIObject {
    created(unboxed(object), now: now).map { APIObject($0.body) } ?? object
  }

  func prepareForUpdate(_ object: APIObject, old: APIObject, subresource: APIRequest.Subresource?)
    -> APIObject
  {
    updated(unboxed(object), old: unboxed(old), subresource: subresource).map { APIObject($0.body) }
      ?? object
  }

  func validate(_ object: APIObject, old: APIObject?) -> [APIStatus.Cause] {
    guard let old else { return Validator.run { checkCreate(unboxed(object), &$0) } }
    return Validator.run { checkUpdate(unboxed(object), old: unboxed(old), &$0) }
  }

  func warnings(_ object: APIObject, old: APIObject?) -> [String] {
    warnings(about: unboxed(object), old: old.map(unboxed))
  }

  func scaled(_ object: APIObject, to count: Int32) -> APIObject? {
    guard let replicas else { return nil }
    var typed: Object = unboxed(object)
    typed[keyPath: replicas] = count
    return typed.boxed
  }

  func rows(_ objects: [APIObject], of kind: ResourceKind, now: Timestamp) -> [[String]] {
    objects.map { cells(unboxed($0), age: Cell.age($0.metadata.creationTimestamp, now), now: now) }
  }

  private func unboxed(_ object: APIObject) -> Object {
    guard let typed: Object = Object.extract(object.body) else {
      preconditionFailure("a \(object.kind) given to the strategy of \(Object.kind.plural)")
    }
    return typed
  }
}

extension Resource {
  /// Sets the generation without copying shared metadata that already has it.
  mutating func setGeneration(after old: Self, isSpecChange: Bool) {
    let wanted: Int64 = old.metadata.generation + (isSpecChange ? 1 : 0)
    if metadata.generation != wanted { metadata.generation = wanted }
  }
}
