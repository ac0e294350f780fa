"""The test that a command's text must pass to be stored in a saved lab."""

from __future__ import annotations

from typing import TYPE_CHECKING

from k8slab.base.lazy import lazy_imports

with lazy_imports(globals()):
    from k8slab.notebook.export.arguments import public_command
    from k8slab.notebook.export.secret_scan import SecretScan

if TYPE_CHECKING:
    from k8slab.base.sim.user_actions import TypedCommand


def is_public(command: TypedCommand) -> bool:
    """Return whether a replay would show a command whole: all its arguments are harmless, and none looks secret.

    The values of the cluster's Secrets need no search, because a saved lab holds those anyway.
    """
    if command.secrets or public_command(command.text) != command.text:
        return False
    scan = SecretScan()
    scan.text(command.text)
    scan.command(command.text)
    return not scan.found
