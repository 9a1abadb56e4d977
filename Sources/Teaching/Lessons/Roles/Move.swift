import Basics
import KubeAPI

/// One thing that the user can do in a component's place.
package struct Move: Sendable {
  package enum Action: Sendable, Equatable {
    case bind(pod: ObjectKey, node: String)
    case createPod(replicaSet: ObjectKey)
    case deletePod(replicaSet: ObjectKey)
    case reportStatus(replicaSet: ObjectKey)
    case markNotReady(node: String, silence: Span)
    case taint(node: String)
    case removeTaint(node: String)
    case wait
  }

  package let action: Action
  /// What the real component would send for it.
  package let requests: [APIRequest]

  static let wait: Move = Move(.wait, [])

  init(_ action: Action, _ requests: [APIRequest]) {
    self.action = action
    self.requests = requests.map { request in
      var request = request
      request.dialsAnew = true
      return request
    }
  }

  /// What the screen offers, and what a lesson's `move` step names.
  package var label: String {
    switch action {
    case .bind(_, let node): node
    case .createPod: "Create a pod"
    case .deletePod: "Delete a pod"
    case .reportStatus: "Report its status"
    case .markNotReady: "Mark it NotReady"
    case .taint: "Taint it"
    case .removeTaint: "Remove the taint"
    case .wait: "Wait \(duration.wholeSeconds) seconds"
    }
  }

  /// The virtual time that passes with it. For a request, that is enough for its write.
  package var duration: Span { action == .wait ? .seconds(10) : .milliseconds(200) }

  /// `POST /api/v1/namespaces/default/pods/db/binding`. Nil if nothing is sent.
  package var requestLine: String? {
    guard let first = requests.first else { return nil }
    let method = first.verb == .create ? "POST" : first.verb.rawValue.uppercased()
    let others = requests.count > 1 ? ", and \(requests.count - 1) more" : ""
    return "\(method) \(first.path)\(others)"
  }
}
