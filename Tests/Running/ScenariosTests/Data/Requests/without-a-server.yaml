# How each kind of command words a failed connection.
apiVersion: orrery/v1
kind: Scenario
cluster: {masters: 1, workers: 1}
timeline:
  - until: converged
  - {fail: process/master-1/kube-apiserver, how: pause}
  - {kubectl: get pods -s master-1:6443, timeout: 11s, exitCode: 1, output: TLS handshake timeout}
  - {ssh: master-1, run: kubectl get pods -s 10.1.0.2:6443, exitCode: 1, output: TLS handshake timeout}
  - heal: all
  - fail: process/master-1/kube-apiserver
  - kubectl: get pods --server https://10.1.0.2:6443
    timeout: 1s
    exitCode: 1
    output: The connection to the server 10.1.0.2:6443 was refused
  - {kubectl: get pods -s nowhere, exitCode: 1, output: "lookup nowhere: no such host"}
  - {kubectl: get pods, timeout: 11s, exitCode: 1, output: "Unable to connect to the server: EOF"}
  - kubectl: get pods --request-timeout 2500ms
    timeout: 3s
    exitCode: 1
    output: "deadline exceeded - error from a previous attempt: EOF"
  - kubectl: create configmap a
    timeout: 1s
    exitCode: 1
    output: 'configmaps?fieldManager=kubectl-create&fieldValidation=Strict": EOF'
  # A read is repeated until the load balancer has taken the server back.
  - heal: all
  - {kubectl: get nodes, output: worker-1}
