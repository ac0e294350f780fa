"""`vi`, `vim` and `nano`, which open the editor of the lab's terminal."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING

from k8slab.programs.runtime.console import FullScreen, SavedAs

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import JobContext

Argv = list[str]
_BINARY = re.compile("[\0\ud800-\udfff]")


def edit(shell: JobContext, argv: Argv) -> int:
    """Edit a file with `vi` or a similar editor. Without a terminal, print the file and explain how to change it."""
    name = argv[0].rpartition("/")[2]
    if "--version" in argv:
        shell.write({"nano": " GNU nano, version 7.2\n"}.get(name, "VIM - Vi IMproved 9.0 (2022 Jun 28)\n"))
        return 0
    given = next((word for word in argv[1:] if word[:1] not in "-+"), "")
    if shell.has_screen and name != "ed":
        return _open(shell, name, given)
    if given:
        shell.write(shell.files.get(shell.path(given), ""))
    target = given or "FILE"
    shell.complain(
        f"{name}: read-only here: there is no full-screen editor. Change the file with\n"
        f"  sed -i 's/old/new/' {target}\nor overwrite it with\n  cat > {target} <<EOF"
    )
    return 1


def _open(shell: JobContext, name: str, given: str) -> int:
    if not given:
        shell.complain(f"{name}: name the file to edit or create: {name} FILE")
        return 1
    path = shell.path(given)
    if shell.files.is_directory(path):
        shell.complain(f'{name}: "{given}" is a directory')
        return 1
    is_new = path not in shell.files
    if not is_new and not shell.check("-r", path):
        shell.complain(f"{name}: {given}: Permission denied")
        return 1
    text = "" if is_new else shell.files[path]
    if _BINARY.search(text):
        shell.complain(f"{name}: {given} is a binary file, and this editor opens only text")
        return 1
    request = FullScreen("nano" if name == "nano" else "vim", given, text, shell.denial(path, is_new), shell.cwd)
    for saved in shell.full_screen(request):
        shell.store(*saved) if isinstance(saved, SavedAs) else shell.store(path, saved)
    return 0
