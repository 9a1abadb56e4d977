import Engine
import Explain
import KubeAPI

/// Something that a user could try, and find not to work.
///
/// It names nothing that a repair would replace, such as one pod of a Deployment, so it can be tested
/// in the past, in the future and on a replay.
package enum Symptom: Sendable, Equatable {
  /// The administrator changes an object.
  case writes
  /// kubectl is run on a master, with root's kubeconfig.
  case kubectl(onNode: String)
  case process(Process.Role, host: String)
  /// Some replica of the component leads.
  case leader(Process.Role)
  case node(String)
  /// Each file in a kubelet's `staticPodPath` gives a pod that kubectl lists.
  case manifests(onNode: String)
  /// A Deployment in a new namespace gets its pod.
  case newPods
  /// A Service's name is looked up, by a pod of a workload or by any pod.
  case names(from: ObjectReference?)
  /// Requests to a Service or an Ingress, from outside if it is open to that.
  case requests(ObjectReference)
  /// A request from a workload's pod to a Service.
  case request(from: ObjectReference, to: ObjectKey)
  /// The calls that a workload's own programs make.
  case ownCalls(ObjectReference)
  /// A workload, or a pod that has none, is up to date and ready.
  case workload(ObjectReference)
  /// A workload's pods have the present values of their ConfigMaps and Secrets.
  case configuration(ObjectReference)
  case access(user: String, AccessAttributes)
  /// A deleted object goes away.
  case deletion(ObjectReference, UID)
  /// An object that was asked about, and not found, is there.
  case existence(ObjectReference)
  case staleCaches
  /// etcd's members form one cluster.
  case oneEtcd
  /// etcd has not started again without its data.
  case etcdData
  /// An Ingress's paths, or a Service's first page, are fetched, and the answers' HTTP statuses read.
  case pages(ObjectReference)
  /// Whatever a chain of requirements decides about an object.
  case goal(WhyNotGoal, ObjectReference)
  /// Another symptom, for as long as no other culprit is to blame for it.
  indirect case blaming(Culprit, for: Symptom)

  /// The object that it is about.
  var subject: ObjectReference? {
    switch self {
    case .requests(let object), .request(let object, _), .ownCalls(let object),
      .workload(let object), .configuration(let object), .deletion(let object, _),
      .goal(_, let object), .names(let object?), .pages(let object), .existence(let object):
      object
    case .node(let name): ObjectReference(.node, ObjectKey(name: name))
    default: nil
    }
  }

  /// Whether a test has to run a copy of the cluster.
  var isCostly: Bool {
    switch self {
    case .writes, .kubectl, .newPods, .pages: true
    default: false
    }
  }

  var isRequest: Bool {
    switch self {
    case .requests, .request, .pages: true
    default: false
    }
  }

  /// What the test examines, by name.
  var examined: String {
    switch self {
    case .process(let role, let host): "\(role.name) on \(host)"
    case .node(let name): "the conditions of \(name)"
    case .workload(let object): object.phrase
    case .requests(let object): "requests to " + object.phrase
    default: topic
    }
  }

  /// The kind of test, for a list.
  var topic: String {
    switch self {
    case .writes, .kubectl: "writes"
    case .process, .leader, .staleCaches, .oneEtcd, .etcdData: "components"
    case .manifests: "static pods' manifests"
    case .blaming(_, let whole): whole.topic
    case .node: "nodes"
    case .newPods: "starting a pod"
    case .names: "DNS"
    case .requests, .request, .pages: "requests"
    case .ownCalls: "the pods' own calls"
    case .workload: "workloads"
    case .configuration: "no stale configuration"
    case .access: "access"
    case .deletion: "deletions"
    case .goal(_, let object), .existence(let object): object.kind.plural
    }
  }
}

enum Reading: Sendable, Equatable {
  /// It was seen to work.
  case works
  /// Nothing fails, but that rests on something that the model takes for granted.
  case assumed(String)
  /// Nothing fails, but nothing was seen to work either.
  case unobserved(String)
  /// Nothing fails, but the user may not expect this, which is a clause.
  case notable(String)
  /// There is nothing to test.
  case absent
  /// What a user would find, as a clause, and how bad that is.
  case fails(String, urgency: Urgency)
  /// The budget ran out.
  case unknown

  var isFailure: Bool { if case .fails = self { true } else { false } }
}

extension ObjectReference {
  /// `Deployment web`, or `Deployment shop/web`.
  var phrase: String {
    "\(kind.kind) \(["", "default"].contains(key.namespace) ? key.name : key.text)"
  }
}
