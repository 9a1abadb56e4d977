apiVersion: orrery/v1
kind: Lesson
metadata:
  name: tour3
  title: Kubernetes, from one container up
  description: Name each component, say what it does, and predict what stops without it.
  minutes: 50
  level: beginner
cluster:
  turns: true
  machines:
    - {name: master-1, role: master}
    - {name: worker-1, labels: {disk: hdd}}
    - {name: worker-2, labels: {disk: ssd}}
scenes:
  - title: A container crashes
    part: Part 1 of 3
    stage: [worker-1, runtime]
    focus: [node/worker-1, 1 restart]
    setup:
      - apply:
          apiVersion: v1
          kind: Pod
          metadata: {name: web, labels: {app: web}}
          spec: {nodeName: worker-1, containers: [{name: web, image: nginx}]}
      - &webIsReady {until: {pods: {name: web, ready: 1}}}
    say: |
      The box below is a machine, and web is a container that runs on it. The container [[runtime]], containerd, started it, as Docker would. Kubernetes calls a machine a [[node]].
      Press PgDn, and web will crash.
    run:
      - fail: container/default/web
      - {check: web is started again, that: {value: {restarts: app=web}, is: 1}, within: 30s}
      - *webIsReady
    explain: >
      web crashed, and a moment later it ran again. The runtime does not do that by itself, so
      something else on this machine must be watching.
    notes: Ask who has had a container die at night. Ctrl-T shows the whole dashboard at any time.

  - title: The kubelet
    stage: {add: [kubelet]}
    focus: [node/worker-1, 2 restarts]
    say: >
      That something is the [[kubelet]], Kubernetes' agent on every node. It has a list of [[pods]]
      to run. A pod is one container, or a few that belong together. web is a pod.
    predict:
      question: The container crashes again. What does the kubelet do?
      options: [It moves the pod, It restarts it here, It gives up]
      answer: b
      feedback:
        a: A pod never moves, and a kubelet looks after only its own node.
        c: It never gives up. It only waits longer after each crash.
    run:
      - fail: container/default/web
      - {check: web is started again, that: {value: {restarts: app=web}, is: 2}, within: 1m}
      - *webIsReady
    explain: >
      The kubelet saw that the container had stopped, and had the runtime start it again. It is
      still the same pod, on the same node.

  - title: One place to ask
    stage: {add: [workers, masters, api-server, kubectl], drop: [worker-1]}
    focus: [API server, kubectl]
    say: >
      With more machines, you would have to log in to each one. So one of them runs the [[API server]], kube-apiserver. The kubelets ask it what to run, and you talk to it
      with the command [[kubectl]].
    task: Remove the pod. Type `:kubectl delete pod web` and press Enter.
    hints:
      - What you type appears at the bottom. You can also click the command.
    solution:
      - kubectl: delete pod web
    run:
      - {check: web is gone, that: {object: {kind: pod, name: web, present: false}}, within: 1m}
    explain: >
      You never touched worker-1. The API server noted your request, the kubelet saw it there, and the
      runtime stopped the container. Everything in Kubernetes works this way.
    notes: The master never calls a worker to give orders. Each kubelet watches the API server.

  - title: A manifest
    focus: [node/worker-2, pod/web]
    setup:
      - ssh: workstation
        run: |
          cat > web.yaml <<END
          apiVersion: v1
          kind: Pod
          metadata: {name: web}
          spec:
            nodeName: worker-1
            containers: [{name: web, image: nginx}]
          END
    say: |
      You write the [[desired state]] in a file, a [[manifest]]. web.yaml has a pod:
      ```
      spec:
        nodeName: worker-1
        containers: [{name: web, image: nginx}]
      ```
    task: |
      Open it with `:nano web.yaml`, and change worker-1 to worker-2.
      Then send it with `:kubectl apply -f web.yaml`.
    hints:
      - Your own editor opens. In nano, Ctrl-X and y save. In vi, press i to type, and then Esc :wq Enter.
      - If web runs on worker-1 already, delete it, and apply the file again.
    solution:
      - ssh: workstation
        run: sed -i s/worker-1/worker-2/ web.yaml && kubectl apply -f web.yaml
    run:
      - {check: web runs on worker-2, that: {pods: {name: web, node: worker-2, ready: 1}}, within: 1m}
    explain: >
      kubectl sent the manifest to the API server. The kubelet on worker-2 saw a pod with its node's
      name, and started it.

  - title: The API server checks
    spoilers: [title]
    focus: [API server]
    say: >
      kubectl is only a web client. Each pod has a URL, and kubectl makes a [[REST]] call to it: GET
      reads, POST creates, and DELETE removes.
    predict:
      question: We ask for a pod named My_Pod, which is no valid name. Who refuses?
      options: [The API server, kubectl, The kubelet]
      answer: a
      feedback:
        b: kubectl only sends the call. Any other program could send it too.
        c: A kubelet hears only of what the API server has accepted.
    run:
      - {kubectl: run My_Pod --image=nginx, exitCode: 1, output: is invalid}
      - {check: Nothing has changed, that: {pods: {count: 1, ready: 1}}}
    slow: write
    explain: >
      The API server checks every call: who asks (authentication), whether they may
      (authorization), and whether it makes sense (validation). One that fails changes nothing.

  - title: The API server restarts
    focus: [API server, Running]
    setup:
      - let: {exits: {exits: master-1/kube-apiserver}}
    say: >
      The API server runs on the [[master]], the node that manages the [[workers]]. Like any
      program, it loses its memory when it crashes. Will it still know about web afterwards?
    task: Crash it with `:kill process/master-1/kube-apiserver`.
    hints:
      - Type the command, or click it. If an earlier try is in the way, type :reset to start again.
    solution:
      - kill: process/master-1/kube-apiserver
    run:
      - check: The API server has crashed
        that: {value: {exits: master-1/kube-apiserver}, above: $(exits)}
        otherwise: it has run all along
      - {until: {apiserver: master-1, ready: true}, within: 1m}
      - wait: 10s
      - {kubectl: get pods, output: web, show: true}
    explain: It started again with an empty memory, and yet it knows web. It must keep its notes somewhere else.

  - title: etcd
    stage: {add: [etcd]}
    focus: [etcd, API server]
    say: >
      It keeps them in [[etcd]], a database. All these nodes form one [[cluster]], and all that it
      knows is stored there. Look at the lines: only the API server has one to etcd.
    predict:
      question: etcd stops. What else stops working?
      options: [kubectl, The pod web, Both, Nothing]
      answer: a
      feedback:
        b: The runtime keeps web running without asking anybody.
        c: The runtime keeps web running without asking anybody.
        d: The API server stores nothing itself, so it cannot take a request.
    run:
      - fail: etcd/master-1
      - {check: The API server cannot work, that: {apiserver: master-1, ready: false}, within: 1m}
      - {kubectl: delete pod web, exitCode: 1, show: true}
    explain: >
      Without etcd, the API server cannot store anything, so kubectl fails. web runs on, because the
      runtime needs neither of them.

  - title: A pod without a node
    stage: {add: [labels, role]}
    focus: [node/worker-2, pod/db]
    setup:
      - heal: etcd/master-1
      - {until: {apiserver: master-1, ready: true}, within: 1m}
      - wait: 1m
      - takeOver: scheduler
      - wait: 3s
      - apply:
          apiVersion: v1
          kind: Pod
          metadata: {name: db}
          spec: {nodeSelector: {disk: ssd}, containers: [{name: db, image: redis}]}
      - wait: 1s
    say: >
      etcd runs again. So far we have named each pod's node. The new pod db only asks for a node with
      the [[label]] disk=ssd. No kubelet starts it until somebody chooses. For now, that is you.
    task: Choose a node for db with the arrow keys, and press Enter.
    hints:
      - Each worker's box shows its label. Backspace takes a wrong move back.
    solution:
      - move: worker-2
    run:
      - {check: db runs where it should, that: {pods: {name: db, node: worker-2, ready: 1}}, within: 1m}
    explain: >
      Your choice went to the API server, and the kubelet on worker-2 saw it there. But nobody wants
      to do that for a thousand pods.

  - title: The scheduler
    stage: {add: [scheduler], drop: [role]}
    focus: [scheduler, pod/cache]
    setup:
      - apply:
          apiVersion: v1
          kind: Pod
          metadata: {name: cache}
          spec: {nodeSelector: {disk: hdd}, containers: [{name: cache, image: redis}]}
      - wait: 1s
    say: >
      The [[scheduler]], kube-scheduler, does it for you. It filters out the nodes that do not fit, such as the master,
      whose [[taint]] keeps your pods away. Of the others, it takes the best.
    predict:
      question: It chooses worker-1 for the pod cache. What does it do then?
      options: [Starts cache there, Calls that kubelet, Tells the API server]
      answer: c
      feedback:
        a: Only a kubelet has containers started.
        b: The scheduler talks only to the API server.
    run:
      - handBack: scheduler
      - {check: cache runs, that: {pods: {name: cache, node: worker-1, ready: 1}}, within: 1m}
    slow: write by scheduler
    explain: >
      Like you, it only wrote the node's name into the pod: it bound the pod to that node. The kubelet on worker-1 did the rest.

  - title: No node fits
    focus: [pod/model, gpu=yes]
    setup:
      - apply:
          apiVersion: v1
          kind: Pod
          metadata: {name: model}
          spec: {nodeSelector: {gpu: "yes"}, containers: [{name: model, image: nginx}]}
      - wait: 2s
    say: >
      The pod model asks for the label gpu=yes. The scheduler has ruled out every node, and each
      one's lower edge says why. The pod waits until something changes.
    task: Give a worker that label, with `:kubectl label node worker-2 gpu=yes`.
    hints:
      - Type the command, or click it. If an earlier try is in the way, type :reset to start again.
    solution:
      - kubectl: label node worker-2 gpu=yes
    run:
      - {check: model runs, that: {pods: {name: model, ready: 1}}, within: 1m}
    explain: Nobody told the scheduler to try again. It watches the API server, and saw the node change.

  - title: A worker dies
    stage: {add: [selection, heartbeats, node-status], drop: [labels]}
    focus: [node/worker-2, pod/db]
    say: >
      What if a whole machine goes? Each kubelet sends a [[heartbeat]] (♥) every 10 seconds. When
      they stop, the master waits a while, and then marks the node [[NotReady]].
    task: worker-2 is selected, and the arrow keys select others. Press f to cut its power.
    hints:
      - Select worker-2 with the arrow keys, and press f.
    solution:
      - fail: node/worker-2
    run:
      - {check: worker-2 is silent, that: {node: worker-2, condition: Ready, status: Unknown}, within: 70s}
    explain: >
      Its pods died with it. If it returns within minutes, its kubelet starts them again. But a pod
      never moves, and nobody starts another db elsewhere: you asked for that very pod.

  - title: Say how many
    stage: {add: [workloads], drop: [selection, heartbeats, node-status]}
    focus: ["want 4, ready 0"]
    setup:
      - heal: node/worker-2
      - {until: {node: worker-2, condition: Ready, status: "True"}, within: 2m}
      - kubectl: delete pods --all
      - takeOver: replicaset-controller
      - wait: 20s
    say: >
      worker-2 is back, and we have removed all pods. This time, do not ask for a pod. Ask for a
      number of like pods, or [[replicas]]. The object for that is a [[Deployment]].
    task: Type `:kubectl create deployment web --image=nginx --replicas=4`.
    hints:
      - &type Type the command, or click it. If an earlier try is in the way, type :reset to start again.
    solution:
      - kubectl: create deployment web --image=nginx --replicas=4
    run:
      - {check: The wish is stored, that: {field: {kind: deployment, name: web, path: spec.replicas, equals: 4}}}
      - wait: 2s
    explain: >
      etcd has the desired state, the Deployment's spec, and no pod appears. Somebody has to compare
      it with the current state, which an object's status reports.

  - title: Desired and current
    stage: {add: [role], drop: [workloads]}
    focus: [node/worker-1]
    say: >
      That is the work of a [[controller]], a control loop that compares desired and current state.
      The Deployment keeps its number in a [[ReplicaSet]], and for now you are the controller for it.
    task: Create pods until web has four. The arrow keys choose a move, and Enter makes it.
    hints:
      - Choose "Create a pod". Each Enter then creates one.
    solution:
      - &create {move: Create a pod}
      - *create
      - *create
      - *create
    run:
      - {check: Four pods are ready, that: {pods: {selector: app=web, count: 4, ready: 4}}, within: 1m}
    explain: >
      You compared two numbers, and acted on the difference. That is all that a controller does. The
      scheduler and the kubelets did the rest.

  - title: The worker dies again
    stage: {add: [controller-manager, heartbeats, node-status, workloads], drop: [role]}
    focus: [node/worker-2, "want 4, ready 4"]
    setup:
      - handBack: replicaset-controller
      - wait: 3s
    say: >
      The real controllers run in the [[controller manager]], kube-controller-manager. One of them [[evicts]] the pods of a
      node that stays NotReady: it deletes them. Now worker-2 loses power again.
    predict:
      question: When are four pods ready again?
      options: [In seconds, In about six minutes, When worker-2 returns]
      answer: b
      feedback:
        a: A silent node may only be slow, so the controllers wait.
        c: That was so for db, which nobody counted. These pods have a ReplicaSet.
    run:
      - fail: node/worker-2
      - check: Four pods are ready on worker-1
        that: {pods: {selector: app=web, node: worker-1, ready: 4}}
        within: 7m
      - {check: That takes about six minutes, that: {value: {since: fault}, atLeast: 5m}}
    explain: >
      The node was NotReady after 50 seconds, and its pods were evicted five minutes later. The
      ReplicaSet's controller then counted too few, and made new ones. That ends part 1.
    notes: >
      The pods did not move. The old ones were deleted, and others with new names replaced them.
      This is a good place for a break. The tour continues here the next time.

  - title: Addresses change
    part: Part 2 of 3
    cluster: &oneMaster {masters: 1, workers: 2}
    stage: {add: [addresses], drop: [heartbeats, node-status, workloads]}
    focus: [node/worker-1]
    setup:
      - &three {kubectl: create deployment web --image=nginx --port=80 --replicas=3}
      - &threeAreReady {until: {pods: {selector: app=web, ready: 3}}, within: 1m}
      - &noteThePods {let: {old: {podNames: app=web}}}
    say: >
      A Deployment runs three web pods, all made from its [[pod template]]. But each has its own IP
      address, at which other pods can reach it. Note the addresses.
    task: Replace all three with `:kubectl delete pods --all`.
    hints: [*type]
    solution:
      - kubectl: delete pods --all
    run:
      - &oldAreGone
        check: The old pods are gone
        that: {value: {remaining: $(old)}, is: 0}
        within: 1m
        otherwise: at least one of the three is still there
      - {check: Three pods are ready, that: {pods: {selector: app=web, ready: 3}}, within: 1m}
    explain: The new pods have new names and new addresses. A client that knew the old ones has lost web.

  - title: A Service
    stage: [application, requests]
    focus: [3 endpoints]
    say: >
      A [[Service]] is one lasting address for changing pods. A controller watches which pods are
      ready, and lists their addresses as the Service's [[endpoints]].
    task: Give web a Service with `:kubectl expose deployment web`.
    hints: [*type]
    solution:
      - &expose {kubectl: expose deployment web}
    run:
      - {check: The Service has three endpoints, that: {endpoints: web, ready: 3}, within: 1m}
      - {check: Requests succeed, that: {traffic: web, atLeast: 100}, within: 10s}
      - {kubectl: get service web, show: true}
    explain: >
      Users inside the cluster call the Service's address, and each request goes to one of its endpoints. The header
      shows how many test requests succeed.

  - title: The address outlives its pods
    stage: [masters, workers, kubectl, api-server, etcd, scheduler, controller-manager, kubelet,
      kube-proxy, addresses, rules, requests]
    focus: [node/worker-1]
    setup: [*noteThePods]
    say: >
      No machine has the Service's address. On every node, [[kube-proxy]] watches the endpoints, and
      writes network rules that send that address to one of them.
    task: Replace the pods again, with `:kubectl delete pods --all`.
    hints: [*type]
    solution:
      - kubectl: delete pods --all
    run:
      - *oldAreGone
      - {until: {endpoints: web, ready: 3}, within: 1m}
      - {check: Requests succeed, that: {traffic: web, atLeast: 100}, within: 10s}
      - wait: 2s
    slow: request web
    explain: >
      Requests failed while no pod was ready. Now the client calls the same address as before, and
      reaches a new pod. The controller has changed the endpoints, and each kube-proxy its rules.

  - title: The master dies
    focus: [node/master-1, requests 100%]
    say: >
      The API server, etcd, the scheduler and the controller manager make up the [[control plane]].
      They run on our only master, which now loses power.
    predict:
      question: What happens to the users' requests?
      options: [They all succeed, Some of them fail, They all fail]
      answer: a
      feedback:
        b: The pods and the network rules are all on the workers.
        c: A request to a Service never passes through a master.
    run:
      - track: {worst: {min: {traffic: web}}}
      - fail: node/master-1
      - wait: 20s
      - {check: Every request succeeds, that: {value: worst, is: 100}}
      - {kubectl: get pods, exitCode: 1}
    slow: request web
    explain: >
      The rules and the pods are on the workers, so web keeps serving. But kubectl gets no answer,
      and if a worker died now, nobody would replace its pods.
    notes: Course notes often say that the cluster "goes down". A lost control plane stops no running pod.

  - title: Three masters
    cluster: {masters: 3, workers: 2}
    stage: [masters, workers, kubectl, api-server, etcd, scheduler, controller-manager, selection]
    focus: [node/master-2]
    setup: [*three, *threeAreReady]
    say: >
      So we run three masters. All three API servers work at once. Each has a [[member]] of etcd
      beside it, with a whole copy of the data.
    task: master-2 is selected. Press f to cut its power.
    hints:
      - Select master-2 with the arrow keys, and press f.
    solution:
      - fail: node/master-2
    run:
      - {check: master-2 is silent, that: {node: master-2, condition: Ready, status: Unknown}, within: 90s}
      - {kubectl: get deployment web, show: true}
    explain: >
      kubectl still works, through another API server. But the copies must never disagree. etcd
      sees to that by a method named [[Raft]].
    notes: No master "syncs the others". Only etcd's members copy anything, as the next scene shows.

  - title: One write, step by step
    stage: {add: [raft, workloads], drop: [selection, scheduler, controller-manager, workers]}
    focus: [etcd/$(leader)]
    setup:
      - let: {leader: {leader: etcd}}
    say: >
      In Raft, one member is the [[leader]], now $(leader). Every write goes through it. It
      sends the write to the others, its [[followers]], and counts who has it.
    task: Write something, with `:kubectl scale deployment web --replicas=4`.
    hints: [*type]
    solution:
      - kubectl: scale deployment web --replicas=4
    run:
      - {check: The write is stored, that: {field: {kind: deployment, name: web, path: spec.replicas, equals: 4}}}
    slow: write
    explain: >
      The leader did not wait for master-2. Two of three members had the write, and only then did
      kubectl hear that it was stored.

  - title: The quorum
    focus: [etcd/$(leader), no quorum]
    setup:
      - wait: 10s
      - let: {other: {follower: 1}}
    say: >
      A write is [[committed]] once a [[quorum]] has it: more than half of all members. One is down
      already. Now the follower on $(other) stops too, and we create a Deployment, shop.
    predict:
      question: What does the leader do with the write?
      options: [It commits it alone, It cannot commit it]
      answer: b
      feedback:
        a: The others may only be cut off, and could commit other writes of their own.
    run:
      - fail: etcd/$(other)
      - {kubectl: 'create deployment shop --image=nginx:1.27 --server=https://$(leader):6443', exitCode: 1}
      - {check: etcd has no quorum, that: {etcd: {quorum: false}}, within: 10s}
    slow: write
    explain: >
      One of three is no quorum, so kubectl gets an error. But the leader keeps the write, and may
      still commit it later. Three members survive one failure, and five survive two.
    notes: >
      kubectl scale would not get that far. It reads the Deployment first, and a read needs a quorum too.

  - title: An election
    spoilers: [say]
    stage: {add: [selection]}
    focus: [node/$(leader), shop]
    setup:
      - heal: node/master-2
      - heal: etcd/$(other)
      - {until: {etcd: {healthy: 3}}, within: 2m}
      - wait: 1m
      - let: {leader: {leader: etcd}}
    say: >
      The members are back, and our write was committed after all: shop exists. So an error does
      not mean "not written". And if the leader dies? A follower asks for votes, and with a quorum it
      leads for a new [[term]].
    task: The leader, $(leader), is selected. Press f to cut its power.
    hints:
      - Select $(leader) with the arrow keys, and press f.
    solution:
      - fail: node/$(leader)
    run:
      - {check: A follower is elected, that: {leader: etcd, isNot: $(leader)}, within: 10s}
    slow: election
    explain: >
      Writes paused for a second or two, and none was lost. Each committed write is on a quorum, and
      a member that lacks one cannot win.

  - title: One scheduler at a time
    stage: [masters, workers, kubectl, api-server, etcd, scheduler, controller-manager,
      leaders, node-status, selection, master-agents, kubelet, runtime, kube-proxy]
    focus: [node/$(old)]
    setup:
      - heal: node/$(leader)
      - {until: {etcd: {healthy: 3}}, within: 2m}
      - wait: 1m
      - let: {old: {leader: kube-scheduler}}
    say: >
      Three masters give [[high availability]]. Their components are pods too, so each runs a kubelet,
      a runtime and a proxy. But three schedulers would get in each other's way. So only one leads,
      and only its box is now filled. It holds a [[Lease]], a lock that expires.
    task: All are back, and the leading scheduler's machine is selected. Press f to cut its power.
    hints:
      - Select $(old) with the arrow keys, and press f.
    solution:
      - fail: node/$(old)
    run:
      - {check: Another scheduler leads, that: {leader: kube-scheduler, isNot: $(old)}, within: 1m}
    explain: >
      This is leader election. The Lease ran out after 15 seconds, and another scheduler took it. It had nothing to copy from
      the dead one, because all is in etcd. Controller managers do the same.

  - title: External etcd
    cluster: {masters: 3, workers: 2, etcd: external}
    stage: [masters, kubectl, api-server, etcd, scheduler, controller-manager, leaders, raft]
    focus: [etcd-1, etcd-2, etcd-3, worker-1 labeled]
    say: >
      So far etcd was [[stacked]]: a master took its member with it. In this cluster it is external.
      Its members have three machines of their own, at the top.
    predict:
      question: Two masters lose power. Can we still change the cluster?
      options: [One master is enough, Two masters are needed]
      answer: a
      feedback:
        b: Only etcd needs a quorum, and all its members still run.
    run:
      - fail: node/master-1
      - fail: node/master-2
      - wait: 20s
      - {check: One API server is ready, that: {value: {apiServers: ready}, is: 1}}
      - {kubectl: label node worker-1 rack=a, show: true}
    explain: Only etcd needs a quorum. Keeping it apart costs three more machines. That ends part 2.
    notes: Another good place for a break.

  - title: Reaching it from outside
    part: Part 3 of 3
    cluster: *oneMaster
    stage: [masters, workers, kubectl, api-server, etcd, controller-manager, cloud-controller-manager,
      cloud, kube-proxy]
    focus: [cloud controller, 1 load balancer]
    setup: [*three, *threeAreReady]
    say: >
      A Service's address works only inside the cluster. Users outside need a [[load balancer]],
      which a cloud provider runs. The [[cloud controller manager]] orders one for each Service that asks.
    task: Type `:kubectl expose deployment web --type=LoadBalancer`.
    hints: [*type]
    solution:
      - kubectl: expose deployment web --type=LoadBalancer
    run:
      - check: The Service has an address outside
        that: {field: {kind: service, name: web, path: status.loadBalancer.ingress}}
        within: 3m
      - wait: 15s
    slow: request web
    explain: >
      The cloud controller asked the cloud, and wrote the answer into the Service. It carries no
      request itself. A cluster on your own machines may have none.

  - title: Namespaces and accounts
    stage: [masters, kubectl, api-server, controller-manager, application, serviceaccounts]
    focus: [controller manager, account default]
    setup:
      - kubectl: delete service web
      - kubectl: scale deployment web --replicas=1
      - wait: 1m
    say: >
      Programs in pods call the API server too, and it asks who they are. Their identity is a
      [[service account]]. web's one remaining pod has the account default. Each [[namespace]], a
      folder for objects, needs its own.
    task: Make a namespace with `:kubectl create namespace shop`.
    hints: [*type]
    solution:
      - kubectl: create namespace shop
    run:
      - wait: 1s
      - check: shop has an account
        that: {object: {kind: serviceaccount, namespace: shop, name: default}}
        within: 5s
    explain: A controller saw a namespace without an account, and made one. It is the same loop as ever.

  - title: A pod uses its token
    stage: [masters, workers, api-server, kubelet, application, serviceaccounts]
    focus: [API server]
    setup:
      - kubectl: run app --image=bitnami/kubectl -n shop --command -- sleep infinity
      - {until: {pods: {name: app, namespace: shop, ready: 1}}, within: 1m}
    say: >
      The pod app runs in shop. Its kubelet has put a [[token]] into it, a signed file that names
      the account. Now app sends that token, and asks the API server for another pod.
    predict:
      question: What does the API server do?
      options: [It does not know the caller, It knows it and refuses, It knows it and obeys]
      answer: b
      feedback:
        a: The token proves who calls.
        c: A token only says who calls. A new account may do almost nothing.
    run:
      - {kubectl: exec app -n shop -- kubectl run other --image=nginx, exitCode: 1, output: "serviceaccount:shop:default"}
      - {check: No other pod exists, that: {object: {kind: pod, namespace: shop, name: other, present: false}}}
    slow: write
    explain: >
      The token passed the first check: who asks? The account failed the second: may it do that? Your
      own calls go through the same checks.
    notes: Lesson L21 has more about rights.

  - title: Who signs, and who allows
    edition: 3
    stage: [masters, kubectl, api-server, access]
    focus: [reader]
    setup:
      - kubectl: create role reader --verb=list --resource=pods -n shop
    say: >
      app cannot write itself a better token. The API server signs each one, with a key that only the
      masters have. Rights come from [[RBAC]] instead: the role reader allows listing pods, and a
      RoleBinding gives a role to an account.
    task: |
      Bind it, with
      `:kubectl create rolebinding app-reads --role=reader --serviceaccount=shop:default -n shop`.
    hints: [*type]
    solution:
      - kubectl: create rolebinding app-reads --role=reader --serviceaccount=shop:default -n shop
    run:
      - check: The account may list pods
        that: {user: "system:serviceaccount:shop:default", namespace: shop, can: list pods}
        within: 5s
      - {kubectl: exec app -n shop -- kubectl get pods -o name, show: true}
      - {kubectl: exec app -n shop -- kubectl get pods --token=made-up, exitCode: 1, show: true}
    explain: >
      The same token now lists pods, because a RoleBinding names its account. A token without the API
      server's signature names nobody. The controller manager used to create a lasting token for each
      account. Now the API server signs one for each pod, and it expires.
    notes: >
      Many course notes still say that the controller manager creates the tokens. Since Kubernetes 1.24,
      it does so only if you ask for a lasting one.

  - title: Inside etcd
    stage: [masters, kubectl, etcdctl, api-server, etcd, /color, /registry/pods/shop]
    focus: [etcd, /registry/pods/shop/app]
    say: >
      etcd knows nothing of pods. It holds keys with values, and the API server keeps each object
      under one key. The command [[etcdctl]] goes to etcd directly, past all checks.
    task: Store a key of your own, with `:etcdctl put /color green`.
    hints: [*type]
    solution:
      - etcdctl: put /color green
    run:
      - check: etcd has green under /color
        that: {value: {key: /color}, is: green}
      - {etcdctl: get /registry/pods/shop --prefix --keys-only, show: true}
    explain: That is the key of the pod app. Whoever can reach etcd can change anything, so it is well guarded.

  - title: Revisions
    view: etcd
    stage: []
    filter: color
    focus: [compacted up to $(red), red, blue]
    setup:
      - etcdctl: put /color red
      - let: {red: {etcd: revision}}
    say: >
      etcd is append-only: each write gets a number, its [[revision]], and overwrites nothing. Old
      values would fill the disk, so [[compaction]] discards them. Your key /color was green, and we have made it
      red.
    task: Change it again, with `:etcdctl put /color blue`.
    hints: [*type]
    solution:
      - etcdctl: put /color blue
    run:
      - {check: /color is blue, that: {value: {key: /color}, is: blue}}
      - etcdctl: compact $(red)
    explain: >
      blue is a new revision. We then compacted up to red, so green is gone for good: revisions are no
      backup. etcd reuses that space, but its file shrinks only when you defragment it.
    notes: >
      A kubelet that was cut off asks for all since the last revision that it saw. Lesson L18
      defragments.

  - title: What an old revision is good for
    edition: 3
    stage: []
    filter: color
    focus: [compacted up to $(blue), blue]
    setup:
      - let: {blue: {etcd: revision}}
    say: >
      A component that was cut off asks for every change since the last revision that it saw, and
      misses nothing. You can look back too: red is still there, at revision $(red).
    task: Read it with `:etcdctl get /color --rev=$(red)`. Then discard it with `:etcdctl compact $(blue)`.
    hints: [*type]
    solution:
      - etcdctl: get /color --rev=$(red)
      - etcdctl: compact $(blue)
    run:
      - {check: The history is compacted, that: {value: {etcd: compacted}, atLeast: $(blue)}, within: 5s}
      - {etcdctl: get /color --rev=$(red), exitCode: 1, output: compacted}
    explain: >
      red can no longer be read. A component that asks for so old a revision gets an error, and must
      list everything again.

  - title: Somebody deletes the wrong thing
    cluster: *oneMaster
    view: overview
    stage: [masters, workers, kubectl, api-server, etcd, scheduler, controller-manager, kubelet,
      workloads, snapshot]
    focus: [deployment/web]
    setup:
      - *three
      - *threeAreReady
    say: >
      More members do not help against a mistake: they all copy it. So we save a [[snapshot]], a file
      with all of etcd. Then we delete web, create a Deployment named new, stop the control plane, and
      restore the snapshot.
    predict:
      question: Which Deployments exist afterwards?
      options: [Both, Only new, Only web]
      answer: c
      feedback:
        a: A restore does not merge, and new is not in the snapshot.
        b: The snapshot was saved before web was deleted.
    run:
      - etcdctl: snapshot save backup.db
      - kubectl: delete deployment web
      - kubectl: create deployment new --image=nginx
      - until: {pods: {selector: app=new, ready: 1}}
      - wait: 2m
      - fail: process/master-1/kube-controller-manager
      - fail: process/master-1/kube-scheduler
      - fail: process/master-1/kube-apiserver
      - etcdutl: snapshot restore backup.db --bump-revision 1000000000 --mark-compacted
      - {check: web is back, that: {object: {kind: deployment, name: web}}, within: 10s}
      - {check: new is gone, that: {object: {kind: deployment, name: new, present: false}}}
      - heal: all
      - {until: {phantoms: 0}, within: 3m}
      - wait: 30s
    explain: >
      A restore replaces all of etcd. It undoes the mistake, and every other write since the snapshot.
      The other components start afresh, so that none acts on what it knew before.
    notes: Lesson L07 shows why a restore needs the two flags that this one used.

  - title: Your own backup
    edition: 2
    cluster: *oneMaster
    focus: [deployment/web]
    setup: [*three, *threeAreReady]
    say: >
      Now it is your turn. A second tool, etcdutl, restores snapshots. Afterwards, we restart the
      control plane for you.
    task: |
      Save it with `:etcdctl snapshot save tour.db`.
      Make the mistake with `:kubectl delete deployment web`. Then undo it with
      `:etcdutl snapshot restore tour.db --bump-revision 1000000000 --mark-compacted`.
    hints:
      - Click each command, and press Enter. If you deleted web before you saved, type :reset to start again.
    notes: Outside a class, tour.db is a real file in the folder that Orrery was started in.
    solution:
      - etcdctl: snapshot save tour.db
      - kubectl: delete deployment web
      - wait: 5s
      - etcdutl: snapshot restore tour.db --bump-revision 1000000000 --mark-compacted
    run:
      - check: etcd is restored, with both flags
        that: {etcd: {revisionAtLeast: 1000000000}}
        otherwise: not yet
      - {check: etcd has web, that: {object: {kind: deployment, name: web}}}
      - kill: process/master-1/kube-controller-manager
      - kill: process/master-1/kube-scheduler
      - kill: process/master-1/kube-apiserver
      - expect: {value: {exits: master-1/kube-apiserver}, atLeast: 1}
      - {until: {value: {copies: web}, is: 3}, within: 3m}
      - wait: 30s
    explain: >
      The two flags make all who watch read everything again. On a real cluster, stop the control plane
      first. Save snapshots regularly, and keep them on another machine.

  - title: Who compacts etcd
    spoilers: [title]
    edition: 4
    cluster: *oneMaster
    view: etcd
    stage: []
    filter: color
    focus: [compacted up to $(compacted), red]
    setup:
      - etcdctl: put /color green
      - etcdctl: put /color red
      - let: {red: {etcd: revision}}
    say: >
      Three questions are left. You have compacted etcd by hand, but every heartbeat adds a revision,
      day and night. Here /color was green, and is red. We type nothing for ten minutes.
    predict:
      question: What becomes of green?
      options: [The API server has it discarded, It stays until etcd is full]
      answer: a
      feedback:
        b: A full etcd refuses writes. It discards nothing unless it is told to.
    run:
      - wait: 10m
      - {check: The history is compacted, that: {value: {etcd: compacted}, atLeast: $(red)}, within: 30s}
      - let: {compacted: {etcd: compacted}}
    explain: >
      Every five minutes, the API server tells etcd to compact up to the revision of five minutes
      before. So etcd stays small, and a component that was briefly cut off can still catch up.
    notes: etcd can compact by itself, but kubeadm leaves that off. Nobody defragments for you.

  - title: A machine is gone for good
    edition: 4
    cluster: *oneMaster
    view: overview
    stage: [masters, workers, api-server, scheduler, controller-manager, cloud-controller-manager, cloud,
      node-readiness, workloads]
    focus: [cloud controller]
    setup: [*three, *threeAreReady]
    say: >
      What else does the cloud controller manager do? A silent node may return, so its pods wait five
      minutes. Only the cloud knows whether its machine still exists.
    task: Delete a machine at the cloud provider, with `:fail cloud/worker-2`.
    hints: [*type]
    solution:
      - fail: cloud/worker-2
    run:
      - {check: The node is removed, that: {object: {kind: node, name: worker-2, present: false}}, within: 2m}
      - {until: {pods: {selector: app=web, node: worker-1, ready: 3}}, within: 2m}
    explain: >
      The cloud controller asked the cloud about the silent node, and removed it. So its pods were
      replaced sooner. It also asks for each new node's address and place, and has the cloud route
      the pods' addresses to their nodes.

  - title: Why a master has a kubelet
    spoilers: [title, run]
    edition: 4
    cluster: *oneMaster
    stage: [masters, api-server, etcd, scheduler, controller-manager, master-agents, kubelet, runtime,
      kube-proxy]
    focus: [kubelet, scheduler]
    say: >
      And who starts the control plane? Its components are containers, so a master needs a runtime.
      Its kubelet reads their pods from files on its disk: they are [[static pods]].
    predict:
      question: That kubelet stops, and the scheduler crashes. Who restarts the scheduler?
      options: [The controller manager, The runtime, Nobody]
      answer: c
      feedback:
        a: A controller only writes to the API server. It starts no container.
        b: The runtime restarts nothing by itself, as the first scene showed.
    run:
      - fail: process/master-1/kubelet
      - kill: process/master-1/kube-scheduler
      - wait: 30s
      - {check: The scheduler stays down, that: {leader: kube-scheduler, exists: false}}
    explain: >
      The scheduler stays down for as long as the kubelet does. A kubelet starts the API
      server too, from a file, as nobody else could. And kube-proxy runs here as on every node, so that
      programs on a master can reach a Service.
    notes: These are static pods. The kubelet, the runtime and kube-proxy are no part of the control plane.

  - title: The whole dashboard
    cluster: {masters: 3, workers: 3}
    stage: none
    layout: picture
    focus: [deployment/web]
    setup:
      - *three
      - *expose
      - until: {endpoints: web, ready: 3}
      - wait: 2s
    say: >
      This is Orrery's own screen, and you know most of it. Click a word to have it explained. An
      [[EndpointSlice]] lists a Service's endpoints. A [[rollout]] replaces pods with a new version,
      while scaling only changes their number.
    task: Type `:kubectl scale deployment web --replicas=6`, and see who acts.
    hints: [*type]
    solution:
      - kubectl: scale deployment web --replicas=6
    run:
      - {check: Six pods are ready, that: {pods: {selector: app=web, ready: 6}}, within: 1m}
      - wait: 3s
    explain: >
      You asked the API server, which wrote to etcd. Controllers made pods, the scheduler chose their
      nodes, and kubelets ran them. Next comes `:lesson L01`.
