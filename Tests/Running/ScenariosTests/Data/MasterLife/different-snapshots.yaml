apiVersion: orrery/v1
kind: Scenario
metadata: {name: different-snapshots}
cluster: {masters: 3, workers: 0}
timeline:
  - until: converged
  - ssh: workstation
    run: |
      cat > restore.sh <<'END'
      all="master-1 master-2 master-3"
      peers=master-1=https://master-1:2380,master-2=https://master-2:2380,master-3=https://master-3:2380
      for n in $all; do ssh $n mv /etc/kubernetes/manifests /etc/kubernetes/off; done
      sleep 25
      for n in $all; do
        ssh $n "rm -r /var/lib/etcd; etcdutl snapshot restore /opt/s.db --data-dir /var/lib/etcd --name $n --initial-cluster $peers --initial-advertise-peer-urls https://$n:2380"
      done
      for n in $all; do ssh $n mv /etc/kubernetes/off /etc/kubernetes/manifests; done
      END
      pki=/etc/kubernetes/pki/etcd
      etcdctl="etcdctl --cacert=$pki/ca.crt --cert=$pki/server.crt --key=$pki/server.key"
      for n in master-1 master-2 master-3; do
        ssh $n "$etcdctl put mark $n; $etcdctl snapshot save /opt/s.db"
      done
      sh restore.sh
  - wait: 40s
  - etcdctl: endpoint health
  - {etcdctl: get mark --endpoints master-1, output: master-1}
  - {etcdctl: get mark --endpoints master-3, output: master-3}
  - etcdctl: put later shared --endpoints master-1
  - {etcdctl: get later --endpoints master-2, output: shared}
  # One snapshot for all repairs it.
  - {ssh: master-2, run: "scp /opt/s.db master-1:/opt; scp /opt/s.db master-3:/opt"}
  - {ssh: workstation, run: sh restore.sh}
  - wait: 20s
  - {etcdctl: get mark --endpoints master-1, output: master-2}
  - {etcdctl: get mark --endpoints master-3, output: master-2}
  - kubectl: create configmap afterwards
