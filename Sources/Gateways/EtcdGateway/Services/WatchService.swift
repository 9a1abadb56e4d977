import Platform
import GRPCCore
import MVCC
import SwiftProtobuf

/// `etcdserverpb.Watch`: one stream with any number of watches on it.
struct WatchService: RegistrableRPCService {
  private typealias Updates = WatchStream.Updates

  let caller: Caller

  func registerMethods<Transport>(with router: inout RPCRouter<Transport>) {
    router.streaming(ServiceName.watch, "Watch", watch)
  }

  @Sendable private func watch(
    _ request: StreamingServerRequest<WireWatchRequest>, _ writer: RPCWriter<WireWatchResponse>
  ) async throws {
    try await caller.checkLeader(request.metadata)
    let mailbox: Mailbox = caller.mailbox
    let (updates, continuation): (Updates, Updates.Continuation) = Updates.makeStream(
      bufferingPolicy: .bufferingOldest(mailbox.watchBacklog))
    let id: UInt64 = mailbox.nextStream()
    let stream: WatchStream = WatchStream(
      member: caller.member, requiresLeader: request.metadata.requiresLeader,
      updates: continuation)
    guard mailbox.post(.openStream(id, stream)) else { throw EtcdError.tooManyRequests }
    defer { mailbox.post(.closeStream(id)) }
    try await withRPCCancellationHandler {
      try await withThrowingTaskGroup(of: Void.self) { group in
        group.addTask {
          // A client that closes its side of the stream still receives events.
          for try await message in request.messages {
            guard let command: WatchCommand = WatchCommand(message) else { continue }
            guard mailbox.post(.watch(stream: id, command)) else {
              throw EtcdError.tooManyRequests
            }
          }
        }
        group.addTask {
          for try await update in updates {
            try await writer.write(contentsOf: Self.responses(for: update))
          }
        }
        while try await group.next() != nil {}
      }
    } onCancelRPC: {
      stream.fail(.callExpired)
    }
  }

  /// One response, or fragments below the message limit if the watch asked for them.
  private static func responses(for update: WatchUpdate) throws -> [WireWatchResponse] {
    let whole: WireWatchResponse = WireWatchResponse(update)
    guard case .events(_, _, allowsFragments: true) = update, whole.events.count > 1 else {
      return [whole]
    }
    // Upper bounds for the response's other fields, and for an event's tag and length.
    let headerBytes: Int = 64
    let framingBytes: Int = 6
    var fragments: [WireWatchResponse] = []
    var current: WireWatchResponse = whole
    current.events = []
    current.fragment = true
    var size: Int = headerBytes
    for event in whole.events {
      let eventSize: Int = try event.serializedData().count + framingBytes
      if !current.events.isEmpty, size + eventSize >= MessageLimit.bytes {
        fragments.append(current)
        current.events = []
        size = headerBytes
      }
      current.events.append(event)
      size += eventSize
    }
    current.fragment = false
    return fragments + [current]
  }
}

extension WatchCommand {
  /// Nil for an empty message, which etcd ignores.
  fileprivate init?(_ message: WireWatchRequest) {
    switch message.requestUnion {
    case .createRequest(let create):
      self = .create(id: create.watchID, WatchRequest(create), allowsFragments: create.fragment)
    case .cancelRequest(let cancel): self = .cancel(id: cancel.watchID)
    case .progressRequest: self = .progress
    case nil: return nil
    }
  }
}
