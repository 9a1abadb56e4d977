# Drills of the topic "storage". The manual's page "writing-drills" describes the format.
apiVersion: orrery/v1
kind: Drill
metadata: {name: storage-1, title: Waiting for a disk, topic: storage, level: 1}
uses: [fragile-web]
names:
  class: [standard, gp3, fast-ssd]
  replicas: [2]
break:
  - apply:
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: uploads}
      spec: {storageClassName: $(class), accessModes: [ReadWriteMany], resources: {requests: {storage: 5Gi}}}
  - kubectl: >
      patch deployment $(app) -p '{"spec":{"template":{"spec":{
      "volumes":[{"name":"uploads","persistentVolumeClaim":{"claimName":"uploads"}}],
      "containers":[{"name":"web","volumeMounts":[{"name":"uploads","mountPath":"/uploads"}]}]}}}}'
complaint: $(app) has been down since it got a volume for uploads. The same manifests work on our other cluster.
hints:
  - The pods wait for a claim. What does the claim wait for?
  - Compare `describe pvc uploads` with `get storageclass`.
  - A claim's class cannot change. Create the claim again with a class that exists, or create the class.
evidence:
  - {kubectl: describe pvc uploads, output: not found}
  - {kubectl: get storageclass, output: cloud-disk}
repair:
  - kubectl: delete pvc uploads
  - apply:
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: uploads}
      spec: {accessModes: [ReadWriteMany], resources: {requests: {storage: 5Gi}}}
keep:
  - check: The uploads stay on a persistent volume
    run:
      - {kubectl: get deployment $(app) -o yaml, output: "claimName:"}
explain: The claim named the StorageClass $(class), which this cluster does not have, so nothing made its volume.
---
apiVersion: orrery/v1
kind: Drill
metadata: {name: storage-2, title: A volume that nobody takes, topic: storage, level: 2}
uses: [fragile-web]
names:
  share: [media, assets, archive]
break:
  - apply:
      - apiVersion: v1
        kind: PersistentVolume
        metadata: {name: $(share)}
        spec:
          storageClassName: nfs
          capacity: {storage: 10Gi}
          accessModes: [ReadWriteOnce]
          nfs: {server: files.example.com, path: /$(share)}
      - apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: {name: $(share)}
        spec: {storageClassName: nfs, accessModes: [ReadWriteMany], resources: {requests: {storage: 10Gi}}}
  - kubectl: >
      patch deployment $(app) -p '{"spec":{"template":{"spec":{
      "volumes":[{"name":"files","persistentVolumeClaim":{"claimName":"$(share)"}}],
      "containers":[{"name":"web","volumeMounts":[{"name":"files","mountPath":"/files"}]}]}}}}'
complaint: $(app) has been down since we gave it the NFS share $(share). The storage team says that their volume is available.
hints:
  - Look at `get pv,pvc`. Neither is Bound.
  - A claim binds to a volume of its class that is large enough and has its access modes.
  - Add ReadWriteMany to the volume's accessModes.
evidence:
  - {kubectl: get pv, output: RWO}
  - {kubectl: get pvc $(share) -o yaml, output: "- ReadWriteMany"}
repair:
  - kubectl: >
      patch pv $(share) -p '{"spec":{"accessModes":["ReadWriteMany"]}}'
check:
  - check: The share is in use
    that: {field: {kind: pv, name: $(share), path: status.phase, equals: Bound}}
keep:
  - check: $(app) still mounts a claim
    run:
      - {kubectl: get deployment $(app) -o yaml, output: "claimName:"}
explain: The claim asked for ReadWriteMany, and the volume offered only ReadWriteOnce, so they did not bind.
---
apiVersion: orrery/v1
kind: Drill
metadata: {name: storage-3, title: An empty database, topic: storage, level: 2}
uses: [database]
names:
  folder: [/var/data, /srv/data, /mnt/data]
break:
  - kubectl: >
      patch statefulset $(db) --type=json -p
      '[{"op":"replace","path":"/spec/template/spec/containers/0/volumeMounts/0/mountPath","value":"$(folder)"}]'
complaint: $(db) runs, but since the last deploy its file /data/records is gone. There is no backup.
hints:
  - Is the claim still bound, and does the pod still use it?
  - Look at the Mounts in `describe pod`, and then look around with `exec`.
  - The data is safe on the volume. Mount it at /data again.
evidence:
  - {kubectl: describe pod $(db)-0, output: $(folder) from data}
  - {kubectl: exec $(db)-0 -- ls $(folder), output: records}
repair:
  - kubectl: rollout undo statefulset/$(db)
check:
  - check: The data survives a restart
    run:
      - {kubectl: exec $(db)-0 -- cat /data/records, timeout: 3s}
      - {kubectl: delete pod $(db)-0, timeout: 40s}
      - {until: {pods: {name: $(db)-0, ready: 1}}, within: 40s}
      - {kubectl: exec $(db)-0 -- cat /data/records, timeout: 3s}
explain: The volume was mounted at $(folder), so /data was an empty folder of the container.
---
# The volume that the sample "database" then claims.
apiVersion: orrery/v1
kind: Sample
metadata: {name: retained-volume}
setup:
  - apply:
      apiVersion: v1
      kind: PersistentVolume
      metadata: {name: $(db)-data}
      spec:
        storageClassName: cloud-disk
        capacity: {storage: 1Gi}
        accessModes: [ReadWriteOnce]
        claimRef: {namespace: default, name: data-$(db)-0}
        nfs: {server: files.example.com, path: /$(db)}
---
apiVersion: orrery/v1
kind: Drill
metadata: {name: storage-4, title: The claim is back but the data is not, topic: storage, level: 2}
uses: [retained-volume, database]
break:
  - kubectl: scale statefulset $(db) --replicas=0
  - kubectl: delete pvc data-$(db)-0
  - apply:
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: data-$(db)-0}
      spec: {volumeName: $(db)-data, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
  - kubectl: scale statefulset $(db) --replicas=1
complaint: Somebody deleted the claim of $(db) and created it again. The database has not started since, and we need its data.
hints:
  - Look at `get pv,pvc`. What is the volume's status?
  - A Released volume still names its old claim, by UID, in spec.claimRef.
  - Remove the volume's claimRef, or just its uid, and the new claim can bind.
evidence:
  - {kubectl: get pv, output: Released}
repair:
  - kubectl: >
      patch pv $(db)-data -p '{"spec":{"claimRef":null}}'
explain: The volume was retained, but stayed reserved for the deleted claim. A new claim of the same name has another UID.
---
apiVersion: orrery/v1
kind: Drill
metadata: {name: storage-5, title: A database that does not fail over, topic: storage, level: 2}
uses: [database]
break:
  - let: {host: {nodeOf: app=$(db)}}
  - fail: node/$(host)
  - wait: 6m
complaint: $(db) has been down for minutes. A server burnt out in the data centre and will not return, but should Kubernetes not handle that?
hints:
  - Where is the pod, and what state are the pod and its node in?
  - Only a kubelet can confirm that its pod has stopped and let go of its disk. You must vouch for this one.
  - Taint the node with node.kubernetes.io/out-of-service=nodeshutdown:NoExecute, or delete the Node.
evidence:
  - {kubectl: get pods -o wide, output: Terminating}
  - {kubectl: get nodes, output: NotReady}
  - {kubectl: get volumeattachments, output: $(host)}
repair:
  - kubectl: taint node $(host) node.kubernetes.io/out-of-service=nodeshutdown:NoExecute
explain: >
  $(host) lost power. A StatefulSet replaces a pod only once the old one is gone, and its disk moves
  only once it is known to be unused.
---
apiVersion: orrery/v1
kind: Drill
metadata: {name: storage-6, title: A rollout that waits for itself, topic: storage, level: 2}
uses: [web]
names:
  replicas: [1]
  release: [r41, r57, r73]
setup:
  - apply:
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: $(app)}
      spec: {accessModes: [ReadWriteOncePod], resources: {requests: {storage: 1Gi}}}
  - kubectl: >
      patch deployment $(app) -p '{"spec":{"template":{"spec":{
      "volumes":[{"name":"state","persistentVolumeClaim":{"claimName":"$(app)"}}],
      "containers":[{"name":"web","volumeMounts":[{"name":"state","mountPath":"/state"}]}]}}}}'
  - kubectl: rollout status deployment/$(app)
break:
  - kubectl: set env deployment/$(app) RELEASE=$(release)
complaint: Release $(release) of $(app) hangs, as every release has since it got a disk. A short outage is acceptable.
hints:
  - The new pod is Pending. What do its events say it is waiting for?
  - The old pod holds the volume until the new one is ready, and the new one needs the volume.
  - Set the Deployment's strategy to Recreate.
evidence:
  - {kubectl: get events, output: ReadWriteOncePod}
repair:
  - kubectl: >
      patch deployment $(app) -p '{"spec":{"strategy":{"type":"Recreate","rollingUpdate":null}}}'
keep:
  - check: $(app) keeps its disk and release $(release)
    run:
      - {kubectl: get deployment $(app) -o yaml, output: "claimName:"}
      - {kubectl: get deployment $(app) -o yaml, output: "value: $(release)"}
explain: A rolling update starts the new pod before it stops the old one, but only one pod may use this volume.
---
apiVersion: orrery/v1
kind: Drill
metadata: {name: storage-7, title: A migration gone wrong, topic: storage, level: 3}
uses: [storage-4, storage-3]
complaint: $(db) has been down since a migration that was abandoned halfway. We need it back, with its file /data/records.
hints:
  - First get the pod a volume, then look at where the pod puts it.
  - The volume is Released, and still names the deleted claim in spec.claimRef.
  - Remove the claimRef, and mount the volume at /data again.
