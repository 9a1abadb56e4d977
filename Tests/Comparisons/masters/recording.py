"""Reads the recordings of a real control plane, and the experiments that they follow."""

import re
import runpy
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path

HEADING = re.compile(r"^(@\d+ \S+\$ .*)  \[exit (\d+), ([\d.]+)s\]$", re.MULTILINE)
# The recordings that repeat another's steps with a different setting.
REPEATS = {"balancer-healthz": "balancer"}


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


def read_recordings(folder: Path) -> list[Recording]:
    plan = runpy.run_path(str(folder / "experiments.py"))
    recordings = []
    for path in sorted(folder.glob("*.txt")):
        moments = plan["EXPERIMENTS"][REPEATS.get(path.stem, path.stem)]
        steps = [(second, step) for second, *steps in moments for step in steps]
        events, *fields = HEADING.split(path.read_text(encoding="utf-8"))
        answers = {}
        for start in range(0, len(fields), 4):
            question, exit_code, seconds, text = fields[start:start + 4]
            assert question not in answers, f"{path} has two answers to {question}"
            answers[question] = Answer(int(exit_code), float(seconds), text)
        successors = re.findall(r" lease \S+: (\S+)", events)
        recordings.append(Recording(path.stem, steps, plan["look"], answers, successors))
    return recordings
