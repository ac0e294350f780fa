"""The build steps for offline use: the service worker, and the manifest of the files that a learner downloads.

`frontend/src/offline/` has the code that runs in the browser.
"""

from __future__ import annotations

import json
import shutil
from collections.abc import Iterable
from hashlib import sha256
from pathlib import Path

from k8slab.widgets.frontend_bundles import BUNDLES

MANIFEST = "offline.json"
WORKER = "service-worker.js"
#: The first page has this mark in place of the size of the download, in bytes.
SIZE_MARK = "@size@"


def add_scripts(site: Path, apps: Iterable[str]) -> None:
    """Extend JupyterLite's service worker, and let the pages of these apps update the offline copy.

    `offline.js` goes into each page. It downloads nothing unless the learner has asked for the copy.
    """
    ours, theirs = (BUNDLES / "site-service-worker.js").read_text("utf-8"), (site / WORKER).read_text("utf-8")
    # The function keeps the names of the two scripts apart. Our listener comes first, so it gets each request first.
    (site / WORKER).write_text(f'"use strict";(()=>{{{ours}\n}})();\n{theirs}', "utf-8")
    (site / "static/offline").mkdir()
    shutil.copy(BUNDLES / "site-update.js", site / "static/offline/update.js")
    script = Path(__file__).with_suffix(".js").read_text("utf-8")
    for page in (site / app / "index.html" for app in apps):
        page.write_text(page.read_text("utf-8").replace("</head>", f"<script>\n{script}</script>\n</head>", 1), "utf-8")


def write_manifest(site: Path, version: str) -> None:
    """List each file with its digest. This is the last build step: browsers refuse a file that changes later."""
    paths = {path.relative_to(site).as_posix(): path for path in site.rglob("*") if path.is_file()}
    # The site needs no dot file, and the host may drop them.
    paths = {name: paths[name] for name in sorted(paths) if name not in (MANIFEST, WORKER) and "/." not in f"/{name}"}
    size = sum(path.stat().st_size for path in paths.values())
    for page in site.glob("index*.html"):
        page.write_text(page.read_text("utf-8").replace(SIZE_MARK, str(size)), "utf-8")
    files = {
        name: {"sha256": sha256(path.read_bytes()).hexdigest(), "size": path.stat().st_size}
        for name, path in paths.items()
    }
    manifest = {"release": sha256(json.dumps(files).encode()).hexdigest()[:16], "version": version, "files": files}
    (site / MANIFEST).write_text(json.dumps(manifest, separators=(",", ":")), "utf-8")
