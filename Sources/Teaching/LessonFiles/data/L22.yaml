apiVersion: orrery/v1
kind: Lesson
metadata:
  name: L22
  title: Autoscaling
  description: Predict what a HorizontalPodAutoscaler does under load, and find out why one is stuck.
  minutes: 10
  level: intermediate
cluster: {masters: 1, workers: 2, turns: true}
scenes:
  - title: The load goes up
    stage: [application, autoscalers, decision]
    decider: autoscaler
    focus: [autoscaler, 48%/50%]
    setup:
      - apply:
          apiVersion: apps/v1
          kind: Deployment
          metadata: {name: web}
          spec:
            selector: {matchLabels: {app: web}}
            template:
              metadata: {labels: {app: web}}
              spec: {containers: [{name: nginx, image: "nginx:1.27", resources: {requests: {cpu: 200m}}}]}
      - kubectl: expose deployment web --port=80
      - until: {endpoints: web, ready: 1}
      - kubectl: autoscale deployment web --cpu=50% --min=1 --max=8
      - wait: 25s
    say: >
      Each web pod requests 200m of CPU. An [[autoscaler]] keeps their average usage at 50% of that, with
      1 to 8 pods. Now clients send enough requests to use 580m.
    predict:
      question: How many pods will there be?
      options: ["2", "3", "6", "8"]
      answer: c
      feedback:
        a: Two pods would use 290m each, far above the target of 100m.
        b: Three pods would use nearly all of their request. The target is half of it.
        d: 8 is only the upper limit. Six pods already meet the target.
    run:
      - {load: web, rate: 580}
      - {check: Six pods are available, that: {deployment: web, available: 6}, within: 2m}
      - let: {delay: {since: run}}
      - wait: 35s
      - {check: It stays at six, that: {value: {pods: app=web}, is: 6}}
      - {kubectl: get hpa web, show: true}
    explain: The target is 100m a pod, and 580m / 100m rounds up to 6.

  - title: The load goes away
    spoilers: [say]
    decider: autoscaler
    focus: [wants 1]
    say: >
      Scaling up took $(delay), as the autoscaler acts every 15s and at most doubles the pods, or
      goes to 4. Now the clients leave, and all six pods are idle.
    predict:
      question: When is web back to one pod?
      options: [Within 15 seconds, After about 5 minutes, Only when you scale it down]
      answer: b
      feedback:
        a: It sees the drop within 15 seconds, but waits before it removes pods.
        c: An autoscaler scales down too, as far as its minimum.
    run:
      - {load: web, rate: 0}
      - wait: 4m
      - {check: Six pods remain after 4 minutes, that: {value: {pods: app=web}, is: 6}}
      - {check: One pod is left, that: {value: {pods: app=web}, is: 1}, within: 90s}
      - let: {delay: {since: run}}
    explain: >
      It took $(delay). The autoscaler follows its highest recommendation of the last 5 minutes. This
      stabilization window keeps a short lull from removing pods that are needed again soon.

  - title: Who does the scaling?
    stage: [masters, api-server, controller-manager, application, autoscalers]
    focus: [controller manager, 580m]
    say: We stop the only kube-controller-manager, and the clients come back.
    predict:
      question: What happens to web?
      options: [It scales up as before, It stays at one pod, Its pod stops]
      answer: b
      shown: [a, c, b]
      feedback:
        a: The autoscaler is a loop in the controller manager, so it stopped too.
        c: The kubelet keeps the pod running without the controller manager.
    run:
      - fail: process/master-1/kube-controller-manager
      - {load: web, rate: 580}
      - wait: 45s
      - {check: One pod takes all the load, that: {value: {readyPods: app=web}, is: 1}}
      - {kubectl: top pods --no-headers, show: true}
    explain: >
      An autoscaler is only an object. A loop in the controller manager reads it and sets the
      replica count. Without that loop, pods run but nothing scales.

  - title: An autoscaler that does nothing
    cluster: new
    stage: [application, autoscalers, decision]
    decider: autoscaler
    focus: [autoscaler]
    setup:
      - kubectl: create deployment api --image=nginx:1.27
      - kubectl: expose deployment api --port=80
      - until: {endpoints: api, ready: 1}
      - kubectl: autoscale deployment api --cpu=50% --max=4
      - {load: api, rate: 2000}
      - wait: 20s
    say: The api pod is overloaded, but its autoscaler adds no pods.
    task: Make the autoscaler work.
    puzzle: true
    hints:
      - Ask :why hpa/api. The target is 50%, but 50% of what?
      - Type :set resources deployment api --requests=cpu=200m
    solution:
      - kubectl: set resources deployment api --requests=cpu=200m
    run:
      - check: The autoscaler scales api up
        that: {event: {reason: SuccessfulRescale, message: above target}}
        within: 2m
    explain: >
      Utilization is a percentage of the request, so every container needs one. To experiment, press
      u and U, which turn the load up and down.
