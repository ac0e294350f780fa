"""The steps of a sequence, and functions that build them.

A step is plain data, so it can be stored. `placeholders.py` lists the words that stand for names in a cluster.
"""

import copy
import json
import shlex
from typing import Any

from msgspec import Struct

Manifest = dict[str, Any]


class Kubectl(Struct, frozen=True, tag=True, omit_defaults=True):
    """A kubectl command, without the program's name."""

    command: str
    stdin: str = ""

    def __str__(self) -> str:
        return f"kubectl {self.command} {self.stdin}".strip()


class Wait(Struct, frozen=True, tag=True):
    """Simulated time that passes."""

    duration: str

    def __str__(self) -> str:
        return f"wait {self.duration}"


class Fault(Struct, frozen=True, tag=True):
    """A fault, as `lab.faults.apply` takes it."""

    verb: str
    targets: tuple[str, ...] = ()

    def __str__(self) -> str:
        return " ".join(("fault", self.verb, *self.targets))


Step = Kubectl | Wait | Fault


def manifest(version: str, kind: str, name: str, **fields: Any) -> Manifest:
    return {"apiVersion": version, "kind": kind, "metadata": {"name": name}, **fields}


def send(verb: str, obj: Manifest) -> Kubectl:
    """Return a command that reads an object from its standard input."""
    return Kubectl(f"{verb} -f -", json.dumps(obj))


def patch(target: str, body: Any, flags: str = "") -> Kubectl:
    words = ["patch", target, *flags.split(), "-p", shlex.quote(json.dumps(body))]
    return Kubectl(" ".join(words))


def nested(path: str, value: Any) -> Manifest:
    """Return a patch that has a value at a dotted path."""
    for key in reversed(path.split(".")):
        value = {key: value}
    return value


def with_field(obj: Manifest, path: str, value: Any) -> Manifest:
    """Return a copy of an object with a value at a dotted path, in which numbers are indexes."""
    changed = copy.deepcopy(obj)
    *parents, last = path.split(".")
    parent: Any = changed
    for key in parents:
        parent = parent[int(key)] if key.isdigit() else parent[key]
    parent[last] = value
    return changed
