apiVersion: orrery/v1
kind: Lesson
metadata:
  name: L10
  title: Why is my pod Pending?
  description: Read the scheduler's verdicts, and fix the common causes of a Pending pod.
  minutes: 12
  level: beginner
cluster:
  turns: true
  machines:
    - {name: master-1, role: master}
    - {name: worker-1, cpu: 4, labels: {rack: a}}
    - {name: worker-2, cpu: 4, labels: {rack: b}}
scenes:
  - title: Two idle workers
    stage: [workers, cpu, decision, masters, api-server, scheduler]
    decider: scheduler
    focus: [worker-1, worker-2, pod/big]
    setup:
      - kubectl: create deployment idle --image=nginx:1.27 --replicas=0
      - kubectl: set resources deployment idle --requests=cpu=3
      - kubectl: scale deployment idle --replicas=2
      - until: {pods: {selector: app=idle, ready: 2}}
    say: >
      Both workers have 4 CPUs. Each runs a pod of the Deployment idle, which requests 3 CPUs and
      does no work.
    predict:
      question: Pod big requests 2 CPUs. Where does it run?
      options: [On either worker, Across both workers, Nowhere]
      answer: c
      shown: [c, b, a]
      feedback:
        a: The CPUs are idle, but 3 of the 4 on each worker are already requested.
        b: All of a pod's containers run on the same node.
    run:
      - apply:
          apiVersion: v1
          kind: Pod
          metadata: {name: big, labels: {app: big}}
          spec:
            containers:
              - {name: main, image: "nginx:1.27", resources: {requests: {cpu: 2}}}
      - check: No node has enough CPU
        that: {event: {reason: FailedScheduling, name: big, message: Insufficient cpu}}
        within: 10s
      - {kubectl: get pod big, output: Pending}
    explain: >
      The scheduler adds up requests and ignores actual usage. Each worker has 1 CPU left, and a pod
      must fit on one node.

  - title: Make room
    spoilers: [title, say, task]
    stage: [masters, workers, api-server, scheduler, cpu, decision]
    decider: scheduler
    focus: [pod/big]
    say: Pod big is still waiting for a node.
    task: Get big running with one command.
    hints:
      - Type :describe pod big, and read its events.
      - big needs 2 CPUs on one worker. Which pods hold CPUs that they do not use?
      - "Run fewer idle pods: :scale deployment idle --replicas=1"
    solution:
      - kubectl: scale deployment idle --replicas=1
    run:
      - {check: Pod big is ready, that: {pods: {name: big, ready: 1}}, within: 1m}
    explain: >
      When a pod leaves a node, the scheduler retries the pods that were short of room. Smaller
      requests for idle, with `kubectl set resources deployment idle`, would have done too.

  - title: The second pod
    stage: [masters, workers, api-server, scheduler, labels, decision]
    decider: scheduler
    focus: [pod/db]
    setup:
      - kubectl: label node worker-1 disc=ssd
      - apply:
          apiVersion: v1
          kind: Pod
          metadata: {name: db, labels: {app: db}}
          spec:
            nodeSelector: {disk: ssd}
            containers:
              - {name: main, image: "nginx:1.27"}
      - wait: 2s
    say: Pod db needs a fast disk, and somebody has labelled worker-1 for it. Yet db is Pending.
    task: Find out why, and get db running by changing a node.
    hints:
      - The scheduler has left its reason in the events at the end of `:describe pod db`.
      - Compare the pod's label with the node's, letter by letter. Use :label node NAME KEY=VALUE.
    solution:
      - kubectl: label node worker-1 disk=ssd
    run:
      - {check: Pod db is ready, that: {pods: {name: db, ready: 1}}, within: 1m}
    explain: >
      Its nodeSelector asks for disk=ssd, and the node had disc=ssd. Any word is a valid label, so
      nothing warns of a typo.

  - title: The third pod
    stage: [masters, workers, api-server, scheduler, labels, node-status, decision]
    decider: scheduler
    focus: [pod/report]
    setup:
      - kubectl: taint node worker-2 team=ml:NoSchedule
      - apply:
          apiVersion: v1
          kind: Pod
          metadata: {name: report, labels: {app: report}}
          spec:
            nodeSelector: {rack: b}
            containers:
              - {name: main, image: "nginx:1.27"}
      - wait: 2s
    say: Pod report selects rack=b, and worker-2 has that label.
    task: Get report running on worker-2.
    puzzle: true
    hints:
      - Why was worker-2 ruled out? `:describe node worker-2` lists its taints.
      - To remove a taint, type :taint node NAME KEY- with the minus sign.
    solution:
      - kubectl: taint node worker-2 team-
    run:
      - {check: It is ready on worker-2, that: {pods: {name: report, node: worker-2, ready: 1}}, within: 1m}
    explain: >
      worker-2 had a taint, and the pod had no [[toleration]] for it. A node must pass every test, so
      a matching label is not enough.

  - title: The fourth pod
    decider: scheduler
    focus: [pod/cache]
    setup:
      - kubectl: cordon worker-1
      - apply:
          apiVersion: v1
          kind: Pod
          metadata: {name: cache, labels: {app: cache}}
          spec:
            nodeSelector: {rack: a}
            containers:
              - {name: main, image: "nginx:1.27"}
      - wait: 2s
    say: Pod cache belongs on worker-1, which was serviced last night.
    task: Get cache running on worker-1.
    puzzle: true
    hints:
      - Look at the status of worker-1, on its card or in `:get nodes`.
      - The command :uncordon lets a node take new pods again.
    solution:
      - kubectl: uncordon worker-1
    run:
      - {check: It is ready on worker-1, that: {pods: {name: cache, node: worker-1, ready: 1}}, within: 1m}
    explain: The node was still cordoned. A cordoned node keeps its pods but takes no new ones.

  - title: The fifth pod
    stage: [masters, workers, api-server, scheduler, kubelet, runtime, decision]
    focus: [pod/web]
    setup:
      - kubectl: run web --image=ngnix:1.27
      - wait: 15s
    say: Pod web has a node, but its phase stays Pending until its container starts.
    task: Get web running.
    puzzle: true
    hints:
      - The scheduler has done its part. Read the events in :describe pod web.
      - Check how the image is spelled. Use :set image pod/web web=IMAGE.
    solution:
      - kubectl: set image pod/web web=nginx:1.27
    run:
      - {check: Pod web is ready, that: {pods: {name: web, ready: 1}}, within: 2m}
    explain: The image name was misspelled. Once a pod has a node, look at the kubelet's events.

  - title: The sixth pod
    stage: [masters, workers, api-server, scheduler, kubelet]
    focus: [pod/quiet]
    setup:
      - fail: process/master-1/kube-scheduler
      - kubectl: run quiet --image=nginx:1.27
      - wait: 10s
    say: Pod quiet has no node, no constraints and no events.
    task: Get quiet running.
    puzzle: true
    hints:
      - Which component gives pods their nodes? Find it on master-1.
      - Start it again with :heal process/master-1/kube-scheduler.
    solution:
      - expect: {pods: {name: quiet, phase: Pending}}
      - heal: process/master-1/kube-scheduler
    run:
      - {check: Pod quiet is ready, that: {pods: {name: quiet, ready: 1}}, within: 1m}
    explain: >
      The scheduler was down. If a pod has no node and no FailedScheduling event, no scheduler has
      looked at it.
