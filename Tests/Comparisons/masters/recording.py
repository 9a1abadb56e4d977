"""Reads the recordings of a real control plane, and the experiments that they follow."""

import re
import runpy
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path

HEADING = re.compile(r"^(@\d+ \S+\$ .*)  \[exit (\d+), ([\d.]+)s\]$", re.MULTILINE)


@dataclass
class Answer:
    exit_code: int
    seconds: float
    text: str


@dataclass
class Recording:
    name: str
    # Pairs of a second and a step.
    steps: list[tuple[int, str]]
    # Gives the questions of a `look` step, as pairs of a server and a command.
    look: Callable[[int, list[str]], list[tuple[str, str]]]
    # By question, such as `@15 master-1$ kubectl get pods`.
    answers: dict[str, Answer]
    # The identities that took over a leader's Lease during the experiment.
    successors: list[str]


def read_recordings(experiments: Path) -> list[Recording]:
    """Reads the recording of each experiment in that file, which lies beside them."""
    plan = runpy.run_path(str(experiments))
    recordings = []
    for name, moments in sorted(plan["EXPERIMENTS"].items()):
        path = experiments.with_name(f"{name}.txt")
        steps = [(second, step) for second, *steps in moments for step in steps]
        events, *fields = HEADING.split(path.read_text(encoding="utf-8"))
        answers = {}
        for start in range(0, len(fields), 4):
            question, exit_code, seconds, text = fields[start:start + 4]
            assert question not in answers, f"{path} has two answers to {question}"
            answers[question] = Answer(int(exit_code), float(seconds), text)
        successors = re.findall(r" lease \S+: (\S+)", events)
        recordings.append(Recording(name, steps, plan["look"], answers, successors))
    return recordings
