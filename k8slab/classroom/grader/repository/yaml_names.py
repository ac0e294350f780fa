"""The names of YAML files. Jailed processes need them, and must not import the intake, which loads rubrics."""

from __future__ import annotations

import re

_YAML = re.compile(r".+\.ya?ml(?:\.txt)?", re.IGNORECASE | re.DOTALL)


def is_kustomization(path: str) -> bool:
    """Return whether a path is that of a kustomization file, in any letter case."""
    return path.rpartition("/")[2].lower() in ("kustomization.yaml", "kustomization.yml", "kustomization")


def is_yaml(path: str) -> bool:
    """Return whether a path is that of a YAML file, even with a suffix added by an editor.

    >>> [is_yaml(name) for name in ("k8s/JOB.YAML", "job.yml.txt", "Kustomization", "job.py")]
    [True, True, True, False]
    """
    return bool(_YAML.fullmatch(path)) or is_kustomization(path)
