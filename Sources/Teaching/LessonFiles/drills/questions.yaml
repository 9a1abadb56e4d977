# Exam questions: tasks with several steps. The manual's page "writing-drills" describes the format.
#
# A student sees only `task` and `steps`, which must fit in 9 lines of 78 columns. A requirement such as
# "this and nothing more" is one trial of several `expect` steps, so that it does not hold at first.

# Like exam, with a folder on the workstation for written answers.
apiVersion: orrery/v1
kind: Sample
metadata: {name: exam-answers}
uses: [exam]
setup:
  - {ssh: workstation, run: mkdir -p /opt/answers}
---
apiVersion: orrery/v1
kind: Task
metadata: {name: task-narrow-rights, title: An account with too many rights, topic: access, level: 3, exams: {cka: architecture, ckad: environment}}
uses: [exam-answers]
names:
  account: [robot, runner, helper]
  binding: [onboarding, dashboards, migration]
setup:
  - kubectl: -n $(ns) create serviceaccount $(account)
  - kubectl: -n $(ns) create serviceaccount pipeline
  - kubectl: -n $(ns) create configmap settings --from-literal=interval=30
  - kubectl: -n $(ns) create configmap partners --from-literal=first=acme
  - kubectl: -n $(ns) create role tooling --verb=* --resource=pods,pods/log,secrets,configmaps,deployments
  - kubectl: -n $(ns) create rolebinding tooling --role=tooling --serviceaccount=$(ns):$(account) --serviceaccount=$(ns):pipeline
  - kubectl: create clusterrolebinding $(binding) --clusterrole=view --user=dana --serviceaccount=$(ns):$(account)
  - kubectl: create clusterrolebinding support --clusterrole=view --serviceaccount=default:$(account)
  - apply:
      - apiVersion: apps/v1
        kind: Deployment
        metadata: {name: $(app), namespace: $(ns)}
        spec:
          selector: {matchLabels: {app: $(app)}}
          template:
            metadata: {labels: {app: $(app)}}
            spec: {serviceAccountName: $(account), containers: [{name: main, image: "nginx:1.27"}]}
      - apiVersion: apps/v1
        kind: Deployment
        metadata: {name: $(other), namespace: $(ns)}
        spec:
          selector: {matchLabels: {app: $(other)}}
          template:
            metadata: {labels: {app: $(other)}}
            spec: {serviceAccountName: $(account), containers: [{name: main, image: "nginx:1.27"}]}
task: >
  The Deployment $(app) in namespace $(ns) must keep its ServiceAccount, which has too many rights.
  All other accounts and users must keep theirs.
steps:
  - Write the name of the ClusterRoleBinding that names this account to /opt/answers/binding. Then remove the account from that binding.
  - In $(ns), let it only get and list pods, and get the ConfigMap settings.
  - Run the Deployment $(other) as a new ServiceAccount $(other), and keep that account's token out of its pods.
check:
  - check: The file names the binding
    run: [{ssh: workstation, run: "xargs < /opt/answers/binding | grep -xE '(.*/)?$(binding)'", timeout: 3s}]
  - check: The account has no rights in other namespaces
    that: {user: "system:serviceaccount:$(ns):$(account)", cannot: list pods, namespace: kube-system}
  - check: It may get and list pods, and has no rights that were not asked for
    run:
      - expect: {user: "system:serviceaccount:$(ns):$(account)", canOnly: [get pods, list pods, get configmaps settings], namespace: $(ns)}
      - expect: {user: "system:serviceaccount:$(ns):$(account)", can: get pods, namespace: $(ns)}
      - expect: {user: "system:serviceaccount:$(ns):$(account)", can: list pods, namespace: $(ns)}
  - check: It may get the ConfigMap settings, and no other
    run:
      - expect: {user: "system:serviceaccount:$(ns):$(account)", cannot: get configmaps, namespace: $(ns)}
      - expect: {user: "system:serviceaccount:$(ns):$(account)", cannot: list configmaps, namespace: $(ns)}
      - {kubectl: "-n $(ns) get configmap settings --as=system:serviceaccount:$(ns):$(account)", timeout: 3s}
      - {kubectl: "-n $(ns) delete configmap settings --as=system:serviceaccount:$(ns):$(account)", exitCode: 1, timeout: 3s}
  - check: $(other) runs as its own ServiceAccount
    run:
      - expect: {field: {kind: deployment, namespace: $(ns), name: $(other), path: spec.template.spec.serviceAccountName, equals: $(other)}}
      - expect: {value: {rolledOut: deployment/$(other), namespace: $(ns)}, atLeast: 1}
  - check: Its pods have no token
    run: [{kubectl: "-n $(ns) exec deploy/$(other) -- test ! -e /var/run/secrets/kubernetes.io/serviceaccount/token", timeout: 3s}]
keep:
  - check: $(app) keeps its ServiceAccount
    that: {field: {kind: deployment, namespace: $(ns), name: $(app), path: spec.template.spec.serviceAccountName, equals: $(account)}}
  - check: The account pipeline keeps its rights
    that: {user: "system:serviceaccount:$(ns):pipeline", can: delete secrets, namespace: $(ns)}
  - check: The user dana keeps her rights
    that: {user: dana, can: list pods, namespace: kube-system}
  - check: The account of the same name in default keeps its rights
    that: {user: "system:serviceaccount:default:$(account)", can: list pods, namespace: kube-system}
hints:
  - "`get rolebindings,clusterrolebindings -o wide` lists the subjects."
  - Another account shares the Role, so change the binding and write a new Role.
  - A rule's `resourceNames` limits it to single objects.
solution:
  - kubectl: -n $(ns) get deployment $(app) -o jsonpath={.spec.template.spec.serviceAccountName}
  - ssh: workstation
    run: kubectl get clusterrolebindings -o wide | grep $(ns)/$(account) | awk '{print $1}' > /opt/answers/binding
  - kubectl: >
      patch clusterrolebinding $(binding) --type=json -p '[{"op":"remove","path":"/subjects/1"}]'
  - kubectl: -n $(ns) get rolebindings -o wide
  - kubectl: >
      -n $(ns) patch rolebinding tooling --type=json -p '[{"op":"remove","path":"/subjects/0"}]'
  - kubectl: -n $(ns) create role pod-reader --verb=get,list --resource=pods
  - kubectl: -n $(ns) create role settings-reader --verb=get --resource=configmaps --resource-name=settings
  - kubectl: -n $(ns) create rolebinding pod-reader --role=pod-reader --serviceaccount=$(ns):$(account)
  - kubectl: -n $(ns) create rolebinding settings-reader --role=settings-reader --serviceaccount=$(ns):$(account)
  - kubectl: -n $(ns) create serviceaccount $(other)
  - kubectl: >
      -n $(ns) patch deployment $(other) -p '{"spec":{"template":{"spec":{"serviceAccountName":"$(other)","automountServiceAccountToken":false}}}}'
explain: >
  Rights only add up, so a narrow Role helps only once the account has left every wide binding. Others
  shared those bindings, so they could not simply be deleted.
---
apiVersion: orrery/v1
kind: Task
metadata: {name: task-new-user, title: A new colleague takes over, topic: access, level: 2, exams: {cka: architecture, ckad: environment}}
uses: [exam]
names:
  leaver: [tomas, ingrid, rafael]
  stray: [csr-4hx7k, csr-m2p9q, csr-zw6tb]
  days: [2, 3, 5]
setup:
  - ssh: workstation
    run: |
      mkdir -p /opt/requests
      cat > /opt/requests/mina.csr <<END
      -----BEGIN CERTIFICATE REQUEST-----
      MIHKMHECAQAwDzENMAsGA1UEAwwEbWluYTBZMBMGByqGSM49AgEGCCqGSM49AwEH
      A0IABF0Z32nCXLvHcG+5V9vS6fHscRczrSaHZJ/Zbisndd6sRTkJyJh2PVJN8VLm
      D/jsqmxFBS9idH1PhhrQO8e/lOWgADAKBggqhkjOPQQDAgNJADBGAiEAgn8ztivH
      MF6rUNr6iezH9fVYsCrWcEb6S6nR6N0bCm8CIQCXIV59fAwHloiAii9MX84IT0i1
      kdNBTLTHmDWIb7BLug==
      -----END CERTIFICATE REQUEST-----
      END
  - apply:
      - apiVersion: certificates.k8s.io/v1
        kind: CertificateSigningRequest
        metadata: {name: $(stray)}
        spec:
          signerName: example.com/web
          usages: [digital signature, server auth]
          request: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KTUlHUE1FTUNBUUF3RURFT01Bd0dBMVVFQXd3RlozVmxjM1F3S2pBRkJnTXJaWEFESVFEV3BRQWNickIreUNNOQpPUmc2d2p0T2Z5NGsvWWtUcDg3R3FsVDZyRDhyMTZBQU1BVUdBeXRsY0FOQkFLMG5QMTdHWS8yQ0pObTZyWTJkCnV6SUtvZm9hRHM3MWtvTmg4OFdlUEEzTm94VytqdHZ2YmUvWjFURm93aXF1b2diQzZ4RW0rNjBrTUhlcE9SdTUKZFFRPQotLS0tLUVORCBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0K
      - apiVersion: certificates.k8s.io/v1
        kind: CertificateSigningRequest
        metadata: {name: csr-q8d5n}
        spec:
          signerName: example.com/web
          usages: [digital signature, client auth]
          request: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KTUlHUE1FTUNBUUF3RURFT01Bd0dBMVVFQXd3RlozVmxjM1F3S2pBRkJnTXJaWEFESVFEV3BRQWNickIreUNNOQpPUmc2d2p0T2Z5NGsvWWtUcDg3R3FsVDZyRDhyMTZBQU1BVUdBeXRsY0FOQkFLMG5QMTdHWS8yQ0pObTZyWTJkCnV6SUtvZm9hRHM3MWtvTmg4OFdlUEEzTm94VytqdHZ2YmUvWjFURm93aXF1b2diQzZ4RW0rNjBrTUhlcE9SdTUKZFFRPQotLS0tLUVORCBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0K
  - kubectl: -n $(ns) create role releases --verb=get,list,patch --resource=deployments
  - kubectl: -n $(ns) create role keys --verb=get,list --resource=secrets
  - kubectl: -n $(ns) create rolebinding release-team --role=releases --user=$(leaver) --user=dana
  - kubectl: -n $(ns) create rolebinding security-team --role=keys --user=dana
  - kubectl: -n $(ns) create rolebinding on-call --clusterrole=view --user=$(leaver)
task: The user mina takes over from the user $(leaver). All other users must keep their rights.
steps:
  - Submit /opt/requests/mina.csr as the CertificateSigningRequest mina, for a client certificate that the API server accepts, valid for $(days) days.
  - Approve it. Deny the pending request for a server certificate, and leave any other pending.
  - Give mina exactly the rights that $(leaver) has in namespace $(ns).
  - Take those rights away from $(leaver).
check:
  - check: The request mina has her file, and asks for an API client certificate
    run:
      - expect: {field: {kind: csr, name: mina, path: spec.signerName, equals: kubernetes.io/kube-apiserver-client}}
      - ssh: workstation
        run: >
          kubectl get csr mina -o jsonpath={.spec.usages} | grep 'client auth' &&
          kubectl get csr mina -o jsonpath={.spec.request} | base64 -d | grep -F 'MIHKMHECAQAwDzENMAsGA1UEAwwEbWluYTBZMBMGByqGSM49AgEGCCqGSM49AwEH'
        timeout: 3s
  - check: It asks for $(days) days
    run: [{ssh: workstation, run: "kubectl get csr mina -o jsonpath={.spec.expirationSeconds} | grep -x `expr $(days) '*' 86400`", timeout: 3s}]
  - check: It is approved
    that: {field: {kind: csr, name: mina, path: 'status.conditions[?(@.type=="Approved")].status', equals: "True"}}
  - check: The request for a server certificate is denied
    that: {field: {kind: csr, name: $(stray), path: 'status.conditions[?(@.type=="Denied")].status', equals: "True"}}
  - check: mina has the rights that $(leaver) had, and no more
    run:
      - expect: {user: mina, can: patch deployments, namespace: $(ns)}
      - expect: {user: mina, can: list pods, namespace: $(ns)}
      - expect: {user: mina, can: list services, namespace: $(ns)}
      - expect: {user: mina, cannot: get secrets, namespace: $(ns)}
      - expect: {user: mina, cannot: delete deployments, namespace: $(ns)}
      - expect: {user: mina, canOnly: [get deployments, list deployments, patch deployments, clusterrole/view], namespace: $(ns)}
  - check: $(leaver) has lost them
    that: {user: $(leaver), cannot: list deployments, namespace: $(ns)}
keep:
  - check: dana may still patch Deployments
    that: {user: dana, can: patch deployments, namespace: $(ns)}
  - check: dana may still read Secrets
    that: {user: dana, can: get secrets, namespace: $(ns)}
  - check: The other request is still pending
    that: {field: {kind: csr, name: csr-q8d5n, path: 'status.conditions[0]', exists: false}}
hints:
  - "`spec.request` is the file in base64, on one line. The signer is kubernetes.io/kube-apiserver-client."
  - "`get csr -o yaml` shows each request's usages, and `get rolebindings -o wide` each binding's users."
solution:
  - ssh: workstation
    run: |
      kubectl apply -f - <<END
      apiVersion: certificates.k8s.io/v1
      kind: CertificateSigningRequest
      metadata: {name: mina}
      spec:
        request: `base64 -w0 /opt/requests/mina.csr`
        signerName: kubernetes.io/kube-apiserver-client
        expirationSeconds: `expr $(days) '*' 86400`
        usages: [client auth]
      END
  - kubectl: certificate approve mina
  - kubectl: get csr -o custom-columns=NAME:.metadata.name,USAGES:.spec.usages
  - kubectl: certificate deny $(stray)
  - kubectl: -n $(ns) get rolebindings -o wide
  - kubectl: >
      -n $(ns) patch rolebinding release-team --type=json -p '[{"op":"replace","path":"/subjects/0/name","value":"mina"}]'
  - kubectl: >
      -n $(ns) patch rolebinding on-call --type=json -p '[{"op":"replace","path":"/subjects/0/name","value":"mina"}]'
  - kubectl: -n $(ns) auth can-i --list --as=mina
explain: >
  A certificate says who a user is, and bindings say what that name may do. A certificate cannot be
  revoked, so a user who leaves must be taken out of the bindings.
---
apiVersion: orrery/v1
kind: Task
metadata: {name: task-etcd-restore, title: Restore the right backup, topic: etcd, level: 3, exams: {cka: architecture}}
uses: [exam-answers]
names:
  newest: [birch, maple, rowan]
  key: [7Q4-K2X, M81-ZP3, C6W-1HD]
  etcdctl:
    - >-
      etcdctl --cacert=/etc/kubernetes/pki/etcd/ca.crt --cert=/etc/kubernetes/pki/etcd/server.crt
      --key=/etc/kubernetes/pki/etcd/server.key
setup:
  - kubectl: -n $(ns) create configmap licence --from-literal=key=TRIAL
  - {ssh: controlplane, run: mkdir -p /var/backups; $(etcdctl) snapshot save /var/backups/willow.db}
  - kubectl: -n $(ns) create deployment $(app) --image=nginx:1.27
  - until: {deployment: $(app), namespace: $(ns), available: 1}
  - {ssh: controlplane, run: $(etcdctl) snapshot save /var/backups/alder.db}
  - kubectl: -n $(ns) patch configmap licence -p '{"data":{"key":"$(key)"}}'
  - {ssh: controlplane, run: $(etcdctl) snapshot save /var/backups/$(newest).db}
  - kubectl: -n $(ns) delete configmap/licence deployment/$(app)
task: >
  Someone has emptied namespace $(ns). etcd is backed up in /var/backups on controlplane. Keep those
  backups and etcd's present data folder.
steps:
  - First save a snapshot of the running etcd as /opt/before.db on that node.
  - Find the backup with the highest revision. Write its file name to /opt/answers/backup on the workstation.
  - Restore it to /var/lib/etcd-restored, and run etcd from that folder.
  - Restart whatever still shows the old state. Then scale the restored Deployment in $(ns) to $(count) ready replicas.
check:
  - check: /opt/before.db is a snapshot that is newer than the backups
    run:
      - ssh: controlplane
        run: >
          test `etcdutl snapshot status /opt/before.db | cut -d, -f2` -gt `etcdutl snapshot status /var/backups/$(newest).db | cut -d, -f2`
        timeout: 3s
  - check: The file names the newest backup
    run: [{ssh: workstation, run: "xargs < /opt/answers/backup | grep -xE '(.*/)?$(newest)(.db)?'", timeout: 3s}]
  - check: etcd runs from /var/lib/etcd-restored
    run:
      - {ssh: controlplane, run: "test -d /var/lib/etcd-restored/member && grep -E 'path: .?/var/lib/etcd-restored' /etc/kubernetes/manifests/etcd.yaml", timeout: 3s}
      - expect: {etcd: {healthy: 1}}
  - check: The cluster has the data of the newest backup
    that: {field: {kind: configmap, namespace: $(ns), name: licence, path: data.key, equals: $(key)}}
  - check: $(app) has $(count) ready replicas
    that: {value: {rolledOut: deployment/$(app), namespace: $(ns)}, is: $(count)}
keep:
  - check: The backups and the old data folder are still there
    run: [{ssh: controlplane, run: "ls /var/backups/willow.db /var/backups/alder.db /var/backups/$(newest).db /var/lib/etcd/member", timeout: 3s}]
hints:
  - etcd's manifest in /etc/kubernetes/manifests names its certificates, and mounts its data from a hostPath.
  - "`etcdutl snapshot status FILE -w table` shows a revision, and `snapshot restore` takes `--data-dir`."
  - After a restore, restart the other components and the kubelets, whose caches are ahead of etcd.
solution:
  - {ssh: controlplane, run: grep -E 'file|path' /etc/kubernetes/manifests/etcd.yaml}
  - {ssh: controlplane, run: $(etcdctl) snapshot save /opt/before.db}
  - {ssh: controlplane, run: "for f in /var/backups/*.db; do echo $f; etcdutl snapshot status $f -w table; done"}
  - {ssh: workstation, run: echo $(newest).db > /opt/answers/backup}
  - {ssh: controlplane, run: etcdutl snapshot restore /var/backups/$(newest).db --data-dir /var/lib/etcd-restored --bump-revision 1000000000 --mark-compacted}
  - {ssh: controlplane, run: "sed -i 's|path: /var/lib/etcd$|path: /var/lib/etcd-restored|' /etc/kubernetes/manifests/etcd.yaml"}
  - {until: {object: {kind: deployment, namespace: $(ns), name: $(app)}}, within: 1m}
  - wait: 20s
  - kubectl: -n $(ns) scale deployment $(app) --replicas=$(count)
explain: >
  A restore only writes a new data folder; etcd uses it once the manifest's hostPath points there.
  `--bump-revision` and `--mark-compacted` make every component drop its cache. Without them, restart the components.
---
apiVersion: orrery/v1
kind: Task
metadata: {name: task-upgrade-worker, title: Upgrade a worker under a budget, topic: nodes, level: 3, exams: {cka: architecture}}
uses: [exam]
cluster: {masters: 1, workers: 2, like: kubeadm, version: "1.35"}
names: {floor: [2, 3]}
setup:
  - ssh: controlplane
    run: |
      sed -i s/v1.35/v1.36/ /etc/apt/sources.list.d/kubernetes.list
      apt-get update
      apt-get install -y --allow-change-held-packages kubeadm='1.36.1-*' kubelet='1.36.1-*'
      kubeadm upgrade apply v1.36.1 -y
      systemctl restart kubelet
  - kubectl: cordon $(worker2)
  - kubectl: -n $(ns) create deployment $(app) --image=nginx:1.27 --replicas=$(floor)
  - kubectl: -n $(ns) create pdb $(app) --selector=app=$(app) --min-available=$(floor)
  - apply:
      apiVersion: v1
      kind: Pod
      metadata: {name: scratch, namespace: $(ns)}
      spec:
        volumes: [{name: work, emptyDir: {}}]
        containers: [{name: main, image: "nginx:1.27", volumeMounts: [{name: work, mountPath: /work}]}]
  - until: {deployment: $(app), namespace: $(ns), available: $(floor)}
  - kubectl: uncordon $(worker2)
task: >
  controlplane has been upgraded. Next is the worker that runs the pod scratch in namespace $(ns). Do
  not upgrade the other worker or change any budget.
steps:
  - Scale the Deployment $(app) in $(ns) to the fewest replicas with which its disruption budget allows an eviction.
  - Drain the worker. The pod scratch and its data may be lost.
  - Upgrade its kubeadm, the node's configuration and its kubelet to exactly the version of controlplane.
  - Once it is upgraded, let it take pods again.
check:
  - check: The budget allows exactly one eviction
    that: {field: {kind: pdb, namespace: $(ns), name: $(app), path: status.disruptionsAllowed, equals: 1}}
  - check: $(worker) was drained
    that: {pods: {namespace: $(ns), node: $(worker), count: 0}}
  - check: Its kubeadm is at v1.36.1
    run: [{ssh: $(worker), run: kubeadm version -o short, output: v1.36.1, timeout: 3s}]
  - check: kubeadm has upgraded the node's configuration
    run: [{ssh: $(worker), run: ls /etc/kubernetes/tmp, output: kubeadm-kubelet-config, timeout: 3s}]
  - check: Its kubelet runs v1.36.1
    that: {field: {kind: node, name: $(worker), path: status.nodeInfo.kubeletVersion, equals: v1.36.1}}
  - check: The upgraded node is Ready and takes pods
    run:
      - {kubectl: get node $(worker), output: " v1.36", timeout: 3s}
      - expect: {node: $(worker), condition: Ready, status: "True"}
      - expect: {node: $(worker), taint: node.kubernetes.io/unschedulable, present: false}
keep:
  - check: The budget is unchanged
    that: {field: {kind: pdb, namespace: $(ns), name: $(app), path: spec.minAvailable, equals: $(floor)}}
  - check: $(worker2) is still at 1.35
    run: [{kubectl: get node $(worker2), output: " v1.35", timeout: 3s}]
hints:
  - "`drain` names the flags that it needs for a pod without a controller, and for an emptyDir."
  - Each minor version has its own package repository, in /etc/apt/sources.list.d. The newest package is too new.
  - On a worker, the command is `kubeadm upgrade node`.
solution:
  - kubectl: get nodes
  - kubectl: -n $(ns) get pods,pdb -o wide
  - {ssh: workstation, run: "kubectl -n $(ns) scale deployment $(app) --replicas=`expr $(floor) + 1`"}
  - {kubectl: drain $(worker) --ignore-daemonsets --force --delete-emptydir-data, timeout: 2m}
  - {ssh: $(worker), run: sed -i s/v1.35/v1.36/ /etc/apt/sources.list.d/kubernetes.list && apt-get update}
  - {ssh: $(worker), run: "apt-get install -y --allow-change-held-packages kubeadm='1.36.1-*'"}
  - {ssh: $(worker), run: kubeadm upgrade node}
  - {ssh: $(worker), run: "apt-get install -y --allow-change-held-packages kubelet='1.36.1-*'"}
  - {ssh: $(worker), run: systemctl daemon-reload && systemctl restart kubelet}
  - kubectl: uncordon $(worker)
explain: >
  A budget that needs every replica blocks a drain for ever, and one spare replica frees it. A kubelet
  must never be newer than the API server, so name the version when you install it.
---
apiVersion: orrery/v1
kind: Task
metadata: {name: task-move-static-pod, title: Join a worker and move a static pod, topic: nodes, level: 3, exams: {cka: architecture}}
uses: [exam-answers]
names:
  folder: [/opt/static, /srv/pods, /opt/site-pods]
  rack: [r12, r27, r40]
setup:
  - {ssh: $(worker), run: kubeadm reset -f}
  - kubectl: delete node $(worker)
  - kubectl: label node $(worker2) example.com/rack=$(rack)
  - ssh: $(worker2)
    run: |
      mkdir -p $(folder)
      cat > $(folder)/10-site.yaml <<END
      apiVersion: v1
      kind: Pod
      metadata: {name: $(other), namespace: $(ns)}
      spec:
        containers: [{name: main, image: "httpd:2.4"}]
      END
      cat > $(folder)/20-site.yaml <<END
      apiVersion: v1
      kind: Pod
      metadata: {name: $(app), namespace: $(ns)}
      spec:
        containers: [{name: main, image: "nginx:1.27", env: [{name: SITE, value: north}]}]
      END
      sed -i 's|^staticPodPath:.*|staticPodPath: $(folder)|' /var/lib/kubelet/config.yaml
      systemctl restart kubelet
  - until: {pods: {namespace: $(ns), ready: 2}}
task: The machine $(worker) has been reset, and is no longer in the cluster.
steps:
  - Join it to the cluster again with kubeadm.
  - Give it the rack label that $(worker2) has, with the same value.
  - Find the folder from which the kubelet on $(worker2) reads its static pods. Write its path to /opt/answers/folder on the workstation.
  - Move the static pod $(app) in namespace $(ns) from $(worker2) to $(worker), without changing it. Any other static pod must stay where it is.
check:
  - check: $(worker) is Ready
    that: {node: $(worker), condition: Ready, status: "True"}
  - check: It has the rack label
    that: {field: {kind: node, name: $(worker), path: 'metadata.labels.example\.com/rack', equals: $(rack)}}
  - check: The file names the folder
    run: [{ssh: workstation, run: "xargs < /opt/answers/folder | grep -xE '$(folder)/?'", timeout: 3s}]
  - check: The same static pod runs on $(worker)
    run:
      - expect: {pods: {namespace: $(ns), name: $(app)-$(worker), ready: 1}}
      - expect: {field: {kind: pod, namespace: $(ns), name: $(app)-$(worker), path: 'metadata.ownerReferences[0].kind', equals: Node}}
      - expect: {field: {kind: pod, namespace: $(ns), name: $(app)-$(worker), path: 'spec.containers[0].env[0].value', equals: north}}
  - check: It has left $(worker2)
    that: {object: {kind: pod, namespace: $(ns), name: $(app)-$(worker2), present: false}}
keep:
  - check: The static pod $(other) stays on $(worker2)
    that: {object: {kind: pod, namespace: $(ns), name: $(other)-$(worker2)}}
hints:
  - "`kubeadm token create` on controlplane can print the whole join command."
  - Each kubelet has its own `staticPodPath`, in /var/lib/kubelet/config.yaml.
solution:
  - ssh: workstation
    run: ssh $(worker) `ssh controlplane kubeadm token create --print-join-command`
  - kubectl: get nodes --show-labels
  - kubectl: label node $(worker) example.com/rack=$(rack)
  - {ssh: $(worker2), run: grep staticPodPath /var/lib/kubelet/config.yaml}
  - {ssh: workstation, run: echo $(folder) > /opt/answers/folder}
  - {ssh: $(worker2), run: grep $(app) $(folder)/*}
  - {ssh: $(worker2), run: "scp $(folder)/20-site.yaml $(worker):/etc/kubernetes/manifests/"}
  - {ssh: $(worker2), run: rm $(folder)/20-site.yaml}
explain: >
  A static pod belongs to a file on its node, so moving the file moves the pod. Deleting it with kubectl
  removes only its mirror, which the kubelet creates again.
---
apiVersion: orrery/v1
kind: Task
metadata: {name: task-custom-resources, title: Work with an operator's resources, topic: applications, level: 2, exams: {cka: architecture, ckad: environment}}
uses: [exam-answers]
names:
  field: [copies, generations, versions]
  bucket: [cold-7, vault-2, offsite-5]
setup:
  - apply:
      - apiVersion: apiextensions.k8s.io/v1
        kind: CustomResourceDefinition
        metadata: {name: backups.ops.example.com}
        spec:
          group: ops.example.com
          scope: Namespaced
          names: {kind: Backup, plural: backups}
          versions:
            - name: v1beta2
              served: true
              storage: true
              schema:
                openAPIV3Schema:
                  type: object
                  properties:
                    spec:
                      type: object
                      required: [bucket]
                      properties:
                        bucket: {type: string, description: Where the backup is stored.}
                        suspended: {type: boolean, description: Whether the operator skips it.}
                        retention:
                          type: object
                          properties:
                            days: {type: integer, description: The greatest age of a backup.}
                            $(field): {type: integer, description: How many backups are kept.}
      - apiVersion: apiextensions.k8s.io/v1
        kind: CustomResourceDefinition
        metadata: {name: restores.ops.example.com}
        spec:
          group: ops.example.com
          scope: Namespaced
          names: {kind: Restore, plural: restores}
          versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
      - apiVersion: apiextensions.k8s.io/v1
        kind: CustomResourceDefinition
        metadata: {name: invoices.shop.example.com}
        spec:
          group: shop.example.com
          scope: Namespaced
          names: {kind: Invoice, plural: invoices}
          versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
  - wait: 2s
  - ssh: workstation
    run: |
      kubectl create -f - <<END
      {apiVersion: ops.example.com/v1beta2, kind: Backup, metadata: {name: nightly, namespace: $(ns)}, spec: {bucket: $(bucket)}}
      ---
      {apiVersion: ops.example.com/v1beta2, kind: Backup, metadata: {name: weekly, namespace: $(ns)}, spec: {bucket: tape, suspended: true}}
      ---
      {apiVersion: ops.example.com/v1beta2, kind: Backup, metadata: {name: weekly, namespace: default}, spec: {bucket: tape, suspended: false}}
      ---
      {apiVersion: ops.example.com/v1beta2, kind: Backup, metadata: {name: hourly, namespace: default}, spec: {bucket: tape, suspended: true}}
      END
task: An operator has added its own kinds to the cluster, in the API group ops.example.com.
steps:
  - Write the names of that group's CRDs to /opt/answers/crds, one on each line.
  - In namespace $(ns), create a Backup $(app) that uses the same bucket as the Backup nightly, and retains the last $(count) backups.
  - Delete the suspended Backups in all namespaces, and keep the others.
  - Let the user $(other) list and create Backups in $(ns), and nothing more.
check:
  - check: The file lists the group's two CRDs
    run: [{ssh: workstation, run: "sed 's|.*/||' /opt/answers/crds | sort | xargs | grep -x 'backups.ops.example.com restores.ops.example.com'", timeout: 3s}]
  - check: The Backup $(app) has the bucket, and retains $(count) backups
    run: [{kubectl: "-n $(ns) get backup $(app) -o jsonpath={.spec.bucket}/{.spec.retention.$(field)}/", output: $(bucket)/$(count)/, timeout: 3s}]
  - check: The suspended Backups are gone
    run:
      - {kubectl: -n $(ns) get backup weekly, exitCode: 1, timeout: 3s}
      - {kubectl: -n default get backup hourly, exitCode: 1, timeout: 3s}
  - check: $(other) may list and create Backups in $(ns), and nothing more
    run:
      - {kubectl: -n $(ns) auth can-i list backups.ops.example.com --as=$(other), timeout: 3s}
      - {kubectl: -n $(ns) auth can-i create backups.ops.example.com --as=$(other), timeout: 3s}
      - expect: {user: $(other), canOnly: [list backups, create backups], namespace: $(ns)}
keep:
  - check: The Backups that were not suspended still exist
    run:
      - {kubectl: -n $(ns) get backup nightly, timeout: 3s}
      - {kubectl: -n default get backup weekly, timeout: 3s}
hints:
  - "`explain backup.spec --recursive` lists the fields, and `explain` on one of them describes it."
  - "`-o custom-columns` shows any field of a list."
solution:
  - {ssh: workstation, run: "kubectl get crds -o custom-columns=NAME:.metadata.name | grep ops.example.com > /opt/answers/crds"}
  - kubectl: get backups -A -o custom-columns=NAMESPACE:.metadata.namespace,NAME:.metadata.name,BUCKET:.spec.bucket,SUSPENDED:.spec.suspended
  - kubectl: explain backup.spec.retention
  - ssh: workstation
    run: |
      kubectl -n $(ns) apply -f - <<END
      apiVersion: ops.example.com/v1beta2
      kind: Backup
      metadata: {name: $(app)}
      spec: {bucket: $(bucket), retention: {$(field): $(count)}}
      END
  - kubectl: -n $(ns) delete backup weekly
  - kubectl: -n default delete backup hourly
  - kubectl: -n $(ns) create role backup-author --verb=list,create --resource=backups.ops.example.com
  - kubectl: -n $(ns) create rolebinding backup-author --role=backup-author --user=$(other)
explain: >
  A CRD's schema documents its kind, so `explain`, `get` and RBAC work as they do for built-in kinds.
---
apiVersion: orrery/v1
kind: Task
metadata: {name: task-fit-quota, title: Three pods that must fit a quota, topic: scheduling, level: 3, exams: {cka: workloads, ckad: environment}}
uses: [exam]
names: {highest: [40000, 65000, 80000]}
setup:
  - kubectl: create priorityclass batch --value=500
  - kubectl: create priorityclass payments --value=$(highest)
  - kubectl: create priorityclass storefront --value=9000
  - kubectl: -n $(ns) create quota team --hard=requests.cpu=1,requests.memory=1Gi
  - wait: 2s
  - apply:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: $(other), namespace: $(ns)}
      spec:
        replicas: 2
        selector: {matchLabels: {app: $(other)}}
        template:
          metadata: {labels: {app: $(other)}}
          spec: {containers: [{name: main, image: "httpd:2.4", resources: {requests: {cpu: 125m, memory: 224Mi}}}]}
  - until: {deployment: $(other), namespace: $(ns), available: 2}
  - apply:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: $(app), namespace: $(ns)}
      spec:
        replicas: 3
        selector: {matchLabels: {app: $(app)}}
        template:
          metadata: {labels: {app: $(app)}}
          spec: {containers: [{name: main, image: "nginx:1.27", resources: {requests: {cpu: 600m, memory: 512Mi}}}]}
task: >
  The Deployment $(app) in namespace $(ns) has only one of its three pods. Do not change the quota or
  the other Deployment.
steps:
  - Have each pod of $(app) request exactly a third of the CPU and memory that the other Deployment leaves of the quota.
  - Limit each pod's memory to twice its request.
  - Give the pods a new PriorityClass critical, whose value is 100 above that of the highest class that is not built in.
  - Get all three pods running with these settings. A short outage is fine.
check:
  - check: Each pod requests 250m of CPU
    that: {field: {kind: deployment, namespace: $(ns), name: $(app), path: 'spec.template.spec.containers[0].resources.requests.cpu', equals: 250m}}
  - check: Each pod requests 192Mi of memory
    that: {field: {kind: deployment, namespace: $(ns), name: $(app), path: 'spec.template.spec.containers[0].resources.requests.memory', equals: 192Mi}}
  - check: Its memory limit is 384Mi
    that: {field: {kind: deployment, namespace: $(ns), name: $(app), path: 'spec.template.spec.containers[0].resources.limits.memory', equals: 384Mi}}
  - check: The class critical is 100 above the class payments
    run: [{ssh: workstation, run: "kubectl get priorityclass critical -o jsonpath={.value} | grep -x `expr $(highest) + 100`", timeout: 3s}]
  - check: The pods have that class
    that: {field: {kind: deployment, namespace: $(ns), name: $(app), path: spec.template.spec.priorityClassName, equals: critical}}
  - check: All three pods are ready and up to date
    that: {value: {rolledOut: deployment/$(app), namespace: $(ns)}, is: 3}
keep:
  - check: The quota's CPU is unchanged
    that: {field: {kind: quota, namespace: $(ns), name: team, path: 'spec.hard.requests\.cpu', equals: "1"}}
  - check: The quota's memory is unchanged
    that: {field: {kind: quota, namespace: $(ns), name: team, path: 'spec.hard.requests\.memory', equals: 1Gi}}
  - check: $(other) keeps its two replicas
    that: {field: {kind: deployment, namespace: $(ns), name: $(other), path: spec.replicas, equals: 2}}
  - check: $(other) keeps its requests
    that: {field: {kind: deployment, namespace: $(ns), name: $(other), path: 'spec.template.spec.containers[0].resources.requests', equals: {cpu: 125m, memory: 224Mi}}}
hints:
  - "`describe quota` counts the old pod of $(app) too. 1Gi is 1024Mi."
  - A rolling update starts a new pod first, and the quota has no room for one.
solution:
  - kubectl: -n $(ns) describe quota
  - kubectl: -n $(ns) describe deployment $(other)
  - kubectl: get priorityclasses
  - {ssh: workstation, run: "kubectl create priorityclass critical --value=`expr $(highest) + 100`"}
  - kubectl: -n $(ns) scale deployment $(app) --replicas=0
  - kubectl: -n $(ns) set resources deployment $(app) --requests=cpu=250m,memory=192Mi --limits=memory=384Mi
  - kubectl: >
      -n $(ns) patch deployment $(app) -p '{"spec":{"template":{"spec":{"priorityClassName":"critical"}}}}'
  - kubectl: -n $(ns) wait --for=delete pods -l app=$(app)
  - kubectl: -n $(ns) scale deployment $(app) --replicas=3
explain: >
  $(other) leaves 750m and 576Mi. A full quota also blocks a rolling update, which starts a new pod
  before it stops an old one, so the old pod has to go first.
---
apiVersion: orrery/v1
kind: Task
metadata: {name: task-replace-autoscaler, title: An autoscaler that works, topic: applications, level: 2, exams: {cka: workloads, ckad: deployment}}
uses: [exam]
names:
  most: [5, 6, 8]
  target: [55, 65, 70]
  helper: [metrics, proxy, tracer]
setup:
  - apply:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: $(app), namespace: $(ns)}
      spec:
        selector: {matchLabels: {app: $(app)}}
        template:
          metadata: {labels: {app: $(app)}}
          spec:
            containers:
              - {name: web, image: "nginx:1.27", resources: {requests: {cpu: 200m}}}
              - {name: $(helper), image: "example.com/$(helper):3"}
  - kubectl: -n $(ns) create deployment $(other) --image=httpd:2.4
  - kubectl: -n $(ns) set resources deployment $(other) --requests=cpu=100m
  - kubectl: -n $(ns) autoscale deployment $(other) --name=scaler-a --max=3 --cpu=80%
  - kubectl: -n $(ns) autoscale deployment $(app) --name=scaler-b --max=3 --cpu=80%
task: The Deployment $(app) in namespace $(ns) never scales.
steps:
  - Delete the autoscaler that targets it now, and keep any other.
  - Give each of its containers that has no CPU request one of 50m. Keep the requests that exist.
  - Create an autoscaler $(app) that keeps it between 2 and $(most) replicas, at an average CPU utilization of $(target)%.
  - Have it scale down only after a stabilization window of 120 seconds, and then by at most one pod a minute.
check:
  - check: The old autoscaler is gone
    that: {object: {kind: hpa, namespace: $(ns), name: scaler-b, present: false}}
  - check: The container $(helper) requests 50m
    that: {field: {kind: deployment, namespace: $(ns), name: $(app), path: 'spec.template.spec.containers[?(@.name=="$(helper)")].resources.requests.cpu', equals: 50m}}
  - check: The new autoscaler keeps $(app) between 2 and $(most) replicas
    run:
      - expect: {field: {kind: hpa, namespace: $(ns), name: $(app), path: spec.scaleTargetRef.name, equals: $(app)}}
      - expect: {field: {kind: hpa, namespace: $(ns), name: $(app), path: spec.minReplicas, equals: 2}}
      - expect: {field: {kind: hpa, namespace: $(ns), name: $(app), path: spec.maxReplicas, equals: $(most)}}
      - expect: {field: {kind: deployment, namespace: $(ns), name: $(app), path: spec.replicas, atLeast: 2}}
  - check: Its target is $(target)% of the CPU requests
    that: {field: {kind: hpa, namespace: $(ns), name: $(app), path: 'spec.metrics[?(@.resource.name=="cpu")].resource.target.averageUtilization', equals: $(target)}}
  - check: It waits 120 seconds before it scales down
    that: {field: {kind: hpa, namespace: $(ns), name: $(app), path: spec.behavior.scaleDown.stabilizationWindowSeconds, equals: 120}}
  - check: It removes at most one pod a minute
    run:
      - ssh: workstation
        run: >
          kubectl -n $(ns) get hpa $(app) -o jsonpath='{.spec.behavior.scaleDown.selectPolicy}{range .spec.behavior.scaleDown.policies[*]} {.type}/{.value}/{.periodSeconds}{end}'
          | grep -E '^((Max)? Pods/1/60|Min.* Pods/1/60( .*)?)$'
        timeout: 3s
keep:
  - check: The autoscaler of $(other) still exists
    that: {object: {kind: hpa, namespace: $(ns), name: scaler-a}}
  - check: The container web keeps its request
    that: {field: {kind: deployment, namespace: $(ns), name: $(app), path: 'spec.template.spec.containers[?(@.name=="web")].resources.requests.cpu', equals: 200m}}
hints:
  - "`set resources` changes every container unless you give it `-c`."
  - See `explain hpa.spec.behavior.scaleDown`.
solution:
  - kubectl: -n $(ns) get hpa
  - kubectl: -n $(ns) delete hpa scaler-b
  - kubectl: -n $(ns) describe deployment $(app)
  - kubectl: -n $(ns) set resources deployment $(app) -c $(helper) --requests=cpu=50m
  - kubectl: -n $(ns) autoscale deployment $(app) --min=2 --max=$(most) --cpu=$(target)%
  - kubectl: >
      -n $(ns) patch hpa $(app) -p '{"spec":{"behavior":{"scaleDown":{"stabilizationWindowSeconds":120,
      "policies":[{"type":"Pods","value":1,"periodSeconds":60}]}}}}'
  - kubectl: -n $(ns) describe hpa $(app)
explain: >
  Utilization is a share of the whole pod's requests, so one container without a request stops the
  autoscaler. Two autoscalers for the same pods stop each other.
---
apiVersion: orrery/v1
kind: Task
metadata: {name: task-add-sidecar, title: Add a log sidecar to a Deployment, topic: applications, level: 2, exams: {cka: workloads, ckad: design}}
uses: [exam-answers]
names:
  folder: [/var/log/shop, /srv/journal, /var/spool/trace]
  file: [events.log, orders.log]
setup:
  - kubectl: -n $(ns) create configmap $(app)-env --from-literal=LOG_DIR=$(folder) --from-literal=LOG_NAME=$(file)
  - kubectl: -n $(ns) create configmap $(app)-rules --from-literal=rules=strict
  - apply:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: $(app), namespace: $(ns)}
      spec:
        selector: {matchLabels: {app: $(app)}}
        template:
          metadata: {labels: {app: $(app)}}
          spec:
            terminationGracePeriodSeconds: 2
            volumes: [{name: rules, configMap: {name: $(app)-rules}}]
            containers:
              - name: server
                image: alpine:3.20
                command: [sh, -c, 'mkdir -p $LOG_DIR; while true; do echo order accepted >> $LOG_DIR/$LOG_NAME; sleep 5; done']
                envFrom: [{configMapRef: {name: $(app)-env}}]
                volumeMounts: [{name: rules, mountPath: /etc/rules}]
task: >
  The Deployment $(app) in namespace $(ns) logs to a file, so `kubectl logs` shows nothing. Keep its
  container's image, command and present mounts.
steps:
  - Write the full path of that file to /opt/answers/path.
  - Put its folder on an emptyDir volume, limited to 64Mi.
  - Add a busybox:1.36 container shipper as a native sidecar, which starts before the application and keeps running.
  - Mount the volume in shipper at the same path, read-only, and have shipper print the file as it grows.
  - Once that works, save shipper's log as /opt/answers/shipper.log.
check:
  - check: The file has the log's path
    run: [{ssh: workstation, run: "xargs < /opt/answers/path | grep -xF $(folder)/$(file)", timeout: 3s}]
  - check: $(folder) is on an emptyDir of 64Mi
    run:
      - expect: {field: {kind: deployment, namespace: $(ns), name: $(app), path: 'spec.template.spec.volumes[?(@.emptyDir.sizeLimit=="64Mi")].name', exists: true}}
      - kubectl: -n $(ns) get deployment $(app) -o jsonpath={.spec.template.spec.containers[*].volumeMounts[*].mountPath}
        output: $(folder)
        timeout: 3s
  - check: shipper is a native sidecar from busybox:1.36
    run:
      - expect: {field: {kind: deployment, namespace: $(ns), name: $(app), path: 'spec.template.spec.initContainers[?(@.name=="shipper")].restartPolicy', equals: Always}}
      - expect: {field: {kind: deployment, namespace: $(ns), name: $(app), path: 'spec.template.spec.initContainers[?(@.name=="shipper")].image', equals: "busybox:1.36"}}
  - check: shipper sees the file, but cannot write there
    run: [{kubectl: "-n $(ns) exec deploy/$(app) -c shipper -- sh -c 'test -f $(folder)/$(file) && ! touch $(folder)/trial'", timeout: 3s}]
  - check: The pod is ready, and shipper's log has the lines
    run:
      - expect: {value: {rolledOut: deployment/$(app), namespace: $(ns)}, atLeast: 1}
      - {kubectl: "-n $(ns) logs deploy/$(app) -c shipper", output: "order accepted\norder accepted", timeout: 3s}
  - check: shipper's log is saved
    run: [{ssh: workstation, run: grep 'order accepted' /opt/answers/shipper.log, timeout: 3s}]
keep:
  - check: The application keeps its image
    that: {field: {kind: deployment, namespace: $(ns), name: $(app), path: 'spec.template.spec.containers[?(@.name=="server")].image', equals: "alpine:3.20"}}
  - check: It keeps its command
    that:
      field:
        kind: deployment
        namespace: $(ns)
        name: $(app)
        path: 'spec.template.spec.containers[?(@.name=="server")].command[2]'
        equals: 'mkdir -p $LOG_DIR; while true; do echo order accepted >> $LOG_DIR/$LOG_NAME; sleep 5; done'
  - check: It keeps its mount at /etc/rules
    that: {field: {kind: deployment, namespace: $(ns), name: $(app), path: 'spec.template.spec.containers[*].volumeMounts[?(@.mountPath=="/etc/rules")].name', exists: true}}
hints:
  - The container's command and its ConfigMap give the file's path.
  - "A native sidecar is an init container with `restartPolicy: Always`."
  - The file does not exist yet when the sidecar starts. `tail -F` waits for it.
solution:
  - kubectl: -n $(ns) get deployment $(app) -o yaml
  - kubectl: -n $(ns) describe configmap $(app)-env
  - {ssh: workstation, run: echo $(folder)/$(file) > /opt/answers/path}
  - kubectl: >
      -n $(ns) patch deployment $(app) -p '{"spec":{"template":{"spec":{
      "volumes":[{"name":"log-files","emptyDir":{"sizeLimit":"64Mi"}}],
      "containers":[{"name":"server","volumeMounts":[{"name":"log-files","mountPath":"$(folder)"}]}],
      "initContainers":[{"name":"shipper","image":"busybox:1.36","restartPolicy":"Always",
      "command":["tail","-F","$(folder)/$(file)"],
      "volumeMounts":[{"name":"log-files","mountPath":"$(folder)","readOnly":true}]}]}}}}'
  - {kubectl: -n $(ns) rollout status deployment/$(app), timeout: 1m}
  - wait: 10s
  - {ssh: workstation, run: kubectl -n $(ns) logs deployment/$(app) -c shipper > /opt/answers/shipper.log}
explain: >
  Containers share files only through a volume. A native sidecar starts before the application and
  stops after it, so it misses no line.
---
apiVersion: orrery/v1
kind: Task
metadata: {name: task-stuck-release, title: Back out of a stuck release, topic: applications, level: 2, exams: {cka: workloads, ckad: deployment}}
uses: [exam-answers]
names:
  bad: ["nginx:1.92", "ngnix:1.28", "nginx:1.28-alpin"]
  ticket: [OPS-east, OPS-west, OPS-north]
setup:
  - apply:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: $(app), namespace: $(ns)}
      spec:
        replicas: 2
        selector: {matchLabels: {app: $(app)}}
        template:
          metadata: {labels: {app: $(app)}}
          spec: {containers: [{name: web, image: "nginx:1.26", env: [{name: CHECKOUT, value: classic}, {name: POOL, value: small}]}]}
  - kubectl: -n $(ns) rollout status deployment/$(app)
  - kubectl: -n $(ns) set env deployment/$(app) POOL=large
  - kubectl: -n $(ns) rollout status deployment/$(app)
  - kubectl: -n $(ns) set env deployment/$(app) CHECKOUT=express POOL=medium
  - kubectl: -n $(ns) rollout status deployment/$(app)
  - kubectl: -n $(ns) set image deployment/$(app) web=nginx:1.27
  - kubectl: -n $(ns) rollout status deployment/$(app)
  - kubectl: -n $(ns) set image deployment/$(app) web=$(bad)
  - wait: 2s
  - kubectl: -n $(ns) rollout pause deployment/$(app)
task: The latest release of the Deployment $(app) in namespace $(ns) is stuck.
steps:
  - Write the image that cannot be pulled to /opt/answers/image.
  - Roll back to the latest revision that had CHECKOUT=classic, and have four ready replicas of it.
  - Make the rollout history give "$(ticket)" as the cause of that rollback.
  - From now on, an update may add up to two pods, and must keep all four available. A new pod counts as available once it has been ready for 5 seconds.
check:
  - check: The file has the image
    run: [{ssh: workstation, run: "xargs < /opt/answers/image | grep -xF $(bad)", timeout: 3s}]
  - check: The template is that of revision 2
    run:
      - expect: {field: {kind: deployment, namespace: $(ns), name: $(app), path: 'spec.template.spec.containers[0].image', equals: "nginx:1.26"}}
      - expect: {field: {kind: deployment, namespace: $(ns), name: $(app), path: 'spec.template.spec.containers[0].env[?(@.name=="CHECKOUT")].value', equals: classic}}
      - expect: {field: {kind: deployment, namespace: $(ns), name: $(app), path: 'spec.template.spec.containers[0].env[?(@.name=="POOL")].value', equals: large}}
  - check: Four replicas are ready and up to date
    that: {value: {rolledOut: deployment/$(app), namespace: $(ns)}, is: 4}
  - check: The newest revision has the cause
    run: [{ssh: workstation, run: "kubectl -n $(ns) rollout history deployment/$(app) | grep . | tail -1 | grep -w $(ticket)", timeout: 3s}]
  - check: An update adds up to two pods, and keeps all four available
    run:
      - ssh: workstation
        run: >
          kubectl -n $(ns) get deployment $(app) -o jsonpath='{..rollingUpdate.maxSurge}/{..rollingUpdate.maxUnavailable}'
          | grep -E '^(2|2[6-9]%|[34][0-9]%|50%)/(0|1?[0-9]%|2[0-4]%)$'
        timeout: 3s
  - check: A pod is available after 5 seconds
    that: {field: {kind: deployment, namespace: $(ns), name: $(app), path: spec.minReadySeconds, equals: 5}}
hints:
  - "`rollout history --revision=N` shows a template. A paused Deployment cannot roll back."
  - Set the annotation kubernetes.io/change-cause after the rollback, which overwrites it.
solution:
  - {ssh: workstation, run: "kubectl -n $(ns) get deployment $(app) -o jsonpath='{..image}' > /opt/answers/image"}
  - kubectl: -n $(ns) rollout history deployment/$(app) --revision=3
  - kubectl: -n $(ns) rollout history deployment/$(app) --revision=2
  - kubectl: -n $(ns) rollout resume deployment/$(app)
  - kubectl: -n $(ns) rollout undo deployment/$(app) --to-revision=2
  - kubectl: -n $(ns) annotate deployment $(app) kubernetes.io/change-cause=$(ticket)
  - kubectl: -n $(ns) scale deployment $(app) --replicas=4
  - kubectl: >
      -n $(ns) patch deployment $(app) -p '{"spec":{"minReadySeconds":5,"strategy":{"rollingUpdate":{"maxSurge":2,"maxUnavailable":0}}}}'
explain: >
  A plain `rollout undo` goes back only one revision. A rollback restores the pod template, and leaves
  the replicas and the strategy as they are.
---
apiVersion: orrery/v1
kind: Task
metadata: {name: task-place-pods, title: One pod on each fast node, topic: scheduling, level: 3, exams: {cka: workloads, ckad: deployment}}
uses: [exam]
cluster: {masters: 1, workers: 3, like: kubeadm}
names:
  disk: [ssd, nvme]
  taint: [reserved, dedicated, tenant]
setup:
  - kubectl: cordon $(worker) $(worker2)
  - apply:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: $(app), namespace: $(ns)}
      spec:
        replicas: 2
        selector: {matchLabels: {component: $(app)-cache}}
        template:
          metadata: {labels: {component: $(app)-cache}}
          spec: {containers: [{name: main, image: "nginx:1.27"}]}
  - until: {deployment: $(app), namespace: $(ns), available: 2}
  - kubectl: uncordon $(worker) $(worker2)
  - kubectl: label node $(worker) $(worker2) disk=$(disk)
  - kubectl: label node $(worker3) disk=hdd
  - kubectl: taint node $(worker2) $(taint)=$(other):NoSchedule
task: >
  The Deployment $(app) in namespace $(ns) needs fast disks. Keep its two replicas, and the nodes'
  labels and taints.
steps:
  - Allow its pods only on nodes with the label disk=$(disk).
  - One of those nodes is tainted. Let the pods run there too.
  - Never let two of its pods share a node, even if it is scaled up.
  - No node is left for an extra pod. Make updates replace one pod at a time without adding any, and finish the rollout.
  - Add a disruption budget $(app) that allows one eviction at a time.
check:
  - check: The pods require the label
    run:
      - kubectl: -n $(ns) get deployment $(app) -o jsonpath={..nodeSelector}{..nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution}
        output: '"$(disk)"'
        timeout: 3s
  - check: A pod runs on the tainted node
    that: {value: {readyPods: component=$(app)-cache, namespace: $(ns), node: $(worker2)}, atLeast: 1}
  - check: After a scale-up, each fast node still has one pod
    run:
      - expect: {pods: {namespace: $(ns), node: $(worker), count: 1}}
      - {kubectl: -n $(ns) scale deployment $(app) --replicas=4, timeout: 3s}
      - wait: 1s
      - expect: {pods: {namespace: $(ns), node: $(worker), count: 1}}
      - expect: {pods: {namespace: $(ns), node: $(worker2), count: 1}}
  - check: An update replaces one pod at a time, and adds none
    run:
      - ssh: workstation
        run: >
          kubectl -n $(ns) get deployment $(app) -o jsonpath='{..rollingUpdate.maxSurge}/{..rollingUpdate.maxUnavailable}'
          | grep -E '^0%?/(1|[1-9][0-9]?%)$'
        timeout: 3s
  - check: The rollout has finished, and the slow node has no pod
    run:
      - expect: {value: {rolledOut: deployment/$(app), namespace: $(ns)}, is: 2}
      - expect: {pods: {namespace: $(ns), node: $(worker3), count: 0}}
  - check: The budget covers both pods, and allows one eviction
    run:
      - expect: {field: {kind: pdb, namespace: $(ns), name: $(app), path: status.expectedPods, equals: 2}}
      - expect: {field: {kind: pdb, namespace: $(ns), name: $(app), path: status.desiredHealthy, equals: 1}}
keep:
  - check: $(app) keeps two replicas
    that: {field: {kind: deployment, namespace: $(ns), name: $(app), path: spec.replicas, equals: 2}}
  - check: $(worker2) keeps its taint
    that: {node: $(worker2), taint: $(taint), effect: NoSchedule}
  - check: $(worker3) keeps its label
    that: {field: {kind: node, name: $(worker3), path: metadata.labels.disk, equals: hdd}}
hints:
  - "`get nodes -L disk` and `describe node` show the labels and the taint."
  - A required pod anti-affinity selects the pods' own label, with the topology key kubernetes.io/hostname.
solution:
  - kubectl: get nodes -o custom-columns=NAME:.metadata.name,DISK:.metadata.labels.disk,TAINTS:.spec.taints
  - kubectl: -n $(ns) get pods --show-labels
  - kubectl: >
      -n $(ns) patch deployment $(app) -p '{"spec":{"strategy":{"rollingUpdate":{"maxSurge":0,"maxUnavailable":1}}}}'
  - kubectl: >
      -n $(ns) patch deployment $(app) -p '{"spec":{"template":{"spec":{
      "nodeSelector":{"disk":"$(disk)"},
      "tolerations":[{"key":"$(taint)","value":"$(other)","effect":"NoSchedule"}],
      "affinity":{"podAntiAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[
      {"labelSelector":{"matchLabels":{"component":"$(app)-cache"}},"topologyKey":"kubernetes.io/hostname"}]}}}}}}'
  - kubectl: -n $(ns) get pods -o wide
  - kubectl: -n $(ns) create pdb $(app) --selector=component=$(app)-cache --max-unavailable=1
explain: >
  The selector chooses the nodes, the toleration opens the tainted one, and the anti-affinity keeps the
  pods apart. With every node taken, a surge pod would stay Pending and block the next update.
---
apiVersion: orrery/v1
kind: Task
metadata: {name: task-lock-namespace, title: Admit only the callers that are needed, topic: network, level: 3, exams: {cka: networking, ckad: networking}}
uses: [exam]
allow: [delete-policy]
names:
  port: [5432, 6379, 9042]
  role: [frontend, entry, public]
setup:
  - kubectl: create namespace shop
  - kubectl: -n $(ns) run api --image=nginx:1.27 --labels=tier=logic,team=$(app) --port=80 --expose
  - kubectl: -n $(ns) run store --image=example.com/store:4 --labels=tier=data,team=$(app) --port=$(port) --expose
  - kubectl: -n $(ns) expose pod store --name=store-admin --port=9900
  - kubectl: -n $(ns) run status --image=nginx:1.27 --labels=tier=status,team=$(app) --port=80 --expose
  - kubectl: -n $(ns) run wiki --image=nginx:1.27 --labels=tier=docs,team=$(app) --port=80 --expose
  - kubectl: -n shop run portal --image=nginx:1.27 --labels=role=$(role)
  - kubectl: -n shop run batch --image=nginx:1.27 --labels=role=batch
  - kubectl: -n default run portal --image=nginx:1.27 --labels=role=$(role)
  - apply:
      - apiVersion: networking.k8s.io/v1
        kind: NetworkPolicy
        metadata: {name: rule-a, namespace: $(ns)}
        spec:
          podSelector: {matchLabels: {tier: status}}
          ingress: [{from: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: shop}}}]}]
      - apiVersion: networking.k8s.io/v1
        kind: NetworkPolicy
        metadata: {name: rule-b, namespace: $(ns)}
        spec: {podSelector: {}, ingress: [{}]}
task: >
  Namespace $(ns) has NetworkPolicies, and yet anyone can reach its pods. Do not change any pod's
  labels.
steps:
  - Delete the policy that admits every caller, and keep the other one.
  - Deny all connections to the pods in $(ns) that no policy allows.
  - Let only the pod api connect to the pod store, and only on the port of the Service store.
  - Let only the pod portal in namespace shop connect to the pod api.
check:
  - check: The open policy is gone
    that: {object: {kind: networkpolicy, namespace: $(ns), name: rule-b, present: false}}
  - check: Other pods, such as wiki, accept no connections
    run:
      - expect: {traffic: wiki, namespace: $(ns), from: api, atMost: 0}
      - expect: {traffic: wiki, namespace: $(ns), from: shop/portal, atMost: 0}
  - check: api reaches store, and no other pod does
    run:
      - expect: {isolated: tier=data, namespace: $(ns), onlyFrom: tier=logic}
      - expect: {traffic: store, namespace: $(ns), from: api, atLeast: 100}
  - check: api reaches store only on port $(port)
    run:
      - expect: {traffic: store-admin, namespace: $(ns), from: api, atMost: 0}
      - expect: {traffic: store, namespace: $(ns), from: api, atLeast: 100}
  - check: portal in shop reaches api, and no other pod does
    run:
      - expect: {isolated: tier=logic, namespace: $(ns), onlyFrom: role=$(role), peerNamespace: shop}
      - expect: {traffic: api, namespace: $(ns), from: shop/portal, atLeast: 100}
keep:
  - check: The policy for the pod status still exists
    that: {object: {kind: networkpolicy, namespace: $(ns), name: rule-a}}
  - check: api keeps its labels
    that: {field: {kind: pod, namespace: $(ns), name: api, path: metadata.labels.tier, equals: logic}}
  - check: portal keeps its labels
    that: {field: {kind: pod, namespace: shop, name: portal, path: metadata.labels.role, equals: $(role)}}
hints:
  - Every namespace has the label kubernetes.io/metadata.name.
  - Two selectors in one item of `from` must both match. In two items, either one is enough.
solution:
  - kubectl: -n $(ns) describe networkpolicies
  - kubectl: -n $(ns) delete networkpolicy rule-b
  - kubectl: get pods -A --show-labels
  - kubectl: -n $(ns) get service store
  - apply:
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: default-deny, namespace: $(ns)}
      spec: {podSelector: {}, policyTypes: [Ingress]}
  - apply:
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: api-to-store, namespace: $(ns)}
      spec:
        podSelector: {matchLabels: {tier: data}}
        ingress: [{from: [{podSelector: {matchLabels: {tier: logic}}}], ports: [{port: $(port)}]}]
  - apply:
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: portal-to-api, namespace: $(ns)}
      spec:
        podSelector: {matchLabels: {tier: logic}}
        ingress:
          - from:
              - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: shop}}
                podSelector: {matchLabels: {role: $(role)}}
explain: >
  Policies only add up, so one that admits everyone defeats all others. A caller in another namespace
  needs both selectors in the same item.
---
apiVersion: orrery/v1
kind: Task
metadata: {name: task-switch-service, title: Move a Service from blue to green, topic: network, level: 2, exams: {cka: networking, ckad: networking}}
uses: [exam]
names:
  listen: [5678, 8081, 9090]
  nodeport: [30080, 31500, 32100]
setup:
  - apply:
      - apiVersion: apps/v1
        kind: Deployment
        metadata: {name: blue, namespace: $(ns)}
        spec:
          replicas: 2
          selector: {matchLabels: {app: $(app), release: spring}}
          template:
            metadata: {labels: {app: $(app), release: spring}}
            spec: {containers: [{name: main, image: "hashicorp/http-echo:1.0", args: ["-listen=:8000", -text=blue]}]}
      - apiVersion: apps/v1
        kind: Deployment
        metadata: {name: green, namespace: $(ns)}
        spec:
          replicas: 3
          selector: {matchLabels: {app: $(app), channel: next}}
          template:
            metadata: {labels: {app: $(app), channel: next}}
            spec: {containers: [{name: main, image: "hashicorp/http-echo:1.0", args: ["-listen=:$(listen)", -text=green]}]}
      - apiVersion: v1
        kind: Service
        metadata: {name: $(app), namespace: $(ns)}
        spec: {selector: {app: $(app), release: spring}, ports: [{port: 8080, targetPort: 8000}]}
task: >
  In namespace $(ns), the Service $(app) sends its requests to the Deployment blue. Keep the Service's
  port, and the replicas of both Deployments.
steps:
  - In the Deployment green, declare the port that it listens on, named web.
  - Switch the Service to green's pods only, and refer to their port by name.
  - Add a Service fallback that reaches only blue's pods, on its own port 80 and on port $(nodeport) of every node.
  - Have fallback keep each client address on the same pod.
check:
  - check: green declares port $(listen) as web
    that: {field: {kind: deployment, namespace: $(ns), name: green, path: 'spec.template.spec.containers[0].ports[?(@.name=="web")].containerPort', equals: $(listen)}}
  - check: $(app) is answered by green's three pods only
    run:
      - expect: {endpoints: $(app), namespace: $(ns), ready: 3}
      - expect: {traffic: $(app), namespace: $(ns), atLeast: 100}
  - check: It refers to the port by name
    that: {field: {kind: service, namespace: $(ns), name: $(app), path: 'spec.ports[?(@.port==8080)].targetPort', equals: web}}
  - check: fallback is answered by blue's two pods only
    run:
      - expect: {endpoints: fallback, namespace: $(ns), ready: 2}
      - expect: {traffic: fallback, namespace: $(ns), atLeast: 100}
  - check: It has port 80 and the node port $(nodeport)
    that: {field: {kind: service, namespace: $(ns), name: fallback, path: 'spec.ports[?(@.port==80)].nodePort', equals: $(nodeport)}}
  - check: It keeps a client on the same pod
    that: {field: {kind: service, namespace: $(ns), name: fallback, path: spec.sessionAffinity, equals: ClientIP}}
keep:
  - check: $(app) keeps its port
    that: {field: {kind: service, namespace: $(ns), name: $(app), path: 'spec.ports[?(@.port==8080)].port', exists: true}}
  - check: blue keeps its replicas
    that: {field: {kind: deployment, namespace: $(ns), name: blue, path: spec.replicas, equals: 2}}
  - check: green keeps its replicas
    that: {field: {kind: deployment, namespace: $(ns), name: green, path: spec.replicas, equals: 3}}
hints:
  - The containers' arguments say where they listen. The two Deployments share one label, and differ in another.
  - See `explain service.spec.sessionAffinity`.
solution:
  - kubectl: -n $(ns) describe deployments
  - kubectl: >
      -n $(ns) patch deployment green -p '{"spec":{"template":{"spec":{"containers":[{"name":"main","ports":[{"name":"web","containerPort":$(listen)}]}]}}}}'
  - {kubectl: -n $(ns) rollout status deployment/green, timeout: 1m}
  - kubectl: >
      -n $(ns) patch service $(app) -p '{"spec":{"selector":{"release":null,"channel":"next"},"ports":[{"port":8080,"targetPort":"web"}]}}'
  - kubectl: -n $(ns) expose deployment blue --name=fallback --type=NodePort --port=80 --target-port=8000
  - kubectl: >
      -n $(ns) patch service fallback -p '{"spec":{"ports":[{"port":80,"nodePort":$(nodeport)}],"sessionAffinity":"ClientIP"}}'
  - kubectl: -n $(ns) get endpointslices
explain: >
  A pod must have every label of a selector, so the old label has to go. A named target port lets each
  release listen on its own number.
---
apiVersion: orrery/v1
kind: Task
metadata: {name: task-extend-ingress, title: Repair and extend an Ingress, topic: network, level: 2, exams: {cka: networking, ckad: networking}}
uses: [exam]
names:
  port: [8081, 8443, 9000]
  backend: [rest, backoffice, core]
  class: [edge, outer, shared]
setup:
  - kubectl: -n $(ns) create deployment site --image=hashicorp/http-echo:1.0 -- /http-echo -text=from-site
  - kubectl: -n $(ns) create deployment $(other) --image=hashicorp/http-echo:1.0 -- /http-echo -text=from-api
  - kubectl: -n $(ns) create deployment status --image=hashicorp/http-echo:1.0 -- /http-echo -text=from-status
  - kubectl: -n $(ns) expose deployment site --port=8080 --target-port=5678
  - kubectl: -n $(ns) expose deployment $(other) --name=$(backend) --port=$(port) --target-port=5678
  - kubectl: -n $(ns) expose deployment status --port=3000 --target-port=5678
  - kubectl: -n $(ns) create secret generic cert-a --from-literal=token=x
  - kubectl: -n $(ns) create secret generic cert-b --type=kubernetes.io/tls --from-literal=tls.crt=x --from-literal=tls.key=x
  - apply: {apiVersion: networking.k8s.io/v1, kind: IngressClass, metadata: {name: $(class)}, spec: {controller: example.com/proxy}}
  - kubectl: -n $(ns) create ingress $(app) --rule=$(app).example.com/*=site:80
task: >
  The Ingress $(app) in namespace $(ns) answers every request with 503. Keep its host, and do not
  change any Service.
steps:
  - Make it reach the Service site again.
  - On the same host, send /api and every path below it to the Service in front of the Deployment $(other).
  - Send /uptime, but no path below it, to the Service status.
  - Have it serve that host over TLS, with the namespace's only TLS Secret.
  - Assign it to the cluster's IngressClass.
check:
  - check: / reaches site
    run: [{ssh: workstation, run: "curl -s -m 1 -H 'Host: $(app).example.com' http://198.51.100.1/", output: from-site, timeout: 3s}]
  - check: /api and the paths below it reach $(other)
    run:
      - {ssh: workstation, run: "curl -s -m 1 -H 'Host: $(app).example.com' http://198.51.100.1/api", output: from-api, timeout: 3s}
      - {ssh: workstation, run: "curl -s -m 1 -H 'Host: $(app).example.com' http://198.51.100.1/api/orders", output: from-api, timeout: 3s}
  - check: /uptime reaches status, and the paths below it do not
    run:
      - {ssh: workstation, run: "curl -s -m 1 -H 'Host: $(app).example.com' http://198.51.100.1/uptime", output: from-status, timeout: 3s}
      - {ssh: workstation, run: "! curl -s -m 1 -H 'Host: $(app).example.com' http://198.51.100.1/uptime/deep | grep from-status", timeout: 3s}
  - check: The host has TLS with the Secret cert-b
    that: {field: {kind: ingress, namespace: $(ns), name: $(app), path: 'spec.tls[?(@.secretName=="cert-b")].hosts[0]', equals: $(app).example.com}}
  - check: The Ingress has the class $(class)
    that: {field: {kind: ingress, namespace: $(ns), name: $(app), path: spec.ingressClassName, equals: $(class)}}
keep:
  - check: The Ingress keeps its host
    that: {field: {kind: ingress, namespace: $(ns), name: $(app), path: 'spec.rules[?(@.host=="$(app).example.com")].host', exists: true}}
  - check: The Service site keeps its port
    that: {field: {kind: service, namespace: $(ns), name: site, path: 'spec.ports[0].port', equals: 8080}}
  - check: The Service $(backend) keeps its port
    that: {field: {kind: service, namespace: $(ns), name: $(backend), path: 'spec.ports[0].port', equals: $(port)}}
  - check: The Service status keeps its port
    that: {field: {kind: service, namespace: $(ns), name: status, path: 'spec.ports[0].port', equals: 3000}}
hints:
  - A backend names the Service's port, not the pod's. `get services -o wide` shows ports and selectors.
  - "Try it with `curl -H 'Host: HOST' ADDRESS/PATH`; `get ingress` has both."
solution:
  - kubectl: -n $(ns) describe ingress $(app)
  - kubectl: -n $(ns) get services -o wide
  - kubectl: -n $(ns) get secrets
  - kubectl: get ingressclasses
  - ssh: workstation
    run: >
      kubectl -n $(ns) create ingress $(app) --class=$(class) --rule='$(app).example.com/*=site:8080,tls=cert-b'
      --rule='$(app).example.com/api*=$(backend):$(port)' --rule='$(app).example.com/uptime=status:3000'
      --dry-run=client -o yaml | kubectl -n $(ns) replace -f -
explain: >
  The rule named a port that the Service does not have. The longest matching path wins; `Prefix` also
  matches the paths below it, and `Exact` does not.
---
apiVersion: orrery/v1
kind: Task
metadata: {name: task-migrate-ingress, title: Move two routes to a Gateway, topic: network, level: 3, exams: {cka: networking}}
uses: [exam]
names:
  host: [shop.example.com, store.example.org, www.example.net]
  path: [/media, /assets, /files]
  class: [public, outer, shared]
setup:
  - kubectl: apply -f https://github.com/kubernetes-sigs/gateway-api/releases/latest/download/standard-install.yaml
  - kubectl: -n $(ns) create deployment site --image=hashicorp/http-echo:1.0 -- /http-echo -text=from-site
  - kubectl: -n $(ns) create deployment static --image=hashicorp/http-echo:1.0 -- /http-echo -text=from-static
  - kubectl: -n $(ns) create deployment preview --image=hashicorp/http-echo:1.0 -- /http-echo -text=from-preview
  - kubectl: -n $(ns) expose deployment site --port=8080 --target-port=5678
  - kubectl: -n $(ns) expose deployment static --port=9000 --target-port=5678
  - kubectl: -n $(ns) expose deployment preview --port=8090 --target-port=5678
  - kubectl: -n $(ns) create secret generic cert-a --type=kubernetes.io/tls --from-literal=tls.crt=x --from-literal=tls.key=x
  - kubectl: -n $(ns) create secret generic cert-b --type=kubernetes.io/tls --from-literal=tls.crt=y --from-literal=tls.key=y
  - kubectl: -n $(ns) create ingress $(app) --rule=$(host)/*=site:8080,tls=cert-b --rule=$(host)$(path)*=static:9000
  - kubectl: -n $(ns) create ingress $(other) --rule=$(other).example.com/*=site:8080,tls=cert-a
  - wait: 2s
  - ssh: workstation
    run: |
      kubectl apply -f - <<END
      {apiVersion: gateway.networking.k8s.io/v1, kind: GatewayClass, metadata: {name: $(class)}, spec: {controllerName: example.com/proxy}}
      END
task: Move the Ingress $(app) in namespace $(ns) to the Gateway API.
steps:
  - Create a Gateway edge there, of the cluster's GatewayClass. It listens for HTTPS on port 443, for the Ingress's host and with its certificate.
  - Attach an HTTPRoute $(app) that routes the same paths as the Ingress.
  - 'Send requests that would reach the Service site to the Service preview instead if they have the header "X-Channel: beta".'
  - Delete that Ingress, and keep any other.
check:
  - check: The Gateway has the class, and listens for HTTPS on port 443 for $(host)
    run:
      - expect: {field: {kind: gateway, namespace: $(ns), name: edge, path: spec.gatewayClassName, equals: $(class)}}
      - expect: {field: {kind: gateway, namespace: $(ns), name: edge, path: 'spec.listeners[?(@.port==443)].protocol', equals: HTTPS}}
      - expect: {field: {kind: gateway, namespace: $(ns), name: edge, path: 'spec.listeners[?(@.port==443)].hostname', equals: $(host)}}
  - check: It has the Ingress's certificate
    that: {field: {kind: gateway, namespace: $(ns), name: edge, path: 'spec.listeners[?(@.port==443)].tls.certificateRefs[0].name', equals: cert-b}}
  - check: The route $(app) sends / to site, and $(path) to static
    run:
      - expect: {object: {kind: httproute, namespace: $(ns), name: $(app)}}
      - ssh: workstation
        run: |
          to=$(host):443:`kubectl -n $(ns) get gateway edge -o 'jsonpath={.status.addresses[0].value}'`
          curl -sk -m 1 --resolve $to https://$(host)/cart | grep from-site &&
          curl -sk -m 1 --resolve $to https://$(host)$(path)/logo | grep from-static
        timeout: 3s
  - check: The header moves the requests for site, and no others, to preview
    run:
      - expect: {object: {kind: httproute, namespace: $(ns), name: $(app)}}
      - ssh: workstation
        run: |
          to=$(host):443:`kubectl -n $(ns) get gateway edge -o 'jsonpath={.status.addresses[0].value}'`
          curl -sk -m 1 --resolve $to -H 'X-Channel: beta' https://$(host)/cart | grep from-preview &&
          curl -sk -m 1 --resolve $to -H 'X-Channel: beta' https://$(host)$(path)/logo | grep from-static &&
          curl -sk -m 1 --resolve $to https://$(host)/cart | grep from-site
        timeout: 3s
  - check: The Ingress $(app) is gone
    that: {object: {kind: ingress, namespace: $(ns), name: $(app), present: false}}
keep:
  - check: The Ingress $(other) still exists
    that: {object: {kind: ingress, namespace: $(ns), name: $(other)}}
hints:
  - The host and the certificate move to the listener, and the paths and backends to the route.
  - A match can have both `path` and `headers`. The longest path wins, and then the most headers.
solution:
  - kubectl: -n $(ns) describe ingress $(app)
  - kubectl: -n $(ns) get services
  - kubectl: get gatewayclasses
  - ssh: workstation
    run: |
      kubectl -n $(ns) apply -f - <<END
      apiVersion: gateway.networking.k8s.io/v1
      kind: Gateway
      metadata: {name: edge}
      spec:
        gatewayClassName: $(class)
        listeners:
          - {name: https, protocol: HTTPS, port: 443, hostname: $(host), tls: {certificateRefs: [{name: cert-b}]}}
      ---
      apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata: {name: $(app)}
      spec:
        parentRefs: [{name: edge}]
        hostnames: [$(host)]
        rules:
          - matches: [{path: {type: PathPrefix, value: $(path)}}]
            backendRefs: [{name: static, port: 9000}]
          - matches: [{path: {type: PathPrefix, value: /}, headers: [{name: X-Channel, value: beta}]}]
            backendRefs: [{name: preview, port: 8090}]
          - backendRefs: [{name: site, port: 8080}]
      END
  - kubectl: -n $(ns) describe httproute $(app)
  - kubectl: -n $(ns) delete ingress $(app)
explain: >
  A Gateway holds the port, the host and the certificate, and a route holds the rules. The order of the
  rules does not matter: the most specific match wins.
---
apiVersion: orrery/v1
kind: Task
metadata: {name: task-dns-names, title: Names that do not resolve, topic: network, level: 3, exams: {cka: networking, ckad: networking}}
uses: [exam-answers]
names:
  home: [finance, treasury, pricing]
  peers: [members, ring, cluster-peers]
setup:
  - kubectl: create namespace $(home)
  - kubectl: -n $(home) run rates --image=nginx:1.27 --port=80 --expose
  - kubectl: -n $(home) run taxes --image=httpd:2.4 --port=80 --expose
  - apply:
      - apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: $(app), namespace: $(ns)}
        spec:
          serviceName: $(peers)
          replicas: 2
          selector: {matchLabels: {store: $(app)}}
          template:
            metadata: {labels: {store: $(app)}}
            spec: {containers: [{name: main, image: "nginx:1.27", ports: [{containerPort: 80}]}]}
      - apiVersion: apps/v1
        kind: Deployment
        metadata: {name: $(other), namespace: $(ns)}
        spec:
          selector: {matchLabels: {app: $(other)}}
          template:
            metadata: {labels: {app: $(other)}}
            spec: {dnsPolicy: Default, containers: [{name: main, image: "nginx:1.27"}]}
  - until: {pods: {namespace: $(ns), ready: 3}}
task: Several names do not resolve in namespace $(ns). Do not change CoreDNS.
steps:
  - The Service rates is in another namespace, and must stay there. Write its fully qualified DNS name to /opt/answers/rates.
  - In $(ns), add a Service that makes the name rates a DNS alias for it.
  - Create the missing Service that gives each pod of the StatefulSet $(app) its own DNS name.
  - The pods of the Deployment $(other) resolve no Service at all. Repair that.
  - In those pods, make mainframe.internal resolve to 192.0.2.40.
check:
  - check: The file has the full name
    run: [{ssh: workstation, run: "xargs < /opt/answers/rates | grep -xE 'rates.$(home).svc.cluster.local.?'", timeout: 3s}]
  - check: The name rates is an alias that works in $(ns)
    run:
      - expect: {field: {kind: service, namespace: $(ns), name: rates, path: spec.type, equals: ExternalName}}
      - {kubectl: -n $(ns) exec $(app)-0 -- curl -s -m 1 http://rates, output: nginx, timeout: 3s}
  - check: The headless Service $(peers) gives each pod a name
    run:
      - expect: {field: {kind: service, namespace: $(ns), name: $(peers), path: spec.clusterIP, equals: None}}
      - {kubectl: -n $(ns) exec $(app)-0 -- curl -s -m 1 http://$(app)-1.$(peers), output: nginx, timeout: 3s}
  - check: $(other) resolves Services
    run: [{kubectl: -n $(ns) exec deploy/$(other) -- getent hosts taxes.$(home).svc.cluster.local, timeout: 3s}]
  - check: $(other) resolves mainframe.internal
    run: [{kubectl: -n $(ns) exec deploy/$(other) -- getent hosts mainframe.internal, output: "192.0.2.40 ", timeout: 3s}]
keep:
  - check: The Service rates stays in $(home)
    that: {object: {kind: service, namespace: $(home), name: rates}}
  - check: The Corefile has no entry for these names
    run: [{ssh: workstation, run: "! kubectl -n kube-system get configmap coredns -o yaml | grep -E 'hosts|rewrite'", timeout: 3s}]
hints:
  - A Service of type ExternalName is a CNAME. A StatefulSet names its headless Service in `serviceName`.
  - See `explain pod.spec.dnsPolicy` and `explain pod.spec.hostAliases`.
solution:
  - kubectl: get services -A
  - {ssh: workstation, run: echo rates.$(home).svc.cluster.local > /opt/answers/rates}
  - kubectl: -n $(ns) create service externalname rates --external-name=rates.$(home).svc.cluster.local
  - kubectl: -n $(ns) get statefulset $(app) -o yaml
  - apply:
      apiVersion: v1
      kind: Service
      metadata: {name: $(peers), namespace: $(ns)}
      spec: {clusterIP: None, selector: {store: $(app)}, ports: [{port: 80}]}
  - kubectl: -n $(ns) exec deploy/$(other) -- cat /etc/resolv.conf
  - kubectl: >
      -n $(ns) patch deployment $(other) -p '{"spec":{"template":{"spec":{"dnsPolicy":"ClusterFirst",
      "hostAliases":[{"ip":"192.0.2.40","hostnames":["mainframe.internal"]}]}}}}'
explain: >
  A short name is looked up in the pod's own namespace. In spite of its name, the policy `Default` is
  not the default: it uses the node's resolver, which knows no Services.
---
apiVersion: orrery/v1
kind: Task
metadata: {name: task-change-default-class, title: A default class that keeps its data, topic: storage, level: 2, exams: {cka: storage, ckad: design}}
uses: [exam]
cluster: {masters: 1, workers: 2}
names: {class: [durable, lasting, guarded]}
setup:
  - apply:
      - {apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: by-hand}, provisioner: kubernetes.io/no-provisioner}
      - apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: {name: archive, namespace: $(ns)}
        spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
      - apiVersion: v1
        kind: Pod
        metadata: {name: $(other), namespace: $(ns)}
        spec:
          volumes: [{name: archive, persistentVolumeClaim: {claimName: archive}}]
          containers: [{name: main, image: "httpd:2.4", volumeMounts: [{name: archive, mountPath: /archive}]}]
  - kubectl: -n $(ns) create deployment $(app) --image=nginx:1.27
  - until: {pods: {namespace: $(ns), ready: 2}}
task: Volumes must outlive their claims from now on. Keep every class and claim.
steps:
  - Create a StorageClass $(class) with the provisioner of the default class. Its volumes are retained, can be expanded, and wait for their first pod.
  - Make it the only default class.
  - In namespace $(ns), create a ReadWriteOnce claim uploads for $(count)Gi of that class, and mount it at /srv/uploads in the Deployment $(app).
  - Make sure that the volume of the claim archive there is retained too.
check:
  - check: The class has the provisioner, retains, expands and waits
    run:
      - kubectl: get storageclass $(class) -o jsonpath={.provisioner}/{.reclaimPolicy}/{.allowVolumeExpansion}/{.volumeBindingMode}
        output: disk.csi.orrery/Retain/true/WaitForFirstConsumer
        timeout: 3s
  - check: It is the only default
    run:
      - ssh: workstation
        run: >
          kubectl get storageclasses -o jsonpath='{range .items[*]}{.metadata.name}={.metadata.annotations.storageclass\.kubernetes\.io/is-default-class}{"\n"}{end}'
          | grep =true | xargs | grep -x $(class)=true
        timeout: 3s
  - check: The claim uploads is bound to $(count)Gi of that class, as ReadWriteOnce
    run:
      - expect: {field: {kind: pvc, namespace: $(ns), name: uploads, path: spec.storageClassName, equals: $(class)}}
      - expect: {field: {kind: pvc, namespace: $(ns), name: uploads, path: status.capacity.storage, equals: $(count)Gi}}
      - expect: {field: {kind: pvc, namespace: $(ns), name: uploads, path: spec.accessModes, equals: [ReadWriteOnce]}}
  - check: $(app) has it at /srv/uploads
    run:
      - expect: {field: {kind: deployment, namespace: $(ns), name: $(app), path: 'spec.template.spec.volumes[?(@.persistentVolumeClaim.claimName=="uploads")].name', exists: true}}
      - {kubectl: -n $(ns) exec deploy/$(app) -- mount, output: "on /srv/uploads ", timeout: 3s}
  - check: The volume of archive is retained
    run: [{ssh: workstation, run: "kubectl get pv | grep $(ns)/archive | grep Retain", timeout: 3s}]
keep:
  - check: The class cloud-disk still exists
    that: {object: {kind: storageclass, name: cloud-disk}}
  - check: The class by-hand still exists
    that: {object: {kind: storageclass, name: by-hand}}
  - check: The claim archive is still bound
    that: {field: {kind: pvc, namespace: $(ns), name: archive, path: status.phase, equals: Bound}}
hints:
  - The annotation storageclass.kubernetes.io/is-default-class marks a default, and the old class still has it.
  - A volume gets its reclaim policy when it is created. After that, change the volume itself.
solution:
  - kubectl: get storageclasses
  - apply:
      apiVersion: storage.k8s.io/v1
      kind: StorageClass
      metadata: {name: $(class), annotations: {storageclass.kubernetes.io/is-default-class: "true"}}
      provisioner: disk.csi.orrery
      reclaimPolicy: Retain
      allowVolumeExpansion: true
      volumeBindingMode: WaitForFirstConsumer
  - kubectl: annotate storageclass cloud-disk storageclass.kubernetes.io/is-default-class=false --overwrite
  - apply:
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: uploads, namespace: $(ns)}
      spec: {storageClassName: $(class), accessModes: [ReadWriteOnce], resources: {requests: {storage: $(count)Gi}}}
  - kubectl: >
      -n $(ns) patch deployment $(app) -p '{"spec":{"template":{"spec":{
      "volumes":[{"name":"files","persistentVolumeClaim":{"claimName":"uploads"}}],
      "containers":[{"name":"nginx","volumeMounts":[{"name":"files","mountPath":"/srv/uploads"}]}]}}}}'
  - ssh: workstation
    run: >
      kubectl patch pv `kubectl -n $(ns) get pvc archive -o jsonpath={.spec.volumeName}`
      -p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'
explain: >
  A class is only a template for new volumes. Those that exist keep the policy that they were made with.
---
apiVersion: orrery/v1
kind: Task
metadata: {name: task-recover-volume, title: Get a deleted claim's data back, topic: storage, level: 2, exams: {cka: storage, ckad: design}}
uses: [exam-answers]
names:
  volume: [vol-17, vol-42, vol-86]
  class: [manual, archive, onsite]
setup:
  - {ssh: $(worker), run: mkdir -p /srv/$(volume) && echo 4711 orders > /srv/$(volume)/records}
  - apply:
      - apiVersion: v1
        kind: PersistentVolume
        metadata: {name: $(volume)}
        spec:
          storageClassName: $(class)
          capacity: {storage: 3Gi}
          accessModes: [ReadWriteOncePod]
          local: {path: /srv/$(volume)}
          nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [$(worker)]}]}]}}
          claimRef: {namespace: $(ns), name: records, uid: 5d0c7a52-31f4-4be1-9c55-0a6f1e2b7c01}
      - apiVersion: v1
        kind: PersistentVolume
        metadata: {name: vol-23}
        spec:
          storageClassName: $(class)
          capacity: {storage: 3Gi}
          accessModes: [ReadWriteOnce]
          hostPath: {path: /srv/vol-23}
          claimRef: {namespace: default, name: records, uid: 8e41b9d3-6a07-42c8-b1de-73c2f5a09d02}
      - apiVersion: v1
        kind: PersistentVolume
        metadata: {name: vol-58}
        spec:
          storageClassName: $(class)
          capacity: {storage: 1Gi}
          accessModes: [ReadWriteOnce]
          hostPath: {path: /srv/vol-58}
          claimRef: {namespace: $(ns), name: cache, uid: c97f2e60-4d18-4f3a-8a24-e5b10d6c3f03}
      - apiVersion: v1
        kind: PersistentVolume
        metadata: {name: vol-61}
        spec: {storageClassName: $(class), capacity: {storage: 3Gi}, accessModes: [ReadWriteOnce], hostPath: {path: /srv/vol-61}}
  - kubectl: -n $(ns) create deployment $(app) --image=nginx:1.27
task: >
  The claims records and cache in namespace $(ns) were deleted, but their volumes were retained. Keep
  every volume that you are not told to delete.
steps:
  - Bind a new claim records in $(ns) to the volume that the old one had.
  - Mount it at /data in the Deployment $(app).
  - That volume allows only one pod at a time. Make updates of $(app) stop all old pods before they start a new one.
  - Copy the volume's only file to /opt/answers/records on the workstation.
  - Delete the volume that belonged to the claim cache.
check:
  - check: The claim records is bound to $(volume)
    run:
      - expect: {field: {kind: pvc, namespace: $(ns), name: records, path: spec.volumeName, equals: $(volume)}}
      - expect: {field: {kind: pvc, namespace: $(ns), name: records, path: status.phase, equals: Bound}}
  - check: $(app) has the old data at /data
    run: [{kubectl: -n $(ns) exec deploy/$(app) -- cat /data/records, output: 4711 orders, timeout: 3s}]
  - check: Its strategy is Recreate
    that: {field: {kind: deployment, namespace: $(ns), name: $(app), path: spec.strategy.type, equals: Recreate}}
  - check: The workstation has a copy of the file
    run: [{ssh: workstation, run: "xargs < /opt/answers/records | grep -x '4711 orders'", timeout: 3s}]
  - check: The volume of cache is gone
    that: {object: {kind: pv, name: vol-58, present: false}}
keep:
  - {check: The volume $(volume) still exists, that: {object: {kind: pv, name: $(volume)}}}
  - {check: The volume vol-23 still exists, that: {object: {kind: pv, name: vol-23}}}
  - {check: The volume vol-61 still exists, that: {object: {kind: pv, name: vol-61}}}
hints:
  - A Released volume still names its old claim in `claimRef`, and binds to no other.
  - The new claim needs the volume's class and access mode. `volumeName` picks the volume.
solution:
  - kubectl: get pv
  - kubectl: >
      patch pv $(volume) -p '{"spec":{"claimRef":null}}'
  - apply:
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: records, namespace: $(ns)}
      spec: {volumeName: $(volume), storageClassName: $(class), accessModes: [ReadWriteOncePod], resources: {requests: {storage: 3Gi}}}
  - kubectl: >
      -n $(ns) patch deployment $(app) -p '{"spec":{"strategy":{"type":"Recreate","rollingUpdate":null},"template":{"spec":{
      "volumes":[{"name":"store","persistentVolumeClaim":{"claimName":"records"}}],
      "containers":[{"name":"nginx","volumeMounts":[{"name":"store","mountPath":"/data"}]}]}}}}'
  - {kubectl: -n $(ns) rollout status deployment/$(app), timeout: 1m}
  - kubectl: -n $(ns) exec deploy/$(app) -- ls /data
  - {ssh: workstation, run: kubectl -n $(ns) exec deploy/$(app) -- cat /data/records > /opt/answers/records}
  - kubectl: delete pv vol-58
explain: >
  A retained volume remembers the UID of its old claim, so even a claim of the same name does not bind
  until `claimRef` is cleared.
---
apiVersion: orrery/v1
kind: Task
metadata: {name: task-grow-statefulset, title: More room and a canary for a StatefulSet, topic: storage, level: 3, exams: {cka: storage, ckad: deployment}}
uses: [exam]
cluster: {masters: 1, workers: 2}
names:
  size: [4Gi, 5Gi, 8Gi]
  class: [economy, standard-disk, general]
setup:
  - apply:
      - {apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: $(class)}, provisioner: disk.csi.orrery, volumeBindingMode: WaitForFirstConsumer}
      - apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: $(app), namespace: $(ns)}
        spec:
          serviceName: $(app)
          replicas: 3
          podManagementPolicy: Parallel
          selector: {matchLabels: {app: $(app)}}
          template:
            metadata: {labels: {app: $(app)}}
            spec: {containers: [{name: db, image: "redis:7.2", volumeMounts: [{name: data, mountPath: /data}]}]}
          volumeClaimTemplates:
            - metadata: {name: data}
              spec: {storageClassName: $(class), accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
      - apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: {name: exports, namespace: $(ns)}
        spec: {storageClassName: $(class), accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
  - until: {pods: {namespace: $(ns), ready: 3}}
  - kubectl: -n $(ns) scale statefulset $(app) --replicas=2
task: >
  The StatefulSet $(app) in namespace $(ns) is running out of space. Keep its replicas, and every
  claim that you are not told to delete.
steps:
  - Expand its pods' claims to $(size). You may edit their StorageClass.
  - Delete the claim that an earlier scale-down left behind.
  - Have future scale-downs delete such claims. Deleting the whole StatefulSet must still keep them.
  - Update it to redis:7.4, but only the pod with the highest ordinal. The rest must keep the old image, even if they are recreated.
check:
  - check: data-$(app)-0 has $(size)
    that: {field: {kind: pvc, namespace: $(ns), name: data-$(app)-0, path: status.capacity.storage, equals: $(size)}}
  - check: data-$(app)-1 has $(size)
    that: {field: {kind: pvc, namespace: $(ns), name: data-$(app)-1, path: status.capacity.storage, equals: $(size)}}
  - check: The claim that was left behind is gone
    that: {object: {kind: pvc, namespace: $(ns), name: data-$(app)-2, present: false}}
  - check: A scale-down deletes claims, and a deletion keeps them
    that: {field: {kind: statefulset, namespace: $(ns), name: $(app), path: spec.persistentVolumeClaimRetentionPolicy, equals: {whenDeleted: Retain, whenScaled: Delete}}}
  - check: $(app)-1 runs redis:7.4
    run:
      - expect: {field: {kind: statefulset, namespace: $(ns), name: $(app), path: 'spec.template.spec.containers[0].image', equals: "redis:7.4"}}
      - expect: {field: {kind: pod, namespace: $(ns), name: $(app)-1, path: 'spec.containers[0].image', equals: "redis:7.4"}}
      - expect: {pods: {namespace: $(ns), name: $(app)-1, ready: 1}}
  - check: A partition holds $(app)-0 at the old image
    run:
      - expect: {field: {kind: statefulset, namespace: $(ns), name: $(app), path: spec.updateStrategy.rollingUpdate.partition, equals: 1}}
      - expect: {field: {kind: pod, namespace: $(ns), name: $(app)-0, path: 'spec.containers[0].image', equals: "redis:7.2"}}
keep:
  - check: $(app) keeps its two replicas
    that: {field: {kind: statefulset, namespace: $(ns), name: $(app), path: spec.replicas, equals: 2}}
  - {check: The claim data-$(app)-0 still exists, that: {object: {kind: pvc, namespace: $(ns), name: data-$(app)-0}}}
  - {check: The claim data-$(app)-1 still exists, that: {object: {kind: pvc, namespace: $(ns), name: data-$(app)-1}}}
  - {check: The claim exports still exists, that: {object: {kind: pvc, namespace: $(ns), name: exports}}}
hints:
  - The claim template cannot be changed, so edit each claim. Its class must allow expansion.
  - See `explain statefulset.spec.persistentVolumeClaimRetentionPolicy`.
  - Set `updateStrategy.rollingUpdate.partition` before you change the image.
solution:
  - kubectl: -n $(ns) get pods,pvc
  - kubectl: >
      patch storageclass $(class) -p '{"allowVolumeExpansion":true}'
  - kubectl: >
      -n $(ns) patch pvc data-$(app)-0 -p '{"spec":{"resources":{"requests":{"storage":"$(size)"}}}}'
  - kubectl: >
      -n $(ns) patch pvc data-$(app)-1 -p '{"spec":{"resources":{"requests":{"storage":"$(size)"}}}}'
  - kubectl: -n $(ns) delete pvc data-$(app)-2
  - kubectl: >
      -n $(ns) patch statefulset $(app) -p '{"spec":{"persistentVolumeClaimRetentionPolicy":{"whenScaled":"Delete"},
      "updateStrategy":{"rollingUpdate":{"partition":1}}}}'
  - kubectl: -n $(ns) set image statefulset/$(app) db=redis:7.4
explain: >
  A StatefulSet creates its claims, but never resizes them. Pods whose ordinal is below the partition
  stay at the old revision.
---
apiVersion: orrery/v1
kind: Task
metadata: {name: task-gather-facts, title: Four facts for an incident report, topic: applications, level: 2, exams: {cka: troubleshooting, ckad: observability}}
uses: [exam-answers]
names:
  busy: [crunch-c, crunch-k, crunch-t]
  code: [E17, E42, E86]
setup:
  - kubectl: create namespace night-shift
  - kubectl: -n $(ns) create secret generic signing --from-literal=key=x
  - kubectl: -n $(ns) create configmap signing --from-literal=key=x
  - apply:
      - apiVersion: v1
        kind: Pod
        metadata: {name: $(busy), namespace: night-shift, labels: {tier: batch}, annotations: {orrery/behavior: "{cpu: 420m}"}}
        spec: {containers: [{name: main, image: "example.com/crunch:2"}]}
      - apiVersion: v1
        kind: Pod
        metadata: {name: crunch-f, namespace: $(ns), labels: {tier: batch}, annotations: {orrery/behavior: "{cpu: 180m, memory: 900Mi}"}}
        spec: {containers: [{name: main, image: "example.com/crunch:2", envFrom: [{secretRef: {name: signing}}]}]}
      - apiVersion: v1
        kind: Pod
        metadata: {name: crunch-p, namespace: $(ns), labels: {tier: online}, annotations: {orrery/behavior: "{cpu: 700m}"}}
        spec: {containers: [{name: main, image: "example.com/crunch:2", envFrom: [{configMapRef: {name: signing}}]}]}
      - apiVersion: v1
        kind: Pod
        metadata: {name: notary, namespace: $(ns), labels: {role: desk}}
        spec:
          nodeName: $(worker)
          volumes: [{name: keys, secret: {secretName: signing}}]
          containers: [{name: main, image: "nginx:1.27", volumeMounts: [{name: keys, mountPath: /keys}]}]
      - apiVersion: v1
        kind: Pod
        metadata: {name: $(app), namespace: $(ns)}
        spec:
          nodeName: $(worker2)
          volumes: [{name: state, emptyDir: {}}]
          containers:
            - {name: web, image: "nginx:1.27"}
            - name: queue
              image: busybox:1.36
              volumeMounts: [{name: state, mountPath: /state}]
              command:
                - sh
                - -c
                - |
                  echo INFO starting
                  if [ -e /state/ran ]; then echo ERROR stale lock removed; exec sleep infinity; fi
                  touch /state/ran
                  echo ERROR $(code) broker lost; echo WARN retrying; echo ERROR giving up; exit 1
      - {apiVersion: v1, kind: Service, metadata: {name: $(other), namespace: $(ns)}, spec: {selector: {role: desk}, ports: [{port: 80}]}}
  - until: {pods: {namespace: $(ns), ready: 4}}
  - wait: 10s
task: Write each answer to the file of that name in /opt/answers. Delete no pods.
steps:
  - "busiest: the name of the pod that uses the most CPU, among those with the label tier=batch in all namespaces."
  - "errors: one container of the pod $(app) in namespace $(ns) has crashed. Save the lines with ERROR from the run that crashed, and no others."
  - "readers: the pods in $(ns) that use the Secret signing, one name on each line."
  - "address: the internal IP address of the node that runs the pod behind the Service $(other) in $(ns)."
check:
  - check: busiest names $(busy)
    run: [{ssh: workstation, run: "xargs < /opt/answers/busiest | grep -xE '(.*/)?$(busy)'", timeout: 3s}]
  - check: errors has the two lines of the previous run
    run: [{ssh: workstation, run: "xargs < /opt/answers/errors | grep -x 'ERROR $(code) broker lost ERROR giving up'", timeout: 3s}]
  - check: readers names crunch-f and notary
    run: [{ssh: workstation, run: "sed 's|.*/||' /opt/answers/readers | sort -u | xargs | grep -x 'crunch-f notary'", timeout: 3s}]
  - check: address has the address of $(worker)
    run:
      - ssh: workstation
        run: >
          xargs < /opt/answers/address | grep -xF `kubectl get node $(worker) -o 'jsonpath={.status.addresses[?(@.type=="InternalIP")].address}'`
        timeout: 3s
keep:
  - {check: The pod $(app) still exists, that: {object: {kind: pod, namespace: $(ns), name: $(app)}}}
  - {check: The pod crunch-f still exists, that: {object: {kind: pod, namespace: $(ns), name: crunch-f}}}
  - {check: The pod crunch-p still exists, that: {object: {kind: pod, namespace: $(ns), name: crunch-p}}}
  - {check: The pod notary still exists, that: {object: {kind: pod, namespace: $(ns), name: notary}}}
  - {check: The pod $(busy) still exists, that: {object: {kind: pod, namespace: night-shift, name: $(busy)}}}
hints:
  - "`top pods` takes `-A`, `-l` and `--sort-by`. `logs` takes `-c` and `--previous`."
  - A pod can use a Secret as a volume or for variables. A ConfigMap may have the same name.
solution:
  - ssh: workstation
    run: kubectl top pods -A -l tier=batch --sort-by=cpu --no-headers | head -1 | awk '{print $2}' > /opt/answers/busiest
  - kubectl: -n $(ns) describe pod $(app)
  - {ssh: workstation, run: kubectl -n $(ns) logs $(app) -c queue --previous | grep ERROR > /opt/answers/errors}
  - ssh: workstation
    run: >
      kubectl -n $(ns) get pods -o custom-columns=NAME:.metadata.name,VOLUME:..secretName,ALL:..secretRef.name,KEY:..secretKeyRef.name
      | grep signing | awk '{print $1}' > /opt/answers/readers
  - kubectl: -n $(ns) get service $(other) -o wide
  - kubectl: -n $(ns) get pods -l role=desk -o wide
  - {ssh: workstation, run: "kubectl -n $(ns) get pod notary -o jsonpath={.status.hostIP} > /opt/answers/address"}
explain: >
  `top` shows what pods use, not what they request. After a restart, the reason for the crash is in the
  previous log.
---
apiVersion: orrery/v1
kind: Task
metadata: {name: task-slow-starter, title: A slow starter that never gets ready, topic: applications, level: 3, exams: {cka: troubleshooting, ckad: observability}}
uses: [exam-answers]
names:
  port: [8081, 8300, 9400]
  main: [engine, backend, core]
  health: [/healthz, /alive, /ping]
setup:
  - apply:
      - apiVersion: apps/v1
        kind: Deployment
        metadata: {name: $(app), namespace: $(ns)}
        spec:
          selector: {matchLabels: {app: $(app)}}
          template:
            metadata:
              labels: {app: $(app)}
              annotations: {orrery/behavior.$(main): "{startup: 20s, ports: [$(port)], logs: [loading the index]}"}
            spec:
              terminationGracePeriodSeconds: 2
              containers:
                - {name: cache, image: "redis:7.4", livenessProbe: {tcpSocket: {port: 6379}}}
                - name: $(main)
                  image: example.com/$(app):5
                  livenessProbe: {httpGet: {path: $(health), port: $(port)}, periodSeconds: 3, failureThreshold: 2}
                  readinessProbe: {httpGet: {path: /ready, port: 8080}, periodSeconds: 5}
      - {apiVersion: v1, kind: Service, metadata: {name: $(app), namespace: $(ns)}, spec: {selector: {app: $(app)}, ports: [{port: 80, targetPort: 8080}]}}
task: >
  The Deployment $(app) in namespace $(ns) has moved to a release that starts slowly, on a new port.
  Remove no probe, and change no liveness probe.
steps:
  - Write the name of the container that restarts to /opt/answers/container.
  - Give it a startup probe that makes the same request as its liveness probe, every 5 seconds, and gives up after 60 seconds.
  - Repair its readiness probe, so that the pod gets ready.
  - Make the Service $(app) answer again, on the port that it has now.
check:
  - check: The file names the container $(main)
    run: [{ssh: workstation, run: "xargs < /opt/answers/container | grep -x $(main)", timeout: 3s}]
  - check: The startup probe gets $(health)
    that: {field: {kind: deployment, namespace: $(ns), name: $(app), path: 'spec.template.spec.containers[?(@.name=="$(main)")].startupProbe.httpGet.path', equals: $(health)}}
  - check: It tries every 5 seconds, for 60 seconds
    run:
      - expect: {field: {kind: deployment, namespace: $(ns), name: $(app), path: 'spec.template.spec.containers[?(@.name=="$(main)")].startupProbe.periodSeconds', equals: 5}}
      - ssh: workstation
        run: >
          kubectl -n $(ns) get deployment $(app) -o jsonpath='{..startupProbe.failureThreshold} {..startupProbe.initialDelaySeconds}'
          | { read tries delay; test `expr $tries '*' 5 + ${delay:-0}` = 60; }
        timeout: 3s
  - check: The pod is ready
    that: {value: {rolledOut: deployment/$(app), namespace: $(ns)}, atLeast: 1}
  - check: The Service answers on port 80
    run:
      - expect: {field: {kind: service, namespace: $(ns), name: $(app), path: 'spec.ports[0].port', equals: 80}}
      - expect: {traffic: $(app), namespace: $(ns), atLeast: 100}
keep:
  - check: The liveness probe is unchanged
    that:
      field:
        kind: deployment
        namespace: $(ns)
        name: $(app)
        path: 'spec.template.spec.containers[?(@.name=="$(main)")].livenessProbe'
        equals: {failureThreshold: 2, httpGet: {path: $(health), port: $(port), scheme: HTTP}, periodSeconds: 3, successThreshold: 1, timeoutSeconds: 1}
hints:
  - "`describe pod` shows each container's restarts and probes. Only the liveness probe has the new port."
  - A probe gives up after `failureThreshold` times `periodSeconds`.
solution:
  - kubectl: -n $(ns) describe pods
  - {ssh: workstation, run: echo $(main) > /opt/answers/container}
  - kubectl: >
      -n $(ns) patch deployment $(app) -p '{"spec":{"template":{"spec":{"containers":[{"name":"$(main)",
      "startupProbe":{"httpGet":{"path":"$(health)","port":$(port)},"periodSeconds":5,"failureThreshold":12},
      "readinessProbe":{"httpGet":{"port":$(port)}}}]}}}}'
  - kubectl: -n $(ns) describe service $(app)
  - kubectl: >
      -n $(ns) patch service $(app) -p '{"spec":{"ports":[{"port":80,"targetPort":$(port)}]}}'
explain: >
  The liveness probe killed the container before it had started. A startup probe holds the other probes
  back until it succeeds, so they can stay strict.
---
apiVersion: orrery/v1
kind: Task
metadata: {name: task-three-outages, title: Three Deployments that will not run, topic: applications, level: 3, exams: {cka: troubleshooting, ckad: observability}}
uses: [exam-answers]
names:
  setting: [REGION, LOCALE, SHARD]
  value: [north, coastal, inland]
  key: [db-pass, passphrase, pw]
setup:
  - kubectl: -n $(ns) create secret generic database --from-literal=user=shop --from-literal=$(key)=tr0ub4dor
  - apply:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: runtime, namespace: $(ns)}, immutable: true, data: {THEME: plum, $(setting): test}}
      - apiVersion: apps/v1
        kind: Deployment
        metadata: {name: $(app), namespace: $(ns)}
        spec:
          selector: {matchLabels: {app: $(app)}}
          template:
            metadata: {labels: {app: $(app)}}
            spec:
              terminationGracePeriodSeconds: 2
              containers:
                - name: main
                  image: busybox:1.36
                  envFrom: [{configMapRef: {name: runtime}}]
                  command: [sh, -c, 'echo starting; env | grep -qx $(setting)=$(value) || { echo "FATAL: $(setting) must be $(value)"; exit 3; }; exec sleep infinity']
      - apiVersion: apps/v1
        kind: Deployment
        metadata: {name: $(other), namespace: $(ns)}
        spec:
          selector: {matchLabels: {app: $(other)}}
          template:
            metadata: {labels: {app: $(other)}}
            spec:
              containers:
                - {name: main, image: "nginx:1.27", env: [{name: DB_PASSWORD, valueFrom: {secretKeyRef: {name: database, key: password}}}]}
      - apiVersion: apps/v1
        kind: Deployment
        metadata: {name: resizer, namespace: $(ns)}
        spec:
          selector: {matchLabels: {app: resizer}}
          template:
            metadata: {labels: {app: resizer}, annotations: {orrery/behavior: "{memory: 150Mi}"}}
            spec: {containers: [{name: main, image: "example.com/resizer:2", resources: {limits: {memory: 96Mi}}}]}
task: Three Deployments in namespace $(ns) are down. Get each of them running.
steps:
  - Save the log of the failing container of $(app) as /opt/answers/crash.log.
  - Correct the setting that it complains of, in its ConfigMap. That ConfigMap must keep its name and its other keys, and end up immutable.
  - Make $(other) read its password from the right key. Do not change the Secret.
  - Write the reason that Kubernetes gives for the end of resizer's container to /opt/answers/reason. Then double the limit that it exceeded.
check:
  - check: crash.log has the log of the crash
    run: [{ssh: workstation, run: "grep 'FATAL: $(setting) must be' /opt/answers/crash.log", timeout: 3s}]
  - check: The ConfigMap has the new value and its other key, and is immutable
    run: [{kubectl: "-n $(ns) get configmap runtime -o jsonpath={.data.$(setting)}/{.data.THEME}/{.immutable}", output: $(value)/plum/true, timeout: 3s}]
  - check: $(app) runs with the new value
    run: [{kubectl: -n $(ns) exec deploy/$(app) -- printenv $(setting), output: $(value), timeout: 3s}]
  - check: $(other) runs with the password from the Secret
    run:
      - expect: {field: {kind: deployment, namespace: $(ns), name: $(other), path: 'spec.template.spec.containers[0].env[?(@.name=="DB_PASSWORD")].valueFrom.secretKeyRef.key', equals: $(key)}}
      - expect: {value: {rolledOut: deployment/$(other), namespace: $(ns)}, atLeast: 1}
  - check: The reason is OOMKilled
    run: [{ssh: workstation, run: grep -iw OOMKilled /opt/answers/reason, timeout: 3s}]
  - check: resizer runs with a memory limit of 192Mi
    run:
      - expect: {field: {kind: deployment, namespace: $(ns), name: resizer, path: 'spec.template.spec.containers[0].resources.limits.memory', equals: 192Mi}}
      - expect: {value: {rolledOut: deployment/resizer, namespace: $(ns)}, atLeast: 1}
keep:
  - check: The Secret is unchanged
    that: {field: {kind: secret, namespace: $(ns), name: database, path: data, equals: {$(key): dHIwdWI0ZG9y, user: c2hvcA==}}}
hints:
  - A container that has run has a log. One that could not be created has only events.
  - An immutable ConfigMap can only be deleted and created again. Variables are read when a container starts.
solution:
  - kubectl: -n $(ns) get pods
  - {ssh: workstation, run: kubectl -n $(ns) logs deploy/$(app) > /opt/answers/crash.log}
  - ssh: workstation
    run: >
      kubectl -n $(ns) get configmap runtime -o yaml | sed 's/$(setting): test/$(setting): $(value)/' | kubectl replace --force -f -
  - kubectl: -n $(ns) rollout restart deployment/$(app)
  - kubectl: -n $(ns) describe secret database
  - kubectl: >
      -n $(ns) patch deployment $(other) -p '{"spec":{"template":{"spec":{"containers":[{"name":"main",
      "env":[{"name":"DB_PASSWORD","valueFrom":{"secretKeyRef":{"key":"$(key)"}}}]}]}}}}'
  - kubectl: -n $(ns) describe pods -l app=resizer
  - {ssh: workstation, run: echo OOMKilled > /opt/answers/reason}
  - kubectl: -n $(ns) set resources deployment resizer --limits=memory=192Mi
explain: >
  Each failure shows in another place: a crash in the log, a missing key in the events, and a kill for
  memory in the container's last state.
---
apiVersion: orrery/v1
kind: Task
metadata: {name: task-revive-cronjob, title: Put a CronJob back to work, topic: applications, level: 2, exams: {ckad: design}}
uses: [exam-answers]
names:
  hour: [4, 6, 7]
  deadline: [45, 90, 150]
  rows: [318, 764, 905]
setup:
  - apply:
      - apiVersion: batch/v1
        kind: CronJob
        metadata: {name: $(app), namespace: $(ns)}
        spec:
          schedule: "0 0 1 1 *"
          suspend: true
          jobTemplate:
            spec:
              template:
                spec: {restartPolicy: Never, containers: [{name: export, image: "busybox:1.36", command: [sh, -c, "echo exported `expr $(rows) + 1000` rows"]}]}
      - apiVersion: batch/v1
        kind: Job
        metadata: {name: import-a, namespace: $(ns)}
        spec: {backoffLimit: 0, template: {spec: {restartPolicy: Never, containers: [{name: main, image: "busybox:1.36", command: ["false"]}]}}}
      - apiVersion: batch/v1
        kind: Job
        metadata: {name: import-b, namespace: $(ns)}
        spec: {backoffLimit: 0, template: {spec: {restartPolicy: Never, containers: [{name: main, image: "busybox:1.36", command: ["true"]}]}}}
      - apiVersion: batch/v1
        kind: Job
        metadata: {name: import-c, namespace: $(ns)}
        spec: {backoffLimit: 0, template: {spec: {restartPolicy: Never, containers: [{name: main, image: "busybox:1.36", command: ["false"]}]}}}
task: The CronJob $(app) in namespace $(ns) has not run for months.
steps:
  - Make it run at 0$(hour):15 from Monday to Friday, in the time zone Europe/Lisbon.
  - Skip a run while the last one is still going. Keep five successful Jobs.
  - Have each Job retry at most twice, and stop after $(deadline) seconds in all.
  - Then start a Job $(app)-trial from it, and save that Job's log as /opt/answers/trial.log.
  - Delete the failed Jobs in $(ns), and keep those that have completed.
check:
  - check: It runs at 0$(hour):15 on weekdays, in Europe/Lisbon
    run:
      - ssh: workstation
        run: >
          kubectl -n $(ns) get cronjob $(app) -o jsonpath='{.spec.schedule} {.spec.timeZone}'
          | grep -iE '^15 +0?$(hour) +[*?] +[*] +(1-5|1,2,3,4,5|mon-fri|mon,tue,wed,thu,fri) +Europe/Lisbon$'
        timeout: 3s
  - check: It is no longer suspended
    that: {field: {kind: cronjob, namespace: $(ns), name: $(app), path: spec.suspend, equals: false}}
  - check: Runs cannot overlap
    that: {field: {kind: cronjob, namespace: $(ns), name: $(app), path: spec.concurrencyPolicy, equals: Forbid}}
  - check: It keeps five successful Jobs
    that: {field: {kind: cronjob, namespace: $(ns), name: $(app), path: spec.successfulJobsHistoryLimit, equals: 5}}
  - check: A Job retries at most twice
    that: {field: {kind: cronjob, namespace: $(ns), name: $(app), path: spec.jobTemplate.spec.backoffLimit, equals: 2}}
  - check: A Job stops after $(deadline) seconds
    that: {field: {kind: cronjob, namespace: $(ns), name: $(app), path: spec.jobTemplate.spec.activeDeadlineSeconds, equals: $(deadline)}}
  - check: $(app)-trial has completed, and its log is saved
    run:
      - expect: {field: {kind: job, namespace: $(ns), name: $(app)-trial, path: status.succeeded, equals: 1}}
      - {ssh: workstation, run: cat /opt/answers/trial.log, output: exported 1$(rows) rows, timeout: 3s}
  - check: The failed Jobs are gone
    run:
      - expect: {object: {kind: job, namespace: $(ns), name: import-a, present: false}}
      - expect: {object: {kind: job, namespace: $(ns), name: import-c, present: false}}
keep:
  - {check: The completed Job still exists, that: {object: {kind: job, namespace: $(ns), name: import-b}}}
hints:
  - "`get cronjob` shows a second reason why it does not run."
  - The retries and the deadline belong in `jobTemplate.spec`. `create job` has `--from`.
solution:
  - kubectl: -n $(ns) get cronjobs,jobs
  - kubectl: >
      -n $(ns) patch cronjob $(app) -p '{"spec":{"schedule":"15 $(hour) * * 1-5","timeZone":"Europe/Lisbon","suspend":false,
      "concurrencyPolicy":"Forbid","successfulJobsHistoryLimit":5,
      "jobTemplate":{"spec":{"backoffLimit":2,"activeDeadlineSeconds":$(deadline)}}}}'
  - kubectl: -n $(ns) create job $(app)-trial --from=cronjob/$(app)
  - kubectl: -n $(ns) wait --for=condition=Complete job/$(app)-trial
  - {ssh: workstation, run: kubectl -n $(ns) logs job/$(app)-trial > /opt/answers/trial.log}
  - kubectl: -n $(ns) delete job import-a import-c
explain: >
  A CronJob has three nested specs: its own for the schedule, the Job's for retries and the deadline, and
  the pod's. A deadline in the pod's spec would start again with each retry.
---
apiVersion: orrery/v1
kind: Task
metadata: {name: task-harden, title: Harden a Deployment, topic: access, level: 3, exams: {ckad: environment}}
uses: [exam]
names:
  uid: [1500, 2001, 3000]
  folder: [/var/cache/app, /var/spool/work, /srv/state]
  token: [tk-9f3a71, tk-c04be2, tk-57d8aa]
setup:
  - apply:
      apiVersion: v1
      kind: LimitRange
      metadata: {name: bounds, namespace: $(ns)}
      spec: {limits: [{type: Container, max: {memory: 640Mi}, default: {memory: 128Mi}, defaultRequest: {memory: 64Mi}}]}
  - apply:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: $(app), namespace: $(ns)}
      spec:
        selector: {matchLabels: {app: $(app)}}
        template:
          metadata: {labels: {app: $(app)}}
          spec:
            terminationGracePeriodSeconds: 2
            containers:
              - name: worker
                image: busybox:1.36
                command: [sh, -c, "set -e; mkdir -p $(folder); while true; do date > $(folder)/heartbeat; sleep 10; done"]
                env: [{name: MODE, value: live}, {name: API_TOKEN, value: $(token)}]
                securityContext: {capabilities: {add: [NET_ADMIN]}}
task: >
  The Deployment $(app) in namespace $(ns) has failed a security review. Keep its image and its
  command.
steps:
  - Move the token in its variables to a new Secret $(app)-token. The container must still get the same variable, from that Secret.
  - Run it as user $(uid), with a read-only root file system. The folder that it writes to must stay writable.
  - Limit its memory to half of the most that the namespace allows a container.
  - Make its pods meet the restricted Pod Security Standard.
  - Have the namespace refuse all pods that do not meet that standard.
check:
  - check: API_TOKEN has its old value, and comes from the Secret
    run:
      - expect: {object: {kind: secret, namespace: $(ns), name: $(app)-token}}
      - ssh: workstation
        run: >
          spec=`kubectl -n $(ns) get deployment $(app) -o jsonpath={.spec}`;
          echo "$spec" | grep -q $(app)-token && ! echo "$spec" | grep -q $(token) &&
          kubectl -n $(ns) exec deploy/$(app) -- printenv API_TOKEN | grep -x $(token)
        timeout: 3s
  - check: It runs as user $(uid)
    run: [{kubectl: -n $(ns) exec deploy/$(app) -- id, output: uid=$(uid), timeout: 3s}]
  - check: Its root is read-only, and it still writes to $(folder)
    run:
      - expect: {field: {kind: deployment, namespace: $(ns), name: $(app), path: 'spec.template.spec.containers[0].securityContext.readOnlyRootFilesystem', equals: true}}
      - expect: {value: {rolledOut: deployment/$(app), namespace: $(ns)}, atLeast: 1}
      - {kubectl: -n $(ns) exec deploy/$(app) -- touch $(folder)/heartbeat, timeout: 3s}
  - check: Its memory limit is 320Mi
    that: {field: {kind: deployment, namespace: $(ns), name: $(app), path: 'spec.template.spec.containers[0].resources.limits.memory', equals: 320Mi}}
  - check: Its pods meet the restricted standard
    run:
      - {kubectl: label namespace $(ns) pod-security.kubernetes.io/enforce=restricted --overwrite, timeout: 3s}
      - {kubectl: -n $(ns) scale deployment $(app) --replicas=5, timeout: 3s}
      - {until: {pods: {namespace: $(ns), selector: app=$(app), count: 5}}, timeout: 1s}
  - check: The namespace enforces that standard
    that: {field: {kind: namespace, name: $(ns), path: 'metadata.labels.pod-security\.kubernetes\.io/enforce', equals: restricted}}
keep:
  - check: It keeps its image
    that: {field: {kind: deployment, namespace: $(ns), name: $(app), path: 'spec.template.spec.containers[0].image', equals: "busybox:1.36"}}
  - check: It keeps its command
    that:
      field:
        kind: deployment
        namespace: $(ns)
        name: $(app)
        path: 'spec.template.spec.containers[0].command[2]'
        equals: set -e; mkdir -p $(folder); while true; do date > $(folder)/heartbeat; sleep 10; done
hints:
  - Label the namespace first. The warning lists what the running pod violates.
  - An emptyDir stays writable under a read-only root.
solution:
  - kubectl: -n $(ns) get deployment $(app) -o yaml
  - kubectl: -n $(ns) describe limitrange
  - kubectl: -n $(ns) set resources deployment $(app) --limits=memory=320Mi
  - kubectl: label namespace $(ns) pod-security.kubernetes.io/enforce=restricted
  - kubectl: -n $(ns) create secret generic $(app)-token --from-literal=API_TOKEN=$(token)
  - kubectl: >
      -n $(ns) patch deployment $(app) -p '{"spec":{"template":{"spec":{
      "securityContext":{"runAsUser":$(uid),"runAsNonRoot":true,"seccompProfile":{"type":"RuntimeDefault"}},
      "volumes":[{"name":"scratch","emptyDir":{}}],
      "containers":[{"name":"worker","volumeMounts":[{"name":"scratch","mountPath":"$(folder)"}],
      "env":[{"name":"API_TOKEN","value":null,"valueFrom":{"secretKeyRef":{"name":"$(app)-token","key":"API_TOKEN"}}}],
      "securityContext":{"readOnlyRootFilesystem":true,"allowPrivilegeEscalation":false,"capabilities":{"add":null,"drop":["ALL"]}}}]}}}}'
  - {kubectl: -n $(ns) rollout status deployment/$(app), timeout: 1m}
explain: >
  The restricted standard needs `runAsNonRoot`, a seccomp profile, no privilege escalation and no
  capabilities. It is enforced when a pod is created, so a running pod proves nothing.
