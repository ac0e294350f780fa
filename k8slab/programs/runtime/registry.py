"""The registry of plug-ins: their manifests, merged into one."""

from __future__ import annotations

from collections.abc import Iterable
from functools import cache
from importlib import import_module
from typing import Any

from k8slab.programs.runtime.plugin import Plugin, ProcessSpec, ServerSpec

APPS = """
    web sql nosql redis memcached messaging python javascript php otherlang coordination monitoring samples loadtest
    jenkins
"""
PACKAGES = (
    "k8slab.programs.shell",
    *(f"k8slab.programs.plugins.{name}" for name in ("commands", "nodetools", "addons")),
    *(f"k8slab.programs.plugins.apps.{name}" for name in APPS.split()),
)
"""The packages that have a manifest. The list is fixed, so that nothing installed can change a seed's history."""
_NO_SERVER, _NO_PROCESS = ServerSpec(), ProcessSpec()


@cache
def manifests() -> dict[str, Plugin]:
    """Return the manifests by package. A plug-in whose directory was removed is left out."""
    found = {}
    for package in PACKAGES:
        try:
            found[package] = import_module(f"{package}.plugin").PLUGIN
        except ModuleNotFoundError as error:
            if not f"{package}.plugin.".startswith(f"{error.name}."):
                raise
    return found


@cache
def plugins() -> Plugin:
    """Return everything that the plug-ins add, as one manifest."""
    return merged(manifests().values())


def merged(parts: Iterable[Plugin]) -> Plugin:
    """Merge manifests. Raise ValueError if two of them define the same name."""
    whole = Plugin()
    for part in parts:
        for table, entries in vars(part).items():
            _add(getattr(whole, table), entries, table)
    return whole


def _add(known: dict[Any, Any], entries: dict[Any, Any], table: str) -> None:
    for name, entry in entries.items():
        if isinstance(entry, dict):
            _add(known.setdefault(name, {}), entry, f"{table}[{name!r}]")
        elif name in known:
            raise ValueError(f"two plug-ins define {name!r} in {table}")
        else:
            known[name] = entry


def server_spec(server: object) -> ServerSpec:
    """Return the ServerSpec registered under a server name, or an empty ServerSpec."""
    return plugins().servers.get(server, _NO_SERVER) if isinstance(server, str) else _NO_SERVER


def process_spec(name: str) -> ProcessSpec:
    """Return the ProcessSpec that a plug-in registered for an executable, or an empty ProcessSpec."""
    return plugins().processes.get(name, _NO_PROCESS)
