"""Detects scripts that run until Ctrl-C, which a cell must stop by itself."""

from __future__ import annotations

import re

from k8slab.base.sim.clock import SECOND

LOOP_TIME = 60 * SECOND
"""The lab time after which a cell stops such a script."""
_QUOTED = re.compile(r"'[^']*'|\"(?:\\.|[^\"\\])*\"", re.DOTALL)
_LOOP = re.compile(r"\bwhile\s+(?:sleep\b|(?:true|:|\[\s*1\s*\]|\(\(\s*1?\s*\)\))\s*$)|\buntil\s+false\b")
_WATCH = re.compile(r"^[ \t]*(sudo\s+)?(watch\s|ping\s(?!.*(?<!\S)-\w*[cw]))")
_LEFT = re.compile(r"\b(?:break|exit)\b")
_DONE = re.compile(r"\bdone\b")
_BACKGROUND = re.compile(r"(?<![&>])&(?![&>])")


def is_endless(script: str) -> bool:
    """Return whether a script has `watch`, `ping` without a count, or an infinite loop in the foreground.

    >>> is_endless("while true; do date; sleep 1; done"), is_endless("while true; do date; sleep 1; done &")
    (True, False)
    """
    bare = _QUOTED.sub("Q", script)
    loops = any(map(_LOOP.search, re.split(r"[;\n]", bare)[:-1]))
    if not loops and not any(map(_WATCH.match, re.split(r"[;&|\n]", bare))):
        return False
    return not _LEFT.search(bare) and not any(map(_is_background, re.split(r"[;|\n]", bare)))


def _is_background(part: str) -> bool:
    """Return whether a loop that ends in this part of a script runs in the background."""
    done = _DONE.search(part)
    return done is not None and _BACKGROUND.search(part, done.end()) is not None
