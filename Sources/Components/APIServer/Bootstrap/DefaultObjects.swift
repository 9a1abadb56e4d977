import Basics
import Etcd
import KubeAPI
import MVCC

// A starting server creates the default roles, bindings and priority classes, and repairs them.
extension APIServer {
  mutating func ensureDefaults(_ time: HostTime, into effects: inout Effects) {
    for kind in policy.uncheckedDefaults where hasPolicyCache(kind) {
      policy.uncheckedDefaults.removeAll { $0 == kind }
      let defaults: [APIObject] = DefaultPolicy.objects.filter { $0.kind == kind }
      if slots[kind] < 0 {
        createAll(defaults, time, into: &effects)
      } else {
        for object in defaults { repair(object, time, into: &effects) }
      }
    }
  }

  /// Nobody has changed or watched this kind, so one transaction can create all of its objects.
  private mutating func createAll(
    _ defaults: [APIObject], _ time: HostTime, into effects: inout Effects
  ) {
    let first: ObjectReference = defaults[0].reference
    var txn: TxnRequest = TxnRequest(
      compare: [Compare(key: StorageKey.object(first.kind, first.key), .equal, .mod(0))])
    for object in defaults {
      let uid: UID = newUID(Self.subject(object.kind, object.key.namespace, object.key.name), time)
      let stored: APIObject = object.withMetadata {
        $0.uid = uid
        $0.creationTimestamp = time.wall.truncatedToSeconds
      }
      txn.success.append(
        .put(PutRequest(key: StorageKey.object(object.kind, object.key), value: .boxed(stored))))
    }
    ask(.txn(txn), for: .defaults(first.kind), into: &effects)
  }

  mutating func defaultsCreated(
    _ kind: ResourceKind, _ answer: Result<EtcdResponse, EtcdError>, into effects: inout Effects
  ) {
    switch answer {
    case .success(.txn(let result)) where result.succeeded:
      let defaults: [APIObject] = DefaultPolicy.objects.filter { $0.kind == kind }
      effects.note(
        Note(
          wrote: defaults[0].reference, change: .createdDefaults(kind, count: defaults.count),
          revision: result.revision, subresource: nil, user: Self.loopbackUser))
    case .failure(let error) where error.code == .unavailable || error.code == .deadlineExceeded:
      checkDefaults(of: kind)
    default: break
    }
  }

  /// Rechecks the defaults if a list contains none, as after restoring another cluster's snapshot.
  mutating func policyListed(_ kind: ResourceKind) {
    guard DefaultPolicy.kinds.contains(kind),
      !objects(kind).values.contains(where: DefaultPolicy.contains)
    else { return }
    checkDefaults(of: kind)
  }

  private mutating func checkDefaults(of kind: ResourceKind) {
    if !policy.uncheckedDefaults.contains(kind) { policy.uncheckedDefaults.append(kind) }
  }

  /// Creates the object, or adds the rules, subjects and labels that it has lost.
  private mutating func repair(_ wanted: APIObject, _ time: HostTime, into effects: inout Effects) {
    func write(_ verb: APIRequest.Verb, _ object: APIObject) {
      var request: APIRequest = APIRequest(
        verb, object.kind, namespace: object.key.namespace, name: object.key.name)
      request.body = .object(object)
      own(.defaultObject, request, time, into: &effects)
    }
    guard let current: APIObject = cached(wanted.kind, wanted.key) else {
      return write(.create, wanted)
    }
    guard current.metadata.annotations[DefaultPolicy.autoupdate] != "false" else { return }
    let repaired: APIObject = current.withFields { fields in
      for list in ["rules", "subjects"] where fields["aggregationRule"] == nil {
        let present: [JSONValue] = fields[list]?.arrayValue ?? []
        let missing: [JSONValue] = (wanted.fields[list]?.arrayValue ?? []).filter {
          !present.contains($0)
        }
        if !missing.isEmpty { fields[list] = .array(present + missing) }
      }
    }.withMetadata { $0.labels.merge(wanted.metadata.labels) }
    if repaired.body != current.body { write(.update, repaired) }
  }
}
