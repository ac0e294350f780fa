"""Methods of arrays."""

from __future__ import annotations

from functools import cmp_to_key
from typing import Any

from k8slab.programs.plugins.apps.javascript.strings import Words
from k8slab.programs.plugins.apps.javascript.values import UNDEFINED, number, same, text, truthy


class Lists(Words):
    """The methods of JavaScript arrays, each named `list_NAME`."""

    list_slice, list_at = Words.text_slice, Words.text_at

    def _mapped(self, value: list[Any], action: Any) -> list[Any]:
        """Call a function for each item, and return the results."""
        return [self.call(action, UNDEFINED, [item, at, value]) for at, item in enumerate(list(value))]

    def list_map(self, value: list[Any], action: Any, *_: Any) -> list[Any]:
        """Implement `Array.prototype.map`."""
        return self._mapped(value, action)

    def list_forEach(self, value: list[Any], action: Any, *_: Any) -> Any:
        """Implement `Array.prototype.forEach`."""
        self._mapped(value, action)
        return UNDEFINED

    def list_filter(self, value: list[Any], action: Any, *_: Any) -> list[Any]:
        """Implement `Array.prototype.filter`."""
        return [item for item, said in zip(list(value), self._mapped(value, action), strict=True) if truthy(said)]

    def list_findIndex(self, value: list[Any], action: Any, *_: Any) -> int:
        """Implement `Array.prototype.findIndex`."""
        says = (truthy(self.call(action, UNDEFINED, [item, at, value])) for at, item in enumerate(list(value)))
        return next((at for at, said in enumerate(says) if said), -1)

    def list_find(self, value: list[Any], action: Any, *_: Any) -> Any:
        """Implement `Array.prototype.find`."""
        at = self.list_findIndex(value, action)
        return value[at] if at >= 0 else UNDEFINED

    def list_some(self, value: list[Any], action: Any, *_: Any) -> bool:
        """Implement `Array.prototype.some`."""
        return self.list_findIndex(value, action) >= 0

    def list_every(self, value: list[Any], action: Any, *_: Any) -> bool:
        """Implement `Array.prototype.every`."""
        return all(truthy(self.call(action, UNDEFINED, [item, at, value])) for at, item in enumerate(value))

    def list_reduce(self, value: list[Any], action: Any, *start: Any) -> Any:
        """Implement `Array.prototype.reduce`."""
        if not value and not start:
            raise self.error("TypeError", "Reduce of empty array with no initial value")
        total, first = (start[0], 0) if start else (value[0], 1)
        for at in range(first, len(value)):
            total = self.call(action, UNDEFINED, [total, value[at], at, value])
        return total

    def list_push(self, value: list[Any], *items: Any) -> int:
        """Implement `Array.prototype.push`."""
        value.extend(items)
        return len(value)

    def list_pop(self, value: list[Any]) -> Any:
        """Implement `Array.prototype.pop`."""
        return value.pop() if value else UNDEFINED

    def list_shift(self, value: list[Any]) -> Any:
        """Implement `Array.prototype.shift`."""
        self.heap.budget.spend(len(value) // 512)
        return value.pop(0) if value else UNDEFINED

    def list_unshift(self, value: list[Any], *items: Any) -> int:
        """Implement `Array.prototype.unshift`."""
        value[:0] = items
        return len(value)

    def list_splice(self, value: list[Any], start: Any = 0, count: Any = UNDEFINED, *items: Any) -> list[Any]:
        """Implement `Array.prototype.splice`."""
        start = max(0, len(value) + int(start)) if start < 0 else min(int(start), len(value))
        end = len(value) if count is UNDEFINED else start + max(0, int(count))
        taken = value[start:end]
        value[start:end] = items
        return taken

    def list_concat(self, value: list[Any], *others: Any) -> list[Any]:
        """Implement `Array.prototype.concat`."""
        return [*value, *(item for other in others for item in (other if isinstance(other, list) else [other]))]

    def list_join(self, value: list[Any], by: Any = ",") -> str:
        """Implement `Array.prototype.join`."""
        self.heap.reserve(len(value) * len(text(by)))
        return text(by).join("" if each is None or each is UNDEFINED else text(each) for each in value)

    def list_indexOf(self, value: list[Any], what: Any, *_: Any) -> int:
        """Implement `Array.prototype.indexOf`."""
        return next((at for at, item in enumerate(value) if same(item, what)), -1)

    def list_includes(self, value: list[Any], what: Any, *_: Any) -> bool:
        """Implement `Array.prototype.includes`."""
        return self.list_indexOf(value, what) >= 0 or (what != what and any(each != each for each in value))

    def list_sort(self, value: list[Any], action: Any = UNDEFINED) -> list[Any]:
        """Implement `Array.prototype.sort`. Without a comparison function, items are sorted as strings."""
        if action is UNDEFINED:
            self.heap.visit(value)
            value.sort(key=text)
        else:
            value.sort(key=cmp_to_key(lambda a, b: number(self.call(action, UNDEFINED, [a, b]))))
        return value

    def list_reverse(self, value: list[Any]) -> list[Any]:
        """Implement `Array.prototype.reverse`."""
        value.reverse()
        return value

    def list_flat(self, value: list[Any], depth: Any = 1) -> list[Any]:
        """Implement `Array.prototype.flat`."""
        if depth < 1:
            return list(value)
        return [
            part for item in value for part in (self.list_flat(item, depth - 1) if isinstance(item, list) else [item])
        ]

    def list_flatMap(self, value: list[Any], action: Any) -> list[Any]:
        """Implement `Array.prototype.flatMap`."""
        self.heap.visit(found := self._mapped(value, action), 1)
        return self.list_flat(found)

    def list_fill(self, value: list[Any], item: Any) -> list[Any]:
        """Implement `Array.prototype.fill`."""
        value[:] = [item] * len(value)
        return value

    list_keys = staticmethod(lambda value: list(range(len(value))))
    list_entries = staticmethod(lambda value: [[at, item] for at, item in enumerate(value)])
    list_values = staticmethod(lambda value: value[:])
    list_toString = staticmethod(text)
