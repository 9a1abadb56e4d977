apiVersion: orrery/v1
kind: Lesson
metadata:
  name: lab
  title: Take a control plane apart
  description: Find each part of a control plane, stop it, and say what the cluster cannot do without it.
  minutes: 60
  level: beginner
  realCommands: true
cluster: {masters: 3, workers: 2}
scenes:
  - title: What runs where
    stage: [masters, workers, api-server, etcd, scheduler, controller-manager, kube-proxy]
    say: Type each step's command in the terminal. If a step shows none, Ctrl-G helps.
    steps:
      - goal: How many nodes have the role control-plane? These are the masters.
        commands: kubectl get nodes
        hints: [Count the rows that have control-plane under ROLES.]
        finding: [3, three]
        wrong: {5: That counts the workers too., 2: Those are the workers.}
      - goal: Kubernetes runs most of its own parts as pods. Which part runs on worker-1?
        commands: kubectl get pods -n kube-system --field-selector spec.nodeName=worker-1
        hints: [Give the name that you see under NAME.]
        let: {proxy: {podName: k8s-app=kube-proxy, namespace: kube-system, node: worker-1}}
        finding: [kube-proxy, $(proxy)]
        wrong: {kubelet: "The kubelet runs there, but it is no pod."}
        hides: [kube-proxy]
      - goal: A master has more. Which of its pods is the database? It has the shortest name.
        commands: kubectl get pods -n kube-system --field-selector spec.nodeName=master-1
        hints: ["Press Up to get the last command back, and change the node's name."]
        finding: [etcd, etcd-master-1]
        hides: [etcd]
    explain: >
      The control plane runs only on the masters: kube-apiserver, etcd, kube-scheduler and
      kube-controller-manager, and in a cloud also cloud-controller-manager. kube-proxy runs on every node.
      All of them are pods in the namespace kube-system.
    notes: >
      4 minutes. kubeadm and the documentation say "control plane node" for a master.

  - title: Who starts the control plane
    cluster: new
    stage: [masters, api-server, etcd, scheduler, controller-manager, kubelet, master-agents]
    say: A static pod runs from a manifest, which is a file on its node.
    steps:
      - goal: Which has no manifest on master-1, but runs as a service? etcd or kubelet?
        commands: |
          ssh master-1
          ls /etc/kubernetes/manifests
          systemctl is-active kubelet
        finding: [kubelet, the kubelet]
        wrong: {etcd: The folder has etcd.yaml.}
      - goal: crictl talks to the container runtime. Stop the scheduler's container.
        commands: |
          crictl ps --name kube-scheduler
          crictl stop $$(crictl ps -q --name kube-scheduler)
        that: {value: {exits: master-1/kube-scheduler}, atLeast: 1}
        otherwise: The scheduler's container on master-1 has not been stopped.
      - goal: Look again. Which number stands under ATTEMPT?
        commands: crictl ps --name kube-scheduler
        that: {value: {running: kube-scheduler, node: master-1}, is: 1}
        otherwise: The scheduler does not run on master-1.
        let: {attempt: {exits: master-1/kube-scheduler}}
        finding: $(attempt)
        wrong: {0: That was the first container. Run the command again.}
      - goal: The program that reads the manifests has restarted it. Whose setting names their folder?
        commands: grep -H staticPodPath /var/lib/kubelet/config.yaml
        finding: [kubelet, the kubelet]
        wrong:
          kube-controller-manager: No controller looks after a static pod.
          kube-scheduler: A program that has stopped cannot start itself.
    explain: >
      The kubelet and the container runtime are no pods: systemd starts them. The kubelet then runs
      each manifest as a static pod, and restarts its container. It needs no API server for that,
      which is how a control plane can start at all.
    notes: >
      6 minutes. Ask who restarts the kubelet. systemd does.

  - title: Everything goes through the API server
    cluster: new
    stage: [masters, kubectl, load-balancer, api-server, etcd]
    say: kubectl is a client of the API server. With -v=6, it prints each HTTP request.
    steps:
      - goal: Create a ConfigMap. Which HTTP verb does kubectl send?
        commands: kubectl create configmap note -v=6
        that: {object: {kind: configmap, name: note}}
        otherwise: There is no ConfigMap named note.
        finding: POST
        wrong: {create: "That is kubectl's word. Look for verb= in the output."}
      - goal: Ask for -1 replicas. Which HTTP status code comes back?
        commands: kubectl create deployment bad --image=nginx --replicas=-1 -v=6
        exitCode: 1
        hints: [Look for status= in the output.]
        finding: [422, 422 Unprocessable Entity]
        wrong: {201: That was the answer to the ConfigMap.}
      - goal: etcd listens on port 2379. Which other program has a connection to it?
        commands: |
          ssh master-1
          ss -tnp | grep :2379 | tr -s ' '
        hints: [Each line ends with the program that owns one end of the connection.]
        finding: [kube-apiserver, API server, the API server]
        wrong: {etcd: That is etcd's own end of the connection., kubectl: kubectl is not in the list.}
    explain: >
      Every change is a REST request to kube-apiserver. It validates the object, so the invalid one
      never reached etcd. It is also etcd's only client: the scheduler, the controllers and the
      kubelets all connect to the API server, on port 6443.
    notes: >
      6 minutes. Quick students can try -v=8, which prints the bodies, and ss -tnp | grep :6443.

  - title: etcd keeps old values
    cluster: new
    stage: [masters, api-server, etcd]
    setup:
      - kubectl: create configmap note --from-literal=text=draft-one
    say: etcd stores the ConfigMap note under a key. Each write gets a number, its revision.
    steps:
      - goal: Give etcdctl its certificates. At which ModRevision was note written?
        commands: |
          ssh master-1
          cd /etc/kubernetes/pki/etcd
          export ETCDCTL_CACERT=ca.crt
          export ETCDCTL_CERT=server.crt ETCDCTL_KEY=server.key
          etcdctl get /registry/configmaps/default/note -w fields | grep ModRevision
        let: {old: {modRevision: /registry/configmaps/default/note}}
        finding: $(old)
      - goal: Change the ConfigMap. What is its ModRevision now?
        commands: |
          kubectl patch configmap note -p '{"data":{"text":"draft-two"}}'
          etcdctl get /registry/configmaps/default/note -w fields | grep ModRevision
        that: {field: {kind: configmap, name: note, path: data.text, equals: draft-two}}
        otherwise: The text of note is not draft-two.
        let: {new: {modRevision: /registry/configmaps/default/note}}
        finding: $(new)
        wrong: {$(old): That was the revision before your change.}
      - goal: Read the key as it was at revision $(old). Which text does it have?
        commands: etcdctl get /registry/configmaps/default/note --rev $(old) | grep -ao 'draft-...'
        finding: draft-one
        wrong: {draft-two: "That is today's text. Add --rev to read the old one."}
      - goal: Discard the history, and read the old revision again. Which word ends the error?
        commands: |
          etcdctl compact $(new)
          etcdctl get /registry/configmaps/default/note --rev $(old)
        exitCode: 1
        that: {value: {etcd: compacted}, atLeast: $(new)}
        otherwise: etcd still has revision $(old).
        finding: compacted
    explain: >
      etcd overwrites nothing. Each change adds a revision, which is how a watch can go on from where
      it stopped. Old revisions are lost only in a compaction, and the API server asks for one every
      five minutes.
    notes: >
      7 minutes. Kubernetes stores protobuf, which is why grep has -a. Who takes more than five minutes
      may find the old revision compacted already.

  - title: A pod waits for a node that fits
    cluster: new
    stage: [workers, labels]
    say: A pod can ask for a node with a certain label.
    steps:
      - goal: Create a pod that needs disk=ssd. What is its STATUS?
        commands: |
          kubectl run db --image=redis --overrides='{"spec":{"nodeSelector":{"disk":"ssd"}}}'
          kubectl get pod db
        that: {field: {kind: pod, name: db, path: spec.nodeSelector.disk, equals: ssd}}
        otherwise: There is no pod db that needs disk=ssd.
        finding: Pending
      - goal: The pod's last Event says why. Which component is it from?
        commands: kubectl describe pod db | tail -n 3
        hints: [It stands after the Event's reason and its age.]
        finding: [default-scheduler, kube-scheduler, scheduler, the scheduler]
        wrong: {FailedScheduling: That is the Event's reason. Look after its age.}
      - goal: Give worker-2 the label, so that the pod runs there.
        commands: kubectl label node worker-2 disk=ssd
        folded: true
        hints: ["The command is kubectl label, with the kind, the name and the label."]
        that: {pods: {name: db, node: worker-2, ready: 1}}
        otherwise: db does not run on worker-2.
    explain: >
      The API server stored the pod, although no node could take it. That was the desired state.
      kube-scheduler tried again as soon as a node changed, and bound the pod to worker-2, whose
      kubelet then started it.
    notes: >
      5 minutes. Nobody had to create the pod again.

  - title: Another scheduler takes over
    cluster: new
    stage: [masters, api-server, scheduler, leaders]
    say: Each master runs a scheduler. Only the one that holds a Lease is active.
    steps:
      - goal: Which master holds the scheduler's Lease?
        commands: kubectl get lease kube-scheduler -n kube-system
        hints: [The HOLDER begins with the master's name.]
        let: {holder: {leader: kube-scheduler}}
        finding: $(holder)
        hides: [leaders]
      - goal: Move that scheduler's manifest away, so that the kubelet stops it.
        commands: |
          ssh $(holder)
          mv /etc/kubernetes/manifests/kube-scheduler.yaml /root/
        that: {value: {running: kube-scheduler, node: $(holder)}, is: 0}
        otherwise: The scheduler on $(holder) still runs.
      - goal: Look until the Lease has a new HOLDER. Which master is it?
        commands: kubectl get lease kube-scheduler -n kube-system
        folded: true
        that: {leader: kube-scheduler, isNot: $(holder)}
        otherwise: No other scheduler has taken the Lease.
        let: {successor: {leader: kube-scheduler}}
        finding: $(successor)
        wrong: {$(holder): That scheduler has stopped. Read the Lease again.}
        hides: [leaders]
      - goal: A holder that loses power cannot give up its Lease. After how many seconds does it expire?
        commands: kubectl get lease kube-scheduler -n kube-system -o yaml | grep Duration
        folded: true
        hints: [Print the Lease with -o yaml.]
        finding: [15, 15s, 15 seconds]
    explain: >
      This is leader election. The standby schedulers try to take the Lease every two seconds. A
      leader that is stopped gives it up, so $(successor) took over within seconds. After a power cut, the
      others must wait until the Lease has run out.
    notes: >
      5 minutes. The new leader's log says "Successfully acquired lease".

  - title: Without the controllers
    cluster: new
    stage: [masters, workers, api-server, controller-manager, leaders]
    setup:
      - kubectl: create deployment web --image=nginx --replicas=2
      - kubectl: expose deployment web --port=80
      - until: {endpoints: web, ready: 2}
      - wait: 2s
    say: The Deployment web has two pods. The controller manager runs the control loops that keep it so.
    steps:
      - goal: Stop all three controller managers.
        commands: |
          for n in 1 2 3; do ssh master-$n sudo mv /etc/kubernetes/manifests/kube-controller-manager.yaml /root/; done
        that: {value: {running: kube-controller-manager}, is: 0}
        otherwise: A controller manager still runs.
      - goal: Delete web's pods. How many does the Deployment still call AVAILABLE?
        commands: |
          kubectl delete pod -l app=web
          kubectl get deployment web
        that: {value: {pods: app=web}, is: 0}
        otherwise: web still has a pod.
        finding: [2, two, 2/2]
        wrong: {0: That is how many there are. Look at what the Deployment says.}
      - goal: How many addresses does the Service's EndpointSlice still list?
        commands: kubectl get endpointslices -l kubernetes.io/service-name=web
        finding: [2, two]
        wrong: {0: That is how many pods there are. Look under ENDPOINTS.}
      - goal: Create the namespace shop. How many ServiceAccounts does it get?
        commands: |
          kubectl create namespace shop
          kubectl get serviceaccounts -n shop
        folded: true
        that: {object: {kind: namespace, name: shop}}
        otherwise: There is no namespace shop.
        finding: [0, none, zero]
        wrong: {1: The namespace default has one. Look in shop.}
      - goal: Start one controller manager again. Within 20 seconds, web gets its pods.
        commands: ssh master-1 sudo mv /root/kube-controller-manager.yaml /etc/kubernetes/manifests/
        folded: true
        hints: [Move one of the manifests back.]
        that: {pods: {selector: app=web, ready: 2}}
        otherwise: web does not have two ready pods.
    explain: >
      The API server only stores. Counting pods, listing endpoints and creating ServiceAccounts are the
      work of controllers. When one came back, it needed no record of what it had missed: it compared
      the desired state with the current state, and reconciled them.
    notes: >
      8 minutes. The controller manager that returns may wait up to 15 seconds for the old Lease.

  - title: Without a kubelet
    cluster: new
    stage: [workers, kubelet, node-status]
    setup:
      - kubectl: create deployment web --image=nginx --replicas=4
      - until: {pods: {selector: app=web, ready: 4}}
      - let: {placed: {pods: app=web, node: worker-1}}
    say: Each node's kubelet starts its pods, and reports every ten seconds that it is alive.
    steps:
      - goal: Stop the kubelet on worker-1.
        commands: ssh worker-1 sudo systemctl stop kubelet
        folded: true
        hints: ["It is a service of systemd, so use ssh and systemctl stop. Then type exit."]
        that: {value: {running: kubelet, node: worker-1}, is: 0}
        otherwise: The kubelet on worker-1 still runs.
      - goal: Wait a minute, or press PgDn. What is the STATUS of worker-1 then?
        commands: kubectl get nodes
        folded: true
        hints: ["A worker has no kubeconfig for kubectl. If you are logged in there, type exit first."]
        that: {node: worker-1, condition: Ready, status: Unknown}
        otherwise: The cluster has not noticed. PgDn skips the wait.
        finding: NotReady
        wrong: {Ready: It was for a while. Look again.}
        hides: [node-status]
      - goal: How many nginx containers run on worker-1 now?
        commands: ssh worker-1 sudo crictl ps --name nginx
        folded: true
        hints: [kubectl cannot know. Ask the container runtime on the node with crictl ps.]
        finding: $(placed)
        wrong: {0: Ask the container runtime with crictl ps.}
      - goal: Make worker-1 Ready again.
        commands: ssh worker-1 sudo systemctl start kubelet
        folded: true
        that: {node: worker-1, condition: Ready, status: "True"}
        otherwise: worker-1 is not Ready.
    explain: >
      After 50 seconds without a heartbeat, the node controller marks a node NotReady. That says only
      what the control plane knows. The containers belong to the container runtime, and go on running.
      Five minutes later, the pods would have been evicted and replaced.
    notes: >
      5 minutes. For the control plane, a dead kubelet looks the same as a dead machine.

  - title: etcd loses its quorum
    cluster: new
    stage: [masters, api-server, etcd, raft, requests]
    setup:
      - kubectl: create deployment web --image=nginx --replicas=2
      - kubectl: create service nodeport web --tcp=80:80 --node-port=30080
      - until: {endpoints: web, ready: 2}
      - let: {chosen: {oneOf: [master-1, master-2]}}
      - let: {member: {memberID: $(chosen)}}
      - etcdctl: move-leader $(member)
      - until: {leader: etcd, is: $(chosen)}
    say: etcd has a member on each master. They elect one leader.
    steps:
      - goal: How many members does etcd list?
        commands: |
          ssh master-3
          cd /etc/kubernetes/pki/etcd
          export ETCDCTL_CACERT=ca.crt
          export ETCDCTL_CERT=server.crt ETCDCTL_KEY=server.key
          etcdctl member list | cut -d, -f3,5
        finding: [3, three]
        hides: [raft]
      - goal: Print each member's address, and whether it leads. Which master leads?
        commands: etcdctl endpoint status --cluster | cut -d, -f1,9
        hints: [The list of members has each one's name and address. PgUp scrolls back to it.]
        let: {leader: {leader: etcd}}
        finding: $(leader)
        hides: [raft]
      - goal: Stop the leader.
        commands: ssh $(leader) sudo mv /etc/kubernetes/manifests/etcd.yaml /root/
        folded: true
        hints: ["Move its manifest away, with ssh $(leader) and a command, so that you stay logged in here."]
        that: {value: {running: etcd, node: $(leader)}, is: 0}
        otherwise: etcd still runs on $(leader).
      - goal: Each election begins a new term. Which term is it now?
        commands: etcdctl endpoint status -w fields | grep RaftTerm
        that: {leader: etcd}
        otherwise: etcd has no leader.
        let: {term: {etcd: term}}
        finding: $(term)
        hides: [raft]
      - goal: Stop the member on master-3 too. Which still answers, kubectl or curl?
        commands: |
          mv /etc/kubernetes/manifests/etcd.yaml /root/
          sleep 5
          curl -sI worker-1:30080 | head -n 1
          kubectl get nodes --request-timeout=5s
        exitCode: 1
        that: {etcd: {quorum: false}}
        otherwise: etcd still has its quorum.
        finding: [curl, web, the application, application]
        wrong: {kubectl: Try it again., both: Try kubectl again., neither: Try curl again.}
        hides: [requests]
      - goal: Start both members again, and wait for all three API servers.
        commands: |
          mv /root/etcd.yaml /etc/kubernetes/manifests/
          ssh $(leader) sudo mv /root/etcd.yaml /etc/kubernetes/manifests/
        folded: true
        that: {value: {apiServers: ready}, is: 3}
        within: 7m
        otherwise: Not all three API servers are ready.
    explain: >
      Two of three members are a quorum, so they chose a new leader. One member alone is none, and
      without etcd the API server can neither write nor read. The application went on answering,
      because its requests pass through no part of the control plane.
    notes: >
      7 minutes.

  - title: Restore a snapshot
    onSheet: false
    cluster: {masters: 1, workers: 2}
    stage: [masters, api-server, etcd, workloads]
    setup:
      - kubectl: create deployment web --image=nginx --replicas=2
      - until: {pods: {selector: app=web, ready: 2}}
      - wait: 2s
    say: This cluster has one master. A snapshot of etcd is a backup of all its objects.
    steps:
      - goal: Save a snapshot.
        commands: |
          ssh master-1
          cd /etc/kubernetes/pki/etcd
          export ETCDCTL_CACERT=ca.crt
          export ETCDCTL_CERT=server.crt ETCDCTL_KEY=server.key
          etcdctl snapshot save /opt/backup.db
        that: {value: {file: /opt/backup.db, node: master-1}, is: 1}
        otherwise: master-1 has no file /opt/backup.db.
      - goal: Delete the Deployment web.
        commands: kubectl delete deployment web
        folded: true
        that: {object: {kind: deployment, name: web, present: false}}
        otherwise: The Deployment web still exists.
      - goal: Create a ConfigMap named later.
        commands: kubectl create configmap later
        folded: true
        that: {object: {kind: configmap, name: later}}
        otherwise: There is no ConfigMap named later.
      - goal: Restore the snapshot into a new folder, and point etcd's manifest at that.
        commands: |
          etcdutl snapshot restore /opt/backup.db --data-dir /var/lib/restored --bump-revision 1000000 --mark-compacted
          sed -i 's|path: /var/lib/etcd$|path: /var/lib/restored|' /etc/kubernetes/manifests/etcd.yaml
        that: {value: {etcd: revision}, atLeast: 1000000}
        otherwise: etcd does not run on the restored data.
      - goal: Which exists now, web or later?
        commands: kubectl get deployments,configmaps
        folded: true
        that: {value: {kubectl: state}, is: works}
        otherwise: The API server has not come back. PgDn skips the wait.
        finding: [web, deployment web, deployment/web, deployment.apps/web]
        wrong: {later: Look again., both: Look again., neither: Look again.}
        hides: [workloads]
    explain: >
      All that the cluster knows is in etcd. What you had deleted is back, and what you created after the
      snapshot is gone. --bump-revision and --mark-compacted made the other components drop their
      caches, and read everything again.
    notes: >
      7 minutes. Current etcd has restore only in etcdutl. A snapshot has no volume's data. With several
      masters, these commands would split etcd: there, every member must be restored.

  - title: A load balancer from the cloud
    optional: true
    cluster: new
    stage: [masters, api-server, cloud-controller-manager, leaders]
    setup:
      - kubectl: create deployment web --image=nginx
    say: On a cluster in a cloud, the cloud controller manager calls the provider's API.
    steps:
      - goal: Ask for a load balancer. Which controller has reported on it, under From?
        commands: |
          kubectl expose deployment web --port=80 --type=LoadBalancer
          kubectl describe service web | tail -n 4
        that: {field: {kind: service, name: web, path: status.loadBalancer.ingress, exists: true}}
        otherwise: The Service web has no external address.
        finding: service-controller
      - goal: Stop all three cloud controller managers.
        commands: |
          for n in 1 2 3; do ssh master-$n sudo mv /etc/kubernetes/manifests/cloud-controller-manager.yaml /root/; done
        that: {value: {running: cloud-controller-manager}, is: 0}
        otherwise: A cloud controller manager still runs.
      - goal: Ask for another one. What stands under EXTERNAL-IP?
        commands: |
          kubectl expose deployment web --name=second --port=80 --type=LoadBalancer
          kubectl get service second
        that: {object: {kind: service, name: second}}
        otherwise: There is no Service named second.
        finding: [<pending>, pending]
    explain: >
      A Service of type LoadBalancer is only desired state. The service controller in the cloud controller
      manager has the cloud make one, and writes its address into the Service. A cluster without a
      cloud has nobody to do that.
    notes: >
      5 minutes. A real cluster needs a cloud provider for this, and most run its controller manager as
      a DaemonSet.

  - title: etcd on machines of its own
    optional: true
    cluster: {masters: 3, workers: 2, etcd: external}
    stage: [masters, api-server, etcd]
    say: This cluster has external etcd, which systemd runs on three machines of its own.
    steps:
      - goal: How many members of etcd does the API server on master-1 know?
        commands: |
          ssh master-1
          grep etcd-servers /etc/kubernetes/manifests/kube-apiserver.yaml
          exit
        finding: [3, three]
        wrong: {1: "That is so with stacked etcd. Here, count the addresses."}
      - goal: Stop the member on etcd-1.
        commands: ssh etcd-1 sudo systemctl stop etcd
        that: {value: {running: etcd, node: etcd-1}, is: 0}
        otherwise: etcd still runs on etcd-1.
      - goal: Is the API server on master-1 still ready? Give its answer.
        commands: ssh master-1 sudo kubectl get --raw /readyz --server https://master-1:6443
        that: {apiserver: master-1, ready: true}
        otherwise: That API server is not ready.
        finding: [ok, "yes"]
        wrong: {"no": Read its answer again.}
    explain: >
      With stacked etcd, each API server uses only the member on its own master, and fails with it. With
      external etcd, --etcd-servers lists all members, so each API server outlives any one of them.
    notes: >
      5 minutes. kubeadm's guide runs external members as static pods.
