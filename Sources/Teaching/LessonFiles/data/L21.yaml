apiVersion: orrery/v1
kind: Lesson
metadata:
  name: L21
  title: Who may do what
  description: Grant a user just enough with RBAC, then take the scheduler's permissions away.
  minutes: 10
  level: intermediate
cluster: {masters: 1, workers: 2, turns: true}
scenes:
  - title: A new user
    stage: [masters, kubectl, api-server, access]
    focus: [API server]
    say: Jane has just joined the team. We act as her with --as jane and create a pod.
    predict:
      question: Which step stops the request?
      options: [Authentication, Authorization, Admission, None]
      answer: b
      feedback:
        a: Authentication only establishes who is asking, and that succeeded.
        c: Admission comes after authorization, so the request never reached it.
        d: A new user may create nothing until a role is bound to her.
    run:
      - {kubectl: run web --image=nginx --as jane, exitCode: 1, output: cannot create}
      - {check: There is no pod, that: {object: {kind: pod, name: web, present: false}}}
    slow: write
    explain: >
      The API server knows who Jane is, but no rule allows this, so it answers 403. RBAC only
      grants: everything else is forbidden.

  - title: A role
    focus: [pod-reader]
    say: We create the Role pod-reader, which allows get and list on pods in the default namespace.
    predict:
      question: Can Jane list pods now?
      options: ["Yes", "No"]
      answer: b
      feedback:
        a: Nothing connects the Role to Jane yet.
    run:
      - kubectl: create role pod-reader --verb=get,list --resource=pods
      - {kubectl: auth can-i list pods --as jane, exitCode: 1, show: true}
      - {check: Jane still cannot list pods, that: {user: jane, cannot: list pods}}
    explain: A role is only a list of rules. It takes a binding to give them to somebody.

  - title: Just enough access
    spoilers: [say, task]
    focus: [jane, RoleBinding]
    say: Jane needs the Role's permissions, and no others.
    task: Let Jane list pods in this namespace only.
    hints:
      - Try :get pods --as jane, and then :why request.
      - "A RoleBinding gives a Role to a user: :create rolebinding NAME"
      - Add --role=pod-reader and --user=jane to that command.
    solution:
      - kubectl: create rolebinding jane-reads --role=pod-reader --user=jane
    run:
      - {check: Jane can list pods, that: {user: jane, can: list pods}, within: 2s}
      - {check: She can only read them, that: {user: jane, canOnly: [get pods, list pods]}}
      - check: She cannot list those of kube-system
        that: {user: jane, cannot: list pods, namespace: kube-system}
    explain: A RoleBinding applies in its own namespace. A ClusterRoleBinding applies in all of them.

  - title: Promoting yourself
    focus: [API server]
    setup:
      - kubectl: create rolebinding jane-admin --clusterrole=admin --user=jane
    say: >
      Jane is now an admin of this namespace, so she may create RoleBindings. She binds
      cluster-admin to herself.
    predict:
      question: Is the binding created?
      options: ["Yes", "No"]
      answer: b
      shown: [b, a]
      feedback:
        a: Then anyone who may create bindings could give themselves any permission.
    run:
      - kubectl: create rolebinding promotion --clusterrole=cluster-admin --user=jane --as jane
        exitCode: 1
        output: not currently held
      - check: There is no such binding
        that: {object: {kind: rolebinding, name: promotion, present: false}}
    slow: write
    explain: The request is authorized, but users can only grant permissions that they already have.

  - title: A binding is deleted
    stage: [masters, workers, api-server, scheduler, decision]
    focus: [scheduler, pod/web]
    say: We delete the ClusterRoleBinding system:kube-scheduler, then create a pod as the administrator.
    predict:
      question: What happens to the pod?
      options: [It runs, It stays Pending, It is refused]
      answer: b
      feedback:
        a: The scheduler is a user too, and needs permission to bind a pod to a node.
        c: Only the scheduler lost its permissions. You can still create pods.
    run:
      - kubectl: delete clusterrolebinding system:kube-scheduler
      - wait: 1s
      - kubectl: run web --image=nginx
      - wait: 15s
      - check: The pod has no node
        that: {field: {kind: pod, name: web, path: spec.nodeName, exists: false}}
    explain: The scheduler chooses a node, but its request to bind the pod is forbidden.

  - title: The API server restarts
    stage: [masters, workers, api-server, scheduler, kubelet]
    focus: [pod/web]
    say: Nobody recreates the binding. We only kill the API server, and it restarts.
    predict:
      question: What happens to the pod?
      options: [It runs, It stays Pending]
      answer: a
      feedback:
        b: It would if you had made the binding, but this is one of the defaults.
    run:
      - kill: process/master-1/kube-apiserver
      - check: The binding is back
        that: {object: {kind: clusterrolebinding, name: "system:kube-scheduler"}}
        within: 1m
      - {check: The pod runs, that: {pods: {name: web, ready: 1}}, within: 3m}
    explain: >
      Whenever it starts, an API server repairs the default roles and bindings. It does not restore
      the ones that you created.
