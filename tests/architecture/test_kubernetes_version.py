"""Only `kubernetes_version.py` states the lab's version. Comments and docstrings may name the source of a fact."""

from __future__ import annotations

import ast
import re
from pathlib import Path

import pytest

from k8slab.base.kubernetes_version import MINOR, RELEASE
from tools.set_kubernetes_version import rewritten

PACKAGE = Path(__file__).parents[2] / "k8slab"
#: The version as text, as a pattern, as a tuple, as the minor version alone, and as the end of a range of tags.
VERSION = re.compile(
    rf"""(?<![\d.])1\\*\.{MINOR}(?!\d)|\(1, {MINOR}\b|(?i:minor)["' ]*[=:]["' ]*{MINOR}\b|1: \d+-{MINOR}\b"""
)
#: BusyBox has similar version numbers.
BUSYBOX = re.compile(r"busybox(:| v)[\d.]+", re.IGNORECASE)
#: Text that stays as it is when the lab's version changes, by file.
FIXED = {
    "course/exam_tasks/upgrade_minor_version.py": "1.37",  # Stored exams name the task's packages.
    "programs/containers/catalog/systems.yaml": "{1: 29-36}",  # BusyBox's tags.
    "programs/plugins/nodetools/minikube.py": "v1.37.0",  # minikube's own version.
    # The cluster autoscaler has its own releases, and submissions depend on an add-on's manifest.
    "programs/plugins/addons/images.yaml": "{1: 15-36}",
    "programs/plugins/addons/manifests/cluster-autoscaler.yaml": "cluster-autoscaler:v1.36.1",
    # Stored exams and incidents name the Pods of these images, and a Pod's name depends on its image.
    "course/exam_tasks/forbidden_requests.py": "alpine/k8s:1.36.2",
    "course/incidents/faults/rbac.yaml": "kubectl:v1.36.2",
}


def mentions(name: str, text: str) -> list[str]:
    """Return the lines of a file's code or data that state the lab's version."""
    if str(MINOR) not in text or not any(VERSION.search(line) for line in text.splitlines() if str(MINOR) in line):
        return []
    if name.endswith(".py"):
        tree = ast.parse(text)
        for node in ast.walk(tree):
            if isinstance(node, ast.Expr) and isinstance(node.value, ast.Constant):
                node.value.value = ""
        text = ast.unparse(tree)
    lines = BUSYBOX.sub("", text.replace(FIXED.get(name, ""), "")).splitlines()
    return [f"{name}: {line.strip()}" for line in lines if VERSION.search(line) and not line.lstrip().startswith("#")]


def test_no_other_file_states_the_version():
    found = []
    for path in PACKAGE.rglob("*"):
        name = path.relative_to(PACKAGE).as_posix()
        is_generated = re.search(r"^kube/api/\w+_v\d\w*\.py|/(frozen|bundles)/", name)
        if path.suffix in (".py", ".yaml", ".tpl", ".txt", ".js") and not is_generated:
            found += mentions(name, path.read_text(encoding="utf-8"))
    assert not found, "Derive these from k8slab.base.kubernetes_version, or add them to FIXED with a reason."


@pytest.mark.parametrize(
    ("name", "text", "count"),
    [
        ("a.py", f'image = f"{{name}}:v{RELEASE}.2"', 1),
        ("a.py", f'info = {{"minor": "{MINOR}"}}', 1),
        ("a.py", f"NEWEST = (1, {MINOR})", 1),
        ("a.yaml", f"versions: {{1: 24-{MINOR}}}", 1),
        ("a.py", f'"""Since v{RELEASE}."""\nimage = "busybox:{RELEASE}"  # as in v{RELEASE}', 0),
    ],
)
def test_mentions_are_found(name, text, count):
    assert len(mentions(name, text)) == count


def test_an_upgrade_rewrites_only_patch_releases_of_kubernetes():
    text = r"kubeadm=1.20.5-* v1\.20\.2 busybox:1.20.1 10.1.20.4 since v1.20."
    assert rewritten(text, 20, 21) == r"kubeadm=1.21.5-* v1\.21\.2 busybox:1.20.1 10.1.20.4 since v1.20."
