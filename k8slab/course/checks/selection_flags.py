"""The flags with which a check selects objects, as in `-l app=web -n shop`."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable

_FLAG = re.compile(r"(-[nl]|--[^=]+)=?(.*)", re.DOTALL)
_SHORT = {"-n": "--namespace", "-l": "--selector"}


def split_flags(words: Iterable[str], names: Collection[str]) -> tuple[dict[str, str], list[str]]:
    """Return the values of the flags with these long names, and the other words. A flag without a value is a word.

    >>> split_flags(["pods", "-l", "app=web", "--namespace=shop", "--all", "-n"], ("namespace", "selector"))
    ({'selector': 'app=web', 'namespace': 'shop'}, ['pods', '--all', '-n'])
    """
    values, others, pending = {}, [], iter(words)
    for word in pending:
        flag = _FLAG.fullmatch(word)
        name = _SHORT.get(flag[1], flag[1]).removeprefix("--") if flag else ""
        if flag and name in names and (value := flag[2] or next(pending, "")):
            values[name] = value
        else:
            others.append(word)
    return values, others
