# Drills of the topic "network". The manual's page "writing-drills" describes the format.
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
---
apiVersion: orrery/v1
kind: Drill
metadata: {name: network-2, title: Endpoints and no answer, topic: network, level: 2}
uses: [client]
names:
  port: [8080, 8000, 3000]
break:
  - kubectl: >
      patch service $(app) -p '{"spec":{"ports":[{"port":80,"targetPort":$(port)}]}}'
complaint: $(client) gets "connection refused" from $(app), although all the pods of $(app) are ready.
hints:
  - Try the Service and then a pod's own address, with `exec deploy/$(client) -- wget -qO- ADDRESS`.
  - The Service has endpoints. On which port?
  - The Service's targetPort must be the port on which the container listens.
evidence:
  - {kubectl: describe service $(app), output: $(port)/TCP}
  - {kubectl: describe deployment $(app), output: 80/TCP}
repair:
  - kubectl: >
      patch service $(app) -p '{"spec":{"ports":[{"port":80,"targetPort":80}]}}'
explain: The Service sent requests to port $(port) of the pods, but nginx listens on 80.
---
apiVersion: orrery/v1
kind: Drill
metadata: {name: network-3, title: Nobody finds anybody, topic: network, level: 2}
uses: [client]
break:
  - kubectl: scale deployment coredns -n kube-system --replicas=0
complaint: $(client) cannot reach $(app), or anything else. Every pod that we can see is Running.
hints:
  - Read the log of $(client). Does the connection fail, or something before it?
  - Names are resolved by the Service kube-dns in kube-system. Does it have endpoints?
  - Look at the Deployment coredns, and scale it up.
evidence:
  - {kubectl: logs deploy/$(client), output: bad address}
  - {kubectl: get deployments -n kube-system, output: 0/0}
repair:
  - kubectl: scale deployment coredns -n kube-system --replicas=2
explain: CoreDNS was scaled to zero, so no name resolved. Addresses still worked.
---
apiVersion: orrery/v1
kind: Drill
metadata: {name: network-4, title: Timeouts since the audit, topic: network, level: 2}
uses: [client]
setup:
  - kubectl: run visitor --image=nginx:1.27
  - until: {pods: {name: visitor, ready: 1}}
break:
  - apply:
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: protect-$(app)}
      spec:
        podSelector: {matchLabels: {app: $(app)}}
        ingress: [{from: [{podSelector: {matchLabels: {role: $(client)}}}]}]
complaint: Calls from $(client) to $(app) have timed out since the audit. The auditors want no other pod to reach $(app).
hints:
  - A timeout, and not a refusal, suggests that packets are dropped.
  - Read `describe networkpolicy`. Whom does it let in?
  - Compare the policy's selector with the labels of the pod of $(client).
evidence:
  - {kubectl: logs deploy/$(client), output: timed out}
  - {kubectl: describe networkpolicy, output: role=$(client)}
  - {kubectl: get pods --show-labels, output: app=$(client)}
repair:
  - kubectl: >
      patch networkpolicy protect-$(app) -p
      '{"spec":{"ingress":[{"from":[{"podSelector":{"matchLabels":{"app":"$(client)"}}}]}]}}'
keep:
  - {check: The pod visitor must not reach $(app), that: {traffic: $(app), from: visitor, atMost: 0}}
explain: The NetworkPolicy admitted pods with role=$(client), but the client's label is app=$(client).
---
apiVersion: orrery/v1
kind: Drill
metadata: {name: network-5, title: Allowed and still failing, topic: network, level: 2}
uses: [client]
break:
  - apply:
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: confine-$(client)}
      spec:
        podSelector: {matchLabels: {app: $(client)}}
        policyTypes: [Egress]
        egress: [{to: [{podSelector: {matchLabels: {app: $(app)}}}]}]
complaint: $(client) may call only $(app), says the security team. Since they enforced that, it cannot call $(app) either.
hints:
  - From the pod of $(client), try the Service's name and then its address.
  - What else must a pod reach before it can use a name?
  - Add an egress rule for port 53, over UDP and TCP.
evidence:
  - {kubectl: logs deploy/$(client), output: bad address}
  - {kubectl: describe networkpolicy, output: Egress}
repair:
  - kubectl: >
      patch networkpolicy confine-$(client) --type=json -p '[{"op":"add","path":"/spec/egress/-",
      "value":{"ports":[{"port":53,"protocol":"UDP"},{"port":53,"protocol":"TCP"}]}}]'
keep:
  - check: $(client) must reach nothing but $(app)
    that: {isolated: app=$(client), onlyTo: app=$(app)}
explain: The egress policy allowed $(app) and nothing else, so it also dropped the pod's DNS queries.
---
apiVersion: orrery/v1
kind: Drill
metadata: {name: network-6, title: Only public names work, topic: network, level: 2}
uses: [client]
names:
  zone: [cluster.locale, cluster.lokal, cluster.internal]
break:
  - kubectl: >
      patch configmap coredns -n kube-system -p '{"data":{"Corefile":".:53 {\n    errors\n    health\n    ready\n    kubernetes $(zone)
      in-addr.arpa ip6.arpa {\n       pods insecure\n    }\n    forward . /etc/resolv.conf\n    reload\n}\n"}}'
complaint: $(client) cannot find $(app), although it still reaches sites on the internet.
hints:
  - In the pod of $(client), compare `nslookup $(app)` with `nslookup example.com`, and read /etc/resolv.conf.
  - CoreDNS runs and answers. Its configuration is the ConfigMap coredns in kube-system.
  - The kubernetes plugin must serve the cluster's domain, cluster.local.
evidence:
  - {kubectl: exec deploy/$(client) -- cat /etc/resolv.conf, output: cluster.local}
  - {kubectl: get configmap coredns -n kube-system -o yaml, output: kubernetes $(zone)}
repair:
  - kubectl: >
      patch configmap coredns -n kube-system -p '{"data":{"Corefile":".:53 {\n    errors\n    health\n    ready\n    kubernetes cluster.local
      in-addr.arpa ip6.arpa {\n       pods insecure\n    }\n    forward . /etc/resolv.conf\n    reload\n}\n"}}'
explain: The Corefile served the zone $(zone), so names under cluster.local were forwarded to a resolver that does not know them.
---
apiVersion: orrery/v1
kind: Drill
metadata: {name: network-7, title: 503 at the front door, topic: network, level: 2}
uses: [web]
names:
  wrong: [8080, 443, 8000]
setup:
  - kubectl: create ingress $(app) --rule=$(app).example.com/*=$(app):80
break:
  - kubectl: >
      patch ingress $(app) --type=json -p
      '[{"op":"replace","path":"/spec/rules/0/http/paths/0/backend/service/port/number","value":$(wrong)}]'
complaint: Customers get 503 from $(app).example.com. From inside the cluster, $(app) works.
hints:
  - Requests from outside go through an Ingress.
  - Compare the backend in `describe ingress` with `get service`.
  - The Ingress must name a port of the Service.
evidence:
  - {kubectl: describe ingress $(app), output: "$(app):$(wrong)"}
  - {kubectl: get service $(app), output: 80/TCP}
repair:
  - kubectl: >
      patch ingress $(app) --type=json -p
      '[{"op":"replace","path":"/spec/rules/0/http/paths/0/backend/service/port/number","value":80}]'
check:
  - check: $(app).example.com answers
    that: {traffic: ingress/$(app), url: $(app).example.com/, atLeast: 100}
    requests: true
explain: The Ingress named port $(wrong), which the Service does not have.
---
apiVersion: orrery/v1
kind: Drill
metadata: {name: network-8, title: One client cannot find its server, topic: network, level: 2}
uses: [client]
break:
  - kubectl: >
      patch deployment $(client) -p '{"spec":{"template":{"spec":{"dnsPolicy":"Default"}}}}'
  - kubectl: rollout status deployment/$(client)
complaint: $(client) cannot reach $(app) since its manifest was tidied up. Other pods can.
hints:
  - Read the log of $(client), and try the same lookup from another pod.
  - Compare /etc/resolv.conf in the two pods.
  - The dnsPolicy named Default is not the default. That is ClusterFirst.
evidence:
  - {kubectl: logs deploy/$(client), output: bad address}
  - {kubectl: get deployment $(client) -o yaml, output: "dnsPolicy: Default"}
repair:
  - kubectl: >
      patch deployment $(client) -p '{"spec":{"template":{"spec":{"dnsPolicy":"ClusterFirst"}}}}'
explain: With the dnsPolicy Default, a pod uses its node's resolver, which knows nothing of Services.
---
apiVersion: orrery/v1
kind: Drill
metadata: {name: network-9, title: Routes to pods that are gone, topic: network, level: 2}
uses: [web]
break:
  - kubectl: >
      patch daemonset kube-proxy -n kube-system -p '{"spec":{"template":{"spec":{"nodeSelector":{"kubernetes.io/os":"Linux"}}}}}'
  - wait: 10s
  - kubectl: rollout restart deployment/$(app)
complaint: $(app) has failed since a routine restart. Its pods are ready, and its Service lists them as endpoints.
hints:
  - A pod's own address works, and the Service's address does not. What turns one into the other?
  - Look for kube-proxy in `get pods,daemonsets -n kube-system`.
  - Compare the DaemonSet's node selector with the nodes' labels.
evidence:
  - {kubectl: get daemonsets -n kube-system, output: os=Linux}
  - {kubectl: get nodes --show-labels, output: os=linux}
repair:
  - kubectl: >
      patch daemonset kube-proxy -n kube-system -p '{"spec":{"template":{"spec":{"nodeSelector":{"kubernetes.io/os":"linux"}}}}}'
explain: >
  A typo in its nodeSelector removed kube-proxy from every node. The nodes kept their old rules, which
  worked until the pods were replaced.
---
apiVersion: orrery/v1
kind: Drill
metadata: {name: network-10, title: One error after another, topic: network, level: 3}
uses: [network-6, network-2]
complaint: $(client) has not reached $(app) since a batch of configuration changes went in.
hints:
  - Take one layer at a time. Does the name resolve? Does the Service's address answer? Does a pod's?
  - Read the ConfigMap coredns in kube-system, and `describe service $(app)`.
  - CoreDNS must serve cluster.local, and the Service's targetPort must be 80.
---
apiVersion: orrery/v1
kind: Drill
metadata: {name: network-11, title: Locked down, topic: network, level: 3}
uses: [network-5, network-4]
complaint: Since the lockdown, $(client) cannot call $(app). That call must be the only one that either of them allows.
hints:
  - A connection must be allowed out of its client and into its server, and so must the lookup before it.
  - There are two NetworkPolicies, and each has a flaw.
  - Let $(client) reach port 53, and make the policy of $(app) match the client's real label.
