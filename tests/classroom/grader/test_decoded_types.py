"""No grading thread is the first to use a type, because msgspec crashes if two threads do that at once."""

import subprocess
import sys

from benchmarks.homework import hand_in
from tests.classroom.grader.submitting import EXERCISES, RUBRICS

PROGRAM = """
import sys, threading
from msgspec._utils import get_class_annotations
from k8slab.cli import main

def report(frame, event, argument):
    if event == "call" and frame.f_code is get_class_annotations.__code__:
        print("analyzed in a thread:", *frame.f_locals.values())

threading.setprofile(report)
sys.exit(main(sys.argv[1:]))
"""


def test_no_type_is_analyzed_in_a_grading_thread(tmp_path):
    hand_in(tmp_path / "class", 1)
    folders = [f"--exercises={EXERCISES}", f"--rubrics={RUBRICS}", f"--out={tmp_path / 'out'}"]
    command = [sys.executable, "-c", PROGRAM, "grade", tmp_path / "class", *folders, "--workers=2", "--trust"]
    assert "analyzed in a thread" not in subprocess.check_output(command, text=True)
