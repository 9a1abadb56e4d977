# In a cluster with one zone, learners make up their own.
apiVersion: orrery/v1
kind: Scenario
cluster: {masters: 1, workers: 1}
timeline:
  - kubectl: label node worker-1 --overwrite topology.kubernetes.io/zone=east
  - wait: 10s
  - {kubectl: get nodes -l topology.kubernetes.io/zone=east, output: worker-1}
