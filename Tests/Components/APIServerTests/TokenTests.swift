import Basics
import KubeAPI
import MVCC
import Testing

@testable import APIServer

@Suite struct TokenTests {
  func token(_ harness: inout Harness, pod: String? = nil, audiences: [String] = []) -> String {
    var request = APIRequest(.create, .serviceAccount, namespace: "default", name: "default")
    request.subresource = .token
    request.options.audiences = audiences
    let key = pod.map { ObjectKey(namespace: "default", name: $0) }
    let uid = key.flatMap { harness.servers[0].cached(.pod, $0)?.metadata.uid } ?? .none
    request.body = .tokenRequest(expirationSeconds: 3607, boundPod: key, podUID: uid)
    guard case .token(let token, let expiration) = harness.ask(request) else {
      Issue.record("no token")
      return ""
    }
    #expect(expiration == harness.wall.truncatedToSeconds + .seconds(3607))
    return token
  }

  func user(_ harness: inout Harness, _ token: String) -> APIResponse {
    var request = APIRequest(.create, .selfSubjectReview)
    request.credentials = Credentials(bearerToken: token)
    request.body = .object(Unstructured(.selfSubjectReview).boxed)
    return harness.ask(request)
  }

  @Test func aTokenForAnotherAudienceIsRefused() {
    var harness = Harness.ready()
    let token = token(&harness, audiences: ["vault"])
    #expect(user(&harness, token).status?.code == 401)
  }

  @Test func aTokenNamesItsAccount() {
    var harness = Harness.ready()
    let token = token(&harness)
    #expect(token.split(separator: ".").count == 3)
    let name = user(&harness, token).object?.fields[path: "status.userInfo.username"]
    #expect(name == .string("system:serviceaccount:default:default"))
  }

  @Test func aTokenDiesWithItsAccount() {
    var harness = Harness.ready()
    let token = token(&harness)
    harness.delete(.serviceAccount, "default", "default")
    #expect(user(&harness, token).message == "Unauthorized")
    harness.create(ServiceAccount(name: "default", namespace: "default"))
    #expect(user(&harness, token).status?.code == 401)
  }

  @Test func aTokenDiesWithItsPodAndInTime() {
    var harness = Harness.ready()
    harness.create(pod("web-1"))
    let bound = token(&harness, pod: "web-1")
    let free = token(&harness)
    #expect(user(&harness, bound).object != nil)
    harness.delete(.pod, "default", "web-1")
    #expect(user(&harness, bound).status?.code == 401)
    harness.advance(.seconds(3608))
    #expect(user(&harness, free).object != nil)
    harness.advance(.minutes(1))
    #expect(user(&harness, free).status?.code == 401)
  }

  @Test func aForgedTokenProvesNothing() {
    var harness = Harness.ready()
    let token = token(&harness)
    #expect(user(&harness, token + "A").status?.code == 401)
    #expect(user(&harness, "not.a.token").status?.code == 401)
    #expect(user(&harness, "x").status?.code == 401)
  }
}
