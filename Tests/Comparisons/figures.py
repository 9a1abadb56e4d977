#!/usr/bin/env python3
"""Measures the figures of the manual's page on performance, and prints its tables.

FOLDER gets a clone of the last commit, and the package that is built from it. The sections run in
the order given, and all of them take hours. Leave the machine idle meanwhile.

  builds      times the README's two commands in the clone, from nothing
  package     times .ci/package, and weighs what it makes; the sections below run its binary
  benchmarks  runs `orrery bench`, each benchmark in a process of its own
  class       runs a class of a hundred learners
  api-server  runs api-server.py, which names the real programs that it needs

A benchmark's name in place of a section runs only that row.
"""

import argparse
import json
import os
import resource
import shutil
import subprocess
import sys
import tarfile
import time
from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass
from pathlib import Path

HERE = Path(__file__).resolve().parent
REPOSITORY = HERE.parents[1]
BYTES_PER_MB = 1_000_000


@dataclass(frozen=True)
class Benchmark:
    name: str
    purpose: str
    # A format string over the fields that `orrery bench` prints.
    result: str


CPU_AND_MEMORY = "{cpuSeconds:,.0f} CPU seconds, {peakMemoryMiB:,} MiB"
CLOCK_AND_MEMORY = "{wallSeconds:.0f} s, {peakMemoryMiB:,} MiB"
DRAWING = "{drawMicroseconds:,.0f} µs"

BENCHMARKS = [
    Benchmark("first-frame", "Starts and boots the default cluster, at 200x60",
              "{milliseconds:.0f} ms, {peakMemoryMiB} MiB"),
    Benchmark("lesson-scene", "Opens each scene of each lesson",
              "Median {jumpMedianMilliseconds:.0f} ms, worst {jumpWorstMilliseconds:,.0f} ms"),
    Benchmark("paused-dashboard", "Stays paused for five seconds",
              "{pausedCpuMilliseconds:.1f} ms of CPU time"),
    Benchmark("running-cluster", "Runs the idle default cluster for ten minutes",
              "{cpuSeconds:.2f} CPU seconds"),
    Benchmark("frame-200x60", "Draws the default cluster", DRAWING),
    Benchmark("frame-200x60-1000-nodes", "Draws 1,000 workers and 10,000 pods", DRAWING),
    Benchmark("applications-100", "Shows 100 Deployments starting",
              "{dashboardRatio:.1f} times the CPU time of the simulation alone"),
    Benchmark("waits", "Times the keys that make you wait, here with 80 workloads",
              "`N` {workloads80Commands30[next]:,} ms, `}}` {workloads80Commands30[skip]:,} ms, "
              "undo {workloads80Commands30[undo]:,} ms, `w` {workloads80Commands30[why]:,} ms"),
    Benchmark("converge-services", "Starts 100 workers, 3,000 pods and 300 Services",
              CPU_AND_MEMORY),
    Benchmark("converge-1000", "Starts 1,000 workers and 10,000 pods", CPU_AND_MEMORY),
    Benchmark("converge-5000", "Starts 5,000 workers and 150,000 pods", CPU_AND_MEMORY),
    Benchmark("timeline", "Records an hour of 1,000 workers, and rewinds",
              "{cpuSeconds:.0f} CPU seconds, {keyframesMiB} MiB of history; "
              "worst rewind {worstRewindMilliseconds:,.0f} ms"),
    Benchmark("history-7-days", "Runs the default dashboard for a week, and rewinds",
              "{peakMemoryMiB} MiB; worst rewind {worstRewindMilliseconds:,.0f} ms"),
    Benchmark("what-if-10", "Tries 30 failures on 10 workers, with 30 pods and three Services each",
              CLOCK_AND_MEMORY),
    Benchmark("what-if-100", "Tries 210 failures on 100 such workers", CLOCK_AND_MEMORY),
    Benchmark("why", "Gives four answers on the default cluster", "Worst {slowestSeconds:.2f} s"),
    Benchmark("why-1000", "Explains one lost worker of 1,000",
              "First part in {firstPartSeconds:.2f} s, all in {wallSeconds:.0f} s"),
]

# The lines of api-server.py, by their first words: the manual's name for each, and its unit.
API_FIGURES = {
    "first answer": ("Start to first answer", "{:.2f} s"),
    "ready for pods": ("Start to accepting pods", "{:.2f} s"),
    "create": ("Create a pod", "{:.2f} ms"),
    "get": ("Get a pod", "{:.2f} ms"),
    "list of": ("List 10,000 pods", "{:,.0f} ms"),
    "memory when ready": ("Memory when ready", "{:,.0f} MiB"),
    "peak memory": ("Peak memory", "{:,.0f} MiB"),
}


def print_table(headings: Sequence[str], rows: Iterable[Sequence[str]]) -> None:
    """Prints each row as soon as it is measured."""
    print("| " + " | ".join(headings) + " |")
    print("|---" * len(headings) + "|", flush=True)
    for row in rows:
        print("| " + " | ".join(row) + " |", flush=True)
    print()


def cpu_seconds_of_children() -> float:
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    return usage.ru_utime + usage.ru_stime


class Workplace:
    def __init__(self, folder: Path) -> None:
        self.folder: Path = folder
        self.clone: Path = folder / "clone"
        self.packages: Path = folder / "packages"
        self.log: Path = folder / "log"
        self.home: Path = folder / "home"
        self.home.mkdir(parents=True, exist_ok=True)

    def output(self, *command: str | Path) -> str:
        """Runs a program that must leave the user's own runs and settings alone."""
        environment = {
            name: value for name, value in os.environ.items() if not name.startswith("XDG_")
        }
        environment["HOME"] = str(self.home)
        return subprocess.check_output(command, env=environment, text=True)

    def update_clone(self) -> None:
        if self.clone.exists():
            subprocess.run(["git", "pull", "--quiet", "--ff-only"], cwd=self.clone, check=True)
        else:
            subprocess.run(["git", "clone", "--quiet", REPOSITORY, self.clone], check=True)

    def timed(self, title: str, *command: str | Path) -> list[str]:
        started, used = time.monotonic(), cpu_seconds_of_children()
        with self.log.open("a") as log:
            subprocess.run(command, cwd=self.clone, stdout=log, stderr=log, check=True)
        clock, cpu = time.monotonic() - started, cpu_seconds_of_children() - used
        return [title, f"{clock / 60:.1f}", f"{cpu / 60:.1f}"]

    def binary(self) -> Path:
        found = sorted(self.folder.glob("unpacked/*/bin/orrery"))
        if not found:
            sys.exit(f"{self.folder} has no package yet. Run the section `package` first.")
        return found[0]

    def bench(self, name: str) -> dict[str, object]:
        fields: dict[str, object] = json.loads(self.output(self.binary(), "bench", name))
        failures = [key for key in ("converged", "booted") if fields.get(key) is False]
        if failures or "problem" in fields or "error" in fields:
            sys.exit(f"{name} did not do its work: {fields}")
        return fields


TIME_HEADINGS = ["Command", "Minutes", "CPU minutes"]


def measure_builds(place: Workplace) -> None:
    place.update_clone()
    # The package's build goes too, or Sources/run would run that and build nothing.
    shutil.rmtree(place.clone / ".build", ignore_errors=True)
    commands = [
        ("The first `Sources/run`", "Sources/run", "--version"),
        ("`Tests/run` after that", "Tests/run"),
    ]
    print_table(TIME_HEADINGS, (place.timed(*command) for command in commands))


def measure_package(place: Workplace) -> None:
    place.update_clone()
    if (place.clone / ".build/release").exists():
        print("The clone has been built before, so this time is only that of an update.\n")
    shutil.rmtree(place.packages, ignore_errors=True)
    print_table(TIME_HEADINGS, [place.timed("`.ci/package`", ".ci/package", place.packages)])
    kinds = {"The `.deb`": "*.deb", "The tarball": "*.tar.gz", "The image": "*.oci.tar"}
    sizes = {kind: next(place.packages.glob(name)).stat().st_size for kind, name in kinds.items()}
    print_table(
        ["Package", "Size"],
        ([kind, f"{size / BYTES_PER_MB:.0f} MB"] for kind, size in sizes.items()))
    shutil.rmtree(place.folder / "unpacked", ignore_errors=True)
    with tarfile.open(next(place.packages.glob("*.tar.gz"))) as tarball:
        tarball.extractall(place.folder / "unpacked")


def measure_benchmarks(place: Workplace, chosen: Sequence[Benchmark] = BENCHMARKS) -> None:
    print_table(
        ["Benchmark", "What it does", "Result"],
        ([f"`{row.name}`", row.purpose, row.result.format(**place.bench(row.name))]
         for row in chosen))


def measure_class(place: Workplace) -> None:
    fields = place.bench("class-100")
    rows = {
        "Half of the keys are answered within": "{medianKeyMilliseconds:,.0f} ms",
        "95% of the keys": "{p95KeyMilliseconds:,.0f} ms",
        "The slowest key": "{slowestKeyMilliseconds:,.0f} ms",
        "Private memory of the largest seat": "{largestSeatMiB:.1f} MiB",
    }
    print_table(
        ["Figure", "Result"], ([name, result.format(**fields)] for name, result in rows.items()))


def measure_api_server(place: Workplace) -> None:
    script = HERE / "api-server.py"
    lines = place.output(sys.executable, script, place.binary(), "--rounds", "1").splitlines()
    rows = []
    for start, (name, unit) in API_FIGURES.items():
        line = next(line for line in lines if line.startswith(start))
        real, simulated, _paused = (float(word) for word in line.split()[-3:])
        rows.append([name, unit.format(real), unit.format(simulated)])
    print_table(["Figure", "Kubernetes", "Orrery"], rows)


SECTIONS: dict[str, Callable[[Workplace], None]] = {
    "builds": measure_builds,
    "package": measure_package,
    "benchmarks": measure_benchmarks,
    "class": measure_class,
    "api-server": measure_api_server,
}


def main() -> None:
    parser = argparse.ArgumentParser(
        description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("folder", type=Path, metavar="FOLDER")
    parser.add_argument("sections", nargs="*", metavar="SECTION", default=list(SECTIONS))
    options = parser.parse_args()
    known = list(SECTIONS) + [row.name for row in BENCHMARKS]
    for name in options.sections:
        if name not in known:
            parser.error(f"there is no section {name!r}; expected one of: {', '.join(known)}")

    place = Workplace(options.folder.resolve())
    rows = [row for row in BENCHMARKS if row.name in options.sections]
    try:
        for name in options.sections:
            if name in SECTIONS:
                SECTIONS[name](place)
        if rows:
            measure_benchmarks(place, rows)
    except subprocess.CalledProcessError as failure:
        sys.exit(f"{failure} The builds' output is in {place.log}.")


if __name__ == "__main__":
    main()
