apiVersion: orrery/v1
kind: Scenario
metadata: {name: static-pod-life}
cluster: {masters: 1, workers: 1}
timeline:
  - ssh: worker-1
    run: |
      cat > /etc/kubernetes/manifests/web.yaml <<EOF
      apiVersion: v1
      kind: Pod
      metadata: {name: web, namespace: shop, labels: {app: web}}
      spec:
        volumes: [{name: scratch, emptyDir: {}}]
        containers:
          - name: web
            image: nginx:1.27
            readinessProbe: {httpGet: {port: 80}}
            volumeMounts: [{name: scratch, mountPath: /scratch}]
      EOF
  - wait: 15s
  - kubectl: create namespace shop
  - {until: &ready {pods: {namespace: shop, count: 1, ready: 1}}, within: 65s}
  - kubectl: -n shop expose pod web-worker-1 --name=web --port=80
  - wait: 3s
  - {kubectl: -n shop exec web-worker-1 -- curl -s web, output: Welcome to nginx}
  - {kubectl: -n shop logs web-worker-1, output: GET /}
  - kubectl: -n shop exec web-worker-1 -- touch /scratch/kept
  - kubectl: drain worker-1 --ignore-daemonsets
  - kill: process/worker-1/kubelet
  - wait: 20s
  - {kubectl: &get -n shop get pod web-worker-1 --no-headers, output: 1/1   Running   0}

  # It comes back after a reboot without an API server.
  - {fail: process/master-1/kube-apiserver, how: remove-manifest}
  - fail: node/worker-1
  - heal: node/worker-1
  - wait: 30s
  - {ssh: worker-1, run: curl -s 10.244.1.3, output: Welcome to nginx}
  - heal: all
  - wait: 1m
  - {kubectl: *get, output: 1/1   Running   1}
  - {kubectl: -n shop exec web-worker-1 -- ls /scratch, output: kept}

  - {ssh: worker-1, run: sed -i s/1.27/1.28/ /etc/kubernetes/manifests/web.yaml}
  - wait: 20s
  - {kubectl: -n shop get pod web-worker-1 -o yaml, output: "image: nginx:1.28"}
  - {kubectl: *get, output: 1/1   Running   0}
  - {kubectl: -n shop describe pod web-worker-1, output: Container started}
