"""Previews of kubectl command lines: what the shell must know about a command before it runs."""

from __future__ import annotations

from k8slab.kubectl.command import Parsed, find, parse
from k8slab.kubectl.failure import CommandError
from k8slab.kubectl.verbs import ROOT


def preview(words: list[str]) -> Parsed:
    """Parse the words after `kubectl`. An invalid command line has no flags, and its error appears when it runs."""
    try:
        return parse(*find(ROOT, words))
    except CommandError:
        return Parsed(ROOT, ROOT.name)


def speaks_first(argv: list[str]) -> bool:
    """Return whether this is a kubectl command that prints its output before the change takes effect."""
    if argv[0] != "kubectl":
        return False
    parsed = preview(argv[1:])
    if parsed.verb == "run":
        return not (parsed.flags["stdin"] or parsed.flags["attach"])
    return parsed.verb not in ("wait", "rollout status", "exec", "attach", "debug")
