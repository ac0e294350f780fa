"""A hint for learners who run a cell twice and get an error only because the command has already taken effect."""

from __future__ import annotations

import re
from typing import Any
from weakref import WeakKeyDictionary

from k8slab.base.i18n import N_, _
from k8slab.programs.kubectl.output import Output

HINT = N_("Hint: You have already run this command on this cluster, so this error is harmless. You can continue.\n")
#: The error that a command gives when its work is already done, by kubectl or helm verb.
_DONE = {
    **dict.fromkeys(
        ("create", "run", "expose", "autoscale"), re.compile("^(?!.*being deleted).*already (?:exists|allocated)", re.M)
    ),
    **dict.fromkeys(("delete", "taint"), re.compile("not found")),
    "install": re.compile("cannot reuse a name"),
}
#: The commands that have succeeded on each cluster.
_SUCCEEDED: WeakKeyDictionary[object, set[str]] = WeakKeyDictionary()


def repeat_hint(lab: Any, command: str, output: Output) -> str:
    """Record a command, and return a hint if it failed only because it had already succeeded. Otherwise return ""."""
    succeeded = _SUCCEEDED.setdefault(lab.cluster, set())
    if not output.exit_code:
        succeeded.add(command)
        return ""
    done = next((_DONE[word] for word in command.split() if word in _DONE), None)
    return _(HINT) if lab._help.gives_hints and command in succeeded and done and done.search(output.stderr) else ""
