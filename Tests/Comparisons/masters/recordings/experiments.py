"""Ten experiments on a control plane, written down before either side ran them.

Each is a list of (second, step...). Steps run in turn, except that `look SERVER...` asks its
questions side by side and does not wait. The cluster has three masters, three workers, a Deployment
`web` of three pods and a ConfigMap `old`. Its balancer checks /healthz. At first master-1 leads the
controllers and the scheduler, and the first member leads etcd. IDn is the ID of the nth member.
"""

A, B, C = "master-1", "master-2", "master-3"
AT_A = "--endpoints https://10.1.0.2:2379"


def look(second: int, servers: list[str]) -> list[tuple[str, str]]:
    """Pairs of where to ask (lb, or one master's API server) and what."""
    asks = []
    for server in servers:
        asks.append((server, "kubectl get deployment web"))
        asks.append((server, f"kubectl create configmap {server}-{second}"))
        asks.append((server, "kubectl get --raw /livez"))
    asks.append((servers[-1], "kubectl get cs"))
    asks.append((servers[-1], "kubectl get endpoints kubernetes"))
    asks.append(("lb", "etcdctl endpoint health"))
    return asks


def on_masters(effect: str, component: str) -> list[str]:
    return [f"fault {effect} {master} {component}" for master in (A, B, C)]


EXPERIMENTS = {
    # etcd's leader freezes with its connections open, and wakes while requests wait for it.
    "etcd-paused": [
        (0, f"fault pause {A} etcd"),
        (8, f"look {A}"),
        (30, "kubectl create configmap meanwhile", "etcdctl endpoint status"),
        (52, f"fault resume {A} etcd"),
        (75, "look lb"),
    ],
    # A healthy master is out of reach of the balancer and the client.
    "balancer-cut": [
        (0, f"fault cut {A} lb"),
        (20, f"look {A} lb"),
        (60, "kubectl get nodes", "kubectl get leases -n kube-system", f"fault heal {A} lb"),
    ],
    # Every API server is killed, and only one returns.
    "apiservers-stopped": [
        (0, *on_masters("stop", "kube-apiserver")),
        (12, "look lb"),
        (15, "kubectl delete configmap old", "kubectl scale deployment web --replicas 4"),
        (45, f"fault start {B} kube-apiserver"),
        (85, "look lb"),
    ],
    # Without a controller manager, the API accepts changes and nothing acts on them.
    "controllers-stopped": [
        (0, *on_masters("stop", "kube-controller-manager")),
        (5, "kubectl scale deployment web --replicas 4", "kubectl create namespace fresh",
         "kubectl run solo --image nginx -n fresh", "look lb"),
        (20, f"fault start {C} kube-controller-manager"),
        (65, "kubectl get pods", "kubectl run solo --image nginx -n fresh"),
    ],
    # A learner that never starts does not count towards the quorum.
    "learner": [
        (0, f"etcdctl member add four --learner --peer-urls https://10.1.0.9:2380 {AT_A}"),
        (8, "etcdctl member list", f"etcdctl member promote ID4 {AT_A}",
         f"etcdctl member add five --learner --peer-urls https://10.1.0.10:2380 {AT_A}",
         f"etcdctl move-leader ID4 {AT_A}"),
        (20, f"fault stop {C} etcd"),
        (28, f"etcdctl put a b {AT_A}", f"etcdctl member remove ID4 {AT_A}",
         f"fault start {C} etcd"),
    ],
    # A member is replaced. `rejoin` starts it empty, with --initial-cluster-state=existing.
    "member-replace": [
        (0, f"fault stop {C} etcd"),
        (8, f"etcdctl member remove ID3 {AT_A}"),
        (15, f"etcdctl member add {C} --peer-urls https://10.1.0.4:2380 {AT_A}",
         f"etcdctl member list {AT_A}"),
        (22, f"rejoin {C}"),
        (65, f"look {C}", "etcdctl member list"),
    ],
    # Two masters are lost, and the third restarts its etcd with --force-new-cluster.
    "force-new-cluster": [
        (0, f"fault off {B} {C}"),
        (20, "kubectl create configmap early", f"etcdctl get a --consistency s {AT_A}"),
        (30, f"force-new-cluster {A}"),
        (60, "look lb", "etcdctl member list", "kubectl get configmap old"),
        (140, "kubectl get nodes", f"etcdctl endpoint status {AT_A}"),
    ],
    # External etcd, of which every API server knows all three members: the leader loses power.
    "external-leader-off": [
        (0, "fault off etcd-1"),
        (10, f"look {A}"),
        (70, "look lb", "etcdctl endpoint status"),
        (100, "fault on etcd-1"),
    ],
    # External etcd loses one member and then its quorum.
    "external-quorum": [
        (0, "fault stop etcd-3 etcd"),
        (5, f"look {C}"),
        (30, "fault stop etcd-2 etcd"),
        (45, f"look {A}", "kubectl create configmap balanced"),
        (85, "fault start etcd-2 etcd", "fault start etcd-3 etcd"),
        (125, "look lb"),
    ],
    # With external etcd, one master of three is enough.
    "external-two-off": [
        (0, f"fault off {A} {B}"),
        (35, "look lb", "kubectl get leases -n kube-system"),
        (95, "kubectl get nodes", "etcdctl member list"),
    ],
}
