#!/usr/bin/env python3
"""Runs scenarios against a disposable real control plane that has no kubelets.

    KUBECONFIG=FILE workloads.py Tests/Running/ScenariosTests/Data/Workloads/*.yaml

Each scenario gets a namespace. The script stands in for three kubelets: a pod starts after a second,
and follows `sleep N` and `exit N` in its command. Output is compared ignoring case, because
Kubernetes 1.34 and 1.36 capitalise StatefulSet events differently. Needs kubectl and PyYAML.
"""
import json
import os
import re
import shlex
import subprocess
import sys
import threading
import time
import urllib.error
import urllib.request
from concurrent.futures import ThreadPoolExecutor

import yaml

NODES = ["master-1", "worker-1", "worker-2"]


def api(method, path, body=None):
    kind = "application/strategic-merge-patch+json" if method == "PATCH" else "application/json"
    data = body and json.dumps(body).encode()
    request = urllib.request.Request(f"{server}/api/v1/{path}", data, {"Content-Type": kind}, method=method)
    try:
        return json.load(urllib.request.build_opener(urllib.request.ProxyHandler({})).open(request))
    except urllib.error.HTTPError as error:
        if error.code not in (404, 409, 422):  # The pod was deleted or replaced meanwhile.
            raise


def now():
    return time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime())


def report(pod, path, code):
    """Marks the pod as running, or as ended with this exit code."""
    runs = code is None
    state = {"running": {}} if runs else {"terminated": {"exitCode": code, "finishedAt": now()}}
    container = {"name": pod["spec"]["containers"][0]["name"], "ready": runs, "state": state}
    api("PATCH", path + "/status", {"metadata": {"uid": pod["metadata"]["uid"]}, "status": {
        "phase": "Running" if runs else "Failed" if code else "Succeeded",
        "conditions": [{"type": "Ready", "status": str(runs), "lastTransitionTime": now()}],
        "containerStatuses": [container]}})


def sync(pod, age):
    meta, spec, phase = pod["metadata"], pod["spec"], pod["status"]["phase"]
    path = f"namespaces/{meta['namespace']}/pods/{meta['name']}"
    command = re.search(r"(sleep|exit) (\d+)", " ".join(spec["containers"][0].get("command", [])))
    if "nodeName" not in spec:
        if "claimName" in json.dumps(spec):  # Nothing provisions volumes here.
            api("POST", path + "/binding", {"metadata": {"name": meta["name"]}, "target": {"name": NODES[1]}})
    elif "deletionTimestamp" in meta:
        if phase == "Running":
            report(pod, path, 137 if command else 0)
        api("DELETE", path, {"gracePeriodSeconds": 0, "preconditions": {"uid": meta["uid"]}})
    elif phase == "Pending" and age > 1:
        report(pod, path, None)
    elif phase == "Running" and command and (command[1] == "exit" or age > 1 + int(command[2])):
        report(pod, path, int(command[2]) if command[1] == "exit" else 0)


def kubelets():
    first_seen = {}
    while True:
        for node in NODES:
            api("PATCH", f"nodes/{node}/status", {"status": {
                "allocatable": {"cpu": "8", "memory": "8Gi", "pods": "110"},
                "conditions": [{"type": "Ready", "status": "True", "lastHeartbeatTime": now()}]}})
        for _ in range(20):
            for pod in api("GET", "pods")["items"]:
                sync(pod, time.time() - first_seen.setdefault(pod["metadata"]["uid"], time.time()))
            time.sleep(0.5)


def play(file):
    scenario = yaml.safe_load(open(file))
    name, log, failures = scenario["metadata"]["name"], "", 0
    api("POST", "namespaces", {"metadata": {"name": name}})
    time.sleep(8)
    for step in scenario["timeline"]:
        if "wait" in step:
            time.sleep(int(step["wait"].rstrip("s")))
            continue
        objects = step.get("apply", [])
        line = step.get("kubectl", "apply -f -")
        result = subprocess.run(
            ["kubectl", "-n", name, *shlex.split(line)], text=True, timeout=180,
            input=yaml.dump_all(objects if isinstance(objects, list) else [objects]),
            stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
        log += f"$ {line}\n{result.stdout.rstrip()}\n"
        if result.returncode != step.get("exitCode", 0) or step.get("output", "").lower() not in result.stdout.lower():
            log += f"MISMATCH: expected {step}\n"
            failures += 1
    print(f"# {name}: {failures} mismatches\n{log}", flush=True)
    return failures


if "KUBECONFIG" not in os.environ or len(sys.argv) < 2:
    sys.exit(__doc__)
proxy = subprocess.Popen(["kubectl", "proxy", "--port=0"], stdout=subprocess.PIPE, text=True)
try:
    server = "http://" + proxy.stdout.readline().split()[-1]
    if api("GET", "nodes")["items"]:
        sys.exit("this cluster has nodes; use an empty control plane")
    for node in NODES:
        taints = [{"key": "node-role.kubernetes.io/control-plane", "effect": "NoSchedule"}]
        api("POST", "nodes", {"metadata": {"name": node}, "spec": {"taints": taints if node == NODES[0] else []}})
    threading.Thread(target=kubelets, daemon=True).start()
    sys.exit(any(list(ThreadPoolExecutor(len(sys.argv)).map(play, sys.argv[1:]))))
finally:
    proxy.terminate()
