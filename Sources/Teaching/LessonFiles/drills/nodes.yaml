# Drills of the topic "nodes". The manual's page "writing-drills" describes the format.
apiVersion: orrery/v1
kind: Drill
metadata: {name: nodes-1, title: NotReady since a reboot, topic: nodes, level: 2}
uses: [nodes]
break:
  - {ssh: $(worker), run: systemctl disable kubelet; reboot}
  - wait: 40s
complaint: One worker has been NotReady since it was patched and rebooted. It must survive the next reboot too.
hints:
  - "`describe node` says that the kubelet stopped posting its status. Log in with `ssh NODE`."
  - Ask systemd about the kubelet, and read the line that begins with Loaded.
  - "`systemctl enable --now kubelet` starts it now and at every boot."
evidence:
  - {kubectl: get nodes, output: NotReady}
  - {ssh: $(worker), run: systemctl status kubelet -n 0, exitCode: 3, output: disabled}
repair:
  - {ssh: $(worker), run: systemctl enable --now kubelet}
check:
  - check: It would survive a reboot
    run:
      - {ssh: $(worker), run: systemctl is-enabled kubelet, timeout: 1s}
explain: The kubelet's service on $(worker) was disabled, so systemd did not start it after the reboot.
---
apiVersion: orrery/v1
kind: Drill
metadata: {name: nodes-2, title: A node that reports and runs nothing, topic: nodes, level: 2}
uses: [nodes]
break:
  - {ssh: $(worker), run: systemctl stop containerd}
  - wait: 20s
complaint: One worker is NotReady, although it is switched on and its kubelet is running.
hints:
  - The node's Ready condition has a message. Read it with `describe node`.
  - Log in with `ssh NODE`. Does `crictl ps` work?
  - Start the container runtime with `systemctl start containerd`.
evidence:
  - {kubectl: describe node $(worker), output: container runtime is down}
  - {ssh: $(worker), run: systemctl is-active containerd, exitCode: 3, output: inactive}
repair:
  - {ssh: $(worker), run: systemctl start containerd}
explain: containerd was stopped on $(worker). Its containers ran on, but the kubelet could not manage them.
---
apiVersion: orrery/v1
kind: Drill
metadata: {name: nodes-3, title: NotReady since the hardening, topic: nodes, level: 2}
uses: [nodes]
names:
  authority: [CA.crt, ca.pem, cluster-ca.crt]
break:
  - ssh: $(worker)
    run: sed -i 's|pki/ca.crt|pki/$(authority)|' /var/lib/kubelet/config.yaml; systemctl restart kubelet
  - wait: 30s
complaint: One worker has been NotReady since a security script ran on it. Restarting its kubelet does not help.
hints:
  - Log in with `ssh NODE`, and read `journalctl -u kubelet -n 5`.
  - "`systemctl cat kubelet` names the kubelet's configuration file. Search it for the missing file."
  - In /var/lib/kubelet/config.yaml, clientCAFile must be /etc/kubernetes/pki/ca.crt.
evidence:
  - {ssh: $(worker), run: journalctl -u kubelet -n 3, output: unable to load client CA file}
  - {ssh: $(worker), run: grep -n CAFile /var/lib/kubelet/config.yaml; ls /etc/kubernetes/pki, output: ca.crt}
repair:
  - ssh: $(worker)
    run: sed -i 's|pki/$(authority)|pki/ca.crt|' /var/lib/kubelet/config.yaml; systemctl restart kubelet
explain: The kubelet's configuration on $(worker) named a CA file that does not exist, so it exited at every start.
---
apiVersion: orrery/v1
kind: Drill
metadata: {name: nodes-4, title: A healthy kubelet that nobody hears, topic: nodes, level: 2}
uses: [nodes]
names:
  port: [6444, 8443, 6553]
break:
  - ssh: $(worker)
    run: sed -i 's/:6443/:$(port)/' /etc/kubernetes/kubelet.conf; systemctl restart kubelet
  - wait: 30s
complaint: One worker is NotReady. systemd says that its kubelet and containerd are both running.
hints:
  - Log in with `ssh NODE`, and read the end of the kubelet's journal.
  - Which address does the kubelet call, and which do the other workers call?
  - Correct the port in /etc/kubernetes/kubelet.conf to 6443, and restart the kubelet.
evidence:
  - {ssh: $(worker), run: journalctl -u kubelet -n 3, output: ":$(port): connect: connection refused"}
  - {ssh: $(worker2), run: grep server /etc/kubernetes/kubelet.conf, output: ":6443"}
  - {ssh: $(worker), run: "curl -sk https://10.0.0.10:6443/healthz", output: ok}
repair:
  - ssh: $(worker)
    run: sed -i 's/:$(port)/:6443/' /etc/kubernetes/kubelet.conf; systemctl restart kubelet
explain: The kubelet's kubeconfig on $(worker) had port $(port), where no API server listens.
---
apiVersion: orrery/v1
kind: Drill
metadata: {name: nodes-5, title: NotReady since a clean-up, topic: nodes, level: 2}
uses: [nodes]
break:
  - {ssh: $(worker), run: rm /etc/cni/net.d/*}
complaint: One worker is NotReady since someone deleted "unused files" on it. Its pods still answer.
hints:
  - The node's Ready condition has a message. Read it with `describe node`.
  - containerd looks for the pod network's configuration in /etc/cni/net.d. Compare two workers.
  - Log in to a healthy worker, and copy the file over with `scp FILE NODE:/etc/cni/net.d/`.
evidence:
  - {kubectl: describe node $(worker), output: cni plugin not initialized}
  - {ssh: $(worker2), run: ls /etc/cni/net.d, output: conflist}
repair:
  - {ssh: $(worker2), run: "scp /etc/cni/net.d/10-bridge.conflist $(worker):/etc/cni/net.d/"}
explain: The CNI configuration of $(worker) was deleted. Running pods keep their addresses, but new ones get none.
---
apiVersion: orrery/v1
kind: Drill
metadata: {name: nodes-6, title: Evicted again and again, topic: nodes, level: 2}
uses: [nodes]
names:
  junk: [/var/log/trace.log, /var/backups/old-images.tar, /opt/export.csv]
break:
  - {ssh: $(worker), run: mkdir -p /var/backups; fallocate -l 86G $(junk)}
complaint: One worker has evicted its pods and takes no new ones, although it is Ready.
hints:
  - Look at the nodes' conditions and taints.
  - Log in with `ssh NODE`, and use `df -h` and `du -sh /var/log /var/backups /opt`.
  - Delete the huge file. The condition clears five minutes later, so skip ahead with `drill wait 5m`.
evidence:
  - {kubectl: describe node $(worker), output: disk-pressure}
  - {ssh: $(worker), run: df -h; du -sh /var/log /var/backups /opt, output: 86}
repair:
  - {ssh: $(worker), run: rm $(junk)}
check:
  - check: No node is short of a resource
    run:
      - kubectl: wait node $(worker) --for=condition=DiskPressure=False --timeout=0s
explain: >
  $(junk) filled the disk of $(worker). The kubelet evicted pods to make room, and it keeps DiskPressure
  for five minutes after the disk is free.
---
apiVersion: orrery/v1
kind: Drill
metadata: {name: nodes-7, title: A pod that will not go away, topic: nodes, level: 2}
uses: [nodes]
names:
  stray: [debug, scratch, sniffer]
  file: [tmp.yaml, test.yaml, z.yaml]
break:
  - ssh: $(worker)
    run: |
      echo '{apiVersion: v1, kind: Pod, metadata: {name: $(stray)}, spec: {containers: [{name: main, image: nginx}]}}' \
        > /etc/kubernetes/manifests/$(file)
complaint: A pod named $(stray)-something has to go. It belongs to no Deployment, but it is back as soon as we delete it.
hints:
  - Who owns the pod? `describe` shows it as Controlled By.
  - It is the mirror of a static pod. Log in to its node, and find staticPodPath in /var/lib/kubelet/config.yaml.
  - Remove the pod's file from /etc/kubernetes/manifests.
evidence:
  - {kubectl: describe pod $(stray)-$(worker), output: Node/$(worker)}
  - {ssh: $(worker), run: grep -rl $(stray) /etc/kubernetes/manifests, output: $(file)}
repair:
  - {ssh: $(worker), run: rm /etc/kubernetes/manifests/$(file)}
check:
  - {check: $(stray) runs nowhere, that: {value: {copies: $(stray)}, is: 0}}
explain: It was a static pod. The kubelet ran it from $(file), and recreated its mirror in the API after each delete.
---
apiVersion: orrery/v1
kind: Drill
metadata: {name: nodes-8, title: A worker that has left, topic: nodes, level: 2}
uses: [nodes]
break:
  - kubectl: drain $(worker) --ignore-daemonsets
  - {ssh: $(worker), run: kubeadm reset -f}
  - kubectl: delete node $(worker)
complaint: A script decommissioned $(worker) by mistake. The machine still runs, and we need it back in the cluster.
hints:
  - Log in with `ssh $(worker)`. What is left in /etc/kubernetes?
  - A node gets its credentials from `kubeadm join`, which needs a token from a master.
  - Run `kubeadm token create --print-join-command` on $(master), and what it prints on $(worker).
evidence:
  - {ssh: $(worker), run: ls /etc/kubernetes/kubelet.conf, exitCode: any, output: No such file}
repair:
  - {ssh: $(master), run: ssh $(worker) `kubeadm token create --print-join-command`}
explain: "`kubeadm reset` removed the kubelet's credentials and configuration, so $(worker) had to join again."
---
apiVersion: orrery/v1
kind: Drill
metadata: {name: nodes-9, title: One node cannot phone home, topic: nodes, level: 2}
uses: [nodes]
break:
  - fail: link/$(worker)->lb-1
  - wait: 60s
complaint: >
  One worker has been NotReady since a change to the firewall at our load balancer, 10.0.0.10. The network team
  cannot look at it before Monday, and we need the node today.
hints:
  - Log in with `ssh NODE`. The kubelet is running. Which address does it call, according to its kubeconfig?
  - Try `nc -zv -w 2 ADDRESS 6443` with that address, and with the master's own from `get nodes -o wide`.
  - Only the way to the load balancer is blocked. Put the master's address in /etc/kubernetes/kubelet.conf, and restart the kubelet.
evidence:
  - {ssh: $(worker), run: journalctl -u kubelet -n 2, output: "10.0.0.10:6443: i/o timeout"}
  - {ssh: $(worker), run: grep server /etc/kubernetes/kubelet.conf; nc -zv -w 2 10.0.0.10 6443, exitCode: any, output: timed out}
  - {ssh: $(worker), run: nc -zv -w 2 10.1.0.2 6443}
repair:
  - ssh: $(worker)
    run: sed -i 's/10.0.0.10/10.1.0.2/' /etc/kubernetes/kubelet.conf; systemctl restart kubelet
explain: >
  Packets from $(worker) to the load balancer were dropped, in that direction only. TCP needs both, so the
  kubelet could not renew its lease until it called the master directly.
---
apiVersion: orrery/v1
kind: Drill
metadata: {name: nodes-10, title: Two things after maintenance, topic: nodes, level: 3}
uses: [nodes-3, nodes-5]
complaint: One worker has been NotReady since last night's maintenance. Several scripts ran on it.
hints:
  - Start with the kubelet's journal. When it runs, read the node's Ready condition again.
  - One mistake is in /var/lib/kubelet/config.yaml, and the other in /etc/cni/net.d.
  - clientCAFile must be /etc/kubernetes/pki/ca.crt. Copy the CNI configuration from another worker with `scp`.
