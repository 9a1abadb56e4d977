#!/usr/bin/env python3
"""Rewrites data/time-zones.txt from a compiled IANA database: extract-time-zones.py ZONEINFO"""
import pathlib
import re
import sys

NAME = r"(?:<[^>]*>|[A-Za-z]+)"
TIME = r"([-+\d:]+)"
CHANGE = rf",M(\d+)\.(\d)\.(\d)(?:/{TIME})?"


def minutes(text):
    hours, _, rest = text.lstrip("+-").partition(":")
    return (int(hours) * 60 + int(rest or 0)) * (-1 if text[0] == "-" else 1)


def rule(file):
    """The POSIX TZ string at the end of a TZif file, as numbers."""
    text = file.read_bytes().split(b"\n")[-2].decode()
    parts = re.fullmatch(f"{NAME}{TIME}(?:{NAME}{TIME}?{CHANGE}{CHANGE})?", text).groups()
    numbers = [-minutes(parts[0])]
    if parts[2]:
        numbers.append(-minutes(parts[1]) if parts[1] else numbers[0] + 60)
        for *day, time in (parts[2:6], parts[6:]):
            numbers += [*map(int, day), minutes(time or "2")]
    return tuple(numbers)


root = pathlib.Path(sys.argv[1])
zones = {}
for words in map(str.split, (root / "tzdata.zi").read_text().splitlines()):
    if words[0] in ("Z", "L") and (root / words[1]).exists():
        zones.setdefault(rule(root / words[1]), []).append(words[1 if words[0] == "Z" else 2])
lines = [" ".join([*map(str, key), *sorted(names)]) + "\n" for key, names in sorted(zones.items())]
(pathlib.Path(__file__).parent / "data/time-zones.txt").write_text("".join(lines))
