apiVersion: orrery/v1
kind: Lesson
metadata:
  name: L17
  title: The cloud says it is gone
  description: Say what the cloud controller manager knows that the rest of the cluster cannot.
  minutes: 8
  level: intermediate
cluster: {masters: 1, workers: 3, turns: true}
scenes:
  - title: A silent node
    stage: [masters, workers, api-server, controller-manager, cloud-controller-manager, cloud, kubelet,
      heartbeats, node-status]
    focus: [node/worker-2]
    setup: &web
      - kubectl: create deployment web --image=nginx:1.27 --port=80 --replicas=6
      - kubectl: expose deployment web --port=80
      - until: {endpoints: web, ready: 6}
      - wait: 2s
    say: >
      When a node is NotReady, the cloud controller manager asks the provider whether its instance
      still exists. We stop the kubelet on worker-2.
    predict:
      question: When are its pods replaced?
      options: [In about two minutes, In about six minutes, Never]
      answer: b
      feedback:
        a: The node is NotReady after 50 seconds, but its pods get five more minutes.
        c: The pods tolerate an unreachable node for only five minutes.
    run:
      - fail: process/worker-2/kubelet
      - {until: {pods: {selector: app=web, notOnNode: worker-2, ready: 6}}, within: 7m}
      - let: {delay: {since: fault}}
      - {check: Replacement waits for the toleration, that: {value: delay, atLeast: 330s}}
      - {check: The Node object stays, that: {object: {kind: node, name: worker-2}}}
    explain: >
      It took $(delay). The instance exists, so the node might return. The cluster waited out the
      grace period and then the pods' five-minute toleration.

  - title: A terminated instance
    cluster: new
    stage: [masters, workers, api-server, controller-manager, cloud-controller-manager, cloud,
      heartbeats, node-status]
    focus: [node/worker-2, not registered]
    setup: *web
    say: We start again. This time the provider terminates worker-2's instance.
    predict:
      question: When are its pods replaced?
      options: [In about two minutes, In about six minutes, At once]
      answer: a
      feedback:
        b: The toleration does not apply once the Node object has been deleted.
        c: Nobody asks the provider until the node has been silent for 50 seconds.
    run:
      - fail: cloud/worker-2
      - {check: The Node is deleted, that: {object: {kind: node, name: worker-2, present: false}}, within: 70s}
      - let: {deleted: {since: fault}}
      - {until: {pods: {selector: app=web, notOnNode: worker-2, ready: 6}}, within: 2m}
      - let: {delay: {since: fault}}
      - {check: Replacement comes early, that: {value: delay, atLeast: 70s, atMost: 160s}}
    explain: >
      It took $(delay). The provider said that the instance was gone, so the cloud controller
      manager deleted the Node after $(deleted). The pod garbage collector then removed its pods,
      without waiting for their toleration.

  - title: A load balancer that never comes
    stage: [masters, api-server, cloud-controller-manager, cloud]
    focus: [cloud, EXTERNAL-IP]
    setup:
      - fail: process/master-1/cloud-controller-manager
      - kubectl: expose deployment web --name=public --port=80 --type=LoadBalancer
      - wait: 60s
    say: public is a LoadBalancer Service, but :get services shows it as pending.
    task: Find the cause, and get the Service an address.
    hints:
      - Which component talks to the cloud provider?
      - Type :heal process/master-1/cloud-controller-manager
    solution:
      - expect: {field: {kind: service, name: public, path: status.loadBalancer.ingress, exists: false}}
      - heal: process/master-1/cloud-controller-manager
    run:
      - check: The Service has an external address
        that: {field: {kind: service, name: public, path: status.loadBalancer.ingress}}
        within: 3m
      - {kubectl: get service public, show: true}
    explain: Only the cloud controller manager orders load balancers from the provider.
