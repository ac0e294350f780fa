"""The shards of `make thorough` hold each of its tests once, and fit into their time."""

import os
import re
import shutil
import subprocess
import sys

import pytest
import yaml

from tests.architecture.sample_suite import SampleSuite
from tests.runner.shards import split
from tools.changed_tests import ROOT

TEST_SHARDS = int(re.search(r"^TEST_SHARDS := (\d+)", (ROOT / "Makefile").read_text(), re.MULTILINE)[1])
#: The highest cost of a shard. Two cores have 1,800 s in 15 minutes, but they also collect the tests, and end unevenly.
LIMIT = 1400


@pytest.fixture
def suite(tmp_path):
    suite = SampleSuite(tmp_path, costs={"tests/test_a.py::test_a": 1, "tests/test_a.py::test_a[0]": 4})
    source = "@pytest.mark.thorough\n@pytest.mark.parametrize('n', range(5))\ndef test_a(n): pass\n"
    suite.write("test_a.py", f"{source}def test_in_ci(): assert False")
    return suite


def test_shards_have_equal_costs_and_each_test_once(suite):
    shards = [suite.passed("--tier=thorough", f"--shard={number}/2") for number in (1, 2)]
    assert shards == [["tests/test_a.py::test_a[0]"], [f"tests/test_a.py::test_a[{n}]" for n in (1, 2, 3, 4)]]


def test_a_shard_that_does_not_exist_is_an_error(suite):
    code, output = suite.run("--shard=0/2")
    assert code == pytest.ExitCode.USAGE_ERROR and "a number from 1" in output, output


def test_the_workflow_runs_every_shard():
    job = yaml.safe_load((ROOT / ".github/workflows/thorough.yml").read_text())["jobs"]["thorough"]
    # The last two shards are `make oldest` and `make bench-smallest`.
    assert job["strategy"]["matrix"]["shard"] == list(range(1, TEST_SHARDS + 3))


@pytest.mark.skipif(not shutil.which("make"), reason="needs make")
@pytest.mark.parametrize(("extra", "command"), [(1, "tests/oldest/run"), (2, "-m benchmarks --smallest")])
def test_the_last_shards_run_their_own_commands(extra, command):
    make = ["make", "--dry-run", "thorough", f"SHARD={TEST_SHARDS + extra}"]
    printed = subprocess.check_output(make, cwd=ROOT, env={"PATH": os.environ["PATH"]}, text=True)
    assert command in printed and "--shard" not in printed


def test_no_shard_is_too_long():
    command = [sys.executable, "-m", "pytest", "--tier=thorough", "--collect-only", "--verbosity=-1"]
    listed = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, check=True).stdout
    nodeids = [line for line in listed.splitlines() if "::" in line]
    costs = [sum(shard.values()) for shard in split(nodeids, TEST_SHARDS, ROOT)]
    assert 0 < min(costs) <= max(costs) <= LIMIT, "raise TEST_SHARDS in the Makefile, and the workflow's matrix"
