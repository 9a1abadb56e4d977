apiVersion: v1
kind: LimitRange
metadata: {name: bad}
spec:
  limits:
  - type: Container
    max: {cpu: '1'}
    min: {cpu: '2'}
    maxLimitRequestRatio: {cpu: 500m}
  - type: Pod
    default: {cpu: '1'}
  - {type: Pod}
  - {type: Foo}
  - {type: PersistentVolumeClaim}
---
apiVersion: v1
kind: ResourceQuota
metadata: {name: bad}
spec:
  hard: {deployments: '1'}
  scopes: [BestEffort, NotBestEffort, Foo]
---
apiVersion: v1
kind: ResourceQuota
metadata: {name: bad2}
spec:
  hard: {cpu: '-1'}
  scopes: [BestEffort]
  scopeSelector:
    matchExpressions:
    - {scopeName: Terminating, operator: In}
---
apiVersion: v1
kind: ResourceQuota
metadata: {name: bad3}
spec:
  hard: {pods: '1.5'}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: bad}
rules:
- verbs: []
- verbs: [get]
  nonResourceURLs: [/a]
  resources: [pods]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: bad}
roleRef: {kind: Role, name: '', apiGroup: x}
subjects:
- {kind: ServiceAccount, name: a, apiGroup: x}
- {kind: user, name: b}
- {kind: User, name: '', apiGroup: z}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: bad}
aggregationRule: {}
