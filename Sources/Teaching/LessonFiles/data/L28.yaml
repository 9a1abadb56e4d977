apiVersion: orrery/v1
kind: Lesson
metadata:
  name: L28
  title: Data that outlives a pod
  description: Say where a pod's files live, and what keeps them when the pod is replaced.
  minutes: 8
  level: beginner
cluster: {masters: 1, workers: 2, turns: true}
scenes:
  - title: A file in a container
    stage: [application, claims]
    focus: [No such file or directory]
    setup:
      - kubectl: create deployment notes --image=nginx --save-config
      - {until: {pods: {selector: app=notes, ready: 1}}, within: 2m}
      - kubectl: exec deploy/notes -- sh -c "mkdir -p /data; echo milk > /data/list"
      - &noteThePod {let: {old: {podName: app=notes}}}
    say: The pod of notes has saved a shopping list as /data/list. We delete the pod, and a new one replaces it.
    predict:
      question: Does the new pod have the list?
      options: [Always, Only on the same node, Never]
      answer: c
      feedback:
        a: Each container starts from its image, which has no list.
        b: The old container's files were deleted with it.
    run:
      - kubectl: delete pod $(old)
      - {check: A new pod is ready, that: {pods: {selector: app=notes, count: 1, ready: 1}}, within: 1m}
      - {kubectl: exec deploy/notes -- cat /data/list, exitCode: 1, show: true}
    explain: What a container writes goes with it. Data needs a disk that belongs to no pod.

  - title: Ask for a disk
    focus: [claim data]
    say: >
      You ask for a disk with a [[PersistentVolumeClaim]]. A [[StorageClass]] says how such disks are
      made. We create a claim named data for 1Gi, which no pod uses yet.
    predict:
      question: When is the disk made?
      options: [At once, When a pod with the claim gets a node]
      answer: b
      feedback:
        a: Some classes do that. But a disk may then be where the pod cannot run.
    run:
      - apply:
          apiVersion: v1
          kind: PersistentVolumeClaim
          metadata: {name: data}
          spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
      - wait: 10s
      - check: The claim waits
        that: {field: {kind: persistentvolumeclaim, name: data, path: status.phase, equals: Pending}}
      - kubectl: get pvc data
    explain: This class waits for the first pod, so that the disk is made where the scheduler puts that pod.

  - title: Use it
    spoilers: [say]
    focus: [claim data, disk]
    setup:
      - *noteThePod
      - ssh: workstation
        run: |
          cat > notes.yaml <<END
          apiVersion: apps/v1
          kind: Deployment
          metadata: {name: notes, labels: {app: notes}}
          spec:
            selector: {matchLabels: {app: notes}}
            template:
              metadata: {labels: {app: notes}}
              spec:
                containers:
                  - {name: nginx, image: nginx, volumeMounts: [{name: data, mountPath: /data}]}
                volumes:
                  - {name: data, persistentVolumeClaim: {claimName: data}}
          END
    say: >
      notes.yaml mounts the claim as a volume at /data. The disk that is made for it appears in the
      cluster as a [[PersistentVolume]].
    task: Send it with `:kubectl apply -f notes.yaml`.
    hints:
      - Type the command, or click it, and press Enter.
    solution:
      - {ssh: workstation, run: kubectl apply -f notes.yaml}
    run:
      - check: The claim is bound
        that: {field: {kind: persistentvolumeclaim, name: data, path: status.phase, equals: Bound}}
        within: 1m
      - check: A new pod has replaced the old one
        that: {object: {kind: pod, name: $(old), present: false}}
        within: 2m
      - until: {value: {rolledOut: deployment/notes}, is: 1}
      - wait: 5s
    explain: >
      The scheduler chose a node, and waited until a disk had been made there and bound to the claim.
      Then the kubelet mounted the disk, and started the container.

  - title: The pod is replaced again
    spoilers: [say]
    focus: [milk]
    setup:
      - kubectl: exec deploy/notes -- sh -c "echo milk > /data/list"
      - *noteThePod
    say: The pod has saved its list again, now on the disk.
    task: Delete the pod, with `:kubectl delete pods --all`.
    hints:
      - Type the command, or click it, and press Enter.
    solution:
      - kubectl: delete pods --all
    run:
      - {check: The old pod is gone, that: {object: {kind: pod, name: $(old), present: false}}, within: 1m}
      - {check: A pod is ready, that: {pods: {selector: app=notes, count: 1, ready: 1}}, within: 2m}
      - {kubectl: exec deploy/notes -- cat /data/list, output: milk, show: true}
    explain: >
      The new pod names the same claim, so it got the same disk, with the list. A disk serves one node
      at a time, so a pod on another node has to wait until the disk has moved.

  - title: Cleaning up
    focus: [No resources found]
    say: We delete the Deployment, and then the claim.
    predict:
      question: What becomes of the disk?
      options: [It goes with the Deployment, It stays, It goes with the claim]
      answer: c
      feedback:
        a: The claim belongs to no pod and no Deployment. That is its purpose.
        b: Only if its StorageClass says Retain. Most say Delete.
    run:
      - kubectl: delete deployment notes
      - wait: 20s
      - check: The claim is still bound
        that: {field: {kind: persistentvolumeclaim, name: data, path: status.phase, equals: Bound}}
      - kubectl: delete pvc data
      - wait: 30s
      - {kubectl: get pv, output: No resources found, show: true}
    explain: The disk outlived the Deployment. But deleting the claim deleted the disk, and the list with it.
