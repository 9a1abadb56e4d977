import Basics
import Engine
import Explain
import KubeAPI
import KubeRegistry
import Testing
import WorldSupport

struct AccessTests {
  private func listPods(
    _ world: inout World, in namespace: String = "default", as other: UserInfo? = nil
  ) throws -> Int {
    var request = APIRequest(.list, .pod, namespace: namespace)
    request.user = "jane"
    request.credentials = Credentials(impersonated: other)
    if case .status(let status) = try world.ask(request) { return status.code }
    return 200
  }

  private func grant(_ rule: String, with kind: String, _ world: inout World) throws {
    let head = "apiVersion: rbac.authorization.k8s.io/v1\nmetadata: {name: test}\nkind: \(kind)"
    try world.create(yaml: "\(head)\nrules: [{apiGroups: [''], \(rule)}]")
    try world.create(
      yaml:
        "\(head)Binding\nroleRef: {kind: \(kind), name: test}\nsubjects: [{kind: User, name: jane}]"
    )
  }

  @Test func whyNamesTheRuleThatAllowedOrIsMissing() throws {
    var world = try World.booted()
    try grant("resources: [pods], verbs: [get, list]", with: "Role", &world)
    #expect(try listPods(&world) == 200)
    #expect(
      world.why(.request).summary
        == "User jane may list pods in namespace default: RoleBinding default/test grants Role test, "
        + "which has the rule {apiGroups: [\"\"], resources: [pods], verbs: [get, list]}.")
    #expect(try listPods(&world, in: "kube-system") == 403)
    let why = world.why(.request)
    #expect(why.summary.hasSuffix("{apiGroups: [\"\"], resources: [pods], verbs: [list]}."))
    #expect(
      why.steps.first?.basis?.alternatives.map(\.reason.text) == [
        "applies only in namespace default"
      ])
  }

  @Test func impersonationNeedsARuleForTheUserAndForEachGroup() throws {
    var world = try World.booted()
    let scheduler = UserInfo(name: "system:kube-scheduler")
    #expect(try listPods(&world, as: scheduler) == 403)
    try grant("resources: [users], verbs: [impersonate]", with: "ClusterRole", &world)
    #expect(try listPods(&world, as: scheduler) == 200)
    #expect(try listPods(&world, as: UserInfo(name: "joe", groups: ["system:masters"])) == 403)
    #expect(try listPods(&world, as: UserInfo(name: "kubernetes-admin")) == 403)
  }

  @Test func theDefaultObjectsAreValidAndSurviveARoundTrip() throws {
    for object in DefaultPolicy.objects {
      let copy = try APIObject(json: object.json()).defaulted()
      #expect(
        DefaultPolicy.contains(copy) && copy.validateCreate().isEmpty, "\(object.reference.text)")
    }
  }

  @Test func concurrentCreationsStopAtTheQuota() throws {
    var world = try World.booted()
    try world.create(
      yaml: "apiVersion: v1\nkind: ResourceQuota\nmetadata: {name: q}\nspec: {hard: {secrets: 7}}")
    for index in 1...30 {
      var request = APIRequest(.create, .secret, namespace: "default")
      request.body = .object(Secret(name: "s\(index)").boxed)
      try world.apply(.request(request))
    }
    world.advance(to: world.now + .seconds(4))
    #expect(world.objects(.secret).count { $0.key.namespace == "default" } == 7)
    #expect(world.monitor.violations == [])
  }
}
