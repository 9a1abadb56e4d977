#!/usr/bin/env python3
"""Runs Kubernetes' conformance tests against Orrery, each on a new cluster.

E2E_TEST is Kubernetes 1.36's own `e2e.test`, unchanged. ORRERY is an optimised build with the
gateways, such as the package's. kubectl must be on PATH.

Each test runs in a network namespace that has only loopback, with a home folder and a kubeconfig
of its own, so it reaches no other cluster. That needs Linux, and root or user namespaces.

FOLDER gets a log for each test, and `results.tsv`: state, name, log, seconds and reason. A test
that already has a line there is not run again. The exit status is 1 if a test did not pass.
"""
import argparse
import hashlib
import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
import time
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from pathlib import Path
from typing import NoReturn

STARTUP_SECONDS = 120
LONGEST_REASON = 400
CANNOT_RUN = 2


@dataclass
class Outcome:
    state: str
    reason: str = ""


def fail(message: str) -> NoReturn:
    print(message, file=sys.stderr)
    sys.exit(CANNOT_RUN)


def key(test: str) -> str:
    """Names a test's log, and orders the tests so that a sample comes from all over the suite."""
    return hashlib.sha1(test.encode()).hexdigest()[:8]


def isolated(*command: str) -> list[str]:
    """The command, in a new network namespace whose loopback is up."""
    as_root = [] if os.geteuid() == 0 else ["--map-root-user"]
    script = 'PATH=$PATH:/usr/sbin:/sbin ip link set lo up && exec "$@"'
    return ["unshare", "--net", *as_root, "sh", "-c", script, "sh", *command]


def environment(home: str) -> dict[str, str]:
    return {
        **os.environ,
        "HOME": home,
        "XDG_CONFIG_HOME": home,
        "XDG_STATE_HOME": home,
        "TMPDIR": home,
        "KUBECONFIG": f"{home}/kubeconfig",
        # Many copies of e2e.test share the machine.
        "GOGC": "300",
        "GOMAXPROCS": "1",
    }


# One test, inside its namespace

def start_cluster(options: argparse.Namespace, home: str, log: int) -> "subprocess.Popen[bytes]":
    return subprocess.Popen(
        [options.orrery, "serve", "--empty", "--masters", "1", "--workers", "2",
         "--etcd-listen", "off", "--speed", options.speed, "--kubeconfig", f"{home}/kubeconfig"],
        env=environment(home), cwd=home, stdin=subprocess.DEVNULL, stdout=log, stderr=log)


def comes_up(cluster: "subprocess.Popen[bytes]", home: str) -> bool:
    deadline = time.monotonic() + STARTUP_SECONDS
    while cluster.poll() is None and time.monotonic() < deadline:
        if Path(home, "kubeconfig").exists():
            return True
        time.sleep(0.1)
    return False


def read_outcome(log: str) -> Outcome:
    # A name can be the start of other tests' names, which then run too.
    if success := re.search(r"^SUCCESS! -- (\d+) Passed", log, re.M):
        has_run = int(success[1]) > 0
        return Outcome("passed") if has_run else Outcome("skipped", "the test skipped itself")
    failure = re.search(
        r"^  \[(?:FAILED|TIMEDOUT|PANICKED|SKIPPED)\] (?!in \[)(.*?)^  In \[", log, re.M | re.S)
    reason = " ".join(failure[1].split()) if failure else "see the log"
    return Outcome("failed", reason[:LONGEST_REASON])


def run_test(options: argparse.Namespace, test: str) -> Outcome:
    path = options.folder / f"{key(test)}.log"
    focus = re.escape(test).replace("\\ ", " ")
    with tempfile.TemporaryDirectory() as home, path.open("w") as log:
        cluster = start_cluster(options, home, log.fileno())
        try:
            if not comes_up(cluster, home):
                fail(f"`orrery serve` did not start:\n{path.read_text(errors='replace').strip()}")
            subprocess.run(
                [options.e2e_test, "--provider=skeleton", "--dump-logs-on-failure=false",
                 "--disable-log-dump", "--ginkgo.no-color", "--ginkgo.silence-skips",
                 f"--ginkgo.timeout={options.timeout}s", "--ginkgo.grace-period=3s",
                 f"--ginkgo.focus={focus}"],
                env=environment(home), cwd=home, stdout=log, stderr=log, check=False)
            if cluster.poll() is not None:
                return Outcome("crashed", "Orrery exited")
        finally:
            cluster.kill()
            cluster.wait()
    return read_outcome(path.read_text(errors="replace"))


def record_test(options: argparse.Namespace, test: str) -> None:
    started = time.monotonic()
    outcome = run_test(options, test)
    seconds = f"{time.monotonic() - started:.0f}"
    with (options.folder / "results.tsv").open("a") as results:
        results.write("\t".join([outcome.state, test, key(test), seconds, outcome.reason]) + "\n")
    print(f"{outcome.state:8}{test}", flush=True)


# The suite

def check_machine(options: argparse.Namespace) -> None:
    for program in [options.e2e_test, options.orrery]:
        if not (program.is_file() and os.access(program, os.X_OK)):
            fail(f"{program} is not a program.")
    for tool in ["kubectl", "unshare"]:
        if not shutil.which(tool):
            fail(f"{tool} is not on PATH.")
    namespace = subprocess.run(isolated("true"), capture_output=True, text=True)
    if namespace.returncode != 0:
        fail("A network namespace needs iproute2, and root or user namespaces:\n"
             + namespace.stderr.strip())


def list_tests(options: argparse.Namespace) -> list[str]:
    with tempfile.TemporaryDirectory() as home:
        report = Path(home, "tests.json")
        listing = subprocess.run(
            isolated(str(options.e2e_test), "--ginkgo.dry-run", f"--ginkgo.focus={options.suite}",
                     f"--ginkgo.json-report={report}"),
            env=environment(home), cwd=home, capture_output=True, text=True)
        if listing.returncode != 0 or not report.exists():
            fail(f"{options.e2e_test} did not list its tests.\n{listing.stderr}".strip())
        specs = json.loads(report.read_text())[0]["SpecReports"]
    names = {
        " ".join([*(spec["ContainerHierarchyTexts"] or []), spec["LeafNodeText"]])
        for spec in specs
        if spec["LeafNodeType"] == "It" and spec["State"] != "skipped"
    }
    return sorted(filter(options.focus.search, names), key=key)[:options.sample]


def read_states(folder: Path) -> dict[str, str]:
    results = folder / "results.tsv"
    lines = results.read_text().splitlines() if results.exists() else []
    rows = [line.split("\t") for line in lines]
    return {test: state for state, test, *_ in rows}


def run_suite(options: argparse.Namespace) -> int:
    check_machine(options)
    tests = list_tests(options)
    if not tests:
        fail("No test matches.")
    options.folder.mkdir(parents=True, exist_ok=True)

    def run_in_namespace(test: str) -> None:
        command = isolated(sys.executable, __file__, f"--inside={test}", *sys.argv[1:])
        if subprocess.run(command).returncode != 0:
            # The test has no result, and has said why. The tests that still wait are cancelled.
            sys.exit(CANNOT_RUN)

    finished = read_states(options.folder)
    with ThreadPoolExecutor(options.jobs) as pool:
        list(pool.map(run_in_namespace, [test for test in tests if test not in finished]))

    states = read_states(options.folder)
    passed = sum(states[test] == "passed" for test in tests)
    skipped = sum(states[test] == "skipped" for test in tests)
    print(f"{passed} of {len(tests)} tests pass, and {skipped} skip themselves")
    return 0 if passed == len(tests) else 1


def absolute(path: str) -> Path:
    return Path(path).absolute()


def program(name: str) -> Path:
    return absolute(shutil.which(name) or name)


def positive(text: str) -> int:
    if int(text) < 1:
        raise ValueError(text)
    return int(text)


def pattern(text: str) -> "re.Pattern[str]":
    try:
        return re.compile(text)
    except re.error as error:
        raise argparse.ArgumentTypeError(str(error))


def main() -> int:
    parser = argparse.ArgumentParser(
        description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("e2e_test", metavar="E2E_TEST", type=program)
    parser.add_argument("orrery", metavar="ORRERY", type=program)
    parser.add_argument("folder", metavar="FOLDER", type=absolute)
    parser.add_argument("--suite", default=r"\[Conformance\]", help="e2e.test's own focus")
    parser.add_argument("--focus", type=pattern, default="", help="only tests whose name matches")
    parser.add_argument("--sample", type=positive, help="only so many, always the same ones")
    parser.add_argument("--jobs", type=positive, default=12, help="each takes about 600 MiB")
    parser.add_argument("--timeout", type=positive, default=420, help="seconds for each test")
    parser.add_argument(
        "--speed", default="1", help="Orrery's speed; some tests compare it with the wall clock")
    parser.add_argument("--inside", help=argparse.SUPPRESS)
    options = parser.parse_args()
    if options.inside is None:
        return run_suite(options)
    record_test(options, options.inside)
    return 0


if __name__ == "__main__":
    try:
        sys.exit(main())
    except KeyboardInterrupt:
        sys.exit(130)
