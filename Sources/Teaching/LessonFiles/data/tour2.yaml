apiVersion: orrery/v1
kind: Lesson
metadata:
  name: tour2
  title: Kubernetes, from one container up
  description: Name each component, say what it does, and predict what stops without it.
  minutes: 30
  level: beginner
cluster:
  machines:
    - {name: master-1, role: master}
    - {name: worker-1, labels: {disk: hdd}}
    - {name: worker-2, labels: {disk: ssd}}
scenes:
  - title: A container crashes
    part: Part 1 of 2
    stage: [worker-1, runtime]
    focus: [node/worker-1, 1 restart]
    setup:
      - &web
        apply:
          apiVersion: v1
          kind: Pod
          metadata: {name: web, labels: {app: web}}
          spec: {nodeName: worker-1, containers: [{name: web, image: nginx}]}
      - &webIsReady {until: {pods: {name: web, ready: 1}}}
    say: |
      The box below is a machine, and web is a container that runs on it. The [[runtime]], containerd, started it, as Docker would. Kubernetes calls a machine a [[node]], and one that runs your containers a [[worker]].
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
      With more machines, you would have to log in to each one. So they form a [[cluster]], which a
      [[master]] manages. Its [[API server]] is the one place to ask: the kubelets ask it what to
      run, and you talk to it with the command [[kubectl]].
    task: Remove the pod. Type `:kubectl delete pod web` and press Enter.
    hints:
      - The colon opens a command line at the bottom. You can also click the command.
    solution:
      - kubectl: delete pod web
    run:
      - {check: web is gone, that: {object: {kind: pod, name: web, present: false}}, within: 1m}
    explain: >
      You never touched worker-1. The API server noted your wish, the kubelet saw it there, and the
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
      You say what you want in a file, a [[manifest]]. web.yaml describes a pod:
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
    focus: [API server, already exists]
    say: The API server does not just take notes. It asks who you are, whether you may, and whether your request makes sense.
    predict:
      question: We ask for a second pod named web. What happens?
      options: [It runs beside the first, It replaces the first, It is refused]
      answer: c
      feedback:
        a: A name stands for one pod only.
        b: Asking for a new pod never changes an existing one.
    run:
      - {kubectl: run web --image=nginx, exitCode: 1, output: already exists, show: true}
      - {check: The first pod is untouched, that: {pods: {name: web, node: worker-2, ready: 1}}}
    explain: A request that is refused changes nothing. No kubelet ever hears of it.

  - title: The API server restarts
    focus: [API server, Running]
    say: The API server is a program like any other, and it loses its memory when it crashes. Will it still know about web afterwards?
    task: Crash it with `:kill process/master-1/kube-apiserver`.
    hints:
      - Type the colon and the command, or click it, and press Enter.
    solution:
      - kill: process/master-1/kube-apiserver
    run:
      - {check: The API server has crashed, that: {apiserver: master-1, ready: false}}
      - {until: {apiserver: master-1, ready: true}, within: 1m}
      - wait: 10s
      - {kubectl: get pods, output: web, show: true}
    explain: It started again with an empty memory, and yet it knows web. It must keep its notes somewhere else.

  - title: etcd
    stage: {add: [etcd]}
    focus: [etcd, API server]
    say: >
      It keeps them in [[etcd]], a database. Everything that the cluster knows is stored there. Look
      at the lines: only the API server has one to etcd.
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
      - {kubectl: delete pod web, exitCode: 1}
    explain: >
      Without etcd, the API server cannot store anything, so kubectl fails. web runs on, because the
      runtime needs neither of them.

  - title: A pod without a node
    cluster: new
    stage: {add: [labels, role]}
    focus: [node/worker-2, pod/db]
    setup:
      - *web
      - *webIsReady
      - takeOver: scheduler
      - wait: 3s
      - apply:
          apiVersion: v1
          kind: Pod
          metadata: {name: db}
          spec: {nodeSelector: {disk: ssd}, containers: [{name: db, image: redis}]}
      - wait: 1s
    say: >
      So far we have named each pod's node. The new pod db names none: it only asks for a node with
      the [[label]] disk=ssd. No kubelet starts it until somebody chooses. For now, that is you.
    task: Choose a node for db with the arrow keys, and press Enter.
    hints:
      - Each worker's box shows its label. If db is on the wrong one, type :reset to start again.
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
      The [[scheduler]] does it for you. It rules out the nodes that do not fit, such as the master,
      whose [[taint]] keeps your pods away. Of the others, it takes the best.
    predict:
      question: It chooses worker-1 for the pod cache. What does it do then?
      options: [Starts cache there, Calls that kubelet, Tells the API server]
      answer: c
      feedback:
        a: Only a kubelet has containers started.
        b: Look at the lines. The scheduler has only one, to the API server.
    run:
      - handBack: scheduler
      - {check: cache runs, that: {pods: {name: cache, node: worker-1, ready: 1}}, within: 1m}
    explain: >
      Like you, it only wrote the node's name into the pod. The kubelet on worker-1 did the rest.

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
      - Type the colon and the command, or click it, and press Enter.
    solution:
      - kubectl: label node worker-2 gpu=yes
    run:
      - {check: model runs, that: {pods: {name: model, ready: 1}}, within: 1m}
    explain: Nobody told the scheduler to try again. It watches the API server, and saw the node change.

  - title: A worker dies
    stage: {add: [selection], drop: [labels]}
    focus: [node/worker-2, pod/db]
    say: The kubelet restarts a container that crashes. But what if the whole machine goes, kubelet and all?
    task: worker-2 is selected, and the arrow keys select others. Press f to cut its power.
    hints:
      - Select worker-2 with the arrow keys, and press f.
    solution:
      - fail: node/worker-2
    run:
      - {check: worker-2 is silent, that: {node: worker-2, condition: Ready, status: Unknown}, within: 70s}
    explain: >
      db is dead, and it stays dead. You asked for that one pod, and a pod never moves. Nobody knows
      that you want a db to be running.

  - title: Desired and current
    cluster: new
    stage: {add: [controller-manager, role], drop: [selection]}
    focus: [controller manager, node/worker-1]
    setup:
      - takeOver: replicaset-controller
      - wait: 3s
      - kubectl: create deployment web --image=nginx --replicas=4
      - wait: 1s
    say: >
      So state a [[desired state]]: our [[Deployment]] wants four [[replicas]] of web, and keeps that
      number in a [[ReplicaSet]]. The [[controller manager]] runs [[controllers]], loops that compare
      what is wanted with what there is. The one that counts pods is you, for now.
    task: Press Enter until web has four pods.
    hints:
      - With "Create a pod" chosen, each Enter creates one pod.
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
    stage: {add: [heartbeats, node-status, workloads], drop: [role]}
    focus: [node/worker-2, "want 4, ready 4"]
    setup:
      - handBack: replicaset-controller
      - wait: 3s
    say: >
      The real controller is back. Each kubelet sends a [[heartbeat]] (♥) every 10 seconds. If they stop, a controller marks the
      node [[NotReady]], and later [[evicts]] its pods. worker-2 loses power.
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
      ReplicaSet's controller then counted too few, and made new ones.
    notes: The pods did not move. The old ones were deleted, and others with new names replaced them.

  - title: Accounts and tokens
    cluster: new
    stage: {drop: [heartbeats, node-status, workloads]}
    focus: [controller manager, serviceaccount/default]
    say: >
      Other controllers do small chores. A pod that talks to the API server needs an identity, a
      [[service account]], and proves it with a [[token]]. Each [[namespace]], a folder for your
      pods, needs such an account.
    task: Make a namespace with `:kubectl create namespace shop`.
    hints:
      - Type the colon and the command, or click it, and press Enter.
    solution:
      - kubectl: create namespace shop
    run:
      - check: shop has an account
        that: {object: {kind: serviceaccount, namespace: shop, name: default}}
        within: 5s
      - kubectl: run app --image=nginx -n shop
      - {until: {pods: {name: app, namespace: shop, ready: 1}}, within: 1m}
      - {kubectl: get serviceaccounts -n shop -o name, show: true}
      - {kubectl: exec app -n shop -- ls /var/run/secrets/kubernetes.io/serviceaccount, show: true}
    explain: >
      A controller made the account. We then started a pod, app, and the kubelet gave it its token.
      That ends part 1.
    notes: A good place for a break. The tour continues here the next time.

  - title: Addresses change
    part: Part 2 of 2
    cluster: new
    stage: {add: [addresses]}
    focus: [node/worker-1]
    setup:
      - &three {kubectl: create deployment web --image=nginx --port=80 --replicas=3}
      - &threeAreReady {until: {pods: {selector: app=web, ready: 3}}}
      - let: {old: {podName: app=web}}
    say: A Deployment runs three web pods. Each has its own IP address, at which other pods can reach it. Note the addresses.
    task: Replace all three with `:kubectl delete pods --all`.
    hints:
      - Type the colon and the command, or click it, and press Enter.
    solution:
      - kubectl: delete pods --all
    run:
      - {check: The old pods are gone, that: {object: {kind: pod, name: $(old), present: false}}, within: 1m}
      - {until: {pods: {selector: app=web, ready: 3}}, within: 1m}
    explain: The new pods have new names and new addresses. A client that knew the old ones has lost web.

  - title: A Service
    stage: {add: [kube-proxy, application, requests], drop: [addresses]}
    focus: [3 endpoints, kube-proxy]
    say: >
      A [[Service]] is one lasting address for changing pods. A controller lists the ready pods as
      its [[endpoints]]. On every node, [[kube-proxy]] turns that list into network rules.
    task: Give web a Service with `:kubectl expose deployment web`.
    hints:
      - Type the colon and the command, or click it, and press Enter.
    solution:
      - &expose {kubectl: expose deployment web}
    run:
      - {check: The Service has three endpoints, that: {endpoints: web, ready: 3}, within: 10s}
      - {check: Requests succeed, that: {traffic: web, atLeast: 100}, within: 10s}
    explain: >
      Read the lowest picture from the left: users call the Service, and its rules pass each request
      to one pod. Above, you see how many test requests succeed, with a bar of their history.

  - title: Reaching it from outside
    stage: {add: [cloud-controller-manager, cloud], drop: [application]}
    focus: [cloud controller, 1 load balancer]
    say: >
      Users on the internet need a [[load balancer]], which a cloud provider runs outside the
      cluster. The [[cloud controller manager]] orders one for each Service that asks.
    task: Type `:kubectl expose deployment web --name=public --type=LoadBalancer`.
    hints:
      - Type the colon and the command, or click it, and press Enter.
    solution:
      - kubectl: expose deployment web --name=public --type=LoadBalancer
    run:
      - check: The Service has an address outside
        that: {field: {kind: service, name: public, path: status.loadBalancer.ingress}}
        within: 3m
      - wait: 15s
    explain: >
      Only the cloud controller talks to the cloud. A cluster on your own machines may have none.

  - title: The master dies
    cluster: new
    stage: {add: [workloads], drop: [cloud-controller-manager, cloud]}
    focus: [node/master-1, requests 100%]
    setup: &served
      - *three
      - *expose
      - until: {endpoints: web, ready: 3}
      - wait: 2s
    say: All that runs on the master is called the [[control plane]]. Our only master loses power.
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
    explain: >
      The pods keep serving. But kubectl gets no answer, and if a worker died now, nobody would
      replace its pods. Nothing is changed or repaired.
    notes: Course notes often say that the cluster "goes down". A lost control plane stops no running pod.

  - title: Three masters
    cluster: &threeMasters {masters: 3, workers: 2}
    stage: {add: [leaders, load-balancer, master-agents, selection], drop: [workloads]}
    focus: [node/$(old), kubelet]
    setup:
      - *three
      - *expose
      - until: {endpoints: web, ready: 3}
      - let: {old: {leader: kube-controller-manager}}
    say: >
      For [[high availability]] we run three masters. Like all nodes, they have a kubelet, a runtime
      and a proxy. All API servers work at once, behind a load balancer. But schedulers and
      controllers lead only with a [[Lease]], a lock that expires.
    task: The controllers on $(old) lead. It is selected. Press f to cut its power.
    hints:
      - Select $(old) with the arrow keys, and press f.
    solution:
      - fail: node/$(old)
    run:
      - {check: Other controllers lead, that: {leader: kube-controller-manager, isNot: $(old)}, within: 1m}
      - {until: {leader: kube-scheduler, isNot: $(old)}, within: 1m}
    explain: >
      The Lease ran out after 15 seconds, and another master took it. It had nothing to copy from the
      dead one, because all that the cluster knows is in etcd.
    notes: No master "syncs the others". Only etcd's servers copy anything, as the next scene shows.

  - title: Three copies must agree
    cluster: *threeMasters
    stage: {add: [raft, members], drop: [master-agents, selection, requests, kubelet, runtime, kube-proxy]}
    focus: [etcd/$(new), leader]
    setup:
      - let: {old: {leader: etcd}}
    say: >
      Each master has one [[member]] of etcd. They agree by [[Raft]]: they elect a [[leader]] for
      a [[term]], and its [[followers]] copy each write, as an entry. It counts once a [[quorum]] has it,
      which is more than half. The leader, $(old), loses power.
    predict:
      question: What happens to writes?
      options: [They stop until it returns, They pause for seconds, The last ones are lost]
      answer: b
      feedback:
        a: The other two are a quorum, so they can elect a leader.
        c: A write that counted is on at least one of the other two.
    run:
      - fail: node/$(old)
      - {check: A follower is elected, that: {leader: etcd, isNot: $(old)}, within: 6s}
      - let: {new: {leader: etcd}}
      - wait: 1s
    explain: The followers missed their leader, and elected $(new). Two of three are a quorum, so nothing was lost.

  - title: The quorum
    stage: {add: [selection]}
    focus: [node/$(new), no quorum]
    say: >
      Our etcd is [[stacked]]: its members run on the masters, so a master takes its member with it.
      One is down already.
    task: Cut the power of $(new) too. Press f, and then y to confirm.
    hints:
      - Select $(new) with the arrow keys, press f, and then y.
    solution:
      - fail: node/$(new)
    run:
      - {check: etcd has no quorum, that: {etcd: {quorum: false}}, within: 10s}
      - {check: No API server is ready, that: {value: {apiServers: ready}, is: 0}, within: 1m}
    explain: >
      The last master runs, but one member of three is no quorum, so nothing can be written. Three
      members survive one failure, and five survive two.

  - title: External etcd
    cluster: {masters: 3, workers: 2, etcd: external}
    stage: {drop: [selection, members]}
    focus: [etcd-1, etcd-2, etcd-3, shop created]
    say: In this cluster etcd is external. Its members have three machines of their own, at the top.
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
      - {kubectl: create namespace shop, show: true}
    explain: Only etcd needs a quorum. Keeping it apart costs three more machines.

  - title: Revisions
    cluster: &oneMaster {masters: 1, workers: 2}
    view: etcd
    stage: []
    filter: color
    focus: [compacted up to $(red), red, blue]
    setup:
      - etcdctl: put /color green
      - etcdctl: put /color red
      - let: {red: {etcd: revision}}
    say: >
      This is the inside of etcd: keys with values. Each write gets a number, its [[revision]], and
      old values stay until [[compaction]] discards them. The key /color was green, and is red.
      [[etcdctl]] talks to etcd directly.
    task: Change it with `:etcdctl put /color blue`.
    hints:
      - Type the colon and the command, or click it, and press Enter.
    solution:
      - etcdctl: put /color blue
    run:
      - {etcdctl: get /color, output: blue}
      - {check: /color has a new revision, that: {value: {etcd: revision}, above: $(red)}}
      - etcdctl: compact $(red)
    explain: >
      blue is a new revision. We then compacted up to red, so green is gone for good. Revisions let
      a watcher catch up on what it has missed, but they are no backup.

  - title: Somebody deletes the wrong thing
    cluster: *oneMaster
    view: overview
    stage: [masters, workers, kubectl, api-server, etcd, scheduler, controller-manager, kubelet, runtime, kube-proxy, workloads]
    focus: [deployment/web]
    setup:
      - *three
      - *threeAreReady
    say: >
      More members do not help against a mistake: they all copy it. So we save a [[snapshot]] with
      etcdctl. Then we delete web, create a Deployment named new, and restore the snapshot.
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
      - etcdutl: snapshot restore backup.db --bump-revision 1000000000 --mark-compacted
      - {check: web is back, that: {object: {kind: deployment, name: web}}, within: 10s}
      - {check: new is gone, that: {object: {kind: deployment, name: new, present: false}}}
      - {until: {phantoms: 0}, within: 3m}
      - wait: 30s
    explain: A restore replaces all of etcd. It undoes the mistake, and every other write since the snapshot.
    notes: Lesson L07 shows why a restore needs the two flags that this one used.

  - title: The whole dashboard
    cluster: {masters: 3, workers: 3}
    stage: none
    layout: picture
    focus: ["want 6, ready 6"]
    setup: *served
    say: >
      This is Orrery's own screen, and you know most of it. Click a word to have it explained.
    task: Type `:kubectl scale deployment web --replicas=6`, and see who acts.
    hints:
      - Type the colon and the command, or click it, and press Enter.
    solution:
      - kubectl: scale deployment web --replicas=6
    run:
      - {check: Six pods are ready, that: {pods: {selector: app=web, ready: 6}}, within: 1m}
    explain: >
      You asked the API server, which wrote to etcd. Controllers made pods, the scheduler chose their
      nodes, and kubelets ran them. Next comes `:lesson L01`.
