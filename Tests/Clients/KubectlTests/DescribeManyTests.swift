import Basics
import KubeAPI
import Testing

/// `describe` of several objects, and of kinds whose description includes data from other objects.
struct DescribeManyTests {
  private func lines(_ text: String, _ start: String) -> [String] {
    text.split(separator: "\n").map(String.init).filter { $0.hasPrefix(start) }
  }

  @Test func anObjectThatTwoAskForCountsOnce() throws {
    var shell = try Shell.withWeb()
    for line in ["describe nodes,rs", "describe rs,nodes"] {
      let text = shell.ok(line)
      #expect(
        lines(text, "Pods Status:")
          == ["Pods Status:    3 Running / 0 Waiting / 0 Succeeded / 0 Failed"])
      let counts = lines(text, "Non-terminated Pods:").compactMap {
        Int($0.split(separator: "(")[1].prefix { $0.isNumber })
      }
      #expect(counts.count == 3 && counts.reduce(0, +) == shell.world.objects(.pod).count)
    }
  }

  @Test func oneObjectAloneHasItsEvents() throws {
    var shell = try Shell.withWeb()
    let pods = shell.world.objects(.pod).map(\.metadata.name).filter { $0.hasPrefix("web") }
      .sorted()
    let first = try #require(pods.first)
    #expect(shell.ok("describe pod \(first)").contains("\nEvents:"))
    #expect(shell.ok("describe pods -l app=web --namespace default").contains("Events:") == false)
    // A name that is not found counts as a second object, so events are omitted.
    let (out, error, code) = shell.run("describe pod \(first) gone")
    #expect(out.hasPrefix("Name:  ") && !out.contains("Events:"))
    #expect(error == "Error from server (NotFound): pods \"gone\" not found\n" && code == 1)
    // A prefix of a name.
    let cut = String(first.dropLast())
    let matches = pods.filter { $0.hasPrefix(cut) }
    let text = shell.ok("describe pod \(cut)")
    #expect(lines(text, "Name:  ").count == matches.count && !text.contains("Events:"))
  }

  @Test func blankLinesStandBetweenAndAfterMatchesOfABeginningOne() throws {
    var shell = try Shell.withWeb()
    let all = shell.ok("describe pods -l app=web")
    #expect(all.occurrences(of: "\n\n\nName:  ") == 2 && !all.hasSuffix("\n\n"))
    let matches = shell.ok("describe pod web")
    #expect(matches.occurrences(of: "\n\nName:  ") == 2 && !matches.contains("\n\n\n"))
    #expect(matches.hasSuffix("\n\n"))
  }

  @Test func aServiceNamesItsEndpoints() throws {
    var shell = try Shell.withWeb()
    shell.ok("expose deployment web --port=80 --target-port=8080 --type=NodePort")
    shell.ok("scale deployment web --replicas=5")
    shell.wait(.seconds(30))
    let service = try #require(shell.service("web"))
    let slice = try #require(
      shell.world.objects(.endpointSlice).compactMap(\.endpointSlice).first {
        $0.metadata.labels["kubernetes.io/service-name"] == "web"
      })
    let addresses = slice.endpoints.compactMap(\.addresses.first).map { $0 + ":8080" }
    #expect(addresses.count == 5)
    #expect(
      shell.ok("describe service web") == """
        Name:                     web
        Namespace:                default
        Labels:                   app=web
        Annotations:              <none>
        Selector:                 app=web
        Type:                     NodePort
        IP Family Policy:         SingleStack
        IP Families:              IPv4
        IP:                       \(service.spec.clusterIP)
        IPs:                      \(service.spec.clusterIP)
        Port:                     <unset>  80/TCP
        TargetPort:               8080/TCP
        NodePort:                 <unset>  \(service.spec.ports[0].nodePort)/TCP
        Endpoints:                \(addresses.prefix(3).joined(separator: ",")) + 2 more...
        Session Affinity:         None
        External Traffic Policy:  Cluster
        Internal Traffic Policy:  Cluster
        Events:                   <none>

        """)
    // Each service shows the endpoints of its own EndpointSlice.
    shell.ok("expose deployment web --port=81 --name=other")
    shell.wait(.seconds(10))
    let both = lines(shell.ok("describe services -l app=web"), "Endpoints:")
    #expect(both.count == 2 && both[0].contains(":81") && both[1].contains(":8080"))
  }

  @Test func aServiceSaysWhatItsBalancerIsToDo() throws {
    var shell = try Shell.withWeb()
    let file = try TemporaryFile(
      "balanced.yaml",
      """
      apiVersion: v1
      kind: Service
      metadata: {name: balanced}
      spec:
        type: LoadBalancer
        selector: {app: web}
        ports: [{port: 80}]
        externalIPs: [192.0.2.1, 192.0.2.2]
        loadBalancerIP: 203.0.113.9
        loadBalancerSourceRanges: [198.51.100.0/24]
        externalTrafficPolicy: Local
        trafficDistribution: PreferSameZone
      """)
    shell.ok("apply -f \(file.path)")
    let port = shell.service("balanced")?.spec.carried["healthCheckNodePort"]?.integerValue ?? 0
    #expect(port >= 30_000)
    let text = shell.ok("describe service balanced")
    let titles = [
      "External IPs:", "Desired LoadBalancer IP:", "HealthCheck NodePort:",
      "LoadBalancer Source Ranges:", "Traffic Distribution:",
    ]
    #expect(
      titles.flatMap { lines(text, $0) } == [
        "External IPs:                192.0.2.1,192.0.2.2",
        "Desired LoadBalancer IP:     203.0.113.9", "HealthCheck NodePort:        \(port)",
        "LoadBalancer Source Ranges:  198.51.100.0/24",
        "Traffic Distribution:        PreferSameZone",
      ])
  }

  @Test func aReplicaSetCountsItsPods() throws {
    var shell = try Shell.withWeb()
    let set = try #require(shell.world.objects(.replicaSet).first?.replicaSet)
    let hash = try #require(set.metadata.labels["pod-template-hash"])
    let text = shell.ok("describe rs \(set.metadata.name)")
    #expect(
      text.hasPrefix(
        """
        Name:           \(set.metadata.name)
        Namespace:      default
        Selector:       app=web,pod-template-hash=\(hash)
        Labels:         app=web
                        pod-template-hash=\(hash)
        Annotations:    deployment.kubernetes.io/desired-replicas: 3
                        deployment.kubernetes.io/max-replicas: 4
                        deployment.kubernetes.io/revision: 1
        Controlled By:  Deployment/web
        Replicas:       3 current / 3 desired
        Pods Status:    3 Running / 0 Waiting / 0 Succeeded / 0 Failed
        Pod Template:
          Labels:  app=web
                   pod-template-hash=\(hash)
        """), "\(text)")
    #expect(text.occurrences(of: "SuccessfulCreate") == 3)
  }

  @Test func aNamespaceHasNoEvents() throws {
    var shell = try Shell.withWeb()
    #expect(
      shell.ok("describe ns default") == """
        Name:         default
        Labels:       kubernetes.io/metadata.name=default
        Annotations:  <none>
        Status:       Active

        No resource quota.

        No LimitRange resource.

        """)
  }

  /// A namespace stuck in Terminating shows what blocks its deletion.
  @Test func aNamespaceSaysWhyItIsStuck() throws {
    var shell = try Shell.withWeb()
    shell.ok("create namespace t")
    shell.ok("create configmap held -n t")
    shell.ok("patch configmap held -n t -p '{\"metadata\":{\"finalizers\":[\"a.b/hold\"]}}'")
    shell.ok("delete ns t --wait=false")
    shell.wait(.seconds(30))
    let text = shell.ok("describe ns t")
    #expect(text.contains("\nConditions:\n  Type "))
    #expect(text.contains("a.b/hold in 1 resource instances\n"))
  }

  @Test func smallKindsAreDescribedAsKubectlDoes() throws {
    var shell = try Shell.withWeb()
    #expect(
      shell.ok("describe sa default").contains("Image pull secrets:  <none>\nEvents: "))
    shell.ok("expose deployment web --port=80")
    shell.wait(.seconds(2))
    let slice = shell.ok("describe endpointslices -l kubernetes.io/service-name=web")
    #expect(slice.contains("\nAddressType:  IPv4\nPorts:\n  Name     Port  Protocol\n"))
    #expect(slice.contains("\n  <unset>  80    TCP\nEndpoints:\n  - Addresses:  10."))
    #expect(slice.contains("\n    Conditions:\n      Ready:    true\n    Hostname:   <unset>\n"))
    let lease = shell.ok("describe lease worker-1 -n kube-node-lease")
    #expect(
      lease.contains("\nAPI Version:  coordination.k8s.io/v1\nKind:         Lease\nMetadata:\n"))
    #expect(lease.contains("\n  Lease Duration Seconds:  40\n"))
  }

  @Test func nothingThereIsSaid() throws {
    var shell = try Shell.withWeb()
    for (line, text) in [
      ("describe pods -l app=none", "No resources found in default namespace.\n"),
      ("describe pods -A -l app=none", "No resources found\n"),
      // For this message kubectl does not check whether the kind is namespaced.
      ("describe nodes -l app=none", "No resources found in default namespace.\n"),
      ("get nodes -l app=none", "No resources found\n"),
    ] {
      let (out, error, code) = shell.run(line)
      #expect(out.isEmpty && error == text && code == 0, "\(line): \(error)")
    }
  }

  @Test func whatIsSaidOfAPodAsAWholeCounts() throws {
    var shell = try Shell.withWeb()
    let file = try TemporaryFile(
      "whole.yaml",
      """
      apiVersion: v1
      kind: Pod
      metadata: {name: whole}
      spec:
        nodeName: worker-1
        resources: {requests: {cpu: 300m}, limits: {cpu: 700m, memory: 64Mi}}
        containers:
        - name: app
          image: app:1
          resources: {requests: {cpu: 100m, memory: 16Mi}, limits: {memory: 32Mi}}
      """)
    shell.ok("apply -f \(file.path)")
    let rows = lines(shell.ok("describe node worker-1"), "  default ").filter {
      $0.contains(" whole ")
    }
    let amounts = rows.first?.split(separator: " ").filter { !$0.hasPrefix("(") }.map(String.init)
    #expect(amounts?.dropLast() == ["default", "whole", "300m", "700m", "16Mi", "64Mi"])
  }

  @Test func aShareBeyondAllNumbersIsTheLargest() throws {
    var shell = try Shell.withWeb()
    let file = try TemporaryFile(
      "vast.yaml",
      """
      apiVersion: v1
      kind: Pod
      metadata: {name: vast}
      spec:
        nodeName: worker-1
        containers:
        - name: app
          image: app:1
          resources: {requests: {cpu: 0}, limits: {cpu: "9223372036854775"}}
      """)
    shell.ok("apply -f \(file.path)")
    shell.ok(
      #"patch node worker-1 --subresource=status -p '{"status":{"allocatable":{"cpu":"1m"}}}'"#)
    let text = shell.ok("describe node worker-1")
    #expect(text.contains("9223372036854775 (9223372036854775807%)"), "\(text)")
  }

  @Test func eventsAreOfThisVeryObjectAndTrimmed() throws {
    var shell = try Shell.withWeb()
    let pod = try #require(
      shell.world.objects(.pod).first { $0.metadata.name.hasPrefix("web") }?.metadata)
    func event(_ name: String, _ uid: String) -> String {
      """
      apiVersion: v1
      kind: Event
      metadata: {name: \(name)}
      involvedObject: {kind: Pod, namespace: default, name: \(pod.name), uid: "\(uid)"}
      type: Normal
      reason: \(name)
      message: " it ended \\n"

      """
    }
    let file = try TemporaryFile(
      "events.yaml",
      event("mine", pod.uid.text) + "---\n"
        + event("another", "00000000-0000-4000-8000-000000000001"))
    shell.ok("create -f \(file.path)")
    let text = shell.ok("describe pod \(pod.name)")
    let mine = lines(text, "  Normal").filter { $0.contains(" mine ") }
    #expect(mine.count == 1 && mine.allSatisfy { $0.hasSuffix("  it ended") }, "\(text)")
    #expect(!text.contains("another"))
  }
}

extension String {
  /// The number of non-overlapping occurrences of the text.
  fileprivate func occurrences(of text: String) -> Int { ranges(of: text).count }
}
