import Basics
import KubeAPI
import Manifests

/// `kubectl create -f FILE`, `kubectl create deployment|namespace|serviceaccount|configmap NAME`,
/// `kubectl create secret generic|docker-registry|tls NAME`,
/// `kubectl create service clusterip NAME`.
struct CreateVerb: KubectlVerb {
  private var objects: [APIObject]
  /// The source file of each object; empty for objects built from arguments.
  private var sources: [String] = []
  /// The objects of the files as they were written.
  private var texts: [JSONValue] = []
  private var problems = FileProblems()
  private let namespace: String
  private let manager: String
  private var output: CreationOutput
  private let savesConfig: Bool
  private var next = 0
  /// The objects that `run --expose` has created but not yet printed. The pod is created first but
  /// printed last.
  private var unprinted: [APIObject]?

  /// `run --expose`: creates a pod and a Service for it.
  init(
    _ pod: APIObject, before service: APIObject, _ arguments: KubectlArguments
  ) throws(KubectlProblem) {
    try self.init(pod, arguments, as: "kubectl-run")
    objects.append(service)
    unprinted = []
  }

  /// Creates one object that was built from arguments.
  init(
    _ object: APIObject, _ arguments: KubectlArguments, as manager: String
  ) throws(KubectlProblem) {
    objects = [object]
    namespace = arguments.namespace
    output = try CreationOutput(arguments)
    (self.manager, savesConfig) = (manager, arguments.isSet("save-config"))
  }

  init(_ arguments: KubectlArguments) throws(KubectlProblem) {
    namespace = arguments.namespace
    (manager, savesConfig) = ("kubectl-create", arguments.isSet("save-config"))
    output = try CreationOutput(arguments)
    if arguments["filename"] != nil {
      let files = try ManifestFiles(arguments)
      objects = []
      problems = files.problems
      for written in files.objects {
        do throws(DecodingProblem) {
          let plain = written.json(in: namespace)
          let json = savesConfig ? ClientSideApply.withLastApplied(plain) : plain
          objects.append(try APIObject(json: json, as: written.kind))
          texts.append(json)
          sources.append(written.file)
        } catch {
          // An undecodable object cannot be sent, so report the error that the server would return.
          problems.add(.status(error.status.about("creating", written.file)))
        }
      }
      return
    }
    guard let what = arguments.words.first else {
      throw KubectlProblem(message: "error: must specify one of -f and -k")
    }
    switch what {
    case "role", "clusterrole", "rolebinding", "clusterrolebinding", "quota", "resourcequota",
      "priorityclass", "pc":
      objects = [try Self.policy(arguments)]
    case "namespace", "ns":
      objects = [Namespace(name: try Self.name(arguments, "namespace")).boxed]
    case "serviceaccount", "sa":
      objects = [ServiceAccount(name: try Self.name(arguments, "serviceaccount")).boxed]
    case "deployment", "deploy": objects = [try Self.deployment(arguments)]
    case "poddisruptionbudget", "pdb": objects = [try Self.disruptionBudget(arguments)]
    case "job": objects = [try Self.job(arguments)]
    case "cronjob", "cj": objects = [try Self.cronJob(arguments)]
    case "configmap", "cm": objects = [try Self.configMap(arguments)]
    case "ingress", "ing": objects = [try Self.ingress(arguments)]
    case "secret": objects = [try Self.secret(arguments)]
    case "service", "svc": objects = [try Self.service(arguments)]
    default:
      // Usually a file name without `-f`.
      throw .unexpected(arguments.words, "create")
    }
  }

  /// The single name after the kind. Arguments after `--` are ignored (`NameFromCommandArgs`).
  static func name(
    _ arguments: KubectlArguments, _ kind: String
  ) throws(KubectlProblem) -> String {
    let words = arguments.words.prefix(arguments.wordsBeforeDashes ?? .max)
      .dropFirst(kind.split(separator: " ").count)
    guard words.count == 1, let name = words.first else {
      throw .usage("create \(kind)", "exactly one NAME is required, got \(words.count)")
    }
    return name
  }

  private static func deployment(
    _ arguments: KubectlArguments
  ) throws(KubectlProblem) -> APIObject {
    let images = arguments.all("image").flatMap { $0.split(separator: ",").map(String.init) }
    guard !images.isEmpty else {
      throw KubectlProblem(message: "error: required flag(s) \"image\" not set")
    }
    let name = try name(arguments, "deployment")
    let command = Array(arguments.words.dropFirst(2))
    guard images.count == 1 || command.isEmpty else {
      throw KubectlProblem(message: "error: cannot specify multiple --image options and command")
    }
    var deployment = Deployment(name: name)
    deployment.metadata.labels["app"] = name
    deployment.spec.replicas = Int32(clamping: try arguments.integer("replicas") ?? 1)
    deployment.spec.selector = LabelSelector(matchLabels: ["app": name])
    deployment.spec.template.metadata.labels["app"] = name
    var containers: [Container] = []
    for image in images {
      var container = Container()
      let base = image.split(separator: "/", omittingEmptySubsequences: false).last ?? ""
      container.name = String(base.prefix { $0 != ":" && $0 != "@" })
      container.image = image
      container.command = command
      containers.append(container)
    }
    if let port = try arguments.integer("port") {
      var entry = ContainerPort()
      entry.containerPort = Int32(clamping: port)
      containers[0].ports = [entry]
    }
    deployment.spec.template.spec.containers = containers
    return deployment.boxed
  }

  /// Fixes invalid container names derived from images, and adds a random suffix
  /// (`sanitizeAndUniquify`). The suffix is seeded by the Deployment's name and the container's
  /// index.
  private func namingContainers(_ object: APIObject, _ seed: UInt64) -> APIObject {
    guard var deployment = object.deployment else { return object }
    var subject = Digest()
    subject.combine("kubectl create deployment")
    subject.combine(namespace)
    subject.combine(deployment.metadata.name)
    for (index, container) in deployment.spec.template.spec.containers.enumerated()
    where container.name.contains(where: { $0 == "_" || $0 == "." }) {
      let clean = container.name.map { $0 == "_" || $0 == "." ? "-" : $0 }
      var draws = Draws(seed, subject.value, UInt64(index))
      deployment.spec.template.spec.containers[index].name =
        String(clean) + "-" + NameSuffix.draw(&draws)
    }
    return deployment.boxed
  }

  mutating func begin(_ io: inout KubectlIO) {
    if sources.isEmpty { objects = objects.map { namingContainers($0, io.seed) } }
    for index in objects.indices where savesConfig && sources.isEmpty {
      let bare = objects[index].withMetadata { $0.namespace = "" }
      let text = CreationOutput.withEmptyStructs(bare).text() + "\n"
      objects[index] = objects[index].withMetadata {
        $0.annotations[ClientSideApply.annotation] = text
      }
    }
    for warning in sources.isEmpty ? objects.flatMap(Self.verbWarnings) : [] { io.warn(warning) }
    sendNext(&io)
  }

  private mutating func sendNext(_ io: inout KubectlIO) {
    guard next < objects.count else {
      for object in (unprinted ?? []).reversed() {
        output.print(object, "created", isMade: true, &io)
      }
      return problems.say(&io)
    }
    let object = objects[next]
    let own = object.metadata.namespace
    let place = object.kind.isNamespaced ? (own.isEmpty ? namespace : own) : ""
    let placed = object.withMetadata { $0.namespace = place }
    if output.dryRun == .client {
      if texts.isEmpty {
        say(placed, isMade: true, &io)
      } else {
        io.report(texts[next].sorted, named: object.printedName, "created" + output.dryRun.suffix)
      }
      next += 1
      return sendNext(&io)
    }
    var request = APIRequest(.create, object.kind, namespace: place, name: object.metadata.name)
    request.body = .object(placed)
    request.options.fieldManager = manager
    request.options.dryRun = output.dryRun == .server
    io.send(request)
  }

  mutating func receive(_ request: KubectlRequest, _ response: APIResponse, _ io: inout KubectlIO) {
    switch response {
    case .object(let object): say(object, &io)
    case .status(let status):
      refused(request.request.kind, status, &io)
      // If the pod was not created, skip its Service.
      if unprinted?.isEmpty == true { next = objects.count }
    default: break
    }
    next += 1
    sendNext(&io)
  }

  private mutating func say(_ object: APIObject, isMade: Bool = false, _ io: inout KubectlIO) {
    guard unprinted == nil else {
      unprinted?.append(object)
      return
    }
    output.print(object, "created", isMade: isMade, &io)
  }

  /// Reports a failure. For most objects built from arguments, kubectl prints "failed to create"
  /// instead of "Error from server".
  private mutating func refused(_ kind: ResourceKind, _ status: APIStatus, _ io: inout KubectlIO) {
    guard sources.isEmpty else {
      return problems.add(.status(status.about("creating", sources[next])))
    }
    let kinds: [ResourceKind] = [.deployment, .job, .cronJob, .serviceAccount, .configMap, .secret]
    if let type = objects[next].service?.spec.type, manager == "kubectl-create" {
      return io.fail("error: failed to create \(type) service: \(status.message)")
    }
    if [.roleBinding, .clusterRoleBinding, .resourceQuota, .priorityClass].contains(kind) {
      let noun: String = kind == .resourceQuota ? "quota" : kind.singular
      return io.fail("error: failed to create \(noun): \(status.message)")
    }
    if kind == .podDisruptionBudget {
      return io.fail("error: failed to create \(kind.plural): \(status.message)")
    }
    guard kinds.contains(kind) else { return io.fail(status) }
    // kubectl omits the colon for Secrets.
    io.fail(
      "error: failed to create \(kind.singular)\(kind == .secret ? "" : ":") \(status.message)")
  }
}

extension APIStatus {
  /// The error with the file that it concerns (`cmdutil.AddSourceToErr`).
  func about(_ doing: String, _ source: String) -> APIStatus {
    guard !source.isEmpty else { return self }
    var copy = self
    if isTransport { copy.wrapping = .sentence }
    copy.message = "error when \(doing) \"\(source == "-" ? "STDIN" : source)\": \(message)"
    return copy
  }
}
