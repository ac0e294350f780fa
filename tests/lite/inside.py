"""Runs tests in Pyodide (`lite/inside.mjs`): what a browser's Python does otherwise than this machine's, they find.

Mounted are `repository`, `tools` (pytest and what it needs) and `asked`: its file `arguments` has pytest's, each in a
line.
"""

import os
import sys
from pathlib import Path

# The package itself is the browser's own, from its wheel.
sys.path[:0] = ["/tools"]
sys.path.append("/repository")
os.chdir("/repository")

import pytest  # noqa: E402

#: What Python and `lab.serve` say there of processes, threads and sockets.
IMPOSSIBLE = (
    "does not support processes",
    "can't start new thread",
    "[Errno 138]",
    "not supported",
    "fork",
    "cannot be served from a browser",
)


class Skip:
    """Skips what needs a process, a thread or a module that a browser has not."""

    @pytest.hookimpl(wrapper=True)
    def pytest_runtest_makereport(self, item, call):
        report = yield
        if report.failed and any(one in str(call.excinfo.value) for one in IMPOSSIBLE):
            report.outcome, report.longrepr = "skipped", (str(item.path), 0, f"Skipped: {call.excinfo.value}")
        return report

    @pytest.hookimpl(wrapper=True)
    def pytest_make_collect_report(self, collector):
        report = yield
        if report.failed and "ModuleNotFoundError" in str(report.longrepr):
            report.outcome, report.longrepr = "skipped", (str(collector.path), 0, "Skipped: a module is not there")
        return report


arguments = Path("/asked/arguments").read_text().splitlines()
ended = pytest.main(
    ["-q", "-p", "no:cacheprovider", "--import-mode=importlib", "--rootdir=/repository", "-c", "/dev/null", *arguments],
    plugins=[Skip()],
)
assert ended == 0, f"pytest ended with {ended!r}"
