apiVersion: orrery/v1
kind: Lesson
metadata:
  name: L02
  title: One component at a time
  description: Say what each component adds, by starting a cluster piece by piece.
  minutes: 10
cluster: {masters: 1, workers: 1}
scenes:
  - title: etcd alone
    view: topology
    setup:
      - fail: process/master-1/kube-controller-manager
      - fail: process/master-1/kube-scheduler
      - fail: process/master-1/kube-apiserver
      - fail: process/master-1/kube-proxy
      - fail: process/worker-1/kube-proxy
      - fail: process/worker-1/kubelet
    say: >
      etcd is running. We have stopped the API server, the controller manager, the scheduler,
      kube-proxy and the worker's kubelet, and will start them one by one.
    predict:
      question: Which command works now?
      options: [etcdctl put, kubectl get nodes, Both]
      answer: a
    run:
      - {etcdctl: put /hello world, output: OK, show: true}
      - {kubectl: get nodes, exitCode: 1}
      - {check: The API is down, that: {apiserver: master-1, ready: false}}
    explain: etcd stores keys and values. It knows nothing about Kubernetes, and kubectl never talks to it.

  - title: Add the API server
    say: We start the API server, then create a Deployment with two replicas and a Service.
    predict:
      question: What do we get?
      options: [An error, Two Pending pods, A Deployment without pods]
      answer: c
    run:
      - heal: process/master-1/kube-apiserver
      - until: {apiserver: master-1}
      - wait: 10s
      - kubectl: create deployment web --image=nginx:1.27 --port=80 --replicas=2
      - kubectl: expose deployment web --port=80
      - wait: 10s
      - {kubectl: get deployments, show: true}
      - {check: No pod exists, that: {pods: {selector: app=web, count: 0}}}
    explain: The API server validates and stores objects. It does not act on them.

  - title: Add the controller manager
    view: pods
    say: We start the controller manager. It was not running when we created the Deployment.
    predict:
      question: What happens?
      options: ["Nothing: it missed the request", Two Pending pods appear, Two pods run]
      answer: b
    run:
      - heal: process/master-1/kube-controller-manager
      - {check: Two pods exist, that: {pods: {selector: app=web, count: 2}}, within: 1m}
      - wait: 2s
      - {check: They have no node, that: {value: {nodeOf: app=web}, is: none}}
    explain: >
      Controllers act on the stored state, so they cannot miss a request. They created a ReplicaSet
      and two pods. The pods have no node yet.

  - title: Add the scheduler
    say: We start the scheduler.
    predict:
      question: What changes for the two pods?
      options: [They get a node, They get an IP address, They start running]
      answer: a
    run:
      - heal: process/master-1/kube-scheduler
      - {check: Both pods are bound, that: {pods: {node: worker-1, count: 2}}, within: 1m}
      - wait: 10s
      - {check: They are still Pending, that: {pods: {count: 2, phase: Pending}}}
    explain: The scheduler bound both pods to worker-1. Nothing there is watching for them yet.

  - title: Add the kubelet
    say: We start the kubelet on worker-1.
    predict:
      question: What works now?
      options: [Nothing new, The pods and the Service, The pods but not the Service]
      answer: c
    run:
      - heal: process/worker-1/kubelet
      - {check: Both pods are ready, that: {endpoints: web, ready: 2}, within: 1m}
      - wait: 3s
      - {check: No request succeeds, that: {traffic: web, atMost: 0}}
    explain: The kubelet started the containers. The Service has endpoints, but no node routes to them.

  - title: The last piece
    view: network
    filter: web
    say: One component is still missing, on both nodes.
    task: Make every request to web succeed. Start a process with :heal process/NODE/NAME.
    solution:
      - heal: process/master-1/kube-proxy
      - heal: process/worker-1/kube-proxy
    run:
      - {check: Every request succeeds, that: {traffic: web, atLeast: 100}, within: 30s}
    explain: >
      kube-proxy turns Services into routing rules. The client's node does the routing, so every
      node needs its own kube-proxy.
