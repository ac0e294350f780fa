"""`python -m tests.golden --record` on a real control plane."""

import json
import subprocess
import sys
from pathlib import Path

import pytest

from tests.golden.__main__ import main
from tests.golden.files import RECORDINGS, read_lines, write_lines
from tests.golden.record.command import chosen
from tests.real_cluster.control_plane import MISSING, VERSION

pytestmark = [pytest.mark.thorough, pytest.mark.skipif(bool(MISSING), reason=MISSING)]


@pytest.mark.parametrize(
    ("area", "name", "answer"),
    [
        ("api", "rv/conflicts-and-noop", "the object has been modified"),
        ("kubectl", "label-annotate", "labeled"),
        ("scheduler", "s0600-preempt-single", "Successfully assigned"),
        ("controllers", "rs-adopts", "SuccessfulCreate"),
    ],
)
def test_recording_replaces_a_wrong_answer_with_the_real_one(tmp_path, area, name, answer):
    [[case]] = chosen(area, RECORDINGS / area, [name]).values()
    old, new = tmp_path / "old", tmp_path / "new"
    write_lines(old / "case.jsonl", json.loads(json.dumps(case).replace(answer, "OUTDATED")), compressed=False)
    command = [sys.executable, "-m", "tests.golden", area, old, "--record", new]
    subprocess.run(command, cwd=Path(__file__).parents[2], check=True)
    lines = read_lines(new / "case.jsonl")
    assert json.loads(lines[0])["kubernetes"] == f"v{VERSION}"
    assert answer in "".join(lines) and "OUTDATED" not in "".join(lines)
    assert main([area, str(new)]) == 0
