import APIServer
import Basics
import ControllerRuntime
import Controllers
import Etcd
import KubeAPI
import Kubelet

extension World {
  /// A message in flight. It is immutable and shared between copies of the world.
  package final class Message: Sendable {
    package let content: Content
    /// When it was sent; zero if the time is not needed.
    package let sentAt: Tick
    init(_ content: Content, at sentAt: Tick = .zero) {
      self.content = content
      self.sentAt = sentAt
    }

    package enum Content: Sendable {
      case apiRequest(ConnectionID, RequestID, APIRequest)
      case apiCancel(ConnectionID, RequestID)
      /// An overloaded API server rejects a request, because the queue is full or the request
      /// waited too long.
      case rejected(ConnectionID, RequestID, APIRequest)
      /// The health checks that a request waits for have timed out.
      case checked(ConnectionID, RequestID, APIRequest, componentErrors: StringMap)
      case connectionClosed(ConnectionID)
      case apiResponse(ConnectionID, RequestID, APIResponse)
      case watchEvents(ConnectionID, RequestID, [WatchEvent])
      case watchClosed(ConnectionID, RequestID, APIStatus?)
      case disconnected(ConnectionID, String)
      case peer(PeerMessage)
      case peerGone(UInt64)
      /// A request to etcd from one incarnation of an API server.
      case etcd(from: ProcessID, UInt32, UInt64, EtcdRequest)
      /// A response or watch events from etcd. The revision identifies the write that caused them.
      case etcdEvent(APIServer.Event, revision: Int64, from: ProcessID)
      /// An API server notices the end of its connection to this member.
      case etcdDisconnected(ProcessID, EtcdLoss.Reason)
      case etcdClientGone(UInt64)
      /// A request from an external etcd client, identified by its connection token.
      case etcdOutside(UInt64, UInt64, EtcdRequest)
      /// An event for an external etcd client, on one of its connections.
      case etcdClientEvent(client: UInt64, UInt32, EtcdClientEvent, EtcdHeader?)
      /// An external etcd client's keep-alive is due.
      case etcdClientPing(client: UInt64)
      case diskFailed
      indirect case cri(CRIRequest)
      case criMessage(CRIMessage)
      indirect case kubeletCall(KubeletCall)
      indirect case kubeletReply(UInt64, node: String, KubeletResponse)
      case runtimeGone
      case runtimeSilent
      case cloud(ProcessID, CloudRequest)
      case cloudResponse(CloudResponse)
      case healthProbe(backend: Int, isReady: Bool)
    }
  }
}
