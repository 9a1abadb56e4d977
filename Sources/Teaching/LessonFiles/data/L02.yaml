apiVersion: orrery/v1
kind: Lesson
metadata:
  name: L02
  title: One component at a time
  description: Say what each component adds, by starting a cluster piece by piece.
  minutes: 10
  level: beginner
  beats: presented
cluster: {masters: 1, workers: 1, turns: true}
scenes:
  - title: etcd alone
    stage: [masters, kubectl, api-server, etcd, /hello]
    focus: [etcd/master-1]
    setup:
      - fail: process/master-1/kube-controller-manager
      - fail: process/master-1/kube-scheduler
      - fail: process/master-1/kube-apiserver
      - fail: process/master-1/kube-proxy
      - fail: process/worker-1/kube-proxy
      - fail: process/worker-1/kubelet
    say: >
      In the tour, each component was there when you needed it. Here we have stopped all but etcd. We
      start them one by one, and see who catches up on what it has missed.
    predict:
      question: Which command works now?
      options: [etcdctl put, kubectl get nodes, Both]
      answer: a
      feedback:
        b: kubectl talks only to the API server, which is stopped.
        c: kubectl talks only to the API server, which is stopped.
    run:
      - {etcdctl: put /hello world, output: OK, show: true}
      - {kubectl: get nodes, exitCode: 1}
      - {check: The API is down, that: {apiserver: master-1, ready: false}}
    beats:
      - command: put /hello
        say: "etcd stores a key without any other component."
        that: {value: {key: /hello}, is: world}
      - command: get nodes
        say: "kubectl gets no answer, because the API server is stopped."
        that: {apiserver: master-1, ready: false}
    explain: >
      etcd needs none of the others. So when kubectl gets no answer, etcdctl tells you whether the
      data is still there.
    notes: >
      Only an administrator talks to etcd directly. Everything else goes through the API server.

  - title: Add the API server
    stage: [masters, kubectl, api-server, etcd, application]
    focus: [API server, Service]
    say: We start the API server, kube-apiserver, then create a Deployment with two replicas and a Service.
    predict:
      question: No controller runs. What do we get?
      options: [An error, Two Pending pods, An address for the Service]
      earlier: [An error, Two Pending pods, A Deployment without pods]
      answer: c
      feedback:
        a: The API server needs only etcd to accept an object.
        b: Controllers create pods, and the controller manager is still stopped.
    run:
      - heal: process/master-1/kube-apiserver
      - until: {apiserver: master-1}
      - wait: 10s
      - kubectl: create deployment web --image=nginx:1.27 --port=80 --replicas=2
      - kubectl: expose deployment web --port=80
      - wait: 10s
      - {kubectl: "get service web -o custom-columns=NAME:.metadata.name,ADDRESS:.spec.clusterIP", show: true}
      - {check: The Service has an address, that: {field: {kind: service, name: web, path: spec.clusterIP}}}
      - {check: No pod exists, that: {pods: {selector: app=web, count: 0}}}
    beats:
      - command: create deployment
        say: "The API server is up, and stores the Deployment."
        that: {object: {kind: deployment, name: web}}
      - command: get service
        say: "It has given the Service an address. But no pod exists."
        that: {pods: {selector: app=web, count: 0}}
    explain: >
      The API server fills in what an object lacks, such as a free address. Everything else waits for
      other components.
    notes: >
      The address answers nobody yet. It is only a number in an object.

  - title: Add the controller manager
    stage: [masters, kubectl, api-server, etcd, controller-manager, loops]
    focus: [controller manager]
    say: We start kube-controller-manager, which was off when we created the Deployment.
    predict:
      question: What happens?
      options: ["Nothing: it missed the request", Two Pending pods appear, Two pods run]
      answer: b
      feedback:
        a: Nobody sends it requests. When it starts, it lists what is stored.
        c: Running takes a scheduler and a kubelet, and both are still stopped.
    run:
      - heal: process/master-1/kube-controller-manager
      - {check: Two pods exist, that: {pods: {selector: app=web, count: 2}}, within: 1m}
      - wait: 2s
      - {check: They have no node, that: {value: {nodeOf: app=web}, is: none}}
    beats:
      - {step: deployment, say: "The controllers list what is stored. One finds a Deployment without a ReplicaSet."}
      - step: replicaset
        say: "Another finds a ReplicaSet without pods, and creates two."
        that: {pods: {selector: app=web, count: 2}}
      - {check: They have no node, say: "Both wait for a node."}
    explain: >
      Controllers [[reconcile]]: they act on the stored state, so they cannot miss a request. They
      created a ReplicaSet and two pods, which now wait for a node.
    notes: >
      This is why a controller can crash at any time: it starts again from what is stored.

  - title: Add the scheduler
    stage: [masters, workers, api-server, etcd, controller-manager, scheduler, kubelet, addresses]
    focus: [scheduler, worker-1]
    say: >
      We start kube-scheduler, and it gives both pods of web to worker-1. The kubelet there is stopped.
    predict:
      question: What else do the pods get?
      options: [Nothing yet, An IP address, A container]
      earlier: [They get a node, They get an IP address, They start running]
      answer: a
      feedback:
        b: A Service's address comes from the API server, but a pod's comes from its node.
        c: The runtime starts nothing until its kubelet asks.
    run:
      - heal: process/master-1/kube-scheduler
      - {check: Both pods are bound, that: {pods: {node: worker-1, count: 2}}, within: 1m}
      - wait: 10s
      - {check: They are still Pending, that: {pods: {count: 2, phase: Pending}}}
    beats:
      - {check: Both pods are bound, say: "The scheduler gives both pods to worker-1."}
      - {check: They are still Pending, say: "They have a node, but no address and no container."}
    explain: >
      A pod gets its address only when its node starts it. Until then it is a record with a node's
      name.
    notes: >
      worker-1 still looks Ready here, although its kubelet has been stopped.

  - title: Add the kubelet
    stage: [masters, workers, api-server, kubelet, runtime, kube-proxy, addresses, rules, requests]
    focus: [worker-1, no rules]
    say: We start the kubelet on worker-1.
    predict:
      question: What works now?
      options: [Nothing new, The pods and the Service, The pods but not the Service]
      answer: c
      shown: [a, b, {c: Only the pods}]
      feedback:
        a: The kubelet finds the pods that are bound to its node, and starts them.
        b: A Service needs routing rules on the nodes, and nothing has written them.
    run:
      - heal: process/worker-1/kubelet
      - {check: Both pods are ready, that: {endpoints: web, ready: 2}, within: 1m}
      - wait: 3s
      - {check: No request succeeds, that: {traffic: web, atMost: 0}}
    slow: request web
    beats:
      - {check: Both pods are ready, say: "The kubelet starts both pods, and each gets an address."}
      - {check: No request succeeds, say: "Requests to the Service still fail. The node has no rules for it."}
    explain: The kubelet started the containers. Both pods are ready, but no node has rules for web.
    notes: >
      A request to a pod's own address would work already.

  - title: The last piece
    spoilers: [say, task]
    stage: [masters, workers, api-server, kubelet, runtime, kube-proxy, master-agents, addresses, rules,
      requests]
    focus: [worker-1]
    say: One component is still missing on worker-1, where the requests come from.
    task: Make every request to web succeed.
    earlierDigests: "576953d373b160db"
    allowsHeal: true
    hints:
      - The component that writes the routing rules is kube-proxy.
      - It runs in a pod, and Kubernetes replaces a pod of it that you delete.
      - Type `kubectl delete pod -n kube-system -l k8s-app=kube-proxy`.
    solution:
      - kubectl: delete pod -n kube-system -l k8s-app=kube-proxy
    run:
      - {check: Every request succeeds, that: {traffic: web, atLeast: 100}, within: 30s}
      - wait: 2s
    slow: request web
    explain: >
      kube-proxy listed the Services when it started, and wrote its rules. The caller's own node does
      the routing, so a caller on master-1 would need that node's kube-proxy too.
    notes: >
      Ask which box on worker-1 is still stopped.
