# Tries: The API server authenticates, admits and validates requests, and tells watchers what changed.
# Tries: The one place to ask.
# Tries: It checks every request, stores it in etcd, and tells those who watch.
# Tries: kubectl turns your commands into requests to the API server.
apiVersion: orrery/v1
kind: Scenario
metadata: {name: api-server}
cluster: {masters: 1, workers: 1, seed: 1}
timeline:
  - apply: app/web.yaml
  - until: {pods: {selector: app=web, ready: 2}}
  - {kubectl: get pods --token=forged, exitCode: 1, output: Unauthorized}
  - {kubectl: run stray --image=nginx --namespace=none, exitCode: 1, output: NotFound}
  - {kubectl: create configmap Not_A_Name, exitCode: 1, output: Invalid}
  - kubectl: create configmap stored
  - {etcdctl: get /registry/configmaps/default/stored --keys-only, output: /registry/configmaps/default/stored}
  # Four components must each hear of the write before theirs, far sooner than any of them polls.
  - kubectl: scale deployment web --replicas=3
  - expect: {within: 5s, proxy: worker-1, service: web, endpoints: 3}
  - fail: process/master-1/kube-apiserver
  - {kubectl: get pods, exitCode: 1}
  - {kubectl: logs deployment/web, exitCode: 1}
  - {kubectl: exec deployment/web -- true, exitCode: 1}
