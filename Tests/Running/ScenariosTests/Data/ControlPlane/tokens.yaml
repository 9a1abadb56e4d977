# The token controller, and the API server's checks of a token.
apiVersion: orrery/v1
kind: Scenario
cluster: {masters: 1, workers: 1}
timeline:
  - apply: {apiVersion: v1, kind: ServiceAccount, metadata: {name: bot}, secrets: [{name: bot}, {name: other}]}
  - apply:
      apiVersion: v1
      kind: Secret
      type: kubernetes.io/service-account-token
      metadata: {name: bot, annotations: {kubernetes.io/service-account.name: bot}}
  - wait: 2s
  - {ssh: workstation, run: "kubectl get secret bot -o jsonpath={.data.token} | base64 -d >/tmp/token"}
  - &works {ssh: workstation, run: &ask kubectl --token=$(cat /tmp/token) auth whoami, output: "default:bot"}
  - wait: 1s
  - {kubectl: get secret bot --show-labels, output: legacy-token-last-used=20}
  - kubectl: label secret bot kubernetes.io/legacy-token-invalid-since=2026-01-01
  - &revoked {ssh: workstation, run: *ask, exitCode: 1, output: Unauthorized}
  - kubectl: label secret bot kubernetes.io/legacy-token-invalid-since-
  - kubectl: patch secret bot -p '{"data":{"token":"eA==","ca.crt":"eA==","namespace":null}}'
  - wait: 2s
  - *revoked
  - {kubectl: 'get secret bot -o jsonpath={.data.namespace}/{.data}', output: 'ZGVmYXVsdA==/{"ca.crt":"LS0t'}
  - kubectl: patch secret bot -p '{"data":{"token":""}}'
  - wait: 2s
  - *works
  - kubectl: delete secret bot
  - wait: 2s
  - *revoked
  - {kubectl: "get serviceaccount bot -o jsonpath=first={.secrets[0].name}", output: first=other}

  - kubectl: run shop --image=nginx:1.27
  - kubectl: create token bot --bound-object-kind Pod --bound-object-name shop
    exitCode: 1
    output: different serviceaccount name
  - {kubectl: create token bot --duration=2000000h, exitCode: 1, output: larger than 2^32 seconds}
