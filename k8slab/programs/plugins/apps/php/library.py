"""The registry of PHP's built-in functions and classes."""

from __future__ import annotations

from functools import lru_cache

from k8slab.programs.plugins.apps.php.state import Library


@lru_cache(maxsize=1)
def library() -> tuple[Library, dict[str, int], dict[str, str]]:
    """Return the functions by name, their by-reference arguments, and the extension of each function and class."""
    from k8slab.programs.plugins.apps.php.arrays import LISTS, SETS
    from k8slab.programs.plugins.apps.php.databases import POSTGRES
    from k8slab.programs.plugins.apps.php.files import FILES
    from k8slab.programs.plugins.apps.php.mysqli import MYSQLI
    from k8slab.programs.plugins.apps.php.strings import WORDS
    from k8slab.programs.plugins.apps.php.system import SYSTEM
    from k8slab.programs.plugins.apps.php.times import TIMES

    extensions = {**dict.fromkeys(MYSQLI, "mysqli"), **dict.fromkeys(POSTGRES, "pgsql"), "mysqli": "mysqli",
                  "redis": "redis"}  # fmt: skip
    return {**WORDS, **LISTS, **SYSTEM, **TIMES, **FILES, **MYSQLI, **POSTGRES}, SETS, extensions
