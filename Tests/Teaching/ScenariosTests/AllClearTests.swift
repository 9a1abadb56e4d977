import Basics
import Engine
import Explain
import Inspection
import KubeAPI
import Testing

/// Under random faults, no answer says that no action is needed while something is failing.
struct AllClearTests {
  private static let troubles: [String] = [
    ":fail node/worker-1", ":fail node/worker-2 cut", ":fail process/worker-2/kubelet stop",
    ":fail process/worker-1/containerd stop", ":fail link/worker-1/worker-2",
    ":fail process/master-1/kube-apiserver overload 5s", ":fail etcd/master-1 stop",
    "set image deploy/web nginx=nginx:broken", "set selector service web app=other",
    #"patch service web --type=merge -p '{"spec":{"ports":[{"port":80,"targetPort":81}]}}'"#,
    "{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: deny}, "
      + "spec: {podSelector: {}, policyTypes: [Ingress, Egress]}}",
  ]

  @Test func failingObjectsAreNeverCalledFine() throws {
    let web = ObjectKey(namespace: "default", name: "web")
    var failures = 0
    for var healthy in AdviceCommandTests.clusters {
      try healthy.perform("create deployment web --image=nginx --replicas=3")
      try healthy.perform("expose deployment web --port=80")
      try healthy.perform("rollout status deploy/web")
      try healthy.perform(":sleep 3")
      #expect(Set(advice(about: web, in: healthy)) == ["No action is needed."])
      var random = PRNG(seed: healthy.spec.seed, stream: 0)
      for _ in 0..<4 {
        var world = healthy
        // Faults come last, because they may keep kubectl from working.
        let picks = Set((0..<2).map { _ in random.index(below: Self.troubles.count) })
        let steps = picks.sorted(by: >).map { Self.troubles[$0] }
        for step in steps { try world.perform(step) }
        for _ in 0..<4 {
          world.advance(to: world.now + .seconds(1 + random.index(below: 20)))
          var probe = world
          let isSelected = world.object(.service, web)?.service?.spec.selector["app"] == "web"
          let isFailing =
            isSelected && world.traffic(to: [web], requests: 200)[0].failed > 0
            || probe.kubectl("create configmap probe", for: .seconds(3)).exitCode != 0
          var answers = isFailing ? advice(about: web, in: world) : []
          if !isSelected {
            answers.append(world.why(.object(ObjectReference(.service, web))).advice)
          }
          for pod in world.pods(app: "web") where !pod.status.conditions.isTrue("Ready") {
            answers += advice(about: pod, in: world)
          }
          failures += answers.count
          #expect(
            !answers.contains { $0.isEmpty || $0.contains("No action") },
            "seed \(world.spec.seed) at \(world.now.clock): \(steps): \(answers)")
        }
      }
    }
    #expect(failures > 0)
  }

  private func advice(about web: ObjectKey, in world: World) -> [String] {
    let goals: [WhyNotGoal] = [.reachable(web), .endpoints(web), .rolledOut(web)]
    return goals.map { world.whyNot($0).advice }
      + [.service, .deployment].map { world.why(.object(ObjectReference($0, web))).advice }
      + world.pods(app: "web").flatMap { advice(about: $0, in: world) }
  }

  private func advice(about pod: Pod, in world: World) -> [String] {
    [world.whyNot(.running(pod.key)).advice, world.why(.object(pod.reference)).advice]
  }
}
