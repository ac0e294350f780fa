"""The public API: nothing disappears, the reference documents all of it, and the course uses nothing else."""

import json
import logging
import re
import subprocess
import sys
from importlib import import_module
from importlib.metadata import entry_points
from importlib.util import find_spec
from pathlib import Path

import pytest

from tools.api_markdown import MODULES
from tools.public_api import PAGES, breaks, read

ROOT = Path(__file__).parents[2]
SNAPSHOT = read()
IMPORT = re.compile(r"^(?:>>> | *)(?:from (k8slab[\w.]*) import (\([^)]*\)|.*)|import (k8slab\.[\w.]+))", re.M)
#: The reference documents these classes, because a lab returns their instances. Programs do not import them.
RETURNED = {
    "Adapter", "AuditLog", "Change", "ChaosReport", "Console", "Display", "Entry", "Etcd", "Faults", "History",
    "Machine", "ObjectChange", "Observation", "Output", "Registry", "Snapshot", "StressReport", "Sweep", "Traffic",
    "Cause", "Quiz", "WalkthroughDisplay", "WhyDisplay",
}  # fmt: skip


def test_nothing_has_disappeared():
    # Other tests register magics and change the language, so the API is read in a new process.
    program = "import json; from tools.public_api import current; print(json.dumps(current()))"
    current = json.loads(subprocess.check_output([sys.executable, "-c", program], cwd=ROOT))
    assert breaks(SNAPSHOT, current) == []
    assert current == SNAPSHOT, "run `make reference`"


@pytest.mark.parametrize(
    ("new", "is_break"),
    [
        (None, True),
        ("a b= * c=", False),
        ("a= b= d= * c= e=", False),
        ("a b= c=", False),
        ("a b=", True),
        ("a b * c=", True),
        ("a d= b= * c=", True),
        ("a * b= c=", True),
        ("x b= * c=", True),
        ("a b= * c= d", True),
    ],
)
def test_a_break_is_a_call_that_no_longer_works(new, is_break):
    assert bool(breaks({"f": ["a", "b=", "*", "c="]}, {"f": new.split()} if new else {})) is is_break


def test_the_reference_documents_exactly_the_exports():
    text = "".join(page.read_text("utf-8") for page in PAGES)
    targets = set(re.findall(r"<!-- generated: api ([\w.]+)", text))
    exports = {f"{module}.{name}" for module in MODULES for name in import_module(module).__all__}
    # A module's section has all of its exports.
    covered = {name for name in exports if name.rpartition(".")[0] in targets}
    assert exports - covered - targets == {"k8slab.__version__"}
    others = {name for name in targets - exports - set(MODULES) if not name.startswith("k8slab.course.stages.")}
    assert {name.rpartition(".")[2] for name in others} == RETURNED


def modules_in_the_manual():
    manual = (ROOT / "docs/reference/compatibility.md").read_text("utf-8")
    return re.findall(r"^\| `(k8slab[\w.]*)` \|", manual, re.M)


def test_the_package_and_the_manual_name_the_same_public_modules():
    listed = modules_in_the_manual()
    assert listed == re.findall(r"`(k8slab[\w.]*)`", import_module("k8slab").__doc__)
    assert set(MODULES) <= set(listed)


def internal_names(code):
    """Return the names in code that are not public: imports, and members of the modules that `k8slab.course` offers."""
    used, modules = [], []
    for module, names, whole in IMPORT.findall(code):
        used += [whole] if whole and whole not in MODULES else []
        for name in re.findall(r"(\w+|\*)(?: as \w+)?", names.partition("#")[0]):
            if module == "k8slab.course.stages" or name in ("observe", "replicas"):
                modules.append(name)
            elif not module.startswith(("k8slab.course.stages.", "k8slab.course.observe", "k8slab.course.replicas")):
                used.append(f"from {module} import {name}")
            elif name != "*":
                used.append(f"{module.rpartition('.')[2]}.{name}")
    used += [name for module in modules for name in re.findall(rf"(?<![\w./]){module}\.\w+", code)]
    return sorted(set(used) - SNAPSHOT.keys())


def test_internal_names_are_found():
    code = """
from k8slab import Lab
from k8slab.base import lazy
from k8slab.kube.api.codec import to_dict
from k8slab.course import (
    observe,
)
import k8slab.engine.cluster
observe.pods(lab), observe.after_update(lab)
"""
    assert internal_names(code) == [
        "from k8slab.base import lazy",
        "from k8slab.kube.api.codec import to_dict",
        "k8slab.engine.cluster",
        "observe.after_update",
    ]


def test_lessons_exercises_and_the_manual_use_only_the_public_api():
    found = {}
    for folder in ("notebooks", "exercises", "grading", "docs"):
        for path in [*(ROOT / folder).rglob("*"), *ROOT.glob("README*.md")]:
            if path.suffix in (".py", ".yaml", ".md", ".ipynb"):
                code = path.read_text("utf-8")
                if path.suffix == ".ipynb":
                    code = "\n".join("".join(cell["source"]) for cell in json.loads(code)["cells"])
                if names := internal_names(code):
                    found[str(path.relative_to(ROOT))] = names
    assert found == {}


@pytest.mark.parametrize(("module", "name"), [("observe", "pods"), ("replicas", "at_full_scale")])
def test_the_helpers_for_checks_can_be_imported_from_their_modules(module, name):
    subprocess.run([sys.executable, "-c", f"from k8slab.course.{module} import {name}"], cwd=ROOT, check=True)


def test_loggers_and_the_papermill_engine_keep_their_names():
    from k8slab.engine.cluster.persistence import savedlab
    from k8slab.engine.serve import app

    assert (logging.getLogger("k8slab.cluster"), logging.getLogger("k8slab.serve")) == (savedlab.LOG, app.LOG)
    (engine,) = entry_points(group="papermill.engine", name="k8slab")
    assert find_spec(engine.module)
