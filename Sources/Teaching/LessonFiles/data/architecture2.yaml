apiVersion: orrery/v1
kind: Lesson
metadata:
  name: architecture2
  title: How Kubernetes is built
  description: Say what each component does, and what stops without it.
  minutes: 35
  handout: questions
  beats: true
cluster:
  turns: true
  machines:
    - {name: master-1, role: master}
    - {name: master-2, role: master}
    - {name: master-3, role: master}
    - {name: worker-1, labels: {disk: hdd}}
    - {name: worker-2, labels: {disk: ssd}}
    - {name: worker-3, labels: {disk: ssd}}
scenes:
  - title: Masters and workers
    stage: &whole [masters, workers, kubectl, load-balancer, etcd, api-server, scheduler, controller-manager,
      kubelet, leaders, node-readiness, requests]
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
      A cluster is a set of machines, called nodes. The masters, on top, run the control plane, which
      manages the cluster. The workers run our application, web, in three pods, which hold containers. Each
      worker has an agent, its kubelet. We give commands with kubectl.
    predict:
      question: We ask for a fourth pod. Who starts it?
      options: [kubectl on our laptop, A master's control plane, A worker's kubelet]
      answer: c
      feedback:
        a: kubectl only says what we want.
        b: A master only records what should run, and where.
    run:
      - kubectl: scale deployment web --replicas=4
      - {check: Four pods are ready, that: {pods: {selector: app=web, ready: 4}}, within: 1m}
    beats:
      - step: you
        say: kubectl sends our wish to an API server. That stores it in etcd, the cluster's database.
      - step: replicaset
        say: Our wish is called a Deployment. A controller sees that it wants four pods and has three, and writes down a new one.
      - step: scheduler
        say: The scheduler chooses a worker for the new pod, and writes that down too.
      - step: kubelet
        say: That worker's kubelet sees its new pod, and starts it.
    explain: >
      The control plane has four parts: the API server, etcd, the controller manager and the scheduler.
      They decide and record. Only the kubelet on the chosen worker starts anything.
    notes: >
      Each box gets a scene of its own. Kubernetes' own pages call a master a "control plane node".
      If somebody asks "what if?", try it: PgDn returns to the same beat.

  - title: The API server
    cluster: new
    stage: {add: [/registry/pods/default/hello]}
    setup: *web
    say: >
      The API server is the cluster's one door. Everybody sends it REST calls, which are web requests, and
      only it talks to etcd. We ask it for a pod named My_Pod, which is not a valid name.
    predict:
      question: We ask for a pod with an invalid name. What does etcd hold afterwards?
      options: [A failed pod, Nothing new at all, A renamed pod]
      answer: b
      feedback:
        a: Only a pod that has been accepted can fail.
        c: The API server guesses no name.
    run:
      - {kubectl: run My_Pod --image=nginx:1.27, exitCode: 1, output: is invalid}
      - {check: Nothing is stored, that: {pods: {count: 3, ready: 3}}}
      - wait: 1s
      - kubectl: run hello --image=nginx:1.27
      - {until: {pods: {name: hello, ready: 1}}, within: 1m}
      - kubectl: get pod hello
    beats:
      - {command: run My_Pod, hop: client}
      - command: run My_Pod
        hop: checks
        say: The API server checks who asks, whether they may, and whether the object is valid. This name is not.
      - command: run hello
        hop: checks
        say: We try again with the name hello. This call passes, and policy allows it too.
      - command: run hello
        hop: response
        say: The API server has written the pod to etcd. There it lies under a key, like every object.
      - command: get pod hello
        hop: read
        say: To answer a question about the pod, the API server reads it back from etcd.
      - {command: get pod hello, say: And kubectl prints what came back.}
    explain: >
      The API server checks every call before it writes to etcd. The scheduler, the controllers and the
      kubelets use the same door, so nobody gets around the checks.
    notes: etcd holds the whole state of the cluster, and would store anything. That is why the checks come first.

  - title: One master
    cluster: {masters: 1, workers: 3}
    stage: {add: [users, ending], drop: [etcd-keys]}
    setup: *web
    say: >
      Why three masters? This cluster has only one, and it is about to lose power. Users keep sending
      requests to web.
    predict:
      question: The only master is lost. How many of the users' requests fail?
      options: [None of them, About one in three, All of them]
      answer: a
      feedback:
        b: The pods, and the way to them, are all on the workers.
        c: A user's request never passes through a master.
    run:
      - track: {worst: {min: {traffic: web}}}
      - fail: node/master-1
      - wait: 20s
      - {check: Every request succeeds, that: {value: worst, is: 100}}
      - {kubectl: get pods, exitCode: 1}
    beats:
      - {step: you, say: "The master loses power, and the whole control plane with it."}
      - {check: Every request succeeds, say: "The pods still run, and users still reach them."}
      - {command: get pods, say: But we cannot even ask what runs.}
    explain: >
      What runs keeps running, but nobody can change it or replace a pod. The rows below count the cost.
      "Self-repair" says whether the cluster could replace a lost pod.
    notes: Here the cluster's DNS runs on workers. If its pods were all on this master, lookups would fail.

  - title: Three masters
    cluster: new
    stage: {add: [/registry/configmaps/default/note], drop: [users]}
    focus: [scheduler, controller manager]
    setup: *web
    say: >
      All three API servers work at once, behind a load balancer. But two schedulers or controller
      managers would clash. So one of each is active, framed here, and the others stand by.
    predict:
      question: The master with the active controllers is lost. When does another take over?
      options: [Within a second, After 15 to 20 seconds, When an administrator says so]
      answer: b
      feedback:
        a: Nobody can tell a dead master from a slow one, so the others wait.
        c: A standby takes over by itself.
    run:
      - kubectl: create configmap note
      - wait: 1s
      - {check: All members are healthy, that: {etcd: {healthy: 3}}}
      - let: {old: {leader: kube-controller-manager}}
      - fail: node/$(old)
      - {check: Another takes over, that: {leader: kube-controller-manager, isNot: $(old)}, within: 21s}
      - {check: It has waited, that: {value: {since: fault}, atLeast: 13s}}
      - wait: 8s
    beats:
      - check: All members are healthy
        say: We store a note. Each master's etcd gets a copy, so the masters stay in step.
      - step: you
        with: $(old)
        say: $(old) loses power. Its controllers held a Lease, a lock that expires unless it is renewed.
      - step: controller manager
        say: The Lease has expired. A standby takes it, and its controllers go to work.
    explain: >
      The new controllers needed nothing from the dead master, because each etcd has all the data. That is
      high availability: an outage of seconds, which ends by itself.
    notes: Compare the last two rows with the scene before. Two active copies would both replace one lost pod.

  - title: The scheduler
    cluster: new
    stage: {add: [labels, decision], drop: [etcd-keys, ending]}
    setup:
      - kubectl: >-
          run busy --image=nginx:1.27 --overrides='{"spec":{"nodeName":"worker-2","containers":[{"name":"busy",
          "image":"nginx:1.27","resources":{"requests":{"cpu":"1"}}}]}}'
      - {until: {pods: {name: busy, ready: 1}}, within: 1m}
      - wait: 5s
    say: >
      A new pod has no node, and the scheduler finds it one. Users can set constraints: our new pod, db,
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
      - {step: you, say: "We create db. It waits, because it has no node yet."}
      - step: scheduler
        say: >
          The scheduler rules out each node that does not fit. It scores the others, and writes the best one's name
          into the pod.
      - step: kubelet
        say: Each kubelet watches the API server for pods with its node's name. This one starts db.
    explain: >
      The scheduler filters, scores and writes. It never talks to a worker. If no node fitted, the pod would
      wait as Pending.
    notes: The filter also checks free CPU and memory. The scheduler never moves a pod that runs.

  - title: "Controllers: nodes and pods"
    cluster: new
    stage: {add: [heartbeats, node-status, ending], drop: [labels]}
    setup: *web
    say: >
      The controller manager runs many loops. Each compares what is wanted with what is, and acts on
      the difference. One listens for the nodes' heartbeats. Another counts web's pods.
    predict:
      question: worker-2 loses power. When does web have three ready pods again?
      options: [In seconds, In about a minute, In about six minutes]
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
    beats:
      - {step: you, say: "worker-2 loses power. Nobody is told: its heartbeats just stop."}
      - step: node controller
        say: The node controller has waited long enough for a heartbeat. It marks the node NotReady.
      - step: taint-eviction
        with: evicts
        say: The node has not come back, so a controller gives up on its pod and deletes it.
      - step: replicaset
        say: The controller that counts web's pods wants three and finds two. It creates one.
      - {step: kubelet, say: "The scheduler has placed it, and a living worker starts it."}
    explain: >
      Three loops each closed one gap, and none gave another an order. The five minutes of patience spare
      the pods of a node that only restarts.
    notes: Ask why requests failed for under a minute, when the repair took six. The next scene answers that.

  - title: "Controllers: endpoints"
    cluster: new
    stage: {add: [kube-proxy, rules], drop: [heartbeats, node-status, decision]}
    setup: *web
    say: >
      Pods come and go, so clients call a Service: one lasting address. Its endpoints are the list of its
      pods. On each node a proxy, kube-proxy, turns that list into rules that lead to them.
    predict:
      question: We remove one of web's pods. How do the proxies find out?
      options: [The pod says goodbye to each, They see a change in the list, The scheduler sends a message]
      answer: b
      feedback:
        a: A pod knows nothing of its Service.
        c: The scheduler only places new pods.
    run:
      - kubectl: get endpointslice -l kubernetes.io/service-name=web
      - kubectl: scale deployment web --replicas=2
      - {check: Two endpoints are left, that: {endpoints: web, ready: 2}, within: 30s}
      - wait: 5s
      - kubectl: get endpointslices -l kubernetes.io/service-name=web
    beats:
      - {command: get endpointslice -l, say: "This is web's list, an EndpointSlice. It has three addresses."}
      - {step: replicaset, say: "We want only two pods now, so a controller deletes one."}
      - step: endpointslice
        say: Another controller keeps the list. It writes down that this pod is no longer ready.
      - {step: kube-proxy, say: "Each proxy watches the list, and now leads only to the other two."}
      - {command: get endpointslices, say: "The pod is gone, and so is its address."}
    explain: >
      The proxies follow the list. In the last scene, the dead node's pod stayed in its EndpointSlice, marked
      not ready, so they skipped it. That is why requests recovered minutes before the pod was replaced.
    notes: No component gives orders. Each one watches the API server, and writes to it.

  - title: "Controllers: accounts"
    cluster: new
    stage: {add: [/registry/serviceaccounts/shop], drop: [kube-proxy, rules, ending]}
    say: >
      Programs in pods call the API server too. A service account is their identity, and a token is the
      proof. We make a namespace, which is a folder for objects, and run a pod in it.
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
      - kubectl: create token default -n shop
      - kubectl: exec app -n shop -- ls /var/run/secrets/kubernetes.io/serviceaccount
      - kubectl: exec app -n shop -- kubectl auth whoami -o jsonpath={..username}
        output: "system:serviceaccount:shop:default"
    beats:
      - write: serviceaccount/default
        hop: client
        say: A controller sees that the new namespace, shop, has no account. It asks for one named default.
      - {write: serviceaccount/default, hop: response, say: The new account now lies in etcd.}
      - {command: create token, say: "On request, the API server signs a token for that account."}
      - {command: ls /var/run/secrets, say: "The kubelet has asked for one too, and put it into our pod as a file."}
      - {command: whoami, say: The pod calls with that token.}
    explain: >
      A controller makes an account in each namespace. The API server signs its tokens, and the kubelet
      hands one to each pod.
    notes: >
      Older books have the token controller store a token for each account. Since 1.24 it does so only
      on request. What an account may do is lesson L21.

  - title: The cloud controller manager
    cluster: new
    stage: {add: [cloud-controller-manager, cloud-provider], drop: [etcd-keys]}
    setup: *web
    say: >
      These machines are rented from a cloud provider. The controllers that call its API run apart, in
      the cloud controller manager. We ask for a Service that users can reach from the internet.
    run:
      - kubectl: expose deployment web --name=public --port=80 --type=LoadBalancer
      - kubectl: get service public
      - check: The Service has an address outside
        that: {field: {kind: service, name: public, path: status.loadBalancer.ingress}}
        within: 3m
      - wait: 2s
      - kubectl: get svc public
    beats:
      - {command: get service public, say: "The Service is stored at once, but its address is still pending."}
      - step: cloud controller
        say: The cloud controller sees the Service, and orders a load balancer from the provider.
      - {command: get svc public, say: "The provider has built it, and the controller has written down its address."}
    explain: >
      The cloud controllers also set up routes, and remove a node whose machine was deleted. So the rest of
      Kubernetes needs no provider's code.
    notes: A cluster on your own machines has none, and such a Service stays pending there.

  - title: A master is a node too
    cluster: new
    stage: {add: [master-agents, runtime, kube-proxy], drop: [cloud-controller-manager, cloud-provider]}
    setup: *web
    say: >
      A master has a kubelet and a proxy too. And like every node it has a runtime, which runs containers
      for the kubelet. The control plane's own programs are such containers.
    predict:
      question: A master's scheduler crashes. Who starts it again?
      options: [The controller manager, That master's kubelet, Another master]
      answer: b
      feedback:
        a: Controllers only write to the API server.
        c: A master starts nothing on another machine.
    run:
      - kill: process/master-1/kube-scheduler
      - wait: 20s
      - fail: process/master-2/kubelet
      - kill: process/master-2/kube-scheduler
      - wait: 20s
      - {check: It stays down without a kubelet, that: {value: {exits: master-2/kube-scheduler}, is: 1}}
      - fail: process/master-3/containerd
      - kill: process/master-3/kube-scheduler
      - wait: 25s
      - {check: The restarted one leads, that: {leader: kube-scheduler, is: master-1}}
    beats:
      - {step: you, say: The scheduler on master-1 crashes.}
      - {step: kubelet, say: "The kubelet there notices, and has the runtime start it again."}
      - check: It stays down without a kubelet
        say: On master-2 we have stopped the kubelet first. Its crashed scheduler stays down.
      - check: The restarted one leads
        say: On master-3 we have stopped the runtime first. That scheduler stays down too.
    explain: >
      The kubelet decides what must run on its node, and the runtime runs it. A restart needs both.
      Containers that already run go on without either.
    notes: These are static pods, described by files on the master. Who else could start the first API server?

  - title: A master's proxy
    cluster: new
    stage: {add: [rules]}
    setup: *web
    say: >
      Programs on a master call Services too, so it has a proxy and rules of its own. We stop the proxy on
      master-1, and then remove one of web's pods.
    predict:
      question: master-1's proxy stops, and a pod goes. What do our users notice?
      options: [Every request fails, A third of the requests fail, No request fails]
      answer: c
      feedback:
        a: Each node has rules of its own.
        b: That is true only of calls from master-1 itself.
    run:
      - fail: process/master-1/kube-proxy
      - wait: 2s
      - kubectl: scale deployment web --replicas=2
      - wait: 10s
      - {check: Requests through the workers succeed, that: {traffic: web, atLeast: 100}}
    beats:
      - {step: you, say: "The proxy on master-1 stops. Its rules stay, so nothing fails yet."}
      - check: Requests through the workers succeed
        say: A pod has gone, and the other proxies have dropped it. master-1 still has the old rules.
    explain: >
      A third of master-1's own calls to web now go to a pod that is gone. Our users come in through the
      workers, and notice nothing.
    notes: The proxy carries no packet. The kernel does, by the rules that the proxy has written.

  - title: etcd's history
    cluster: new
    stage: [masters, workers, kubectl, etcdctl, load-balancer, etcd, api-server, scheduler, controller-manager,
      kubelet, leaders, node-readiness, /color, revisions]
    setup:
      - etcdctl: put /color red
      - let: {red: {etcd: revision}}
      - etcdctl: put /color blue
      - wait: 2s
    say: >
      etcd stores keys and values. With its own tool, etcdctl, we have set the key /color to red, and then
      to blue. Each write gets the next number, its revision.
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
      - {check: The members are healthy, that: {etcd: {healthy: 3}}}
      - {etcdctl: get /color --rev=$(red), output: red}
      - {check: The history is compacted, that: {value: {etcd: compacted}, atLeast: $(red)}, within: 11m}
      - wait: 1s
      - {etcdctl: get /color --rev=$(red), exitCode: 1, output: compacted}
      - {etcdctl: get /color, output: green}
    beats:
      - {check: The members are healthy, say: "We have written green. etcd appends it, and overwrites nothing."}
      - {command: --rev, say: "So we can ask for the old revision, and get red."}
      - {command: --rev, say: "The old revisions have been discarded. That is called compaction."}
      - {command: get /color, say: The newest value always stays.}
    explain: >
      History lets a watcher ask for all that it has missed. But it would fill the disk, so every five minutes
      the API server has etcd compact it.
    notes: Only an administrator's etcdctl goes past the API server. Lesson L18 fills the disk.

  - title: A backup
    cluster: new
    stage: [masters, workers, kubectl, load-balancer, etcd, api-server, scheduler, controller-manager, kubelet,
      leaders, node-readiness, requests, snapshot, /registry/deployments/default]
    setup: *web
    say: >
      Three copies of etcd do not help against a mistake, because they all copy it. So we save a snapshot:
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
      - fail: process/master-2/kube-controller-manager
      - fail: process/master-3/kube-controller-manager
      - fail: process/master-1/kube-scheduler
      - fail: process/master-2/kube-scheduler
      - fail: process/master-3/kube-scheduler
      - fail: process/master-1/kube-apiserver
      - fail: process/master-2/kube-apiserver
      - fail: process/master-3/kube-apiserver
      - wait: 20s
      - {check: The API servers are stopped, that: {value: {apiServers: ready}, is: 0}}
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
      - {command: snapshot save, say: etcdctl saves the snapshot.}
      - {check: Only blog runs, say: "We have deleted web by mistake, and created blog."}
      - {check: The API servers are stopped, say: "Before a restore, we stop the rest of the control plane."}
      - check: etcd works
        say: We have restored the file. etcd has web again, and has never heard of blog, which still runs.
      - check: Only web runs
        say: The control plane is back. The kubelets have stopped blog, and started web.
    explain: >
      A restore replaces all of etcd, and the cluster then follows what it says. It undoes the mistake, and
      every other write since the snapshot. So save often.
    notes: The restore is done by etcdutl, etcd's tool for files. A snapshot has no volume's data. See lesson L07.

  - title: Raft
    cluster: new
    stage: [masters, workers, kubectl, load-balancer, etcd, api-server, scheduler, controller-manager, kubelet,
      leaders, node-readiness, requests, raft, ending]
    setup: *web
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
      - kubectl: create configmap note
      - wait: 1s
      - let: {old: {leader: etcd}}
      - fail: node/$(old)
      - {check: A follower is elected, that: {leader: etcd, isNot: $(old)}, within: 10s}
      - wait: 25s
    beats:
      - command: create configmap
        hop: etcd leader
        say: Every write goes to the leader, which adds it to its log, a numbered list of writes.
      - {command: create configmap, hop: followers, say: The leader copies the write to its followers.}
      - command: create configmap
        hop: commit
        say: Once two of the three have it, the write counts. Such a majority is called a quorum.
      - {step: you, with: $(old), say: The leader loses power.}
      - {step: etcd, with: leads, hop: votes, say: "A follower misses the leader's heartbeats, and asks for votes."}
      - {step: etcd, with: leads, say: "With its own vote it has two of three, so it is the new leader."}
    explain: >
      A write needs a quorum, and so does a leader. Any two quorums share a member, so no write that
      counted is ever lost.
    notes: A member does not vote for one whose log is behind its own. Ask why four members are no safer than three.

  - title: Stacked or external etcd
    cluster: {masters: 3, workers: 3, etcd: external}
    stage: {add: [other-topology], drop: [raft]}
    setup: *web
    say: >
      So far etcd was stacked, with a member on each master. This cluster's etcd is external, on three
      machines of its own. We try the same fault on both.
    predict:
      question: Two masters lose power. With which etcd does kubectl work afterwards?
      options: [With both, With neither of the two, Only with external]
      answer: c
      feedback:
        a: A stacked master takes its member with it.
        b: One API server is enough.
    run:
      - fail: node/master-1
      - fail: node/master-2
      - wait: 40s
      - {check: One master is left, that: {value: {apiServers: inRotation}, atMost: 1}}
    beats:
      - step: you
        with: master-2
        otherTopology: true
        say: First the stacked cluster. Two masters lose power, and each takes its member of etcd with it.
      - check: One master is left
        otherTopology: true
        say: One member of three is no quorum. The last API server can store nothing, so it is not ready.
      - {step: you, with: master-2, say: "Now external etcd. The same two masters lose power, and no member does."}
      - {check: One master is left, say: "etcd has its quorum, so the last master does all the work."}
    explain: >
      Stacked etcd needs fewer machines, but each lost master costs a member too. External etcd keeps the two
      risks apart. Its price is three more machines.
    notes: With one lost master, both kinds do equally well. kubeadm sets up stacked etcd unless told otherwise.

  - title: The whole picture
    cluster: new
    stage: [masters, workers, kubectl, load-balancer, etcd, api-server, scheduler, controller-manager,
      cloud-controller-manager, kubelet, runtime, kube-proxy, leaders, node-readiness, requests]
    setup: *web
    say: What stops if every copy of a part is gone?
    summary:
      - {part: API server, job: checks and stores each call, without: no change and no repair}
      - {part: etcd, job: holds the cluster's state, without: no change and no repair}
      - {part: scheduler, job: picks a node for each pod, without: new pods wait}
      - {part: controllers, job: turn wishes into facts, without: lost pods are not replaced}
      - {part: cloud controllers, job: call the provider, without: no new load balancer}
      - {part: kubelet, job: keeps its node's pods going, without: no pod starts there}
      - {part: runtime, job: runs the containers, without: no container starts there}
      - {part: proxy, job: writes its node's rules, without: calls go to old pods}
    run:
      - {check: web serves, that: {traffic: web, atLeast: 100}}
    beats: []
    explain: In every case, the containers that already run go on.
    notes: Let the room fill in the last column first. Then break a part that they ask about.
