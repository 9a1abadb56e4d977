apiVersion: v1
kind: LimitRange
metadata: {name: sizes}
spec:
  limits:
  - type: Container
    max: {cpu: '1', memory: 1Gi}
    min: {cpu: 50m}
    default: {cpu: 200m}
    defaultRequest: {cpu: 100m}
    maxLimitRequestRatio: {cpu: '4'}
  - type: Pod
    max: {cpu: '2'}
  - type: PersistentVolumeClaim
    min: {storage: 1Gi}
    max: {storage: 5Gi}
