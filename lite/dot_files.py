"""Publish a course's dot files under other names, because some hosts drop every name that starts with a dot.

Only URLs change (`frontend/src/dot-files.ts`). The kernel, the browser's storage and exports keep the real names.
"""

from __future__ import annotations

from collections.abc import Iterable
from pathlib import Path

from lite.inline import add_script


def publish(site: Path, apps: Iterable[str]) -> None:
    """Rename `.NAME` to `dot.NAME` in the course's files and listings, and let the pages of these apps follow."""
    # The reverse order renames a folder's files before the folder.
    for path in sorted([*site.glob("files/**/.*"), *site.glob("api/contents/**/.*")], reverse=True):
        target = path.with_name(f"dot{path.name}")
        if target.exists():
            raise SystemExit(f"error: the site needs the name {target.relative_to(site)} for {path.name}: rename one")
        path.rename(target)
    for app in apps:
        add_script(site / app / "index.html", "site-dot-files")
