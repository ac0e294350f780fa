"""The order in which a command wrote to standard output and standard error."""

from __future__ import annotations

from k8slab.programs.runtime.console import ERR, OUT


class ErrorStream(list[str]):
    """A command's standard error, which remembers how much standard output preceded each message."""

    def __init__(self, out: list[str]) -> None:
        super().__init__()
        self._out, self._positions = out, dict[int, int]()

    def append(self, text: str) -> None:
        """Write a message."""
        self._positions[len(self)] = len(self._out)
        super().append(text)

    def take_both(self) -> list[tuple[str, str]]:
        """Empty both streams, and return their texts in order, as (OUT or ERR, text)."""
        chunks, start = [], 0
        for index, text in enumerate(self):
            end = max(start, self._positions.get(index, 0))
            chunks += [(OUT, "".join(self._out[start:end])), (ERR, text)]
            start = end
        chunks.append((OUT, "".join(self._out[start:])))
        for each in (self, self._out, self._positions):
            each.clear()
        return [chunk for chunk in chunks if chunk[1]]
