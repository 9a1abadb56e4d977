# The expected output is that of a real 1.34 control plane.
apiVersion: orrery/v1
kind: Scenario
metadata: {name: rbac}
cluster: {masters: 1, workers: 1}
timeline:
  - until: converged
  - kubectl: get pods --as jane
    exitCode: 1
    output: 'Error from server (Forbidden): pods is forbidden: User "jane" cannot list resource
      "pods" in API group "" in the namespace "default"'
  - kubectl: get nodes x --as jane
    exitCode: 1
    output: 'Error from server (Forbidden): nodes "x" is forbidden: User "jane" cannot get
      resource "nodes" in API group "" at the cluster scope'
  - kubectl: auth can-i list pods --as jane
    exitCode: 1
    output: 'no'
  - kubectl: auth can-i get /healthz --as jane
    output: 'yes'
  - kubectl: auth can-i get /apis --as system:anonymous
    exitCode: 1
    output: 'Error from server (Forbidden): selfsubjectaccessreviews.authorization.k8s.io
      is forbidden: User "system:anonymous" cannot create resource "selfsubjectaccessreviews"
      in API group "authorization.k8s.io" at the cluster scope'
  - kubectl: auth can-i list clusterroles
    output: |-
      Warning: resource 'clusterroles' is not namespace scoped in group 'rbac.authorization.k8s.io'

      yes
  - kubectl: auth can-i frob widgets
    output: |-
      Warning: the server doesn't have a resource type 'widgets'

      Warning: verb 'frob' is not a known verb

      yes
  - kubectl: auth can-i --list --as jane
    output: |-
      Resources                                       Non-Resource URLs   Resource Names   Verbs
      selfsubjectreviews.authentication.k8s.io        []                  []               [create]
      selfsubjectaccessreviews.authorization.k8s.io   []                  []               [create]
      selfsubjectrulesreviews.authorization.k8s.io    []                  []               [create]
                                                      [/api/*]            []               [get]
                                                      [/api]              []               [get]
                                                      [/apis/*]           []               [get]
                                                      [/apis]             []               [get]
  - kubectl: auth whoami --as jane --as-group dev
    output: |-
      ATTRIBUTE   VALUE
      Username    jane
      Groups      [dev system:authenticated]
  - kubectl: auth whoami --as system:serviceaccount:default:bot -o yaml
    output: system:serviceaccounts:default
  - kubectl: get pods --as-group dev
    exitCode: 1
    output: 'error: requesting uid, groups or user-extra for kubernetes-admin without impersonating
      a user'
  - kubectl: create sa bot
  - kubectl: create role reader --verb=get,list --resource=pods,deploy,pods/log --dry-run=client -o yaml
    output: |-
      apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata:
        name: reader
      rules:
      - apiGroups:
        - ""
        resources:
        - pods
        - pods/log
        verbs:
        - get
        - list
      - apiGroups:
        - apps
        resources:
        - deployments
        verbs:
        - get
        - list
  - kubectl: create role reader --verb=get,list --resource=pods,deploy,pods/log
  - kubectl: create role x --verb=get
    exitCode: 1
    output: 'error: at least one resource must be specified'
  - kubectl: create role x --resource=pods
    exitCode: 1
    output: 'error: at least one verb must be specified'
  - kubectl: create role x --verb=frob --resource=pods --resource-name=a
    output: |-
      Warning: 'frob' is not a standard resource verb
      role.rbac.authorization.k8s.io/x created
  - kubectl: create role y --verb=get --resource=widgets
    exitCode: 1
    output: the server doesn't have a resource type "widgets"
  - kubectl: create role y --verb=bind --resource=pods
    exitCode: 1
    output: 'error: can not perform ''bind'' on ''pods'' in group '''''
  - kubectl: create role y --verb=* --resource=*.* --dry-run=client -o yaml
    output: |-
      apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata:
        name: "y"
      rules:
      - apiGroups:
        - '*'
        resources:
        - '*'
        verbs:
        - '*'
  - kubectl: create clusterrole urls --verb=get --non-resource-url=/logs/* --resource=nodes
  - kubectl: create clusterrole u2 --verb=list --non-resource-url=/logs
    exitCode: 1
    output: 'error: invalid verb: ''list'' for nonResourceURL'
  - kubectl: describe clusterrole urls
    output: |-
      Name:         urls
      Labels:       <none>
      Annotations:  <none>
      PolicyRule:
        Resources  Non-Resource URLs  Resource Names  Verbs
        ---------  -----------------  --------------  -----
                   [/logs/*]          []              [get]
        nodes      []                 []              [get]
  - kubectl: describe role reader
    output: |-
      Name:         reader
      Labels:       <none>
      Annotations:  <none>
      PolicyRule:
        Resources         Non-Resource URLs  Resource Names  Verbs
        ---------         -----------------  --------------  -----
        pods/log          []                 []              [get list]
        pods              []                 []              [get list]
        deployments.apps  []                 []              [get list]
  - kubectl: describe role x
    output: |-
      Name:         x
      Labels:       <none>
      Annotations:  <none>
      PolicyRule:
        Resources  Non-Resource URLs  Resource Names  Verbs
        ---------  -----------------  --------------  -----
        pods       []                 [a]             [frob]
  - kubectl: create rolebinding r --role=reader --user=jane --group=dev --serviceaccount=default:bot --dry-run=client -o yaml
    output: |-
      apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata:
        name: r
      roleRef:
        apiGroup: rbac.authorization.k8s.io
        kind: Role
        name: reader
      subjects:
      - apiGroup: rbac.authorization.k8s.io
        kind: User
        name: jane
      - apiGroup: rbac.authorization.k8s.io
        kind: Group
        name: dev
      - kind: ServiceAccount
        name: bot
        namespace: default
  - kubectl: create rolebinding r --role=reader --user=jane --group=dev --serviceaccount=default:bot
  - kubectl: create rolebinding z --user=jane
    exitCode: 1
    output: 'error: exactly one of clusterrole or role must be specified'
  - kubectl: create rolebinding z --role=a --serviceaccount=bot
    exitCode: 1
    output: 'error: serviceaccount must be <namespace>:<name>'
  - kubectl: create clusterrolebinding z --user=jane
    exitCode: 1
    output: 'error: required flag(s) "clusterrole" not set'
  - kubectl: describe rolebinding r
    output: |-
      Name:         r
      Labels:       <none>
      Annotations:  <none>
      Role:
        Kind:  Role
        Name:  reader
      Subjects:
        Kind            Name  Namespace
        ----            ----  ---------
        User            jane  
        Group           dev   
        ServiceAccount  bot   default
  - kubectl: get rolebinding -o wide
    output: jane    dev      default/bot
  - kubectl: patch rolebinding r -p '{"roleRef":{"name":"x"}}'
    exitCode: 1
    output: 'The RoleBinding "r" is invalid: roleRef: Invalid value: {"APIGroup":"rbac.authorization.k8s.io","Kind":"Role","Name":"x"}:
      cannot change roleRef'
  - kubectl: get pods --as jane
    output: No resources found in default namespace.
  - kubectl: get pods -A --as jane
    exitCode: 1
    output: 'Error from server (Forbidden): pods is forbidden: User "jane" cannot list resource
      "pods" in API group "" at the cluster scope'
  - kubectl: auth can-i get pods --subresource=log --as jane
    output: 'yes'
  - kubectl: auth can-i --list --as jane
    output: |-
      Resources                                       Non-Resource URLs   Resource Names   Verbs
      selfsubjectreviews.authentication.k8s.io        []                  []               [create]
      selfsubjectaccessreviews.authorization.k8s.io   []                  []               [create]
      selfsubjectrulesreviews.authorization.k8s.io    []                  []               [create]
      pods/log                                        []                  []               [get list]
      pods                                            []                  []               [get list]
      deployments.apps                                []                  []               [get list]
                                                      [/api/*]            []               [get]
  - kubectl: create -f manifests/access-review.yaml -o yaml
    output: 'RBAC: allowed by RoleBinding "r/default" of Role "reader" to User "jane"'
  - kubectl: create -f manifests/local-access-review.yaml -o yaml
    output: '"bot/default"'
  - kubectl: create -f manifests/empty-access-review.yaml
    exitCode: 1
    output: |-
      The request is invalid: 
      * spec.resourceAttributes: Invalid value: null: exactly one of nonResourceAttributes or resourceAttributes must be specified
      * spec.user: Invalid value: "": at least one of user or group must be specified
  - kubectl: create -f manifests/token-review.yaml -o yaml
    output: invalid bearer token
  - kubectl: get tokenreviews
    exitCode: 1
    output: 'Error from server (MethodNotAllowed): the server does not allow this method on
      the requested resource'
  - kubectl: create rolebinding ghost --role=ghost --user=joe
  - kubectl: get pods --as joe
    exitCode: 1
    output: 'Error from server (Forbidden): pods is forbidden: User "joe" cannot list resource
      "pods" in API group "" in the namespace "default": RBAC: role.rbac.authorization.k8s.io
      "ghost" not found'
  - kubectl: auth can-i get pods --as joe
    exitCode: 1
    output: 'no - RBAC: role.rbac.authorization.k8s.io "ghost" not found'
  - kubectl: create rolebinding boss --clusterrole=admin --user=ann
  - kubectl: create role up --verb=create,get,delete --resource=quota,nodes --as ann
    exitCode: 1
    output: |-
      Error from server (Forbidden): roles.rbac.authorization.k8s.io "up" is forbidden: user "ann" (groups=["system:authenticated"]) is attempting to grant RBAC permissions not currently held:
      {APIGroups:[""], Resources:["nodes"], Verbs:["create" "get" "delete"]}
      {APIGroups:[""], Resources:["resourcequotas"], Verbs:["create" "delete"]}
  - kubectl: create rolebinding up --clusterrole=cluster-admin --user=ann --as ann
    exitCode: 1
    output: |-
      error: failed to create rolebinding: rolebindings.rbac.authorization.k8s.io "up" is forbidden: user "ann" (groups=["system:authenticated"]) is attempting to grant RBAC permissions not currently held:
      {APIGroups:["*"], Resources:["*"], Verbs:["*"]}
      {NonResourceURLs:["*"], Verbs:["*"]}
  - kubectl: create rolebinding up --role=missing --user=ann --as ann
    exitCode: 1
    output: 'error: failed to create rolebinding: rolebindings.rbac.authorization.k8s.io "missing"
      not found'
  - kubectl: create rolebinding down --clusterrole=view --user=tim --as ann
  - kubectl: create clusterrole agg --aggregation-rule=team=a
  - kubectl: label clusterrole urls team=a
  - wait: 5s
  - kubectl: describe clusterrole agg
    output: |-
      Name:         agg
      Labels:       <none>
      Annotations:  <none>
      PolicyRule:
        Resources  Non-Resource URLs  Resource Names  Verbs
        ---------  -----------------  --------------  -----
                   [/logs/*]          []              [get]
        nodes      []                 []              [get]
  - kubectl: get secrets --as system:node:n --as-group system:nodes
    exitCode: 1
    output: 'Error from server (Forbidden): secrets is forbidden: User "system:node:n" cannot
      list resource "secrets" in API group "" in the namespace "default": No Object name found'
  - kubectl: get secret a --as system:node:n --as-group system:nodes
    exitCode: 1
    output: 'Error from server (Forbidden): secrets "a" is forbidden: User "system:node:n"
      cannot get resource "secrets" in API group "" in the namespace "default": no relationship
      found between node ''n'' and this object'
  - kubectl: get pods --as system:node:n --as-group system:nodes
    exitCode: 1
    output: 'Error from server (Forbidden): pods is forbidden: User "system:node:n" cannot
      list resource "pods" in API group "" in the namespace "default": can only list/watch
      pods with spec.nodeName field selector'
  - kubectl: get pods --field-selector spec.nodeName=n --as system:node:n --as-group system:nodes
    output: No resources found in default namespace.
  - kubectl: create token nobody
    exitCode: 1
    output: 'error: failed to create token: serviceaccounts "nobody" not found'
  - kubectl: create token bot --duration=1m
    exitCode: 1
    output: 'error: failed to create token: TokenRequest.authentication.k8s.io "" is invalid:
      spec.expirationSeconds: Invalid value: 60: may not specify a duration less than 10 minutes'
  - kubectl: get pods --token=nope
    exitCode: 1
    output: 'error: You must be logged in to the server (Unauthorized)'
