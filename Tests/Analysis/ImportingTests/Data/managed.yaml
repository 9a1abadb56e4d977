# A managed cluster with everything that makes an import hard. No value with "canary" may be copied.
apiVersion: v1
items:
- apiVersion: v1
  kind: Node
  metadata:
    name: ip-10-0-1-1.ec2.internal
    uid: 00000000-0000-4000-8000-000000000001
    annotations: {bootstrap: canary}
    labels: {kubernetes.io/hostname: ip-10-0-1-1, kubernetes.io/arch: arm64, topology.kubernetes.io/zone: east-a, topology.ebs.csi.aws.com/zone: east-a}
  spec: {providerID: "aws:///east-a/canary"}
  status: &node
    capacity: {cpu: "2", memory: 8Gi, pods: "29"}
    allocatable: {cpu: 1930m, memory: 7Gi, pods: "29", hugepages-2Mi: "0"}
    conditions: [{type: Ready, status: "True", message: canary}]
- apiVersion: v1
  kind: Node
  metadata:
    name: b
    labels: {kubernetes.io/hostname: b, topology.kubernetes.io/zone: east-b, topology.ebs.csi.aws.com/zone: east-b}
  status: *node
- apiVersion: v1
  kind: Node
  metadata: {name: gpu, labels: {topology.kubernetes.io/zone: east-b}}
  spec: {taints: [{key: gpu, value: "true", effect: NoSchedule}]}
  status: {allocatable: {cpu: "4", memory: 16Gi, pods: "58", nvidia.com/gpu: "1"}}
- apiVersion: v1
  kind: Node
  metadata: {name: lost, labels: {topology.kubernetes.io/zone: east-a}}
  spec: {taints: [{key: node.kubernetes.io/unreachable, effect: NoExecute}]}
  status:
    <<: *node
    conditions: [{type: Ready, status: Unknown}]
- apiVersion: v1
  kind: Namespace
  metadata: {name: shop, labels: {pod-security.kubernetes.io/enforce: restricted}}
- apiVersion: v1
  kind: ResourceQuota
  metadata: {name: all, namespace: shop}
  spec: {hard: {pods: "30"}}
- {apiVersion: v1, kind: Secret, metadata: {name: keys, namespace: shop}, stringData: {k: canary}}
- {apiVersion: v1, kind: ConfigMap, metadata: {name: conf, namespace: shop}, data: {k: canary}}
- {apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: web, namespace: shop}}
- {apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingWebhookConfiguration, metadata: {name: gate}}
- {apiVersion: serving.knative.dev/v1, kind: Service, metadata: {name: web, namespace: shop}}
- apiVersion: v1
  kind: Service
  metadata: {name: web, namespace: shop, annotations: {certificate: canary}}
  spec:
    type: LoadBalancer
    externalTrafficPolicy: Local
    healthCheckNodePort: 31000
    clusterIP: 172.20.1.1
    selector: {app: web}
    ports: [{port: 80, targetPort: http, nodePort: 31001}]
- apiVersion: policy/v1
  kind: PodDisruptionBudget
  metadata: {name: web, namespace: shop}
  spec: {maxUnavailable: 1, selector: {matchLabels: {app: web}}}

# A rollout is stuck, and the dump has no ReplicaSets.
- apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: web
    namespace: shop
    annotations: {kubectl.kubernetes.io/last-applied-configuration: canary}
  spec:
    replicas: 2
    selector: {matchLabels: {app: web}}
    template:
      metadata: {labels: {app: web}, annotations: {checksum: canary}}
      spec: &web
        serviceAccountName: web
        priorityClassName: important
        imagePullSecrets: [{name: registry}]
        topologySpreadConstraints:
        - {maxSkew: 1, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: web}}}
        volumes:
        - {name: keys, secret: {secretName: keys}}
        - {name: share, csi: {driver: files, volumeAttributes: {token: canary}}}
        initContainers: [{name: migrate, image: postgres, command: [migrate, canary]}]
        containers:
        - name: web
          image: nginx:1.27
          command: [canary]
          args: [--token=canary]
          workingDir: /canary
          env: [{name: TOKEN, value: canary}]
          envFrom: [{configMapRef: {name: conf}}]
          ports: [{name: http, containerPort: 8080}]
          resources: {requests: {cpu: 200m}}
          volumeMounts: [{name: keys, mountPath: /keys}]
          readinessProbe: {periodSeconds: 5, httpGet: {port: http, path: "/ready?canary", httpHeaders: [{name: A, value: canary}]}}
          livenessProbe: {periodSeconds: 2, exec: {command: [check, canary]}}
          lifecycle:
            postStart: {exec: {command: [canary]}}
            preStop: {exec: {command: [sh, -c, "canary; sleep 10"]}}
- apiVersion: v1
  kind: Pod
  metadata: &old
    name: web-old1-a
    namespace: shop
    labels: {app: web, pod-template-hash: old1}
    ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: web-old1, controller: true}]
  spec: {<<: *web, priority: 1000, nodeName: ip-10-0-1-1.ec2.internal}
  status: &slow
    phase: Running
    message: canary
    conditions: [{type: Ready, status: "True", lastTransitionTime: "2026-01-01T00:00:50Z"}]
    initContainerStatuses: [{name: migrate, state: {terminated: {startedAt: "2026-01-01T00:00:00Z", finishedAt: "2026-01-01T00:00:09Z"}}}]
    containerStatuses: [{name: web, state: {running: {startedAt: "2026-01-01T00:00:10Z"}}}]
- {apiVersion: v1, kind: Pod, metadata: {<<: *old, name: web-old1-b}, spec: {<<: *web, priority: 1000, nodeName: b}, status: *slow}
- apiVersion: v1
  kind: Pod
  metadata:
    name: web-new2-c
    namespace: shop
    labels: {app: web, pod-template-hash: new2}
    ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: web-new2, controller: true}]
  spec: {<<: *web, nodeName: b}
  status: {phase: Running}
- {apiVersion: v1, kind: Pod, metadata: {<<: *old, name: web-old1-gone, deletionTimestamp: "2026-01-01T00:00:00Z"}, spec: {<<: *web, nodeName: lost}}
- {apiVersion: v1, kind: Pod, metadata: {<<: *old, name: web-old1-evicted}, spec: {<<: *web, nodeName: b}, status: {phase: Failed}}

# An operator owns the StatefulSet, a webhook injects a sidecar, and one claim is missing.
- apiVersion: apps/v1
  kind: StatefulSet
  metadata:
    name: db
    namespace: shop
    ownerReferences: [{apiVersion: db.example/v1, kind: Database, name: db, controller: true}]
  spec:
    replicas: 2
    serviceName: db
    selector: {matchLabels: {app: db}}
    template:
      metadata: {labels: {app: db}}
      spec: {containers: [&db {name: db, image: "postgres:17", volumeMounts: [{name: data, mountPath: /data}]}]}
    volumeClaimTemplates:
    - {metadata: {name: data}, spec: &claim {accessModes: [ReadWriteOnce], storageClassName: gp3, resources: {requests: {storage: 5Gi}}}}
- apiVersion: v1
  kind: Pod
  metadata: &member
    name: db-0
    namespace: shop
    labels: {app: db, controller-revision-hash: db-5d8}
    ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: db, controller: true}]
  spec:
    nodeName: ip-10-0-1-1.ec2.internal
    containers: &meshed [*db, {name: mesh, image: registry.invalid/mesh, resources: {requests: {cpu: 100m}}}]
    volumes: [{name: data, persistentVolumeClaim: {claimName: data-db-0}}]
- apiVersion: v1
  kind: Pod
  metadata: {<<: *member, name: db-1}
  spec: {nodeName: b, containers: *meshed, volumes: [{name: data, persistentVolumeClaim: {claimName: data-db-1}}]}
- {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data-db-0, namespace: shop}, spec: {<<: *claim, volumeName: pvc-1}}
- apiVersion: v1
  kind: PersistentVolume
  metadata: {name: pvc-1}
  spec:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 5Gi}
    storageClassName: gp3
    claimRef: {namespace: shop, name: data-db-0}
    csi: {driver: ebs.csi.aws.com, volumeHandle: canary}
    nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: topology.ebs.csi.aws.com/zone, operator: In, values: [east-a]}]}]}}

# The cluster's add-ons.
- apiVersion: apps/v1
  kind: DaemonSet
  metadata: {name: kube-proxy, namespace: kube-system}
  spec:
    selector: {matchLabels: {k8s-app: kube-proxy}}
    template:
      metadata: {labels: {k8s-app: kube-proxy}}
      spec:
        nodeSelector: {proxy-ready: "true"}
        <<: &daemon
          hostNetwork: true
          priorityClassName: system-node-critical
          tolerations: [{operator: Exists}]
          containers: [{name: agent, image: ecr.example/eks/agent:1, resources: {requests: {cpu: 100m}}}]
- apiVersion: v1
  kind: Pod
  metadata:
    name: kube-proxy-b
    namespace: kube-system
    labels: {k8s-app: kube-proxy, controller-revision-hash: 77c}
    ownerReferences: [{apiVersion: apps/v1, kind: DaemonSet, name: kube-proxy, controller: true}]
  spec: {<<: *daemon, nodeName: b}
- apiVersion: apps/v1
  kind: DaemonSet
  metadata: {name: cni, namespace: kube-system}
  spec: {selector: {matchLabels: {app: cni}}, template: {metadata: {labels: {app: cni}}, spec: *daemon}}
- apiVersion: v1
  kind: Pod
  metadata:
    name: cni-b
    namespace: kube-system
    labels: {app: cni, controller-revision-hash: 88d}
    ownerReferences: [{apiVersion: apps/v1, kind: DaemonSet, name: cni, controller: true}]
  spec: {<<: *daemon, nodeName: b}
- apiVersion: v1
  kind: Pod
  metadata:
    name: coredns-6f9-a
    namespace: kube-system
    labels: {k8s-app: kube-dns, pod-template-hash: 6f9}
    ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: coredns-6f9, controller: true}]
  spec: {nodeName: b, containers: [{name: coredns, image: ecr.example/eks/coredns:1, ports: [{name: dns, containerPort: 53, protocol: UDP}]}]}
- apiVersion: v1
  kind: Pod
  metadata: {name: vip-b, namespace: kube-system, annotations: {kubernetes.io/config.mirror: a}}
  spec: {<<: *daemon, nodeName: b}

# Jobs, and a pod of an unknown controller.
- apiVersion: batch/v1
  kind: Job
  metadata: {name: train, namespace: shop, labels: {batch.kubernetes.io/controller-uid: u1}}
  spec:
    selector: {matchLabels: {batch.kubernetes.io/controller-uid: u1}}
    template:
      metadata: {labels: &job {batch.kubernetes.io/controller-uid: u1, controller-uid: u1, job-name: train}}
      spec: &train
        restartPolicy: Never
        tolerations: [{key: gpu, operator: Exists}]
        containers: [{name: train, image: python, resources: {limits: {nvidia.com/gpu: "1"}}}]
- apiVersion: v1
  kind: Pod
  metadata: {name: train-a, namespace: shop, labels: *job, ownerReferences: [{apiVersion: batch/v1, kind: Job, name: train, controller: true}]}
  spec: {<<: *train, nodeName: gpu}
- apiVersion: batch/v1
  kind: Job
  metadata: {name: done, namespace: shop}
  spec: {template: {spec: *train}}
  status: {conditions: [{type: Complete, status: "True"}]}
- apiVersion: batch/v1
  kind: CronJob
  metadata: {name: nightly, namespace: shop}
  spec: {schedule: "* * * * *", jobTemplate: {spec: {template: {spec: *train}}}}
- apiVersion: v1
  kind: Pod
  metadata:
    name: queue-0
    namespace: other
    ownerReferences: [{apiVersion: apps.kruise.io/v1beta1, kind: StatefulSet, name: queue, controller: true}]
  spec:
    nodeName: b
    nodeSelector: {pool: relabelled}
    tolerations: [{key: node.kubernetes.io/not-ready, operator: Exists, effect: NoExecute, tolerationSeconds: 0}]
    containers: [{name: queue, image: redis}]
kind: List
