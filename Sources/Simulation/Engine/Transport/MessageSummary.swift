import APIServer
import Basics
import ControllerRuntime
import Controllers
import Etcd
import KubeAPI
import Kubelet
import MVCC
import Raft

/// A description of a message, for the list of messages in flight.
package struct MessageSummary {
  package var topic: Deadline.Topic
  package var words: String
  package var subject: ObjectReference?
  package var isRoutine = false
  /// The sending process, if any.
  package var from: ProcessID?
}

extension World {
  package func view(of message: Message, to target: ProcessID) -> MessageSummary {
    switch message.content {
    case .apiRequest(let connection, _, let request):
      var view = words(request)
      view.from = api.connections[Int(connection)]?.client
      return view
    case .apiResponse(let connection, _, let response):
      var view = words(response)
      view.from = api.connections[Int(connection)]?.server
      return view
    case .apiCancel(let connection, _):
      return MessageSummary(
        topic: .api, words: "closes a watch or cancels a request",
        from: api.connections[Int(connection)]?.client)
    case .rejected(let connection, _, let request):
      var view = words(request)
      view.words = "rejects with 429 (overloaded): " + view.words
      view.from = api.connections[Int(connection)]?.client
      return view
    case .checked(let connection, _, let request, _):
      var view = words(request)
      view.words = "health checks time out: " + view.words
      view.from = api.connections[Int(connection)]?.client
      return view
    case .watchEvents(let connection, _, let events):
      var view = words(events)
      view.from = api.connections[Int(connection)]?.server
      return view
    case .watchClosed(let connection, _, let status):
      return MessageSummary(
        topic: .watch, words: status.map { "watch ends: \($0.message)" } ?? "watch ends normally",
        from: api.connections[Int(connection)]?.server)
    case .connectionClosed:
      return MessageSummary(topic: .connection, words: "a client's connection closed")
    case .disconnected(_, let reason):
      return MessageSummary(topic: .connection, words: "connection lost: \(reason)")
    case .peer(let message): return words(message)
    case .peerGone(let id):
      return MessageSummary(
        topic: .connection, words: "connection to member \(memberName(id)) refused",
        isRoutine: true)
    case .etcd(let from, _, _, let request):
      var view = words(request)
      view.from = from
      return view
    case .etcdEvent(let event, let revision, let member):
      var view = words(event, revision)
      view.from = member
      return view
    case .etcdOutside(_, _, let request):
      var view = words(request)
      view.from = processes.user
      return view
    case .etcdClientEvent(_, _, let event, _):
      let name = "\(event)".prefix { $0 != "(" }
      return MessageSummary(topic: .etcd, words: "etcd to an external client: \(name)")
    case .etcdClientPing:
      return MessageSummary(
        topic: .connection, words: "keep-alive from an external client", isRoutine: true)
    case .etcdDisconnected:
      return MessageSummary(topic: .connection, words: "connection to etcd lost")
    case .etcdClientGone:
      return MessageSummary(topic: .connection, words: "a client's connection closed")
    case .diskFailed: return MessageSummary(topic: .disk, words: "no disk space for the database")
    case .cri(let request):
      return MessageSummary(
        topic: .runtime, words: "\(request.name)",
        from: process(.kubelet, on: processes[target].host)?.id)
    case .criMessage(let message):
      return MessageSummary(
        topic: .runtime, words: words(message),
        from: process(.containerRuntime, on: processes[target].host)?.id)
    case .kubeletCall(let call):
      return MessageSummary(topic: .api, words: "asks for \(call.request.path)", from: call.server)
    case .kubeletReply(_, _, .failure(let status)):
      return MessageSummary(topic: .connection, words: status.message)
    case .kubeletReply(_, let node, _):
      return MessageSummary(
        topic: .api, words: "the kubelet answers", from: process(named: "kubelet@" + node)?.id)
    case .runtimeGone:
      return MessageSummary(topic: .connection, words: "connection to the container runtime lost")
    case .runtimeSilent:
      return MessageSummary(topic: .runtime, words: "the container runtime stops responding")
    case .cloud(let from, let request):
      return MessageSummary(
        topic: .cloud, words: "asks the cloud: \(request.operation.words)", from: from)
    case .cloudResponse:
      return MessageSummary(topic: .cloud, words: "the cloud answers", from: processes.cloud)
    case .healthProbe(let backend, let isReady):
      let server = loadBalancer.backends[backend].server
      return MessageSummary(
        topic: .poll,
        words: "health check of kube-apiserver on \(hosts[processes[server].host].name) "
          + (isReady ? "passes" : "fails"), isRoutine: isReady, from: server)
    }
  }

  private func words(_ request: APIRequest) -> MessageSummary {
    let subject =
      request.name.isEmpty ? nil : ObjectReference(request.kind, request.key)
    let isHeartbeat = request.kind == .lease
    return MessageSummary(
      topic: isHeartbeat ? .heartbeat : .api, words: "\(request.verb.rawValue) \(request.path)",
      subject: subject, isRoutine: isHeartbeat)
  }

  private func words(_ response: APIResponse) -> MessageSummary {
    switch response {
    case .object(let object):
      let isHeartbeat = object.kind == .lease
      return MessageSummary(
        topic: isHeartbeat ? .heartbeat : .api,
        words: "answer: \(object.reference.text) at revision \(object.resourceVersion)",
        subject: object.reference, isRoutine: isHeartbeat)
    case .list(let items, let revision, _):
      let kind = items.first.map { $0.kind.plural } ?? "objects"
      return MessageSummary(
        topic: .api, words: "answer: \(items.count) \(kind) at revision \(revision)")
    case .status(let status):
      return MessageSummary(topic: .api, words: "answer: \(status.code) \(status.message)")
    case .token: return MessageSummary(topic: .token, words: "answer: a token")
    case .output: return MessageSummary(topic: .api, words: "answer: a container's output")
    case .warned(_, let answer): return words(answer)
    }
  }

  private func words(_ events: [WatchEvent]) -> MessageSummary {
    guard let first = events.first else {
      return MessageSummary(topic: .watch, words: "no events", isRoutine: true)
    }
    let isRoutine = events.allSatisfy { $0.kind == .bookmark || $0.object.kind == .lease }
    let object = first.object
    if first.kind == .bookmark {
      return MessageSummary(
        topic: .watch, words: "bookmark at revision \(object.resourceVersion)", isRoutine: isRoutine
      )
    }
    let more = events.count > 1 ? " and \(events.count - 1) more" : ""
    return MessageSummary(
      topic: isRoutine ? .heartbeat : .watch,
      words: "\("\(first.kind)".uppercased()) \(object.reference.text) at revision "
        + "\(object.resourceVersion)\(more)",
      subject: object.reference, isRoutine: isRoutine)
  }

  private func words(_ message: PeerMessage) -> MessageSummary {
    let from = memberIndex(message.from).map { etcdProcess($0) }
    switch message.content {
    case .raft(let raft):
      let name = raft.type.description
      var words = "\(name) term \(raft.term)"
      var isRoutine = false
      switch raft.type {
      case .app where !raft.entries.isEmpty:
        words += ", entries \(raft.index + 1)..\(raft.index + UInt64(raft.entries.count))"
      case .app: words += ", commit \(raft.commit)"
      case .appResp: words += raft.reject ? ", rejected" : ", index \(raft.index)"
      case .vote, .preVote: words += ", last log \(raft.logTerm)/\(raft.index)"
      case .voteResp, .preVoteResp: words += raft.reject ? ", refused" : ", granted"
      case .heartbeat, .heartbeatResp: isRoutine = true
      default: break
      }
      return MessageSummary(
        topic: isRoutine ? .heartbeat : .raft, words: words, isRoutine: isRoutine, from: from)
    case .ping, .pong:
      return MessageSummary(topic: .heartbeat, words: "stream ping", isRoutine: true, from: from)
    case .removed:
      return MessageSummary(topic: .raft, words: "rejects a removed member", from: from)
    case .leaseRenew, .leaseAnswer, .leaseTimeToLive, .leaseNotLeader:
      return MessageSummary(topic: .lease, words: "lease keep-alive", isRoutine: true, from: from)
    case .hash, .hashAnswer:
      return MessageSummary(topic: .etcd, words: "hash check", from: from)
    case .promote: return MessageSummary(topic: .raft, words: "promotion of a learner", from: from)
    }
  }

  private func words(_ request: EtcdRequest) -> MessageSummary {
    switch request {
    case .txn(let txn):
      for case .put(let put) in txn.success {
        guard let object = put.value.storedObject else { continue }
        let isHeartbeat = object.kind == .lease
        return MessageSummary(
          topic: isHeartbeat ? .heartbeat : .etcd, words: "txn put \(put.key)",
          subject: object.reference, isRoutine: isHeartbeat)
      }
      return MessageSummary(topic: .etcd, words: "txn")
    case .range(let range): return MessageSummary(topic: .etcd, words: "range \(range.key)")
    case .watchCreate: return MessageSummary(topic: .watch, words: "opens a watch")
    case .watchProgress:
      return MessageSummary(topic: .watch, words: "asks for watch progress", isRoutine: true)
    case .compact(let revision):
      return MessageSummary(topic: .compaction, words: "compact revision \(revision)")
    case .leaseGrant: return MessageSummary(topic: .lease, words: "grants a lease")
    case .leaseKeepAlive: return MessageSummary(topic: .lease, words: "keep-alive", isRoutine: true)
    default:
      let name = "\(request)".prefix { $0 != "(" }
      return MessageSummary(topic: .etcd, words: String(name))
    }
  }

  private func words(_ event: APIServer.Event, _ revision: Int64) -> MessageSummary {
    switch event {
    case .etcdWatch(let response):
      guard let first = response.events.first else {
        return MessageSummary(
          topic: .watch, words: "watch progress to revision \(response.revision)", isRoutine: true)
      }
      let more = response.events.count > 1 ? " and \(response.events.count - 1) more" : ""
      let object = first.kv.value.storedObject
      let isRoutine = response.events.allSatisfy { $0.kv.value.storedObject?.kind == .lease }
      return MessageSummary(
        topic: isRoutine ? .heartbeat : .watch,
        words: "watch event \(first.kv.key) at revision \(first.kv.modRevision)\(more)",
        subject: object?.reference, isRoutine: isRoutine)
    case .etcdRefused:
      return MessageSummary(topic: .connection, words: "connection to etcd refused")
    case .etcdWatchCanceled(_, let error):
      return MessageSummary(topic: .watch, words: "watch canceled: \(error.message)")
    case .etcdResponse(_, let response):
      switch response {
      case .failure(let error):
        return MessageSummary(topic: .etcd, words: "answer: \(error.message)")
      case .txn(let result):
        return MessageSummary(
          topic: .etcd,
          words: "answer: txn \(result.succeeded ? "succeeded" : "failed its comparison"), "
            + "revision \(result.revision)")
      default:
        let name = "\(response)".prefix { $0 != "(" }
        return MessageSummary(topic: .etcd, words: "answer: \(name)")
      }
    default: return MessageSummary(topic: .etcd, words: "a response from etcd")
    }
  }

  private func words(_ message: CRIMessage) -> String {
    switch message {
    case .response(let response):
      if case .failure(let error) = response.result { return "answer: \(error.text)" }
      return "answer"
    case .event(.exited(_, let exit)):
      return "container exited with code \(exit.exitCode) (\(exit.reason))"
    case .event(.sandboxStopped): return "sandbox stopped"
    case .event(.removed): return "container removed"
    case .event(.changed): return "probe results or usage have changed"
    case .event(.probesChanged): return "probe results have changed"
    }
  }
}

extension CloudRequest.Operation {
  var words: String {
    switch self {
    case .instance(_, let node): "instance of \(node)"
    case .ensureLoadBalancer(let service, _, _, _): "load balancer of \(service.text)"
    case .deleteLoadBalancer(let service, _): "delete the load balancer of \(service.text)"
    case .disk(.create, let handle): "create disk \(handle)"
    case .disk(.expand, let handle): "expand disk \(handle)"
    case .disk(.delete, let handle): "delete disk \(handle)"
    case .disk(.attach(let node), let handle): "attach disk \(handle) to \(node)"
    case .disk(.detach(let node), let handle): "detach disk \(handle) from \(node)"
    case .ensureRoute(let node, let cidr): "route \(cidr) to \(node)"
    }
  }
}
