# The task "Create static Pods" of kubernetes.io.
apiVersion: orrery/v1
kind: Scenario
metadata: {name: create-static-pod}
cluster: {masters: 1, workers: 1}
timeline:
  - ssh: worker-1
    run: |
      mkdir -p /etc/kubernetes/manifests/
      cat <<EOF >/etc/kubernetes/manifests/static-web.yaml
      apiVersion: v1
      kind: Pod
      metadata:
        name: static-web
        labels:
          role: myrole
      spec:
        containers:
          - name: web
            image: nginx
            ports:
              - name: web
                containerPort: 80
                protocol: TCP
      EOF
  - {ssh: worker-1, run: systemctl restart kubelet}
  - {until: &ready {pods: {name: static-web-worker-1, ready: 1}}, within: 30s}
  - {ssh: worker-1, run: crictl ps, output: static-web-worker-1}
  - {kubectl: get pods, output: static-web-worker-1   1/1     Running   0}
  - kubectl: delete pod static-web-worker-1
  - wait: 2s
  - {kubectl: get pods, output: static-web-worker-1   1/1     Running   0}
  - {ssh: worker-1, run: crictl stop $(crictl ps --name web -q); sleep 20; crictl ps, output: static-web}
  - {kubectl: get pods, output: static-web-worker-1   1/1     Running   1}
  - {ssh: worker-1, run: crictl logs $(crictl ps --name web -q), output: start worker processes}
  - {ssh: worker-1, run: mv /etc/kubernetes/manifests/static-web.yaml /tmp}
  - {until: {pods: {name: static-web-worker-1, count: 0}}, within: 20s}
  - {ssh: worker-1, run: crictl ps | grep static-web, exitCode: 1}
  - {ssh: worker-1, run: mv /tmp/static-web.yaml /etc/kubernetes/manifests/}
  - {until: *ready, within: 20s}
