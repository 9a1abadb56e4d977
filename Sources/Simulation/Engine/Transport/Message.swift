import APIServer
import Basics
import ControllerRuntime
import Controllers
import Etcd
import KubeAPI
import Kubelet

extension World {
  /// A message under way; immutable, shared between copies of the world.
  package final class Message: Sendable {
    let content: Content
    /// When it was sent; zero where nobody asks.
    package let sentAt: Tick
    init(_ content: Content, at sentAt: Tick = .zero) {
      self.content = content
      self.sentAt = sentAt
    }

    enum Content: Sendable {
      case apiRequest(ConnectionID, RequestID, APIRequest)
      case apiCancel(ConnectionID, RequestID)
      /// An overloaded API server has no turn for a request: too many wait, or it has waited too long.
      case rejected(ConnectionID, RequestID, APIRequest)
      case connectionClosed(ConnectionID)
      case apiResponse(ConnectionID, RequestID, APIResponse)
      case watchEvents(ConnectionID, RequestID, [WatchEvent])
      case watchClosed(ConnectionID, RequestID, APIStatus?)
      case disconnected(ConnectionID, String)
      case peer(PeerMessage)
      case peerGone(UInt64)
      /// From an API server's process, in one of its lives.
      case etcd(from: ProcessID, UInt32, UInt64, EtcdRequest)
      /// An answer or watch events of etcd; the revision tells what caused them.
      case etcdEvent(APIServer.Event, revision: Int64)
      case etcdDisconnected
      case etcdClientGone(UInt64)
      /// From a client outside the cluster, named by its connection's token.
      case etcdOutside(UInt64, UInt64, EtcdRequest)
      /// To such a client, on one of its connections.
      case etcdClientEvent(client: UInt64, UInt32, EtcdClientEvent, EtcdHeader?)
      /// Its keep-alive is due.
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
