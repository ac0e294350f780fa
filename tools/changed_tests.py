"""Print the test folders of the given files, or of the files that differ from the branch main (`make quick`).

With ``--cases``, print the ``pytest -k`` expression for the lessons and exercises among them.
"""

from __future__ import annotations

import re
import subprocess
import sys
from collections.abc import Iterable
from pathlib import Path

ROOT = Path(__file__).resolve().parents[1]
#: The folders that only group packages. Each of those packages has its own test folder.
GROUPS = ("classroom", "notebook", "explain", "engine", "programs", "kube", "base")
#: The test folders of the top-level names that have no test folder of the same name.
OTHERS = {
    "README.md": ("docs",),
    "exercises": ("course", "classroom/grader"),
    "frontend": ("widgets",),
    "grading": ("classroom/grader",),
}
#: The start of a path that belongs to one lesson or exercise. The group is its name.
CASE = re.compile(r"(?:notebooks/en(?:/support)?|tests/notebooks/facts|exercises|grading)/([\w-]+)")


def folders(files: Iterable[str]) -> list[str]:
    """Return the test folders of files. A file that belongs to no package gets the architecture tests."""
    found: set[str] = set()
    for file in files:
        top, *rest = (ROOT / file).resolve().relative_to(ROOT).parts or (".",)
        depth = 2 if rest and rest[0] in GROUPS else 1
        names = ("/".join(rest[:depth]),) if rest and top in ("k8slab", "tests") else OTHERS.get(top, (top,))
        found.update([name for name in names if (ROOT / "tests" / name).is_dir()] or ["architecture"])
    return sorted(f"tests/{name}" for name in found)


def cases(files: Iterable[str]) -> str:
    """Return the ``pytest -k`` expression for the tests of the files' lessons and exercises, or ""."""
    found = (CASE.match((ROOT / file).resolve().relative_to(ROOT).as_posix()) for file in files)
    return " or ".join(sorted({f"[{match[1]}]" for match in found if match}))


def changed(root: Path = ROOT) -> list[str]:
    """Return the untracked files, and those that changed since the branch left main, committed or not."""

    def git(*arguments: str) -> list[str]:
        done = subprocess.run(["git", *arguments], cwd=root, capture_output=True, text=True, check=False)
        return done.stdout.splitlines()

    base = git("merge-base", "HEAD", "main") or ["HEAD"]
    return git("diff", "--name-only", "--no-renames", *base) + git("ls-files", "--others", "--exclude-standard")


if __name__ == "__main__":
    if sys.argv[1:2] == ["--cases"]:
        print(cases(sys.argv[2:] or changed()))
    elif selected := folders(sys.argv[1:] or changed()):
        print(*selected)
    else:
        print("No file has changed. To name files: make quick FILES=k8slab/kube/etcd/store.py", file=sys.stderr)
