"""An image that `docker build` made: a base from the catalogue, layers of files, and a configuration."""

from __future__ import annotations

import hashlib
import json
from collections.abc import Mapping
from functools import cached_property
from typing import NamedTuple

import msgspec

from k8slab.programs.runtime.filesystem import MARK, Attributes
from k8slab.programs.runtime.users import PEOPLE

ASSUMED_ID = "1000"
"""The UID or GID of a name that a step which was not simulated may have added."""


class Config(msgspec.Struct, frozen=True, omit_defaults=True):
    """An image's configuration, including what it inherits from its base. Ports are written as `8080/tcp`."""

    entrypoint: tuple[str, ...] = ()
    cmd: tuple[str, ...] = ()
    env: dict[str, str] = {}
    workdir: str = ""
    user: str = ""
    ports: tuple[str, ...] = ()
    volumes: tuple[str, ...] = ()
    labels: dict[str, str] = {}
    shell: tuple[str, ...] = ()
    stop_signal: str = ""
    healthcheck: tuple[str, ...] = ()
    onbuild: tuple[str, ...] = ()

    @property
    def tcp_ports(self) -> tuple[int, ...]:
        """The TCP ports that `EXPOSE` and `PORT` name."""
        named = (*(port.removesuffix("/tcp") for port in self.ports), self.env.get("PORT", ""))
        return tuple(dict.fromkeys(int(port) for port in named if port.isdecimal() and len(port) <= 5))


class Layer(msgspec.Struct, frozen=True, omit_defaults=True):
    """The result of one instruction of a Dockerfile.

    Args:
        created_by: the instruction, as `docker history` shows it.
        files: the files that it wrote, in the format of `Program.files`. None is a deleted file.
        not_simulated: the command that it skipped, such as `go build`; empty if it ran whole.
        inputs: the digest of what the skipped command would have read, which stands for the files that are missing.
    """

    created_by: str
    files: dict[str, str | None] = {}
    not_simulated: str = ""
    inputs: str = ""

    @property
    def size(self) -> int:
        """The bytes of its files, including large files that are stored only as a size."""
        texts = ((path, text) for path, text in self.files.items() if text)
        return sum(Attributes.parse(text).size if path[-1] == MARK else len(text) for path, text in texts)


class BuiltImage(msgspec.Struct, frozen=True, omit_defaults=True, dict=True):
    """An image on the builder. `base` names an image of the registry, or is empty for `scratch`.

    An image that was only pulled has no layers. `placeholder` says why a placeholder runs instead of its program.
    """

    base: str
    config: Config = Config()
    layers: tuple[Layer, ...] = ()
    placeholder: str = ""

    @property
    def changes(self) -> dict[str, str | None]:
        """The files that all layers together wrote or deleted (None)."""
        return {path: text for layer in self.layers for path, text in layer.files.items()}

    @property
    def not_simulated(self) -> str:
        """The last command that the build skipped, or an empty string."""
        return next((layer.not_simulated for layer in reversed(self.layers) if layer.not_simulated), "")

    @cached_property
    def id(self) -> str:
        """The image ID, which depends only on the contents."""
        return "sha256:" + digest(self)


class Account(NamedTuple):
    """A user of an image, with the primary group first in `groups`."""

    uid: int
    gid: int
    groups: tuple[int, ...]
    home: str


def digest(value: object) -> str:
    """Return the SHA-256 digest of plain data, whose strings may hold the bytes of binary files."""
    return hashlib.sha256(json.dumps(msgspec.to_builtins(value), sort_keys=True).encode()).hexdigest()


def account(user: str, files: Mapping[str, str], may_assume: bool = False) -> Account | None:
    """Look up `USER[:GROUP]`, by name or number, in /etc/passwd and /etc/group. Return None for an unknown name.

    >>> account("app:7", {"/etc/passwd": "app:x:100:101::/home/app:/bin/sh"})
    Account(uid=100, gid=7, groups=(7,), home='/home/app')
    """
    name, _, group = user.partition(":")
    users, groups = (
        [row for line in files.get(path, "").splitlines() if len(row := line.split(":")) == width]
        for path, width in (("/etc/passwd", 7), ("/etc/group", 4))
    )
    users.append(["nonroot", "x", *map(str, PEOPLE["nonroot"][1:])])  # The catalogue does not list distroless users.
    unknown = ASSUMED_ID if may_assume else ""
    unlisted = [name, "x", name if name.isdecimal() else unknown, "0", "", "/"]
    row = next((row for row in users if (name or "0") in (row[0], row[2])), unlisted)
    named = next((each[2] for each in groups if each[0] == group), "65532" if group == "nonroot" else unknown)
    if group.isdecimal():
        gid = group
    elif group:
        gid = named
    else:
        gid = row[3]
    ids = [row[2], gid, *(each[2] for each in groups if not group and row[0] in each[3].split(","))]
    if not all(each.isdecimal() and len(each) <= 10 for each in ids):
        return None
    return Account(int(row[2]), int(gid), tuple(dict.fromkeys(map(int, ids[1:]))), row[5])
