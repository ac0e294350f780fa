"""Ignored settings: the variables, arguments and files of a container that its image's simulation does not read."""

from __future__ import annotations

import posixpath
import re
from collections.abc import Iterator, Sequence
from typing import TYPE_CHECKING, NamedTuple

from k8slab.base.sim.not_simulated import MAX_MESSAGE, MAX_RESULTS, NotSimulated
from k8slab.kube.api import core_v1 as core
from k8slab.programs.containers.catalog import facts_of
from k8slab.programs.containers.images.declaration import Declaration, UserSettings, matches
from k8slab.programs.containers.images.misspelled_variables import is_ignored
from k8slab.programs.containers.images.notices import PREFIX, has_own_notice, is_applied, notice_lines, unread_variables
from k8slab.programs.runtime import bitnami
from k8slab.programs.runtime.container_arguments import split_arguments
from k8slab.programs.runtime.dialects import SHELLS
from k8slab.programs.runtime.mounts import MARK, mount_of
from k8slab.programs.runtime.packages import commands_of

if TYPE_CHECKING:
    from k8slab.programs.containers.process_output import Speech

_PATH = re.compile(r"[\w./-]+")
_DESCRIPTIVE = re.compile(r"(?i)^(TZ|LANG|LC_\w+|-+v)$|(log.?|^-+)level$|log.?format$|(POD|NODE)_(NAME|NAMESPACE)$")
"""Matches the settings for logging, the locale and the Pod's identity, on which no finding depends."""
_LIMIT = re.compile(r"not simulate|\bignores\b|no effect")
"""Matches the lab's notices in a log that report a limit of the simulation."""


class Ignored(NamedTuple):
    """The names of a container's ignored settings. The values are left out, because they can come from Secrets."""

    variables: list[str]
    arguments: list[str]
    files: list[str]


def notices(process: Speech, until: int) -> list[tuple[int, str]]:
    """Return the log lines that say what a process does not simulate, as (lab time, line)."""
    settings = process.settings
    if settings is None or (start := _program_start(process, settings, until)) is None:
        return []
    if has_own_notice(process.program, settings.image):
        return []
    return [(start, line) for line in notice_lines(settings.image, *_ignored(process, settings))]


def significant_settings(process: Speech) -> tuple[str, ...]:
    """Return the ignored settings with which the real program may behave differently from the simulated one."""
    settings = process.settings
    if settings is None or _program_start(process, settings, process.clock.now) is None:
        return ()
    ignored, declared = _ignored(process, settings), settings.image.simulates or Declaration()
    variables = [name for name in ignored.variables if matches(name, declared.other_variables)]
    return (*(name for name in (*variables, *ignored.arguments) if not _DESCRIPTIVE.search(name)), *ignored.files)


def all_settings(process: Speech) -> tuple[str, ...]:
    """Return the names of all settings that a process's program ignores."""
    settings = process.settings
    if settings is None or _program_start(process, settings, process.clock.now) is None:
        return ()
    return tuple(name for names in _ignored(process, settings) for name in names)


def other_notices(process: Speech) -> list[NotSimulated]:
    """Return the limits that a script or a server has reported in its own words, such as an ignored directive."""
    now = process.clock.now
    # A script runs only as far as its log is read, so the log comes first.
    logged = [line.removeprefix(PREFIX) for _at, line in process.logs(now) if line.startswith(PREFIX)]
    found = {one.message: one for one in process.not_simulated_until(now)}
    for message in (line[:MAX_MESSAGE] for line in logged if _LIMIT.search(line)):
        found.setdefault(message, NotSimulated(message, "ignored"))
    for _at, line in notices(process, now):
        found.pop(line.removeprefix(PREFIX), None)
        found.pop(line.removeprefix(PREFIX)[:MAX_MESSAGE], None)
    return list(found.values())[:MAX_RESULTS]


def _program_start(process: Speech, settings: UserSettings, until: int) -> int | None:
    """Return the lab time at which the image's own program started, or None if only the user's command has run."""
    if process.script is None or _own_arguments(process, settings) is not None:
        return process.started
    ports = set(process.program.ports or ())
    for at, program, _argv in process.effects("serve", until):
        if program == process.program or ports.intersection(program.ports or ()):
            return int(at)
    return None


def _own_arguments(process: Speech, settings: UserSettings) -> Sequence[str] | None:
    """Return the user's arguments for the image's own program, or None if the container runs another command."""
    spec, image = settings.spec, settings.image
    words = [*(spec.command or ()), *(spec.args or ())]
    if not words:
        return ()
    name = posixpath.basename(words[0])
    default = [*(image.entrypoint or image.cmd)]
    if name in SHELLS:
        return None
    if default[1:] and words[: len(default)] == default:
        return words[len(default) :]
    if name in map(posixpath.basename, image.binaries):
        return words[1:]
    if spec.command or not image.entrypoint:
        return words[bool(spec.command) :] if process.script is None else None
    # An entrypoint script hands over to any other command that it is given.
    is_command = name in commands_of(process.packages) or words[0] in process.files
    return None if is_command and process.script is not None else words


def _ignored(process: Speech, settings: UserSettings) -> Ignored:
    spec, image = settings.spec, settings.image
    declared = image.simulates or Declaration()
    files = _configuration_files(process, settings)
    own_arguments = _own_arguments(process, settings)
    command = [*(spec.command or ()), *(spec.args or ())]
    handlers = list(_handler_commands(spec))

    values = {name: process.env.get(name, "") for name in settings.variables}
    references = [*command, *handlers, *(one.value or "" for one in spec.env or ()), *files.values()]
    variables = unread_variables(process.program, image, values, references)
    if facts := facts_of(spec.image or ""):  # What the real image ignores too is no gap in the simulation.
        variables = [name for name in variables if not is_ignored(facts, name)]
    if bitnami.MAKER in process.image:
        aliases = [one for name in declared.variables for one in bitnami.ALIASES.get(name, ())]
        variables = [name for name in variables if name not in aliases]
    if own_arguments is None:  # The user's script can read any file, and its arguments are not the program's.
        return Ignored(variables, [], [])

    default = {*_arguments(image.entrypoint), *_arguments(image.cmd), *((name, "") for name in image.binaries)}
    given = list(_arguments(own_arguments))
    read = [(name, value) for name, value in given if matches(name.lstrip("-"), declared.arguments)]
    others = [one for one in given if one not in read and one not in default]
    arguments = [name for name, value in others if not is_applied(f"{name}={value}", process.program)]

    texts = [*handlers, *map(" ".join, read), *(values[name] for name in values if matches(name, declared.variables))]
    named = {posixpath.join(process.cwd, path).rstrip("/") for path in _PATH.findall(" ".join(texts))} - {""}
    patterns = [*declared.files, *named, *(f"{path}/*" for path in named)]
    unread = [path for path in files if not matches(path, patterns)]
    return Ignored(variables, list(dict.fromkeys(arguments)), unread)


def _arguments(words: Sequence[str]) -> Iterator[tuple[str, str]]:
    """Yield each option or other argument with its value. The word after an option counts as its value.

    >>> list(_arguments(["serve", "--port", "80", "-v", "--name=a"]))
    [('serve', ''), ('--port', '80'), ('-v', ''), ('--name', 'a')]
    """
    given = [word.strip() for word in words if word.strip("- \n")]
    for name, value in split_arguments(given, separator=r"[=\s]"):
        yield name, value or ""


def _handler_commands(spec: core.Container) -> Iterator[str]:
    """Yield the words of the commands that a container's probes and lifecycle hooks run."""
    hooks = spec.lifecycle or core.Lifecycle()
    for handler in (spec.startupProbe, spec.readinessProbe, spec.livenessProbe, hooks.postStart, hooks.preStop):
        if handler is not None and handler.exec is not None:
            yield from handler.exec.command or ()


def _configuration_files(process: Speech, settings: UserSettings) -> dict[str, str]:
    """Return the files that ConfigMaps and Secrets gave a container at its start, by path."""
    names = {volume.name for volume in settings.volumes if _is_configuration(volume)}
    pairs = zip(settings.spec.volumeMounts or (), process.mounts, strict=False)
    points = [point for mount, point in pairs if mount.name in names]
    return {
        path: text
        for path, text in (process.files.items() if points else ())
        if isinstance(text, str) and _is_file(path) and mount_of(process.mounts, path) in points
    }


def _is_configuration(volume: core.Volume) -> bool:
    sources = (volume.projected.sources if volume.projected else None) or ()
    if any(source.serviceAccountToken for source in sources):
        return False
    return bool(volume.configMap or volume.secret or any(source.configMap or source.secret for source in sources))


def _is_file(path: str) -> bool:
    """Return whether a path is a key's file, and not a directory, a file's attributes or the kubelet's `..data`."""
    return MARK not in path and "/.." not in path and not path.endswith("/")
