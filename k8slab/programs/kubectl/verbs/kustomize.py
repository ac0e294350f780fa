"""kubectl kustomize: build a directory's kustomization and print the result."""

from __future__ import annotations

import posixpath
from typing import Any

from k8slab.programs.kubectl import goyaml
from k8slab.programs.kubectl.command import Command
from k8slab.programs.kubectl.failure import CommandError, system_reason
from k8slab.programs.kubectl.flags import Flag, array, boolean, text
from k8slab.programs.kubectl.kustomize import build

_REORDER = Flag("reorder", deprecated="use the new 'sortOptions' field in kustomization.yaml instead.")
_ORDERS = {"": "legacy", "legacy": "legacy", "none": "fifo"}
_RESTRICTORS = ("LoadRestrictionsRootOnly", "LoadRestrictionsNone")


def run(inv: Any) -> None:
    """Build the directory (`.` by default) and print its objects as YAML."""
    if len(inv.args) > 1:
        raise CommandError("specify one path to kustomization.yaml")
    order, restrictor = inv.flags["reorder"], inv.flags["load-restrictor"]
    if order not in _ORDERS:
        raise CommandError(f"illegal flag value --reorder {order}; legal values: [none legacy]")
    if restrictor not in _RESTRICTORS:
        raise CommandError(f"illegal flag value --load-restrictor {restrictor}; legal values: {list(_RESTRICTORS)}")
    path, confined = (inv.args or ["."])[0], restrictor == _RESTRICTORS[0]
    found = build(path, inv.disk, inv.complain, _ORDERS[order], confined)
    output = inv.flags["output"]
    if output and inv.disk.is_directory(output):
        for obj in found:
            _write(inv, posixpath.join(output, _file_name(obj)), [obj])
    elif output:
        _write(inv, output, found)
    else:
        inv.write(_shown(found))


def _shown(objects: list[dict[str, Any]]) -> str:
    return "---\n".join(goyaml.dump(obj) for obj in objects)


def _file_name(obj: dict[str, Any]) -> str:
    """Return the output file name for an object, such as `apps_v1_deployment_web.yaml`."""
    version = obj["apiVersion"].replace("/", "_")
    return f"{version}_{obj['kind']}_{obj['metadata']['name']}.yaml".lower()


def _write(inv: Any, path: str, objects: list[dict[str, Any]]) -> None:
    try:
        inv.session.write_file(path, _shown(objects).encode())
    except OSError as error:
        raise CommandError(f"open {path}: {system_reason(error)}") from None


_OTHERS = (
    *map(boolean, ("as-current-user", "enable-alpha-plugins", "helm-debug", "network")),
    array("env", "e"),
    Flag("enable-managedby-label", kind="bool", default=False, implied="true", deprecated="use buildMetadata"),
    *map(array, ("helm-api-versions", "mount")),
    text("helm-command", default="helm"),
    text("helm-kube-version"),
    text("network-name", default="bridge"),
)
"""Flags for plugins and Helm, which are accepted but have no effect in the lab."""

COMMAND = Command(
    "kustomize",
    run,
    (text("output", "o"), _REORDER, text("load-restrictor", default=_RESTRICTORS[0]), boolean("enable-helm"), *_OTHERS),
)
