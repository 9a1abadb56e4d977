# client-go refuses an election whose timings do not fit together.
apiVersion: orrery/v1
kind: Scenario
cluster: {masters: 1, workers: 1}
timeline:
  - ssh: master-1
    run: |
      cd /etc/kubernetes/manifests
      sed -i '/--leader-elect=true/a\    - --leader-elect-lease-duration=10s' kube-scheduler.yaml
      sed -i '/--leader-elect=true/a\    - --leader-elect-retry-period=9s' kube-controller-manager.yaml
  - wait: 30s
  - {kubectl: logs -n kube-system kube-scheduler-master-1, output: leaseDuration must be greater than renewDeadline}
  - {kubectl: logs -n kube-system kube-controller-manager-master-1, output: "panic: renewDeadline must be greater"}
