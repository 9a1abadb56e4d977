# The first two events are those of a Kubernetes 1.34 control plane.
apiVersion: orrery/v1
kind: Scenario
metadata: {name: attachment}
cluster: {masters: 1, workers: 2}
timeline:
  - apply:
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: data}
      spec:
        resources: {requests: {storage: 1Gi}}
        accessModes: [ReadWriteOnce]
  - apply:
      apiVersion: v1
      kind: Pod
      metadata: {name: one, labels: {app: one}}
      spec:
        containers: [{name: web, image: nginx, volumeMounts: [{name: v, mountPath: /v}]}]
        volumes: [{name: v, persistentVolumeClaim: {claimName: data}}]
        nodeSelector: {kubernetes.io/hostname: worker-1}
  - expect: {within: 20s, event: {name: one, reason: SuccessfulAttachVolume, message: 'AttachVolume.Attach succeeded for volume'}}
  - expect: {within: 40s, pods: {selector: app=one, ready: 1}}
  - apply:
      apiVersion: v1
      kind: Pod
      metadata: {name: two, labels: {app: two}}
      spec:
        containers: [{name: web, image: nginx, volumeMounts: [{name: v, mountPath: /v}]}]
        volumes: [{name: v, persistentVolumeClaim: {claimName: data}}]
        nodeSelector: {kubernetes.io/hostname: worker-2}
  - expect: {within: 20s, event: {name: two, reason: FailedAttachVolume, message: 'Volume is already used by pod(s) one'}}

  # Restarts lose nothing.
  - kill: process/worker-1/kubelet
  - kill: process/master-1/kube-controller-manager
  - wait: 40s
  - kubectl: get node worker-1 -o jsonpath={.status.volumesInUse}
    output: 'disk.csi.orrery^pvc-'
  - expect: {within: 1s, pods: {selector: app=two, ready: 0}}
  - kubectl: delete pod one
  - expect: {within: 40s, pods: {selector: app=two, ready: 1}}

  # A dead node keeps the volume for six minutes after its pod is gone.
  - fail: node/worker-2
  - kubectl: delete pod two --force
  - apply:
      apiVersion: v1
      kind: Pod
      metadata: {name: three, labels: {app: three}}
      spec:
        containers: [{name: web, image: nginx, volumeMounts: [{name: v, mountPath: /v}]}]
        volumes: [{name: v, persistentVolumeClaim: {claimName: data}}]
        nodeSelector: {kubernetes.io/hostname: worker-1}
  - expect: {within: 20s, event: {name: three, reason: FailedAttachVolume, message: 'already exclusively attached to one node'}}
  - wait: 5m50s
  - expect: {within: 1s, pods: {selector: app=three, ready: 0}}
  - expect: {within: 40s, pods: {selector: app=three, ready: 1}}
  - heal: node/worker-2

  # The out-of-service taint skips that wait.
  - fail: node/worker-1
  - apply:
      apiVersion: v1
      kind: Pod
      metadata: {name: four, labels: {app: four}}
      spec:
        containers: [{name: web, image: nginx, volumeMounts: [{name: v, mountPath: /v}]}]
        volumes: [{name: v, persistentVolumeClaim: {claimName: data}}]
        nodeSelector: {kubernetes.io/hostname: worker-2}
  - wait: 1m
  - expect: {within: 1s, pods: {selector: app=four, ready: 0}}
  - kubectl: taint node worker-1 node.kubernetes.io/out-of-service:NoExecute
  - expect: {within: 1m, pods: {selector: app=four, ready: 1}}
  - heal: node/worker-1
  - kubectl: taint node worker-1 node.kubernetes.io/out-of-service-
  - apply:
      apiVersion: v1
      kind: Pod
      metadata: {name: five, labels: {app: five}}
      spec:
        containers: [{name: web, image: nginx, volumeMounts: [{name: v, mountPath: /v}]}]
        volumes: [{name: v, persistentVolumeClaim: {claimName: data}}]
        nodeSelector: {kubernetes.io/hostname: worker-1}
  - wait: 1m
  - kubectl: get node worker-1 -o jsonpath=[{.status.volumesAttached}]
    output: '[]'
