# Requests wait for etcd, unless they do not need it or their command gives up.
apiVersion: orrery/v1
kind: Scenario
cluster: {masters: 1, workers: 1}
timeline:
  - until: converged
  - fail: etcd/master-1
  - wait: 1s
  - {kubectl: version -s master-1:6443, timeout: 1s, output: Server Version}
  - {kubectl: api-resources -s master-1:6443, timeout: 1s, output: cronjobs}
  - {kubectl: explain pod -s master-1:6443, timeout: 1s, output: FIELDS}
  - {kubectl: auth can-i get pods -s master-1:6443, timeout: 1s, output: "yes"}
  - kubectl: create configmap late -s master-1:6443
    timeout: 35s
    exitCode: 1
    output: "failed to create configmap: Timeout: request did not complete"
  - kubectl: create configmap abandoned -s master-1:6443 --request-timeout 2s
    exitCode: 1
    output: 'timeout=2s": context deadline exceeded'
  - heal: all
  - kubectl: create configmap patient -s master-1:6443
  - wait: 10s
  - {kubectl: get configmap late, exitCode: 1, output: not found}
  - {kubectl: get configmap abandoned, exitCode: 1, output: not found}
  - fail: etcd/master-1
  - kubectl: get pods -s master-1:6443
    timeout: 61s
    exitCode: 1
    output: "Unable to connect to the server: stream error: stream ID 1; INTERNAL_ERROR"
