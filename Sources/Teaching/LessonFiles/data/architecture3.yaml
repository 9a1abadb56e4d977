apiVersion: orrery/v1
kind: Lesson
metadata:
  name: architecture3
  title: How Kubernetes is built
  description: Say what each component does, and what stops without it.
  minutes: 45
  handout: pictures
  beats: true
cluster:
  turns: true
  machines:
    - {name: master-1, role: master}
    - {name: worker-1, labels: {disk: hdd}}
    - {name: worker-2, labels: {disk: ssd}}
    - {name: worker-3, labels: {disk: ssd}}
scenes:
  - title: Masters and workers
    cluster: {masters: 1, workers: 1}
    earlierDigests: "b905ba6e193704fa"
    stage: [masters, workers]
    cards:
      - kind: deployment
        name: web
        fields: {spec.replicas: spec.replicas, status.readyReplicas: status.readyReplicas}
    setup:
      - ssh: workstation
        run: |
          cat > web.yaml <<END
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: web
          spec:
            replicas: 2
            selector:
              matchLabels: {app: web}
            template:
              metadata:
                labels: {app: web}
              spec:
                containers:
                  - {name: nginx, image: nginx:1.27}
          END
          sed 's/replicas: 2/replicas: 1/' web.yaml | kubectl apply -f -
      - {until: {pods: {selector: app=web, ready: 1}}, within: 1m}
      - wait: 5s
    say: >
      Kubernetes runs containers on a cluster of machines, called nodes. Here are two: a master on top,
      and a worker below. The worker runs one copy of our application, web.
    predict:
      question: We ask for a second copy. Who starts it?
      options: ["Our own laptop, from outside the two machines", The master, "The worker's agent, its kubelet"]
      answer: c
      feedback:
        a: We only say what we want.
        b: A master only records what should run, and where.
    run:
      - {ssh: workstation, run: cat web.yaml}
      - {ssh: workstation, run: kubectl apply -f web.yaml}
      - {check: Two pods are ready, that: {pods: {selector: app=web, ready: 2}}, within: 1m}
      - wait: 2s
    beats:
      - command: cat web.yaml
        slide: true
        say: >
          We describe what we want, the desired state, in a file called a manifest. This one's spec asks for
          a second copy.
      - command: apply
        hop: client
        add: [kubectl, api-server]
        say: The tool kubectl sends the manifest to the master's API server, kube-apiserver.
      - step: you
        add: [etcd]
        say: That stores it in the database etcd. Beside our spec is the status, which tells the current state.
        that: {field: {kind: deployment, name: web, path: spec.replicas, equals: 2}}
      - step: replicaset
        add: [controller-manager]
        say: kube-controller-manager sees the gap. It creates a second pod, which is one copy.
        that: {pods: {selector: app=web, count: 2, ready: 1}}
      - step: scheduler
        add: [scheduler]
        say: kube-scheduler chooses a node for the new pod, and has that stored too.
        that: {pods: {node: worker-1, count: 2, ready: 1}}
      - {step: kubelet, add: [kubelet], print: true, say: "The worker's agent, its kubelet, sees the pod and starts it."}
    explain: >
      The current state now matches the desired state. The master's four components are the control plane, so
      the documentation says "control plane node". They decide and record, and only a kubelet starts anything.
    notes: Each box gets a scene of its own. Nothing in the manifest says how or where to start a pod.
    whatIf:
      - The worker dies? Type :fail node/worker-1, and press Space.
      - We want five? Type :scale deployment web --replicas=5, and press Space.

  - title: The API server
    cluster: new
    earlierDigests: "b2075ebf8f543448"
    stage: [kubectl, api-server, etcd, checks]
    cards: [{kind: pod}]
    setup: &web
      - &deploy {kubectl: create deployment web --image=nginx:1.27 --replicas=3}
      - &expose {kubectl: expose deployment web --port=80}
      # The cluster's DNS moves to the workers, so that a lost master does not take it along.
      - &dns
        kubectl: >-
          patch deployment coredns -n kube-system -p '{"spec":{"template":{"spec":{"tolerations":null}}}}'
      - &ready {until: {endpoints: web, ready: 3}, within: 1m}
      - wait: 30s
    say: >
      kube-apiserver is the cluster's one door. Everybody sends it REST calls, which are web requests, and only
      it talks to etcd. We try a pod named hello, and then one named My_Pod, which is not a valid name.
    predict:
      question: We ask for a pod with an invalid name. What does etcd hold afterwards?
      options: [A failed pod, Nothing new at all, A renamed pod]
      answer: b
      feedback:
        a: Only a pod that has been accepted can fail.
        c: The API server guesses no name.
    run:
      - kubectl: run hello --image=nginx:1.27
      - {until: {pods: {name: hello, ready: 1}}, within: 1m}
      - kubectl: get pod hello
      - kubectl: delete pod hello
      - wait: 1s
      - {kubectl: run My_Pod --image=nginx:1.27, exitCode: 1, output: is invalid}
      - {check: Nothing is stored, that: {pods: {count: 3, ready: 3}}}
    beats:
      - {command: run hello, hop: client}
      - command: run hello
        hop: authorization
        say: Authentication finds out who asks. Authorization decides whether they may do this.
      - command: run hello
        hop: checks
        say: Admission may add defaults to the object, or refuse it. Validation checks its fields.
      - command: run hello
        hop: response
        say: The API server has written the pod to etcd, and says so.
        that: {object: {kind: pod, name: hello}}
      - command: get pod hello
        hop: read
        say: To answer a question about the pod, the API server reads it back from etcd.
      - command: run My_Pod
        hop: checks
        say: We have deleted hello, and ask for My_Pod. It fails validation.
      - command: run My_Pod
        hop: response
        print: true
        say: The refusal goes back to kubectl, and etcd never hears of it.
        that: {pods: {count: 3}}
    explain: >
      A write must pass authentication, authorization, admission and validation before it reaches etcd, which
      holds the cluster's whole state. All other components use the same door.
    notes: etcd would store anything. That is why the checks come first.
    whatIf:
      - Somebody without rights asks? Type :get pods --as=guest.
      - etcd is down? Type :fail process/master-1/etcd, and then :get pods.

  - title: One master
    cluster: new
    stage: [masters, workers, kubectl, etcd, api-server, scheduler, controller-manager, kubelet, node-readiness,
      requests, users, ending]
    setup: *web
    say: >
      This cluster has only one master, and it is about to lose power. Users keep sending requests to web.
      Cluster DNS, the addon that gives Services their names, runs on the workers here.
    predict:
      question: The only master is lost. How many of the users' requests fail?
      options: [None of them, About one in three, All of them]
      answer: a
      feedback:
        b: The pods, and the way to them, are all on the workers.
        c: A user's request never passes through a master.
      shownFeedback:
        c: These users come in through the workers, and need no master.
    run:
      - track: {worst: {min: {traffic: web}}}
      - fail: node/master-1
      - wait: 20s
      - {check: Every request succeeds, that: {value: worst, is: 100}}
      - {kubectl: get pods, exitCode: 1}
    beats:
      - {step: you, say: "The master loses power, and the whole control plane with it.", that: &noAPI {value: {apiServers: ready}, is: 0}}
      - {check: Every request succeeds, print: true, say: "The pods still run, and users still reach them."}
      - {command: get pods, say: But we cannot even ask what runs., that: *noAPI}
    explain: >
      Without the control plane, what runs keeps running, and kubelets still restart containers. But nobody
      can change anything, or replace a lost pod, which the screen calls self-repair.
    notes: >
      With --masters 1, kubeadm's DNS pods start on the master, so a student who repeats this sees lookups fail.
      So would a request to a node port at the master's own address.
    whatIf:
      - A worker dies too? Type :fail node/worker-2, and press Space.
      - The master returns? Type :heal all, and press Space.

  - title: Three masters
    cluster: {masters: 3, workers: 3}
    stage: [masters, kubectl, load-balancer, etcd, api-server, scheduler, controller-manager, leaders, raft]
    cards: [{kind: lease, name: kube-controller-manager, namespace: kube-system, fields: {holder: spec.holderIdentity}}]
    setup: *web
    say: >
      So we run three masters. Their API servers all work at once, behind a load balancer. But two sets of
      controllers would clash, so the active one holds a Lease: a lock in etcd that it must keep renewing.
    predict:
      question: The master with the active controllers is lost. When does another take over?
      options: [Within a second, After 15 to 20 seconds, When an administrator says so]
      answer: b
      shown: [a, {b: After about 20 seconds}, c]
      feedback:
        a: Nobody can tell a dead master from a slow one, so the others wait.
        c: A standby takes over by itself.
    run:
      - kubectl: create configmap note
      - wait: 1s
      - let: {old: {leader: kube-controller-manager}}
      - fail: node/$(old)
      - wait: 10s
      - {check: The others still wait, that: {value: {since: fault}, atMost: 11s}}
      - {check: Another takes over, that: {leader: kube-controller-manager, isNot: $(old)}, within: 12s}
      - {check: It has waited, that: {value: {since: fault}, atLeast: 13s}}
      - wait: 8s
    beats:
      - {step: you, say: "We store a note, as a ConfigMap. It travels along the top wire, so each master's etcd has a copy."}
      - step: you
        with: $(old)
        say: $(old) loses power, and with it the holder of the Lease.
        that: &unled {leader: kube-controller-manager, exists: false}
      - {check: The others still wait, print: true, say: "Nobody renews the Lease, and its time is running out.", that: *unled}
      - step: controller manager
        say: A standby takes the expired Lease, and its controllers go to work.
        that: {leader: kube-controller-manager, isNot: $(old)}
    explain: >
      This is leader election: one copy is active, and the others wait for its Lease. While most etcds
      live, an outage lasts seconds and ends by itself. That is high availability.
    notes: A takeover comes after 13 to 24 seconds. The schedulers have a Lease of their own. Two active copies would both replace one lost pod.
    whatIf:
      - Two masters die? Type :fail node/master-1 and :fail node/master-2.
      - The load balancer dies? Type :fail node/lb-1, and press Space.

  - title: The scheduler
    cluster: new
    earlierDigests: "5a9d83d1e973f2eb"
    stage: [workers, kubectl, etcd, api-server, scheduler, kubelet, labels]
    cards: [{kind: pod, name: db, fields: [spec.nodeSelector, spec.nodeName]}]
    setup:
      - kubectl: >-
          run cache --image=nginx:1.27 --overrides='{"spec":{"nodeName":"worker-2","containers":[{"name":"cache",
          "image":"nginx:1.27","resources":{"requests":{"cpu":"1"}}}]}}'
      - {until: {pods: {name: cache, ready: 1}}, within: 1m}
      - wait: 5s
    say: >
      A new pod has no node, and kube-scheduler finds it one. Users can set constraints: our new pod, db,
      asks for a node with the label disk=ssd.
    predict:
      question: The scheduler has picked a node. What does it do next?
      options: [It tells the API server, It calls that node's kubelet, It starts the pod]
      answer: a
      feedback:
        b: It talks only to the API server.
        c: Only a kubelet starts a pod.
    run:
      - kubectl: run db --image=redis --overrides='{"spec":{"nodeSelector":{"disk":"ssd"}}}'
      - {check: db runs on the idle SSD, that: {pods: {name: db, node: worker-3, ready: 1}}, within: 1m}
    beats:
      - step: you
        say: We create db. It waits, because it has no node yet.
        that: {field: {kind: pod, name: db, path: spec.nodeName, exists: false}}
      - add: [filter]
        say: First the scheduler filters. It rules out each node on which the pod cannot run.
      - add: [scores]
        print: true
        say: Then it scores the nodes that fit. Free CPU counts, and cache has asked for some of worker-2's.
      - step: scheduler
        say: Last it binds the pod to the best node, which sets the pod's nodeName.
        that: {pods: {name: db, node: worker-3, count: 1}}
      - step: kubelet
        say: Each kubelet watches the API server for pods with its node's name. This one starts db.
    explain: >
      The scheduler filters, scores and binds. It never talks to a worker. If no node fitted, the pod would
      wait as Pending.
    notes: >
      The filter also compares the CPU and memory that pods have requested with what a node has. It ignores
      what they really use. The scheduler never moves a pod that runs.
    whatIf:
      - No node fits? Type :taint nodes --all full=yes:NoSchedule, and then :run extra --image=nginx.
      - There is no scheduler? Type :fail process/master-1/kube-scheduler, and then :run extra --image=nginx.

  - title: "Controllers: nodes and pods"
    cluster: new
    earlierDigests: "a9e9b7acefa115fa"
    stage: [workers, api-server, scheduler, controller-manager, heartbeats, requests, control-loops]
    cards:
      - kind: deployment
        name: web
        fields: {spec.replicas: spec.replicas, status.readyReplicas: status.readyReplicas}
    setup: *web
    say: >
      kube-controller-manager runs many control loops. Each watches some objects, compares the desired state
      with the current state, and acts to reconcile the two. Here are three such loops.
    predict:
      question: worker-2 loses power. When does web have three ready pods again?
      options: [In seconds, In about a minute, In about six minutes]
      answer: c
      feedback:
        a: Nobody knows yet that the node is dead.
        b: By then the node is only marked NotReady.
    run:
      - fail: node/worker-2
      - {until: {field: {kind: deployment, name: web, path: status.readyReplicas, equals: 2}}, within: 90s}
      - wait: 8s
      - {check: Requests succeed again, that: {traffic: web, atLeast: 100}, within: 10s}
      - {check: The node is tainted, that: {node: worker-2, taint: node.kubernetes.io/unreachable, effect: NoExecute}}
      - {check: Three are ready again, that: {field: {kind: deployment, name: web, path: status.readyReplicas,
        equals: 3}}, within: 6m}
      - {check: That takes six minutes, that: {value: {since: fault}, atLeast: 330s}}
      - wait: 2s
    beats:
      - step: you
        say: "worker-2 loses power, and a third of the requests fail. Nobody is told: its heartbeats just stop."
        that: {node: worker-2, condition: Ready, status: "True"}
      - step: node controller
        say: The node controller gives up waiting for a heartbeat, and marks the node NotReady.
        that: {field: {kind: deployment, name: web, path: status.readyReplicas, equals: 2}}
      - check: Requests succeed again
        say: Requests now avoid the dead pod, so users are served again. The pod is not replaced yet.
      - check: The node is tainted
        add: [taints]
        print: true
        say: The node has a taint, a mark that drives pods away. Each pod has a toleration, which lasts five minutes.
      - step: taint-eviction
        with: evicts
        say: The toleration has run out, so the second loop deletes the pod. That is an eviction.
        that: {pods: {selector: app=web, count: 2, terminating: 1}}
      - step: replicaset
        say: The third loop counts web's pods, and finds one too few. It creates another.
        that: {pods: {selector: app=web, count: 3, ready: 2}}
      - {check: Three are ready again, say: "A living worker has started it, so the status matches the spec."}
    explain: >
      Three control loops each closed one gap, and none gave another an order. Users suffered for under a
      minute, although the repair took six.
    notes: >
      The five minutes spare the pods of a node that only restarts. Ask how requests came to avoid the dead
      pod. The next scene answers that.
    whatIf:
      - The worker returns? Type :heal all, and press Space. Pods never move back.
      - >-
        Why five minutes, and can it be 30 seconds? Admission gives each pod that toleration, unless it has its own. Type
        :patch deploy web -p '{"spec":{"template":{"spec":{"tolerations":[{"operator":"Exists","key":"node.kubernetes.io/unreachable","effect":"NoExecute","tolerationSeconds":30}]}}}}',
        press Space until the new pods run, and type :fail node/worker-1.

  - title: "Controllers: endpoints"
    cluster: new
    stage: [workers, etcd, api-server, controller-manager, kube-proxy, addresses, rules, requests]
    cards:
      - kind: endpointslice
        selector: kubernetes.io/service-name=web
        each: endpoints
        fields: {address: addresses, ready: conditions.ready}
    setup: *web
    say: >
      Pods come and go, so clients call a Service: one lasting address. Its endpoints are the list of its
      pods. On each node, a proxy named kube-proxy turns that list into rules that lead to them.
    predict:
      question: We remove one of web's pods. How do the proxies find out?
      options: [The pod says goodbye to each, They see a change in the list, The scheduler sends a message]
      answer: b
      feedback:
        a: A pod knows nothing of its Service.
        c: The scheduler only places new pods.
    run:
      - kubectl: scale deployment web --replicas=2
      - {check: Two endpoints are left, that: {endpoints: web, ready: 2}, within: 30s}
      - wait: 5s
      - {check: Every request succeeds, that: {traffic: web, atLeast: 100}}
    beats:
      - step: replicaset
        say: We want only two pods now, so a controller deletes one.
        that: {pods: {selector: app=web, count: 2, terminating: 1}}
      - step: endpointslice
        print: true
        say: Another controller keeps the list, an EndpointSlice. It writes down that this pod is no longer ready.
        that: {endpoints: web, ready: 2}
      - step: kube-proxy
        say: Each kube-proxy has a watch on the list, so it hears at once. Its rules now lead to two pods.
        that: {proxy: worker-1, service: web, endpoints: 2}
      - {check: Every request succeeds, say: "The pod is gone, and so is its address.", that: {pods: {count: 2, terminating: 0}}}
      - {check: Every request succeeds, hop: kube-proxy, say: A user's request follows a node's rules to a pod.}
    explain: >
      The proxies follow the list. In the last scene, the dead node's pod stayed in its EndpointSlice, marked
      not ready, so they skipped it. That is why requests recovered minutes before the pod was replaced.
    notes: No component gives orders. Each one watches the API server, and writes to it.
    whatIf:
      - The Service selects nothing? Type :set selector service web app=wbe, and press Space.
      - No pod is left? Type :scale deployment web --replicas=0, and press Space.

  - title: "Controllers: accounts"
    optional: true
    cluster: new
    earlierDigests: "6ab6bea2acdfe1c9"
    stage: [kubectl, etcd, api-server, controller-manager, workers, token]
    cards:
      - {kind: serviceaccount, name: default, namespace: shop}
      - {kind: pod, name: app, namespace: shop, fields: {account: spec.serviceAccountName,
        gets the file: spec.volumes.projected.sources.serviceAccountToken.path}}
    say: >
      Programs in pods call the API server too, and it asks who they are. A service account is the name
      that a pod goes by. We make a namespace, which is a folder for objects, and run a pod in it.
    predict:
      question: We create no account. Whose name is on the pod's calls?
      options: [Our own, "None, as they are anonymous", A ready-made account's]
      answer: c
      feedback:
        a: Our credentials stay on our own machine.
        b: Every pod has an account.
    run:
      - kubectl: create namespace shop
      - {check: shop has an account, that: {object: {kind: serviceaccount, namespace: shop, name: default}}, within: 5s}
      - wait: 1s
      - kubectl: run app -n shop --image=bitnami/kubectl --command -- sleep infinity
      - {until: {pods: {name: app, namespace: shop, ready: 1}}, within: 1m}
      - kubectl: exec app -n shop -- cat /var/run/secrets/kubernetes.io/serviceaccount/token
      - kubectl: exec app -n shop -- kubectl create configmap note
        exitCode: 1
        output: "system:serviceaccount:shop:default"
    beats:
      - write: serviceaccount/default
        hop: response
        say: A controller sees that the new namespace, shop, has no account. It creates one named default.
        that: {object: {kind: serviceaccount, namespace: shop, name: default}}
      - command: run app
        hop: response
        say: Our pod names no account, so admission fills in that one.
        that: {field: {kind: pod, namespace: shop, name: app, path: spec.serviceAccountName, equals: default}}
      - command: cat /var/run
        output: false
        print: true
        say: The pod finds a file with a token, which is a signed note that gives its account.
      - {command: create configmap, hop: client, say: "The pod calls the API server, and sends the token along."}
      - {command: create configmap, say: "So the API server knows its name. It has no rights yet, and is refused."}
    explain: >
      A controller makes an account in each namespace. The API server signs its tokens, and the kubelet
      hands one to each pod.
    notes: >
      Older books have the token controller store a token for each account. Since 1.24 it does so only
      on request. What an account may do is lesson L21.
    whatIf:
      - May the account read pods? Type :auth can-i list pods --as=system:serviceaccount:shop:default.
      - Somebody deletes the account? Type :delete serviceaccount default -n shop, and press Space.

  - title: The cloud controller manager
    optional: true
    cluster: new
    stage: [kubectl, etcd, api-server, cloud-controller-manager, cloud-provider]
    cards: [{kind: service, name: public, fields: {type: spec.type, address: status.loadBalancer.ingress.ip}}]
    setup: *web
    say: >
      These machines are rented from a cloud provider. The controllers that call its API run apart, in
      cloud-controller-manager. We ask for a Service that users can reach from the internet.
    run:
      - kubectl: expose deployment web --name=public --port=80 --type=LoadBalancer
      - check: The Service has an address outside
        that: {field: {kind: service, name: public, path: status.loadBalancer.ingress}}
        within: 3m
      - wait: 2s
    beats:
      - command: expose
        hop: response
        say: The Service is stored at once, but it has no address yet.
        that: {field: {kind: service, name: public, path: status.loadBalancer.ingress, exists: false}}
      - step: cloud controller
        say: The cloud controller sees the Service, and orders a load balancer from the provider.
      - step: cloud controller
        print: true
        say: The provider has built it, and the controller writes down its address.
        that: {field: {kind: service, name: public, path: status.loadBalancer.ingress}}
    explain: >
      The cloud controllers call the provider for load balancers and routes, and remove a node whose
      machine was deleted. So the rest of Kubernetes needs no provider's code.
    notes: A cluster on your own machines has none, and such a Service gets no address there.
    whatIf:
      - The Service is deleted? Type :delete service public, and press Space.
      - A machine is shut down? Type :fail node/worker-2 shutdown, and press Space.

  - title: A master is a node too
    cluster: new
    earlierDigests: "3f62878d518e6dee"
    stage: [masters, etcd, api-server, scheduler, controller-manager, master-agents, kubelet, runtime, kube-proxy]
    setup: *web
    say: >
      Like every node, a master has a kubelet, kube-proxy and a container runtime, which runs containers for the
      kubelet. The control plane's components are static pods: the kubelet reads them from files.
    predict:
      question: A master's scheduler crashes. Who starts it again?
      options: [The controller manager, That master's kubelet, Another master]
      answer: b
      feedback:
        a: Controllers only write to the API server.
        c: A master starts nothing on another machine.
    run:
      - kill: process/master-1/kube-scheduler
      - {check: It leads again, that: {leader: kube-scheduler, is: master-1}, within: 1m}
      - wait: 20s
      - fail: process/master-1/kubelet
      - kill: process/master-1/kube-scheduler
      - kubectl: run late --image=nginx:1.27
      - wait: 20s
      - check: It stays down without a kubelet
        that: &unplaced {field: {kind: pod, name: late, path: spec.nodeName, exists: false}}
      - fail: process/master-1/containerd
      - heal: process/master-1/kubelet
      - wait: 20s
      - {check: It stays down without a runtime, that: *unplaced}
      - heal: process/master-1/containerd
      - {check: It runs again, that: {value: {running: kube-scheduler, node: master-1}, is: 1}, within: 2m}
    beats:
      - {step: you, say: The scheduler crashes., that: {leader: kube-scheduler, exists: false}}
      - {step: kubelet, say: "The kubelet notices, and has the runtime start it again."}
      - check: It stays down without a kubelet
        print: true
        say: This time we have stopped the kubelet first. The crashed scheduler stays down.
      - check: It stays down without a runtime
        say: The kubelet is back, but we have stopped the runtime. The scheduler still stays down.
      - {check: It runs again, say: "The runtime is back too, and the kubelet has it start the scheduler."}
    explain: >
      The kubelet decides what must run on its node, and the container runtime runs it. A restart needs both.
      Containers that already run go on without either.
    notes: The files are in /etc/kubernetes/manifests. Ask who else could start the first API server.
    whatIf:
      - The API server crashes? Type :kill process/master-1/kube-apiserver, and press Space.
      - Where are the files? Type :ssh master-1 ls /etc/kubernetes/manifests.

  - title: A master's proxy
    optional: true
    cluster: {masters: 1, workers: 2}
    stage: [routes, kube-proxy, requests, users]
    setup: *web
    say: >
      Here every node has a kube-proxy, the master too. Its rules serve the calls that start on its node, and those
      that arrive there from outside. Our users come in through the workers.
    predict:
      question: The master's proxy stops, and one of three pods goes. What do users notice?
      options: [Every request fails, A third of the requests fail, No request fails]
      answer: c
      feedback:
        a: Each node has rules of its own.
        b: That is true only of calls from master-1 itself.
      shownFeedback:
        b: That is true only of calls that start on master-1, or arrive there.
    run:
      - fail: process/master-1/kube-proxy
      - wait: 2s
      - kubectl: scale deployment web --replicas=2
      - wait: 10s
      - {check: Requests through the workers succeed, that: {traffic: web, atLeast: 100}}
    beats:
      - step: you
        say: The proxy on master-1 stops. Its rules stay, so nothing fails yet.
        that: &oldRules {proxy: master-1, service: web, endpoints: 3}
      - check: Requests through the workers succeed
        print: true
        say: A pod has gone, and the workers' proxies have dropped it. The master's rules still lead to it.
        that: [*oldRules, {proxy: worker-1, service: web, endpoints: 2}]
    explain: >
      Without its proxy, a node keeps its old rules. A third of the calls to web that pass the master now go
      to a pod that is gone. Users come in through the workers, and notice nothing.
    notes: The proxy carries no packet. The kernel does, by the rules that the proxy has written.
    whatIf:
      - A worker's proxy stops? Type :fail process/worker-1/kube-proxy, and then :delete pods -l app=web.
      - The proxy returns? Type :heal all, and press Space.

  - title: etcd's history
    optional: true
    cluster: new
    stage: [etcd, etcdctl, /color, revisions]
    setup:
      - etcdctl: put /color red
      - let: {red: {etcd: revision}}
      - etcdctl: put /color blue
      - wait: 2s
    say: >
      etcd stores keys and values. With its own tool, etcdctl, we have set the key /color to red, and then
      to blue. Each write, to any key, gets a higher number: its revision.
    predict:
      question: We make /color green. For how long can we still read red?
      options: [Not at all, For some minutes, Forever]
      answer: b
      feedback:
        a: A new value does not overwrite the old one.
        c: That would fill the disk.
    run:
      - etcdctl: put /color green
      - wait: 2s
      - {etcdctl: get /color --rev=$(red), output: red}
      - {check: The history is compacted, that: {value: {etcd: compacted}, atLeast: $(red)}, within: 11m}
      - wait: 1s
      - {etcdctl: get /color --rev=$(red), exitCode: 1, output: compacted}
      - {etcdctl: get /color, output: green}
    beats:
      - {command: put /color, print: true, say: "We write green, and etcd overwrites nothing. The numbers between went to the cluster's own writes.", that: &green {value: {key: /color}, is: green}}
      - {command: --rev, say: "So we can ask for the old revision, and get red."}
      - command: --rev
        say: The old revisions have been discarded. That is called compaction.
        that: {value: {etcd: compacted}, atLeast: $(red)}
      - {command: get /color, say: The newest value always stays., that: *green}
    explain: >
      etcd appends, so a watcher can ask for all that it has missed. But that would fill the disk, so every
      five minutes the API server has etcd compact its history.
    notes: Only an administrator's etcdctl goes past the API server. Lesson L18 fills the disk.
    whatIf:
      - What else is in there? Type :etcdctl get /registry/namespaces --prefix --keys-only.
      - The key is deleted? Type :etcdctl del /color.

  - title: A backup
    cluster: new
    stage: [workers, etcdctl, etcd, api-server, kubelet, requests, snapshot, deployment/web, deployment/blog]
    cards: [{kind: deployment, fields: {spec.replicas: spec.replicas}}]
    setup: *web
    say: >
      More copies of etcd do not help against a mistake, because they all copy it. So we save a snapshot:
      a file with all that etcd holds.
    predict:
      question: We save, delete web, create blog, and restore the file. What runs?
      options: [Only web, Only blog, Both of them]
      answer: a
      feedback:
        b: The snapshot is older than the mistake.
        c: A restore does not merge.
    run:
      - etcdctl: snapshot save backup.db --endpoints=127.0.0.1:2379
      - kubectl: delete deployment web
      - kubectl: create deployment blog --image=nginx:1.27
      - wait: 30s
      - {check: Only blog runs, that: {pods: {count: 1, ready: 1}}}
      - fail: process/master-1/kube-controller-manager
      - fail: process/master-1/kube-scheduler
      - fail: process/master-1/kube-apiserver
      - wait: 20s
      - {check: The API server is stopped, that: {value: {apiServers: ready}, is: 0}}
      - etcdutl: snapshot restore backup.db --bump-revision 1000000000 --mark-compacted
      - {check: blog is gone, that: {object: {kind: deployment, name: blog, present: false}}, within: 10s}
      - wait: 3s
      - {check: etcd works, that: {etcd: {quorum: true}}, within: 10s}
      - heal: all
      - {until: {phantoms: 0}, within: 3m}
      - {check: web serves again, that: {traffic: web, atLeast: 100}, within: 2m}
      - wait: 30s
      - {check: Only web runs, that: {pods: {selector: app=web, ready: 3}}}
    beats:
      - {command: snapshot save, output: false, say: etcdctl saves the snapshot.}
      - {check: Only blog runs, say: "We have deleted web by mistake, and created blog."}
      - {check: The API server is stopped, say: "Before a restore, we stop the rest of the control plane."}
      - command: snapshot restore
        print: true
        say: The tool etcdutl restores the file. etcd has web again, and has never heard of blog, which still runs.
        output: false
        that: [{object: {kind: deployment, name: web}}, {value: {copies: blog}, is: 1}]
      - check: Only web runs
        say: The control plane is back. The kubelets have stopped blog, and started web.
    explain: >
      A restore replaces all of etcd, and the cluster then follows what it says. It undoes the mistake, and
      every other write since the snapshot. So save often.
    notes: The restore is done by etcdutl, etcd's tool for files. A snapshot has no volume's data. See lesson L07.
    whatIf:
      - The disk is lost, and there is no snapshot? Type :fail disk/master-1 lost.
      - We delete web again? Type :delete deployment web, and press Space.

  - title: Raft
    cluster: {masters: 3, workers: 1}
    view: etcd
    stage: [members, entries, etcd, raft, /note]
    setup:
      - wait: 5s
      - let: {follower: {follower: 1}}
    say: >
      The three copies of etcd are called members. They agree by a method named Raft: one member leads, and
      the others follow. We write a note, and then the leader loses power.
    predict:
      question: etcd's leader is lost. Who chooses the next one?
      options: [The API servers, The other members, An administrator]
      answer: b
      feedback:
        a: They are only etcd's clients.
        c: That would take far longer than a second or two.
    run:
      - etcdctl: put /note hello --endpoints=https://$(follower):2379
      - wait: 1s
      - let: {old: {leader: etcd}}
      - fail: node/$(old)
      - {check: A follower is elected, that: {leader: etcd, isNot: $(old)}, within: 10s}
      - wait: 2s
    beats:
      - {command: put /note, hop: etcd follower, say: "Our write reaches a follower, which passes it to the leader."}
      - {command: put /note, hop: etcd leader, say: "The leader adds it to its log, a numbered list of writes."}
      - {command: put /note, hop: followers, say: The leader sends the write to its followers.}
      - command: put /note
        hop: commit
        print: true
        say: The write counts once the leader knows that two of the three have it. Such a majority is a quorum.
        that: {etcd: {healthy: 3, quorum: true}}
      - {step: you, with: $(old), say: The leader loses power., that: {leader: etcd, exists: false}}
      - {step: etcd, with: leads, hop: votes, say: "A follower misses the leader's heartbeats. It begins a new term, or round, and asks for votes."}
      - step: etcd
        with: leads
        hop: count
        say: One vote arrives. With its own it has two of three, so it leads in this term.
        that: [{etcd: {healthy: 2}}, {leader: etcd, isNot: $(old)}]
    explain: >
      The leader takes every write. A write needs a quorum, and so does a leader. Any two quorums share a
      member, which votes only for a log as new as its own. So our note is still there.
    notes: A member does not vote for one whose log is behind its own. Ask why four members are no safer than three.
    whatIf:
      - A member is cut off? Type :fail node/master-1 cut, and press Space.
      - Two members die? Type :fail node/master-1 and :fail node/master-2.

  - title: Stacked or external etcd
    cluster: {masters: 3, workers: 1, etcd: external}
    view: overview
    stage: [topologies, etcd, api-server, kubectl]
    say: >
      So far etcd was stacked, with a member on each master. It can also be external, on machines of its
      own. We try the same faults on both.
    predict:
      question: Two masters lose power. With which etcd does kubectl work afterwards?
      options: [With both, With neither of the two, Only with external]
      answer: c
      feedback:
        a: A stacked master takes its member with it.
        b: One API server is enough.
    run:
      - fail: node/master-1
      - wait: 40s
      - {check: Two masters are left, that: {value: {apiServers: inRotation}, is: 2}}
      - fail: node/master-2
      - wait: 40s
      - {check: One master is left, that: {value: {apiServers: inRotation}, atMost: 1}}
    beats:
      - check: Two masters are left
        say: Both go on without one master. But stacked etcd has lost a member with it, and can lose no more.
        that: [&works {value: {kubectl: state}, is: works}, {etcd: {healthy: 3}}]
        thatOnOtherTopology: [*works, {etcd: {healthy: 2}}]
      - check: One master is left
        print: true
        say: A second master is lost. One member of three is no quorum, while external etcd still has all three.
        that: [*works, {etcd: {healthy: 3}}]
        thatOnOtherTopology: {etcd: {healthy: 1, quorum: false}}
    explain: >
      Stacked etcd needs fewer machines, but each lost master costs a member too. External etcd keeps the two
      risks apart. Its price is three more machines.
    notes: kubeadm sets up stacked etcd unless told otherwise.
    whatIf:
      - An etcd machine dies? Type :fail node/etcd-1, and press Space.
      - Two of them die? Type :fail node/etcd-1 and :fail node/etcd-2.

  - title: The whole picture
    cluster: {masters: 3, workers: 2}
    stage: [masters, workers, kubectl, etcd, api-server, scheduler, controller-manager,
      cloud-controller-manager, kubelet, runtime, kube-proxy, node-readiness, leaders, requests]
    setup: *web
    say: Each press stops one component, on all workers or on all masters. What fails?
    summary:
      - {part: kubelet, job: runs its node's pods, without: requests fail in a minute, check: No kubelet}
      - {part: container runtime, job: runs the containers, without: no container starts, check: No runtime}
      - {part: kube-proxy, job: writes Service rules, without: calls go to old pods, check: No proxy}
      - {part: cloud-controller-manager, job: calls the provider, without: no new load balancer, check: No cloud controller}
      - {part: kube-scheduler, job: binds pods to nodes, without: new pods wait, check: No scheduler}
      - {part: kube-controller-manager, job: runs the control loops, without: no pod is replaced, check: No controllers}
      - {part: kube-apiserver, job: checks and stores calls, without: no change and no repair, check: No API server}
      - {part: etcd, job: holds all state, without: no change and no repair, check: No etcd}
    run:
      - fail: process/worker-1/kubelet
      - fail: process/worker-2/kubelet
      - {check: No kubelet, that: {traffic: web, atMost: 0}, within: 70s}
      - heal: all
      - &whole {until: converged, within: 3m}
      - fail: process/worker-1/containerd
      - fail: process/worker-2/containerd
      - kubectl: scale deployment web --replicas=4
      - wait: 15s
      - {check: No runtime, that: {pods: {selector: app=web, count: 4, ready: 3}}}
      - heal: all
      - *whole
      - fail: process/worker-1/kube-proxy
      - fail: process/worker-2/kube-proxy
      - kubectl: scale deployment web --replicas=2
      - wait: 10s
      - {check: No proxy, that: {traffic: web, atMost: 75}}
      - heal: all
      - *whole
      - fail: process/master-1/cloud-controller-manager
      - fail: process/master-2/cloud-controller-manager
      - fail: process/master-3/cloud-controller-manager
      - kubectl: expose deployment web --name=public --port=80 --type=LoadBalancer
      - wait: 2m
      - check: No cloud controller
        that: {field: {kind: service, name: public, path: status.loadBalancer.ingress, exists: false}}
      - kubectl: delete service public
      - heal: all
      - fail: process/master-1/kube-scheduler
      - fail: process/master-2/kube-scheduler
      - fail: process/master-3/kube-scheduler
      - kubectl: scale deployment web --replicas=3
      - wait: 20s
      - {check: No scheduler, that: {pods: {selector: app=web, count: 3, ready: 2}}}
      - heal: all
      - *whole
      - fail: process/master-1/kube-controller-manager
      - fail: process/master-2/kube-controller-manager
      - fail: process/master-3/kube-controller-manager
      - kubectl: delete pods -l app=web --field-selector spec.nodeName=worker-1
      - wait: 20s
      - {check: No controllers, that: {pods: {selector: app=web, node: worker-1, count: 0}}}
      - heal: all
      - *whole
      - fail: process/master-1/kube-apiserver
      - fail: process/master-2/kube-apiserver
      - fail: process/master-3/kube-apiserver
      - {kubectl: scale deployment web --replicas=5, exitCode: 1}
      - {check: No API server, that: {traffic: web, atLeast: 100}}
      - heal: all
      - *whole
      - fail: process/master-1/etcd
      - fail: process/master-2/etcd
      - fail: process/master-3/etcd
      - {kubectl: scale deployment web --replicas=5, exitCode: 1}
      - {check: No etcd, that: {traffic: web, atLeast: 100}}
      - heal: all
      - *whole
      - wait: 1m
      - *whole
    beats:
      - {check: No kubelet, say: "No kubelets: the workers fall silent, and their pods are marked not ready."}
      - {check: No runtime, say: "No runtimes: we ask for a fourth pod. It gets a node, and cannot start."}
      - {check: No proxy, say: "No kube-proxy: we scale from four pods to two, and the rules stay at four."}
      - {check: No cloud controller, say: "No cloud controller: we ask for a load balancer, and never get one."}
      - {check: No scheduler, say: "No scheduler: we ask for a third pod, and it gets no node."}
      - {check: No controllers, say: "No controllers: a deleted pod is not replaced, and stays in the Service."}
      - {check: No API server, say: "No API server: kubectl gets no answer, while users still do.", that: *noAPI}
      - {check: No etcd, say: "No etcd: the API server can store nothing, while users still get answers.", that: {etcd: {healthy: 0}}}
    explain: Every part is back. Containers ran on, but users did not always reach them.
    notes: Let the room guess each row before you press. The part before is put back first.
    whatIf:
      - A whole worker dies? Type :fail node/worker-1, and press Space.
      - All masters die? Type :fail node/master-1 and :fail node/master-2 and :fail node/master-3.
