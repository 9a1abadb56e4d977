extension APIObject {
  /// Applies `patch` to the object's JSON and decodes the result, as the API server does. The
  /// result is neither defaulted nor validated.
  ///
  /// Rejects unknown fields (`fieldValidation=Strict`), and server-side apply patches, which need
  /// the field managers.
  public func applying(_ patch: Patch) throws(APIStatus) -> APIObject {
    var unknown: [String]?
    return try applying(patch, unknown: &unknown)
  }

  /// If `unknown` is not nil, unknown fields are dropped and a warning for each is appended to it
  /// (`fieldValidation=Warn`).
  public func applying(_ patch: Patch, unknown: inout [String]?) throws(APIStatus) -> APIObject {
    if let patched = applyingPartly(patch) { return patched }
    return try applyingWhole(patch, &unknown)
  }

  /// The general path: it patches the whole document and reports the API server's errors.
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
        // The real API server reports neither the failed operation nor the object.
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
      // Go converts a strategic patch's result instead of decoding it, so its error messages
      // differ.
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
