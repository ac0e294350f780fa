"""Inline scripts for the site's pages, which run before any other file has arrived."""

from __future__ import annotations

import json
from pathlib import Path

from k8slab.widgets.frontend_bundles import BUNDLES


def add_script(page: Path, bundle: str, settings: object = None) -> None:
    """Put a bundle of `frontend/src/entries/` at the end of a page's head. It reads `settings` as `SETTINGS`."""
    data = json.dumps(settings, separators=(",", ":")).replace("<", "\\u003c")
    script = f"<script>(SETTINGS=>{{{(BUNDLES / f'{bundle}.js').read_text('utf-8')}\n}})({data})</script>\n"
    head, body = page.read_text("utf-8").split("</head>", 1)
    page.write_text(f"{head}{script}</head>{body}", "utf-8")
