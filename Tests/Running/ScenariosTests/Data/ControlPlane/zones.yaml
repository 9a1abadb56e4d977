# The cloud's node controller keeps a label equal to its deprecated twin.
apiVersion: orrery/v1
kind: Scenario
cluster: {masters: 1, workers: 2, zones: 2}
timeline:
  - {kubectl: label node worker-1 --overwrite topology.kubernetes.io/zone=east, output: set both labels}
  - kubectl: label node worker-2 --overwrite topology.kubernetes.io/zone=west failure-domain.beta.kubernetes.io/zone=west
  - kubectl: label node worker-2 topology.kubernetes.io/region-
  - wait: 3s
  - {kubectl: get nodes -l topology.kubernetes.io/zone=zone-1, output: worker-1}
  - {kubectl: "get nodes -l topology.kubernetes.io/zone=west,topology.kubernetes.io/region", output: worker-2}
