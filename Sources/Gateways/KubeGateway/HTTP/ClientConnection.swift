import NIOCore
import NIOSSL
import Synchronization

/// One client's TLS connection. With HTTP/1.1 it carries one request at a time.
final class ClientConnection: Sendable {
  let channel: any Channel
  /// The master whose port the client dialled; nil for the load balancer.
  let master: String?
  private let knownPeer: Mutex<Caller.Peer?> = Mutex(nil)
  private let current: Mutex<Exchange.Replies.Continuation?> = Mutex(nil)

  init(_ channel: any Channel, master: String?) {
    self.channel = channel
    self.master = master
    channel.closeFuture.whenComplete { [self] _ in current.withLock { $0.take() }?.finish() }
  }

  func close() { channel.close(promise: nil) }

  /// Ends these replies when the connection closes.
  func attach(_ replies: Exchange.Replies.Continuation) {
    current.withLock { $0 = replies }
    if !channel.isActive { replies.finish() }
  }

  func peer(in pki: ClusterPKI) async throws -> Caller.Peer {
    if let known: Caller.Peer = knownPeer.withLock({ $0 }) { return known }
    var peer: Caller.Peer = .noCertificate
    if let certificate: NIOSSLCertificate = try await channel.nioSSL_peerCertificate().get() {
      peer = pki.user(of: certificate).map { .user($0) } ?? .unknownCertificate
    }
    knownPeer.withLock { $0 = peer }
    return peer
  }
}
