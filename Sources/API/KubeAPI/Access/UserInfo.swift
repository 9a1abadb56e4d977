import Basics

/// The identity of a request's sender.
public struct UserInfo: Sendable, Equatable {
  public var name: String
  public var groups: [String]
  public var uid: String
  /// Extra attributes from the authenticator, such as the pod that a token is bound to.
  public var extra: StringMap = StringMap()

  public init(name: String, groups: [String] = [], uid: String = "") {
    self.name = name
    self.groups = groups
    self.uid = uid
  }

  public static let anonymousName: String = "system:anonymous"
  /// The user of kubeadm's `admin.conf`, and of the built-in kubectl.
  public static let administrator: UserInfo = UserInfo(
    name: "kubernetes-admin", groups: ["kubeadm:cluster-admins"])

  package init(serviceAccount account: ObjectKey, uid: String = "") {
    self.init(
      name: "system:serviceaccount:\(account.namespace):\(account.name)",
      groups: ["system:serviceaccounts", "system:serviceaccounts:" + account.namespace], uid: uid)
  }

  package var serviceAccount: ObjectKey? {
    guard name.hasPrefix("system:serviceaccount:") else { return nil }
    let parts: [Substring] = name.split(separator: ":", omittingEmptySubsequences: false)
    guard parts.count == 4, !parts.contains("") else { return nil }
    return ObjectKey(namespace: String(parts[2]), name: String(parts[3]))
  }

  /// Reads the API's `UserInfo`.
  package init(json: JSONValue) {
    self.init(
      name: json.string("username"), groups: json.strings("groups"), uid: json.string("uid"))
    for field in json["extra"]?.objectValue?.fields ?? [] {
      extra[field.key] = field.value.arrayValue?.first?.stringValue
    }
  }

  package var json: JSONValue {
    let lists: JSONObject = JSONObject(extra.entries.map { ($0.key, [$0.value].json) })
    return .fields([
      "extra": lists.isEmpty ? JSONValue.null : .object(lists), "groups": groups,
      "uid": uid.isEmpty ? JSONValue.null : uid.json, "username": name,
    ])
  }
}

/// The credentials sent in addition to `APIRequest.user`. Boxed, because few requests have any.
public struct Credentials: Sendable {
  private struct Content: Sendable {
    var groups: [String]
    var bearerToken: String
    var impersonated: UserInfo?
  }

  @Shared private var content: Content

  public init(groups: [String] = [], bearerToken: String = "", impersonated: UserInfo? = nil) {
    content = Content(groups: groups, bearerToken: bearerToken, impersonated: impersonated)
  }

  /// The organizations of the client certificate.
  public var groups: [String] { content.groups }
  /// A service account token. If there is one, it replaces the user and the groups.
  public var bearerToken: String { content.bearerToken }
  /// The `Impersonate-*` headers.
  public var impersonated: UserInfo? {
    get { content.impersonated }
    set { content.impersonated = newValue }
  }
}
