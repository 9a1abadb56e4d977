import Basics
import KubeAPI
import Kubectl
import Scenarios
import Testing

struct RawRequestTests {
  private func run(_ line: String) throws -> KubectlInvocation {
    var shell = try Shell.withWeb()
    var invocation = KubectlInvocation(line: line)
    shell.world.run(&invocation, for: .seconds(60))
    return invocation
  }

  @Test(arguments: [
    ("/api", "APIVersions"), ("/apis", "APIGroupList"), ("/apis/apps", "APIGroup"),
    ("/apis/apps/v1", "APIResourceList"), ("/api/v1/pods", "PodList"),
    ("/api/v1/namespaces/default", "Namespace"),
    ("/apis/apps/v1/namespaces/default/deployments/web", "Deployment"),
  ])
  func aPathReturnsItsKind(_ path: String, _ kind: String) throws {
    #expect(try JSONParser.parse(run("get --raw " + path).output)["kind"] == .string(kind))
  }

  @Test(arguments: [
    ("/readyz", "ok", 0), ("/version", "v1.36", 0),
    ("/api/v1/pods?labelSelector=a%3Db", "\"items\":[]", 0),
    ("/api/v1/namespaces?limit=1", "\"continue\"", 0), ("/api/v1/nodes/absent", "NotFound", 1),
    ("/apis/absent", "NotFound", 1),
    ("/api/v1/pods?limit=-1", "non-negative", 1), ("/metrics", "does not simulate", 1),
    ("pods", "valid URL path", 1),
  ])
  func otherPathsAndQueries(_ path: String, _ text: String, _ code: Int) throws {
    let result = try run("get --raw " + path)
    #expect(result.transcript.contains(text) && result.exitCode == Int32(code))
  }

  @Test func verbositySixLogsRequestsToStandardError() throws {
    let created = try run("create ns shop -v=6")
    #expect(created.output == "namespace/shop created\n")
    #expect(
      created.errorOutput.contains("verb=\"POST\" url=\"https://10.0.0.10:6443/api/v1/namespaces?"))
    #expect(created.errorOutput.hasSuffix("status=\"201 Created\"\n"))
    #expect(try run("-v 8 get pod absent").errorOutput.contains("404 Not Found"))
    #expect(try run("get pods -v=5").errorOutput.isEmpty)
  }

  @Test func verbosityEightAddsTheBodies() throws {
    let log = try run("create configmap note --from-literal=colour=crimson -v=8").errorOutput
    let bodies = log.split(separator: "\n").filter { $0.contains("crimson") }
    #expect(bodies.map { $0.contains("\"Request Body\"") } == [true, false])
    #expect(bodies.last?.contains("resourceVersion") == true)
    #expect(try !run("get configmap note -v=7").errorOutput.contains("crimson"))
  }
}
