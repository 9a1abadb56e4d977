# /readyz fails now and then, until the server has given up on a silent member.
apiVersion: orrery/v1
kind: Scenario
cluster: {masters: 1, workers: 1, etcd: external}
timeline:
  - ssh: etcd-3
    run: echo ETCD_LOG_LEVEL=debug >>/etc/etcd/etcd.env
    output: "not simulated: the effect of --log-level"
  - fail: link/master-1/etcd-2
  - ssh: workstation
    run: |
      for i in $(seq 20); do kubectl get --raw /readyz >/tmp/ready-$i 2>&1 & sleep 0.2; done; wait
      cat /tmp/ready-* | grep -q 'readyz check failed' && cat /tmp/ready-* | grep -q ^ok
  - wait: 8s
  - {ssh: workstation, run: "for i in $(seq 10); do kubectl get --raw /readyz || exit 1; done"}
