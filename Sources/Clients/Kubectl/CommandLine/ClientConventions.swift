import Basics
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

extension KubectlArguments {
  var server: String? {
    guard var url: String = nonEmpty("server") else { return nil }
    if url.hasSuffix("/") { url.removeLast() }
    return url.contains("://") ? url : "https://" + url
  }

  /// A bare number is seconds, and zero is no limit.
  var requestTimeout: Span? {
    guard let text: String = nonEmpty("request-timeout"),
      let span = Span(goDuration: text) ?? Span(goDuration: text + "s"), span > .zero
    else { return nil }
    return min(span, .longestInput)
  }
}
