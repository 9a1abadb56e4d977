apiVersion: orrery/v1
kind: Lesson
metadata:
  name: failures
  title: Failures of your own application
  description: Say what users and kubectl notice when a worker, etcd's leader or its quorum is lost.
  minutes: 15
  handout: pictures
  beats: true
cluster: {masters: 3, workers: 3, turns: true}
scenes:
  - title: The application comes up
    stage: [masters, workers, kubectl, api-server, scheduler, controller-manager, leaders, workloads]
    setup:
      # The cluster's DNS moves to the workers, so that a lost master does not take it along.
      - &dns
        kubectl: >-
          patch deployment coredns -n kube-system -p '{"spec":{"template":{"spec":{"tolerations":null}}}}'
      - &rest {wait: 30s}
    say: >
      Here are three masters, and three empty workers. We apply the application's manifests. Orrery does not
      run its programs: it assumes that a ready pod answers its Service's requests.
    run:
      - &deploy {deploy: application}
      - let: {wanted: {application: wanted}}
      - {check: The files are stored, that: &noneRuns {value: {application: running}, is: 0}}
      - {check: A pod runs, that: {value: {application: running}, atLeast: 1}, within: 5m}
      - {check: Every pod runs, that: &whole {value: {application: missing}, is: 0}, within: 10m}
      - wait: 15s
      - let: {running: {application: running}, requests: {application: requests}}
      - {check: The cluster rests, that: *whole}
    beats:
      - {check: The files are stored, say: "The cluster has stored the desired state. Nothing runs yet."}
      - {step: scheduler, say: "Controllers have written pods down, and the scheduler gives them nodes.", that: *noneRuns}
      - {check: A pod runs, say: The kubelets start the pods of their nodes.}
      - {check: The cluster rests, print: true, say: "$(running) of $(running) pods run, and $(requests)."}
    explain: Nobody gave an order. Each control loop saw what the one before it had stored, and did its own part.
    notes: >
      Requests are sent to each Service from outside its pods. What the programs in those pods do is mostly not
      simulated, so no scene says how one part of the application depends on another.
    whatIf:
      - A loop is held? Type :fail loop/scheduler, and then :delete pods --all.

  - title: A worker is lost
    cluster: new
    earlierDigests: "6f2374b611f84d0b"
    stage: [masters, workers, api-server, controller-manager, leaders, heartbeats, node-status, users, requests, ending]
    setup: &running
      - *dns
      - *deploy
      - {until: *whole, within: 10m}
      - *rest
      - let: {victim: {application: busiestWorker}, wanted: {application: wanted}}
    say: No worker runs more of the $(wanted) pods than $(victim). It is about to lose power.
    predict:
      question: When does the cluster notice?
      options: [At once, Within about a minute, After five minutes]
      answer: b
      feedback:
        a: A dead machine tells nobody. Its heartbeats only stop.
        c: That is how long the cluster then waits before it evicts the pods.
    run:
      - fail: node/$(victim)
      - wait: 5s
      - let: {left: {application: running}, early: {application: requests}}
      - {check: It still looks Ready, that: {node: $(victim), condition: Ready, status: "True"}}
      - {until: &unknown {node: $(victim), condition: Ready, status: Unknown}, within: 70s}
      - wait: 3s
      - let: {noticed: {application: requests}}
      - {check: It is noticed, that: *unknown}
      - let: {aftermath: {application: aftermath}}
      - {until: {value: {since: fault}, atLeast: 5m}, within: 5m}
      - {until: {value: {application: evicted}, atLeast: 1}, within: 2m}
      - wait: 10s
      - let: {later: {application: running}, late: {application: requests}}
      - {check: It is still away, that: *unknown}
    beats:
      - check: It still looks Ready
        say: $(victim) is off, and still marked Ready. $(left) of $(wanted) pods run, and $(early).
      - {check: It is noticed, print: true, say: "The node controller has marked it NotReady. For users, $(noticed)."}
      - {step: taint-eviction, with: evicts, say: "The node has not come back, so its pods are evicted.", that: *unknown}
      - {check: It is still away, say: "$(later) of $(wanted) pods run, and $(late)."}
    explain: >
      Within a minute, the Services stop using the dead pods. $(aftermath)
    notes: Ask which workloads have only one replica. Their Services have no pod until that is replaced.
    whatIf:
      - The worker returns? Type :heal all, and press Space.

  - title: etcd's leader is lost
    cluster: new
    stage: &control [masters, workers, kubectl, etcd, api-server, raft, users, requests, ending]
    setup:
      - *dns
      - *deploy
      - {until: *whole, within: 10m}
      - *rest
      - let: {old: {leader: etcd}, wanted: {application: wanted}}
    say: Each master has a member of etcd, and $(old) leads them. It is about to lose power.
    predict:
      question: How long is etcd without a leader?
      options: [A few seconds, About a minute, Until the master returns]
      answer: a
      feedback:
        b: A follower waits only one to two seconds for a heartbeat.
        c: Two of three members are a majority, and can elect one.
    run:
      - fail: node/$(old)
      - wait: 200ms
      - let: {during: {application: requests}}
      - {check: Nobody leads, that: {leader: etcd, exists: false}}
      - {check: Another member leads, that: {leader: etcd, isNot: $(old)}, within: 6s}
      - let: {new: {leader: etcd}}
      - wait: 45s
      - let: {running: {application: running}, after: {application: requests}}
      - {check: kubectl works, that: &works {value: {kubectl: state}, is: works}, within: 30s}
    beats:
      - {check: Nobody leads, say: "$(old) is off. Until there is a new leader, nothing can be written. For users, $(during)."}
      - {check: Another member leads, print: true, say: "The other two have elected $(new).", that: {etcd: {healthy: 2}}}
      - {check: kubectl works, say: "kubectl works. $(running) of $(wanted) pods run, and $(after)."}
    explain: Two of three members are a quorum, so the cluster goes on. It cannot lose another.
    notes: kubectl may fail for some seconds more, until the load balancer has dropped the dead API server.
    whatIf:
      - The master returns? Type :heal all, and press Space.

  - title: The quorum is lost
    cluster: new
    stage: *control
    setup: *running
    say: Now two of the three masters lose power. After two minutes, we switch them on again.
    predict:
      question: What happens to the application's pods meanwhile?
      options: [They are stopped, They keep running, They are evicted]
      answer: b
      feedback:
        a: A kubelet keeps its pods going without a master.
        c: An eviction is a write, and nothing can be written.
    run:
      - fail: node/master-1
      - fail: node/master-2
      - wait: 20s
      - {check: etcd has no quorum, that: {etcd: {healthy: 1, quorum: false}}}
      - wait: 100s
      - let: {running: {application: running}, during: {application: requests}}
      - {check: kubectl is down, that: {value: {kubectl: state}, is: is down}}
      - heal: all
      - {check: etcd has a leader, that: {leader: etcd, exists: true}, within: 2m}
      - {until: *works, within: 2m}
      - wait: 1m
      - let: {back: {application: running}, after: {application: requests}}
      - {check: kubectl works, that: *works, within: 1m}
    beats:
      - {check: etcd has no quorum, say: "One member of three is no quorum, so etcd stores nothing."}
      - {check: kubectl is down, print: true, say: "kubectl is down. $(running) of $(wanted) pods run, and $(during)."}
      - {check: etcd has a leader, say: "The masters are on again, and etcd has elected a leader."}
      - {check: kubectl works, say: "kubectl works. $(back) of $(wanted) pods run, and $(after)."}
    explain: >
      Without a quorum, nobody can change the cluster, and no lost pod is replaced. What runs keeps running.
    notes: A program that calls the API server itself, such as an operator, would notice the outage.
    whatIf:
      - A worker dies meanwhile? At the second beat, type :fail node/worker-1, and press Space.

  - title: Stacked or external etcd
    cluster: {masters: 3, workers: 3, etcd: external}
    stage: [topologies, workers, users]
    setup: *running
    say: On the left, each master has a member of etcd. On the right, etcd has machines of its own.
    predict:
      question: Two masters lose power. With which etcd does kubectl work afterwards?
      options: [With both, With neither, Only with external]
      answer: c
      feedback:
        a: A stacked master takes its member with it.
        b: One API server is enough.
    run:
      - fail: node/master-1
      - wait: 40s
      - {check: Two masters are left, that: {value: {apiServers: inRotation}, is: 2}}
      - fail: node/master-2
      - wait: 40s
      - {check: One master is left, that: {value: {apiServers: inRotation}, atMost: 1}}
    beats:
      - check: Two masters are left
        say: Both go on without one master. Stacked etcd has lost a member with it.
        that: [*works, {etcd: {healthy: 3}}]
        thatOnOtherTopology: [*works, {etcd: {healthy: 2}}]
      - check: One master is left
        print: true
        say: A second master is lost. Stacked etcd has no quorum, while external etcd still has all three members.
        that: [*works, {etcd: {healthy: 3}}]
        thatOnOtherTopology: {etcd: {healthy: 1, quorum: false}}
    explain: External etcd keeps the two risks apart, for three more machines. The workers run on with either.
    notes: The scheduler may place the pods differently on the two sides. That has nothing to do with etcd.
    whatIf:
      - Two of etcd's machines die? Type :fail node/etcd-1 and :fail node/etcd-2.
