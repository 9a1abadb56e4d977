apiVersion: authorization.k8s.io/v1
kind: SubjectAccessReview
spec: {}
