"""The `re` module for scripts, with RE2 patterns that match in linear time."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING, Any

from k8slab.base import patterns
from k8slab.programs.plugins.apps.python import costs
from k8slab.programs.plugins.apps.python.allowlist import from_host
from k8slab.programs.plugins.apps.python.attributes import attribute
from k8slab.programs.plugins.apps.python.limits import Unfollowed
from k8slab.programs.plugins.apps.python.values import Module

if TYPE_CHECKING:
    from k8slab.programs.plugins.apps.python.session import Session


def compiled(pattern: Any, flags: int = 0) -> Any:
    """Compile a pattern. Raises Unfollowed for features that RE2 lacks, such as backreferences and lookaround."""
    if not isinstance(pattern, str):
        return pattern
    lead = "".join(letter for letter, flag in (("m", re.MULTILINE), ("s", re.DOTALL)) if flags & flag)
    try:
        return patterns.compiled(f"(?{lead}){pattern}" if lead else pattern, bool(flags & re.IGNORECASE))
    except patterns.PatternError as error:
        raise Unfollowed(f"the pattern {pattern!r}") from error


def module(session: Session) -> Module:
    """Create the `re` module."""

    def function(name: str) -> Any:
        def call(pattern: Any, *args: Any, flags: int = 0, **named: Any) -> Any:
            if len(args) > (most := {"sub": 3, "subn": 3, "split": 2}.get(name, 1)):
                args, flags = args[:most], args[most]
            return costs.call(session.meter, attribute(compiled(pattern, flags), name), *args, **named)

        return call

    names = "search match fullmatch findall finditer sub subn split"
    made = {name: function(name) for name in names.split()}
    flags = {"I": 2, "IGNORECASE": 2, "M": 8, "MULTILINE": 8, "S": 16, "DOTALL": 16}
    return Module("re", compile=compiled, **from_host(re), **flags, **made)
