"""papermill is imported quickly, and can do all that it can otherwise."""

import subprocess
import sys

import pytest

PROGRAM = """
import sys
from k8slab.classroom.grader.workers.papermill_import import Later
from k8slab.classroom.grader.workers.papermill_import import load_papermill
papermill = load_papermill()
assert load_papermill() is papermill
print([name for name in ("requests", "urllib3", "rfc3987_syntax") if name in sys.modules])
from papermill import iorw
import requests
assert type(iorw.requests) is Later and iorw.requests.get is requests.get
"""
# As storage libraries do that papermill imports.
SUBMODULE = """
import sys
from k8slab.classroom.grader.workers.papermill_import import Later
from k8slab.classroom.grader.workers.papermill_import import _instead
with _instead({"wsgiref": Later("wsgiref"), "csv": None}):
    import wsgiref.util
    try:
        import csv
    except ImportError:
        print("no csv")
assert sys.modules["wsgiref"] is wsgiref and type(wsgiref) is not Later and wsgiref.util.FileWrapper
import csv
"""


def output_of(program):
    return subprocess.run([sys.executable, "-c", program], capture_output=True, text=True, check=True).stdout.strip()


def test_what_notebooks_at_web_addresses_need_is_imported_when_one_is_read():
    assert output_of(PROGRAM) == "[]"


def test_who_imports_a_part_of_what_comes_later_gets_it():
    assert output_of(SUBMODULE) == "no csv"


@pytest.mark.thorough(keep_every=2)
@pytest.mark.parametrize("first", ["papermill", "k8slab.classroom.grader.workers.engine"])
def test_the_engine_can_be_imported_before_or_after_papermill(first):
    program = f"""
import {first}
from k8slab.classroom.grader.workers.engine import LabEngine
from papermill.engines import Engine, papermill_engines
print(papermill_engines.get_engine("k8slab") is LabEngine, issubclass(LabEngine, Engine))
"""
    assert output_of(program) == "True True"
