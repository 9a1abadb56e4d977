# `also` has other ways to write a term; its plural in s is known. A form with a capital matches only
# with that capital. `lesson` is the built-in lesson that marks the term. `part` must be on the stage
# of a scene that is about it. A term that is `known` needs no introduction: the learner has used Docker.
# Until a term is introduced, captions say "a controller" for the one that is named after it, or that
# it names by itself (`controller`).
apiVersion: orrery/v1
kind: Glossary
terms:
  - term: container
    known: true
    means: A running program, packed with all that it needs, as Docker starts it.
  - term: image
    known: true
    means: The package from which a container is started, such as nginx.
  - term: node
    lesson: tour3
    means: A machine that is part of Kubernetes. It is either a worker or a master.
  - term: worker
    lesson: tour3
    means: A node that runs your containers.
  - term: runtime
    also: [containerd]
    lesson: tour3
    part: runtime
    means: The program on each node that pulls images, and starts and stops containers.
  - term: kubelet
    lesson: tour3
    part: kubelet
    means: Kubernetes' agent on each node. It keeps the node's pods running, and reports on them.
  - term: pod
    lesson: tour3
    means: One or a few containers that run together on one node. It never moves to another.
  - term: cluster
    lesson: tour3
    means: The nodes that Kubernetes manages as one.
  - term: master
    lesson: tour3
    means: A node that manages the cluster. Kubernetes' own pages call it a control plane node.
  - term: API server
    also: [kube-apiserver]
    lesson: tour3
    part: api-server
    means: The one place to ask. It checks every request, stores it in etcd, and tells those who watch.
  - term: kubectl
    lesson: tour3
    means: The command that sends your requests to the API server.
  - term: manifest
    lesson: tour3
    means: A YAML file that describes what you want, such as a pod.
  - term: REST
    lesson: tour3
    means: A style of web API. Each object has a URL, and GET, POST, PUT, PATCH and DELETE act on it.
  - term: etcd
    lesson: tour3
    part: etcd
    means: The database that holds all that the cluster knows. Only the API server talks to it.
  - term: label
    also: [labeled]
    lesson: tour3
    means: A name and a value on an object, such as disk=ssd, by which others select it.
  - term: scheduler
    lesson: tour3
    part: scheduler
    means: The component that chooses a node for each new pod. It starts nothing itself.
  - term: taint
    also: [tainted]
    lesson: tour3
    means: A mark on a node that keeps pods away, unless they tolerate it.
  - term: score
    means: The scheduler's rating of a node that fits a pod. The highest wins.
  - term: controller manager
    also: [controller-manager]
    lesson: tour3
    part: controller-manager
    means: The component that runs the controllers. A narrow card calls it "controllers".
  - term: controller
    lesson: tour3
    means: A loop that compares the desired state with the current one, and acts on the difference.
  - term: desired state
    lesson: tour3
    means: What you have asked for. The current state is what there really is.
  - term: Deployment
    also: [deployment]
    lesson: tour3
    means: A request for a number of like pods, which are replaced when they are lost.
  - term: replica
    lesson: tour3
    means: One of several like pods.
  - term: ReplicaSet
    also: [replicaset]
    lesson: tour3
    means: Keeps up the number of pods of one version. A Deployment makes one for each version.
  - term: heartbeat
    lesson: tour3
    part: heartbeats
    means: A regular sign of life. A kubelet sends one to the API server every 10 seconds.
  - term: NotReady
    lesson: tour3
    means: The status of a node that has reported a problem, or sent no heartbeat for 50 seconds.
  - term: eviction
    also: [evict, evicts, evicted]
    lesson: tour3
    means: Deleting a pod to get it off its node. Its controller may then make another.
  - term: namespace
    lesson: tour3
    means: A folder for objects. Without a name, commands use the namespace "default".
  - term: service account
    also: [serviceaccount, serviceaccounts, ServiceAccount, ServiceAccounts]
    lesson: tour3
    means: The identity under which a pod's program talks to the API server.
  - term: token
    lesson: tour3
    means: A signed piece of text that proves an identity to the API server.
  - term: Service
    lesson: tour3
    means: One lasting address for a changing set of pods.
  - term: endpoint
    lesson: tour3
    means: The address of one ready pod behind a Service.
  - term: kube-proxy
    also: [proxy]
    lesson: tour3
    part: kube-proxy
    means: Writes the network rules on each node that send a Service's traffic to its endpoints.
  - term: load balancer
    lesson: tour3
    means: One address that spreads requests over several machines, and skips those that are down.
  - term: cloud controller manager
    also: [cloud controller, cloud-controller-manager]
    lesson: tour3
    part: cloud-controller-manager
    means: The component that orders load balancers and routes from a cloud provider, and asks it about the nodes' machines.
  - term: control plane
    lesson: tour3
    means: "The components that manage the cluster: the API server, etcd, the scheduler and the controller managers."
  - term: high availability
    also: [highly available]
    lesson: tour3
    means: Running several copies of the control plane, so that one may fail.
  - term: Lease
    lesson: tour3
    means: A claim that runs out unless it is renewed. Whoever holds it leads, and the others stand by.
  - term: member
    lesson: tour3
    means: One of etcd's servers. Each has a whole copy of the data.
  - term: Raft
    lesson: tour3
    part: raft
    means: The method by which etcd's members elect a leader, and agree on every write.
  - term: leader
    lesson: tour3
    means: The one of several copies that does the work. In etcd, it orders all writes.
  - term: follower
    lesson: tour3
    means: An etcd member that copies the leader's writes.
  - term: term
    lesson: tour3
    means: The number of an etcd leader's time in office. Each election raises it.
  - term: quorum
    lesson: tour3
    means: More than half of etcd's members. Without that many, nothing can be written.
  - term: stacked
    lesson: tour3
    means: Said of etcd when its members run on the masters. External etcd has machines of its own.
  - term: etcdctl
    lesson: tour3
    means: The command that talks to etcd directly.
  - term: revision
    lesson: tour3
    means: The number of a write in etcd. The header shows the latest as "rev".
  - term: compaction
    also: [compact, compacted]
    lesson: tour3
    means: Discarding etcd's old revisions. Its file shrinks only when it is defragmented.
  - term: snapshot
    lesson: tour3
    means: A file with all that etcd held at one moment, from which it can be restored.
  - term: static pod
    lesson: tour3
    means: A pod that a kubelet runs from a file on its node. The control plane runs so.
  - term: EndpointSlice
    also: [endpointslice]
    lesson: tour3
    means: The object that lists a Service's endpoints.
  - term: pod template
    lesson: tour3
    means: The part of a Deployment that says what each of its pods looks like.
  - term: binding
    lesson: L01
    means: The scheduler's write, which gives a pod its node.
  - term: selector
    also: [nodeSelector]
    lesson: L01
    means: The labels by which one object finds others, as a Service finds its pods.
  - term: taint eviction
    also: [taint-eviction]
    lesson: L03
    means: The controller that deletes a node's pods once they no longer tolerate its taint.
  - term: cordon
    also: [cordoned, uncordon]
    lesson: L01
    means: To close a node to new pods. Those that run there stay.
  - term: ConfigMap
    also: [configmap]
    lesson: L27
    means: An object with settings, which pods read as environment variables or as files.
  - term: Secret
    lesson: L27
    means: Like a ConfigMap, for passwords and keys. It is encoded, and by default not encrypted.
  - term: volume
    lesson: L27
    means: A folder that the kubelet mounts into a pod's containers.
  - term: PersistentVolumeClaim
    also: [persistentvolumeclaim, PVC]
    lesson: L28
    means: A request for a disk that outlives its pods. It is called a claim for short.
  - term: PersistentVolume
    also: [persistentvolume]
    lesson: L28
    means: The object that stands for one real disk. A claim is bound to one.
  - term: StorageClass
    also: [storageclass]
    lesson: L28
    means: Says what kind of disk to make for a claim, and what becomes of it afterwards.
  - term: StatefulSet
    also: [statefulset]
    lesson: L08
    means: Like a Deployment, but each pod has a lasting name, and never runs twice.
  - term: learner
    lesson: L15
    means: An etcd member that copies the data, but has no vote yet.
  - term: disruption budget
    also: [PodDisruptionBudget]
    lesson: L16
    means: Says how many pods must stay available while nodes are drained.
  - term: autoscaler
    also: [HorizontalPodAutoscaler]
    lesson: L22
    means: A controller that sets the number of replicas by their load.
  - term: Ingress
    lesson: L24
    means: Rules that route web requests from outside to Services, by host and path.
  - term: converged
    means: Said of a cluster that has all that you asked for, and in which nothing changes any more.
  - term: seed
    means: The number from which Orrery draws all chance. The same seed gives the same run.
  - term: Pending
    lesson: L01
    means: The status of a pod that has no node yet, or whose containers have not started.
  - term: Terminating
    known: true
    means: The status of an object that has been deleted, but is not gone yet.
  - term: CrashLoopBackOff
    means: The status of a pod whose container keeps exiting, so that each restart waits longer.
  - term: probe
    means: A test that the kubelet repeats, to see whether a container is alive or ready.
  - term: toleration
    also: [tolerate, tolerates, tolerated]
    lesson: L10
    means: A pod's permission to stay on a node with a taint, possibly for a limited time.
  - term: reconcile
    lesson: L02
    means: What a controller does each time that it looks. It compares what is wanted with what there is, and acts.
  - term: rollout
    also: [rolled out, rolling out]
    lesson: tour3
    means: Replacing a Deployment's pods with a new version, a few at a time.
  - term: drain
    also: [drained]
    lesson: L16
    means: To cordon a node and evict its pods, before working on it.
  - term: DaemonSet
    means: Runs one pod on every node.
  - term: Job
    means: Runs pods until a number of them have succeeded.
  - term: pre-vote
    also: [PreVote]
    means: An etcd member's question whether it could win, before it starts an election.
  - term: committed
    also: [commits]
    lesson: tour3
    means: Said of a write once a quorum of etcd's members has stored it.
  - term: RBAC
    means: Role-based access control. Roles list what is allowed, and bindings give them to users.
    lesson: tour3
  - term: admission
    also: [admits]
    means: The step at which the API server's plugins may change or refuse an object, before it is stored.
  - term: sandbox
    means: What the runtime sets up for a pod before its containers. It holds the pod's address.
  - term: garbage collector
    controller: true
    means: The controller that deletes an object once its owner is gone.
  - term: propagation policy
    also: [Background, Foreground]
    means: Says whether an object's dependents are deleted after it (Background), or before it.
  - term: CSI provisioner
    controller: true
    means: The controller that has a disk made for a claim.
  - term: CSI attacher
    controller: true
    means: The controller that has a disk attached to a node.
  - term: attach-detach
    means: The controller that decides to which node each disk should be attached.
  - term: kubeadm
    means: The tool that turns machines into a cluster.
# Orrery's own words. Many are everyday words too, so lessons neither introduce nor avoid them, and
# only `K` and the manual list them.
ownTerms:
  - term: step
    means: One of your commands, or one action of a component, such as "creates 3 pods of web".
  - term: LAST
    means: The step that has just happened.
  - term: NOW
    means: The machines that are down, and the cluster's worst problem.
  - term: NEXT
    means: The step that will come next. Orrery finds it by running a copy of the cluster ahead.
  - term: story
    means: Something that you did, and all the steps that follow from it.
  - term: lane
    means: A row of the chart "What it cost". It has a bar wherever something was wrong.
  - term: self-repair
    means: The lane that says whether the cluster could replace a lost pod.
  - term: guided pace
    also: [GUIDED]
    means: Time runs one step at a time, and each wait is shortened to a few seconds.
  - term: side effect
    means: A minor step, such as a retry, at which the guided pace does not stop.
  - term: take turns
    means: One component acts while the others wait, so that you can follow. In a real cluster, all act at once.
  - term: decision
    means: What a component saw and compared, and what it did about it.
  - term: step's way
    means: The wires along which a step's messages travel. The picture lights them.
  - term: slow motion
    means: A replay of one step, message by message.
  - term: hop
    means: One message of a step, as slow motion shows it.
  - term: trace
    means: The detailed record of all that has happened, and of what caused it.
  - term: fault
    means: Something that you break on purpose, such as a machine's power. To heal it is to repair it.
  - term: workload
    means: An object that runs pods, such as a Deployment or a Job.
  - term: settling
    means: Said of a cluster that has all that you asked for, but has changed in the last few seconds.
  - term: degraded
    means: Said of a cluster that has all that you asked for, but also a problem that no controller repairs.
  - term: frozen
    means: Said of a cluster in which nothing can be written.
  - term: stale caches
    means: The components still remember things that were lost when etcd was restored.
  - term: old rules
    means: A node's network rules still send requests to a pod that is gone.
  - term: PAST
    means: You have rewound. Your later actions happen again as time passes.
  - term: branch
    also: [branches]
    means: One version of the cluster's history. If you change something in the past, a new one starts.
  - term: workstation
    means: The simulated machine on which your commands run.
  - term: scenario
    means: A file with a cluster and a script for an experiment on it.
  - term: scene
    means: One part of a lesson, with one question or task.
  - term: beat
    means: A moment at which a scene waits for you to press PgDn.
  - term: checkpoint
    means: A condition that the cluster must meet before a task is solved.
  - term: drill
    means: An exercise in which you repair a cluster that was broken in secret.
