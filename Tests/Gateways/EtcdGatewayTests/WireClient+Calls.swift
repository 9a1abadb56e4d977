import Foundation
import SwiftProtobuf
import TestSupport

@testable import EtcdGateway
@testable import GatewayCore

extension WireClient {
  func put(_ key: String, _ value: String = "v") async throws {
    let request = WirePutRequest.with {
      $0.key = Data(key.utf8)
      $0.value = Data(value.utf8)
    }
    _ = try await call(ServiceName.kv, "Put", request, WirePutResponse.self)
  }

  /// Sends the requests at once, and reads until `isDone`. It then cancels the call.
  @discardableResult
  func exchange<Request: Message, Response: Message>(
    _ service: String, _ method: String, _ requests: [Request], _: Response.Type,
    until isDone: @escaping @Sendable ([Response]) async throws -> Bool
  ) async throws -> [Response] {
    let responses = Locked<[Response]>([])
    let sent = AsyncStream<Request> { continuation in
      for request in requests { continuation.yield(request) }
      continuation.finish()
    }
    try await stream(service, method, sent, Response.self) { response in
      responses.change { $0.append(response) }
      return try await !isDone(responses.value)
    }
    return responses.value
  }

  @discardableResult
  func watch(
    _ requests: [WireWatchRequest],
    until isDone: @escaping @Sendable ([WireWatchResponse]) async throws -> Bool
  ) async throws -> [WireWatchResponse] {
    try await exchange(
      ServiceName.watch, "Watch", requests, WireWatchResponse.self, until: isDone)
  }
}

extension WireWatchRequest {
  static func create(
    _ key: String, id: Int64 = 0, from revision: Int64 = 0, fragment: Bool = false
  ) -> Self {
    .with {
      $0.createRequest.key = Data(key.utf8)
      $0.createRequest.watchID = id
      $0.createRequest.startRevision = revision
      $0.createRequest.fragment = fragment
    }
  }
}

/// Whether the condition comes true within a minute.
func eventually(_ condition: () -> Bool) async throws -> Bool {
  for _ in 0..<3_000 {
    if condition() { return true }
    try await Task.sleep(for: .milliseconds(20))
  }
  return condition()
}
