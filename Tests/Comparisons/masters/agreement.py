"""Decides whether two answers agree in outcome, text and rough time."""

import re
from collections.abc import Callable

from recording import Answer

# A real time includes up to 8 seconds for starting the client on a busy machine.
MOST_SECONDS_FASTER = 8
MOST_SECONDS_SLOWER = 3

# The log of etcdctl's client library, and a component that the real cluster lacks.
IGNORED_LINE = re.compile(r'\{warn |\{"level":|cloud-controller-manager |$')

# What differs between any two clusters, and what the recorder shortened.
MASKS = {
    r"\[\+\]\S+ ok\\n": "",
    r" (\d+[hms])+( v1\.\S+)?$": " AGE",
    r"^web-\w+-\w+": "web-POD",
    r"^apiserver-\S+ apiserver-\S+_\S+": "apiserver-ID apiserver-ID_UID",
    r"\b[0-9a-f]{14,}\b": "ID",
    r"took (= )?[\d.]+\S?s": r"took \1TIME",
    r"tcp [\d.]+:\d+->": "tcp CLIENT->",
    r"(\$CLUSTER|/tmp)/": "FOLDER/",
    r'(revision |"resourceVersion":")\d+': r"\1N",
    r"Version: v[\d.]+\S*": "Version: VERSION",
    r'^("(\w*[mM]inor|git\w+|buildDate|goVersion|platform)"): "[^"]*"': r"\1: BUILD",
}
# A member's URL may name its machine or that machine's address.
for number in 1, 2, 3:
    MASKS[f"//master-{number}:23"] = f"//10.1.0.{number + 1}:23"
    MASKS[f"//etcd-{number}:23"] = f"//10.2.0.{number + 1}:23"
# A row of `endpoint status`. Its patch version, sizes, term and indexes are not compared.
STATUS = re.compile(
    r"(?P<member>\S+, ID, 3\.6)\.\d+, (?P<storage>\S+), [^,]+, [^,]+, \d+%, (?P<quota>[^,]+), "
    r"(?P<leads>\w+), (?P<learns>\w+), \d+, \d+, \d+, (?P<errors>.*)")
LEADER_LEASE = re.compile(r"(kube-\S+) (master-\d_\w{4})\S* AGE")
INITIAL_CLUSTER = re.compile(r'(ETCD_INITIAL_CLUSTER)="(.*)"')


def masked(answer: Answer, is_successor: Callable[[str], bool]) -> Answer:
    """Masks and sorts the lines. Chance decides who wins an election, so what is compared is
    how many members lead etcd, and whether a Lease has changed hands."""
    lines = []
    for line in answer.text.splitlines():
        line = " ".join(line.split())
        if IGNORED_LINE.match(line):
            continue
        for pattern, mask in MASKS.items():
            line = re.sub(pattern, mask, line)
        if status := STATUS.fullmatch(line):
            line = ", ".join(status.group("member", "storage", "quota", "learns", "errors"))
            if status["leads"] == "true":
                lines.append("(a member leads)")
        elif lease := LEADER_LEASE.fullmatch(line):
            line = lease[1] + (" SUCCESSOR" if is_successor(lease[2]) else " FIRST-HOLDER")
        elif members := INITIAL_CLUSTER.fullmatch(line):
            line = members[1] + "=" + ",".join(sorted(members[2].split(",")))
        lines.append(line)
    return Answer(answer.exit_code, answer.seconds, "\n".join(sorted(lines)))


def agree(real: Answer, simulated: Answer) -> bool:
    is_timely = -MOST_SECONDS_FASTER <= simulated.seconds - real.seconds <= MOST_SECONDS_SLOWER
    return is_timely and real.exit_code == simulated.exit_code and real.text == simulated.text
