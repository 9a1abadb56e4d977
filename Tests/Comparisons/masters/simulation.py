"""Turns an experiment into a scenario, and runs it with `orrery run`."""

import json
import os
import re
import subprocess
import tempfile
from pathlib import Path

from recording import Answer, Recording

MASTERS = {"master-1": "10.1.0.2", "master-2": "10.1.0.3", "master-3": "10.1.0.4"}
ELECTED = ["kube-controller-manager", "kube-scheduler"]
# The virtual second at which the experiment starts.
ZERO = 75
# These two are the recorder's.
LOOK_SPACING_SECONDS = 0.2
COMMAND_LIMIT_SECONDS = 130
FILL_VALUE_BYTES = 500_000
FILL_ROUNDS = 7

# What the recorder fills in. Member 4 is the one that an experiment adds.
PLACEHOLDERS = {
    r"ID([123])": r"$(grep -e '-\1, ' /tmp/members | cut -d, -f1)",
    r"ID4": r"$(cat /tmp/answer-* | grep '^Member.* added' | head -1 | awk '{print $2}')",
    r"REVISION": r"$(etcdctl get a -w json | grep -o 'revision.:[0-9]*' | head -1 | cut -d: -f2)",
}


class Scenario:
    """Each question runs on the workstation, and leaves its answer in a file there."""

    def __init__(self, recording: Recording) -> None:
        self.recording = recording
        self.steps: list[dict[str, object]] = []
        self.questions: list[str] = []
        self.prepare()
        for second, step in recording.steps:
            self.steps.append({"reach": f"{ZERO + second}s"})
            self.perform(second, step)
        self.collect()

    def shell(self, script: str) -> None:
        self.steps.append({"ssh": "workstation", "run": script})

    def prepare(self) -> None:
        """Creates the recorder's objects, and lets the first machine lead everything."""
        for master in list(MASTERS)[1:]:
            self.steps += [{"fail": f"process/{master}/{name}"} for name in ELECTED]
        self.steps += [{"until": {"leader": name, "is": "master-1"}} for name in ELECTED]
        self.steps.append({"heal": "all"})
        self.shell("kubectl create deployment web --image nginx --replicas 3")
        self.shell("kubectl create configmap old && etcdctl member list >/tmp/members")
        self.shell(fill_in("etcdctl move-leader ID1"))
        for master, address in MASTERS.items():
            self.shell(f"sed s/10.0.0.10/{address}/ ~/.kube/config >/tmp/{master}.conf")
        self.steps.append({"until": {"deployment": "web", "available": 3}})
        self.steps.append({"kubectl": "get leases -n kube-system"})

    def perform(self, second: int, step: str) -> None:
        verb, *words = step.split()
        if verb == "look":
            for server, command in self.recording.look(second, words):
                script = self.ask(second, server, command)
                login = {"host": "workstation", "terminal": len(self.questions), "command": script}
                self.steps += [{"login": login}, {"wait": f"{LOOK_SPACING_SECONDS * 1000:.0f}ms"}]
        elif verb == "fault":
            self.fault(*words)
        elif verb == "fill":
            # The recording starts with every member at its quota, so each is filled.
            value = "y" * FILL_VALUE_BYTES
            for number, master in enumerate(list(MASTERS) * FILL_ROUNDS):
                put = f"put /fill/{number} --endpoints {master}"
                self.steps.append({"etcdctl": put, "input": value, "exitCode": "any"})
        elif verb == "restore":
            self.steps.append({"etcdutl": " ".join(["snapshot restore $TMPDIR/all.db", *words])})
        elif verb == "rejoin":
            self.steps.append({"etcd": f"--name {words[0]} --initial-cluster-state existing"})
            self.fault("start", words[0], "etcd")
        elif verb == "force-new-cluster":
            self.steps.append({"etcd": f"--name {words[0]} --force-new-cluster"})
        else:
            self.shell(self.ask(second, "lb", step))
            if words[:2] == ["snapshot", "save"]:
                # The step that restores every member cannot read the workstation's files.
                self.steps.append({"etcdctl": "snapshot save $TMPDIR/all.db --endpoints master-1"})

    def fault(self, effect: str, machine: str, *rest: str) -> None:
        if effect in ("off", "on"):
            targets = [f"node/{name}" for name in (machine, *rest)]
        elif effect in ("cut", "heal"):
            # The real clients ran on the balancer's machine.
            others = ("lb-1", "workstation") if rest == ("lb",) else rest
            targets = [f"link/{machine}/{other}" for other in others] or [f"node/{machine}"]
        else:
            targets = [f"process/{machine}/{rest[0]}"]
        for target in targets:
            if effect in ("on", "heal", "start", "resume"):
                self.steps.append({"heal": target})
            else:
                self.steps.append({"fail": target, "how": "power" if effect == "off" else effect})

    def ask(self, second: int, server: str, command: str) -> str:
        """Notes a question, and returns the script that asks it."""
        number = len(self.questions)
        self.questions.append(f"@{second} {server}$ {command}")
        if server in MASTERS:
            command += f" --kubeconfig /tmp/{server}.conf"
        return (
            "TMPDIR=/tmp; began=$(date +%s.%N); "
            f"timeout {COMMAND_LIMIT_SECONDS} {fill_in(command)} >/tmp/answer-{number} 2>&1; "
            f"code=$?; echo $code $began $(date +%s.%N) >/tmp/end-{number}"
        )

    def collect(self) -> None:
        for number in range(len(self.questions)):
            end = f"/tmp/end-{number}"
            self.shell(f"until test -s {end}; do sleep 1; done; cat {end} /tmp/answer-{number}")


def fill_in(command: str) -> str:
    for placeholder, script in PLACEHOLDERS.items():
        command = re.sub(placeholder, script, command)
    return command


def simulate(
    binary: str, recording: Recording, cluster: dict[str, object]
) -> tuple[dict[str, Answer], str]:
    """Returns Orrery's answers, and the table of Leases from before the experiment."""
    scenario = Scenario(recording)
    document = {
        "apiVersion": "orrery/v1", "kind": "Scenario", "cluster": cluster,
        "timeline": scenario.steps,
    }
    with tempfile.TemporaryDirectory() as folder:
        path = Path(folder, f"{recording.name}.yaml")
        path.write_text(json.dumps(document, indent=1))
        scratch = dict.fromkeys(["HOME", "TMPDIR", "XDG_CONFIG_HOME", "XDG_STATE_HOME"], folder)
        run = subprocess.run(
            [binary, "run", str(path), "--output", "json"],
            env=os.environ | scratch, capture_output=True, encoding="utf-8", check=False)
    if run.returncode != 0:
        raise SystemExit(f"{recording.name} did not finish:\n{run.stdout[-1500:]}{run.stderr}")

    timeline = json.loads(run.stdout)["timeline"]
    leases = next(entry for entry in timeline if entry["text"].startswith("kubectl get leases"))
    assert leases["at"] < ZERO, f"the set-up of {recording.name} took {leases['at']} seconds"
    answers = {}
    for question, entry in zip(scenario.questions, timeline[-len(scenario.questions):]):
        heading, _, text = entry["output"].partition("\n")
        exit_code, began, ended = heading.split()
        answers[question] = Answer(int(exit_code), float(ended) - float(began), text)
    assert answers.keys() == recording.answers.keys(), f"{recording.name} departs from its plan"
    return answers, leases["output"]
