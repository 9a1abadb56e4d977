# Drills of the topic "control-plane". The manual's page "writing-drills" describes the format.
apiVersion: orrery/v1
kind: Drill
metadata: {name: control-plane-1, title: Pending everywhere, topic: control-plane, level: 2}
uses: [control-plane]
names:
  typo: [leader-election, leaderelect, leader-elected]
break:
  - {ssh: $(master), run: sed -i 's/leader-elect=/$(typo)=/' $(manifests)/kube-scheduler.yaml}
  - wait: 5s
  - kubectl: scale deployment $(app) --replicas=4
complaint: New pods stay Pending in every namespace, without any events.
hints:
  - Which component assigns pods to nodes? Look at the pods in kube-system.
  - Read its log. It is a static pod, so its flags are in a file on the master.
  - Log in with `ssh $(master)`, and correct the flag in $(manifests)/kube-scheduler.yaml to --leader-elect.
evidence:
  - {kubectl: get pods -n kube-system, output: kube-scheduler}
  - {kubectl: logs -n kube-system kube-scheduler-$(master), output: "unknown flag: --$(typo)"}
repair:
  - {ssh: $(master), run: sed -i 's/$(typo)=/leader-elect=/' $(manifests)/kube-scheduler.yaml}
explain: kube-scheduler's manifest had the unknown flag --$(typo), so it exited at every start.
---
apiVersion: orrery/v1
kind: Drill
metadata: {name: control-plane-2, title: Scaling does nothing, topic: control-plane, level: 2}
uses: [control-plane]
names:
  place: [/root, /tmp, /etc/kubernetes]
break:
  - {ssh: $(master), run: mv $(manifests)/kube-controller-manager.yaml $(place)/}
  - wait: 5s
  - kubectl: scale deployment $(app) --replicas=4
complaint: We scaled $(app) to four replicas. kubectl accepted it, but no fourth pod has appeared.
hints:
  - Which component turns a Deployment into pods? Look for it in kube-system.
  - It is a static pod. Log in with `ssh $(master)`, and list $(manifests).
  - Its manifest is in $(place). Move it back.
evidence:
  - {kubectl: get componentstatuses, output: Unhealthy}
  - {ssh: $(master), run: ls $(manifests) $(place), output: kube-controller-manager.yaml}
repair:
  - {ssh: $(master), run: mv $(place)/kube-controller-manager.yaml $(manifests)/}
explain: Someone moved kube-controller-manager's manifest to $(place) to restart it, and did not move it back.
---
apiVersion: orrery/v1
kind: Drill
metadata: {name: control-plane-3, title: kubectl gets no answer, topic: control-plane, level: 2}
uses: [control-plane]
names:
  port: [2380, 2397, 4001]
break:
  - {ssh: $(master), run: "sed -i 's/127.0.0.1:2379/127.0.0.1:$(port)/' $(manifests)/kube-apiserver.yaml"}
complaint: No kubectl command has worked since a change on $(master). The applications still answer.
hints:
  - Without an API server, log in with `ssh $(master)` and use `crictl ps -a`.
  - "`crictl logs ID` shows what kube-apiserver cannot reach. `ss -ltnp` shows where that listens."
  - In $(manifests)/kube-apiserver.yaml, --etcd-servers needs etcd's client port, 2379.
evidence:
  - ssh: $(master)
    run: crictl logs `crictl ps -aq --name kube-apiserver | head -1`
    output: 127.0.0.1:$(port)
  - {ssh: $(master), run: grep listen-client $(manifests)/etcd.yaml, output: ":2379"}
repair:
  - {ssh: $(master), run: "sed -i 's/127.0.0.1:$(port)/127.0.0.1:2379/' $(manifests)/kube-apiserver.yaml"}
explain: kube-apiserver looked for etcd on port $(port), gave up after 20 seconds, and was started again and again.
---
apiVersion: orrery/v1
kind: Drill
metadata: {name: control-plane-4, title: An API server without a container, topic: control-plane, level: 2}
uses: [control-plane]
names:
  field: [hostNetwork, priorityClassName]
break:
  - {ssh: $(master), run: "sed -i 's/^  $(field):/ $(field):/' $(manifests)/kube-apiserver.yaml"}
complaint: kubectl has not worked since someone "only opened" a file on $(master).
hints:
  - Log in with `ssh $(master)`. If `crictl ps -a` shows no container to read a log from, ask whoever starts it.
  - "`journalctl -u kubelet -n 10` names a file and a line."
  - In $(manifests)/kube-apiserver.yaml, $(field) must be indented by two spaces.
evidence:
  - {ssh: $(master), run: journalctl -u kubelet | grep manifest, output: couldn't parse as pod}
repair:
  - {ssh: $(master), run: "sed -i 's/^ $(field):/  $(field):/' $(manifests)/kube-apiserver.yaml"}
explain: One space was missing in kube-apiserver's manifest. The kubelet treats a file that it cannot parse as absent.
---
apiVersion: orrery/v1
kind: Drill
metadata: {name: control-plane-5, title: Stuck since the anniversary, topic: control-plane, level: 2}
uses: [control-plane]
break:
  - {fail: node/$(master), how: expire-certs}
complaint: kubectl stopped working this morning. Nobody has touched the cluster since it was installed a year ago.
hints:
  - Read kubectl's error. Then log in with `ssh $(master)`, and run `kubeadm certs check-expiration`.
  - "`kubeadm certs renew all` writes new files, but the scheduler and the controller manager read theirs only when they start."
  - Move the manifests out of $(manifests), wait until `crictl ps` shows them gone, and move them back.
evidence:
  - {kubectl: get nodes, exitCode: 1, output: certificate has expired}
  - {ssh: $(master), run: kubeadm certs check-expiration, output: <invalid>}
repair:
  - {ssh: $(master), run: kubeadm certs renew all; cp /etc/kubernetes/admin.conf /root/.kube/config}
  - {ssh: $(master), run: mv $(manifests)/*.yaml /tmp/; sleep 20; mv /tmp/*.yaml $(manifests)/}
explain: kubeadm's certificates last a year. An upgrade renews them, and this cluster was never upgraded.
---
apiVersion: orrery/v1
kind: Drill
metadata: {name: control-plane-6, title: A fix that has no effect, topic: control-plane, level: 2}
uses: [control-plane]
names:
  copy: [kube-scheduler.yaml.bak, kube-scheduler.yaml.old, kube-scheduler.yaml.orig]
break:
  - ssh: $(master)
    run: sed 's/v1.36.2/v1.63.2/' $(manifests)/kube-scheduler.yaml > $(manifests)/$(copy)
  - wait: 5s
  - kubectl: scale deployment $(app) --replicas=4
complaint: New pods stay Pending. A colleague found a typo in the scheduler's manifest and corrected it, but nothing changed.
hints:
  - Compare the image of the scheduler's pod in kube-system with the one in its manifest on $(master).
  - The kubelet reads every file in $(manifests) whose name does not begin with a dot.
  - Remove the backup copy from that folder.
evidence:
  - {kubectl: describe pod -n kube-system kube-scheduler-$(master), output: v1.63.2}
  - {ssh: $(master), run: grep -r v1.63 $(manifests), output: $(copy)}
repair:
  - {ssh: $(master), run: rm $(manifests)/$(copy)}
explain: >
  The backup $(copy) still had the typo. The kubelet reads every file in the folder, and of two for one pod
  it ran the one whose name sorts last.
---
apiVersion: orrery/v1
kind: Drill
metadata: {name: control-plane-7, title: Every third command fails, topic: control-plane, level: 2}
uses: [three-masters]
break:
  - {fail: node/$(master), how: expire-certs}
  - wait: 30s
complaint: kubectl fails now and then, and works when we try again.
hints:
  - Run `get nodes` a few times. The load balancer gives each command the next master.
  - One master differs from the others. Log in to it, and run `kubeadm certs check-expiration`.
  - Run `kubeadm certs renew all` there, and restart its static pods by moving their manifests away and back.
evidence:
  - {ssh: $(master), run: kubeadm certs check-expiration, output: <invalid>}
repair:
  - {ssh: $(master), run: kubeadm certs renew all; cp /etc/kubernetes/admin.conf /root/.kube/config}
  - {ssh: $(master), run: mv $(manifests)/*.yaml /tmp/; sleep 20; mv /tmp/*.yaml $(manifests)/}
check:
  - {check: All five nodes are Ready, that: {value: {nodes: ready}, is: 5}}
explain: >
  The certificates of $(master) had expired. The load balancer's health check does not verify them, so it kept
  sending every third client there.
---
apiVersion: orrery/v1
kind: Drill
metadata: {name: control-plane-8, title: One after the other, topic: control-plane, level: 3}
uses: [control-plane-3]
break:
  - {ssh: $(master), run: sed -i 's/leader-elect=/leader-election=/' $(manifests)/kube-scheduler.yaml}
complaint: kubectl has not worked since the flags on $(master) were "tidied up".
hints:
  - Begin with `ssh $(master)` and `crictl ps -a`. More than one container has exited.
  - Read the logs of kube-apiserver and kube-scheduler with `crictl logs ID`.
  - The API server needs etcd's port 2379, and the scheduler's flag is --leader-elect.
evidence:
  - {ssh: $(master), run: crictl logs `crictl ps -aq --name kube-scheduler | head -1`, output: unknown flag}
repair:
  - {ssh: $(master), run: sed -i 's/leader-election=/leader-elect=/' $(manifests)/kube-scheduler.yaml}
explain: kube-scheduler's manifest had the unknown flag --leader-election, so it exited at every start.
