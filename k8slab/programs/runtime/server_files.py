"""The files of a server's container while it answers one request."""

from __future__ import annotations

from collections.abc import Mapping


class Disk:
    """A server's view of its container's files, with the changes that its response makes.

    Args:
        files: the container's files by path, which are copied.

    Attributes:
        writes: the new contents by path, or None for a removed file.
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
