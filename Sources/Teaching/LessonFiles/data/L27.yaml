apiVersion: orrery/v1
kind: Lesson
metadata:
  name: L27
  title: Settings and secrets
  description: Give a pod its settings, and predict when it sees a change to them.
  minutes: 8
  level: beginner
cluster: {masters: 1, workers: 2, turns: true}
scenes:
  - title: Settings outside the image
    stage: [application, configmaps]
    focus: [settings]
    setup:
      - apply:
          apiVersion: apps/v1
          kind: Deployment
          metadata: {name: shop}
          spec:
            selector: {matchLabels: {app: shop}}
            template:
              metadata: {labels: {app: shop}}
              spec:
                containers:
                  - name: shop
                    image: nginx
                    envFrom: [{configMapRef: {name: settings}}]
                    volumeMounts: [{name: files, mountPath: /etc/shop}]
                volumes: [{name: files, configMap: {name: settings}}]
      - wait: 5s
      - let: {pod: {podName: app=shop}}
    say: >
      One image should run everywhere, so its settings live apart, in a [[ConfigMap]]. The pod of shop
      needs one named settings. There is none, so the pod cannot start.
    task: Type `:kubectl create configmap settings --from-literal=COLOR=red`.
    hints:
      - Type the command, or click it, and press Enter.
    solution:
      - kubectl: create configmap settings --from-literal=COLOR=red
    run:
      - check: The ConfigMap settings has COLOR=red
        that: {field: {kind: configmap, name: settings, path: data.COLOR, equals: red}}
      - {check: shop is ready, that: {pods: {selector: app=shop, ready: 1}}, within: 3m}
      - {kubectl: exec deploy/shop -- printenv COLOR, output: red, show: true}
    explain: >
      The kubelet kept trying. It read the ConfigMap from the API server, and started the container
      with the variable COLOR.

  - title: A setting changes
    focus: [red, blue]
    say: >
      shop gets COLOR twice: as a variable, and as a file in a [[volume]], a folder that is put into
      the pod. We change it to blue, as `kubectl edit` would, and wait two minutes.
    predict:
      question: Where does the pod see blue?
      options: [In the file, In the variable, In both, In neither]
      answer: a
      feedback:
        b: A process gets its variables once, when it starts.
        c: A process gets its variables once, when it starts.
        d: The kubelet refreshes the files, about once a minute.
    run:
      - kubectl: 'patch configmap settings -p ''{"data":{"COLOR":"blue"}}'''
      - wait: 2m
      - {kubectl: exec deploy/shop -- cat /etc/shop/COLOR, output: blue, show: true}
      - {kubectl: exec deploy/shop -- printenv COLOR, output: red, show: true}
      - {check: The pod is the same, that: {pods: {name: $(pod), ready: 1}}}
    explain: The kubelet rewrote the file. No controller restarts a pod because its ConfigMap has changed.

  - title: Make it count
    spoilers: [say]
    focus: [blue]
    say: The variable is still red, and only a new container gets a new one.
    task: Get shop to run with COLOR=blue.
    hints:
      - A Deployment replaces its pods in a rollout.
      - Type :kubectl rollout restart deployment shop.
    solution:
      - kubectl: rollout restart deployment shop
    run:
      - {check: The old pod is gone, that: {object: {kind: pod, name: $(pod), present: false}}, within: 2m}
      - {check: shop is ready, that: {pods: {selector: app=shop, ready: 1}}, within: 1m}
      - {kubectl: exec deploy/shop -- printenv COLOR, output: blue, show: true}
    explain: >
      The new pod read the ConfigMap afresh. Many teams give each version of a ConfigMap a new name,
      so that changing it starts a rollout.

  - title: A password
    stage: [application, configmaps, secrets]
    focus: [Secret db, swordfish]
    setup:
      - kubectl: create secret generic db --from-literal=password=swordfish
      - kubectl: set env deployment/shop --from=secret/db
      - wait: 1m
    say: >
      A password goes into a [[Secret]], which pods read in the same two ways. shop now gets the one
      named db as a variable. kubectl shows its password as c3dvcmRmaXNo.
    predict:
      question: Who can turn that back into the password?
      options: [Only the API server, Only a kubelet, Anybody]
      answer: c
      shown: [a, b, {c: Anybody who sees it}]
      feedback:
        a: It takes no key. This is base64, an encoding.
        b: It takes no key. This is base64, an encoding.
    run:
      - ssh: workstation
        run: kubectl get secret db -o jsonpath={.data.password} | base64 -d
        output: swordfish
        show: true
      - {check: The Secret is stored, that: {object: {kind: secret, name: db}}}
    explain: >
      That text is base64, which one command undoes. So a Secret hides nothing from those who may read
      it. Guard etcd and its snapshots, and have the API server encrypt Secrets.

  - title: Why a Secret, then?
    edition: 2
    focus: [blue, Forbidden]
    setup:
      - kubectl: create rolebinding jane --clusterrole=view --user=jane
    say: >
      Access is granted kind by kind. Jane has the usual permission to look around, named
      view. She asks for the ConfigMap settings, and for the Secret db.
    predict:
      question: What does she get?
      options: [Both, Only the ConfigMap, Neither]
      answer: b
      shown: [b, a, c]
      feedback:
        a: view covers nearly every kind, but leaves out Secrets.
        c: Settings are meant to be seen, so view covers them.
    run:
      - {kubectl: "get configmap settings --as jane -o jsonpath={.data.COLOR}", output: blue, show: true}
      - {kubectl: get secret db --as jane, exitCode: 1, output: Forbidden, show: true}
      - {check: Jane may not read Secrets, that: {user: jane, cannot: get secrets}}
    explain: A Secret is a kind of its own so that fewer users may read it.
