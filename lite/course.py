"""The course for the browser site: the files that `k8slab lab` copies, with a version in each notebook."""

from __future__ import annotations

import json
from hashlib import sha256
from pathlib import Path
from typing import Any

from k8slab.course.publishing.folder import prepare


def write(folder: Path, source: Path | None = None) -> None:
    """Write the learners' version of the course in `source` (by default the bundled one) into a folder."""
    prepare(folder, source)
    for path in folder.rglob("*.ipynb"):
        notebook = json.loads(path.read_text(encoding="utf-8"))
        notebook["metadata"].setdefault("k8slab", {})["version"] = version(notebook)
        path.write_text(json.dumps(notebook, indent=1, ensure_ascii=False) + "\n", encoding="utf-8")


def compact_listings(site: Path) -> None:
    """Remove the indentation from JupyterLite's folder listings, of which each lesson downloads several."""
    for path in site.glob("api/contents/**/all.json"):
        path.write_text(json.dumps(json.loads(path.read_text("utf-8")), separators=(",", ":")), "utf-8")


def version(notebook: dict[str, Any]) -> str:
    """Return a digest of the cell sources. `lite.js` compares a learner's copy with it."""
    parts = [part for cell in notebook["cells"] for part in (cell["cell_type"], "".join(cell["source"]))]
    return sha256("\0".join(parts).encode()).hexdigest()[:16]
