apiVersion: orrery/v1
kind: Lesson
metadata:
  name: architecture
  title: How Kubernetes is built
  description: Say what each component does, and what stops without it.
  minutes: 35
  handout: questions
cluster:
  turns: true
  machines:
    - {name: master-1, role: master}
    - {name: master-2, role: master}
    - {name: master-3, role: master}
    - {name: worker-1, labels: {disk: hdd}}
    - {name: worker-2, labels: {disk: hdd}}
    - {name: worker-3, labels: {disk: ssd}}
scenes:
  - title: Masters and workers
    stage: &whole [masters, workers, kubectl, load-balancer, etcd, api-server, scheduler, controller-manager,
      kubelet, leaders, node-readiness, requests, ending]
    focus: [kubelet]
    setup: &web
      - &deploy {kubectl: create deployment web --image=nginx:1.27 --replicas=3}
      - &expose {kubectl: expose deployment web --port=80}
      # The cluster's DNS moves to the workers, so that a lost master does not take it along.
      - kubectl: >-
          patch deployment coredns -n kube-system -p '{"spec":{"template":{"spec":{"tolerations":null}}}}'
      - &ready {until: {endpoints: web, ready: 3}, within: 1m}
      - wait: 30s
    say: >
      A cluster is a set of machines, called nodes. The masters, on top, run the control plane, which
      decides. The workers run your application's containers, in pods. Ours, web, has three.
    predict:
      question: With kubectl, we ask for a fourth pod. Who has its container started?
      options: [kubectl, A master, A worker's kubelet]
      answer: c
      feedback:
        a: kubectl only tells a master what you want.
        b: A master only records what should run, and where.
    run:
      - kubectl: scale deployment web --replicas=4
      - {check: Four pods are ready, that: {pods: {selector: app=web, ready: 4}}, within: 1m}
      - wait: 2s
    explain: >
      The masters stored our wish and chose a worker. Its agent, the kubelet, saw that and acted. The rows
      below end each scene. "Self-repair" means that the cluster could replace a lost pod.
    notes: >
      Point at each box once, and promise to come back to it. Kubernetes' own pages call a master a
      "control plane node". If somebody asks "what if?", try it: PgDn returns to the scene.

  - title: One master
    cluster: {masters: 1, workers: 3}
    focus: [node/master-1]
    setup: *web
    say: >
      Why three masters? This cluster has only one, and it now loses power. Users keep sending requests
      to web.
    predict:
      question: The only master is lost. How many of the users' requests fail?
      options: [None, Some, All]
      answer: a
      feedback:
        b: The pods and the way to them are all on the workers.
        c: A user's request never passes through a master.
    run:
      - track: {worst: {min: {traffic: web}}}
      - fail: node/master-1
      - wait: 20s
      - {check: Every request succeeds, that: {value: worst, is: 100}}
      - {kubectl: get pods, exitCode: 1}
    explain: >
      What runs keeps running, because users' requests never pass a master. But you can change nothing, and
      if a worker died now, nobody would replace its pods.
    notes: Here the cluster's DNS runs on workers. If its pods were all on this master, lookups would fail.

  - title: Three masters
    cluster: new
    focus: [controller manager]
    setup: *web
    say: >
      All three API servers work at once, behind a load balancer. But two schedulers or controller
      managers would clash, so only the filled ones act. Each holds a Lease, a lock that expires unless it is
      renewed. The others stand by.
    predict:
      question: The active controllers' master is lost. When does another act?
      options: [At once, In 15 to 20 seconds, When somebody promotes it]
      answer: b
      feedback:
        a: Nobody can tell a dead master from a slow one, so the others wait.
        c: A standby takes the Lease by itself.
    run:
      - let: {old: {leader: kube-controller-manager}}
      - fail: node/$(old)
      - {check: Another takes over, that: {leader: kube-controller-manager, isNot: $(old)}, within: 21s}
      - {check: It has waited, that: {value: {since: fault}, atLeast: 13s}}
      - wait: 8s
    explain: >
      The Lease ran out, and a standby took it. It needed nothing from the dead master, because each
      one's database, etcd, has all the data. That is high availability: an outage of seconds, which ends by itself.
    notes: Compare the last two rows with the scene before. Two active copies would both replace one lost pod.

  - title: A master's kubelet
    cluster: new
    stage: {add: [master-agents, runtime, kube-proxy]}
    focus: [kubelet]
    setup: *web
    say: >
      A master is a node too, with a kubelet, a runtime and a proxy. The control plane's own programs
      are containers, which files on its disk describe. We stop master-1's kubelet, and then its scheduler crashes.
    predict:
      question: A master's kubelet is stopped. Who restarts its crashed scheduler?
      options: [Nobody, The controllers, Another master]
      answer: a
      feedback:
        b: Controllers only write to the API server.
        c: A master starts nothing on another machine.
    run:
      - fail: process/master-1/kubelet
      - kill: process/master-1/kube-scheduler
      - wait: 30s
      - {check: It stays down, that: {value: {exits: master-1/kube-scheduler}, is: 1}}
      - {check: Another leads, that: {leader: kube-scheduler, isNot: master-1}}
    explain: >
      Only a node's own kubelet restarts its containers. The others on master-1 run on unwatched, but
      its scheduler stays down. Another master's does the work.
    notes: These are static pods. Ask who else could start the API server, when there is none yet to ask.

  - title: A master's runtime
    cluster: new
    focus: [runtime]
    setup: *web
    say: >
      The runtime, such as containerd, pulls images and runs containers. This time the kubelet is well.
      We stop master-1's runtime, and its scheduler crashes again.
    predict:
      question: A master's runtime is stopped. What becomes of its crashed scheduler?
      options: [The kubelet runs it, It stays down]
      answer: b
      feedback:
        a: The kubelet runs no container itself.
    run:
      - fail: process/master-1/containerd
      - kill: process/master-1/kube-scheduler
      - wait: 30s
      - {check: Another leads, that: {leader: kube-scheduler, isNot: master-1}}
    explain: >
      The kubelet decides what must run, and only the runtime can start it. Containers that already
      run go on without either. It is the same on a worker.
    notes: That is why you can upgrade containerd without stopping the pods.

  - title: A master's proxy
    cluster: new
    focus: [kube-proxy]
    setup: *web
    say: >
      Pods come and go, so clients call a Service: one lasting address. On each node, kube-proxy
      writes the network rules that lead from it to the pods. We stop the one on master-1, and then
      remove one of web's pods.
    predict:
      question: With master-1's proxy stopped, who still calls the removed pod?
      options: [Every client, The workers, Programs on master-1]
      answer: c
      feedback:
        a: Each node has rules of its own.
        b: Their own proxies keep their rules up to date.
    run:
      - fail: process/master-1/kube-proxy
      - wait: 2s
      - kubectl: scale deployment web --replicas=2
      - wait: 10s
      - {check: Requests through the workers succeed, that: {traffic: web, atLeast: 100}}
    explain: >
      master-1's old rules send a third of its own calls to a pod that is gone. The API server
      calls Services by them, as for metrics. Our users come in through the workers, and notice nothing.
    notes: kube-proxy carries no packet. The kernel does, so nothing fails until the pods change.

  - title: The API server
    cluster: new
    stage: *whole
    focus: [API server]
    setup: *web
    say: >
      The API server is the cluster's one door. kubectl, kubelets, the scheduler and the controllers
      all call it. No other component talks to etcd, the database. We ask it for a pod named My_Pod, which is no valid name.
    predict:
      question: How far does a request with an invalid name get?
      options: [To a kubelet, To the API server, Into etcd]
      answer: b
      feedback:
        a: A kubelet hears only of what is stored.
        c: etcd would store anything, so the check comes first.
    run:
      - {kubectl: run My_Pod --image=nginx, exitCode: 1, output: is invalid}
      - {check: Nothing is stored, that: {pods: {count: 3, ready: 3}}}
      - wait: 1s
    explain: >
      The API server checks every request: who asks, whether they may, and whether it is valid. Only
      then does it write to etcd. So no component can get around the checks.
    notes: Press V to follow the request through its checks, and Esc to come back.

  - title: The scheduler
    stage: {add: [labels]}
    focus: [scheduler, disk=ssd]
    say: >
      A new pod has no node. The scheduler rules out the nodes that do not fit, and picks the best of
      the rest. Our new pod, db, asks for a node with the label disk=ssd.
    predict:
      question: The scheduler has picked a node. What does it do next?
      options: [Tells the API server, Calls that kubelet, Starts the pod]
      answer: a
      feedback:
        b: It talks only to the API server.
        c: Only a kubelet has containers started.
    run:
      - kubectl: run db --image=redis --overrides='{"spec":{"nodeSelector":{"disk":"ssd"}}}'
      - {check: db runs on the SSD, that: {pods: {name: db, node: worker-3, ready: 1}}, within: 1m}
      - wait: 1s
    explain: >
      Only worker-3 has the label. The scheduler wrote that name into the pod, and no more. The kubelet
      there watches the API server, and saw it. If no node fitted, the pod would wait as Pending.
    notes: The scheduler also checks free CPU and memory. It never moves a pod that runs.

  - title: "Controllers: nodes and pods"
    stage: {add: [heartbeats, node-status], drop: [labels]}
    focus: [controller manager]
    say: >
      The controller manager runs many loops. Each compares what is wanted with what is, and acts on
      the difference. One listens for the nodes' heartbeats. Another counts web's pods, and wants three.
    predict:
      question: worker-2 loses power. When does web have three ready pods again?
      options: [In seconds, In a minute, In six minutes]
      answer: c
      feedback:
        a: Nobody knows yet that the node is dead.
        b: By then the node is only marked NotReady.
    run:
      - fail: node/worker-2
      - {until: {value: {readyPods: app=web}, is: 2}, within: 90s}
      - {check: Three are ready again, that: {value: {readyPods: app=web}, is: 3}, within: 6m}
      - {check: That takes six minutes, that: {value: {since: fault}, atLeast: 330s}}
      - wait: 2s
    explain: >
      The node controller marked the silent node NotReady. In case it came back, its pod was
      kept for five more minutes. Then the ReplicaSet controller counted two of three, and made a new one.
    notes: Ask why requests failed for under a minute, when the repair took six. The next scene answers that.

  - title: "Controllers: endpoints"
    cluster: new
    stage: {add: [kube-proxy, rules], drop: [heartbeats, node-status]}
    focus: [controller manager, 2 pods]
    setup: *web
    say: >
      A Service's endpoints are the list of its ready pods. A controller keeps that list, and each
      proxy makes its rules from it. We scale web down from three pods to two.
    predict:
      question: A pod goes. Who tells the proxies?
      options: [The pod itself, Nobody; they watch the list, The scheduler]
      answer: b
      feedback:
        a: A pod knows nothing of its Service.
        c: The scheduler only places new pods.
    run:
      - kubectl: scale deployment web --replicas=2
      - {check: Two endpoints are left, that: {endpoints: web, ready: 2}, within: 30s}
      - wait: 3s
    explain: >
      The EndpointSlice controller took the pod off the list, and every proxy saw that. It did the same
      when the dead worker became NotReady, so requests recovered long before the pod was replaced.
    notes: No component gives orders. Each one watches the API server, and writes to it.

  - title: "Controllers: accounts"
    stage: *whole
    focus: [controller manager]
    say: >
      Programs in pods call the API server too. A service account is their identity, and a token, a
      signed file in the pod, proves it. We make a namespace, shop, which is a folder for objects, and
      run a pod in it.
    predict:
      question: We create no account. As whom does the pod call?
      options: [As us, As nobody, As a ready-made account]
      answer: c
      feedback:
        a: Our credentials stay on our own machine.
        b: Every pod has an account.
    run:
      - kubectl: create namespace shop
      - {check: shop has an account, that: {object: {kind: serviceaccount, namespace: shop, name: default}}, within: 5s}
      - kubectl: run app -n shop --image=bitnami/kubectl --command -- sleep infinity
      - {until: {pods: {name: app, namespace: shop, ready: 1}}, within: 1m}
      - kubectl: exec app -n shop -- kubectl auth whoami -o jsonpath={..username}
        output: "system:serviceaccount:shop:default"
        show: true
    explain: >
      A controller saw a namespace without an account, and made one, named default. The API server
      signed its token, and the kubelet put that into the pod.
    notes: >
      Older books have the token controller store a token for each account. Since 1.24 it does so only
      on request. What an account may do is lesson L21.

  - title: The cloud controller manager
    cluster: new
    stage: {add: [cloud-controller-manager, cloud-provider]}
    focus: [cloud controller, 1 load balancer]
    setup: *web
    say: >
      These machines are rented from a cloud provider. The controllers that call its API run apart, in
      the cloud controller manager. We ask for a Service that users can reach from the internet.
    predict:
      question: Where will the Service's load balancer run?
      options: [At the provider, On a master, In a pod]
      answer: a
      feedback:
        b: Masters carry no user's request.
        c: It must outlast any one node.
    run:
      - kubectl: expose deployment web --name=public --port=80 --type=LoadBalancer
      - check: The Service has an address outside
        that: {field: {kind: service, name: public, path: status.loadBalancer.ingress}}
        within: 3m
      - wait: 15s
    explain: >
      The cloud controller ordered it, and wrote its address into the Service. It also sets up routes,
      and removes a node whose machine was deleted. So the other controllers need no cloud's code.
    notes: A cluster on your own machines has none, and such a Service stays pending there.

  - title: etcd's history
    cluster: new
    stage: {add: [/color, revisions], drop: [cloud-controller-manager, cloud-provider]}
    focus: [green]
    setup:
      - *deploy
      - *expose
      - *ready
      - etcdctl: put /color red
      - let: {red: {etcd: revision}}
      - etcdctl: put /color blue
      - wait: 2s
    say: >
      etcd stores keys and values. It overwrites nothing: each write is appended, with a number, its
      revision. So a watcher can ask for all that it has missed. Our key /color was red, and is blue. We
      make it green, and let time pass.
    predict:
      question: For how long can an old value still be read?
      options: [Not at all, For some minutes, Forever]
      answer: b
      feedback:
        a: The new value did not overwrite it.
        c: That would fill the disk.
    run:
      - etcdctl: put /color green
      - wait: 2s
      - {etcdctl: get /color --rev=$(red), output: red}
      - wait: 10m
      - {check: The history is compacted, that: {value: {etcd: compacted}, atLeast: $(red)}, within: 1m}
      - {etcdctl: get /color --rev=$(red), exitCode: 1, output: compacted}
    explain: >
      At first, red could still be read at its revision. But history would fill the disk, so every five
      minutes the API server has etcd discard old revisions. That is compaction. The newest value, green, stays.
    notes: Only an administrator's etcdctl goes past the API server. Lesson L18 fills the disk.

  - title: A backup
    cluster: new
    stage: {add: [snapshot], drop: [etcd-keys, revisions, kubectl]}
    focus: [snapshot]
    setup: *web
    say: >
      Three copies do not help against a mistake, because they all copy it. So we save a snapshot, a file
      with all of etcd. Then we delete web by mistake, create blog, stop the control plane, and restore the file.
    predict:
      question: We save, delete web, create blog, and restore. What runs?
      options: [Only web, Only blog, Both]
      answer: a
      feedback:
        b: The snapshot is older than the mistake.
        c: A restore does not merge.
    run:
      - etcdctl: --endpoints=127.0.0.1:2379 snapshot save backup.db
      - kubectl: delete deployment web
      - kubectl: create deployment blog --image=nginx:1.27
      - wait: 30s
      - fail: process/master-1/kube-controller-manager
      - fail: process/master-2/kube-controller-manager
      - fail: process/master-3/kube-controller-manager
      - fail: process/master-1/kube-scheduler
      - fail: process/master-2/kube-scheduler
      - fail: process/master-3/kube-scheduler
      - fail: process/master-1/kube-apiserver
      - fail: process/master-2/kube-apiserver
      - fail: process/master-3/kube-apiserver
      - wait: 20s
      - etcdutl: snapshot restore backup.db --bump-revision 1000000000 --mark-compacted
      - {check: blog is gone, that: {object: {kind: deployment, name: blog, present: false}}, within: 10s}
      - heal: all
      - {until: {phantoms: 0}, within: 3m}
      - {check: web serves again, that: {traffic: web, atLeast: 100}, within: 2m}
      - wait: 30s
    explain: >
      A restore replaces all of etcd, and the kubelets then run what it says. It undoes the mistake, and
      every other write since the snapshot. So save often.
    notes: A snapshot has no volume's data. Lesson L07 shows why the other components must start afresh.

  - title: Stacked or external etcd
    cluster: new
    stage: {add: [other-topology, kubectl], drop: [snapshot]}
    focus: [stacked etcd, external etcd]
    setup: *web
    say: >
      etcd works only while most of its members run: two of three, a quorum. Ours is stacked, with a
      member on each master. External etcd has three machines of its own. We try the same fault on both.
    predict:
      question: Two masters lose power. Where does kubectl work again?
      options: [In both, In neither, Only with external etcd]
      answer: c
      feedback:
        a: A stacked master takes its member with it.
        b: One API server is enough.
    run:
      - fail: node/master-1
      - fail: node/master-2
      - wait: 40s
      - {check: Stacked etcd has no quorum, that: {etcd: {quorum: false}}}
    explain: >
      Stacked etcd lost two members with their masters, and one is no quorum. External etcd lost none, and
      one master is enough. Its price is three more machines.
    notes: The picture is the stacked cluster. Orrery has played the other one out of sight.

  - title: Raft
    cluster: new
    stage: {add: [raft], drop: [other-topology]}
    focus: [LEADER]
    setup: *web
    say: >
      etcd's members agree by a method named Raft. Every write goes to one of them, the leader. It
      sends the write to its followers, and the write counts once a quorum has it.
    predict:
      question: etcd's leader loses power. Who chooses the next one?
      options: [The API server, The followers, An administrator]
      answer: b
      feedback:
        a: The API server is only etcd's client.
        c: That would take far longer than a second or two.
    run:
      - let: {old: {leader: etcd}}
      - fail: node/$(old)
      - {check: A follower is elected, that: {leader: etcd, isNot: $(old)}, within: 10s}
      - wait: 25s
    explain: >
      A follower missed the leader's heartbeats, asked for votes, and won two of three. No write that
      counted was lost: two had it, and neither votes for one that lacks it. Any two quorums overlap.
    notes: Close with the four rows. A lost master costs changes and repairs, and a lost worker costs requests.
