"""Static files as web frameworks serve them."""

from __future__ import annotations

import posixpath

_TEXTS = {"html": "html", "htm": "html", "css": "css", "js": "javascript", "mjs": "javascript", "txt": "plain"}
_TYPES = {
    **{ending: f"text/{name}; charset=utf-8" for ending, name in _TEXTS.items()},
    **{ending: f"image/{ending}" for ending in ("gif", "jpeg", "png", "webp")},
    "jpg": "image/jpeg", "svg": "image/svg+xml", "json": "application/json", "xml": "application/xml",
}  # fmt: skip


def content_type(path: str) -> str:
    """Return the Content-Type for a file's name."""
    return _TYPES.get(path.rpartition(".")[2].lower(), "application/octet-stream")


def below(folder: str, path: str) -> str:
    """Return the file that a URL's path names in a directory. `..` cannot leave the directory."""
    return folder.rstrip("/") + posixpath.normpath("/" + path.lstrip("/"))
