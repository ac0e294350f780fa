"""Previews of kubectl command lines: what the shell must know about a command before it runs."""

from __future__ import annotations

from contextlib import suppress

from k8slab.programs.kubectl.command import Parsed, find, parse
from k8slab.programs.kubectl.failure import CommandError
from k8slab.programs.kubectl.verbs import ROOT


def preview(words: list[str]) -> Parsed:
    """Parse the words after `kubectl`. A line that prints only an error or help has no verb and no flags."""
    with suppress(CommandError):
        if not (parsed := parse(*find(ROOT, words))).flags["help"]:
            return parsed
    return Parsed(ROOT, ROOT.name)


def speaks_first(argv: list[str]) -> bool:
    """Return whether this is a kubectl command that prints its output before the change takes effect."""
    if argv[0] != "kubectl":
        return False
    parsed = preview(argv[1:])
    if parsed.verb == "run":
        return not (parsed.flags["stdin"] or parsed.flags["attach"])
    return parsed.verb not in ("wait", "rollout status", "exec", "attach", "debug")
