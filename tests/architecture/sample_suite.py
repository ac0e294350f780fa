"""A small test suite in a temporary folder, which pytest runs with this suite's plug-ins."""

import os
import re
import subprocess
import sys

from tests.runner import cost_table
from tools.changed_tests import ROOT

PLUGINS = (
    "xdist.plugin",
    "pytest_timeout",
    "tests.tiers",
    *(f"tests.runner.{one}" for one in ("costs", "retry", "shards", "shuffle")),
)
#: The sample's folder is not a package, so `tests` stays the real one.
SETTINGS = f"""[pytest]
addopts = --disable-plugin-autoload {" ".join(f"-p {one}" for one in PLUGINS)}
markers =
    browser
    thorough
"""


class SampleSuite:
    def __init__(self, root, costs=()):
        self.root = root
        (root / "tests/browser").mkdir(parents=True)
        (root / "pytest.ini").write_text(SETTINGS)
        cost_table.write(root, dict(costs))

    def write(self, name, source):
        (self.root / "tests" / name).write_text(f"import pytest\n{source}")

    def run(self, *arguments):
        """Run pytest, and return its exit code and output."""
        inherited = {name: value for name, value in os.environ.items() if not name.startswith("PYTEST_")}
        environment = inherited | {"PYTHONPATH": str(ROOT), "CI": ""}
        command = [sys.executable, "-m", "pytest", *arguments]
        done = subprocess.run(command, cwd=self.root, env=environment, capture_output=True, text=True, check=False)
        return done.returncode, done.stdout + done.stderr

    def passed(self, *arguments):
        """Return the tests that ran, in their order. None may fail."""
        code, output = self.run("-rp", *arguments)
        assert code == 0, output
        return re.findall(r"^PASSED (\S+)", output, re.MULTILINE)
