# Orrery's stand-in for the Gateway API's standard channel: the four kinds that act here.
apiVersion: v1
kind: List
items:
  - apiVersion: apiextensions.k8s.io/v1
    kind: CustomResourceDefinition
    metadata:
      name: gatewayclasses.gateway.networking.k8s.io
      annotations: &approved {api-approved.kubernetes.io: "https://github.com/kubernetes-sigs/gateway-api"}
    spec:
      group: gateway.networking.k8s.io
      scope: Cluster
      names: {kind: GatewayClass, plural: gatewayclasses, shortNames: [gc], categories: [gateway-api]}
      versions:
        - &class
          name: v1
          served: true
          storage: true
          subresources: {status: {}}
          additionalPrinterColumns:
            - {name: Controller, type: string, jsonPath: .spec.controllerName}
            - {name: Accepted, type: string, jsonPath: '.status.conditions[?(@.type=="Accepted")].status'}
            - &age {name: Age, type: date, jsonPath: .metadata.creationTimestamp}
          schema:
            openAPIV3Schema:
              type: object
              required: [spec]
              properties:
                status: &any {type: object, x-kubernetes-preserve-unknown-fields: true}
                spec:
                  type: object
                  required: [controllerName]
                  properties: {controllerName: &text {type: string}, description: *text, parametersRef: *any}
        - {<<: *class, name: v1beta1, storage: false}
  - apiVersion: apiextensions.k8s.io/v1
    kind: CustomResourceDefinition
    metadata: {name: gateways.gateway.networking.k8s.io, annotations: *approved}
    spec:
      group: gateway.networking.k8s.io
      scope: Namespaced
      names: {kind: Gateway, plural: gateways, shortNames: [gtw], categories: [gateway-api]}
      versions:
        - &gateway
          name: v1
          served: true
          storage: true
          subresources: {status: {}}
          additionalPrinterColumns:
            - {name: Class, type: string, jsonPath: .spec.gatewayClassName}
            - {name: Address, type: string, jsonPath: ".status.addresses[*].value"}
            - {name: Programmed, type: string, jsonPath: '.status.conditions[?(@.type=="Programmed")].status'}
            - *age
          schema:
            openAPIV3Schema:
              type: object
              required: [spec]
              properties:
                status: *any
                spec:
                  type: object
                  required: [gatewayClassName, listeners]
                  properties:
                    gatewayClassName: *text
                    addresses: &list {type: array, items: *any}
                    infrastructure: *any
                    listeners:
                      type: array
                      minItems: 1
                      maxItems: 64
                      items:
                        type: object
                        required: [name, port, protocol]
                        properties:
                          name: *text
                          hostname: *text
                          protocol: *text
                          port: &port {type: integer, minimum: 1, maximum: 65535}
                          tls:
                            type: object
                            properties:
                              mode: {type: string, enum: [Terminate, Passthrough], default: Terminate}
                              options: *any
                              certificateRefs:
                                type: array
                                items:
                                  type: object
                                  required: [name]
                                  properties:
                                    group: &core {type: string, default: ""}
                                    kind: {type: string, default: Secret}
                                    name: *text
                                    namespace: *text
                          allowedRoutes:
                            type: object
                            default: {namespaces: {from: Same}}
                            properties:
                              kinds: *list
                              namespaces:
                                type: object
                                properties:
                                  from: {type: string, enum: [All, Selector, Same], default: Same}
                                  selector: *any
        - {<<: *gateway, name: v1beta1, storage: false}
  - apiVersion: apiextensions.k8s.io/v1
    kind: CustomResourceDefinition
    metadata: {name: httproutes.gateway.networking.k8s.io, annotations: *approved}
    spec:
      group: gateway.networking.k8s.io
      scope: Namespaced
      names: {kind: HTTPRoute, plural: httproutes, categories: [gateway-api]}
      versions:
        - &route
          name: v1
          served: true
          storage: true
          subresources: {status: {}}
          additionalPrinterColumns: [{name: Hostnames, type: string, jsonPath: .spec.hostnames}, *age]
          schema:
            openAPIV3Schema:
              type: object
              required: [spec]
              properties:
                status: *any
                spec:
                  type: object
                  properties:
                    hostnames: {type: array, maxItems: 16, items: *text}
                    parentRefs:
                      type: array
                      maxItems: 32
                      items:
                        type: object
                        required: [name]
                        properties:
                          group: {type: string, default: gateway.networking.k8s.io}
                          kind: {type: string, default: Gateway}
                          name: *text
                          namespace: *text
                          sectionName: *text
                          port: *port
                    rules:
                      type: array
                      maxItems: 16
                      default: [{matches: &everything [{path: {type: PathPrefix, value: /}}]}]
                      items:
                        type: object
                        properties:
                          name: *text
                          filters: *list
                          timeouts: *any
                          matches:
                            type: array
                            maxItems: 64
                            default: *everything
                            items:
                              type: object
                              properties:
                                method: {type: string, enum: [GET, HEAD, POST, PUT, DELETE, CONNECT, OPTIONS, TRACE, PATCH]}
                                path:
                                  type: object
                                  default: {type: PathPrefix, value: /}
                                  properties:
                                    type: {type: string, enum: [Exact, PathPrefix, RegularExpression], default: PathPrefix}
                                    value: {type: string, default: /}
                                headers: &pairs
                                  type: array
                                  items:
                                    type: object
                                    required: [name, value]
                                    properties:
                                      type: {type: string, enum: [Exact, RegularExpression], default: Exact}
                                      name: *text
                                      value: *text
                                queryParams: *pairs
                          backendRefs:
                            type: array
                            maxItems: 16
                            items:
                              type: object
                              required: [name]
                              properties:
                                group: *core
                                kind: {type: string, default: Service}
                                name: *text
                                namespace: *text
                                port: *port
                                weight: {type: integer, minimum: 0, maximum: 1000000, default: 1}
                                filters: *list
        - {<<: *route, name: v1beta1, storage: false}
  - apiVersion: apiextensions.k8s.io/v1
    kind: CustomResourceDefinition
    metadata: {name: referencegrants.gateway.networking.k8s.io, annotations: *approved}
    spec:
      group: gateway.networking.k8s.io
      scope: Namespaced
      names: {kind: ReferenceGrant, plural: referencegrants, shortNames: [refgrant], categories: [gateway-api]}
      versions:
        - &grant
          name: v1beta1
          served: true
          storage: true
          schema:
            openAPIV3Schema:
              type: object
              properties:
                spec:
                  type: object
                  required: [from, to]
                  properties:
                    from:
                      type: array
                      items:
                        type: object
                        required: [group, kind, namespace]
                        properties: {group: *text, kind: *text, namespace: *text}
                    to:
                      type: array
                      items:
                        type: object
                        required: [group, kind]
                        properties: {group: *text, kind: *text, name: *text}
        - {<<: *grant, name: v1, storage: false}
