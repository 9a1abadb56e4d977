#!/usr/bin/env python3
"""Tests Sources/run, Tests/run, .ci/run and their helpers on a copy, with a fake system."""
import os
import pty
import select
import shutil
import signal
import subprocess
import sys
import tempfile
import time
import traceback
from concurrent.futures import ProcessPoolExecutor
from pathlib import Path
from typing import Callable, Optional

ROOT = Path(__file__).resolve().parent.parent
PATIENCE_SECONDS = 120

# The only real programs on the scripts' PATH. There is no flock and no package manager.
REAL_TOOLS = """awk bash cat chmod cut dirname env find getconf grep head ln mkdir mktemp mv paste
    pgrep rm sed sleep sort tail tee timeout touch""".split()

SWIFT = r"""
echo "$ORRERY_GATEWAYS swift $*" >>calls
case "$*" in
  *.build/quick*) folder=.build/quick/debug ;;
  *.build/tests*) folder=.build/tests/debug ;;
  *) folder=.build/release ;;
esac
bin=$PWD/${folder%/*}/products/${folder##*/}
case "$*" in
  --version) echo "Swift version ${VERSION:-6.3.1} (swift-RELEASE)"; exit ;;
  *"--build-system ${LACKS_BUILD_SYSTEM:-none}"*) exit 64 ;;
  *--show-bin-path) echo "$bin"; exit ;;
  "test list"*) cat test-list; exit ;;
  test*) cat test-output; [ -z "$TESTS_HANG" ] || sleep 600; exit "${TEST_STATUS:-0}" ;;
esac
mkdir -p "$bin"
cat manifest >$folder.yaml
echo "Building for debugging..."
echo "[1/3] Compiling Small Small.swift"
echo "Small.swift:1:1: warning: never used"
if [ -n "$BUILD_FAILS" ]; then
  for copy in 1 2; do printf '%s\n' "Large.swift:2:1: error: no such name" " 2 | oops"; done
  exit 1
fi
if [ -n "$BUILD_HANGS" ]; then
  set -m
  sleep 600 &
  echo $$ $! >processes
  wait
fi
printf '%s\n' '#!/bin/sh' 'echo "orrery ran: $*"' >"$bin/orrery"
chmod +x "$bin/orrery"
"""

BUILT_TESTS = """#!/bin/sh
echo "long=$ORRERY_LONG_TESTS whole=$ORRERY_ALL_SEEDS seed=$ORRERY_FIRST_SEED $*" >>played
cat test-output
case "$*" in
  *"--filter ^($FAILS)"*) exit 1 ;;
  *"--filter ^($HANGS)"*) exec sleep 600 ;;
esac
"""

PARTS = """stored 1 Stored
clients 1 Clients
main-stories 1 Main
short 1 Short
long 999 Long
optimiser 999
"""

MANIFEST = """commands:
  "C.Large-debug.module":
    inputs: ["{root}/Sources/Large.swift","{root}/Small.swiftmodule"]
    outputs: ["{root}/Large.o","{root}/Large.swiftmodule"]
    description: "Compiling Swift Module 'Large' (1 sources)"
  "C.Small-debug.module":
    inputs: ["{root}/Sources/Small.swift"]
    outputs: ["{root}/Small.o","{root}/Small.swiftmodule"]
    description: "Compiling Swift Module 'Small' (1 sources)"
  "C.Unused-debug.module":
    inputs: ["{root}/Sources/Large.swift"]
    outputs: ["{root}/Unused.o","{root}/Unused.swiftmodule"]
    description: "Compiling Swift Module 'Unused' (1 sources)"
  "C.orrery-debug.exe":
    inputs: ["{root}/Large.o","{root}/Small.o"]
"""

PASSING = """◇ Test good() started.
✔ Test good() passed after 0.1 seconds.
✔ Test run with 1 test in 1 suite passed after 0.1 seconds.
"""

FAILING = """✘ Test bad() recorded an issue at Bad.swift:3:5: Expectation failed: 1 == 2
↳ a comment
its second line
✔ Test good() passed after 0.1 seconds.
✘ Test bad() failed after 0.1 seconds with 1 issue.
✘ Test run with 2 tests in 1 suite failed after 0.1 seconds with 1 issue.
"""

UNFINISHED = """➜ Test long() skipped.
➜ Test toolless() skipped: "needs kubectl"
◇ Test slow() started.
◇ Test case passing 1 argument seed → 1 to slow() started.
✔ Test good() passed after 0.1 seconds.
✘ Test bad() failed after 0.1 seconds with 1 issue.
✔ Suite Small passed after 0.1 seconds.
"""

SKIPPED_FOR_KUBERNETES = """➜ Test logs() skipped: "needs kubectl"
➜ Test browses() skipped: "needs k9s, kubectl, tmux"
➜ Test agrees() skipped: "needs kubectl 1.34"
➜ Test takeOver() skipped: "needs kube-scheduler, kube-controller-manager, tmux"
"""

README = """<!-- test -->
```sh
Tests/run
```
<!-- /test -->
"""

# As at conda-forge, Kubernetes itself has no build for Arm.
MICROMAMBA = r"""
echo "$*" >installed
case "$(uname -m) $*" in
  aarch64*kubernetes-client* | aarch64*kubernetes-server*) exit 1 ;;
esac
mkdir -p "$4/bin"
"""


class Checkout:
    """The scripts, on a machine without root where everything is installed."""

    def __init__(self, folder: str) -> None:
        self.root = Path(folder).resolve() / "a checkout"
        self.bin = self.root / "bin"
        shutil.copytree(ROOT / ".ci", self.root / ".ci")
        for name in ["Sources", "Tests", "themes", "bin"]:
            (self.root / name).mkdir()
        for name in ["Sources/run", "Tests/run"]:
            shutil.copy(ROOT / name, self.root / name)
        self.write("Package.swift", "")
        self.write(".ci/parts.txt", PARTS)
        self.write("Sources/Small.swift", "x" * 70_000)
        self.write("Sources/Large.swift", "x" * 270_000)
        self.write("manifest", MANIFEST.format(root=self.root))
        self.write("test-output", PASSING)
        self.write("test-list", "SmallTests.good()\n")
        for name in REAL_TOOLS:
            (self.bin / name).symlink_to(shutil.which(name) or name)
        for name in ["cc", "curl", "git", "jq", "openssl", "tmux", "unzip"]:
            self.fake(name, "")
        self.fake("id", "echo 1000")
        self.fake("uname", "echo Linux")
        self.fake("swift", SWIFT)

    def write(self, name: str, text: str) -> None:
        (self.root / name).write_text(text, encoding="utf-8")

    def read(self, name: str) -> str:
        path = self.root / name
        return path.read_text(encoding="utf-8") if path.exists() else ""

    def fake(self, name: str, script: str) -> None:
        self.write(f"bin/{name}", f"#!/usr/bin/env bash\n{script}\n")
        (self.bin / name).chmod(0o755)

    def start(self, command: str, output: int, **variables: str) -> "subprocess.Popen[str]":
        return subprocess.Popen(
            command.split(), cwd=self.root, env={"PATH": str(self.bin), **variables},
            stdin=subprocess.DEVNULL, stdout=output, stderr=output, encoding="utf-8",
            start_new_session=True)

    def run(self, command: str, status: int = 0, **variables: str) -> str:
        process = self.start(command, subprocess.PIPE, **variables)
        output = "".join(process.communicate(timeout=PATIENCE_SECONDS))
        assert process.returncode == status, f"status {process.returncode}: {output}"
        return output

    def run_ci(self, architecture: str = "x86_64", skipped: str = "", status: int = 0,
               arguments: str = "", **variables: str) -> str:
        """Runs .ci/run, with passing lints and tests, and returns what follows the build."""
        self.write("README.md", README)
        self.write(".ci/lint", "#!/bin/sh\n")
        self.write(".ci/check-optimiser.py", '#!/bin/sh\necho "$*" >>optimised\n')
        products = ".build/tests/products/debug"
        (self.root / products).mkdir(parents=True, exist_ok=True)
        self.write(f"{products}/orreryPackageTests.xctest", BUILT_TESTS)
        (self.root / products / "orreryPackageTests.xctest").chmod(0o755)
        self.write("test-output", skipped + PASSING.replace("1 test", "2 tests"))
        self.fake("uname", f'[ "$1" = -m ] && echo {architecture} || echo Linux')
        self.fake("apt-get", "exit 1")
        self.fake("dpkg-query", "echo installed")
        self.fake("micromamba", MICROMAMBA)
        self.fake("python3", 'mkdir -p "$3/bin"; printf "#!/bin/sh\\n" >"$3/bin/pip"\n'
                  'chmod +x "$3/bin/pip"')
        output = self.run(f".ci/run {arguments}", status, **{"GITHUB_SHA": "1234567", **variables})
        return output.partition("== real clients and lint\n")[2]

    def build_calls(self) -> list[str]:
        calls = self.read("calls").splitlines()
        return [call for call in calls if "--product" in call or "--build-tests" in call]

    def builds(self) -> list[str]:
        """ORRERY_GATEWAYS, for each build so far."""
        return [call.split()[0] for call in self.build_calls()]


def eventually(condition: Callable[[], object]) -> None:
    deadline = time.monotonic() + PATIENCE_SECONDS
    while not condition():
        assert time.monotonic() < deadline
        time.sleep(0.1)


def wait_for_text(screen: int, text: bytes) -> bytes:
    """Reads a terminal until it shows the text, and returns all that it has shown."""
    shown = bytearray()

    def is_shown() -> bool:
        if select.select([screen], [], [], 0)[0]:
            shown.extend(os.read(screen, 4096))
        return text in shown

    eventually(is_shown)
    return bytes(shown)


def is_running(process: str) -> bool:
    state = subprocess.run(["ps", "-o", "stat=", "-p", process], capture_output=True).stdout
    return state.strip()[:1] not in [b"", b"Z"]


def test_a_build_is_quiet_and_happens_once(checkout: Checkout) -> None:
    output = checkout.run("Sources/run lessons")
    assert output == "orrery ran: lessons\nMaking the quick build of Orrery.\n", output
    assert "Compiling" in checkout.read(".build/quick/debug-build.log")
    assert checkout.run("Sources/run") == "orrery ran: \n"
    checkout.write("Sources/Small.swift", "changed")
    assert "The sources have changed" in checkout.run("Sources/run")


def test_a_courses_folder_is_opened_from_where_the_user_stands(checkout: Checkout) -> None:
    (checkout.root / "course/week 1").mkdir(parents=True)
    checkout.write("course/week 1/web.yaml", "kind: Pod")
    checkout.fake("teach", 'cd course && ../Sources/run "week 1" -R')
    assert checkout.run("teach") == "orrery ran: week 1 -R\nMaking the quick build of Orrery.\n"
    checkout.write(".build/quick/debug/orrery", '#!/usr/bin/env bash\ncat "$1/web.yaml"')
    assert checkout.run("teach") == "kind: Pod"


def test_ci_sees_warnings(checkout: Checkout) -> None:
    assert "warning: never used" in checkout.run(".ci/build quick", CI="true")
    checkout.run(".ci/build quick", status=1, CI="true", BUILD_FAILS="1")


def test_a_failed_build_shows_its_errors(checkout: Checkout) -> None:
    output = checkout.run("Sources/run", status=1, BUILD_FAILS="1")
    assert output.count("error: no such name\n 2 | oops") == 1, output
    assert "debug-build.log" in output and "Compiling" not in output, output


def test_the_quick_build_gains_gateways_and_keeps_them(checkout: Checkout) -> None:
    for arguments in ["", "class", "class", "--serve", "class", ""]:
        checkout.run(f"Sources/run {arguments}")
    checkout.write("Package.swift", "changed")
    checkout.run("Sources/run class")
    assert checkout.builds() == ["0", "class", "1", "1"], checkout.builds()


def test_a_class_is_refused_on_a_mac_before_anything_is_built(checkout: Checkout) -> None:
    checkout.fake("uname", "echo Darwin")
    assert "needs Linux" in checkout.run("Sources/run class L01", status=2)
    assert checkout.builds() == []


def test_running_and_testing_share_one_build(checkout: Checkout) -> None:
    for command in ["Sources/run", "Tests/run", "Sources/run class", "Tests/run"]:
        checkout.run(command)
    assert checkout.builds() == ["0", "0", "class", "class"], checkout.builds()
    product, tests = checkout.build_calls()[:2]
    assert product.replace("--product orrery", "--build-tests") == tests, (product, tests)
    assert "--build-system native" in product


def test_swift_build_gets_no_flags_of_the_native_system(checkout: Checkout) -> None:
    for command in ["Sources/run", "Sources/run --optimised"]:
        assert "orrery ran" in checkout.run(command, LACKS_BUILD_SYSTEM="native")
    checkout.run("Tests/run", LACKS_BUILD_SYSTEM="native")
    for call in checkout.build_calls():
        assert "-Xswiftc" not in call and "--static-swift-stdlib" not in call, call


def test_the_package_refuses_swift_build_before_it_compiles(checkout: Checkout) -> None:
    checkout.fake("dpkg-deb", "")
    checkout.fake("apt-get", "exit 1")
    checkout.fake("dpkg-query", "echo installed")
    output = checkout.run(".ci/package dist", status=1, LACKS_BUILD_SYSTEM="native")
    assert "--build-system native" in output, output
    assert checkout.builds() == []


def test_the_optimised_build_has_all_gateways_or_none(checkout: Checkout) -> None:
    checkout.write("large.yaml", "workers: 500")
    assert "which 500 workers need" in checkout.run("Sources/run large.yaml")
    checkout.run("Sources/run class")
    checkout.run("Sources/run serve")
    assert checkout.builds() == ["0", "1"], checkout.builds()


def test_a_terminal_gets_an_estimate_and_ctrl_c_leaves_nothing(checkout: Checkout) -> None:
    screen, terminal = pty.openpty()
    process = checkout.start("Sources/run", terminal, BUILD_HANGS="1", TERM="xterm")
    try:
        shown = wait_for_text(screen, b"Building: 24 %, about")
        eventually(lambda: checkout.read("processes"))
    finally:
        os.killpg(process.pid, signal.SIGINT)
    assert process.wait(PATIENCE_SECONDS) == -signal.SIGINT
    assert shown.count(b"\n") == 1, shown
    eventually(lambda: not any(map(is_running, checkout.read("processes").split())))


def test_an_update_plans_only_what_changed(checkout: Checkout) -> None:
    def planned() -> list[str]:
        checkout.run(".ci/build quick")
        return sorted(checkout.read(".build/quick/debug-build.plan").split()[2::3])

    # This build lasts until its plan is written.
    wait = "until [ -s $folder-build.plan ]; do sleep 0.1; done"
    checkout.fake("swift", f"{SWIFT}\n{wait}")
    assert planned() == ["Large", "Small"]
    checkout.write("Small.swiftmodule", "")
    checkout.write("Large.swiftmodule", "")
    for changed, expected in [("Large", ["Large"]), ("Small", ["Large", "Small"])]:
        checkout.write(".build/quick/debug-build.plan", "")
        checkout.write(f"Sources/{changed}.swift", "changed")
        assert planned() == expected


def test_swift_must_be_there_and_new_enough(checkout: Checkout) -> None:
    assert "is 6.1" in checkout.run("Sources/run", status=1, VERSION="6.1.2")
    assert "is 5.10" in checkout.run("Tests/run", status=1, VERSION="5.10")
    checkout.run("Sources/run", VERSION="7.0")
    (checkout.bin / "swift").unlink()
    assert "no swift on PATH" in checkout.run("Tests/run", status=1)


def test_missing_packages_are_named_for_each_system(checkout: Checkout) -> None:
    checkout.fake("cc", "! grep -q yaml.h")
    for command in ["apt-get install libyaml-dev", "dnf install libyaml-devel", "pacman -S libyaml",
                    "zypper install libyaml-devel", "apk add yaml-dev"]:
        manager = command.split()[0]
        checkout.fake(manager, "exit 1")
        assert f"  sudo {command}\n" in checkout.run("Sources/run", status=1)
        (checkout.bin / manager).unlink()
    assert checkout.builds() == []


def test_homebrews_libraries_are_found(checkout: Checkout) -> None:
    checkout.fake("uname", "echo Darwin")
    checkout.fake("brew", 'echo "$PWD"')
    assert "  brew install libyaml ncurses\n" in checkout.run("Sources/run", status=1)
    for keg in ["libyaml", "ncurses"]:
        (checkout.root / "opt" / keg).mkdir(parents=True)
    checkout.fake("swift", f'echo "$HOMEBREW_PREFIX" >found\n{SWIFT}')
    checkout.run("Sources/run")
    assert checkout.read("found") == f"{checkout.root}\n"


def test_a_server_is_unpacked_and_not_installed(checkout: Checkout) -> None:
    checkout.fake("id", "echo 0")
    checkout.fake("apt-get", 'echo "$*" >>"$CALLS"; [ "$2" != download ] || touch etcd.deb')
    checkout.fake("dpkg-deb", 'mkdir -p "$3/usr/bin"; ln -s /bin/sh "$3/usr/bin/etcd"')
    checkout.run(".ci/apt-install etcd-server", CALLS=str(checkout.root / "calls"))
    assert (checkout.root / ".build/tools/bin/etcd").exists()
    assert "install" not in checkout.read("calls")


def test_passing_tests_print_little(checkout: Checkout) -> None:
    output = checkout.run("Tests/run")
    assert "Test run with 1 test" in output and "good()" not in output, output
    assert checkout.read(".build/quick/tests.log") == PASSING
    assert PASSING in checkout.run("Tests/run", CI="true")
    assert PASSING in checkout.run("Tests/run --filter Good")


def test_failures_are_shown_in_full(checkout: Checkout) -> None:
    checkout.write("test-output", FAILING)
    output = checkout.run("Tests/run", status=1, TEST_STATUS="1")
    assert FAILING.replace("✔ Test good() passed after 0.1 seconds.\n", "") in output, output
    checkout.run("Tests/run", status=1, TEST_STATUS="1", CI="true")
    checkout.write("test-output", "◇ Test bad() started.\nsomething unforeseen\n")
    assert "something unforeseen" in checkout.run("Tests/run", status=3, TEST_STATUS="3")


def test_a_terminal_gets_the_share_of_tests_that_has_ended(checkout: Checkout) -> None:
    names = ["good", "bad", "long", "toolless", "slow", "slower", "slowest"]
    listed = [f"SmallTests.{name}()" for name in names] + ["KubeGatewayTests.other()"]
    checkout.write("test-list", "\n".join(listed) + "\n")
    checkout.write("test-output", UNFINISHED)
    screen, terminal = pty.openpty()
    process = checkout.start("Tests/run", terminal, TESTS_HANG="1", TERM="xterm")
    try:
        wait_for_text(screen, b"Testing: 40 %, 1 passed, 1 failed")
    finally:
        os.killpg(process.pid, signal.SIGINT)
    assert process.wait(PATIENCE_SECONDS) == -signal.SIGINT


def test_each_toolchain_gets_a_limit_that_it_knows(checkout: Checkout) -> None:
    for version, is_serial in [("6.2.4", True), ("6.3.1", False), ("6.10", False), ("7.0", False)]:
        checkout.run("Tests/run", VERSION=version)
        last = checkout.read("calls").splitlines()[-1]
        assert last.endswith("--skip GatewayTests"), last
        assert ("--no-parallel" in last) == is_serial, f"{version}: {last}"


def test_all_runs_the_gateways_alone(checkout: Checkout) -> None:
    checkout.fake("apt-get", "exit 1")
    checkout.fake("dpkg-query", "echo installed")
    checkout.run("Tests/run --all")
    calls = checkout.read("calls").splitlines()
    first, second = [call for call in calls if "swift test" in call and " list " not in call]
    assert first.endswith("--skip-build --skip GatewayTests"), first
    assert second.endswith("--skip-build --no-parallel --filter GatewayTests"), second
    assert checkout.builds() == ["1"]
    assert "--scratch-path .build/tests" in first


def test_arm_goes_without_kubernetes_and_lists_what_it_skips(checkout: Checkout) -> None:
    output = checkout.run_ci("aarch64", SKIPPED_FOR_KUBERNETES)
    assert "no Kubernetes 1.34 for Linux on Arm" in output, output
    assert SKIPPED_FOR_KUBERNETES in output, output
    assert checkout.read("installed").endswith(" conda-forge kubernetes-helm=4 k9s\n")


def test_arm_fails_if_a_test_lacks_another_tool(checkout: Checkout) -> None:
    lacking = """➜ Test kubectl() skipped: "needs chromium"
➜ Test releases() skipped: "needs helm"
➜ Test plugin() skipped: "needs kubectl-tree"
"""
    output = checkout.run_ci("aarch64", SKIPPED_FOR_KUBERNETES + lacking, status=1)
    failures = output.partition("== what failed\n")[2]
    assert lacking in failures and "logs()" not in failures, output


def test_amd64_needs_every_client(checkout: Checkout) -> None:
    without_shared = '➜ Test cases() skipped: "needs ../shared"\n'
    assert "no build" not in checkout.run_ci("x86_64", without_shared)
    assert "kubernetes-client=1.34 kubernetes-server=1.34" in checkout.read("installed")
    output = checkout.run_ci("x86_64", SKIPPED_FOR_KUBERNETES, status=1)
    assert SKIPPED_FOR_KUBERNETES in output.partition("== what failed\n")[2], output


def test_a_part_leaves_out_the_earlier_ones(checkout: Checkout) -> None:
    checkout.run_ci(arguments="--part long")
    [played] = checkout.read("played").splitlines()
    assert played.startswith("long=1 whole=1 "), played
    assert played.endswith("--filter ^(Long) --skip ^(Stored|Clients|Main|Short)"), played
    assert "one of: stored clients" in checkout.run("Tests/run --part other", status=2)


def test_ci_runs_what_fits_and_names_the_rest(checkout: Checkout) -> None:
    output = checkout.run_ci()
    assert "short passed" in output and "long was left out" in output, output
    assert "short FAILED" in checkout.run_ci(status=1, FAILS="Short")


def test_ci_runs_the_essentials_even_without_time(checkout: Checkout) -> None:
    output = checkout.run_ci(ORRERY_CI_SECONDS="-1", GITHUB_SHA="000000f")
    for line in ["readme passed", "stored passed", "clients passed", "main-stories passed",
                 "short was left out"]:
        assert line in output, output
    assert "long=0 whole=0 seed=16 " in checkout.read("played")
    assert " Dashboard " in checkout.read("optimised")


def test_a_part_that_is_stopped_fails_only_if_a_test_has(checkout: Checkout) -> None:
    (checkout.bin / "timeout").unlink()
    checkout.fake("timeout", 'limit=$1; shift; "$@"; [ "$limit" -ge 180 ] || exit 124')
    assert "short was stopped" in checkout.run_ci(ORRERY_CI_SECONDS="170")
    assert "short FAILED" in checkout.run_ci(skipped=FAILING, status=1, ORRERY_CI_SECONDS="170")


def test_a_part_that_hangs_fails(checkout: Checkout) -> None:
    for part, pattern in [("short", "Short"), ("main-stories", "Main")]:
        output = checkout.run_ci(status=1, HANGS=pattern, ORRERY_CI_HANG_SECONDS="4")
        assert f"{part} FAILED, far beyond its estimate" in output, output


def test_a_tag_must_be_the_binarys_version(checkout: Checkout) -> None:
    checkout.fake("orrery", 'echo "orrery 1.10.0 (engine revision 8)"')
    checkout.run(".ci/check-tag v1.10.0 orrery")
    assert "version is 1.10.0" in checkout.run(".ci/check-tag v1.1 orrery", status=1)


def failure_of(test: Callable[[Checkout], None]) -> Optional[str]:
    with tempfile.TemporaryDirectory() as folder:
        try:
            test(Checkout(folder))
        except Exception:
            return traceback.format_exc()
    return None


def main() -> int:
    # A shell starts its background jobs with SIGINT ignored, and the scripts would inherit that.
    signal.signal(signal.SIGINT, signal.default_int_handler)
    tests = [test for name, test in globals().items() if name.startswith("test_")]
    # With threads, one test's child would inherit a script that another test is still writing,
    # and Linux refuses to run a file that is open for writing.
    with ProcessPoolExecutor(len(tests)) as pool:
        failures = [failure for failure in pool.map(failure_of, tests) if failure]
    print(*failures, f"{len(tests) - len(failures)} of {len(tests)} script tests passed.", sep="\n")
    return 1 if failures else 0


if __name__ == "__main__":
    sys.exit(main())
