#!/usr/bin/env python3
"""Replays recordings of a real control plane on the binary in $ORRERY, in virtual time.

Exits with 1 if an answer differs and differences.txt gives no ground for it.
"""

import argparse
import os
import subprocess
import sys
from collections import Counter
from dataclasses import dataclass
from pathlib import Path

from agreement import agree, masked
from recording import Answer, Recording, read_recordings
from simulation import simulate

HERE = Path(__file__).resolve().parent
RECORDINGS = HERE / "recordings"
DIFFERENCES = HERE / "differences.txt"
UNEXPLAINED = "# UNEXPLAINED"

FIRST_ROUND = {
    "all-off", "apiserver-stopped", "etcd-quorum", "etcd-stopped", "follower-off", "graceful",
    "leader-cut", "leader-off", "member-add", "member-remove", "nospace", "restore",
    "scheduler-paused", "two-off", "workers-cut",
}
FEWEST_AGREEING_IN_FIRST_ROUND = 470
ETCD_FLAGS = {
    "nospace": {"quota-backend-bytes": "8388608"},
    "restore-quick": {"feature-gates": "InitialCorruptCheck=false"},
}


@dataclass
class Verdict:
    # The recording and the question, as differences.txt lists them.
    key: str
    real: Answer
    simulated: Answer

    @property
    def agrees(self) -> bool:
        return agree(self.real, self.simulated)

    def show(self) -> None:
        print(self.key)
        sides = [("real", self.real, self.simulated), ("orrery", self.simulated, self.real)]
        for side, answer, other in sides:
            print(f"  {side}: exit {answer.exit_code}, {answer.seconds:.1f}s")
            own_lines = Counter(answer.text.splitlines()) - Counter(other.text.splitlines())
            for line in own_lines.elements():
                print("    " + line)


def judge(binary: str, recording: Recording, seed: int, checks_by_tcp: bool) -> list[Verdict]:
    cluster: dict[str, object] = {"masters": 3, "workers": 3, "seed": seed}
    if checks_by_tcp:
        cluster["balancerCheck"] = "tcp"
    if recording.name.startswith("external-"):
        cluster["etcd"] = "external"
    if recording.name in ETCD_FLAGS:
        cluster["flags"] = {"etcd": ETCD_FLAGS[recording.name]}
    answers, first_leases = simulate(binary, recording, cluster)
    return [
        Verdict(
            f"[{recording.name}] {question}",
            masked(real, lambda holder: holder in recording.successors),
            masked(answers[question], lambda holder: holder not in first_leases))
        for question, real in recording.answers.items()
    ]


def explained_paragraphs() -> list[list[str]]:
    """Each has a ground, as a comment, and then the answers that it explains."""
    paragraphs = DIFFERENCES.read_text(encoding="utf-8").split("\n\n")
    return [
        paragraph.splitlines() for paragraph in paragraphs
        if paragraph.startswith("#") and not paragraph.startswith(UNEXPLAINED)
    ]


def update_list(outdated: list[str], unexplained: list[str]) -> None:
    kept = []
    for paragraph in [*explained_paragraphs(), [UNEXPLAINED, *unexplained]]:
        lines = [line for line in paragraph if line not in outdated]
        if not lines[-1].startswith("#"):
            kept.append("\n".join(lines) + "\n")
    DIFFERENCES.write_text("\n".join(kept), encoding="utf-8")


def score(verdicts: list[Verdict]) -> str:
    return f"{sum(verdict.agrees for verdict in verdicts)} of {len(verdicts)}"


def replay(binary: str, names: list[str], seed: int) -> dict[str, list[Verdict]]:
    """Returns the verdicts of each round of experiments."""
    # Releases without this flag always check by TCP.
    has_choice = b"--balancer-check" in subprocess.check_output([binary, "serve", "--help"])
    early = read_recordings(RECORDINGS / "early_experiments.py")
    late = read_recordings(RECORDINGS / "experiments.py")
    rounds = {
        "first": [recording for recording in early if recording.name in FIRST_ROUND],
        "second": [recording for recording in early if recording.name not in FIRST_ROUND],
        "third": late,
    }
    known = {recording.name for recording in early + late} | set(rounds)
    if unknown := set(names) - known:
        sys.exit(f"no such recording or round: {', '.join(sorted(unknown))}")
    verdicts: dict[str, list[Verdict]] = {}
    for title, recordings in rounds.items():
        for recording in recordings:
            if names and title not in names and recording.name not in names:
                continue
            by_tcp = has_choice and title != "third" and recording.name != "balancer-healthz"
            verdicts.setdefault(title, []).extend(judge(binary, recording, seed, by_tcp))
    return verdicts


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("names", nargs="*", help="recordings, or the rounds first, second, third")
    parser.add_argument("--listed", action="store_true", help="show the listed differences too")
    parser.add_argument("--update", action="store_true", help="bring differences.txt up to date")
    parser.add_argument("--seed", type=int, default=1, help="the list is for the default, 1")
    options = parser.parse_args()
    if "ORRERY" not in os.environ:
        parser.error("set ORRERY to the binary")

    rounds = replay(os.environ["ORRERY"], options.names, options.seed)
    verdicts = [verdict for verdicts in rounds.values() for verdict in verdicts]
    listed = {line for paragraph in explained_paragraphs() for line in paragraph}
    differing = [verdict for verdict in verdicts if not verdict.agrees]
    unexplained = [verdict.key for verdict in differing if verdict.key not in listed]
    outdated = [verdict.key for verdict in verdicts if verdict.agrees and verdict.key in listed]
    for verdict in differing:
        if options.listed or verdict.key in unexplained:
            verdict.show()
    for key in outdated:
        print(f"Listed, but agrees now: {key}")
    for title, verdicts in rounds.items():
        failures = [each for each in verdicts if "$ kubectl" in each.key and each.real.exit_code]
        print(f"{title} round: {score(verdicts)} agree; where kubectl fails, {score(failures)}")
    print(f"{len(unexplained)} of the {len(differing)} differences are unexplained")
    if options.update:
        update_list(outdated, unexplained)

    has_first_round = "first" in rounds and (not options.names or "first" in options.names)
    agreeing = sum(verdict.agrees for verdict in rounds.get("first", []))
    if has_first_round and agreeing < FEWEST_AGREEING_IN_FIRST_ROUND:
        print(f"At least {FEWEST_AGREEING_IN_FIRST_ROUND} of the first round must agree")
        return 1
    return 1 if unexplained else 0


if __name__ == "__main__":
    sys.exit(main())
