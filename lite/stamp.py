"""Addresses that change with the release: a browser that kept files of an older one never mixes them with new ones."""

from __future__ import annotations

import json
import os
from hashlib import sha256
from pathlib import Path

#: What the site's own files say where its version belongs.
MARK = "@version@"
TEXTS = {".html", ".js", ".json"}
#: JupyterLab's extensions whose files keep their names; others have digests in theirs.
EXTENSIONS = ("k8slab", "k8slab-lite")


def write(site: Path) -> str:
    """Write the site's version into its files, and return it."""
    _mark_extensions(site / "jupyter-lite.json")
    version = _version(site)
    for path in filter(Path.is_file, site.rglob("*")):
        if path.suffix in TEXTS and MARK in (text := path.read_text("utf-8")):
            path.write_text(text.replace(MARK, version), "utf-8")
        # Servers tell by the date whether a browser's copy is still right, and JupyterLite's files have one of 1985.
        os.utime(path)
    return version


def _version(site: Path) -> str:
    """A digest of what pages ask for by the version: a release that changes lessons alone leaves it as it was."""
    digest = sha256()
    for path in (*sorted(site.glob("static/**/*")), *sorted(site.glob("extensions/k8slab*/**/*"))):
        if path.is_file():
            digest.update(path.read_bytes())
    return digest.hexdigest()[:12]


def _mark_extensions(settings: Path) -> None:
    """Let pages load our extensions by the version."""
    found = json.loads(settings.read_text("utf-8"))
    for extension in found["jupyter-config-data"]["federated_extensions"]:
        if extension["name"] in EXTENSIONS:
            extension["load"] += f"?v={MARK}"
    settings.write_text(json.dumps(found), "utf-8")
