# The expected output is that of a real 1.34 control plane.
apiVersion: orrery/v1
kind: Scenario
metadata: {name: validation}
cluster: {masters: 1, workers: 1}
timeline:
  - until: converged
  - kubectl: create -f manifests/invalid-policies.yaml
    exitCode: 1
    output: 'LimitRange "bad" is invalid: [spec.limits[0].min[cpu]: Invalid value: "2": min
      value 2 is greater than max value 1, spec.limits[0].defaultRequest[cpu]: Invalid value:
      "1": min value 2 is greater than default request value 1, spec.limits[0].default[cpu]:
      Invalid value: "2": min value 2 is greater than default value 1, spec.limits[0].maxLimitRequestRatio[cpu]:
      Invalid value: "500m": ratio 500m is less than 1, spec.limits[1].default: Forbidden:
      may not be specified when `type` is ''Pod'', spec.limits[2].type: Duplicate value: "Pod",
      spec.limits[3].type: Invalid value: "Foo": must be a standard limit type or fully qualified,
      spec.limits[4].limits: Required value: either minimum or maximum storage value is required,
      but neither was provided]'
  - kubectl: create -f manifests/invalid-policies.yaml
    exitCode: 1
    output: 'spec.hard[deployments]: Invalid value: "deployments": must be a standard resource
      type or fully qualified, spec.hard[deployments]: Invalid value: "deployments": must
      be a standard resource for quota, spec.scopes: Invalid value: ["BestEffort","NotBestEffort","Foo"]:
      unsupported scope, spec.scopes: Invalid value: ["BestEffort","NotBestEffort","Foo"]:
      conflicting scopes]'
  - kubectl: create -f manifests/invalid-policies.yaml
    exitCode: 1
    output: 'ResourceQuota "bad2" is invalid: [spec.hard[cpu]: Invalid value: "-1": must be
      greater than or equal to 0, spec.scopes: Invalid value: ["BestEffort"]: unsupported
      scope applied to resource, spec.scopeSelector.matchExpressions.operator: Invalid value:
      "In": must be ''Exists'' when scope is any of ResourceQuotaScopeTerminating, ResourceQuotaScopeNotTerminating,
      ResourceQuotaScopeBestEffort, ResourceQuotaScopeNotBestEffort or ResourceQuotaScopeCrossNamespacePodAffinity,
      spec.scopeSelector.matchExpressions.values: Required value: must be at least one value
      when `operator` is ''In'' or ''NotIn'' for scope selector]'
  - kubectl: create -f manifests/invalid-policies.yaml
    exitCode: 1
    output: 'ResourceQuota "bad3" is invalid: spec.hard[pods]: Invalid value: "1500m": must
      be an integer'
  - kubectl: create -f manifests/invalid-policies.yaml
    exitCode: 1
    output: 'Role.rbac.authorization.k8s.io "bad" is invalid: [rules[0].verbs: Required value:
      verbs must contain at least one value, rules[0].apiGroups: Required value: resource
      rules must supply at least one api group, rules[0].resources: Required value: resource
      rules must supply at least one resource, rules[1].nonResourceURLs: Invalid value: ["/a"]:
      namespaced rules cannot apply to non-resource URLs, rules[1].nonResourceURLs: Invalid
      value: ["/a"]: rules cannot apply to both regular resources and non-resource URLs]'
  - kubectl: create -f manifests/invalid-policies.yaml
    exitCode: 1
    output: 'ClusterRoleBinding.rbac.authorization.k8s.io "bad" is invalid: [roleRef.apiGroup:
      Unsupported value: "x": supported values: "rbac.authorization.k8s.io", roleRef.kind:
      Unsupported value: "Role": supported values: "ClusterRole", roleRef.name: Required value,
      subjects[0].apiGroup: Unsupported value: "x": supported values: "", subjects[0].namespace:
      Required value, subjects[1].kind: Unsupported value: "user": supported values: "ServiceAccount",
      "User", "Group", subjects[2].name: Required value, subjects[2].apiGroup: Unsupported
      value: "z": supported values: "rbac.authorization.k8s.io"]'
  - kubectl: create -f manifests/invalid-policies.yaml
    exitCode: 1
    output: 'ClusterRole.rbac.authorization.k8s.io "bad" is invalid: aggregationRule.clusterRoleSelectors:
      Required value: at least one clusterRoleSelector required if aggregationRule is non-nil'
