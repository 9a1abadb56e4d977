apiVersion: orrery/v1
kind: Lesson
metadata:
  name: L20
  title: Game day
  description: Find and repair a hidden fault with nothing but kubectl.
  minutes: 25
cluster: {masters: 1, workers: 3}
scenes:
  - title: Scaling does nothing
    view: control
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
    say: You are on call. web was scaled to five replicas, but only three serve.
    predict:
      question: Investigate. What has failed?
      options: [A kubelet, The scheduler, The controller manager, etcd]
      answer: b
    task: Bring it back with :heal process/HOST/NAME.
    solution:
      - heal: process/master-1/kube-scheduler
    run:
      - {check: Five pods serve, that: {endpoints: web, ready: 5}, within: 1m}
    explain: >
      The new pods existed, so the controllers worked. They had no node and no events, so no
      scheduler had seen them. Its pod was missing from kube-system, because its manifest had been
      moved out of /etc/kubernetes/manifests.

  - title: Some requests fail
    view: network
    filter: web
    blind: true
    cluster: new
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
    task: Make every request succeed. You may use :heal process/HOST/NAME.
    solution:
      - heal: process/$(node)/kube-proxy
    run:
      - {check: Every request succeeds, that: {traffic: web, atLeast: 100}, within: 30s}
    explain: >
      kube-proxy on $(node) had stopped, as its pod showed. Its rules stayed in the kernel, so
      nothing failed until the rollout replaced the pods they pointed to.

  - title: A client never starts
    view: pods
    blind: true
    cluster: new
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
      question: Why?
      options: [Names do not resolve, web has no endpoints, Its image is missing]
      answer: a
    task: Repair the cause with kubectl, and leave the client alone.
    solution:
      - kubectl: -n kube-system rollout undo deployment coredns
    run:
      - {check: The client is ready, that: {pods: {name: client, ready: 1}}, within: 2m}
      - {check: The cause is repaired, that: {traffic: kube-dns, namespace: kube-system, atLeast: 100}, within: 1m}
    explain: >
      Someone gave CoreDNS a memory request of 70Gi instead of 70Mi, so its pods fitted no node. web
      still answered at its address, but no pod could look that address up.

  - title: Pods were killed
    view: nodes
    blind: true
    cluster: new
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
    task: Find the node and clean it up with :heal node/NAME.
    solution:
      - heal: node/$(node)
    run:
      - check: The node takes pods again
        that: {node: $(node), condition: DiskPressure, status: "False"}
        within: 6m
    explain: >
      The disk of $(node) was full, so its kubelet evicted pods to free space. The node stayed Ready,
      but was tainted with disk-pressure until five minutes after the cleanup.
