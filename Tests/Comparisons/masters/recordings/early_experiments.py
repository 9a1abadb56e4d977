"""The first two rounds of experiments, in the format and on the cluster of experiments.py.

The balancer checks only the port, except in balancer-healthz.
"""

A, B, C = "master-1", "master-2", "master-3"
AT_A = "--endpoints https://10.1.0.2:2379"
WORKERS = ["worker-1", "worker-2", "worker-3"]


def look(second: int, servers: list[str]) -> list[tuple[str, str]]:
    """Pairs of where to ask (lb, or one master's API server) and what."""
    asks = []
    for server in servers:
        asks.append((server, "kubectl get pods"))
        asks.append((server, "kubectl get deployment web"))
        asks.append((server, f"kubectl create configmap {server}-{second}"))
        asks.append((server, "kubectl get --raw /readyz"))
        asks.append((server, "kubectl get cs"))
    asks.append((servers[-1], "kubectl get leases -n kube-system"))
    asks.append((servers[-1], "kubectl get endpoints kubernetes"))
    asks.append((servers[-1], "kubectl get nodes"))
    asks.append(("lb", "etcdctl endpoint status"))
    asks.append(("lb", "etcdctl endpoint health"))
    asks.append(("lb", "etcdctl member list"))
    return asks


ADD_FOURTH = "etcdctl member add four --peer-urls https://10.1.0.9:2380"
ADD_FIFTH = "etcdctl member add five --peer-urls https://10.1.0.10:2380"
REMOVE_FOURTH = f"etcdctl member remove ID4 {AT_A}"
READ_MAPS = ["kubectl get configmaps", "kubectl get configmap old", "kubectl get configmap new"]
RESTART_API_SERVERS = [
    f"fault {effect} {master} kube-apiserver"
    for effect in ("stop", "start") for master in (A, B, C)
]
SAVE_AND_CHANGE = [
    (0, f"etcdctl snapshot save $TMPDIR/backup.db {AT_A}"),
    (5, "kubectl create configmap new", "kubectl delete configmap old",
     "kubectl scale deployment web --replicas 5"),
]

EXPERIMENTS = {
    # The first round was written down before either side ran it.
    "follower-off": [
        (0, "look lb"),
        (10, f"fault off {C}"),
        (25, "look lb"),
        (80, "look lb"),
        (95, f"fault on {C}"),
        (140, "look lb"),
    ],
    "leader-off": [
        (0, f"fault off {A}"),
        (1, f"look {B}"),
        (30, "look lb"),
        (85, "look lb"),
        (100, f"fault on {A}"),
        (145, "look lb"),
    ],
    "two-off": [
        (0, f"fault off {B} {C}"),
        (15, "look lb"),
        (150, "look lb"),
        (240, "look lb"),
        (270, f"fault on {B} {C}"),
        (350, "look lb"),
    ],
    "all-off": [
        (0, f"fault off {A} {B} {C}"),
        (15, "look lb"),
        (80, f"fault on {A} {B} {C}"),
        (160, "look lb"),
    ],
    # The leader is cut off from the other two masters only.
    "leader-cut": [
        (0, f"fault cut {A} {B} {C}"),
        (15, f"look {A} {B}"),
        (150, f"look {A} {B}"),
        (220, f"fault heal {A} {B} {C}"),
        (300, "look lb"),
    ],
    "etcd-stopped": [
        (0, f"fault stop {A} etcd"),
        (15, f"look {A} {B}"),
        (150, f"look {A} {B}"),
        (220, f"fault start {A} etcd"),
        (300, "look lb"),
    ],
    "apiserver-stopped": [
        (0, f"fault stop {A} kube-apiserver"),
        (30, f"look {A} lb"),
        (85, "look lb"),
        (95, f"fault start {A} kube-apiserver"),
        (140, "look lb"),
    ],
    # The scheduler is paused for longer than its Lease lasts.
    "scheduler-paused": [
        (0, f"fault pause {A} kube-scheduler"),
        (1, "kubectl run solo --image nginx"),
        (5, f"look {A}"),
        (40, f"fault resume {A} kube-scheduler"),
        (70, "look lb"),
    ],
    "graceful": [
        (0, f"fault terminate {A} kube-scheduler"),
        (10, f"fault terminate {A} kube-controller-manager"),
        (40, f"look {A}"),
        (50, f"fault terminate {A} kube-apiserver"),
        (70, f"fault terminate {A} etcd"),
        (80, "look lb"),
        (120, "kubectl get nodes"),
    ],
    "workers-cut": [
        (0, *(f"fault cut {worker}" for worker in WORKERS)),
        (70, "look lb"),
        (120, *(f"fault heal {worker}" for worker in WORKERS)),
        (160, "look lb"),
    ],
    # `fill` writes to etcd until it reaches its quota.
    "nospace": [
        (0, "fill"),
        (15, "look lb"),
        (25, "etcdctl alarm list", "etcdctl put a b", "kubectl delete configmap old",
         "kubectl scale deployment web --replicas 4"),
        (100, "look lb"),
        (110, "etcdctl del --prefix /fill", "etcdctl compact REVISION --physical",
         "etcdctl defrag", "kubectl create configmap early", "etcdctl alarm disarm"),
        (160, "look lb"),
    ],
    # The added member never starts.
    "member-add": [
        (0, ADD_FOURTH),
        (10, "look lb"),
        (20, ADD_FIFTH, f"etcdctl member remove ID3 {AT_A}"),
        (30, f"fault stop {C} etcd"),
        (40, REMOVE_FOURTH, f"etcdctl put a b {AT_A}", "etcdctl endpoint status"),
        (70, f"fault start {C} etcd"),
        (90, REMOVE_FOURTH),
        (125, "look lb"),
    ],
    "member-remove": [
        (0, f"etcdctl member remove ID3 {AT_A}"),
        (15, f"look {C} {A}"),
        (85, f"look {A}"),
    ],
    # `restore` puts the snapshot on every member, while the API servers keep running.
    "restore": [
        *SAVE_AND_CHANGE,
        (60, "restore"),
        (85, *READ_MAPS, "look lb"),
        (170, *READ_MAPS, "look lb"),
    ],
    "etcd-quorum": [
        (0, f"fault stop {B} etcd", f"fault stop {C} etcd"),
        (5, f"look {A}"),
        (70, f"fault start {B} etcd", f"fault start {C} etcd"),
        (140, "look lb"),
    ],

    # The second round was added after the first results, to test what lessons and drills say.
    "balancer": [
        (0, f"fault stop {A} etcd"),
        (20, *(f"kubectl get configmap old --request-timeout {4000 + n}ms" for n in range(9))),
        (50, f"look {A}"),
    ],
    "restore-restart": [
        *SAVE_AND_CHANGE,
        (60, "restore", *RESTART_API_SERVERS),
        (100, *READ_MAPS, "look lb"),
        (110, "kubectl scale deployment web --replicas 4"),
        (125, "kubectl get pods"),
        (200, "look lb"),
    ],
    "restore-bump": [
        *SAVE_AND_CHANGE,
        (30, "restore --bump-revision 1000000000 --mark-compacted"),
        (60, *READ_MAPS, "look lb"),
    ],
    "member-add-fail": [
        (0, ADD_FOURTH),
        (10, f"fault stop {C} etcd"),
        (20, REMOVE_FOURTH, f"etcdctl put a b {AT_A}", "etcdctl endpoint status"),
        (40, f"fault start {C} etcd"),
        (55, REMOVE_FOURTH),
        (65, f"fault stop {C} etcd"),
        (75, f"etcdctl member remove ID2 {AT_A}", f"{ADD_FIFTH} {AT_A}",
         f"etcdctl put a c {AT_A}"),
    ],
    "one-link": [
        (0, f"fault cut {A} {C}"),
        (20, "etcdctl endpoint status", "etcdctl endpoint health", "etcdctl move-leader ID2"),
        (45, f"look {C}"),
    ],
    "apiserver-paused": [
        (0, f"fault pause {A} kube-apiserver"),
        (25, f"look {A} {B}"),
        (190, "look lb"),
    ],
    "no-etcd-reads": [
        (0, f"fault stop {B} etcd", f"fault stop {C} etcd"),
        (3, f"look {A}"),
        (12, "kubectl version", "kubectl get --raw /version", "kubectl get --raw /livez/ping",
         "kubectl get --raw /readyz/etcd", "kubectl auth whoami", "kubectl auth can-i get pods",
         "kubectl api-resources --api-group batch",
         "kubectl get --raw /api/v1/namespaces/default/secrets?resourceVersion=0"),
    ],
}
# These repeat another's steps with a different setting.
EXPERIMENTS["balancer-healthz"] = EXPERIMENTS["balancer"]
EXPERIMENTS["restore-quick"] = EXPERIMENTS["restore"]
