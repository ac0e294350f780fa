"""`agnhost mounttest`, which writes files in the container and reports on them."""

from __future__ import annotations

import stat
from collections.abc import Callable
from functools import partial

from k8slab.base.sim.clock import SECOND
from k8slab.programs.runtime.context import JobContext
from k8slab.programs.runtime.filesystem import Attributes
from k8slab.programs.runtime.origin import Origin
from k8slab.programs.runtime.outcome import Refused
from k8slab.programs.runtime.system_files import kind_at

NEW_CONTENT = "mount-tester new file\n"
RETRY_SECONDS = 2


def _attributes(shell: JobContext, path: str) -> Attributes:
    target = shell.files.real(shell.path(path))
    if not shell.files.exists(target):
        raise Refused(path, "no such file or directory")
    return shell.files.stat(target)


def _print_file_system(shell: JobContext, path: str) -> None:
    _attributes(shell, path)
    shell.write(f'mount type of "{path}": {kind_at(shell, shell.path(path))}\n')


def _print_content(shell: JobContext, path: str) -> str:
    _attributes(shell, path)
    if shell.files.is_directory(shell.path(path)):
        raise Refused(path, "is a directory")
    if not shell.readable(shell.path(path)):
        raise Refused(path, "permission denied")
    content = shell.content(shell.path(path))
    shell.write(f'content of file "{path}": {content}\n')
    return content


def _create(mode: int, shell: JobContext, path: str) -> None:
    target = shell.path(path)
    is_new = not shell.files.exists(target)
    shell.store(target, NEW_CONTENT)
    if is_new:
        shell.describe(target, shell.files.stat(target)._replace(mode=mode))
    _print_content(shell, path)


def _permissions(mode: int) -> str:
    return stat.filemode(mode & 0o777)[1:]


def _print_mode(shell: JobContext, path: str) -> None:
    """Print a mode as Go does, with letters for the type and the special bits before the permissions."""
    mode = _attributes(shell, path).mode
    letters = "d" if shell.files.is_directory(shell.path(path)) else ""
    for bit, letter in ((stat.S_ISUID, "u"), (stat.S_ISGID, "g"), (stat.S_ISVTX, "t")):
        letters += letter if mode & bit else ""
    shell.write(f'mode of file "{path}": {letters or "-"}{_permissions(mode)}\n')


def _print_permissions(shell: JobContext, path: str) -> None:
    shell.write(f'perms of file "{path}": -{_permissions(_attributes(shell, path).mode)}\n')


def _print_owner(shell: JobContext, path: str) -> None:
    attributes = _attributes(shell, path)
    shell.write(f'owner UID of "{path}": {attributes.uid}\nowner GID of "{path}": {attributes.gid}\n')


ACTIONS: dict[str, Callable[[JobContext, str], object]] = {
    "fs_type": _print_file_system,
    **{f"new_file_{mode:04o}": partial(_create, mode) for mode in (0o644, 0o666, 0o660, 0o777)},
    "file_mode": _print_mode,
    "file_perm": _print_permissions,
    "file_owner": _print_owner,
    "file_content": _print_content,
}
"""The action of each option, in the order in which they run."""


def _poll(shell: JobContext, path: str, origin: Origin) -> bool:
    """Print a file repeatedly, and return whether the last attempt could read it."""
    stops_early = origin.option("break_on_expected_content") != "false"
    was_read = True
    for _ in range(0, int(origin.option("retry_time") or 180), RETRY_SECONDS):
        shell.tick()
        try:
            if _print_content(shell, path) == NEW_CONTENT and stops_early:
                return True
            was_read = True
        except Refused as error:
            shell.write(f"Error reading file {path}: open {path}: {error.args[1]}, retrying\n")
            was_read = False
        shell.sleep(RETRY_SECONDS * SECOND)
    return was_read


def run(shell: JobContext, origin: Origin) -> int:
    """Run the actions that the options name. The exit code is 1 if any of them fails."""
    exit_code = 0
    for option, action in ACTIONS.items():
        if path := origin.option(option):
            try:
                action(shell, path)
            except Refused as error:
                shell.write(f'error in --{option} for "{path}": {error.args[1].lower()}\n')
                exit_code = 1
    if (path := origin.option("file_content_in_loop")) and not _poll(shell, path, origin):
        exit_code = 1
    return exit_code
