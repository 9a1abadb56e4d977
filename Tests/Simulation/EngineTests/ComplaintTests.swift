import Inspection
import Testing

struct ComplaintTests {
  private static let messages: [(String, Complaint?)] = [
    (#"Operation cannot be fulfilled on pods "a": the object has been modified"#, .conflict),
    (#"replicasets.apps "web" not found"#, .notFound),
    (
      #"pods "a" is forbidden: exceeded quota: q, requested: cpu=1,pods=1, used: pods=0, limited: pods=0"#,
      .quota("q", requested: "cpu=1,pods=1")
    ),
    (#"pods "a" is forbidden: failed quota: q: must specify cpu"#, .quota("q", requested: nil)),
    (
      #"pods "a" is forbidden: error looking up service account default/bot: serviceaccount "bot" not found"#,
      .noServiceAccount("bot")
    ),
    (
      #"pods "a" is forbidden: no PriorityClass with name high was found"#, .noPriorityClass("high")
    ),
    ("Error: ImagePullBackOff", .imageState),
    ("Insufficient ephemeral-storage", .insufficient(resource: "ephemeral-storage")),
    ("node(s) didn't match pod anti-affinity rules", .antiAffinity),
    (#"Usage of EmptyDir volume "tmp" exceeds the limit "1Gi". "#, .limitExceeded),
    ("The node was low on resource: memory.", nil),
  ]

  @Test func messagesAreClassified() {
    for (text, complaint) in Self.messages { #expect(Complaint(text) == complaint, "\(text)") }
  }
}
