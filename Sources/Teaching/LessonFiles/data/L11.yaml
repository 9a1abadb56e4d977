apiVersion: orrery/v1
kind: Lesson
metadata:
  name: L11
  title: The Service illusion
  description: Explain a Service as routing rules on every node, and recognize stale rules.
  minutes: 8
cluster: {masters: 1, workers: 3}
scenes:
  - title: Kill kube-proxy
    view: network
    filter: web
    setup:
      - kubectl: create deployment web --image=nginx:1.27 --port=80 --replicas=3
      - kubectl: expose deployment web --port=80
      - until: {endpoints: web, ready: 3}
      - wait: 2s
    say: Clients on all four nodes call the Service web. We kill kube-proxy on worker-1.
    predict:
      question: Which requests fail?
      options: [None, Those from worker-1, Those to pods on worker-1]
      answer: a
    run:
      - track: {worst: {min: {traffic: web}}}
      - fail: process/worker-1/kube-proxy
      - wait: 20s
      - {check: Every request succeeds, that: {value: worst, is: 100}}
    explain: >
      $(worst)% succeeded. Despite its name, kube-proxy carries no traffic. It writes rules into the
      kernel, which picks a random endpoint for each connection. The rules outlive the process.

  - title: Replace the pods
    filter: web
    say: kube-proxy is still down on worker-1. We replace all three pods, so their addresses change.
    predict:
      question: Which requests fail now?
      options: [None, Those from worker-1, All of them]
      answer: b
    run:
      - kubectl: rollout restart deployment web
      - wait: 30s
      - track: {served: {mean: {traffic: web}}}
      - wait: 10s
      - {check: The endpoints look healthy, that: {endpoints: web, ready: 3}}
      - {check: One client in four fails, that: {value: served, atLeast: 65, atMost: 85}}
    explain: >
      $(served)% succeed. worker-1 still routes to the old addresses, while the other three nodes
      have new rules. The Service and its endpoints look healthy in kubectl.

  - title: Repair the rules
    filter: web
    say: One node in four has stale rules.
    task: Make every request succeed. Press A to see the active faults.
    solution:
      - heal: process/worker-1/kube-proxy
    run:
      - {check: Every request succeeds, that: {traffic: web, atLeast: 100}, within: 30s}
    explain: When kube-proxy starts, it lists all Services and endpoints and rewrites its rules.

  - title: A Service with no endpoints
    filter: web
    setup:
      - kubectl: set selector service web app=wbe
      - wait: 5s
    say: Now every request fails, although all pods are ready and every kube-proxy is running.
    task: Find the cause and fix it. Start with :describe service web.
    solution:
      - kubectl: set selector service web app=web
    run:
      - {check: Every request succeeds, that: {traffic: web, atLeast: 100}, within: 30s}
    explain: >
      The selector had a typo. Labels are the only link between a Service and its pods, and a
      selector that matches nothing is not an error.
