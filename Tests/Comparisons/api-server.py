#!/usr/bin/env python3
"""Compares `orrery serve` with a real control plane in one run, and checks every answer.

Needs Linux, an optimised build with the gateways, and on PATH: etcd, kube-apiserver,
kube-controller-manager, kube-scheduler and openssl. Orrery writes nothing to disk, so etcd's data
is on tmpfs. Both have one master and take turns. One client sends one request at a time, as JSON over
HTTP/1.1. The pods name a scheduler that does not exist, so they stay Pending on both.
"""
import argparse
import base64
import contextlib
import http.client
import json
import re
import secrets
import socket
import ssl
import statistics
import subprocess
import sys
import tempfile
import time
from pathlib import Path

NAMESPACE = "/api/v1/namespaces/default"


def check(condition, message):
    if not condition:
        sys.exit(f"wrong answer: {message}")


def free_ports(count):
    with contextlib.ExitStack() as stack:
        return [stack.enter_context(socket.create_server(("127.0.0.1", 0))).getsockname()[1] for _ in range(count)]


class Cluster:
    def __init__(self, folder):
        self.folder, self.processes, self.headers = Path(folder), [], {"Content-Type": "application/json"}

    def spawn(self, *command):
        if not self.processes:
            self.started = time.perf_counter()
        with open(self.folder / "log", "a") as log:
            self.processes.append(subprocess.Popen(command, cwd=self.folder, stdout=log, stderr=log))

    def wait(self, condition):
        """Returns the seconds from the start until the condition holds."""
        while time.perf_counter() < self.started + 180 and all(p.poll() is None for p in self.processes):
            with contextlib.suppress(OSError, http.client.HTTPException):
                if condition():
                    return time.perf_counter() - self.started
            time.sleep(0.01)
        sys.exit("the cluster did not start:\n" + (self.folder / "log").read_text()[-2000:])

    def answers(self, path):
        self.connection = http.client.HTTPSConnection("127.0.0.1", self.port, context=self.tls, timeout=120)
        return self.request("GET", path)[0] == 200

    def request(self, method, path, body=None):
        data = body and json.dumps(body).encode()
        start = time.perf_counter()
        self.connection.request(method, path, data, self.headers)
        response = self.connection.getresponse()
        return response.status, response.read(), (time.perf_counter() - start) * 1000

    def memory(self, field):
        statuses = (Path(f"/proc/{p.pid}/status").read_text() for p in self.processes)
        return sum(int(re.search(field + r":\s+(\d+)", status)[1]) for status in statuses) / 1024

    def close(self):
        for process in self.processes:
            process.kill()
            process.wait()


def start_orrery(cluster, binary, *flags):
    (cluster.folder / "empty.yaml").write_text("apiVersion: v1\nkind: Namespace\nmetadata: {name: empty}\n")
    cluster.spawn(binary, "serve", "empty.yaml", "--masters=1", "--workers=1", "--listen=127.0.0.1:0",
                  "--etcd-listen=127.0.0.1:0", "--kubeconfig=config", *flags)
    cluster.wait((cluster.folder / "config").exists)
    config = (cluster.folder / "config").read_text()
    authority, certificate, key = (base64.b64decode(re.search(name + r"-data: (\S+)", config)[1]).decode()
                                   for name in ("authority", "client-certificate", "client-key"))
    (cluster.folder / "client.pem").write_text(certificate + key)
    cluster.tls = ssl.create_default_context(cadata=authority)
    cluster.tls.load_cert_chain(cluster.folder / "client.pem")
    # The last server is the master's own port: the real one has no load balancer either.
    cluster.port = int(re.findall(r"server: .*:(\d+)", config)[-1])
    return cluster.wait(lambda: cluster.answers(NAMESPACE))


def start_real(cluster):
    subprocess.run("openssl req -x509 -newkey rsa:2048 -nodes -keyout key -out cert -subj /CN=real "
                   "-addext subjectAltName=IP:127.0.0.1".split(), cwd=cluster.folder, check=True, capture_output=True)
    cluster.port, client, peer = free_ports(3)
    etcd, token = f"http://127.0.0.1:{client}", secrets.token_hex(16)
    cluster.headers["Authorization"] = "Bearer " + token
    cluster.tls = ssl.create_default_context(cafile=cluster.folder / "cert")
    (cluster.folder / "tokens").write_text(f"{token},admin,admin,system:masters\n")
    (cluster.folder / "config").write_text(json.dumps({
        "clusters": [{"name": "c", "cluster": {"server": f"https://127.0.0.1:{cluster.port}",
                                               "certificate-authority": "cert"}}],
        "users": [{"name": "u", "user": {"token": token}}],
        "contexts": [{"name": "c", "context": {"cluster": "c", "user": "u"}}], "current-context": "c"}))
    cluster.spawn("etcd", "--listen-client-urls", etcd, "--advertise-client-urls", etcd,
                  "--listen-peer-urls", f"http://127.0.0.1:{peer}")
    cluster.spawn("kube-apiserver", f"--etcd-servers={etcd}", f"--secure-port={cluster.port}",
                  "--bind-address=127.0.0.1", "--advertise-address=127.0.0.1", "--endpoint-reconciler-type=none",
                  "--tls-cert-file=cert", "--tls-private-key-file=key", "--token-auth-file=tokens",
                  "--authorization-mode=Node,RBAC", "--service-cluster-ip-range=10.96.0.0/12",
                  "--service-account-key-file=key", "--service-account-signing-key-file=key",
                  "--service-account-issuer=https://kubernetes.default.svc")
    first = cluster.wait(lambda: cluster.answers(NAMESPACE))
    cluster.wait(lambda: cluster.answers("/readyz"))
    for program in ("kube-controller-manager", "kube-scheduler"):
        cluster.spawn(program, "--kubeconfig=config", "--secure-port=0")
    return first


def measure(cluster, count):
    figures = {"ready for pods (s)": cluster.wait(lambda: cluster.answers(NAMESPACE + "/serviceaccounts/default")),
               "memory when ready (MiB)": cluster.memory("VmRSS")}
    times, created = {}, {}

    def timed(name, expected, method, path, body=None):
        status, data, milliseconds = cluster.request(method, NAMESPACE + path, body)
        check(status == expected, f"{method} {path}: {status} {data[:300]}")
        times.setdefault(name, []).append(milliseconds)
        return json.loads(data)

    def essence(pod):
        return pod["metadata"]["uid"], pod["spec"], pod["status"]["phase"]

    for number in range(count):
        name, image = f"pod-{number}", f"app:{number}"
        pod = timed("create (ms)", 201, "POST", "/pods", {
            "apiVersion": "v1", "kind": "Pod", "metadata": {"name": name},
            "spec": {"schedulerName": "none", "containers": [{"name": "app", "image": image}]}})
        check((pod["metadata"]["name"], pod["spec"]["containers"][0]["image"]) == (name, image), pod)
        created[name] = essence(pod)
    for name in list(created)[::max(1, count // 1000)]:
        check(essence(timed("get (ms)", 200, "GET", "/pods/" + name)) == created[name], name)
    for _ in range(5):
        pods = timed(f"list of {count} pods (ms)", 200, "GET", "/pods")["items"]
        check(len(pods) == count and {pod["metadata"]["name"]: essence(pod) for pod in pods} == created, "list")
    medians = {name: statistics.median(values) for name, values in times.items()}
    return figures | medians | {"peak memory (MiB)": cluster.memory("VmHWM")}


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("orrery", type=lambda path: Path(path).resolve())
    parser.add_argument("--pods", type=int, default=10_000)
    parser.add_argument("--rounds", type=int, default=3)
    parser.add_argument("--tmpfs", default="/dev/shm")
    options = parser.parse_args()
    if subprocess.check_output(["stat", "-f", "-c", "%T", options.tmpfs]).strip() != b"tmpfs":
        parser.error(f"{options.tmpfs} is not tmpfs")
    for program in ("kube-apiserver", "etcd"):
        print(subprocess.check_output([program, "--version"], text=True).splitlines()[0])
    # At speed 1 a write waits for its simulated network and disk. Paused, it takes only CPU time.
    starts = {"real": start_real,
              "orrery": lambda cluster: start_orrery(cluster, options.orrery),
              "orrery --paused": lambda cluster: start_orrery(cluster, options.orrery, "--paused")}
    results = {name: [] for name in starts}
    for _ in range(options.rounds):
        for name, start in starts.items():
            with tempfile.TemporaryDirectory(dir=options.tmpfs) as folder, contextlib.closing(Cluster(folder)) as cluster:
                results[name].append({"first answer (s)": start(cluster)} | measure(cluster, options.pods))
    print(f"{'median':28}" + "".join(f"{name:>18}" for name in results))
    for figure in results["real"][0]:
        medians = (statistics.median(run[figure] for run in runs) for runs in results.values())
        print(f"{figure:28}" + "".join(f"{value:18.2f}" for value in medians))


if __name__ == "__main__":
    main()
