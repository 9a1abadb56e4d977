import KubeAPI

/// Reads and validates `ListOptions`, `PatchOptions`, `DeleteOptions` and the like.
extension APIRequest.Options {
  mutating func readSelection(_ url: RequestURL, isWatch: Bool) throws(APIStatus) {
    do throws(SelectorProblem) {
      if let text: String = url["labelSelector"] { labelSelector = try LabelSelector(text: text) }
      if let text: String = url["fieldSelector"] { fieldSelector = try FieldSelector(text: text) }
    } catch {
      throw .badRequest(error.message)
    }
    limit = try url.integer("limit") ?? 0
    guard limit >= 0 else { throw .badRequest("limit must be a non-negative integer") }
    continueToken = url["continue"] ?? ""
    resourceVersion = try Self.revision(url["resourceVersion"])
    allowWatchBookmarks = url.flag("allowWatchBookmarks")
    if !continueToken.isEmpty, resourceVersion ?? 0 != 0 {
      throw .badRequest("specifying resource version is not allowed when using continue")
    }
    if url["sendInitialEvents"] != nil { sendInitialEvents = url.flag("sendInitialEvents") }
    try readMatch(url["resourceVersionMatch"], isWatch: isWatch)
  }

  private mutating func readMatch(_ match: String?, isWatch: Bool) throws(APIStatus) {
    let field: String = "resourceVersionMatch"
    func forbidden(_ field: String, _ why: String) -> APIStatus {
      .invalidOptions("ListOptions", field, "FieldValueForbidden", "Forbidden: " + why)
    }
    if sendInitialEvents != nil {
      guard isWatch else {
        throw forbidden("sendInitialEvents", "sendInitialEvents is forbidden for list")
      }
      if match == "NotOlderThan" { return }
      throw forbidden(field, "sendInitialEvents requires setting \(field) to NotOlderThan")
    }
    guard let match else {
      // With a limit, a resource version is exact by default.
      if !isWatch, limit > 0, let revision = resourceVersion, revision > 0 {
        continueToken = "\(revision):"
      }
      return
    }
    if isWatch {
      throw forbidden(field, "\(field) is forbidden for watch unless sendInitialEvents is provided")
    }
    guard let revision: Int64 = resourceVersion else {
      throw forbidden(field, "\(field) is forbidden unless resourceVersion is provided")
    }
    if match == "NotOlderThan" { return }
    guard match == "Exact" else {
      throw Self.unsupported("ListOptions", field, match.json, ["Exact", "NotOlderThan", ""])
    }
    guard revision > 0 else {
      throw forbidden(field, "\(field) \"exact\" is forbidden for resourceVersion \"0\"")
    }
    // A continued list is read at exactly its revision. This one continues from the start.
    continueToken = "\(revision):"
  }

  /// - Parameter type: `CreateOptions`, `UpdateOptions` or `PatchOptions`.
  mutating func readWrite(_ url: RequestURL, as type: String, userAgent: String) throws(APIStatus) {
    try readDryRun(url.all("dryRun"), as: type)
    force = url.flag("force")
    let program: String = String(
      decoding: userAgent.prefix { $0 != "/" }.utf8.prefix(120), as: UTF8.self)
    fieldManager = url["fieldManager"] ?? program.nonEmpty ?? "unknown"
    guard fieldManager.utf8.count <= 128 else {
      throw .invalidOptions(
        type, "fieldManager", "FieldValueTooLong", "Too long: may not be more than 128 bytes")
    }
    guard let text: String = url["fieldValidation"] else { return }
    guard let validation: APIRequest.FieldValidation = APIRequest.FieldValidation(rawValue: text)
    else {
      throw Self.unsupported(type, "fieldValidation", text.json, ["", "Ignore", "Strict", "Warn"])
    }
    fieldValidation = validation
  }

  /// - Parameter body: a `DeleteOptions` object. Options missing from it are read from the query.
  mutating func readDeletion(_ body: JSONValue, _ url: RequestURL) throws(APIStatus) {
    try readDryRun(body.strings("dryRun") + url.all("dryRun"), as: "DeleteOptions")
    let queried: Int? = try url.integer("gracePeriodSeconds")
    gracePeriodSeconds =
      body["gracePeriodSeconds"]?.integerValue.map { Int64(Int32(clamping: $0)) }
      ?? queried.map { Int64($0) }
    let orphans: Bool = body.isTrue("orphanDependents") || url.flag("orphanDependents")
    let isChosen = body["orphanDependents"] == .bool(false) || url["orphanDependents"] != nil
    propagationPolicy =
      body["propagationPolicy"]?.stringValue ?? url["propagationPolicy"]
      ?? (orphans ? "Orphan" : isChosen ? "Background" : nil)
    let policies: [String] = ["Foreground", "Background", "Orphan"]
    if let policy: String = propagationPolicy, !policies.contains(policy) {
      throw Self.unsupported("DeleteOptions", "propagationPolicy", policy.json, policies + ["nil"])
    }
    preconditionUID = body.field("preconditions", "uid")
    preconditionResourceVersion = try Self.revision(
      body["preconditions"]?.string("resourceVersion"))
  }

  static func revision(_ text: String?) throws(APIStatus) -> Int64? {
    guard let text, !text.isEmpty else { return nil }
    // The upper bound keeps later increments of the revision from overflowing.
    guard let number: Int64 = Int64(text), (0..<Int64.max / 2).contains(number) else {
      throw .badRequest(
        "invalid resource version: resourceVersion: Invalid value: \"\(text)\": "
          + "strconv.ParseUint: parsing \"\(text)\": invalid syntax")
    }
    return number
  }

  private mutating func readDryRun(_ values: [String], as type: String) throws(APIStatus) {
    guard values.allSatisfy({ $0 == "All" }) else {
      throw Self.unsupported(type, "dryRun", values.json, ["All"])
    }
    dryRun = !values.isEmpty
  }

  private static func unsupported(
    _ type: String, _ field: String, _ value: JSONValue, _ supported: [String]
  ) -> APIStatus {
    let list: String = supported.map { "\"\($0)\"" }.joined(separator: ", ")
    return .invalidOptions(
      type, field, "FieldValueNotSupported",
      "Unsupported value: \(value.text()): supported values: \(list)")
  }
}
