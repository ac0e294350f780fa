"""The work of a new process's first lab stays within a budget, so that the start does not get slower unnoticed.

If a test fails, import the new code lazily (`k8slab.base.lazy`), or do the new work on first use. Raise a limit only
if `make bench NAMES=startup` still shows a ratio of at most 1.
"""

import json
import subprocess
import sys

import pytest

#: The libraries that a first lab may import, with whatever they import themselves.
LIBRARIES = """
    __future__ array base64 bisect contextvars copy csv dataclasses datetime fnmatch gc hashlib heapq hmac http
    importlib.util inspect ipaddress json msgspec pathlib random shlex textwrap threading traceback urllib.parse
    weakref yaml zlib
""".split()
MAX_MODULES, MAX_CALLS = 770, 215_000
#: The steps of the benchmark `startup`. Only calls of k8slab's own functions count, because libraries vary by version.
PROGRAM = f"""
import sys, {", ".join(LIBRARIES)}
before, calls = set(sys.modules), 0

def count(frame, event, argument):
    global calls
    calls += frame.f_globals.get("__name__", "").startswith("k8slab")

sys.settrace(count)
from k8slab import Lab
lab = Lab()
lab.kubectl("create deployment web --image=nginx --replicas=3", echo=False)
lab.run("10s")
assert lab.kubectl("get pods", echo=False).stdout.count("Running") == 3
print(json.dumps({{"modules": sorted(set(sys.modules) - before), "calls": calls}}))
"""


@pytest.fixture(scope="module")
def work():
    return json.loads(subprocess.check_output([sys.executable, "-c", PROGRAM]))


def test_it_imports_no_further_library(work):
    assert [name for name in work["modules"] if name.partition(".")[0] != "k8slab"] == []


def test_it_imports_a_limited_number_of_modules(work):
    assert len(work["modules"]) <= MAX_MODULES


def test_it_makes_a_limited_number_of_calls(work):
    assert MAX_CALLS / 2 < work["calls"] <= MAX_CALLS
