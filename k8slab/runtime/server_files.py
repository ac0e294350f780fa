"""The files of a server's container while it answers one request."""

from __future__ import annotations

from collections.abc import Mapping


class Disk:
    """What is on the disk, and what the answer changes there.

    Args:
        files: the container's, by path; copied.

    Attributes:
        writes: texts by path, or None for what is removed.
    """

    def __init__(self, files: Mapping[str, str]) -> None:
        self.files = dict(files)
        self.writes: dict[str, str | None] = {}

    def write(self, path: str, text: str | None) -> None:
        """Change a file of the container."""
        self.writes[path] = text
        if text is None:
            self.files.pop(path, None)
        else:
            self.files[path] = text
