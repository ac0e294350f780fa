"""Regular expressions with the syntax of Go and RE2, matched in time linear in the input.

Matching uses `google-re2`. That package is not pure Python, so in a browser `machine.py` replaces it.
"""

from __future__ import annotations

from functools import lru_cache
from typing import Any

from k8slab.base.patterns.syntax import PatternError

try:
    import re2  # type: ignore[import-untyped]
except ImportError:
    re2 = None

__all__ = ["PatternError", "compiled"]


@lru_cache(maxsize=1024)
def compiled(text: str, ignore_case: bool = False, longest: bool = False) -> Any:
    """Compile a pattern into an object with the methods of `re.Pattern`.

    Args:
        text: the pattern in RE2 syntax, which has no backreferences or lookaround.
        ignore_case: match case-insensitively.
        longest: take the leftmost longest match, as POSIX does, instead of the leftmost first.

    Raises PatternError with RE2's error message.
    """
    if re2 is None:
        from k8slab.base.patterns.machine import Pattern

        return Pattern(text, ignore_case, longest)
    options = re2.Options()
    options.log_errors, options.longest_match, options.case_sensitive = False, longest, not ignore_case
    try:
        return re2.compile(text, options)
    except re2.error as error:
        why = error.args[0]
        raise PatternError(why.decode(errors="replace") if isinstance(why, bytes) else str(why)) from None
