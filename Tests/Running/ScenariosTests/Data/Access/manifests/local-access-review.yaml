apiVersion: authorization.k8s.io/v1
kind: LocalSubjectAccessReview
metadata: {namespace: default}
spec:
  user: system:serviceaccount:default:bot
  resourceAttributes: {verb: list, resource: pods, namespace: default}
