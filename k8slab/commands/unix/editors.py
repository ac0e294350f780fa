"""Editors, which need somebody who types: they say what to do instead."""

from __future__ import annotations

from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from k8slab.runtime.context import Context

Argv = list[str]


def edit(shell: Context, argv: Argv) -> int:
    """`vi` and its relatives: show the file, and say how to change it here."""
    name = argv[0].rpartition("/")[2]
    if "--version" in argv:
        shell.write({"nano": " GNU nano, version 7.2\n"}.get(name, "VIM - Vi IMproved 9.0 (2022 Jun 28)\n"))
        return 0
    given = next((word for word in argv[1:] if word[:1] not in "-+"), "")
    if given:
        shell.write(shell.files.get(shell.path(given), ""))
    target = given or "FILE"
    shell.complain(
        f"{name}: read-only here: there is no full-screen editor. Change the file with\n"
        f"  sed -i 's/old/new/' {target}\nor write it anew with\n  cat > {target} <<EOF"
    )
    return 1
