import Basics
import KubeAPI

struct JobStrategy: WorkloadStrategy {
  private static let uidLabel: String = "batch.kubernetes.io/controller-uid"
  private static let immutable: [String] = [
    "completionMode", "podFailurePolicy", "backoffLimitPerIndex", "managedBy", "successPolicy",
  ]

  func withDefaults(_ object: APIObject) -> APIObject {
    let spec: JSONValue = Job(object).spec
    guard spec["completions"] == nil, spec["parallelism"] == nil else { return object }
    return object.withFields { $0[path: "spec.completions"] = .integer(1) }
  }

  /// Generates a selector that matches no other Job's pods.
  func created(_ object: APIObject, now: Timestamp) -> APIObject {
    let job: Job = Job(object)
    var labels: StringMap = generatedLabels(job)
    var selector: LabelSelector? = job.selector
    if let uid: String = labels[Self.uidLabel], selector?.matchLabels[Self.uidLabel] == nil {
      selector = selector ?? LabelSelector()
      selector?.matchLabels[Self.uidLabel] = uid
    }
    labels.merge(job.spec.field("template", "metadata", "labels"))
    return object.withFields {
      $0[path: "spec.selector"] = selector.json
      $0[path: "spec.template.metadata.labels"] = labels.json
    }.withMetadata { if $0.labels.isEmpty { $0.labels = labels } }
  }

  func check(_ object: APIObject, old: APIObject?, _ validator: inout Validator) {
    let job: Job = Job(object)
    let template: PodTemplateSpec = job.template
    if old == nil { checkGenerated(job, template.metadata.labels, &validator) }
    validator.jobSpec(validator.root + "spec", job.spec, template)
    if let selector: LabelSelector = job.selector {
      validator.selector("spec.selector", selector)
    } else {
      validator.required("spec.selector")
    }
    validator.selects(job.selector, template)
    if job.isIndexed, let count: Int32 = job.completions, count > 0 {
      let host: String = "\(job.key.name)-\(count - 1)"
      if !NameRules.dns1123Label(host).isEmpty {
        validator.invalid(
          "metadata.name", job.key.name.json,
          "will not able to create pod with invalid DNS label: \(host)")
      }
    }
    if let old { checkUpdate(job, old: Job(old), &validator) }
  }

  func cell(_ heading: String, of object: APIObject, now: Timestamp) -> String? {
    let job: Job = Job(object)
    switch heading {
    case "Status":
      if let outcome: Condition = job.outcome { return outcome.type }
      if job.metadata.deletionTimestamp != nil { return "Terminating" }
      return ["Suspended", "FailureTarget", "SuccessCriteriaMet"].first(
        where: job.conditions.isTrue)
        ?? "Running"
    case "Completions":
      let isQueue: Bool = job.completions == nil && job.parallelism > 1
      return "\(job.succeeded)/\(job.completions ?? 1)" + (isQueue ? " of \(job.parallelism)" : "")
    case "Duration": return job.startTime.map { Cell.age($0, job.completionTime ?? now) }
    default: return nil
    }
  }

  private func generatedLabels(_ job: Job) -> StringMap {
    if job.spec.isTrue("manualSelector") { return StringMap() }
    let uid: String = job.metadata.uid.text
    return [
      Self.uidLabel: uid, "controller-uid": uid, "batch.kubernetes.io/job-name": job.key.name,
      "job-name": job.key.name,
    ]
  }

  private func checkGenerated(_ job: Job, _ labels: StringMap, _ validator: inout Validator) {
    let generated: StringMap = generatedLabels(job)
    for entry in generated.entries where labels[entry.key] != entry.value {
      validator.invalid(
        "spec.template.metadata.labels[\(entry.key)]", labels.json, "must be '\(entry.value)'")
    }
    if !generated.isEmpty, job.selector?.matches(generated) == false {
      validator.invalid("spec.selector", job.selector.json, "`selector` not auto-generated")
    }
  }

  private func checkUpdate(_ job: Job, old: Job, _ validator: inout Validator) {
    if !job.isIndexed {
      validator.immutable("spec.completions", job.completions, old.completions)
    } else if job.completions != old.completions, job.completions != job.parallelism {
      validator.invalid(
        "spec.completions", job.completions.json,
        "can only be modified in tandem with spec.parallelism")
    }
    validator.immutableSelector(job.selector, old.selector)
    let isIdle: Bool = old.isSuspended && old.active == 0
    if !isIdle || fixedPart(of: job) != fixedPart(of: old) {
      validator.immutable("spec.template", job.template, old.template)
    }
    for field in Self.immutable {
      validator.immutable("spec.\(field)", job.spec[field], old.spec[field])
    }
  }

  /// The part of the pod spec that is immutable even while the Job is suspended.
  private func fixedPart(of job: Job) -> PodSpec {
    var spec: PodSpec = job.template.spec
    spec.affinity = spec.affinity ?? Affinity()
    spec.affinity?.nodeAffinity = nil
    spec.nodeSelector = StringMap()
    spec.tolerations = []
    spec.schedulingGates = []
    for index in spec.containers.indices { spec.containers[index].resources = .init() }
    for index in spec.initContainers.indices { spec.initContainers[index].resources = .init() }
    return spec
  }
}
