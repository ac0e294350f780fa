"""Variable assignments such as `name=value`, and the arguments of `declare` and `local`."""

from __future__ import annotations

import re
from itertools import zip_longest
from typing import Any

from k8slab.programs.shell.pipelines import Pipelines
from k8slab.programs.shell.syntax import Word
from k8slab.programs.shell.tracing import traced


class Assignments(Pipelines):
    """The part of the shell that assigns variables."""

    depth = 0
    """The number of active function calls."""
    local: dict[str, tuple[str | None, dict[Any, str] | None]] = {}
    """The saved outer values of the current function's local variables."""

    def shadow(self, name: str) -> None:
        """Make a variable local to the current function, if there is one."""
        if self.depth and name not in self.local:
            self.local[name] = (self.vars.pop(name, None), self.arrays.pop(name, None))

    def _declaration(self, words: tuple[Word, ...]) -> list[str]:
        """Expand the arguments of a declaration such as `local x=$y`, without splitting the values."""
        found: list[str] = []
        for word in words:
            if word and word[0][0] == "array":
                if found[0] not in ("export", "readonly") and not any(re.match(r"-\w*g", each) for each in found):
                    self.shadow(word[0][1][0])
                if any(each[:1] == "-" and "A" in each for each in found):
                    self.arrays.setdefault(word[0][1][0], {"": ""})
                self.assign(*word[0][1])
                found.append(word[0][1][0])
            elif word and word[0][0] == "text" and "=" in word[0][1]:
                found.append(self.text(word))
            else:
                found.extend(self.field(word))
        return found

    def assign(self, name: str, subscript: Any, appends: bool, value: Any) -> None:
        """Perform an assignment: `name=value`, `name[1]=value`, `name+=value` or `name=(...)`."""
        if value and value[0] == "array":
            self._elements(name, appends, value[1])
            return
        text = given = self.text(value)
        place = name
        if subscript is not None:
            key = self.text(subscript)
            place = f"{name}[{key}]"
            if appends:
                array = self.arrays.get(name, {})
                text = array.get(self.key(array, key), "") + text
            self.put_element(self.referred(name), key, text)
        elif appends and "i" in self.kinds.get(name, ""):
            self.put(name, f"{self.get(name) or 0}+({text})")
        else:
            self.put(name, (self.get(name) or "") + text if appends else text)
        if "x" in self.options:
            if self.dialect == "bash":
                self.trace(f"{place}{'+' * appends}={traced(given, self.dialect) if given else ''}")
            else:
                self.trace(f"{name}={traced(text, self.dialect)}")

    def _elements(self, name: str, appends: bool, elements: tuple[tuple[Any, Word], ...]) -> None:
        name = self.referred(name)
        if name in self.readonly:
            self.put(name, "")  # reports the read-only error
        # Expand the elements first, because they may refer to the array itself.
        parts = [
            (subscript, [self.text(word)] if subscript is not None else self.fields((word,)))
            for subscript, word in elements
        ]
        old = self.arrays.get(name, {})
        if name in self.vars:
            value = self.vars.pop(name)
            old = {0: value} if appends else {}
        named = {"": ""} if "" in old else {}
        self.replace_values(() if appends else old.values(), (text for _, texts in parts for text in texts))
        self.budget.spend(len(old) // 16)
        array = self.arrays[name] = dict(old) if appends else dict(named)
        if named and all(subscript is None for subscript, _ in parts):  # `declare -A ages=(ann 31 bob 28)`
            texts = [text for _, each in parts for text in each]
            array.update(zip_longest(texts[::2], texts[1::2], fillvalue=""))
            return
        end = None
        for subscript, texts in parts:
            if subscript is not None:
                array[self.key(array, self.text(subscript))] = texts[0]
                end = None
            else:
                end = max((key for key in array if isinstance(key, int)), default=-1) + 1 if end is None else end
                array.update(enumerate(texts, end))
                end += len(texts)
