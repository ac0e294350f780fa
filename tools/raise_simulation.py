"""Raises the version of the simulation where the history of a seed has changed; run before each release.

    python tools/raise_simulation.py

Lives through a few labs and compares what became of them with the digest beside the number. Files say which version
wrote them: one of another version is opened from its state instead of being lived through again.
"""

from __future__ import annotations

import hashlib
import re
from pathlib import Path

from k8slab import Lab
from k8slab.cluster.persistence import formats

COMMANDS = (
    "create deployment web --image=nginx:1.29 --replicas=3",
    "expose deployment web --port=80",
    "create cronjob tick --image=busybox:1.37 --schedule='* * * * *' -- date",
    "set image deployment/web nginx=nginx:1.28",
    "delete deployment web",
)


def history() -> str:
    """What tells histories apart: a digest of all revisions of some labs."""
    total = hashlib.sha256()
    for lab in (Lab(workers=2), Lab(workers=1, seed=3, cloud=True, replicas={"kube-scheduler": 2})):
        for command in COMMANDS:
            lab.kubectl(command, echo=False)
            lab.run("90s")
        lab.fail_node("worker-1")
        lab.run("10m")
        total.update(lab.history.digest().encode())
    return total.hexdigest()[:16]


def main() -> None:
    """Write the next number, where it is needed."""
    found = history()
    if found == formats.HISTORY:
        print(f"version {formats.SIMULATION} of the simulation: histories are as they were")
        return
    path = Path(formats.__file__)
    text = re.sub(r"^SIMULATION = .*", f"SIMULATION = {formats.SIMULATION + 1}", path.read_text(), flags=re.MULTILINE)
    path.write_text(re.sub(r"^HISTORY = .*", f'HISTORY = "{found}"', text, flags=re.MULTILINE))
    print(f"histories have changed: {path} says version {formats.SIMULATION + 1}")


if __name__ == "__main__":
    main()
