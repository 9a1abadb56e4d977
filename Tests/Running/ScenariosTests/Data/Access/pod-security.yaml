# The expected output is that of a real 1.34 control plane.
apiVersion: orrery/v1
kind: Scenario
metadata: {name: pod-security}
cluster: {masters: 1, workers: 1}
timeline:
  - until: converged
  - kubectl: create ns s
  - wait: 5s
  - kubectl: run a -n s --image=nginx
  - kubectl: run b -n s --image=nginx
  - kubectl: label ns s pod-security.kubernetes.io/enforce=strict
    exitCode: 1
    output: 'The Namespace "s" is invalid: metadata.labels[pod-security.kubernetes.io/enforce]:
      Invalid value: "strict": must be one of privileged, baseline, restricted'
  - kubectl: label ns s pod-security.kubernetes.io/enforce-version=1.2
    exitCode: 1
    output: 'The Namespace "s" is invalid: metadata.labels[pod-security.kubernetes.io/enforce-version]:
      Invalid value: "1.2": must be "latest" or "v1.x"'
  - kubectl: label ns s pod-security.kubernetes.io/enforce=baseline pod-security.kubernetes.io/warn=restricted
  - kubectl: create -n s -f manifests/privileged-pod.yaml
    exitCode: 1
    output: 'pods "wild" is forbidden: violates PodSecurity "baseline:latest": forbidden AppArmor
      profile (container "a" must not set AppArmor profile type to "Unconfined"), non-default
      capabilities (container "a" must not include "NET_ADMIN" in securityContext.capabilities.add),
      host namespaces (hostNetwork=true, hostPID=true), hostPath volumes (volume "h"), hostPort
      (container "a" uses hostPort 80), probe or lifecycle host (container "a" uses probe
      or lifecycle host "example"), privileged (container "a" must not set securityContext.privileged=true),
      seLinuxOptions (pod set forbidden securityContext.seLinuxOptions: type "spc_t"; user
      may not be set), seccompProfile (pod must not set securityContext.seccompProfile.type
      to "Unconfined"), forbidden sysctls (kernel.msgmax)'
  - kubectl: run c -n s --image=nginx
    output: |-
      Warning: would violate PodSecurity "restricted:latest": allowPrivilegeEscalation != false (container "c" must set securityContext.allowPrivilegeEscalation=false), unrestricted capabilities (container "c" must set securityContext.capabilities.drop=["ALL"]), runAsNonRoot != true (pod or container "c" must set securityContext.runAsNonRoot=true), seccompProfile (pod or container "c" must set securityContext.seccompProfile.type to "RuntimeDefault" or "Localhost")
      pod/c created
  - kubectl: label ns s pod-security.kubernetes.io/enforce=restricted pod-security.kubernetes.io/warn- --overwrite
    output: |-
      Warning: existing pods in namespace "s" violate the new PodSecurity enforce level "restricted:latest"
      Warning: a (and 2 other pods): allowPrivilegeEscalation != false, unrestricted capabilities, runAsNonRoot != true, seccompProfile
  - kubectl: create -n s -f manifests/privileged-pod.yaml
    exitCode: 1
    output: 'pods "wild" is forbidden: violates PodSecurity "restricted:latest": forbidden
      AppArmor profile (container "a" must not set AppArmor profile type to "Unconfined"),
      host namespaces (hostNetwork=true, hostPID=true), hostPort (container "a" uses hostPort
      80), probe or lifecycle host (container "a" uses probe or lifecycle host "example"),
      privileged (container "a" must not set securityContext.privileged=true), seLinuxOptions
      (pod set forbidden securityContext.seLinuxOptions: type "spc_t"; user may not be set),
      forbidden sysctls (kernel.msgmax), allowPrivilegeEscalation != false (containers "a",
      "b" must set securityContext.allowPrivilegeEscalation=false), unrestricted capabilities
      (containers "a", "b" must set securityContext.capabilities.drop=["ALL"]; container "a"
      must not include "CHOWN", "NET_ADMIN" in securityContext.capabilities.add), restricted
      volume types (volumes "h", "nf" use restricted volume types "hostPath", "nfs"), runAsNonRoot
      != true (pod must not set securityContext.runAsNonRoot=false), runAsUser=0 (pod and
      container "b" must not set runAsUser=0), seccompProfile (pod must not set securityContext.seccompProfile.type
      to "Unconfined")'
  - kubectl: create -n s -f manifests/restricted-pod.yaml
  - kubectl: create deploy d -n s --image=nginx
    output: |-
      Warning: would violate PodSecurity "restricted:latest": allowPrivilegeEscalation != false (container "nginx" must set securityContext.allowPrivilegeEscalation=false), unrestricted capabilities (container "nginx" must set securityContext.capabilities.drop=["ALL"]), runAsNonRoot != true (pod or container "nginx" must set securityContext.runAsNonRoot=true), seccompProfile (pod or container "nginx" must set securityContext.seccompProfile.type to "RuntimeDefault" or "Localhost")
      deployment.apps/d created
  - kubectl: label pod a -n s x=y
  - kubectl: set image pod/a -n s a=httpd
    exitCode: 1
    output: 'error: failed to patch image update to pod template: pods "a" is forbidden: violates
      PodSecurity "restricted:latest": allowPrivilegeEscalation != false (container "a" must
      set securityContext.allowPrivilegeEscalation=false), unrestricted capabilities (container
      "a" must set securityContext.capabilities.drop=["ALL"]), runAsNonRoot != true (pod or
      container "a" must set securityContext.runAsNonRoot=true), seccompProfile (pod or container
      "a" must set securityContext.seccompProfile.type to "RuntimeDefault" or "Localhost")'
  - kubectl: label ns s pod-security.kubernetes.io/enforce-version=v1.18
    output: |-
      Warning: existing pods in namespace "s" violate the new PodSecurity enforce level "restricted:v1.18"
      Warning: a (and 2 other pods): allowPrivilegeEscalation != false, runAsNonRoot != true
  - kubectl: run e -n s --image=nginx
    exitCode: 1
    output: 'Error from server (Forbidden): pods "e" is forbidden: violates PodSecurity "restricted:v1.18":
      allowPrivilegeEscalation != false (container "e" must set securityContext.allowPrivilegeEscalation=false),
      runAsNonRoot != true (pod or container "e" must set securityContext.runAsNonRoot=true)'
