# kubectl takes the pod that has been ready longest.
apiVersion: orrery/v1
kind: Scenario
cluster: {masters: 1, workers: 1}
timeline:
  - kubectl: create deployment shop --image=nginx:1.27
  - wait: 20s
  - kubectl: exec deploy/shop -- touch /tmp/first
  - kubectl: exec deploy/shop -- curl localhost/first
  - kubectl: scale deployment shop --replicas=20
  - until: {deployment: shop, available: 20}
  - kubectl: exec deploy/shop -- ls /tmp/first
  - {kubectl: logs deploy/shop, output: GET /first}
