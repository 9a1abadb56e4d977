apiVersion: orrery/v1
kind: Lesson
metadata:
  name: L11
  title: The Service illusion
  description: Explain a Service as routing rules on every node, and recognize stale rules.
  minutes: 8
  level: beginner
cluster: {masters: 1, workers: 3, turns: true}
scenes:
  - title: Kill kube-proxy
    stage: [workers, kube-proxy, rules, addresses, requests]
    focus: [worker-1]
    setup:
      - kubectl: create deployment web --image=nginx:1.27 --port=80 --replicas=3
      - kubectl: expose deployment web --port=80
      - until: {endpoints: web, ready: 3}
      - wait: 2s
    say: >
      Clients on every node call web, and each worker shows where its rules send them. We stop
      kube-proxy on worker-1.
    predict:
      question: Which requests fail?
      options: [None, Those from worker-1, Those to pods on worker-1]
      answer: a
      feedback:
        b: worker-1's kernel still has the rules, and they are still correct.
        c: Requests go straight to the pod. They never pass through kube-proxy.
    run:
      - track: {worst: {min: {traffic: web}}}
      - fail: process/worker-1/kube-proxy
      - wait: 20s
      - {check: Every request succeeds, that: {value: worst, is: 100}}
    slow: request web
    explain: >
      Every request succeeded. Despite its name, kube-proxy carries no traffic. It writes rules into
      the kernel, and the rules outlive the process.

  - title: Replace the pods
    focus: [worker-1, stale]
    say: kube-proxy is still down on worker-1. We replace all three pods, so their addresses change.
    predict:
      question: Which requests fail now?
      options: [None, Those from worker-1, All of them]
      answer: b
      feedback:
        a: Nothing updates the rules on worker-1, so they point to deleted pods.
        c: Each node has its own rules, and the other three are up to date.
    run:
      - kubectl: rollout restart deployment web
      - wait: 30s
      - track: {served: {mean: {traffic: web}}}
      - wait: 10s
      - {check: The endpoints look healthy, that: {endpoints: web, ready: 3}}
      - {check: One client in four fails, that: {value: served, atLeast: 65, atMost: 85}}
    slow: request web
    explain: >
      The rules on worker-1 are stale: they still point to the old addresses. So its clients fail,
      although all three pods are ready.

  - title: Repair the rules
    spoilers: [title, say]
    focus: [worker-1, requests 100%]
    say: One node has stale rules.
    task: Make every request succeed.
    hints:
      - Which process writes a node's rules? Compare the workers.
      - Start it again with :heal process/worker-1/kube-proxy.
    solution:
      - heal: process/worker-1/kube-proxy
    run:
      - {check: Every request succeeds, that: {traffic: web, atLeast: 100}, within: 30s}
      - wait: 5s
    explain: When kube-proxy starts, it lists all Services and endpoints and rewrites its rules.

  - title: Every request fails
    stage: [application, requests, decision]
    decider: endpointslice
    focus: [Service web, requests 100%]
    setup:
      - kubectl: set selector service web app=wbe
      - wait: 5s
    say: The Service web is down, although its pods are ready and all rules are up to date.
    task: Find the cause and fix it.
    hints:
      - The Service has no endpoints. Type :describe service web.
      - Compare its selector with :get pods --show-labels.
      - Change the selector with :set selector service web KEY=VALUE.
    solution:
      - kubectl: set selector service web app=web
    run:
      - {check: Every request succeeds, that: {traffic: web, atLeast: 100}, within: 30s}
      - wait: 5s
    explain: >
      The selector had a typo. Labels are the only link between a Service and its pods, and a
      selector that matches nothing is not an error.
