"""A build stage: the image so far, and the instructions that change its configuration or copy files into it."""

from __future__ import annotations

import io
import json
import posixpath
import re
import tarfile
from collections.abc import Iterable, Iterator
from typing import TYPE_CHECKING

from msgspec.structs import replace

from k8slab.programs.plugins.nodetools.docker.context import MAX_BYTES, MAX_FILES, TOO_LARGE, Path, split
from k8slab.programs.plugins.nodetools.docker.dockerfile import BuildError, Instruction, expand
from k8slab.programs.runtime.built_image import BuiltImage, Layer, account
from k8slab.programs.runtime.filesystem import LINK, MARK, Attributes, FileSystem
from k8slab.programs.runtime.image_queries import Entry, ImageContents
from k8slab.programs.runtime.packages import commands_of

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context

Changes = dict[str, str | None]
_PORTS = re.compile(r"(?:[\d.]+:)*(\d{1,5})(?:-(\d{1,5}))?(?:/(tcp|udp|sctp))?")


class Stage:
    """An image that is being built.

    Attributes:
        key: the cache key of its last step.
        arguments: the values of the `ARG` instructions so far.
        is_assumed: whether its base is a placeholder, whose files and users the lab does not know.
    """

    def __init__(self, shell: Context, image: BuiltImage, key: str = "") -> None:
        self.image, self.key = replace(image, placeholder=""), key or image.id
        files, packages, self.is_assumed = shell.ask(ImageContents(image))
        self.files = FileSystem(files, programs=commands_of(packages))
        self.files.standard = self.files.standard if image.base else ()
        self.arguments: dict[str, str] = {}
        self._has_cmd = False

    @property
    def variables(self) -> dict[str, str]:
        """The variables that instructions expand. `ENV` overrides `ARG`."""
        return self.arguments | self.image.config.env

    def add(self, layer: Layer) -> None:
        """Append a layer."""
        self.image = replace(self.image, layers=(*self.image.layers, layer))
        for path, text in layer.files.items():
            self.files.put(path, text)

    def set(self, **fields: object) -> None:
        """Change fields of the configuration."""
        self.image = replace(self.image, config=replace(self.image.config, **fields))

    def path(self, name: str) -> str:
        """Return the absolute form of a path in the image."""
        return "/" + "/".join(split(posixpath.join(self.image.config.workdir, name)))

    def command(self, instruction: Instruction) -> tuple[str, ...]:
        """Return the command line of an instruction in the exec form or the shell form."""
        shell, array = self.image.config.shell or ("/bin/sh", "-c"), instruction.array
        return (*shell, instruction.text) if array is None else array

    def configure(self, instruction: Instruction) -> str:
        """Apply an instruction that changes only the configuration, and return its line for the history."""
        config, name, text = self.image.config, instruction.name, instruction.text
        if name in ("CMD", "ENTRYPOINT"):
            if name == "CMD":
                self._has_cmd = True
            kept_cmd = config.cmd if self._has_cmd else ()
            self.set(**{"cmd": kept_cmd, name.lower(): self.command(instruction)})
            text = json.dumps(self.command(instruction), ensure_ascii=False)
        elif name in ("ENV", "LABEL"):
            pairs = self._pairs(instruction)
            self.set(**{"env": config.env | pairs} if name == "ENV" else {"labels": config.labels | pairs})
            text = " ".join(map("=".join, pairs.items()))
        elif name == "EXPOSE":
            ports = [port for word in " ".join(instruction.words(self.variables)).split() for port in _ports(word)]
            self.set(ports=tuple(sorted({*config.ports, *ports})))
        elif name == "VOLUME":
            self.set(volumes=tuple(sorted({*config.volumes, *self.paths(instruction)})))
        elif name in ("USER", "STOPSIGNAL"):
            if len(words := instruction.words(self.variables)) != 1:
                raise BuildError(f"{name} requires exactly one argument")
            self.set(**{"user" if name == "USER" else "stop_signal": (text := words[0])})
        elif name == "SHELL":
            if not instruction.array:
                raise BuildError("SHELL requires the arguments to be in JSON form")
            self.set(shell=instruction.array)
        elif name == "HEALTHCHECK":
            kind, test = [*text.split(None, 1), ""][:2]
            if (kind.upper(), bool(test)) not in (("CMD", True), ("NONE", False)):
                raise BuildError(f'Unknown type "{kind}" in HEALTHCHECK (try CMD)')
            array = instruction._replace(text=test).array
            if array:
                self.set(healthcheck=("CMD", *array))
            elif test:
                self.set(healthcheck=("CMD-SHELL", test))
            else:
                self.set(healthcheck=("NONE",))
        elif name == "ONBUILD":
            self.set(onbuild=(*config.onbuild, text))
        return f"{name} {text}"

    def paths(self, instruction: Instruction) -> list[str]:
        """Return the expanded arguments of an instruction that takes words or a JSON array."""
        return [expand(each, self.variables) for each in instruction.array or ()] or instruction.words(self.variables)

    def _pairs(self, instruction: Instruction) -> dict[str, str]:
        key, value = [*instruction.text.split(None, 1), ""][:2]
        if "=" not in key and value:
            return {expand(key, self.variables): expand(value, self.variables, instruction.escape)}
        words = instruction.words(self.variables)
        if wrong := [word for word in words if "=" not in word[1:]]:
            raise BuildError(f'Syntax error - can\'t find = in "{wrong[0]}". Must be of the form: name=value')
        return dict(word.split("=", 1) for word in words)

    def owner(self, user: str) -> tuple[int, int]:
        """Return the UID and GID that `--chown` or `USER` names."""
        may_assume = self.is_assumed or bool(self.image.not_simulated)
        found = account(f"{user}:{user}" if user.isdecimal() else user, self.files, may_assume)
        if found is None:
            raise BuildError(f"unable to find user {user}: no matching entries in passwd file")
        return found.uid, found.gid

    def directories(self, path: str, owner: tuple[int, int]) -> Changes:
        """Return the changes that create a directory and its missing parents."""
        changes: Changes = {}
        while path != "/" and not self.files.is_directory(path):
            if path in self.files:
                raise BuildError(f"mkdir {path}: not a directory")
            changes |= {path + "/": "", path + MARK: str(Attributes(0o755, *owner))}
            path = posixpath.dirname(path)
        return changes

    def copied(self, entries: Iterable[tuple[str, Entry]], owner: tuple[int, int] | None, mode: int | None) -> Changes:
        """Return the changes that write entries to their paths. None keeps an entry's own owner or mode."""
        changes: Changes = {}
        for path, (attributes, text, names) in entries:
            path = self.files.real(path) if self.files.links else path
            for parent, created in self.directories(posixpath.dirname(path), owner or (0, 0)).items():
                changes.setdefault(parent, created)
            if self.files.is_directory(path) if names is None else path in self.files:
                raise BuildError(f"cannot replace {path}: one is a directory, and the other is not")
            uid, gid = owner or attributes[1:3]
            own = attributes.mode if mode is None or attributes.is_link else mode
            changes[path if names is None else path + "/"] = text
            changes[path + MARK] = str(attributes._replace(mode=own, uid=uid, gid=gid))
        return changes


def _ports(word: str) -> list[str]:
    found = _PORTS.fullmatch(word.lower())
    if found is None or not int(found[1]) <= int(found[2] or found[1]) < 1 << 16:
        raise BuildError(f"invalid containerPort: {word}")
    return [f"{port}/{found[3] or 'tcp'}" for port in range(int(found[1]), int(found[2] or found[1]) + 1)]


def archive_entries(text: str) -> list[tuple[Path, Entry]] | None:
    """Return the entries of a tar archive that `ADD` unpacks, or None if the file is not one."""
    try:
        with tarfile.open(fileobj=io.BytesIO(text.encode("utf-8", "surrogateescape"))) as archive:
            return list(_members(archive)) or None
    except (tarfile.TarError, EOFError, OSError, ValueError):
        return None


def _members(archive: tarfile.TarFile) -> Iterator[tuple[Path, Entry]]:
    for count, member in enumerate(archive):
        if count > MAX_FILES or member.offset_data + member.size > MAX_BYTES:
            raise BuildError(TOO_LARGE)
        attributes = Attributes(member.mode | LINK * member.issym(), member.uid, member.gid)
        file = archive.extractfile(member) if member.isfile() else None
        text = file.read().decode("utf-8", "surrogateescape") if file else member.linkname
        if path := split(member.name):
            yield path, Entry(attributes, text, () if member.isdir() else None)
