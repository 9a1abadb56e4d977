# Drills of the topic "applications". The manual's page "drills" describes the format.
apiVersion: orrery/v1
kind: Drill
metadata: {name: applications-1, title: A release that never arrives, topic: applications, level: 1}
uses: [web]
names:
  typo: ["ngnix:1.28", "nginx:1.28.9999", "nignx:1.28"]
break:
  - kubectl: set image deployment/$(app) web=$(typo)
complaint: We released $(app) on nginx 1.28, but the pipeline still waits for the rollout. Get the release out.
hints:
  - Compare the new pod with the old ones. What is its status?
  - The events at the end of `describe pod` say what the kubelet tried to do.
  - Read the image letter by letter, and correct it with `set image`.
evidence:
  - {kubectl: describe pods -l app=$(app), output: Failed to pull image}
repair:
  - kubectl: set image deployment/$(app) web=nginx:1.28
keep:
  - check: The release with nginx 1.28 is not rolled back
    run:
      - {kubectl: get deployment $(app) -o wide, output: ":1.28"}
explain: >
  The image $(typo) does not exist. The rolling update kept the old pods, because the new one never
  became ready, so users noticed nothing.
