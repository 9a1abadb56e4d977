# Drills of the topic "etcd". The manual's page "writing-drills" describes the format.
apiVersion: orrery/v1
kind: Drill
metadata: {name: etcd-1, title: Deleted by mistake, topic: etcd, level: 2}
uses: [licence]
setup:
  - kubectl: create configmap licence --from-literal=key=$(key)
  # Otherwise the backup has pods that are not ready, and their kubelets would need a restart too.
  - until: converged
  - {ssh: $(master), run: mkdir -p /var/backups; $(etcdctl) snapshot save /var/backups/nightly.db}
break:
  - kubectl: delete configmap licence
complaint: Someone deleted the ConfigMap licence, and nobody knows the key in it. etcd is backed up to /var/backups on $(master).
hints:
  - Log in with `ssh $(master)`. `etcdutl snapshot restore FILE --data-dir DIR` unpacks a backup into a new folder.
  - etcd's static pod mounts its data from the node. Find the hostPath in $(manifests)/etcd.yaml.
  - Change that path to the new folder. Then restart the other components, whose caches are now wrong; `reboot` does.
evidence:
  - {ssh: $(master), run: etcdutl snapshot status /var/backups/nightly.db -w table, output: TOTAL KEYS}
repair:
  - {ssh: $(master), run: etcdutl snapshot restore /var/backups/nightly.db --data-dir /var/lib/etcd-restored}
  - {ssh: $(master), run: "sed -i 's|path: /var/lib/etcd.*|path: /var/lib/etcd-restored|' $(manifests)/etcd.yaml"}
  - {ssh: $(master), run: sleep 10; reboot}
explain: The ConfigMap was deleted. A restore takes the whole cluster back to the time of the backup.
---
apiVersion: orrery/v1
kind: Drill
metadata: {name: etcd-2, title: Back in time, topic: etcd, level: 2}
uses: [licence]
names:
  old: [etcd-final.db, etcd-latest.db]
setup:
  - kubectl: create configmap licence --from-literal=key=TRIAL
  - {ssh: $(master), run: mkdir -p /var/backups; $(etcdctl) snapshot save /var/backups/$(old)}
  - kubectl: patch configmap licence -p '{"data":{"key":"$(key)"}}'
  - wait: 60s
  - {ssh: $(master), run: $(etcdctl) snapshot save /var/backups/etcd-copy.db}
break:
  - {ssh: $(master), run: etcdutl snapshot restore /var/backups/$(old) --data-dir /var/lib/etcd-1}
  - {ssh: $(master), run: "sed -i 's|path: /var/lib/etcd.*|path: /var/lib/etcd-1|' $(manifests)/etcd.yaml; sleep 5; rm -r /var/lib/etcd"}
  - wait: 30s
complaint: >
  etcd was restored last night after a disk failure. Since then the ConfigMap licence has had our old trial
  key, and nobody knows the current one.
hints:
  - Log in with `ssh $(master)`, and look at the backups in /var/backups.
  - Names can mislead. `etcdutl snapshot status FILE -w table` shows each backup's revision.
  - Restore the one with the higher revision into a new folder, and put that in the hostPath of $(manifests)/etcd.yaml.
evidence:
  - {kubectl: get configmap licence -o yaml, output: TRIAL}
  - {ssh: $(master), run: "for f in /var/backups/*; do echo $f revision `etcdutl snapshot status $f | cut -d, -f2`; done | xargs", output: revision}
repair:
  - {ssh: $(master), run: etcdutl snapshot restore /var/backups/etcd-copy.db --data-dir /var/lib/etcd-2}
  - {ssh: $(master), run: "sed -i 's|path: /var/lib/etcd-1|path: /var/lib/etcd-2|' $(manifests)/etcd.yaml"}
  - {ssh: $(master), run: sleep 10; reboot}
explain: >
  The restore used $(old), which was the older backup in spite of its name. After any restore, restart the other
  components too, or their caches keep what etcd has forgotten.
---
apiVersion: orrery/v1
kind: Drill
metadata: {name: etcd-3, title: Nothing answers on three masters, topic: etcd, level: 2}
uses: [three-masters]
names:
  flag: [--snapshot-cont=5000, --auto-compaction=1h, --quota-backend=8G]
break:
  - {ssh: $(master), run: "sed -i '/^    - etcd$/a\\    - $(flag)' $(manifests)/etcd.yaml"}
  - wait: 20s
  - {ssh: $(master2), run: "sed -i '/^    - etcd$/a\\    - $(flag)' $(manifests)/etcd.yaml"}
complaint: A tuning change was being rolled out to the masters one by one. Halfway through, kubectl stopped working.
hints:
  - Log in to each master with `ssh`, and compare `crictl ps -a`.
  - etcd needs two of its three members. Read the log of one that has exited.
  - Remove the unknown flag from $(manifests)/etcd.yaml on $(master) and $(master2). Restart the kubelets to end the API servers' back-off.
evidence:
  - ssh: $(master)
    run: crictl logs `crictl ps -aq --name etcd | head -1`
    output: flag provided but not defined
repair:
  - {ssh: $(master), run: "sed -i '/$(flag)/d' $(manifests)/etcd.yaml"}
  - {ssh: $(master2), run: "sed -i '/$(flag)/d' $(manifests)/etcd.yaml"}
check:
  - {check: All three API servers are ready, that: {value: {apiServers: ready}, is: 3}}
explain: etcd does not know $(flag). Nobody noticed the first member fail, and the second took the quorum with it.
---
apiVersion: orrery/v1
kind: Drill
metadata: {name: etcd-4, title: The last master, topic: etcd, level: 2}
uses: [three-masters]
break:
  - fail: cloud/$(master2)
  - fail: cloud/$(master3)
complaint: A fire has destroyed two of our three masters for good. There is no backup. kubectl must work again today.
hints:
  - Find the master that still answers `ssh`. Its etcd has all the data, but no majority.
  - Members can be removed only with a quorum. etcd has a flag that starts a cluster of one from a member's data.
  - Add `- --force-new-cluster` to the command in $(manifests)/etcd.yaml. Restart the kubelet to end the API server's back-off, and take the flag out once kubectl works.
evidence:
  - {ssh: $(master), run: $(etcdctl) endpoint health, exitCode: 1, output: unhealthy}
repair:
  - {ssh: $(master), run: "sed -i '/^    - etcd$/a\\    - --force-new-cluster' $(manifests)/etcd.yaml; sleep 30"}
  - {ssh: $(master), run: sed -i /force-new-cluster/d $(manifests)/etcd.yaml}
explain: One member of three can elect no leader. --force-new-cluster keeps its data and forgets the other members.
---
apiVersion: orrery/v1
kind: Drill
metadata: {name: etcd-5, title: Everything takes a second, topic: etcd, level: 2}
uses: [three-masters]
setup:
  - let: {slow: {leader: etcd}}
break:
  - {fail: disk/$(slow), slow: 600ms}
complaint: >
  Every change with kubectl has become slow. No command may be, whichever master answers it. New disks arrive next
  week, and we can do without one master until then.
hints:
  - Every write goes through etcd's leader. Find it with `etcdctl endpoint status --cluster -w table`.
  - Read that member's log in kube-system. Moving the leader is not enough, since each API server uses the member beside it.
  - Take the slow master out of service. Log in to it, and move etcd.yaml and kube-apiserver.yaml out of $(manifests).
evidence:
  - {kubectl: logs -n kube-system etcd-$(slow) --tail=5, output: slow disk}
repair:
  - {ssh: $(slow), run: mv $(manifests)/kube-apiserver.yaml $(manifests)/etcd.yaml /root/}
explain: >
  The disk of $(slow), etcd's leader, took 600 ms for each fsync. A new leader spares the other two masters, but the API
  server on $(slow) and the controllers beside it wait for their own member, so the whole master had to leave.
---
apiVersion: orrery/v1
kind: Drill
metadata: {name: etcd-6, title: A member that has lost its memory, topic: etcd, level: 2}
uses: [three-masters]
break:
  - {fail: disk/$(master), how: lost}
  - wait: 20s
complaint: One master has been out of service since its disk was replaced. All three masters must work again.
hints:
  - Find the master whose etcd is not running, and read the container's log there with `crictl logs`.
  - A member without its data must leave and join as a new one. Use `etcdctl member remove` and `member add` on a healthy master.
  - You can give https://$(master):2380 as its peer URL. After `member add`, put `- --initial-cluster-state=existing` in its manifest.
evidence:
  - ssh: $(master)
    run: crictl logs `crictl ps -aq --name etcd | head -1`
    output: has already been bootstrapped
repair:
  - {ssh: $(master2), run: "$(etcdctl) member remove `$(etcdctl) member list | grep $(master) | cut -d, -f1`"}
  - {ssh: $(master2), run: "$(etcdctl) member add $(master) --peer-urls=https://$(master):2380"}
  - {ssh: $(master), run: "sed -i '/^    - etcd$/a\\    - --initial-cluster-state=existing' $(manifests)/etcd.yaml"}
check:
  - {check: All three API servers are ready, that: {value: {apiServers: ready}, is: 3}}
explain: The member on $(master) had lost its log. It may have voted before, so Raft cannot let it return under its old ID.
---
apiVersion: orrery/v1
kind: Drill
metadata: {name: etcd-7, title: A master that hears but cannot speak, topic: etcd, level: 2}
uses: [three-masters]
cluster: {masters: 3, workers: 2, balancerCheck: tcp}
setup:
  - {ssh: $(master), run: "sed -i 's|path: /livez$|path: /livez?exclude=etcd|' $(manifests)/kube-apiserver.yaml"}
  - wait: 20s
break:
  - fail: link/$(master)->$(master2)
  - fail: link/$(master)->$(master3)
complaint: >
  Since a firewall change, about one kubectl command in three hangs. The network team cannot look at it before
  Monday.
hints:
  - "`etcdctl endpoint health --cluster` shows which member cannot commit."
  - That member is cut off from its peers, but this load balancer checks only that the port of the API server beside it is open.
  - Log in to $(master), and move kube-apiserver.yaml out of $(manifests) until the network is repaired.
evidence:
  - {ssh: $(master), run: $(etcdctl) endpoint health, exitCode: 1, output: unhealthy}
  - {ssh: $(master2), run: $(etcdctl) endpoint health, output: is healthy}
repair:
  - {ssh: $(master), run: mv $(manifests)/kube-apiserver.yaml /root/}
explain: >
  Packets from $(master) to the other masters were dropped, in that direction only. Its API server kept running, because
  its liveness probe leaves out etcd. A load balancer that checks /healthz would have avoided it, but this one checks only the port.
---
apiVersion: orrery/v1
kind: Drill
metadata: {name: etcd-8, title: Reads work and writes do not, topic: etcd, level: 2}
uses: [control-plane]
break:
  - {ssh: $(master), run: "sed -i '/^    - etcd$/a\\    - --quota-backend-bytes=8192' $(manifests)/etcd.yaml"}
complaint: Since etcd was "given 8 GB of room", we can look at the cluster but change nothing.
hints:
  - Try a write, and read the error. Then run `etcdctl alarm list`.
  - Log in with `ssh $(master)`, and check the unit of the quota in $(manifests)/etcd.yaml.
  - Remove or correct --quota-backend-bytes. The alarm stays until you run `etcdctl alarm disarm`.
evidence:
  - {kubectl: create configmap test, exitCode: 1, output: database space exceeded}
  - {ssh: $(master), run: grep quota $(manifests)/etcd.yaml, output: "8192"}
repair:
  - {ssh: $(master), run: sed -i /quota-backend/d $(manifests)/etcd.yaml; sleep 10; $(etcdctl) alarm disarm}
explain: The quota is in bytes, so etcd was over it at once. It raised the alarm NOSPACE, which outlives a restart.
---
apiVersion: orrery/v1
kind: Drill
metadata: {name: etcd-9, title: A cluster with nothing in it, topic: etcd, level: 2}
uses: [licence]
names:
  folder: [/var/lib/ectd, /var/lib/etcd-data, /var/etcd]
setup:
  - kubectl: create configmap licence --from-literal=key=$(key)
break:
  - {ssh: $(master), run: "sed -i 's|path: /var/lib/etcd$|path: $(folder)|' $(manifests)/etcd.yaml"}
  - wait: 30s
complaint: After a change on $(master), all our Deployments and ConfigMaps are gone. Nobody deleted them, and there is no backup.
hints:
  - An empty cluster means an empty etcd. Log in with `ssh $(master)`. Where does etcd keep its data?
  - Follow --data-dir through the volume mount to its hostPath in $(manifests)/etcd.yaml. Then look in /var/lib.
  - The data is still in /var/lib/etcd. Put that path back, and restart kube-apiserver if it serves stale lists.
evidence:
  - {ssh: $(master), run: grep -A1 hostPath $(manifests)/etcd.yaml; ls /var/lib/etcd, output: member}
repair:
  - {ssh: $(master), run: "sed -i 's|path: $(folder)$|path: /var/lib/etcd|' $(manifests)/etcd.yaml; sleep 10; reboot"}
explain: etcd's volume pointed at the empty folder $(folder), so etcd founded a new cluster there. The old data was never touched.
