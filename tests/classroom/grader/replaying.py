"""A class with one failed check, and the content of a replay's page."""

import base64
import json
import re
import zlib

from k8slab.classroom.grader.commands.batch import grade_folder
from k8slab.classroom.grader.record.earlier_batches import read_all
from tests.classroom.grader.submitting import GOOD, notebook

CHECKS = """
from k8slab.course import check

@check("It survives", answers=("manifest",), points=2)
def survives(case):
    lab = case.applied(workers=2)
    lab.run("15s")
    lab.fail_node("worker-1")
    lab.run("1m")
    case.expect(False, "it does not")
"""
NAME = "ada-survives.replay.htm"


def grade_class(folder, checks=CHECKS, handed="ada.ipynb"):
    """Grade one notebook into `out`, and return its result."""
    for part in ("exercises/web", "grading/web"):
        (folder / part).mkdir(parents=True, exist_ok=True)
        (folder / part / "checks.py").write_text(checks)
    (folder / "grading/course.toml").write_text('[exercises.web]\nanswers = ["manifest"]')
    cell = f"### BEGIN SOLUTION\nmanifest = {GOOD!r}\n### END SOLUTION"
    (folder / "in" / handed).parent.mkdir(parents=True, exist_ok=True)
    (folder / "in" / handed).write_text(json.dumps(notebook(cell) | {"metadata": {"k8slab": {"exercise": "web"}}}))
    grade_folder(folder / "in", folder / "exercises", folder / "grading", folder / "out")
    return read_all(folder / "out")[0]


def unpacked(page):
    """Return the recording in a page."""
    return json.loads(zlib.decompress(base64.b64decode(re.search(r'id="recording">([^<]*)<', page)[1])))


def text_in(page):
    """Return all that a page's recording holds as one text, with its binary buffers decoded."""
    recording = unpacked(page)
    buffers = [each for part in recording["parts"] for message in part["messages"] for each in message[1]]
    return json.dumps(recording) + "".join(base64.b64decode(each).decode("latin-1") for each in buffers)
