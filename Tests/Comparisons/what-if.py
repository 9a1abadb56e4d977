#!/usr/bin/env python3
"""Compares `orrery what-if` with a disposable real control plane that has no kubelets.

    KUBECONFIG=FILE what-if.py record FOLDER    # eight minutes; needs kubectl
    what-if.py compare FOLDER ORRERY

`record` generates 20 clusters of four nodes, side by side: each has its own namespace, zones and node
label. It stands in for the kubelets, dumps each cluster, lets one node of each fall silent, and notes
which workloads stay short. `compare` imports each dump and asks `what-if` the same question.
"""
import datetime
import json
import random
import subprocess
import sys
import threading
import time
import urllib.error
import urllib.request

CLUSTERS = [f"c{number:02}" for number in range(1, 21)]
HOST, ZONE = "kubernetes.io/hostname", "topology.kubernetes.io/zone"
PRIORITIES = {"low": 10, "middle": 100, "high": 1000}
silent = set()


def now(form="%Y-%m-%dT%H:%M:%SZ"):
    return datetime.datetime.now(datetime.timezone.utc).strftime(form)


def api(path, method="GET", body=None):
    kind = "application/merge-patch+json" if method == "PATCH" else "application/json"
    request = urllib.request.Request(
        server + path, body and json.dumps(body).encode(), {"Content-Type": kind}, method=method)
    try:
        return json.load(urllib.request.urlopen(request))
    except urllib.error.HTTPError as error:
        if error.code not in (404, 409):
            raise SystemExit(f"{method} {path}: {error.read().decode()}")


def node(cluster, number, draw):
    name = f"{cluster}-n{number}"
    size = {"cpu": draw.choice(["2", "3", "4"]), "memory": "8Gi", "pods": "110"}
    labels = {HOST: name, ZONE: f"{cluster}-{'ab'[number % 2]}", "cluster": cluster,
              "disk": "ssd" if number == 0 or draw.random() < 0.4 else "hdd"}
    taints = [{"key": "batch", "effect": "NoSchedule"}] if number == 3 and draw.random() < 0.6 else []
    ready = {"type": "Ready", "status": "True", "lastHeartbeatTime": now(), "lastTransitionTime": now()}
    return {"metadata": {"name": name, "labels": labels}, "spec": {"taints": taints},
            "status": {"capacity": size, "allocatable": size, "conditions": [ready]}}


def workload(cluster, number, draw):
    rule = draw.choice(["plain", "apart", "near", "ssd", "zones", "hosts", "batch", "set"])
    name = f"{rule}-{number}"
    own = {"matchLabels": {"app": name}}
    required = "requiredDuringSchedulingIgnoredDuringExecution"
    requests = {"cpu": draw.choice(["250m", "500m", "750m", "1"])}
    spec = {"nodeSelector": {"cluster": cluster}, "priorityClassName": draw.choice(list(PRIORITIES)),
            "containers": [{"name": "app", "image": "example.com/app:1", "resources": {"requests": requests}}]}
    if rule == "apart":
        spec["affinity"] = {"podAntiAffinity": {required: [{"topologyKey": HOST, "labelSelector": own}]}}
    elif rule == "near":
        spec["affinity"] = {"podAffinity": {required: [{"topologyKey": ZONE, "labelSelector": own}]}}
    elif rule == "ssd":
        term = {"matchExpressions": [{"key": "disk", "operator": "In", "values": ["ssd"]}]}
        spec["affinity"] = {"nodeAffinity": {required: {"nodeSelectorTerms": [term]}}}
    elif rule in ("zones", "hosts"):
        spec["topologySpreadConstraints"] = [{
            "maxSkew": 1, "topologyKey": ZONE if rule == "zones" else HOST,
            "whenUnsatisfiable": "DoNotSchedule", "labelSelector": own}]
    elif rule == "batch":
        spec["tolerations"] = [{"key": "batch", "operator": "Exists"}]
    template = {"metadata": {"labels": {"app": name}}, "spec": spec}
    return "statefulsets" if rule == "set" else "deployments", {
        "metadata": {"name": name},
        "spec": {"replicas": draw.randint(1, 4), "selector": own, "template": template}}


def kubelets(nodes):
    leases, renewed = "/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases", 0

    def renewal():
        return {"spec": {"renewTime": now("%Y-%m-%dT%H:%M:%S.%fZ")}}

    for name in nodes:
        api(leases, "POST", {"metadata": {"name": name}, **renewal()})
    while True:
        if time.time() > renewed + 10:
            renewed = time.time()
            for name in set(nodes) - silent:
                api(f"{leases}/{name}", "PATCH", renewal())
        for pod in api("/api/v1/pods")["items"]:
            meta = pod["metadata"]
            path = f"/api/v1/namespaces/{meta['namespace']}/pods/{meta['name']}"
            if not pod["spec"].get("nodeName") or pod["spec"]["nodeName"] in silent:
                continue
            if "deletionTimestamp" in meta:
                api(path, "DELETE", {"gracePeriodSeconds": 0, "preconditions": {"uid": meta["uid"]}})
            elif pod["status"]["phase"] == "Pending":
                conditions = [{"type": name, "status": "True", "lastTransitionTime": now()}
                              for name in ("PodScheduled", "Initialized", "ContainersReady", "Ready")]
                api(path + "/status", "PATCH", {"status": {"phase": "Running", "conditions": conditions}})
        time.sleep(3)


def settle():
    """Waits until no pod has changed for 20 seconds, and returns the nodes of the working pods."""
    seen = None
    while True:
        pods = api("/api/v1/pods")["items"]
        versions = [pod["metadata"]["resourceVersion"] for pod in pods]
        if versions == seen:
            break
        seen = versions
        time.sleep(20)
    places = {}
    for pod in pods:
        meta, place = pod["metadata"], pod["spec"].get("nodeName")
        if place and place not in silent and "deletionTimestamp" not in meta:
            places.setdefault((meta["namespace"], meta["labels"]["app"]), []).append(place)
    return places


def record(folder):
    while not api("/api/v1/namespaces/kube-node-lease"):
        time.sleep(1)
    for name, value in PRIORITIES.items():
        api("/apis/scheduling.k8s.io/v1/priorityclasses", "POST", {"metadata": {"name": name}, "value": value})
    draws = {cluster: random.Random(cluster) for cluster in CLUSTERS}
    nodes = [node(cluster, number, draws[cluster]) for cluster in CLUSTERS for number in range(4)]
    for item in nodes:
        api("/api/v1/nodes", "POST", item)
    threading.Thread(target=kubelets, args=([n["metadata"]["name"] for n in nodes],), daemon=True).start()
    paths = {}
    for cluster in CLUSTERS:
        api("/api/v1/namespaces", "POST", {"metadata": {"name": cluster}})
    time.sleep(15)
    for cluster in CLUSTERS:
        for number in range(6):
            plural, item = workload(cluster, number, draws[cluster])
            path, name = f"/apis/apps/v1/namespaces/{cluster}/{plural}", item["metadata"]["name"]
            api(path, "POST", item)
            paths[cluster, name] = f"{path}/{name}"
    # Shrink each workload to what fits, so that none is short from the start.
    placed = settle()
    for key, path in paths.items():
        api(path, "PATCH", {"spec": {"replicas": len(placed.get(key, []))}})
    before, lost = settle(), {}
    for cluster in CLUSTERS:
        items = []
        for words in (["nodes", "-l", f"cluster={cluster}"], ["priorityclasses"],
                      ["deployments,replicasets,statefulsets,controllerrevisions,pods", "-n", cluster]):
            items += json.loads(subprocess.check_output(["kubectl", "get", "-o", "json"] + words))["items"]
        with open(f"{folder}/{cluster}.json", "w") as file:
            json.dump({"apiVersion": "v1", "kind": "List", "items": items}, file)
        # A node is drawn as often as it has pods.
        lost[cluster] = draws[cluster].choice(sorted(
            place for key, places in before.items() if key[0] == cluster for place in places))
    silent.update(lost.values())
    time.sleep(375)
    after = settle()
    dead = {item["metadata"]["name"] for item in api("/api/v1/nodes")["items"]
            if any(taint["effect"] == "NoExecute" for taint in item["spec"].get("taints", []))}
    if dead != silent:
        raise SystemExit(f"these nodes are not in the intended state: {sorted(dead ^ silent)}")
    short = {cluster: {"node": lost[cluster], "short": sorted(
        key[1] for key, places in before.items() if key[0] == cluster and len(after.get(key, [])) < len(places))}
        for cluster in CLUSTERS}
    with open(f"{folder}/real.json", "w") as file:
        json.dump(short, file, indent=1)
    with open(f"{folder}/pods-after.json", "w") as file:
        json.dump(api("/api/v1/pods"), file)


def compare(folder, orrery):
    differences = 0
    for cluster, real in json.load(open(f"{folder}/real.json")).items():
        copy = f"{folder}/{cluster}-import.yaml"
        subprocess.run([orrery, "import", f"{folder}/{cluster}.json", "--to", copy, "--force"],
                       check=True, capture_output=True)
        report = json.loads(subprocess.check_output([orrery, "what-if", copy, "--output", "json"]))
        failure = next(f for f in report["failures"] if f["target"] == "node/" + real["node"])
        short = sorted(w["name"] for w in failure["workloads"] if not w["recovers"])
        differences += short != real["short"]
        print(real["node"], f"same: {short}" if short == real["short"] else
              f"DIFFERS: real {real['short']}, Orrery {short}", flush=True)
    return differences


if sys.argv[1:2] == ["record"] and len(sys.argv) == 3:
    proxy = subprocess.Popen(["kubectl", "proxy", "--port=0"], stdout=subprocess.PIPE, text=True)
    server = "http://" + proxy.stdout.readline().split()[-1]
    try:
        record(sys.argv[2])
    finally:
        proxy.terminate()
elif sys.argv[1:2] == ["compare"] and len(sys.argv) == 4:
    sys.exit(1 if compare(*sys.argv[2:]) else 0)
else:
    sys.exit(__doc__)
