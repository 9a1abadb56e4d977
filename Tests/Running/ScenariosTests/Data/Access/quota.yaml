# The expected output is that of a real 1.34 control plane.
apiVersion: orrery/v1
kind: Scenario
metadata: {name: quota}
cluster: {masters: 1, workers: 1}
timeline:
  - until: converged
  - kubectl: create ns q
  - wait: 5s
  - kubectl: create quota c -n q --hard=pods=2,requests.cpu=1,limits.memory=4Gi,count/deployments.apps=1,services.nodeports=0,configmaps=2 --dry-run=client -o yaml
    output: |-
      apiVersion: v1
      kind: ResourceQuota
      metadata:
        name: c
        namespace: q
      spec:
        hard:
          configmaps: "2"
          count/deployments.apps: "1"
          limits.memory: 4Gi
          pods: "2"
          requests.cpu: "1"
          services.nodeports: "0"
      status: {}
  - kubectl: create quota c -n q --hard=pods=2,requests.cpu=1,limits.memory=4Gi,count/deployments.apps=1,services.nodeports=0,configmaps=2
  - kubectl: create quota be -n q --hard=pods=1 --scopes=BestEffort
  - kubectl: create quota z --hard=pods
    exitCode: 1
    output: 'error: Invalid argument syntax pods, expected <resource>=<value>'
  - wait: 5s
  - kubectl: get quota -n q
    output: 'c      configmaps: 1/2, count/deployments.apps: 0/1, pods: 0/2, requests.cpu:
      0/1, services.nodeports: 0/0   limits.memory: 0/4Gi'
  - kubectl: run a -n q --image=nginx
    exitCode: 1
    output: 'Error from server (Forbidden): pods "a" is forbidden: failed quota: c: must specify
      limits.memory for: a; requests.cpu for: a'
  - kubectl: apply -n q -f manifests/limit-range.yaml
  - kubectl: describe limits -n q
    output: Container              cpu       50m  1    100m             200m           4
  - kubectl: create -n q -f manifests/large-pod.yaml
    exitCode: 1
    output: 'pods "big" is forbidden: [minimum cpu usage per Container is 50m, but request
      is 10m, maximum cpu usage per Container is 1, but limit is 3, cpu max limit to request
      ratio per Container is 4, but provided ratio is 300.000000, maximum cpu usage per Pod
      is 2, but limit is 3]'
  - kubectl: create -n q -f manifests/large-claim.yaml
    exitCode: 1
    output: 'persistentvolumeclaims "big" is forbidden: maximum storage usage per PersistentVolumeClaim
      is 5Gi, but request is 10Gi'
  - kubectl: run a -n q --image=nginx -o yaml
    output: 'qosClass: Burstable'
  - kubectl: create deploy web -n q --image=nginx --replicas=3
  - kubectl: create deploy two -n q --image=nginx
    exitCode: 1
    output: 'error: failed to create deployment: deployments.apps "two" is forbidden: exceeded
      quota: c, requested: count/deployments.apps=1, used: count/deployments.apps=1, limited:
      count/deployments.apps=1'
  - kubectl: create svc nodeport s --tcp=80 -n q
    exitCode: 1
    output: 'error: failed to create NodePort service: services "s" is forbidden: exceeded
      quota: c, requested: services.nodeports=1, used: services.nodeports=0, limited: services.nodeports=0'
  - wait: 5s
  - kubectl: describe quota -n q
    output: |-
      Name:       be
      Namespace:  q
      Scopes:     BestEffort
       * Matches all pods that do not have resource requirements set. These pods have a best effort quality of service.
      Resource  Used  Hard
      --------  ----  ----
      pods      0     1


      Name:                   c
      Namespace:              q
      Resource                Used  Hard
      --------                ----  ----
      configmaps              1     2
      count/deployments.apps  1     1
      limits.memory           2Gi   4Gi
      pods                    2     2
      requests.cpu            200m  1
      services.nodeports      0     0
  - kubectl: get rs -n q -o jsonpath={.items[0].status.conditions[0].reason}
    output: FailedCreate
  - kubectl: get events -n q --field-selector involvedObject.kind=ResourceQuota
    output: No resources found in q namespace.
  - kubectl: delete deploy web -n q
    output: deployment.apps "web" deleted from q namespace
  - wait: 5s
  - kubectl: get quota -n q
    output: 'c      configmaps: 1/2, count/deployments.apps: 0/1, pods: 1/2, requests.cpu:
      100m/1, services.nodeports: 0/0   limits.memory: 1Gi/4Gi'
  - kubectl: describe ns q
    output: |-
      Name:         q
      Labels:       kubernetes.io/metadata.name=q
      Annotations:  <none>
      Status:       Active

      Resource Quotas
        Name:    be
        Scopes:  BestEffort
        * Matches all pods that do not have resource requirements set. These pods have a best effort quality of service.
        Resource                Used  Hard
        --------                ---   ---
        pods                    0     1
        Name:                   c
        Resource                Used  Hard
        --------                ---   ---
        configmaps              1     2
        count/deployments.apps  0     1
        limits.memory           1Gi   4Gi
        pods                    1     2
        requests.cpu            100m  1
        services.nodeports      0     0

      Resource Limits
       Type                   Resource  Min  Max  Default Request  Default Limit  Max Limit/Request Ratio
       ----                   --------  ---  ---  ---------------  -------------  -----------------------
       Container              cpu       50m  1    100m             200m           4
       Container              memory    -    1Gi  1Gi              1Gi            -
       Pod                    cpu       -    2    -                -              -
       PersistentVolumeClaim  storage   1Gi  5Gi  -                -              -
