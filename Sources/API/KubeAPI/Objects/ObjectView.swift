/// A typed view of an object that is stored as JSON. It names only the fields that a component acts
/// on, and reads them on demand, so making one costs nothing.
package protocol ObjectView: ObjectHolder {
  static var kind: ResourceKind { get }
  init(_ object: APIObject)
}

package protocol ObjectHolder: Sendable {
  var object: APIObject { get }
}

extension ObjectHolder {
  package var metadata: ObjectMeta { object.metadata }
  package var key: ObjectKey { object.key }
  package var reference: ObjectReference { object.reference }
  package var spec: JSONValue { object.fields["spec"] ?? .null }
  package var status: JSONValue { object.fields["status"] ?? .null }
}

extension APIObject {
  /// The object as a `View`; nil if it is of another kind.
  package func view<View: ObjectView>(as type: View.Type = View.self) -> View? {
    kind == View.kind ? View(self) : nil
  }

  /// Everything but the metadata of an object that is stored as JSON; empty for a typed object.
  package var fields: JSONObject { unstructured?.fields ?? JSONObject() }

  /// A new object of a built-in kind that is stored as JSON.
  package static func make(_ kind: ResourceKind, _ metadata: ObjectMeta, _ fields: JSONObject)
    -> APIObject
  {
    var object: Unstructured = Unstructured.read(fields, as: kind)
    object.metadata = metadata
    return object.boxed
  }

  /// A copy with changed fields, in the form that the server stores: without nulls and empty values.
  /// Returns this very instance if that makes no difference, or if the object is typed.
  package func withFields(_ change: (inout JSONObject) -> Void) -> APIObject {
    guard let old: Unstructured = unstructured else { return self }
    var fields: JSONObject = old.fields
    change(&fields)
    if fields == old.fields { return self }
    var new: Unstructured = Unstructured.read(fields, as: kind)
    new.$metadata = old.$metadata
    new.resourceVersion = old.resourceVersion
    return new.fields == old.fields ? self : new.boxed
  }
}

extension JSONValue {
  /// The field at this key path as a Swift value. An absent field is nil, zero or empty.
  package func field<Value: FieldValue>(_ keys: String...) -> Value {
    Value(json: keys.reduce(self) { $0[$1] ?? .null })
  }

  /// An object with these fields, leaving out the null ones.
  package static func fields(_ pairs: KeyValuePairs<String, any FieldValue>) -> JSONValue {
    .object(JSONObject(pairs.map { ($0.key, $0.value.json) }.filter { $0.1 != .null }))
  }
}

extension JSONValue: FieldValue {
  package static var zero: JSONValue { .null }
  package init(json: JSONValue) { self = json }
  package var json: JSONValue { self }
  package var isOmitted: Bool { self == .null }
}
