apiVersion: v1
kind: List
items:
  - {apiVersion: v1, kind: ConfigMap, metadata: {name: one, labels: {set: x}}, data: {a: "1"}}
  - {apiVersion: v1, kind: Secret, metadata: {name: two, labels: {set: x}}, stringData: {b: "2"}}
  - {apiVersion: v1, kind: Service, metadata: {name: three, labels: {set: x}}, spec: {ports: [{port: 80}]}}
