apiVersion: orrery/v1
kind: Lesson
metadata:
  name: L04
  title: Control plane down
  description: Say what keeps working without a control plane, and what does not.
  minutes: 8
cluster: {masters: 3, workers: 3}
scenes:
  - title: All masters lose power
    view: network
    filter: web
    setup:
      - kubectl: create deployment web --image=nginx:1.27 --port=80 --replicas=6
      - kubectl: expose deployment web --port=80
      - until: {endpoints: web, ready: 6}
      - wait: 2s
    say: Six web pods run on three workers. All three masters are about to lose power.
    predict:
      question: What happens to requests to the web Service?
      options: [They fail at once, They fail after 50 seconds, They keep succeeding]
      answer: c
    run:
      - track: {worst: {min: {traffic: web}}}
      - fail: node/master-1
      - fail: node/master-2
      - fail: node/master-3
      - wait: 70s
      - {check: No API server is ready, that: {value: {apiServers: ready}, is: 0}}
      - {check: Every request succeeds, that: {value: worst, is: 100}}
    explain: >
      $(worst)% succeeded. Application traffic never passes through the control plane. The workers
      keep their containers and their routing rules.

  - title: A container crashes
    filter: web
    say: The masters are still down. Now a web container crashes.
    predict:
      question: Is it restarted?
      options: ["Yes, within seconds", Only when the masters return, Never]
      answer: a
    run:
      - {fail: container/default/app=web, count: 1}
      - {check: Some requests fail, that: {traffic: web, atMost: 99}, within: 1s}
      - {check: The container serves again, that: {traffic: web, atLeast: 100}, within: 45s}
      - let: {delay: {since: fault}}
    explain: >
      It served requests again after $(delay). The kubelet already knows its pods and restarts
      their containers by itself. It just cannot report the restart.

  - title: A worker fails too
    filter: web
    say: The masters are still down, and worker-3 loses power.
    predict:
      question: How many requests fail seven minutes later?
      options: [None, About a third, All of them]
      answer: b
    run:
      - fail: node/worker-3
      - wait: 7m
      - track: {served: {mean: {traffic: web}}}
      - wait: 10s
      - {check: About a third of requests fail, that: {value: served, atLeast: 55, atMost: 78}}
      - {check: The rules are frozen, that: {proxy: worker-1, service: web, endpoints: 6}}
    explain: >
      Only $(served)% succeed. No controller is there to notice the node, update the endpoints or
      replace the pods. The cluster runs, but it no longer repairs itself.

  - title: Bring it back
    view: topology
    cluster: new
    setup:
      - kubectl: create deployment web --image=nginx:1.27 --port=80 --replicas=6
      - kubectl: expose deployment web --port=80
      - until: {endpoints: web, ready: 6}
      - wait: 2s
      - fail: node/master-1
      - fail: node/master-2
      - fail: node/master-3
      - fail: node/worker-3
      - wait: 1m
    say: You have only enough power for the smallest control plane that works.
    task: Power on as few masters as will do, with :heal node/NAME. Leave worker-3 off.
    solution:
      - heal: node/master-1
      - heal: node/master-2
    run:
      - check: The lost worker is noticed
        that: {node: worker-3, condition: Ready, status: Unknown}
        within: 4m
      - {check: Every request succeeds, that: {traffic: web, atLeast: 100}, within: 2m}
      - {check: No more masters run than needed, that: {etcd: {healthy: 2}}}
    explain: >
      etcd needs two of its three members. Even then recovery is slow: a controller manager must
      win the Lease, and it gives every node a fresh 50 seconds to send a heartbeat.
