apiVersion: orrery/v1
kind: Lesson
metadata:
  name: L20
  title: Game day
  description: Find four hidden faults with kubectl, and repair them with kubectl or :heal.
  minutes: 25
  level: advanced
cluster: {masters: 1, workers: 3, turns: true}
scenes:
  - title: Scaling does nothing
    stage: [masters, workers, api-server, scheduler, controller-manager, workloads]
    focus: [scheduler, ready 5]
    blind: true
    setup:
      - &web {kubectl: create deployment web --image=nginx:1.27 --port=80 --replicas=3}
      - &expose {kubectl: expose deployment web --port=80}
      - &ready {until: {endpoints: web, ready: 3}}
      - {fail: process/master-1/kube-scheduler, how: remove-manifest}
      - wait: 2s
      - kubectl: scale deployment web --replicas=5
      - wait: 10s
      - expect: {endpoints: web, ready: 3}
    say: >
      You are on call. You have kubectl to find a fault, and :heal stands for the work on a machine.
      web was scaled to five replicas, but only three serve.
    predict:
      question: What has failed?
      options: [A kubelet, The scheduler, The controller manager, etcd]
      answer: b
      feedback:
        a: The new pods had no node, so no kubelet was responsible for them.
        c: The new pods existed, and the controller manager had created them.
        d: The new pods were stored, and kubectl could read them.
    task: Bring it back with :heal process/HOST/NAME.
    hints:
      - "Compare the new pods with the old ones: :get pods -o wide"
      - Who gives a pod its node? Look for it with :get pods -n kube-system
      - Type :heal process/master-1/kube-scheduler
    solution:
      - heal: process/master-1/kube-scheduler
    run:
      - {check: Five pods serve, that: {endpoints: web, ready: 5}, within: 1m}
    explain: >
      The new pods existed, so the controllers worked. They had no node and no events, so no
      scheduler had seen them. Its pod was missing from kube-system, because its manifest had been
      moved out of /etc/kubernetes/manifests.

  - title: Some requests fail
    cluster: new
    stage: [workers, kube-proxy, rules, addresses, requests]
    focus: [$(node), requests 100%]
    blind: true
    setup:
      - *web
      - *expose
      - *ready
      - wait: 2s
      - &draw {let: {node: {oneOf: [worker-1, worker-2, worker-3]}}}
      - fail: process/$(node)/kube-proxy
      - kubectl: rollout restart deployment web
      - wait: 15s
      - expect: {traffic: web, atMost: 95}
    say: Since the last rollout, some clients cannot reach web. Others have no trouble.
    predict:
      question: What is at fault?
      options: [The new pods, The Service's selector, One node's rules]
      answer: c
      feedback:
        a: The new pods were ready, and answered the clients on the other nodes.
        b: A wrong selector would fail every client, not just some.
    task: Make every request succeed. You may use :heal process/HOST/NAME.
    hints:
      - Are the pods and endpoints right? Try :describe service web
      - Each node has a kube-proxy. Try :get pods -n kube-system -o wide
      - Type :heal process/$(node)/kube-proxy
    solution:
      - heal: process/$(node)/kube-proxy
    run:
      - {check: Every request succeeds, that: {traffic: web, atLeast: 100}, within: 30s}
      - wait: 10s
    explain: >
      kube-proxy on $(node) had stopped, as its pod showed. Its rules stayed in the kernel, so
      nothing failed until the rollout replaced the pods they pointed to.

  - title: A client never starts
    cluster: new
    view: pods
    stage: []
    keys: o
    filter: "!kube-proxy !-master-1"
    focus: [pod/client, coredns]
    blind: true
    setup:
      - *web
      - *expose
      - *ready
      - kubectl: >-
          -n kube-system patch deployment coredns
          -p '{"spec":{"strategy":{"rollingUpdate":{"maxUnavailable":2}}}}'
      - kubectl: -n kube-system set resources deployment coredns --requests=memory=70Gi --limits=memory=170Gi
      - wait: 3s
      - apply:
          apiVersion: v1
          kind: Pod
          metadata: {name: client}
          spec:
            initContainers:
              - name: wait
                image: busybox:1.37
                command: [sh, -c, "until wget -q -T 2 -O /dev/null http://web; do sleep 2; done"]
            containers: [{name: main, image: "nginx:1.27"}]
      - wait: 10s
      - expect: {pods: {name: client, ready: 0}}
    say: The pod named client waits for web before it starts. It is still waiting.
    predict:
      question: Why is it waiting?
      options: [Names do not resolve, web has no endpoints, Its image is missing]
      answer: a
      feedback:
        b: web had three ready endpoints all along.
        c: Its init container was running, so that image had been pulled.
    task: Repair the cause with kubectl, and leave the client alone.
    hints:
      - "See what it is waiting for: :logs client -c wait"
      - Look at :get pods -n kube-system, and describe one that is Pending.
      - "Undo the last change: :rollout undo deployment coredns -n kube-system"
    solution:
      - kubectl: -n kube-system rollout undo deployment coredns
    run:
      - {check: The client is ready, that: {pods: {name: client, ready: 1}}, within: 2m}
      - {check: The cause is repaired, that: {traffic: kube-dns, namespace: kube-system, atLeast: 100}, within: 1m}
    explain: >
      Someone gave CoreDNS a memory request of 70Gi instead of 70Mi, so its pods fitted no node. web
      still answered at its address, but no pod could look that address up.

  - title: Pods were killed
    spoilers: [task]
    cluster: new
    view: overview
    stage: [workers, kubelet, node-status]
    focus: [node/$(node)]
    blind: true
    setup:
      - *web
      - *expose
      - *ready
      - *draw
      - {fail: node/$(node), how: disk-pressure}
      - {until: {event: {reason: Evicted}}, within: 30s}
      - wait: 5s
    say: A web pod was killed, although nobody deleted it and every node is Ready.
    predict:
      question: Who killed it?
      options: [The scheduler, The taint controller, The kernel, A kubelet]
      answer: d
      feedback:
        a: The scheduler preempts only for a pod of higher priority, and none waited.
        b: It acts on NoExecute taints, and the disk-pressure taint is NoSchedule.
        c: The kernel kills containers that run out of memory. This pod was evicted.
    task: Find the node and clean it up with :heal node/NAME.
    hints:
      - Find the pod that has stopped, and its node, with :get pods -o wide
      - Describe that pod, and then read the conditions of its node.
      - Type :heal node/$(node)
    solution:
      - heal: node/$(node)
    run:
      - check: The node takes pods again
        that: {node: $(node), condition: DiskPressure, status: "False"}
        within: 6m
    explain: >
      The disk of $(node) was full, so its kubelet evicted pods to free space. The node stayed
      Ready, but reported DiskPressure, and was tainted, until five minutes after the cleanup.
