import KubeAPI

// `kubectl create job NAME --image=IMAGE` and `kubectl create cronjob`.
extension CreateVerb {
  static func job(_ arguments: KubectlArguments) throws(KubectlProblem) -> APIObject {
    let name: String = try name(arguments, "job")
    guard arguments.nonEmpty("image") != nil else { throw JobFromCronJobVerb.imageOrSource }
    let spec: JSONValue = jobSpec(name, restartPolicy: "Never", arguments)
    return APIObject.make(.job, ObjectMeta(name: name), JSONObject([("spec", spec)]))
  }

  static func cronJob(_ arguments: KubectlArguments) throws(KubectlProblem) -> APIObject {
    let missing: [String] = ["image", "schedule"].filter { arguments[$0] == nil }
    guard missing.isEmpty else {
      throw KubectlProblem(
        message: "error: required flag(s) \"\(missing.joined(separator: "\", \""))\" not set")
    }
    let name: String = try name(arguments, "cronjob")
    var fields: JSONObject = JSONObject()
    fields[path: "spec.schedule"] = arguments["schedule"]?.json
    fields[path: "spec.jobTemplate.metadata.name"] = name.json
    fields[path: "spec.jobTemplate.spec"] = jobSpec(
      name, restartPolicy: arguments.nonEmpty("restart") ?? "OnFailure", arguments)
    return APIObject.make(.cronJob, ObjectMeta(name: name), fields)
  }

  private static func jobSpec(_ name: String, restartPolicy: String, _ arguments: KubectlArguments)
    -> JSONValue
  {
    var container: Container = Container()
    container.name = name
    container.image = arguments["image"] ?? ""
    container.command = Array(arguments.words.dropFirst(2))
    var template: PodTemplateSpec = PodTemplateSpec()
    template.spec.containers = [container]
    template.spec.restartPolicy = restartPolicy
    return .fields(["template": template])
  }
}

/// `kubectl create job NAME --from=cronjob/NAME`.
struct JobFromCronJobVerb: KubectlVerb {
  fileprivate static let imageOrSource: KubectlProblem = KubectlProblem(
    message: "error: either --image or --from must be specified")

  private let arguments: KubectlArguments
  private let name: String
  private var query: ObjectQuery
  private var creation: CreateVerb?

  init(from source: String, _ arguments: KubectlArguments) throws(KubectlProblem) {
    self.arguments = arguments
    name = try CreateVerb.name(arguments, "job")
    guard arguments.nonEmpty("image") == nil else { throw Self.imageOrSource }
    guard arguments.words.count == 2 else {
      throw KubectlProblem(message: "error: cannot specify --from and command")
    }
    query = try ObjectQuery(
      [source], arguments, nothing: "error: from must be an existing cronjob", takesAll: false)
  }

  mutating func begin(_ io: inout KubectlIO) { query.begin(&io) }

  mutating func receive(_ request: KubectlRequest, _ response: APIResponse, _ io: inout KubectlIO) {
    guard creation == nil else {
      creation?.receive(request, response, &io)
      return
    }
    guard let source: APIObject = query.receive(request, response, &io)?.first else { return }
    guard let cron: CronJob = source.view() else {
      return io.fail("error: unknown object type *v1.\(source.kind.kind)")
    }
    let job: APIObject = cron.job(named: name).withMetadata {
      $0.annotations["cronjob.kubernetes.io/instantiate"] = "manual"
      $0.ownerReferences = [
        OwnerReference(
          apiVersion: source.kind.apiVersion, kind: source.kind.kind, name: cron.key.name,
          uid: cron.metadata.uid, controller: true)
      ]
    }
    do throws(KubectlProblem) {
      creation = try CreateVerb(job, arguments, as: "kubectl-create")
      creation?.begin(&io)
    } catch {
      io.fail(error.message)
    }
  }
}
