import Engine
import Inspection
import KubeAPI
import Scenarios
import Testing

/// Mistakes that a real cluster does not forgive.
struct LearnerMistakeTests {
  private static func pod(
    _ name: String, image: String = "nginx:1.27", at path: String, volume: String = "emptyDir: {}",
    spec: String = "", container: String = ""
  ) -> String {
    "- apply: {apiVersion: v1, kind: Pod, metadata: {name: \(name), labels: {app: \(name)}}, "
      + "spec: {\(spec)containers: [{name: c, image: '\(image)', \(container)"
      + "volumeMounts: [{name: d, mountPath: \(path)}]}], volumes: [{name: d, \(volume)}]}}"
  }

  @Test func aVolumeHidesTheImagesPrograms() throws {
    try expectPasses(
      """
      \(Self.pod("program", at: "/usr/sbin"))
      \(Self.pod("command", at: "/usr/sbin", container: "command: [nginx], "))
      \(Self.pod("libraries", image: "nginx:1.27-alpine", at: "/lib"))
      \(Self.pod("harmless", at: "/usr/local"))
      - wait: 40s
      - {kubectl: logs program, output: "exec: nginx: not found"}
      - {kubectl: describe pod command, output: executable file not found}
      - {kubectl: logs libraries, output: no such file or directory}
      - expect: {pods: {name: harmless, ready: 1}}
      """)
  }

  @Test(arguments: [
    ("httpGet: {host: localhost, port: 80}", "connection refused"),
    ("tcpSocket: {host: 127.0.0.1, port: 80}", "connection refused"),
    ("exec: {command: ['/bin/ls /var/log/nginx/error.log']}", "no such file or directory"),
  ])
  func aMiswrittenProbeNeverPasses(probe: String, error: String) throws {
    try expectPasses(
      """
      \(Self.pod("probed", at: "/data", container: "readinessProbe: {\(probe)}, "))
      - wait: 40s
      - expect: {pods: {name: probed, ready: 0}}
      - {kubectl: describe pod probed, output: \(error)}
      """)
  }

  @Test func aHostPathIsOneFolderWithOneOwner() throws {
    let pod = Self.pod(
      "writer", image: "busybox:1.36", at: "/data", volume: "hostPath: {path: /mnt/data}",
      spec: "securityContext: {runAsUser: 1000, runAsGroup: 1000, fsGroup: 2000}, ",
      container: "command: [sleep, '9999'], ")
    try expectPasses(
      """
      \(pod)
      - until: {pods: {name: writer, ready: 1}}
      - {ssh: worker-1, run: "stat -c '%u %a' /mnt/data", output: 0 755}
      - {kubectl: exec writer -- touch /data/a, exitCode: 1, output: Permission denied}
      - {ssh: worker-1, run: chown 1000 /mnt/data}
      - kubectl: exec writer -- touch /data/a
      - {ssh: worker-1, run: "stat -c %u:%g /mnt/data/a", output: "1000:1000"}
      """)
  }

  @Test func aContainerThatVanishesCountsARestart() throws {
    try expectPasses(
      """
      - kubectl: run once --image=nginx:1.27 --restart=Never
      - until: {pods: {name: once, ready: 1}}
      - {ssh: worker-1, run: "crictl rm -f $(crictl ps -q --name once)"}
      - wait: 30s
      - {kubectl: describe pod once, output: "Restart Count:  1"}
      """)
  }

  @Test(arguments: [("minikube", true), ("kind", false)])
  func aPolicyGetsANoticeWhereItWouldHaveNoEffect(tool: String, hasNotice: Bool) throws {
    let policy =
      "{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: a}, "
      + "spec: {podSelector: {}}}"
    let line = "echo '\(policy)' | kubectl apply -f - 2>&1 | grep 'does not enforce'"
    try expectPasses(
      "- {ssh: workstation, run: \(JSONValue.string(line).text()), exitCode: \(hasNotice ? 0 : 1)}",
      cluster: "like: " + tool)
  }

  @Test(arguments: [("", 0), ("- kubectl: exec site -- touch /usr/share/nginx/html/a.html", 100)])
  func aSiteWithoutAnyPageFailsItsRequests(step: String, percent: Int) throws {
    let runner = try expectPasses(
      """
      \(Self.pod("site", at: "/usr/share/nginx/html"))
      - kubectl: expose pod site --port=80
      - until: {pods: {name: site, ready: 1}}
      \(step)
      - wait: 5s
      """)
    let reach = try #require(ClusterFacts(runner.world).worstRequests)
    #expect(reach.percent == percent && reach.failure == (percent == 0 ? .forbidden : nil))
  }

  @Test func aServiceThatGetsNoLoadBalancerIsJudgedByItsNodePort() throws {
    let world = try expectPasses(
      """
      - kubectl: create deployment site --image=nginx:1.27 --port=80
      - kubectl: expose deployment site --type=LoadBalancer
      - wait: 30s
      """, cluster: "like: minikube"
    ).world
    let reach = try #require(ClusterFacts(world).worstRequests)
    #expect(reach.percent == 100 && reach.path == .nodePort)
    let service = try #require(world.object(.service, reach.target.key)?.service)
    #expect(MissingBalancer(service, in: world)?.nodePort != nil)
  }

  @Test func kubectlNeedsTheRightsThatTheRealOneNeeds() throws {
    try expectPasses(
      """
      - kubectl: create deployment web --image=nginx:1.27
      - kubectl: create role a --verb=list --resource=pods,deployments,replicasets
      - kubectl: create role b --verb=patch --resource=deployments/scale
      - kubectl: create rolebinding a --role=a --user=jane
      - kubectl: create rolebinding b --role=b --user=jane
      - kubectl: create clusterrole c --verb=get,list,patch --resource=nodes,pods
      - kubectl: create clusterrolebinding c --clusterrole=c --user=joe
      - until: {pods: {selector: app=web, ready: 1}}
      - {kubectl: scale deploy web --replicas=2 --as=jane, exitCode: 1, output: cannot get resource}
      - {kubectl: scale deploy -l app=web --replicas=2 --as=jane, output: scaled}
      - {kubectl: describe pods --as=jane, exitCode: 1, output: cannot get resource}
      - {kubectl: rollout history deploy --as=jane, exitCode: 1, output: cannot get resource}
      - {kubectl: rollout status deploy -l app=web --as=jane, output: successfully rolled out}
      - {kubectl: drain worker-1 --as=joe, exitCode: 1, output: cannot get resource "daemonsets"}
      - {kubectl: get pod a -n nowhere, exitCode: 1, output: namespaces "nowhere" not found}
      """)
  }
}
