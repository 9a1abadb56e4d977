import Basics

extension APIObject {
  /// A fast path that converts only the patched top-level fields to JSON. Returns nil if the whole
  /// object is needed to apply the patch or report its error.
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
  /// Applies a patch of the metadata or spec without converting the status, which is most of a
  /// Node, to JSON. Returns nil for any other patch, or if it fails.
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
  /// - Parameter whole: fields that cannot be decoded on their own. The metadata holds the resource
  ///   version, and a pod's spec has the `serviceAccount` alias.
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
    // A removed field reverts to its initial value, which requires decoding the whole object.
    guard case .object(let fields) = after, names.allSatisfy({ fields[$0] != nil }),
      (try? SchemaCheck.check(fields, as: Self.kind.definition.schema)) != nil
    else { return nil }
    var copy = self
    Self.table.read(fields, only: names, into: &copy)
    return copy.boxed
  }
}
