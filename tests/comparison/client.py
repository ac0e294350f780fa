"""The real kubectl, Helm and promtool: those that `install` brought, or matching versions on the PATH."""

from __future__ import annotations

import json
import os
import shutil
import subprocess
from functools import cache
from pathlib import Path

from k8slab.programs.kubectl.access import USER_AGENT

MINOR = USER_AGENT.split(".")[1]
HELM = "4.2.0"
CACHE = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache") / "k8slab"


@cache
def real_kubectl() -> str | None:
    """Its path; None where there is none of this version."""
    folder = CACHE / "kubectl"
    for program in (*map(str, sorted(folder.glob("*/kubectl"), reverse=True)), shutil.which("kubectl")):
        if program and _minor(program) == MINOR:
            return program
    return None


@cache
def real_helm() -> str | None:
    """Return the path of the pinned Helm, or None. Other versions differ in blank lines and messages."""
    for program in (shutil.which("helm", path=CACHE / "helm" / HELM / "bin"), shutil.which("helm")):
        version = program and subprocess.run([program, "version", "--short"], capture_output=True, check=False).stdout
        if version and version.startswith(f"v{HELM}+".encode()):
            return program
    return None


def real_promtool() -> str | None:
    """Return the path of Prometheus's promtool, or None."""
    return shutil.which("promtool", path=CACHE / "promtool") or shutil.which("promtool")


def _minor(program: str) -> str:
    said = subprocess.run([program, "version", "--client", "-o", "json"], capture_output=True, check=False)
    try:
        return str(json.loads(said.stdout)["clientVersion"]["minor"])
    except (ValueError, KeyError):
        return ""
