"""k8slab's name and logo on JupyterLite's pages. `frontend/src/extension/site/branding.ts` adds the header."""

from __future__ import annotations

import json
import re
import shutil
from collections.abc import Iterable
from pathlib import Path

import k8slab

NAME = "k8slab"
LOGO = Path(k8slab.__file__).parent / "kernel/kernelspec/logo-svg.svg"
#: The plugins that show Jupyter's logos and titles, and the "Not Trusted" badge: no notebook is signed in a browser.
DISABLED_PLUGINS = [
    "@jupyterlite/application-extension:logo",
    "@jupyterlite/notebook-application-extension:logo",
    "@jupyter-notebook/application-extension:tab-title",
    "@jupyter-notebook/notebook-extension:tab-icon",
    "@jupyter-notebook/notebook-extension:trusted",
]
_STYLE = """<style>
:is(#jupyterlite-galaxy, #jupyterlab-splash #galaxy) { background: url(../icon.svg) center / 72px no-repeat; }
:is(#jupyterlite-galaxy, #jupyterlab-splash #galaxy) > * { visibility: hidden; }
body:not([data-jp-theme-name])::before { content: "Loading k8slab…"; position: fixed; inset: 0;
  color-scheme: light dark;
  background: Canvas url(../icon.svg) center 40% / 72px no-repeat; color: CanvasText; padding-top: calc(40vh + 60px);
  font: 16px system-ui, sans-serif; text-align: center; }
/* The home page has no kernel, and would show the last status of the notebook before it. */
.k8slab-at-home .jp-NotebookKernelStatus { display: none; }
#k8slab-logo { display: flex; flex: none; align-items: center; gap: 8px; padding: 0 10px; text-decoration: none;
  font: 650 17px var(--jp-ui-font-family); color: var(--jp-ui-font-color0); }
#k8slab-logo img { width: 26px; height: 26px; }
.jp-LabShell #k8slab-logo { font-size: 13px; }
.jp-LabShell #k8slab-logo img { width: 18px; height: 18px; }
</style>"""


def write(site: Path, apps: Iterable[str]) -> None:
    """Replace the title, icon and loading screen of each app's page, and the site's web app manifest."""
    shutil.copy(LOGO, site / "icon.svg")
    for app in apps:
        page, settings = site / app / "index.html", site / app / "jupyter-lite.json"
        head = f'<title>{NAME}</title>\n<meta name="k8slab-page" content="{app}">\n{_STYLE}'
        text = re.sub("<title>.*?</title>", head, page.read_text("utf-8"), count=1)
        page.write_text(text.replace("Loading JupyterLite...", f"Loading {NAME}…"), "utf-8")
        found = json.loads(settings.read_text("utf-8"))
        found["jupyter-config-data"]["faviconUrl"] = "../icon.svg"
        settings.write_text(json.dumps(found), "utf-8")
    icon = {"src": "./icon.svg", "type": "image/svg+xml", "sizes": "any"}
    manifest = {"name": NAME, "icons": [icon], "start_url": "./", "scope": "./", "display": "standalone"}
    (site / "manifest.webmanifest").write_text(json.dumps(manifest), "utf-8")
