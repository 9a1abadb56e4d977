import KubeAPI

extension CreateVerb {
  /// `kubectl create poddisruptionbudget NAME --selector=app=web --min-available=2`
  static func disruptionBudget(_ arguments: KubectlArguments) throws(KubectlProblem) -> APIObject {
    let name: String = try name(arguments, "poddisruptionbudget")
    guard let selector: String = arguments.nonEmpty("selector") else {
      throw KubectlProblem(message: "error: a selector must be specified")
    }
    let flags: [String] = ["min-available", "max-unavailable"].filter {
      arguments.nonEmpty($0) != nil
    }
    guard flags.count == 1, let amount: String = arguments[flags[0]] else {
      throw KubectlProblem(
        message: flags.isEmpty
          ? "error: one of min-available or max-unavailable must be specified"
          : "error: min-available and max-unavailable cannot be both specified")
    }
    guard UInt(amount.dropLast(amount.hasSuffix("%") ? 1 : 0)) != nil else {
      throw KubectlProblem(message: "error: invalid format specified for \(flags[0])")
    }
    var fields: JSONObject = JSONObject()
    fields[path: flags[0] == "min-available" ? "spec.minAvailable" : "spec.maxUnavailable"] =
      Int32(amount)?.json ?? amount.json
    fields[path: "spec.selector"] = try storedSelector(selector).json
    return .make(.podDisruptionBudget, ObjectMeta(name: name), fields)
  }

  /// Parses a selector into its API form, with equality terms in `matchLabels`.
  private static func storedSelector(_ text: String) throws(KubectlProblem) -> LabelSelector {
    let parsed: LabelSelector
    do { parsed = try LabelSelector(text: text) } catch {
      throw KubectlProblem(
        message: "error: couldn't parse the selector string \"\(text)\": \(error.message)")
    }
    var stored: LabelSelector = LabelSelector(matchLabels: parsed.matchLabels)
    for rule in parsed.matchExpressions {
      if rule.operatorName.hasPrefix("=") {
        stored.matchLabels[rule.key] = rule.values.first
      } else {
        stored.matchExpressions.append(rule)
      }
    }
    return stored
  }
}
