"""An image that `docker build` made: a base from the catalogue, layers of files, and a configuration."""

from __future__ import annotations

import hashlib

import msgspec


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


class Layer(msgspec.Struct, frozen=True, omit_defaults=True):
    """The result of one instruction of a Dockerfile.

    Args:
        created_by: the instruction, as `docker history` shows it.
        files: the files that it wrote, in the format of `Program.files`. None is a deleted file.
        not_simulated: the command that it skipped, such as `go build`; empty if it ran whole.
    """

    created_by: str
    files: dict[str, str | None] = {}
    not_simulated: str = ""


class BuiltImage(msgspec.Struct, frozen=True, omit_defaults=True):
    """An image on the builder. `base` names an image of the registry, or is empty for `scratch`.

    An image that was only pulled has no layers.
    """

    base: str
    config: Config = Config()
    layers: tuple[Layer, ...] = ()

    @property
    def id(self) -> str:
        """The image ID, which depends only on the contents."""
        return "sha256:" + hashlib.sha256(msgspec.json.encode(self, order="deterministic")).hexdigest()
