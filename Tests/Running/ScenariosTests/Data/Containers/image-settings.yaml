apiVersion: orrery/v1
kind: Scenario
metadata: {name: image-settings}
cluster: {masters: 1, workers: 1}
timeline:
  - until: converged
  - kubectl: run old --image=postgres:16 --env=POSTGRES_PASSWORD=x
  - kubectl: run new --image=postgres:18 --env=POSTGRES_PASSWORD=x
  - kubectl: run root --image=mysql:8.4 --restart=Never --env=MYSQL_ROOT_PASSWORD=x --env=MYSQL_USER=root
  - apply:
      apiVersion: v1
      kind: Pod
      metadata: {name: named}
      spec:
        securityContext: {runAsNonRoot: true}
        containers: [{name: main, image: "curlimages/curl:8.5.0", command: [sleep, "3600"]}]
  - wait: 60s
  - {kubectl: exec old -- printenv PGDATA, output: /var/lib/postgresql/data}
  - {kubectl: exec new -- printenv PGDATA, output: /var/lib/postgresql/18/docker}
  - {kubectl: logs root, output: cannot be used for the root user}
  - {kubectl: describe pod named, output: non-numeric user (curl_user)}
  - {ssh: worker-1, run: "[ $(crictl images postgres | wc -l) = 3 ]"}
  - {ssh: worker-1, run: "[ $(crictl images postgres:16 | wc -l) = 2 ]"}
