# The statuses, events and drain's timeout are those of a Kubernetes 1.34 control plane.
apiVersion: orrery/v1
kind: Scenario
metadata: {name: budget}
cluster: {masters: 1, workers: 2}
timeline:
  - kubectl: cordon worker-2
  - kubectl: run a --image=nginx --labels=app=web
  - kubectl: run b --image=nginx --labels=app=web
  - expect: {within: 40s, pods: {selector: app=web, ready: 2}}
  - kubectl: create pdb none --selector=app=none --max-unavailable=1
  - expect: {within: 20s, event: {name: none, reason: NoPods, message: 'No matching pods found'}}
  - kubectl: create pdb web --selector=app=web --min-available=1
  - kubectl: create pdb extra --selector=app=web --max-unavailable=1
  - expect: {within: 20s, event: {name: extra, reason: UnmanagedPods, message: 'were found to be unmanaged'}}
  - kubectl: drain worker-1 --ignore-daemonsets --force --timeout=7s
    exitCode: 1
    output: 'more than one PodDisruptionBudget'
  - kubectl: delete pdb extra
  - kubectl: drain worker-1 --ignore-daemonsets --force --timeout=7s --dry-run=server
  - kubectl: get pdb web -o jsonpath={.status.disruptionsAllowed},{.status.currentHealthy},{.status.desiredHealthy},{.status.conditions[0].reason}
    output: '1,2,1,SufficientPods'

  # Of two concurrent evictions, one is granted.
  - kubectl: drain worker-1 --ignore-daemonsets --force --timeout=7s
    exitCode: 1
    output: 'global timeout reached: 7s'
  - expect: {within: 1s, pods: {selector: app=web, ready: 1}}
  - kubectl: get pdb web -o jsonpath={.status.disruptionsAllowed},{.status.currentHealthy},{.status.desiredHealthy},{.status.conditions[0].reason},[{.status.disruptedPods}]
    output: '0,1,1,InsufficientPods,[]'

  # A percentage refers to the Deployment's replicas, and is rounded up.
  - kubectl: uncordon worker-2
  - kubectl: create deployment api --image=nginx --replicas=3
  - kubectl: create pdb api --selector=app=api --min-available=50%
  - expect: {within: 40s, pods: {selector: app=api, ready: 3}}
  - wait: 1s
  - kubectl: get pdb api -o jsonpath={.status.disruptionsAllowed},{.status.currentHealthy},{.status.desiredHealthy},{.status.conditions[0].reason}
    output: '1,3,2,SufficientPods'

  # The first replacement has nowhere to go, so the second eviction is refused.
  - kubectl: drain worker-2 --ignore-daemonsets --timeout=7s
    exitCode: 1
  - expect: {pods: {selector: app=api, ready: 2}}
