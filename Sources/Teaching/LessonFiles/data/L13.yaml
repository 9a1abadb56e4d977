apiVersion: orrery/v1
kind: Lesson
metadata:
  name: L13
  title: Rolling updates without errors
  description: Explain why a rollout drops requests, prevent it, and recover from a bad image.
  minutes: 10
  level: intermediate
cluster: {masters: 1, workers: 3}
scenes:
  - title: A rolling update
    stage: [application, decision]
    decider: deployment
    focus: [ReplicaSet]
    setup:
      - kubectl: create deployment web --image=nginx:1.27 --port=80 --replicas=4
      - until: {pods: {selector: app=web, ready: 4}}
      - wait: 2s
    say: >
      web has four replicas and the default strategy: maxSurge and maxUnavailable are both 25%. We
      change its image.
    predict:
      question: How many pods are ready at the lowest point?
      options: [None, Three, Four]
      answer: b
      feedback:
        a: That is the Recreate strategy. A rolling update replaces a few at a time.
        c: That needs maxUnavailable 0. Here, 25% of four lets one pod go at once.
    run:
      - track: {fewest: {min: {readyPods: app=web}}, most: {max: {pods: app=web}}}
      - kubectl: set image deployment/web nginx=nginx:1.28
      - wait: 30s
      - {check: One pod is unavailable at most, that: {value: fewest, is: 3}}
      - {check: One pod is extra at most, that: {value: most, is: 5}}
    explain: >
      At least $(fewest) pods were ready, and at most $(most) existed, not counting terminating
      ones. More old pods are removed only as new ones become ready.

  - title: A slow node
    spoilers: [question]
    view: pods
    stage: [requests]
    keys: "Y"
    focus: [requests]
    setup:
      - kubectl: expose deployment web --port=80
      - until: {endpoints: web, ready: 4}
      - wait: 5s
      - {fail: link/lb-1/worker-1, delay: 1s}
    say: >
      On a busy cluster, endpoint changes reach some nodes late. Here worker-1 hears from the API
      one second late. We roll out again. Each row shows one pod over time.
    predict:
      question: Three pods are ready at all times. Do any requests fail?
      options: ["Yes, some reach stopped pods", "No, traffic stops before a pod does"]
      answer: a
      feedback:
        b: Nothing enforces that order. worker-1 still routes to a pod that stopped.
    run:
      - track: {worst: {min: {traffic: web}}}
      - kubectl: rollout restart deployment web
      - {until: {proxy: worker-2, service: web, endpoints: 3}, within: 5s}
      - wait: 100ms
      - {check: The slow node still routes to a deleted pod, that: {proxy: worker-1, service: web, endpoints: 4}}
      - wait: 40s
      - {check: Some requests fail, that: {value: worst, below: 100}}
    explain: >
      The requests row dips: at worst, $(worst)% succeeded. Deleting a pod starts two things at once.
      Its kubelet sends SIGTERM, and every kube-proxy removes its rule. Neither waits for the other.

  - title: A hook and a probe
    spoilers: [question]
    cluster: new
    view: pods
    stage: [requests]
    keys: "Y"
    focus: [requests]
    setup:
      - &web
        apply:
          apiVersion: apps/v1
          kind: Deployment
          metadata: {name: web, labels: {app: web}}
          spec:
            replicas: 4
            selector: {matchLabels: {app: web}}
            template:
              metadata: {labels: {app: web}}
              spec:
                containers:
                  - name: nginx
                    image: nginx:1.28
                    lifecycle: {preStop: {sleep: {seconds: 10}}}
                    readinessProbe: {httpGet: {port: 80}, periodSeconds: 2}
      - &expose {kubectl: expose deployment web --port=80}
      - &ready {until: {endpoints: web, ready: 4}}
      - wait: 2s
      - {fail: link/lb-1/worker-1, delay: 1s}
    say: >
      The pods now have a readiness probe, and a preStop hook that sleeps for 10 seconds. worker-1
      is still slow. We roll out again.
    predict:
      question: What happens to the errors?
      options: [They come 10 seconds later, They last longer, They disappear]
      answer: c
      feedback:
        a: The hook delays only the shutdown. Rules start to change at once.
        b: A pod keeps serving while its hook sleeps, so late requests succeed.
    run:
      - track: {worst: {min: {traffic: web}}}
      - kubectl: rollout restart deployment web
      - {until: {proxy: worker-2, service: web, endpoints: 3}, within: 5s}
      - wait: 100ms
      - {check: The slow node still lags, that: {proxy: worker-1, service: web, endpoints: 4}}
      - wait: 60s
      - {check: Every request succeeds, that: {value: worst, is: 100}}
    explain: >
      $(worst)% succeeded throughout. The hook delays SIGTERM, so an old pod serves until every node
      has dropped it. The probe keeps traffic away from a new pod until it answers.

  - title: A bad image
    cluster: new
    view: overview
    stage: [application, decision]
    decider: deployment
    focus: [deployment/web, progress deadline]
    setup: [*web, *expose, *ready, {wait: 5s}]
    say: We roll out an image tag that does not exist.
    predict:
      question: What do we find ten minutes later?
      options: [An outage, A stuck rollout, An automatic rollback]
      answer: b
      shown: [b, a, c]
      feedback:
        a: Only one old pod may go before a new one is ready.
        c: A Deployment only reports that it is stuck. Rolling back is up to you.
    run:
      - kubectl: set image deployment/web nginx=nginx:lattest
      - wait: 10m30s
      - {kubectl: rollout status deployment web, exitCode: 1, output: progress deadline, show: true}
      - {check: Three old pods still serve, that: {endpoints: web, ready: 3}}
    explain: >
      No new pod became ready, so three old pods keep serving. Kubernetes reports the missed
      deadline but never rolls back by itself.

  - title: Recover from the bad image
    spoilers: [say]
    cluster: new
    decider: deployment
    focus: [deployment/web]
    setup:
      - *web
      - *expose
      - *ready
      - kubectl: set image deployment/web nginx=nginx:lattest
      - wait: 15s
    say: The rollout of the bad image is stuck, with three old pods still serving.
    task: Get back to four ready pods.
    hints:
      - A Deployment keeps its old ReplicaSets. Type :rollout history deployment web.
      - The command :rollout undo goes back to the previous revision.
    solution:
      - kubectl: rollout undo deployment web
    run:
      - {check: All four pods are ready, that: {pods: {selector: app=web, count: 4, ready: 4}}, within: 2m}
    explain: A rollback is an ordinary rolling update to an earlier pod template.
