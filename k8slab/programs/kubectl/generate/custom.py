"""`kubectl debug --custom`, which customizes the debug container on top of its profile."""

from __future__ import annotations

from typing import Any

from k8slab.kube.api.core_v1 import Container
from k8slab.kube.rules.patch import strategic_merge
from k8slab.programs.kubectl import goyaml
from k8slab.programs.kubectl.failure import CommandError, system_reason

FIXED = ("name", "command", "image", "lifecycle", "volumeDevices")


def read_custom(inv: Any) -> dict[str, Any]:
    """Read the partial container spec from the `--custom` file. Raises CommandError."""
    path = inv.flags["custom"]
    try:
        found = goyaml.load(inv.session.read_file(path))
    except OSError as error:
        raise CommandError(f"must pass a container spec json file for custom profile: open {path}: "
                           f"{system_reason(error)}") from None  # fmt: skip
    except goyaml.YamlError as error:
        raise CommandError(f"{path} does not contain a valid container spec: {error}") from None
    if not isinstance(found, dict):
        raise CommandError(f"{path} does not contain a valid container spec")
    if any(found.get(name) for name in FIXED):
        raise CommandError("name, command, image, lifecycle and volume devices are not modifiable via custom profile")
    return found


def customize(inv: Any, container: dict[str, Any]) -> None:
    """Merge the `--custom` spec into the container."""
    if inv.flags["custom"]:
        changed = strategic_merge(container, read_custom(inv), Container)
        container.clear()
        container.update(changed)
