# Up to ExternalProvisioning, the events are those of a Kubernetes 1.34 control plane.
apiVersion: orrery/v1
kind: Scenario
metadata: {name: provisioning}
cluster: {masters: 1, workers: 2, zones: 2}
timeline:
  - kubectl: get sc
    output: 'cloud-disk (default)'
  - apply:
      apiVersion: v1
      kind: Pod
      metadata: {name: scratch, labels: {app: scratch}}
      spec:
        containers: [{name: web, image: nginx, volumeMounts: [{name: v, mountPath: /v}]}]
        volumes:
          - name: v
            ephemeral:
              volumeClaimTemplate:
                spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
  - expect: {within: 20s, event: {name: scratch-v, reason: ExternalProvisioning, message: 'Waiting for a volume to be created either by the external provisioner'}}
  - expect: {within: 20s, event: {name: scratch-v, reason: ProvisioningSucceeded, message: 'Successfully provisioned volume pvc-'}}
  - expect: {within: 40s, pods: {selector: app=scratch, ready: 1}}
  - kubectl: get pvc scratch-v -o jsonpath={.spec.storageClassName},{.metadata.ownerReferences[0].name}
    output: 'cloud-disk,scratch'

  # A disk stays in its zone.
  - apply:
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: disk}
      spec:
        resources: {requests: {storage: 1Gi}}
        accessModes: [ReadWriteOnce]
  - apply:
      apiVersion: v1
      kind: Pod
      metadata: {name: near, labels: {app: near}}
      spec:
        containers: [{name: web, image: nginx, volumeMounts: [{name: v, mountPath: /v}]}]
        volumes: [{name: v, persistentVolumeClaim: {claimName: disk}}]
        nodeSelector: {kubernetes.io/hostname: worker-1}
  - expect: {within: 40s, pods: {selector: app=near, ready: 1}}
  - apply:
      apiVersion: v1
      kind: Pod
      metadata: {name: far, labels: {app: far}}
      spec:
        containers: [{name: web, image: nginx, volumeMounts: [{name: v, mountPath: /v}]}]
        volumes: [{name: v, persistentVolumeClaim: {claimName: disk}}]
        nodeSelector: {kubernetes.io/hostname: worker-2}
  - expect: {within: 20s, event: {name: far, reason: FailedScheduling, message: 'didn''t match PersistentVolume''s node affinity'}}
  - kubectl: patch pvc disk -p '{"spec":{"resources":{"requests":{"storage":"2Gi"}}}}'
  - wait: 2s
  - kubectl: get pvc disk -o jsonpath={.status.capacity.storage}
    output: '2Gi'

  # A shared volume does not. Its pods may come first.
  - apply:
      apiVersion: v1
      kind: Pod
      metadata: {name: left, labels: {app: left}}
      spec:
        containers: [{name: web, image: nginx, volumeMounts: [{name: v, mountPath: /v}]}]
        volumes: [{name: v, persistentVolumeClaim: {claimName: shared}}]
        nodeSelector: {kubernetes.io/hostname: worker-1}
  - apply:
      apiVersion: v1
      kind: Pod
      metadata: {name: right, labels: {app: right}}
      spec:
        containers: [{name: web, image: nginx, volumeMounts: [{name: v, mountPath: /v}]}]
        volumes: [{name: v, persistentVolumeClaim: {claimName: shared}}]
        nodeSelector: {kubernetes.io/hostname: worker-2}
  - expect: {within: 20s, event: {name: left, reason: FailedScheduling, message: 'persistentvolumeclaim "shared" not found'}}
  - apply:
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: shared}
      spec:
        resources: {requests: {storage: 1Gi}}
        accessModes: [ReadWriteMany]
  - expect: {within: 40s, pods: {selector: app=left, ready: 1}}
  - expect: {within: 40s, pods: {selector: app=right, ready: 1}}
  - kubectl: delete pods,pvc --all
  - wait: 70s
  - kubectl: get pv,volumeattachments
    output: 'No resources found'
