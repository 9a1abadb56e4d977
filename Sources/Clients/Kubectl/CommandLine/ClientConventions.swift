import KubeAPI

extension APIRequest {
  /// kubectl clears the resource version of whatever it creates, so an exported object is accepted.
  var clearingVersionOnCreate: APIRequest {
    guard verb == .create, case .object(let object) = body, object.resourceVersion != 0 else {
      return self
    }
    var request: APIRequest = self
    request.body = .object(object.at(resourceVersion: 0))
    return request
  }
}

extension APIResponse {
  /// client-go cannot decode the 504 from the server's timeout filter, so it substitutes its own
  /// message. A write times out earlier, in its handler, and keeps the server's message.
  func asClientReports(_ request: APIRequest) -> APIResponse {
    guard case .status(var status) = self, status.code == 504, status.retryAfterSeconds == 0,
      !request.isMutating
    else { return self }
    let name: String = request.name.isEmpty ? "" : " " + request.name
    status.message =
      "the server was unable to return a response in the time allotted, but may still be "
      + "processing the request (get \(request.kind.groupResource)\(name))"
    return .status(status)
  }
}
