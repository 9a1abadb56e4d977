apiVersion: orrery/v1
kind: Lesson
metadata:
  name: L26
  title: Write a scheduler
  description: Complete a scheduler of ten lines, and learn how to connect a real program.
  minutes: 10
  level: intermediate
cluster:
  machines:
    - {name: master-1, role: master}
    - {name: worker-1, labels: {disk: hdd}}
    - {name: worker-2, labels: {disk: ssd}}
scenes:
  - title: A pod for another scheduler
    stage: [masters, workers, kubectl, api-server, scheduler, labels]
    focus: [waiting for a node]
    say: >
      A pod names its scheduler in the field schedulerName. We create two pods of db that ask for one
      named mine, which does not exist yet.
    predict:
      question: What happens to the pods?
      options: [The API server refuses them, The usual scheduler places them, They wait]
      answer: c
      feedback:
        a: The API server keeps no list of schedulers. To it, they are clients like any other.
        b: It takes only the pods that ask for default-scheduler.
    run:
      - apply:
          apiVersion: apps/v1
          kind: Deployment
          metadata: {name: db}
          spec:
            replicas: 2
            selector: {matchLabels: {app: db}}
            template:
              metadata: {labels: {app: db}}
              spec:
                schedulerName: mine
                nodeSelector: {disk: ssd}
                containers: [{name: db, image: redis}]
      - wait: 10s
      - {check: Both pods wait, that: {pods: {selector: app=db, count: 2, phase: Pending}}}
    explain: They wait, and there is not even an error. Any client that may bind pods can be their scheduler.

  - title: Ten lines
    focus: [node/worker-2]
    setup:
      - ssh: workstation
        run: |
          cat > mine.sh <<'END'
          # Binds every pod that waits for the scheduler named mine.
          waiting=spec.schedulerName=mine,spec.nodeName=
          names='jsonpath={.items[*].metadata.name}'
          for pod in $$(kubectl get pods --field-selector $waiting -o "$names"); do
            # The pods need a node with the label disk=ssd. Replace LABEL.
            nodes=$$(kubectl get nodes -l LABEL -o "$names")
            node=${nodes%% *}
            binding="metadata: {name: $pod}, target: {name: $node}"
            printf '%s\n' --- "{apiVersion: v1, kind: Binding, $binding}" | kubectl create -f -
          done
          END
    say: >
      A scheduler does three things: it lists the pods that wait, chooses a node for each, and sends
      the API server a Binding. mine.sh does that, but its choice of node is unfinished.
    task: |
      Complete it with `:nano mine.sh`.
      Then run it with `:sh mine.sh`.
    hints:
      - The pods ask for disk=ssd, and `kubectl get nodes -l` selects nodes by a label.
    solution:
      - {ssh: workstation, run: sed -i 's/-l LABEL/-l disk=ssd/' mine.sh && sh mine.sh}
    run:
      - {check: Both pods run, that: {pods: {selector: app=db, node: worker-2, ready: 2}}, within: 1m}
    slow: write
    explain: >
      That is a scheduler. The real one differs in degree: it watches instead of listing, has about
      twenty filters, and scores the nodes that pass them.

  - title: More pods
    spoilers: [say]
    focus: [node/worker-2]
    setup:
      - kubectl: scale deployment db --replicas=3
      - wait: 2s
    say: >
      db has been scaled to three pods, and the new one waits, because your script has ended. A real
      scheduler never ends: it repeats its work whenever something changes.
    task: Run it again with `:sh mine.sh`.
    hints:
      - Type the colon and the command, or click it, and press Enter.
    solution:
      - {ssh: workstation, run: sh mine.sh}
    run:
      - {check: Three pods run, that: {pods: {selector: app=db, ready: 3}}, within: 1m}
    explain: It bound only the new pod. It remembers nothing, because it reads all that it needs from the API server.

  - title: A real program
    say: |
      Any program can take a component's place. Start `orrery --serve`, and press ! for a shell in which KUBECONFIG is set. Run your own program there, or the real scheduler:
      ```
      kube-scheduler --kubeconfig $KUBECONFIG --secure-port 0
      ```
      It leads once you stop Orrery's own. `orrery manual roles` has the steps.
