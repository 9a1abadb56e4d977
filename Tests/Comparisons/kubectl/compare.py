#!/usr/bin/env python3
"""Runs commands.txt with the real kubectl, and compares output and exit codes with reference.txt.

  compare.py ORRERY [SECTION...]   starts `ORRERY serve` and compares
  compare.py --record KUBECONFIG   rewrites reference.txt from a new, disposable control plane

Neither side has workers, so pods stay Pending. A command may differ only if differences.txt says why.
"""
import difflib
import os
import re
import shutil
import subprocess
import sys
import tempfile
import time
from pathlib import Path

HERE = Path(__file__).resolve().parent
RANDOM = "[bcdfghjklmnpqrstvwxz2456789]"
# Long values come first, since a random part of one may look like a port or a hash.
MASKS = [
    # pod.yaml names a scheduler that does not exist, to stay Pending. Orrery warns about that.
    (r"(?m)^! Warning: only default-scheduler runs in this simulation.*\n", ""),
    (r"(?m)^! Warning: the image \S+ is not simulated.*\n", ""),
    (r"eyJ[\w.-]+", "TOKEN"),
    (r"/\S*(LIVE|MERGED|kubectl-edit)-\d+", r"\1"),
    (r"127\.0\.0\.1:\d+", "SERVER"),
    (r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}", "UID"),
    (r"\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\d(\.\d+)?(Z| \+0000)", "TIME"),
    (r"\w{3}, \d\d \w{3} \d{4} \d\d:\d\d:\d\d \+0000", "TIME"),
    (r"(?m)(?<![^ \n])(\d+[ydhms])?\d+[ydhs](?![^ )\n])", "AGE"),
    (r'(?i)(resource ?Version\\?"?: *\\?"?)\d+', r"\1N"),
    (r"\b10\.(9[6-9]|10\d|11[01])\.\d+\.\d+\b", "IP"),
    (r"\b3[0-2]\d{3}\b", "PORT"),
    (rf"\b{RANDOM}{{8,10}}\b", "HASH"),
    (rf"(?<=-){RANDOM}{{5}}\b", "NAME"),
    (r"(?<=\S)  +", "  "),
    (r"(?m)[ \t]+$", ""),
]


def run(kubeconfig, sections, scratch):
    """Yields each command's label, and its masked output and exit code."""
    own = shutil.copy(kubeconfig, f"{scratch}/context")
    environment = {"PATH": os.environ["PATH"], "HOME": scratch, "KUBECONFIG": own, "TZ": "UTC"}

    def shell(line):
        return subprocess.run(
            ["bash", "-o", "pipefail", "-c", line], cwd=HERE / "manifests", env=environment,
            stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=120)

    for section in (HERE / "commands.txt").read_text().split("\n## ")[1:]:
        name, *lines = filter(None, section.splitlines())
        if sections and name not in sections:
            continue
        shell(f"kubectl create ns {name} && kubectl config set-context --current --namespace {name}"
              " && kubectl wait --for=create sa/default").check_returncode()
        for line in lines:
            result = shell(line)
            text = result.stdout + "".join("! " + row for row in result.stderr.splitlines(True))
            for pattern, mask in MASKS:
                text = re.sub(pattern, mask, text)
            if "kubectl" in line:
                yield f"[{name}] {line}", f"{text}(exit {result.returncode})\n"


def compare(results):
    reference = {}
    for block in re.split(r"(?m)^\$ (?=\[)", (HERE / "reference.txt").read_text())[1:]:
        label, text = block.split("\n", 1)
        reference.setdefault(label, []).append(text)
    listed = (HERE / "differences.txt").read_text().splitlines()
    counts = {"identical": 0, "listed": 0, "unexpected": 0}
    for label, text in results:
        expected = reference[label].pop(0)
        verdict = "identical" if text == expected else "listed" if label in listed else "unexpected"
        counts[verdict] += 1
        if verdict == "identical" and label in listed:
            print(label, "is listed in differences.txt, but was identical", flush=True)
        if verdict == "unexpected":
            rows = list(difflib.unified_diff(expected.split("\n"), text.split("\n"), n=0))[2:]
            print(label, *(row for row in rows if row[0] != "@"), sep="\n", flush=True)
    print(", ".join(f"{count} {verdict}" for verdict, count in counts.items()))
    return counts["identical"] > 0 and counts["unexpected"] == 0


def main(scratch):
    if len(sys.argv) == 3 and sys.argv[1] == "--record":
        blocks = [f"$ {label}\n{text}" for label, text in run(sys.argv[2], [], scratch)]
        (HERE / "reference.txt").write_text("".join(blocks))
        return 0
    if len(sys.argv) < 2 or sys.argv[1].startswith("-"):
        return __doc__
    kubeconfig = Path(scratch, "kubeconfig")
    command = [sys.argv[1], "serve", "--masters", "1", "--workers", "0", "--listen", "127.0.0.1:0",
               "--etcd-listen", "127.0.0.1:0", "--kubeconfig", kubeconfig]
    with subprocess.Popen(command, stdout=subprocess.DEVNULL) as server:
        try:
            for _ in range(600):
                if kubeconfig.exists() or server.poll() is not None:
                    break
                time.sleep(0.1)
            return 0 if compare(run(kubeconfig, sys.argv[2:], scratch)) else 1
        finally:
            server.terminate()


with tempfile.TemporaryDirectory() as folder:
    sys.exit(main(folder))
