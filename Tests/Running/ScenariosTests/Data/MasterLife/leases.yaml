apiVersion: orrery/v1
kind: Scenario
metadata: {name: leases}
cluster: {masters: 3, workers: 0}
timeline:
  - until: converged
  # The start of the name is that of a real API server on a host called master-1.
  - {kubectl: get leases -n kube-system -l kubernetes.io/hostname=master-1, output: apiserver-wj467rbl25eeviqacfhvg2yvnm}
  - ssh: workstation
    run: |
      set -e
      own="-n kube-system -l apiserver.kubernetes.io/identity=kube-apiserver"
      k get leases $own -o yaml | grep renewTime > before
      sleep 11
      k get leases $own -o yaml | grep renewTime > after
      [ $(cat before after | sort -u | wc -l) = 6 ]
      k delete leases $own
      sleep 11
      [ $(k get leases $own -o name | wc -l) = 3 ]
  - apply:
      apiVersion: coordination.k8s.io/v1
      kind: Lease
      metadata:
        name: apiserver-gone
        namespace: kube-system
        labels: {apiserver.kubernetes.io/identity: kube-apiserver}
      spec: {leaseDurationSeconds: 3600, renewTime: "2020-01-01T00:00:00.000000Z"}
  - {fail: process/master-1/kube-apiserver, how: terminate}
  - expect: {endpoints: kubernetes, ready: 2, within: 1s}
  - wait: 1s
  - {ssh: master-1, run: crictl ps | grep kube-apiserver, exitCode: 1}
  - heal: all
  - expect: {endpoints: kubernetes, ready: 3, within: 15s}
  # A server collects the expired Leases when it starts.
  - {kubectl: get lease -n kube-system apiserver-gone, exitCode: 1, output: not found}
  # A server that is killed stays listed until its key in etcd expires.
  - {fail: process/master-2/kube-apiserver, how: stop}
  - wait: 3s
  - expect: {endpoints: kubernetes, ready: 3}
  - expect: {endpoints: kubernetes, ready: 2, within: 25s}
