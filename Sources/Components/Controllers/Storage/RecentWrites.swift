import Basics
import ControllerRuntime
import KubeAPI
import PersistentCollections

/// A controller's own updates that its informers have not delivered yet. Reading through it lets the
/// controller write an object twice in a row without a conflict.
struct RecentWrites: Sendable {
  private var objects: PersistentMap<ObjectReference, APIObject> = PersistentMap()

  mutating func record(
    _ call: ControllerCall, _ response: APIResponse, _ context: ControllerContext
  ) {
    objects[call.target] = nil
    guard let written: APIObject = response.object,
      let cached: APIObject = context[written.kind][written.key],
      cached.resourceVersion < written.resourceVersion
    else { return }
    objects[call.target] = written
  }

  mutating func observe(_ delta: Delta) {
    guard !objects.isEmpty, let written: APIObject = objects[delta.object.reference] else { return }
    if case .updated(let old, let new) = delta, old.resourceVersion < new.resourceVersion,
      new.resourceVersion < written.resourceVersion
    {
      return
    }
    objects[written.reference] = nil
  }

  func newest(_ cached: APIObject) -> APIObject { objects[cached.reference] ?? cached }

  func view<View: ObjectView>(_ key: ObjectKey, _ context: ControllerContext) -> View? {
    context[View.kind][key].map { View(newest($0)) }
  }

  func digest(into digest: inout Digest) {
    digest.combine(map: objects) { $0.combine(Int($1.resourceVersion)) }
  }
}

extension APIObject {
  func removingFinalizer(_ name: String) -> APIObject {
    withMetadata { $0.finalizers.removeAll { $0 == name } }
  }
}
