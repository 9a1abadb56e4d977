extension APIObject {
  /// This object with `patch` applied, as the API server does it: on the object's JSON, which is
  /// then decoded anew. The result is neither defaulted nor validated.
  ///
  /// A server-side apply needs the field managers of the whole history and is refused here, and so
  /// are fields that the API does not know (`fieldValidation=Strict`).
  public func applying(_ patch: Patch) throws(APIStatus) -> APIObject {
    var unknown: [String]?
    return try applying(patch, unknown: &unknown)
  }

  /// The same; but where `unknown` is a list, fields that the API does not know are left out, and
  /// the list gets a word on each (`fieldValidation=Warn`).
  public func applying(_ patch: Patch, unknown: inout [String]?) throws(APIStatus) -> APIObject {
    if let patched = applyingPartly(patch) { return patched }
    return try applyingWhole(patch, &unknown)
  }

  /// The same for any patch, and with the words for what is wrong with it.
  func applyingWhole(
    _ patch: Patch, _ unknown: inout [String]?
  ) throws(APIStatus) -> APIObject {
    if patch.format != .json, patch.document.objectValue == nil {
      throw .badRequest(
        (patch.format == .merge ? "error decoding patch: " : "") + "json: cannot unmarshal "
          + "\(patch.document.goKind) into Go value of type map[string]interface {}")
    }
    let before = storedJSON()
    let after: JSONValue
    do {
      switch patch.format {
      case .merge: after = before.mergePatched(with: patch.document)
      case .strategicMerge where kind.isCustom:
        throw APIStatus(
          code: 415, reason: .unsupportedMediaType,
          message: "the body of the request was in an unknown format - accepted media types "
            + "include: application/json-patch+json, application/merge-patch+json, "
            + "application/apply-patch+yaml")
      case .strategicMerge:
        after = try StrategicMerge.apply(patch.document, to: before, kind: kind)
      case .json: after = try before.jsonPatched(with: patch.document)
      case .apply:
        throw APIStatus(
          code: 415, reason: .unsupportedMediaType,
          message: "the body of the request was in an unknown format - accepted media types "
            + "include: application/json-patch+json, application/merge-patch+json, "
            + "application/strategic-merge-patch+json")
      }
    } catch let problem as PatchProblem {
      if patch.format == .json {
        guard case .array = patch.document else {
          throw .badRequest("error decoding patch: " + problem.message)
        }
        // The API server keeps what did not fit to itself, and which object it was.
        throw APIStatus(
          code: 422, reason: .invalid,
          message: "the server rejected our request due to an error in our request")
      }
      if problem.isBadRequest { throw .badRequest(problem.message) }
      throw APIStatus(code: 500, reason: .unknown, message: problem.message)
    } catch let status as APIStatus {
      throw status
    } catch {
      throw .internalError("\(error)")
    }
    do throws(DecodingProblem) {
      return try APIObject(json: after, as: kind, unknown: &unknown)
    } catch {
      // A strategic patch is not decoded from text: what is wrong with it is told in other words.
      guard patch.format == .strategicMerge, case .object(let object) = after else {
        throw .invalidPatch(patch.document.text(), error.reason)
      }
      if error.kind == .strict { throw .unconvertible(patch.document, error.reason) }
      guard error.kind == .type, let mismatch = TypeMismatch.first(in: object, as: kind) else {
        throw error.status
      }
      throw .unconvertible(patch.document, mismatch)
    }
  }
}
