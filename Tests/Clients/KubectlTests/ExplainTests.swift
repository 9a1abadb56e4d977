import Basics
import KubeAPI
import Testing

/// `explain`, `version -o` and `describe --show-events`.
struct ExplainTests {
  @Test func fieldsHaveTypes() throws {
    var shell = try Shell.withWeb()
    #expect(
      shell.ok("explain deployments.apps.spec.strategy") == """
        GROUP:      apps
        KIND:       Deployment
        VERSION:    v1

        FIELD: strategy <DeploymentStrategy>


        DESCRIPTION:
            How old pods are replaced by new ones.

        FIELDS:
          rollingUpdate\t<RollingUpdateDeployment>
            The pace of a rolling update.

          type\t<string>
          enum: Recreate, RollingUpdate
            Recreate stops all old pods first; RollingUpdate replaces them gradually.



        """)
    let pod = shell.ok("explain pod")
    #expect(pod.hasPrefix("KIND:       Pod\nVERSION:    v1\n\nDESCRIPTION:\n    One or more"))
    #expect(pod.contains("\nFIELDS:\n  apiVersion\t<string>\n    The API group"))
    #expect(
      shell.ok("explain pod.spec.ephemeralContainers.livenessProbe.periodSeconds").contains(
        "DESCRIPTION:\n    The time between one probe and the next."))
    let all = shell.ok("explain po.spec --recursive")
    #expect(all.contains("\n  containers\t<[]Container> -required-\n    args\t<[]string>\n"))
    #expect(all.contains("\n      limits\t<map[string]Quantity>\n"))
    #expect(
      all.contains(
        "\n            operator\t<string> -required-\n            enum: DoesNotExist, Exists, Gt, In, ....\n"
      ))
    #expect(
      shell.ok("explain pod.spec.restartPolicy").contains(
        "\n\nFIELD: restartPolicy <string>\nENUM:\n    Always\n    Never\n    OnFailure\n\nDESCRIPTION:\n"
      ))
    #expect(
      shell.refusal("explain pod.spec.contaners") == "error: field \"contaners\" does not exist\n")
  }

  @Test func aVersionIsReadByPrograms() throws {
    var shell = try Shell.withWeb()
    let json = try JSONParser.parse(shell.ok("version -o json"))
    #expect(json["serverVersion"]?["gitVersion"]?.stringValue == "v1.36.2")
    #expect(json["clientVersion"]?["minor"]?.stringValue == "36")
    #expect(shell.ok("version --client -o yaml").contains("\nkustomizeVersion: v5.8.1\n"))
    #expect(shell.refusal("version -o wide") == "error: --output must be 'yaml' or 'json'\n")
  }

  @Test func eventsAreShownAsAsked() throws {
    var shell = try Shell.withWeb()
    #expect(shell.ok("describe deploy web").contains("\nEvents:"))
    #expect(!shell.ok("describe deploy web --show-events=false").contains("\nEvents:"))
    #expect(
      shell.ok("describe pods -l app=web --show-events").split(separator: "\n").count {
        $0.hasPrefix("Events:")
      } == 3)
  }
}
