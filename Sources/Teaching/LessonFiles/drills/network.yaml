# Drills of the topic "network". The manual's page "drills" describes the format.
apiVersion: orrery/v1
kind: Drill
metadata: {name: network-1, title: Healthy pods and no answer, topic: network, level: 1}
uses: [web]
names:
  suffix: [v2, web, prod]
break:
  - kubectl: set selector service $(app) app=$(app)-$(suffix)
complaint: Every request to $(app) has been refused since a clean-up of its manifests. Its team says that the pods are fine.
hints:
  - Follow a request. It goes to the Service, then to one of its endpoints, then to a pod.
  - "`describe service $(app)` lists the endpoints. How does a Service find them?"
  - Compare the Service's selector with `get pods --show-labels`.
evidence:
  - {kubectl: describe service $(app), output: app=$(app)-$(suffix)}
  - {kubectl: get pods --show-labels, output: "app=$(app),"}
repair:
  - kubectl: set selector service $(app) app=$(app)
explain: The Service selected app=$(app)-$(suffix), a label that no pod has, so it had no endpoints.
