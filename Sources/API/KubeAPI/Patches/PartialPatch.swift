import Basics

extension APIObject {
  /// This object with a patch that changes some of its top-level fields and touches no other: only
  /// those go through JSON. Nil where it takes the whole object, to apply the patch or to say what is
  /// wrong with it.
  ///
  /// Components write statuses and repeated Events this way, so it is on the hot path.
  func applyingPartly(_ patch: Patch) -> APIObject? {
    guard patch.format == .strategicMerge || patch.format == .merge,
      case .object(let changes) = patch.document
    else { return nil }
    return switch body {
    case .pod(let x): x.patchedPartly(with: changes, patch.format, besides: ["metadata", "spec"])
    case .node(let x): x.patchedPartly(with: changes, patch.format) ?? x.patchedBesideStatus(patch)
    case .event(let x): x.patchedPartly(with: changes, patch.format)
    default: nil
    }
  }
}

extension Node {
  /// Applies a patch of the metadata or spec. The status, which is most of a node, stays out of the
  /// JSON. Nil for any other patch, and for one that fails.
  fileprivate func patchedBesideStatus(_ patch: Patch) -> APIObject? {
    guard case .object(let changes) = patch.document,
      changes.fields.allSatisfy({ $0.key == "metadata" || $0.key == "spec" })
    else { return nil }
    var bare: Node = self
    bare.$status = Shared(wrappedValue: NodeStatus())
    var unknown: [String]?
    guard var patched: Node = try? bare.boxed.applyingWhole(patch, &unknown).node else {
      return nil
    }
    patched.$status = $status
    return patched.boxed
  }
}

extension Resource where Self: APIStruct {
  /// - Parameter whole: fields that can't be read by themselves. Metadata holds the resource version,
  ///   a pod's spec its service account twice.
  fileprivate func patchedPartly(
    with changes: JSONObject, _ format: Patch.Format, besides whole: [String] = ["metadata"]
  ) -> APIObject? {
    let names = changes.fields.map(\.key)
    guard !names.contains(where: whole.contains), let before = Self.table.write(self, only: names)
    else { return nil }
    let after: JSONValue
    if format == .merge {
      after = JSONValue.object(before).mergePatched(with: .object(changes))
    } else {
      guard
        let merged = try? StrategicMerge.apply(
          .object(changes), to: .object(before), kind: Self.kind)
      else { return nil }
      after = merged
    }
    // What the patch takes away has the value that a new object has: only a whole one tells it.
    guard case .object(let fields) = after, names.allSatisfy({ fields[$0] != nil }),
      (try? SchemaCheck.check(fields, as: Self.kind.definition.schema)) != nil
    else { return nil }
    var copy = self
    Self.table.read(fields, only: names, into: &copy)
    return copy.boxed
  }
}
