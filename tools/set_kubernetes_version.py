"""Set the lab's minor version of Kubernetes: ``python -m tools.set_kubernetes_version MINOR``.

The course, the manual and the tests show commands and output with full versions, such as `kubeadm=1.MINOR.5`. This tool
rewrites them, also in the translations. It only lists the other mentions, because "since v1.MINOR" must stay.
"""

from __future__ import annotations

import argparse
import re
import subprocess
from pathlib import Path

from k8slab.base.kubernetes_version import MINOR

ROOT = Path(__file__).parents[1]
#: Files that record the past, or that are generated.
SKIPPED = re.compile(r"^CHANGELOG|/(stored|recordings|frozen)/|/earlier_lessons|lock\.json$|^k8slab/kube/api/\w+_v\d")
REWRITTEN = re.compile(r"(docs|exercises|grading|notebooks|tests)/(?!architecture/|comparison/|golden/|real_cluster/)")


def mention(minor: int) -> str:
    """Return the pattern of a release in text or in a regular expression. BusyBox has similar version numbers."""
    return rf"(?<![\d.])(?<!busybox:)(?<!BusyBox v)(1\\*\.){minor}(?!\d)"


def rewritten(text: str, old: int, new: int) -> str:
    """Return a text in which the patch releases of one minor version are those of another."""
    return re.sub(mention(old) + r"(?=\\*\.\d)", rf"\g<1>{new}", text)


def main() -> None:
    """Rewrite the files, and print the lines that still name the former version."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("minor", type=int, help=f"the new minor version, such as {MINOR + 1}")
    minor = parser.parse_args().minor
    for name in subprocess.check_output(["git", "grep", "-Il", str(MINOR)], cwd=ROOT, text=True).splitlines():
        if SKIPPED.search(name):
            continue
        text = before = (ROOT / name).read_bytes().decode()
        if name == "k8slab/base/kubernetes_version.py":
            text = text.replace(f"MINOR, PATCH = {MINOR},", f"MINOR, PATCH = {minor},")
        elif REWRITTEN.match(name):
            text = rewritten(text, MINOR, minor)
        if text != before:
            (ROOT / name).write_bytes(text.encode())
        for number, line in enumerate(text.split("\n"), 1):
            if re.search(mention(MINOR), line):
                print(f"{name}:{number}: {line.strip()[:160]}")


if __name__ == "__main__":
    main()
