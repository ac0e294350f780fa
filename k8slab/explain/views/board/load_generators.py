"""The Pods that generate load, which the board draws differently from the application's Pods."""

from __future__ import annotations

import re
from functools import lru_cache
from typing import Any

from msgspec import Struct

_TOOLS = ("ab", "hey", "wrk")
_REQUEST = re.compile(r"\b(wget|curl)\s")
#: A loop that waits a second or longer is an ordinary client.
_LONG_PAUSE = re.compile(r"\bsleep\s+(?!0*\.\d+s?(?![\w.]))")


class LoadPod(Struct, frozen=True, tag="load"):
    """The fact that a Pod is a load generator."""

    namespace: str
    name: str


def is_load_generator(pod: Any) -> bool:
    """Return whether a Pod's only container runs a load testing tool, or only sends requests in a fast loop."""
    containers = pod.spec.containers if pod.spec else None
    if not containers or len(containers) > 1:
        return False
    container = containers[0]
    # Most Pods have no command, and a large cluster's first picture waits for this function.
    if not container.command and not container.args:
        return False
    entrypoint = "" if container.command else (container.image or "").rpartition("/")[2].partition(":")[0]
    return entrypoint in _TOOLS or _generates_load((*(container.command or ()), *(container.args or ())))


@lru_cache(maxsize=256)
def _generates_load(words: tuple[str, ...]) -> bool:
    script = words[-1].strip() if words[-2:-1] == ("-c",) else ""
    program = script.partition(" ")[0] or words[0]
    if program != "while":
        return program.rpartition("/")[2] in _TOOLS
    if not _REQUEST.search(script) or _LONG_PAUSE.search(script):
        return False
    from k8slab.programs.shell.endless import only_asks
    from k8slab.programs.shell.syntax import parse
    from k8slab.programs.shell.words import ShellSyntaxError

    try:
        return only_asks(parse(script))
    except ShellSyntaxError:
        return False
