apiVersion: orrery/v1
kind: Lesson
metadata:
  name: L24
  title: From Ingress to Gateway
  description: Move an Ingress to the Gateway API, and release a canary by weight.
  minutes: 8
  level: intermediate
cluster: {masters: 1, workers: 3, turns: true}
scenes:
  - title: An Ingress
    stage: [application, ingresses, requests]
    focus: Ingress
    setup:
      - kubectl: create deployment shop --image=nginx:1.27 --port=80 --replicas=3
      - kubectl: expose deployment shop
      - kubectl: create ingress shop --rule=shop.example/*=shop:80
      - kubectl: apply -f https://github.com/kubernetes-sigs/gateway-api/releases/latest/download/standard-install.yaml
      - until: {traffic: ingress/shop, atLeast: 100}
      - wait: 5s
    say: >
      An [[Ingress]] holds the entrance and the routes in one object. The Gateway API splits them: a
      Gateway listens, and HTTPRoutes attach to it. We create a Gateway.
    predict:
      question: What does the new Gateway answer for shop.example?
      options: [The shop's page, "404"]
      answer: b
      feedback:
        a: A Gateway never reads Ingresses. It needs a route of its own.
    run:
      - ssh: workstation
        run: |
          kubectl apply -f - <<END
          apiVersion: gateway.networking.k8s.io/v1
          kind: Gateway
          metadata: {name: edge}
          spec: {gatewayClassName: public, listeners: [{name: http, protocol: HTTP, port: 80}]}
          ---
          apiVersion: gateway.networking.k8s.io/v1
          kind: GatewayClass
          metadata: {name: public}
          spec: {controllerName: example.com/proxy}
          END
      - check: The Gateway has an address
        that: {field: {kind: gateway, name: edge, path: "status.addresses[0].value", equals: 198.51.100.2}}
        within: 10s
      - {ssh: workstation, run: curl -s -H Host:shop.example 198.51.100.2, output: "404", show: true}
    explain: It has its own address, and no route yet. The Ingress still serves the users.

  - title: Move the route
    focus: HTTPRoute
    say: >
      An HTTPRoute names its Gateway, its hosts and its backends. We delete the Ingress only once
      the route answers.
    run:
      - ssh: workstation
        run: |
          kubectl apply -f - <<END
          apiVersion: gateway.networking.k8s.io/v1
          kind: HTTPRoute
          metadata: {name: shop}
          spec:
            parentRefs: [{name: edge}]
            hostnames: [shop.example]
            rules: [{backendRefs: [{name: shop, port: 80}]}]
          END
      - {check: The route answers, that: {traffic: httproute/shop, url: shop.example/, atLeast: 100}, within: 10s}
      - kubectl: delete ingress shop
      - wait: 1s
    explain: Both served for a while, which is the time to move the DNS name to the new address.

  - title: A canary
    focus: [90%, 10%]
    say: >
      A new release gets one pod beside the three old ones, and its own Service. We give it the
      weight 10, and the old one 90.
    predict:
      question: Which share of the requests does the canary get?
      options: [A tenth, A quarter, Half]
      answer: a
      feedback:
        b: That is what one Service over all four pods would do.
        c: Weights decide between the Services.
    run:
      - kubectl: create deployment canary --image=nginx:1.28 --port=80
      - kubectl: expose deployment canary
      - until: {endpoints: canary, ready: 1}
      - wait: 2s
      - kubectl: >
          patch httproute shop --type=merge -p '{"spec":{"rules":[{"backendRefs":[
          {"name":"shop","port":80,"weight":90},{"name":"canary","port":80,"weight":10}]}]}}'
      - {check: Every request succeeds, that: {traffic: httproute/shop, atLeast: 100}, within: 5s}
    explain: The weights set the shares, however many pods there are.

  - title: The canary fails
    focus: [10%, 0 endpoints]
    say: The canary's pod goes away, and its Service has no endpoint.
    predict:
      question: What do the users see?
      options: [Nothing, A tenth of their requests fail]
      answer: b
      shown: [b, a]
      feedback:
        a: The proxy keeps to the weights, and does not try the other backend.
    run:
      - kubectl: scale deployment canary --replicas=0
      - wait: 5s
      - {check: A tenth fail, that: {traffic: httproute/shop, atLeast: 90, atMost: 90}}
    explain: They get 503 until someone sets the canary's weight to 0. That is the rollback.
