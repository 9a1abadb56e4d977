import Basics
import Branching
import Engine
import KubeAPI
import Platform

/// Signs approved requests for client certificates. The CA's key is outside the simulation, so the
/// result enters it as an input.
struct CertificateSigner: Sendable {
  /// Set when etcd has changed.
  var needsLook: Bool = true
  private let pki: ClusterPKI
  /// The recent writes. A request that is still unsigned at `retry` is written again.
  private var writes: [(uid: UID, answer: UInt64?, retry: Tick)] = []

  init(_ pki: ClusterPKI) { self.pki = pki }

  var isIdle: Bool { writes.isEmpty }
  var isWaiting: Bool { writes.contains { $0.answer != nil } }

  mutating func forgetWrites() { writes = [] }

  mutating func takeAnswers(_ access: inout some TimelineAccess) {
    writes.removeAll { $0.retry <= access.timeline.now }
    for index in writes.indices {
      if let id = writes[index].answer, access.takeAnswer(id) != nil {
        writes[index].answer = nil
      }
    }
  }

  mutating func signApproved(through master: String?, _ access: inout some TimelineAccess) {
    guard needsLook, !access.timeline.isInPast, let master else { return }
    needsLook = false
    for object in access.timeline.world.objects(.certificateSigningRequest)
    where !writes.contains(where: { $0.uid == object.metadata.uid }) {
      let json = object.json()
      let conditions = json["status"]?["conditions"]?.arrayValue ?? []
      let states = conditions.filter { $0.string("status") == "True" }.map { $0.string("type") }
      guard let spec = json["spec"],
        spec.string("signerName") == "kubernetes.io/kube-apiserver-client",
        states.contains("Approved"), !states.contains("Denied"), !states.contains("Failed"),
        json["status"]?.string("certificate") == ""
      else { continue }
      let updated = object.withFields {
        do {
          $0[path: "status.certificate"] = .string(
            Data(try certificate(for: spec).utf8).base64EncodedString())
        } catch {
          let failure = JSONValue.fields([
            "type": "Failed", "status": "True", "reason": "SignerValidationFailure",
            "message": (error as? APIStatus)?.message ?? "the request cannot be read",
            "lastUpdateTime": access.timeline.wallClock,
          ])
          $0[path: "status.conditions"] = .array(conditions + [failure])
        }
      }
      var request = APIRequest(.update, .certificateSigningRequest, name: object.metadata.name)
      (request.subresource, request.body) = (.status, .object(updated))
      request.user = "system:kube-controller-manager"
      request.credentials = Credentials(groups: ["system:masters"])
      request.options.fieldManager = "kube-controller-manager"
      request.options.origin = RequestOrigin(client: "signer", master: master, isBalanced: false)
      let answer = try? access.apply(.request(request))
      writes.append((object.metadata.uid, answer, access.timeline.now + .seconds(40)))
    }
  }

  private func certificate(for spec: JSONValue) throws -> String {
    let usages = Set(spec.strings("usages"))
    guard usages.subtracting(["digital signature", "key encipherment"]) == ["client auth"] else {
      throw APIStatus.badRequest("invalid usage for a client certificate")
    }
    let pem = String(decoding: Base64.decode(spec.string("request")) ?? [], as: UTF8.self)
    return try pki.sign(request: pem, seconds: spec["expirationSeconds"]?.integerValue) + "\n"
  }
}
