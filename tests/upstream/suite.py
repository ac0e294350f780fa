"""The built suite: the names of its tests, and one test's run."""

from __future__ import annotations

import os
import re
import signal
import subprocess
from pathlib import Path

from k8slab.kube.api import yaml_reader
from tests.loopback import require_loopback

FOLDER = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache") / "k8slab" / "upstream" / "1.20.2"
PROGRAMS = FOLDER / "bin"
PASSED, FAILED, SKIPPED, TIMED_OUT = "passed", "failed", "skipped", "timed out"
CLEAN_UP_SECONDS = 30


def build() -> int:
    """Build the suite unless the cache has it, and return the build's exit code."""
    return subprocess.call([Path(__file__).with_name("build"), FOLDER])


def conformance_tests() -> list[str]:
    """Return the names of the conformance tests. A test's number is its index."""
    return [test["codename"] for test in yaml_reader.load((FOLDER / "conformance.yaml").read_text(encoding="utf-8"))]


def outcome(exit_code: int, log: str) -> str:
    """Return a finished test's outcome. An interrupted test logs that it passed, and a skipped one exits with 0."""
    if exit_code:
        return FAILED
    return PASSED if "SUCCESS! -- 1 Passed | 0 Failed" in log else SKIPPED


def run(name: str, kubeconfig: Path, log: Path, limit: int) -> str:
    """Run one test in a process of its own for at most `limit` seconds, and return its outcome."""
    require_loopback()
    focus = r"\s+".join(map(re.escape, name.split())) + r"\s*$"
    command = [
        str(PROGRAMS / "e2e.test"),
        f"--kubeconfig={kubeconfig}",
        f"--kubectl-path={PROGRAMS / 'kubectl'}",
        "--provider=skeleton",
        "--disable-log-dump",
        "--non-blocking-taints=node-role.kubernetes.io/control-plane",
        "--ginkgo.noColor",
        f"--ginkgo.focus={focus}",
    ]
    home = str(kubeconfig.parent)
    env = {"PATH": f"{PROGRAMS}:/usr/bin:/bin", "HOME": home, "KUBECONFIG": str(kubeconfig), "GOGC": "400"}
    with log.open("wb") as file:
        test = subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=file, stderr=file, env=env, cwd=home)
    try:
        return outcome(test.wait(limit), log.read_text(encoding="utf-8", errors="replace"))
    except subprocess.TimeoutExpired:
        _interrupt(test)
        return TIMED_OUT


def _interrupt(test: subprocess.Popen[bytes]) -> None:
    """End a test, after giving it time to delete its namespaces."""
    test.send_signal(signal.SIGINT)
    try:
        test.wait(CLEAN_UP_SECONDS)
    except subprocess.TimeoutExpired:
        test.kill()
        test.wait()
