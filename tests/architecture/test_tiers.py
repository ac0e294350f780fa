"""The tiers name tests that exist, and a missing tool is an error in CI and a note elsewhere."""

import os
import subprocess
import sys

import pytest

from tests.tiers import MARKED
from tools.changed_tests import ROOT


def test_the_marked_tests_exist():
    for beginning in (one for beginnings in MARKED.values() for one in beginnings):
        path, _, name = f"tests/{beginning}".partition("::")
        assert (ROOT / path).exists()
        assert not name or f"def {name.partition('[')[0]}(" in (ROOT / path).read_text(encoding="utf-8")


@pytest.mark.parametrize(("ci", "code"), [("true", pytest.ExitCode.USAGE_ERROR), ("", pytest.ExitCode.OK)])
def test_missing_tools_fail_only_in_ci(ci, code, tmp_path):
    missing = str(tmp_path / "missing")
    environment = os.environ | {"CI": ci, "CHROMIUM": missing, "PATH": missing, "K8SLAB_SHARED": missing}
    command = [sys.executable, "-m", "pytest", "-p", "no:cacheprovider", f"{__file__}::test_the_marked_tests_exist"]
    done = subprocess.run(command, env=environment, cwd=ROOT, capture_output=True, text=True, check=False)
    output = done.stdout + done.stderr
    assert done.returncode == code, output
    assert [words for words in ("needs Chromium", "needs kubectl", "K8SLAB_SHARED") if words not in output] == []
