apiVersion: orrery/v1
kind: Lesson
metadata:
  name: tour
  title: Kubernetes architecture
  description: Name each component, say what it does, and predict what stops without it.
  minutes: 15
cluster: {masters: 3, workers: 3}
scenes:
  - title: Masters and workers
    view: nodes
    say: >
      A cluster has two kinds of node. Masters run the control plane, which decides what should
      run where. Workers run your applications, in pods.
    predict:
      question: We ask for six web pods. Where will they run?
      options: [One on each node, On the workers only, On the masters only]
      answer: b
    run:
      - kubectl: create deployment web --image=nginx:1.27 --port=80 --replicas=6
      - kubectl: expose deployment web --port=80
      - until: {endpoints: web, ready: 6}
      - wait: 2s
      - {check: No pod runs on master-1, that: {pods: {node: master-1, count: 0}}}
      - {check: No pod runs on master-2, that: {pods: {node: master-2, count: 0}}}
      - {check: No pod runs on master-3, that: {pods: {node: master-3, count: 0}}}
    explain: >
      Masters carry a taint that keeps ordinary pods away, so your applications do not compete
      with the control plane for CPU and memory.

  - title: What runs on each node
    view: topology
    say: >
      Every node runs a container runtime, a kubelet to manage its pods, and kube-proxy to route
      Service traffic. Masters add the API server, the scheduler, two controller managers and etcd.
    predict:
      question: A web container crashes. What happens?
      options: [The kubelet restarts it in place, The scheduler moves the pod, It stays down]
      answer: a
    run:
      - let: {pod: {podName: app=web}, node: {nodeOf: app=web}}
      - fail: container/default/$(pod)
      - check: The container restarts in the same pod
        that: {value: {restarts: app=web}, is: 1}
        within: 30s
      - until: {pods: {selector: app=web, ready: 6}}
      - let: {delay: {since: fault}}
    explain: >
      The kubelet on $(node) saw the container exit and told the runtime to start it again. The
      pod was ready after $(delay), with the same name and address.

  - title: The API server validates
    view: request
    say: >
      Every request goes to an API server, whether it comes from you or from a component. Accepted
      objects are stored in etcd, the cluster's database.
    predict:
      question: We ask for -1 replicas. What happens?
      options: [All pods are deleted, It is stored but ignored, It is rejected]
      answer: c
    run:
      - kubectl: patch deployment web -p '{"spec":{"replicas":-1}}'
        exitCode: 1
        output: Invalid value
        show: true
      - check: The stored Deployment is unchanged
        that: {field: {kind: deployment, name: web, path: spec.replicas, equals: 6}}
    explain: It is authenticated, authorized, admitted and validated, then stored.

  - title: Only the API server talks to etcd
    view: etcd
    say: >
      Each write raises etcd's revision. Kubelets, schedulers and controllers all send heartbeats,
      so the revision rises even in an idle cluster.
    predict:
      question: We stop the API servers and nothing else. What happens to the revision?
      options: [It keeps rising, It stops, It returns to zero]
      answer: b
    run:
      - fail: process/master-1/kube-apiserver
      - fail: process/master-2/kube-apiserver
      - fail: process/master-3/kube-apiserver
      - wait: 20s # The API servers' own leases in etcd expire first.
      - let: {revision: {etcd: revision}}
      - wait: 20s
      - {check: Nothing writes to etcd, that: {value: {etcd: revision}, is: $(revision)}}
      - {check: etcd is healthy, that: {etcd: {healthy: 3}}}
    explain: >
      etcd is healthy, but it stays at revision $(revision). The API server is its only client.
      Every other component reads and writes through the API.

  - title: The scheduler
    view: control
    cluster: new
    setup: &web
      - kubectl: create deployment web --image=nginx:1.27 --port=80 --replicas=6
      - kubectl: expose deployment web --port=80
      - until: {endpoints: web, ready: 6}
      - wait: 2s
    say: >
      The scheduler assigns each new pod to a node. It filters out the nodes that do not fit and
      scores the rest.
    predict:
      question: Pod db asks for a node labeled disk=ssd. There is none. What happens?
      options: [It stays Pending, It runs on any node, It is rejected]
      answer: a
    run:
      - apply:
          apiVersion: v1
          kind: Pod
          metadata: {name: db, labels: {app: db}}
          spec:
            nodeSelector: {disk: ssd}
            containers: [{name: db, image: "redis:7.4"}]
      - wait: 10s
      - {check: The pod is Pending, that: {pods: {name: db, count: 1, phase: Pending}}}
    explain: >
      The pod is valid, so it is stored. No node passes the filters, so it waits. The scheduler
      tries again when a node changes.

  - title: Give the pod a node
    view: pods
    say: Labels describe nodes, and a pod's nodeSelector chooses among them.
    task: Get db running. Type :label node worker-3 disk=ssd and press Enter.
    solution:
      - kubectl: label node worker-3 disk=ssd
    run:
      - {check: Pod db is ready, that: {pods: {name: db, ready: 1}}, within: 1m}
      - let: {node: {nodeOf: app=db}}
    explain: >
      The scheduler saw the label and bound db to $(node). That is all it does: the kubelet on
      $(node) saw the binding and started the container.

  - title: The controller manager notices a lost node
    view: nodes
    say: >
      The controller manager runs control loops. Each compares the desired state with the current
      state and acts on the difference. The node lifecycle controller watches heartbeats.
    predict:
      question: worker-2 loses power. When is it marked NotReady?
      options: [At once, In just under a minute, After five minutes]
      answer: b
    run:
      - fail: node/worker-2
      - {until: {node: worker-2, condition: Ready, status: Unknown}, within: 2m}
      - let: {delay: {since: fault}}
      - {check: NotReady follows the grace period, that: {value: delay, atLeast: 35s, atMost: 60s}}
      - wait: 500ms
    explain: >
      It took $(delay). A dead node cannot report that it died, so the controller waits 50
      seconds from the last heartbeat, which came up to 10 seconds before the failure.

  - title: The controller manager keeps the pod count
    view: pods
    setup:
      - let: {ready: {readyPods: app=web}}
    say: We asked for six web pods. With worker-2 down, only $(ready) are ready.
    predict:
      question: When will six be ready again?
      options: [In a few seconds, Only when worker-2 returns, In about five minutes]
      answer: c
    run:
      - {until: {pods: {selector: app=web, ready: 6}}, within: 7m}
      - let: {delay: {since: run}}
      - {check: Replacement follows the toleration, that: {value: delay, atLeast: 290s, atMost: 330s}}
    explain: >
      It took $(delay). Pods tolerate an unreachable node for five minutes and are then evicted.
      The ReplicaSet controller counted too few pods and created new ones.

  - title: The controller manager maintains endpoints
    view: network
    filter: web
    cluster: new
    setup: *web
    say: >
      The cluster is healthy again. A Service gives the six web pods one stable address. Its
      endpoints are the addresses of the pods behind it.
    predict:
      question: We scale web to eight and leave the Service alone. How many pods get traffic?
      options: [Eight, Still six, None]
      answer: a
    run:
      - kubectl: scale deployment web --replicas=8
      - {check: Eight endpoints are ready, that: {endpoints: web, ready: 8}, within: 1m}
      - {check: kube-proxy follows, that: {proxy: worker-1, service: web, endpoints: 8}, within: 5s}
    explain: >
      The EndpointSlice controller lists the pods that match the Service's selector. kube-proxy
      watches that list and updates the routing rules on its node.

  - title: Service accounts and tokens
    view: trace
    say: A pod identifies itself to the API server with the token of a service account.
    predict:
      question: We create a namespace. How many service accounts will it have?
      options: [None, One, One for each node]
      answer: b
    run:
      - kubectl: create namespace shop
      - check: The default service account appears
        that: {object: {kind: serviceaccount, namespace: shop, name: default}}
        within: 5s
      - apply:
          apiVersion: v1
          kind: Secret
          type: kubernetes.io/service-account-token
          metadata:
            name: token
            namespace: shop
            annotations: {kubernetes.io/service-account.name: default}
      - check: The Secret receives a token
        that: {field: {kind: secret, namespace: shop, name: token, path: data.token}}
        within: 5s
    explain: >
      A controller creates the account "default" in every namespace. We also created an empty token
      Secret, and the token controller filled it. Pods need no such Secret: the kubelet requests
      short-lived tokens for them.

  - title: The cloud controller manager
    view: network
    filter: public
    say: >
      The cloud controller manager connects the cluster to a cloud provider. It looks after nodes,
      routes and load balancers. We stop it on every master.
    predict:
      question: We create a Service of type LoadBalancer. Does it get an external address?
      options: ["Yes, from kube-proxy", "Yes, from the API server", Not until we restart it]
      answer: c
    run:
      - fail: process/master-1/cloud-controller-manager
      - fail: process/master-2/cloud-controller-manager
      - fail: process/master-3/cloud-controller-manager
      - kubectl: expose deployment web --name=public --port=80 --type=LoadBalancer
      - wait: 60s
      - check: The address is pending
        that: {field: {kind: service, name: public, path: status.loadBalancer.ingress, exists: false}}
      - heal: process/master-1/cloud-controller-manager
      - check: The address arrives after the restart
        that: {field: {kind: service, name: public, path: status.loadBalancer.ingress}}
        within: 3m
      - {kubectl: get service public, show: true}
    explain: >
      The address stayed pending until we restarted the cloud controller manager. It then asked the
      provider for a load balancer.

  - title: Another master takes over
    view: topology
    cluster: new
    setup:
      - kubectl: create deployment web --image=nginx:1.27 --port=80 --replicas=6
      - kubectl: expose deployment web --port=80
      - until: {endpoints: web, ready: 6}
      - wait: 2s
      - let: {old: {leader: kube-controller-manager}}
    say: >
      All API servers are active at once, but only one scheduler and one controller manager are.
      The active controller manager is on $(old).
    predict:
      question: $(old) loses power. When does another controller manager take over?
      options: [At once, In about 20 seconds, When an operator promotes one]
      answer: b
    run:
      - fail: node/$(old)
      - {until: {leader: kube-controller-manager, isNot: $(old)}, within: 1m}
      - let: {delay: {since: fault}, new: {leader: kube-controller-manager}}
      - {check: A standby waits for the Lease, that: {value: delay, atLeast: 12s, atMost: 30s}}
    explain: >
      $(new) took over after $(delay), once the old leader's 15-second Lease had expired. It had
      nothing to copy from $(old), because all state is in etcd.

  - title: All masters are lost
    view: network
    filter: web
    say: Now the other two masters lose power. No API server, scheduler or controller is left.
    predict:
      question: What happens to requests to the web Service?
      options: [They all succeed, Some fail, They all fail]
      answer: a
    run:
      - track: {worst: {min: {traffic: web}}}
      - fail: node/master-1
      - fail: node/master-2
      - fail: node/master-3
      - wait: 30s
      - {check: No API server is ready, that: {value: {apiServers: ready}, is: 0}}
      - {check: Every request succeeds, that: {value: worst, is: 100}}
    explain: >
      $(worst)% succeeded. Containers and routing rules live on the workers. But until a majority
      of the masters returns, nothing can be deployed, scaled or replaced.

  - title: etcd appends
    view: etcd
    filter: color
    cluster: new
    setup:
      - etcdctl: put /color red
      - let: {red: {etcd: revision}}
    say: etcd is a key-value store. At revision $(red), the key /color has the value red.
    predict:
      question: We set /color to blue. Can we still read red?
      options: ["No, it is overwritten", Only from a backup, "Yes, at its revision"]
      answer: c
    run:
      - etcdctl: put /color blue
      - let: {blue: {etcd: revision}}
      - {etcdctl: get /color --rev=$(red) --print-value-only, output: red, show: true}
      - {check: The write adds a revision, that: {value: blue, above: $(red)}}
    explain: >
      A write adds a revision and keeps the old ones. That is how a watcher that reconnects can
      catch up on what it missed.

  - title: etcd compacts
    filter: color
    say: >
      History cannot grow forever. Compaction discards the values that were replaced before a given
      revision. We compact to revision $(blue), then ask for red again.
    run:
      - etcdctl: compact $(blue)
      - {etcdctl: get /color, output: blue}
      - {etcdctl: get /color --rev=$(red), exitCode: 1, output: compacted, show: true}
    explain: Red is gone and blue remains. The API server compacts etcd every five minutes.

  - title: Leader and followers
    setup:
      - let: {old: {leader: etcd}}
    say: >
      The etcd leader, now on $(old), copies each write to its followers. A write is committed when
      a majority of the members have it on disk.
    predict:
      question: We kill the leader. What happens?
      options: [A follower leads within seconds, Writes stop until it returns, /color is lost]
      answer: a
    run:
      - fail: etcd/$(old)
      - {check: A follower is elected, that: {leader: etcd, isNot: $(old)}, within: 6s}
      - let: {delay: {since: fault}, new: {leader: etcd}}
      - {etcdctl: get /color, output: blue}
    explain: >
      $(new) was elected after $(delay), and /color is still blue. Two of three members are a
      majority, also called a quorum.

  - title: Snapshot and restore
    cluster: new
    setup:
      - kubectl: create namespace old
      - etcdctl: snapshot save backup.db
      - kubectl: create namespace new
      - kubectl: delete namespace old
    say: >
      Replication does not protect you from mistakes, so take snapshots. After our last snapshot,
      we deleted the namespace "old" and created the namespace "new".
    predict:
      question: We restore the snapshot. Which of the two exist?
      options: [Both, Only old, Only new]
      answer: b
    run:
      - etcdutl: snapshot restore backup.db --bump-revision 1000000000 --mark-compacted
      - wait: 20s
      - {check: Namespace old is back, that: {object: {kind: namespace, name: old}}}
      - {check: Namespace new is gone, that: {object: {kind: namespace, name: new, present: false}}}
      - {kubectl: get namespaces old new --ignore-not-found, output: old, show: true}
    explain: A restore replaces all of etcd. Every write since the snapshot is lost.

  - title: Stacked etcd
    view: topology
    cluster: new
    say: So far etcd has been stacked. Each master runs one member, next to its API server.
    predict:
      question: Two of the three masters lose power. Can we still change the cluster?
      options: ["Yes, one master is enough", "No, etcd has no quorum"]
      answer: b
    run:
      - fail: node/master-1
      - fail: node/master-2
      - wait: 30s
      - {check: etcd has no quorum, that: {etcd: {quorum: false}}}
      - {check: No API server is ready, that: {value: {apiServers: ready}, is: 0}}
    explain: Each master took an etcd member with it. One member of three cannot commit a write.

  - title: External etcd
    cluster: {masters: 3, workers: 3, etcd: external}
    say: In this cluster etcd is external. Its three members run on hosts of their own.
    predict:
      question: The same two masters lose power. Can we still change the cluster?
      options: ["Yes, one master is enough", "No, masters need a majority"]
      answer: a
    run:
      - fail: node/master-1
      - fail: node/master-2
      - wait: 30s
      - {check: One API server is ready, that: {value: {apiServers: ready}, is: 1}}
      - {kubectl: create namespace shop, show: true}
    explain: >
      Only etcd needs a majority. External etcd separates the two kinds of failure, at the cost of
      three more hosts.
