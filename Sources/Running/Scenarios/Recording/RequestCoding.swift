import Engine
import KubeAPI

/// Encodes users' API requests as JSON for recordings, with every field that an API server can see.
enum RequestCoding {
  static func encode(_ request: APIRequest) -> JSONValue {
    var fields = JSONObject([
      ("verb", .string(request.verb.rawValue)), ("kind", .string(request.kind.plural)),
    ])
    func put(_ key: String, _ text: String) {
      if !text.isEmpty { fields[key] = .string(text) }
    }
    put("group", request.kind.group)
    put("version", request.kind.version)
    if request.kind.isCustom {
      put("customKind", request.kind.kind)
      put("scope", request.kind.isNamespaced ? "Namespaced" : "Cluster")
    }
    if request.dialsAnew { fields["dialsAnew"] = .bool(true) }
    put("namespace", request.namespace)
    put("name", request.name)
    put("subresource", request.subresource?.rawValue ?? "")
    put("user", request.user)
    if let credentials: Credentials = request.credentials {
      fields["groups"] = .array(credentials.groups.map(\.json))
      put("bearerToken", credentials.bearerToken)
      fields["impersonate"] = credentials.impersonated?.json
    }
    switch request.body {
    case .object(let object): fields["object"] = object.storedJSON()
    case .binding(let node, let uid):
      fields["binding"] = .object(
        JSONObject([("node", .string(node)), ("uid", .string(uid.text))]))
    case .patch(let patch):
      fields["patch"] = .object(
        JSONObject([("format", .string(name(patch.format))), ("document", patch.document)]))
    case .log(let options): fields["log"] = options.recorded
    case .exec(let options): fields["exec"] = options.recorded
    case .relayed(let request): fields["relayed"] = request.recorded
    case .scale(let replicas, let version):
      fields["scale"] = .object(
        JSONObject([
          ("replicas", .integer(Int64(replicas))), ("resourceVersion", .integer(version)),
        ]))
    case .tokenRequest(let seconds, let pod, let uid):
      var token = JSONObject([("expirationSeconds", .integer(seconds))])
      if let pod {
        token["podNamespace"] = .string(pod.namespace)
        token["podName"] = .string(pod.name)
        token["podUID"] = .string(uid.text)
      }
      fields["token"] = .object(token)
    case nil: break
    }
    let options = encode(request.options)
    if !options.isEmpty { fields["options"] = .object(options) }
    return .object(fields)
  }

  private static func encode(_ options: APIRequest.Options) -> JSONObject {
    var fields = JSONObject()
    if let version = options.resourceVersion { fields["resourceVersion"] = .integer(version) }
    if let labels = options.labelSelector { fields["labelSelector"] = .string(labels.text) }
    if let selector = options.fieldSelector {
      fields["fieldSelector"] = .array(
        selector.requirements.map {
          .array([.string($0.field), .bool($0.isEqual), .string($0.value)])
        })
    }
    fields["sendInitialEvents"] = options.sendInitialEvents.map(JSONValue.bool)
    if options.allowWatchBookmarks { fields["allowWatchBookmarks"] = .bool(true) }
    if options.limit != 0 { fields["limit"] = .integer(Int64(options.limit)) }
    if !options.continueToken.isEmpty { fields["continue"] = .string(options.continueToken) }
    if !options.audiences.isEmpty { fields["audiences"] = options.audiences.json }
    if let grace = options.gracePeriodSeconds { fields["gracePeriodSeconds"] = .integer(grace) }
    if let policy = options.propagationPolicy { fields["propagationPolicy"] = .string(policy) }
    if let uid = options.preconditionUID { fields["preconditionUID"] = .string(uid.text) }
    if let version = options.preconditionResourceVersion {
      fields["preconditionResourceVersion"] = .integer(version)
    }
    if let origin: RequestOrigin = options.origin {
      fields["client"] = .string(origin.client)
      fields["master"] = .string(origin.master)
      fields["balanced"] = .bool(origin.isBalanced)
    }
    if options.command != 0 { fields["command"] = .unsigned(options.command) }
    if !options.server.isEmpty { fields["server"] = .string(options.server) }
    if options.dryRun { fields["dryRun"] = .bool(true) }
    if !options.fieldManager.isEmpty { fields["fieldManager"] = .string(options.fieldManager) }
    if options.force { fields["force"] = .bool(true) }
    if options.fieldValidation != .warn {
      fields["fieldValidation"] = .string(options.fieldValidation.rawValue)
    }
    return fields
  }

  private static let formats: [(String, Patch.Format)] = [
    ("merge", .merge), ("json", .json), ("strategic", .strategicMerge), ("apply", .apply),
  ]

  private static func name(_ format: Patch.Format) -> String {
    formats.first { $0.1 == format }?.0 ?? ""
  }

  // MARK: Reading

  typealias Problem = RecordingProblem

  static func decode(_ json: JSONValue) throws(Problem) -> APIRequest {
    guard let verb = json["verb"]?.stringValue.flatMap(APIRequest.Verb.init(rawValue:)) else {
      throw Problem(message: "a request needs a verb")
    }
    guard let kind = kind(json) else {
      throw Problem(message: "a request needs a kind")
    }
    func text(_ key: String) -> String { json[key]?.stringValue ?? "" }
    var request = APIRequest(verb, kind, namespace: text("namespace"), name: text("name"))
    if let name = json["subresource"]?.stringValue {
      guard let found = APIRequest.Subresource(rawValue: name) else {
        throw Problem(message: "unknown subresource \"\(name)\"")
      }
      request.subresource = found
    }
    request.dialsAnew = json["dialsAnew"]?.boolValue ?? false
    request.user = text("user")
    if json["groups"] != nil || json["bearerToken"] != nil {
      request.credentials = Credentials(
        groups: json.strings("groups"), bearerToken: text("bearerToken"),
        impersonated: json["impersonate"].map(UserInfo.init(json:)))
    }
    request.body = try body(json, kind)
    if let options = json["options"] { request.options = try self.options(options) }
    return request
  }

  private static func kind(_ json: JSONValue) -> ResourceKind? {
    guard let name: String = json["customKind"]?.stringValue else {
      let qualified: String = ["kind", "version", "group"].map(json.string).joined(separator: ".")
      return ResourceKind(commandLineName: qualified)
        ?? ResourceKind(commandLineName: json.string("kind"))
    }
    return ResourceKind(
      custom: name, apiVersion: json.string("group") + "/" + json.string("version"),
      plural: json.string("kind"), isNamespaced: json.string("scope") == "Namespaced")
  }

  private static func body(_ json: JSONValue, _ kind: ResourceKind) throws(Problem) -> APIRequest
    .Body?
  {
    if let object = json["object"] {
      do throws(DecodingProblem) { return .object(try APIObject(json: object, as: kind)) } catch {
        throw Problem(message: "its object can't be read: \(error.message)")
      }
    }
    if let patch = json["patch"] {
      guard let format = formats.first(where: { $0.0 == patch["format"]?.stringValue })?.1,
        let document = patch["document"]
      else { throw Problem(message: "a patch needs a format and a document") }
      return .patch(Patch(format, document))
    }
    if let binding = json["binding"] {
      return .binding(
        node: binding["node"]?.stringValue ?? "",
        uid: UID(text: binding["uid"]?.stringValue ?? "") ?? .none)
    }
    if let log: JSONValue = json["log"] { return .log(LogOptions(recorded: log)) }
    if let exec: JSONValue = json["exec"] { return .exec(ExecOptions(recorded: exec)) }
    if let relayed = json["relayed"] { return .relayed(RelayedRequest(recorded: relayed)) }
    if let scale = json["scale"] {
      return .scale(
        replicas: Int32(clamping: scale["replicas"]?.integerValue ?? 0),
        resourceVersion: scale["resourceVersion"]?.integerValue ?? 0)
    }
    if let token = json["token"] {
      let pod = token["podName"]?.stringValue.map {
        ObjectKey(namespace: token["podNamespace"]?.stringValue ?? "", name: $0)
      }
      return .tokenRequest(
        expirationSeconds: token["expirationSeconds"]?.integerValue ?? 0, boundPod: pod,
        podUID: UID(text: token["podUID"]?.stringValue ?? "") ?? .none)
    }
    return nil
  }

  private static func options(_ json: JSONValue) throws(Problem) -> APIRequest.Options {
    var options = APIRequest.Options()
    options.resourceVersion = json["resourceVersion"]?.integerValue
    if let text = json["labelSelector"]?.stringValue {
      do throws(SelectorProblem) { options.labelSelector = try LabelSelector(text: text) } catch {
        throw Problem(message: error.message)
      }
    }
    if let list = json["fieldSelector"]?.arrayValue {
      options.fieldSelector = FieldSelector(
        list.map { item in
          let parts = item.arrayValue ?? []
          return FieldSelector.Requirement(
            parts.first?.stringValue ?? "", isEqual: parts.count > 1 && parts[1].boolValue ?? true,
            parts.count > 2 ? parts[2].stringValue ?? "" : "")
        })
    }
    options.sendInitialEvents = json["sendInitialEvents"]?.boolValue
    options.allowWatchBookmarks = json["allowWatchBookmarks"]?.boolValue ?? false
    options.limit = Int(json["limit"]?.integerValue ?? 0)
    options.continueToken = json["continue"]?.stringValue ?? ""
    options.audiences = json.strings("audiences")
    options.gracePeriodSeconds = json["gracePeriodSeconds"]?.integerValue
    options.propagationPolicy = json["propagationPolicy"]?.stringValue
    options.preconditionUID = json["preconditionUID"]?.stringValue.flatMap { UID(text: $0) }
    options.preconditionResourceVersion = json["preconditionResourceVersion"]?.integerValue
    options.origin = json["master"]?.stringValue.map {
      RequestOrigin(
        client: json.string("client"), master: $0, isBalanced: json["balanced"]?.boolValue ?? true)
    }
    options.command = UInt64(clamping: json["command"]?.integerValue ?? 0)
    options.server = json.string("server")
    options.dryRun = json["dryRun"]?.boolValue ?? false
    options.fieldManager = json["fieldManager"]?.stringValue ?? ""
    options.force = json["force"]?.boolValue ?? false
    let validation = json["fieldValidation"]?.stringValue ?? ""
    options.fieldValidation = APIRequest.FieldValidation(rawValue: validation) ?? .warn
    return options
  }
}
