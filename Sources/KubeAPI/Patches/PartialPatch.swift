extension APIObject {
  /// This object with a patch that changes some of its top-level fields and touches no other: only
  /// those go through JSON. Nil where it takes the whole object, to apply the patch or to say what is
  /// wrong with it.
  ///
  /// Components write statuses and repeated Events so: whole objects were 5 % of the time in which
  /// 1,000 nodes converge (`orrery bench converge-1000`), their fields alone are 2 %.
  func applyingPartly(_ patch: Patch) -> APIObject? {
    guard patch.format == .strategicMerge || patch.format == .merge,
      case .object(let changes) = patch.document
    else { return nil }
    return switch body {
    case .pod(let x): x.patchedPartly(with: changes, patch.format, besides: ["metadata", "spec"])
    case .node(let x): x.patchedPartly(with: changes, patch.format)
    case .event(let x): x.patchedPartly(with: changes, patch.format)
    default: nil
    }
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
