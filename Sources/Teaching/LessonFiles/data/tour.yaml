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
    view: topology
    say: >
      Masters run the control plane: the API server, the scheduler, two controller managers and
      etcd. Every node, master or worker, runs a container runtime, a kubelet and kube-proxy.
    predict:
      question: We ask for six web pods. Where will they run?
      options: [One on each node, On the workers only, On the masters only]
      answer: b
      feedback:
        a: The scheduler spreads pods, but only over the nodes that accept them.
        c: The masters decide where pods run. They do not run yours.
    run:
      - kubectl: create deployment web --image=nginx:1.27 --port=80 --replicas=6
      - kubectl: expose deployment web --port=80
      - until: {endpoints: web, ready: 6}
      - wait: 2s
      - {check: No pod runs on master-1, that: {pods: {node: master-1, count: 0}}}
      - {check: No pod runs on master-2, that: {pods: {node: master-2, count: 0}}}
      - {check: No pod runs on master-3, that: {pods: {node: master-3, count: 0}}}
    explain: >
      Masters carry a taint that keeps ordinary pods away, so your applications do not compete with
      the control plane.

  - title: The kubelet
    view: pods
    focus: pod/$(pod)
    say: >
      The kubelet looks after the pods on its node. It tells the container runtime which containers
      to run.
    predict:
      question: A web container crashes. What happens?
      options: [The kubelet restarts it in place, The scheduler moves the pod, It stays down]
      answer: a
      feedback:
        b: A pod never moves. The scheduler places it once.
        c: These pods have the default restart policy, Always.
    run:
      - let: {pod: {podName: app=web}, node: {nodeOf: app=web}}
      - fail: container/default/$(pod)
      - check: The container restarts in the same pod
        that: {value: {restarts: app=web}, is: 1}
        within: 30s
      - until: {pods: {selector: app=web, ready: 6}}
      - let: {delay: {since: fault}}
      - wait: 1s
    explain: >
      The kubelet on $(node) had the runtime start the container again. The same pod was ready after
      $(delay), and RESTARTS went up to 1.

  - title: The API server
    view: request
    keys: v G
    focus: is invalid
    say: >
      Every request goes to an API server, whether it comes from you or from a component. Objects
      are stored in etcd, the cluster's database.
    predict:
      question: We ask for -1 replicas. What happens?
      options: [All pods are deleted, It is stored but ignored, It is rejected]
      answer: c
      feedback:
        a: That takes 0 replicas. -1 is not a valid count.
        b: The API server validates an object before it stores it.
    run:
      - kubectl: patch deployment web -p '{"spec":{"replicas":-1}}'
        exitCode: 1
        output: Invalid value
      - check: The stored Deployment is unchanged
        that: {field: {kind: deployment, name: web, path: spec.replicas, equals: 6}}
    explain: >
      Validation failed, so nothing reached etcd. To follow a write that succeeds, type :scale
      deployment web --replicas=7 and then :request.

  - title: Who writes to etcd?
    view: etcd
    keys: v v
    focus: revision $(revision)
    say: >
      Each write raises etcd's revision. Kubelets, schedulers and controllers all send heartbeats,
      so it rises even in an idle cluster.
    predict:
      question: We stop only the API servers. What happens to the revision?
      options: [It keeps rising, It stops, It returns to zero]
      answer: b
      feedback:
        a: Heartbeats go through an API server too.
        c: etcd keeps its data, and the revision never goes down.
    run:
      - fail: process/master-1/kube-apiserver
      - fail: process/master-2/kube-apiserver
      - fail: process/master-3/kube-apiserver
      - wait: 20s # The API servers' own leases in etcd expire first.
      - let: {revision: {etcd: revision}}
      - wait: 10s
      - {check: Nothing writes to etcd, that: {value: {etcd: revision}, is: $(revision)}}
      - {check: etcd is healthy, that: {etcd: {healthy: 3}}}
    explain: >
      etcd is healthy, but stays at revision $(revision). Its only clients are the API servers, and
      every other component goes through them.

  - title: The scheduler
    view: control
    keys: tab tab z
    focus: [fits no node, lacks disk=ssd]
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
      feedback:
        b: A nodeSelector is a requirement, not a preference.
        c: The API server does not check whether a pod fits anywhere.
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
      The pod is valid, so it is stored. No node passes the filters, so it waits until one changes.

  - title: Give the pod a node
    view: control
    keys: tab tab z
    focus: db on $(node)
    say: Labels describe nodes, and a pod's nodeSelector chooses among them.
    task: Get db running. Type :label node worker-3 disk=ssd and press Enter.
    hints:
      - Pod db needs a worker with the label disk=ssd.
      - The colon opens the command line, which takes kubectl commands.
    solution:
      - kubectl: label node worker-3 disk=ssd
    run:
      - {check: Pod db is ready, that: {pods: {name: db, ready: 1}}, within: 1m}
      - let: {node: {nodeOf: app=db}}
    explain: >
      $(node) now passes the filters, so the scheduler bound db to it. The scheduler only chooses.
      The kubelet on that node started the container.

  - title: A node goes silent
    view: overview
    layout: picture
    focus: [node/worker-2, NotReady]
    say: >
      The controller manager runs loops that compare the desired state with the current state. One
      of them watches the nodes' heartbeats.
    predict:
      question: worker-2 loses power. When is it marked NotReady?
      options: [At once, In just under a minute, After five minutes]
      answer: b
      feedback:
        a: A dead node cannot report that it died.
        c: Five minutes is how long its pods get after that.
    run:
      - fail: node/worker-2
      - {until: {node: worker-2, condition: Ready, status: Unknown}, within: 2m}
      - let: {delay: {since: fault}}
      - {check: NotReady follows the grace period, that: {value: delay, atLeast: 35s, atMost: 60s}}
      - wait: 500ms
    explain: >
      It took $(delay). The controller waits 50 seconds from the last heartbeat, which came up to 10
      seconds before the power failed.

  - title: Desired and current state
    view: overview
    layout: picture
    focus: [want 6, ready 6]
    setup:
      - let: {ready: {readyPods: app=web}}
    say: We asked for six web pods. With worker-2 down, only $(ready) are ready.
    predict:
      question: When will six be ready again?
      options: [In a few seconds, Only when worker-2 returns, In about five minutes]
      answer: c
      feedback:
        a: The node might come back, so its pods are not replaced at once.
        b: Pods are replaced on other nodes, without waiting for this one.
    run:
      - {until: {pods: {selector: app=web, ready: 6}}, within: 7m}
      - let: {delay: {since: run}}
      - {check: Replacement follows the toleration, that: {value: delay, atLeast: 290s, atMost: 330s}}
    explain: >
      It took $(delay). Pods tolerate a silent node for five minutes. Once they were evicted, the
      ReplicaSet controller counted too few and created more.

  - title: Services and endpoints
    view: network
    filter: web
    focus: [service/web, 8 endpoints]
    cluster: new
    setup: *web
    say: >
      In a fresh cluster, a Service gives six web pods one stable address. The pods' own addresses
      are its endpoints, and kube-proxy turns them into routing rules on every node.
    predict:
      question: We scale web to eight pods. How many does the Service send traffic to?
      options: [Eight, Still six, None]
      answer: a
      feedback:
        b: A Service selects pods by label, so it includes new ones.
        c: Scaling does not interrupt a Service.
    run:
      - kubectl: scale deployment web --replicas=8
      - {check: Eight endpoints are ready, that: {endpoints: web, ready: 8}, within: 1m}
      - {check: kube-proxy follows, that: {proxy: worker-1, service: web, endpoints: 8}, within: 5s}
      - {kubectl: get endpointslices -l kubernetes.io/service-name=web --no-headers, show: true}
    explain: The EndpointSlice controller added the new pods, as they match the selector.

  - title: Service accounts and tokens
    view: etcd
    filter: shop
    focus: [serviceaccounts/shop/default, secrets/shop/token]
    say: A pod identifies itself to the API server with the token of a service account.
    predict:
      question: We create a namespace. How many service accounts will it have?
      options: [None, One, One for each node]
      answer: b
      feedback:
        a: Every pod needs an account, so a controller provides one.
        c: Service accounts belong to namespaces, not to nodes.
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
      A controller adds the account "default" to every namespace. We also created an empty token
      Secret, and the token controller filled it. Pods need no such Secret, because the kubelet
      requests short-lived tokens for them.

  - title: The cloud controller manager
    view: topology
    focus: [cloud, 1 LB, <pending>]
    say: >
      The cloud controller manager connects the cluster to a cloud provider. We stop it on every
      master.
    predict:
      question: We create a LoadBalancer Service. Does it get an external address?
      options: ["Yes, from kube-proxy", "Yes, from the API server", Not until we restart it]
      answer: c
      feedback:
        a: kube-proxy only writes routing rules on its own node.
        b: The API server assigns only the internal cluster IP.
    run:
      - fail: process/master-1/cloud-controller-manager
      - fail: process/master-2/cloud-controller-manager
      - fail: process/master-3/cloud-controller-manager
      - kubectl: expose deployment web --name=public --port=80 --type=LoadBalancer
      - wait: 15s
      - check: The address is pending
        that: {field: {kind: service, name: public, path: status.loadBalancer.ingress, exists: false}}
      - {kubectl: get service public --no-headers, output: <pending>, show: true}
      - heal: process/master-1/cloud-controller-manager
      - check: The address arrives after the restart
        that: {field: {kind: service, name: public, path: status.loadBalancer.ingress}}
        within: 3m
    explain: It was pending until we restarted the manager, which created a load balancer.

  - title: A master fails
    view: topology
    focus: [$(new), controller-manager]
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
      feedback:
        a: A standby cannot tell dead from slow, so it waits for the Lease.
        c: The standbys compete for a Lease, without an operator.
    run:
      - fail: node/$(old)
      - {until: {leader: kube-controller-manager, isNot: $(old)}, within: 1m}
      - let: {delay: {since: fault}, new: {leader: kube-controller-manager}}
      - {check: A standby waits for the Lease, that: {value: delay, atLeast: 12s, atMost: 30s}}
      - {until: {leader: kube-scheduler, isNot: $(old)}, within: 1m}
    explain: >
      $(new) took over after $(delay), once the old leader's 15-second Lease had expired. It had
      nothing to copy, because all state is in etcd.

  - title: All masters are lost
    view: overview
    layout: picture
    focus: [requests 100%, web]
    say: Now the other two masters lose power. No API server, scheduler or controller is left.
    predict:
      question: What happens to requests to the web Service?
      options: [They all succeed, Some fail, They all fail]
      answer: a
      feedback:
        b: The pods and the routing rules are all on the workers.
        c: Requests to a Service never pass through a master.
    run:
      - track: {worst: {min: {traffic: web}}}
      - fail: node/master-1
      - fail: node/master-2
      - fail: node/master-3
      - wait: 15s
      - {check: No API server is ready, that: {value: {apiServers: ready}, is: 0}}
      - {check: Every request succeeds, that: {value: worst, is: 100}}
      - {kubectl: get pods, exitCode: 1, show: true}
    explain: The workers keep serving, but nothing can be deployed, scaled or replaced.

  - title: A key changes
    view: etcd
    filter: color
    focus: [red, blue]
    cluster: new
    setup:
      - etcdctl: put /color red
      - let: {red: {etcd: revision}}
    say: etcd is a key-value store. At revision $(red), the key /color has the value red.
    predict:
      question: We set /color to blue. Can we still read red?
      options: ["No, it is overwritten", Only from a backup, "Yes, at its revision"]
      answer: c
      feedback:
        a: A write adds a revision. It does not replace the old one.
        b: etcd itself keeps recent history.
    run:
      - etcdctl: put /color blue
      - let: {blue: {etcd: revision}}
      - {etcdctl: get /color --rev=$(red) --print-value-only, output: red}
      - {check: The write adds a revision, that: {value: blue, above: $(red)}}
    explain: >
      A write adds a revision and keeps the old ones. That is how a watcher that reconnects catches
      up on what it missed.

  - title: etcd compacts
    filter: color
    focus: [compacted up to $(blue), blue]
    say: >
      History cannot grow forever. Compaction discards the values that were replaced before a given
      revision. We compact to revision $(blue), then ask for red again.
    run:
      - etcdctl: compact $(blue)
      - {etcdctl: get /color, output: blue}
      - {etcdctl: get /color --rev=$(red), exitCode: 1, output: compacted, show: true}
    explain: Red is gone and blue remains. The API server compacts etcd every five minutes.

  - title: Leader and followers
    focus: etcd/$(new)
    setup:
      - let: {old: {leader: etcd}}
    say: >
      The etcd leader, now on $(old), copies each write to its followers. A write is committed once
      a majority of the members have it.
    predict:
      question: We kill the leader. What happens?
      options: [A follower leads within seconds, Writes stop until it returns, /color is lost]
      answer: a
      feedback:
        b: Writes pause only until the other two elect a leader.
        c: It was committed, so a majority of the members have it.
    run:
      - fail: etcd/$(old)
      - {check: A follower is elected, that: {leader: etcd, isNot: $(old)}, within: 6s}
      - let: {delay: {since: fault}, new: {leader: etcd}}
      - {etcdctl: get /color, output: blue}
    explain: >
      $(new) was elected after $(delay), and no data was lost. Two of three members are a majority,
      also called a quorum.

  - title: Snapshot and restore
    filter: "namespaces/ !kube !default"
    focus: /registry/namespaces/old
    cluster: new
    setup:
      - kubectl: create namespace old
      - etcdctl: snapshot save backup.db
      - kubectl: create namespace new
      - kubectl: delete namespace old
    say: >
      Replication does not undo mistakes, so take snapshots. Since our last one, we have deleted the
      namespace "old" and created the namespace "new".
    predict:
      question: We restore the snapshot. Which of the two exist?
      options: [Both, Only old, Only new]
      answer: b
      feedback:
        a: A restore does not merge. "new" is not in the snapshot.
        c: The snapshot was taken before "old" was deleted.
    run:
      - etcdutl: snapshot restore backup.db --bump-revision 1000000000 --mark-compacted
      - wait: 10s
      - {check: Namespace old is back, that: {object: {kind: namespace, name: old}}}
      - {check: Namespace new is gone, that: {object: {kind: namespace, name: new, present: false}}}
      - {kubectl: get namespaces old new --ignore-not-found, output: old}
    explain: >
      A restore replaces all of etcd, so every write since the snapshot is lost. That includes the
      deletion of "old".

  - title: Stacked etcd
    view: topology
    focus: no quorum
    cluster: new
    say: So far etcd has been stacked. Each master runs one member, next to its API server.
    predict:
      question: Two of the three masters lose power. Can we still change the cluster?
      options: ["Yes, one master is enough", "No, etcd has no quorum"]
      answer: b
      feedback:
        a: One API server would do, but it cannot write without etcd.
    run:
      - fail: node/master-1
      - fail: node/master-2
      - wait: 20s
      - {check: etcd has no quorum, that: {etcd: {quorum: false}}}
      - {check: No API server is ready, that: {value: {apiServers: ready}, is: 0}}
    explain: Each master took an etcd member with it. One member of three cannot commit a write.

  - title: External etcd
    focus: [etcd-1, etcd-2, etcd-3, 1 of 3 API servers ready]
    cluster: {masters: 3, workers: 3, etcd: external}
    say: In this cluster etcd is external. Its three members run on hosts of their own.
    predict:
      question: The same two masters lose power. Can we still change the cluster?
      options: ["Yes, one master is enough", "No, masters need a majority"]
      answer: a
      feedback:
        b: API servers do not vote. Only etcd members do.
    run:
      - fail: node/master-1
      - fail: node/master-2
      - wait: 20s
      - {check: One API server is ready, that: {value: {apiServers: ready}, is: 1}}
      - {kubectl: create namespace shop, show: true}
    explain: Only etcd needs a majority, and it is intact. The cost is three more hosts.
