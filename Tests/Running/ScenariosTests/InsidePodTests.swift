import Basics
import Engine
import KubeAPI
import Testing

/// What a program in a pod sees of its image, the network and the API.
struct InsidePodTests {
  private let box = """
    - until: converged
    - kubectl: run box --image=curlimages/curl -- sleep 3600
    - until: {pods: {name: box, ready: 1}}

    """

  @Test func aKnownImageBreaksAsTheRealOneDoes() throws {
    try expectPasses(
      """
      - until: converged
      - kubectl: run typo --image=nginx --restart=Never --command -- nginxzz
      - kubectl: run tag --image=nginx:1.27.9999
      - kubectl: run newer --image=nginx:1.31.2
      - kubectl: run unknown --image=example.com/app:1.27.9999 --command -- anything
      - wait: 30s
      - kubectl: get pod typo
        output: StartError
      - kubectl: get pod tag
        output: ImagePull
      - expect: {pods: {name: newer, ready: 1}}
      - expect: {pods: {name: unknown, ready: 1}}
      """)
  }

  @Test func aPodsTokenMeetsRBAC() throws {
    let curl = #"""
      exec box -- sh -c 'curl -sk -H "Authorization: Bearer $(cat /var/run/secrets/kubernetes.io/serviceaccount/token)" https://kubernetes.default/api/v1/namespaces/default/pods
      """#
    try expectPasses(
      box + """
        - kubectl: >-
            \(curl)'
          output: 'system:serviceaccount:default:default'
        - kubectl: create rolebinding edit --clusterrole=edit --serviceaccount=default:default
        - wait: 2s
        - kubectl: >-
            \(curl)'
          output: PodList
        - kubectl: >-
            \(curl)/box -X DELETE'
        - expect: {pods: {name: box, count: 0}, within: 1m}
        """)
  }

  @Test func theCorefileAndDNSPolicyAct() throws {
    try expectPasses(
      box + #"""
        - kubectl: exec box -- nslookup db.corp
          exitCode: 1
        - kubectl: >-
            patch cm coredns -n kube-system -p '{"data":{"Corefile":".:53 {\n hosts {\n 192.0.2.5 db.corp\n }\n}\n"}}'
        - kubectl: exec box -- nslookup db.corp
          output: 192.0.2.5
        - kubectl: >-
            run own --image=busybox --overrides='{"spec":{"dnsPolicy":"Default"}}' -- sleep 3600
        - until: {pods: {name: own, ready: 1}}
        - kubectl: exec own -- nslookup db.corp
          exitCode: 1
        """#)
  }

  @Test func affinityHostPortsAndExternalAddressesAct() throws {
    try expectPasses(
      box + """
        - kubectl: create deploy web --image=registry.k8s.io/serve_hostname --replicas=3
        - apply:
            apiVersion: v1
            kind: Service
            metadata: {name: web}
            spec:
              selector: {app: web}
              ports: [{port: 80, targetPort: 9376}]
              sessionAffinity: ClientIP
              externalIPs: [192.0.2.7]
        - apply:
            apiVersion: v1
            kind: Pod
            metadata: {name: site}
            spec:
              nodeName: worker-1
              containers: [{name: c, image: nginx, ports: [{containerPort: 80, hostPort: 8080}]}]
        - until: converged
        - kubectl: >-
            exec box -- sh -c 'for i in $(seq 12); do curl -s 192.0.2.7; echo; done | sort -u | grep -c web-'
          output: "1"
        - kubectl: exec box -- curl -s 10.4.0.2:8080
          output: Welcome to nginx
        """)
  }

  @Test func oneExitCanRestartEveryContainer() throws {
    try expectPasses(
      """
      - until: converged
      - apply:
          apiVersion: v1
          kind: Pod
          metadata: {name: p}
          spec:
            restartPolicy: Never
            initContainers: [{name: init, image: busybox, command: ["true"]}]
            containers:
            - {name: web, image: nginx}
            - name: watcher
              image: busybox
              command: [sh, -c, sleep 20; exit 88]
              restartPolicy: Never
              restartPolicyRules: [{action: RestartAllContainers, exitCodes: {operator: In, values: [88]}}]
      - wait: 40s
      - kubectl: >-
          get pod p -o jsonpath='{.status.phase} {.status.initContainerStatuses[0].restartCount} {.status.containerStatuses[*].restartCount}'
        output: Running 1 1 1
      """)
  }

  @Test func aFullEmptyDirEvictsItsPod() throws {
    try expectPasses(
      """
      - until: converged
      - apply:
          apiVersion: v1
          kind: Pod
          metadata: {name: p}
          spec:
            volumes: [{name: v, emptyDir: {sizeLimit: 10Mi}}]
            containers:
            - name: c
              image: busybox
              command: [sh, -c, dd if=/dev/zero of=/v/f bs=1M count=50; sleep 3600]
              volumeMounts: [{name: v, mountPath: /v}]
      - wait: 1m
      - kubectl: get pod p -o jsonpath='{.status.message}'
        output: Usage of EmptyDir volume "v" exceeds the limit "10Mi"
      """)
  }

  @Test func anEphemeralContainerIsReportedAsRunning() throws {
    var world = try expectPasses(box).world
    var request = APIRequest(.patch, .pod, namespace: "default", name: "box")
    let added = #"{"spec":{"ephemeralContainers":[{"name":"d","image":"busybox","stdin":true}]}}"#
    request.body = .patch(Patch(.merge, try JSONParser.parse(added)))
    for subresource in [nil, APIRequest.Subresource.ephemeralcontainers] {
      request.subresource = subresource
      try world.apply(.request(request))
      world.advance(to: world.now + .seconds(10))
      let statuses = world.object(.pod, request.key)?.pod?.status.carried[
        "ephemeralContainerStatuses"]
      #expect((statuses?.arrayValue?.first?["state"]?["running"] != nil) == (subresource != nil))
    }
  }
}
