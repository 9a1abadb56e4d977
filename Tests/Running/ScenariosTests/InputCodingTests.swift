import Basics
import ContainerModel
import Engine
import Etcd
import KubeAPI
import MVCC
import Scenarios
import Testing

/// Every field of every input survives a recording.
///
/// Fields are found by reflection. A new one fails `everyFieldVaries` until a sample sets it, and
/// then fails `inputsReadBack` until it is encoded.
struct InputCodingTests {
  @Test func inputsReadBack() throws {
    let inputs = try Self.inputs()
    var recording = Recording(ClusterSpec())
    let text =
      recording.header(name: "all")
      + inputs.map { recording.step($0, at: .zero, events: 0) }.joined()
    let steps = try ScenarioReader.read(bytes: Array(text.utf8), file: "all.yaml").steps
    #expect(steps.count == inputs.count)
    var fields = Fields()
    for (input, step) in zip(inputs, steps) {
      let read = fields.describe(try #require(step.recordedInput))
      let written = fields.describe(input)
      #expect(read == written)
    }
  }

  @Test func everyFieldVaries() throws {
    var fields = Fields()
    _ = fields.describe(try Self.inputs())
    let constant = fields.values.filter { $0.value.count < 2 }.keys.sorted()
    // Only the API server sets `clientKind`, only a component has `circumstances`, and no added machine is
    // cordoned or managed.
    #expect(
      constant == [
        "APIRequest.boxedCircumstances", "Machine.isCordoned", "Machine.isManaged",
        "Options.clientKind",
      ],
      "set these fields in a sample, and encode them")
    #expect(fields.values["APIRequest.dialsAnew"] == ["true", "false"])
    #expect(fields.values["Options.dryRun"] == ["true", "false"])
  }

  /// The values that each stored property was seen with.
  private struct Fields {
    var values: [String: Set<String>] = [:]

    mutating func describe(_ value: Any) -> String {
      switch value {
      case let object as APIObject: return object.json().text()
      case let json as JSONValue: return json.text()
      case let kind as ResourceKind: return kind.apiVersion + "/" + kind.plural
      case let selector as LabelSelector: return selector.text
      case let quantity as Quantity: return quantity.text
      case let taint as Taint: return "\(taint)"
      case let uid as UID: return uid.text
      case let key as Key: return "\(key.bytes)"
      default: break
      }
      let mirror = Mirror(reflecting: value)
      if mirror.children.isEmpty { return "\(value)" }
      var parts: [String] = []
      for child in mirror.children {
        let text = describe(child.value)
        parts.append("\(child.label ?? ""): \(text)")
        if let label = child.label, mirror.displayStyle == .struct || mirror.displayStyle == .class
        {
          values["\(mirror.subjectType).\(label)", default: []].insert(text)
        }
      }
      return "(" + parts.joined(separator: ", ") + ")"
    }
  }

  // MARK: Samples

  private static let awkward =
    "a \"b\" \\ \n\t\u{0}\u{1B}\u{7F}\u{85} \u{2028} \u{FEFF}\u{FFFF} é😀 #: *x"

  private static var machine: ClusterSpec.Machine {
    var machine = ClusterSpec.Machine(name: "a", role: .master)
    (machine.cpu, machine.memory, machine.pods, machine.zone) = (
      Quantity("2"), Quantity("1Gi"), 9, "z"
    )
    machine.allocatable["cpu"] = Quantity("1")
    machine.allocatable["memory"] = Quantity("512Mi")
    machine.isDedicated = false
    machine.labels["a"] = "b"
    machine.labels["c"] = "d"
    machine.taints = [Taint(key: "k", value: "v", effect: "NoSchedule")]
    return machine
  }

  private static func inputs() throws -> [Input] {
    let targets: [Fault.Target] = [
      .host("a"), .process(host: "a", name: "kube-apiserver"), .disk("a"), .clock("a"), .cloud("a"),
      .link(from: "a", to: "b", isOneWay: true), .link(from: "a", to: "b", isOneWay: false),
      .zone("Bob's rack"), .container(pod: ObjectKey(namespace: "n", name: "p"), name: "c"),
    ]
    let message = DeliveryID(due: .zero + .seconds(1), order: 2, process: 3)
    var inputs: [Input] = [
      .role(.scheduler, isTaken: true), .role(.nodeController, isTaken: false),
      .healAll, .kill(host: "a", process: "etcd"), .etcdOpen(member: "a"), .etcdClose(client: 2),
      .hangUp(command: 5),
      .deliver(message), .hold(message), .drop(DeliveryID(due: .zero, order: 0, process: 0)),
      .etcdJoin(host: "a"), .etcdForceNewCluster(host: "a"), .removeMachine(name: "a"),
      .load(Load(ObjectReference(.deployment, ObjectKey(namespace: "a", name: "b")), rate: 7)),
      .ssh(
        NodeLogin(host: "a", terminal: 7, command: "echo 'x'\nexit", isTTY: true, hasEditor: true)),
      .ssh(
        {
          var login = NodeLogin(host: "b", terminal: 1 << 40)
          (login.files["/root/a.yaml"], login.isReading) = ("a: b\n", true)
          login.sharedPaths = ["/root", "/tmp/a"]
          return login
        }()),
      .files(
        {
          var realFile = RealFileStatus(.file, size: 3)
          (realFile.digest, realFile.owner) = (.max, .backedUp)
          var delivery = FileDelivery([
            .init("/root/a", realFile, .text("\0\u{10FEFF}\n"), mode: 0o755),
            .init("/root/b", RealFileStatus(.listed), .unchanged), .init("/root/c", nil, .realFile),
            .init("/root/d", nil, .mode),
          ])
          (delivery.settlesWrites, delivery.home) = (true, 7)
          delivery.forgetsSearches = true
          delivery.searches = [
            SearchResult(path: "/root/a", search: .max, lines: "*\n", use: .counted),
            SearchResult(path: "/root/b", search: 1, lines: "", use: .shown),
          ]
          delivery.searches[0].isSecret = true
          delivery.downloads = [
            Download("http://a", .declined), Download("http://b", .failed(code: 7, "refused")),
            Download("http://c", .response(status: 301, location: "/d", body: "\0e")),
          ]
          return delivery
        }()), .files(FileDelivery()),
      .terminal(7, .edited("a: b\n")), .terminal(7, .edited(nil)),
      .load(Load(ObjectReference(.service, ObjectKey(namespace: "c", name: "d")), rate: 0)),
      .request(
        APIRequest(.list, try #require(ResourceKind(commandLineName: "hpa.v1.autoscaling")))),
      .addMachine(ClusterSpec.Machine(name: "", role: .worker)), .addMachine(machine),
      .etcdRestore(EtcdRestore(host: "a", cluster: [], snapshot: [1, 2, 3])),
      .etcdRestore(
        EtcdRestore(
          host: "b", cluster: [("b", ["u", "v"])], token: "t", snapshot: [4], bump: .max,
          skipHashCheck: true)),
      .etcdRestore(EtcdRestore(host: "c", cluster: [], snapshot: [1, 2, 3])),
    ]
    for target in targets {
      inputs.append(.heal(target))
      for effect in target.effects { inputs.append(.fail(Fault(target, effect))) }
    }
    for request in try apiRequests() { inputs.append(.request(request)) }
    for request in etcdRequests() { inputs.append(.etcdRequest(client: 1, request)) }
    return inputs
  }

  private static func apiRequests() throws -> [APIRequest] {
    let uid = try #require(UID(text: "0a1b2c3d-0000-4000-8000-123456789abc"))
    var full = APIRequest(.update, .deployment, namespace: "shop", name: awkward)
    full.subresource = .status
    full.dialsAnew = true
    full.user = "user"
    var jane = UserInfo(name: "jane", groups: ["dev"], uid: "7")
    jane.extra["scope"] = "shop"
    full.credentials = Credentials(groups: ["ops"], bearerToken: "token", impersonated: jane)
    full.options.audiences = ["vault"]
    full.options.resourceVersion = 1
    full.options.labelSelector = try LabelSelector(text: "a=b,c notin (d,e),!f")
    full.options.fieldSelector = FieldSelector([.init("a", "b"), .init("c", isEqual: false, "d")])
    full.options.sendInitialEvents = true
    full.options.allowWatchBookmarks = true
    full.options.limit = 2
    full.options.continueToken = "more"
    full.options.gracePeriodSeconds = 3
    full.options.propagationPolicy = "Orphan"
    full.options.preconditionUID = uid
    full.options.preconditionResourceVersion = 4
    full.options.dryRun = true
    full.options.command = 5
    full.options.server = "https://10.1.0.2:6443"
    full.options.origin = RequestOrigin(client: "helm", master: "master-2", isBalanced: true)
    full.options.fieldManager = "manager"
    full.options.force = true
    full.options.fieldValidation = .strict
    var bodies: [APIRequest.Body] = [
      .binding(node: "a", uid: uid), .scale(replicas: 2, resourceVersion: 5),
      .tokenRequest(
        expirationSeconds: 6, boundPod: ObjectKey(namespace: "a", name: "b"), podUID: uid),
      .patch(Patch(.merge, .object(JSONObject([("<<", .string(awkward)), ("yes", .null)])))),
      .patch(Patch(.json, .array([.number("1.5")]))), .patch(Patch(.strategicMerge, .bool(true))),
      .patch(Patch(.apply, .integer(.max))),
    ]
    for manifest in try DataFile.manifests("k8s/shop.yaml") {
      bodies.append(.object(manifest.object))
    }
    var requests = [full, APIRequest(.list, .node)]
    for body in bodies {
      var request = APIRequest(.create, .pod)
      if case .object(let object) = body { request.kind = object.kind }
      request.body = body
      request.options.origin = RequestOrigin(client: "k9s", master: "master-1", isBalanced: false)
      request.credentials = Credentials(impersonated: UserInfo(name: "joe"))
      request.options.fieldSelector = .name("a")
      requests.append(request)
    }
    return requests
  }

  private static func etcdRequests() -> [EtcdRequest] {
    let (a, b) = (Key("a"), Key(bytes: [0, 255]))
    var range = RangeRequest(key: b, rangeEnd: a, revision: 1, limit: 2, serializable: true)
    (range.sortOrder, range.sortTarget, range.keysOnly, range.countOnly) = (
      .descend, .mod, true, true
    )
    (range.minModRevision, range.maxModRevision) = (3, 4)
    (range.minCreateRevision, range.maxCreateRevision) = (5, 6)
    var put = PutRequest(key: b, value: .bytes([0, 200]), lease: -7, previousKV: true)
    (put.ignoreValue, put.ignoreLease) = (true, true)
    let txn = TxnRequest(
      compare: [
        Compare(key: a, .equal, .version(1)), Compare(key: b, rangeEnd: a, .less, .create(2)),
        Compare(key: a, .greater, .mod(3)), Compare(key: a, .notEqual, .lease(4)),
        Compare(key: a, .equal, .value(Blob("v"))),
      ], success: [.range(range), .put(put)],
      failure: [
        .deleteRange(DeleteRangeRequest(key: b, rangeEnd: a, previousKV: true)), .txn(TxnRequest()),
      ])
    let watch = WatchRequest(
      key: b, rangeEnd: a, startRevision: 8, previousKV: true, progressNotify: true,
      filters: [.noPut, .noDelete])
    return [
      .range(RangeRequest(key: a)), .put(PutRequest(key: a, value: .empty)),
      .deleteRange(DeleteRangeRequest(key: a)), .txn(txn), .compact(revision: 1),
      .leaseGrant(id: 1, ttl: 2), .leaseRevoke(id: 1), .leaseKeepAlive(id: 1),
      .leaseTimeToLive(id: 1, keys: true), .leases, .watchCreate(id: 1, watch, requireLeader: true),
      .watchCreate(id: 2, WatchRequest(key: a), requireLeader: false), .watchCancel(id: 1),
      .watchProgress, .status, .memberList(linearizable: true), .memberAdd(ClusterMember(id: 0)),
      .memberAdd(
        ClusterMember(id: .max, name: "n", peerURLs: ["p"], clientURLs: ["c"], isLearner: true)),
      .memberRemove(id: .max), .memberPromote(id: 1), .memberUpdate(id: 1, peerURLs: ["p", "q"]),
      .moveLeader(to: 1), .hashKV(revision: 1), .defragment, .alarmList,
      .alarmActivate(Alarm(memberID: 1, kind: .noSpace)),
      .alarmDeactivate(Alarm(memberID: 2, kind: .corrupt)), .alarmDisarm, .snapshot,
    ]
  }
}
