"""JavaScript regular expressions, implemented on RE2, which matches in linear time."""

from __future__ import annotations

import re
from collections.abc import Callable
from typing import Any

from k8slab.programs.plugins.apps.javascript.values import UNDEFINED, Thing, native, text
from k8slab.programs.plugins.apps.python.limits import Unfollowed
from k8slab.programs.plugins.apps.python.stdlib.re_module import compiled


def pattern(source: Any, flags: Any = "") -> Thing:
    """Create a RegExp object for `/source/flags`."""
    source = source.data[0] if isinstance(source, Thing) else text(source)
    flags = "" if flags is UNDEFINED else text(flags)
    known = (("i", re.IGNORECASE), ("m", re.MULTILINE), ("s", re.DOTALL))
    inner = compiled(source.replace("(?<", "(?P<"), sum(int(flag) for letter, flag in known if letter in flags))
    made = Thing({}, kind="RegExp", data=(source, flags, inner))
    made.items.update(source=source, flags=flags)

    def search(value: Any) -> Any:
        if "y" in flags or ("g" in flags and "lastIndex" in made.items):
            raise Unfollowed("the lastIndex of a regular expression")
        if (found := inner.search(text(value))) is not None:
            made.items["lastIndex"] = found.end() * ("g" in flags)
        return found

    made.items["test"] = native(lambda value="undefined": search(value) is not None, "test")
    made.items["exec"] = native(lambda value="undefined": _groups(search(value)), "exec")
    return made


def _groups(found: Any) -> Any:
    return None if found is None else [found.group(), *(UNDEFINED if each is None else each for each in found.groups())]


def match(wanted: Any, value: str) -> Any:
    """Implement `"text".match(/pattern/)`: the first match with its groups, or all matches with `g`."""
    wanted = wanted if isinstance(wanted, Thing) else pattern(wanted)
    _, flags, inner = wanted.data
    if "g" not in flags:
        return _groups(inner.search(value))
    return [found.group() for found in inner.finditer(value)] or None


def split(by: Thing, value: str) -> list[Any]:
    """Implement `"text".split(/pattern/)`."""
    return [UNDEFINED if part is None else part for part in by.data[2].split(value)]


def replace(what: Thing, value: str, made: Callable[[list[Any], int, dict[str, Any]], str]) -> str:
    """Replace each match of a pattern with what `made` returns for its groups, offset and named groups."""
    _, flags, inner = what.data
    result, last = list[str](), 0
    for found in inner.finditer(value):
        named = {name: UNDEFINED if each is None else each for name, each in found.groupdict().items()}
        result += [value[last : found.start()], made(_groups(found), found.start(), named)]
        last = found.end()
        if "g" not in flags:
            break
    return "".join(result) + value[last:]


def filled(form: str, found: list[Any], named: dict[str, Any]) -> str:
    """Expand `$1`, `$<name>` and `$&` in a replacement string."""

    def expanded(sign: re.Match[str]) -> str:
        word = sign[1]
        if word in ("`", "'"):
            raise Unfollowed(f"{sign[0]} in a replacement")
        if word[0] == "<":
            return (named.get(word[1:-1]) or "") if named else sign[0]
        for digits in (word, word[0]) if word.isdigit() else ():
            if 0 < int(digits) < len(found):
                return (found[int(digits)] or "") + word[len(digits) :]
        return {"$": "$", "&": found[0]}.get(word, sign[0])

    return re.sub(r"\$([$&`']|[0-9]{1,2}|<\w*>)", expanded, form)


def literal(wanted: str, flags: str) -> Thing:
    """Create a RegExp object that matches a string."""
    return pattern(re.sub(r"[][\\.*+?^$(){}|]", r"\\\g<0>", wanted), flags)
