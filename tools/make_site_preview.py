"""Take the site's link preview, lite/start/preview.png: `python -m tools.make_site_preview`, after `make lite`."""

from __future__ import annotations

import sys
import threading
from pathlib import Path

from playwright.sync_api import sync_playwright

from lite.serve import server
from tests.browser.jupyter import CHROMIUM, FLAGS

ROOT = Path(__file__).parents[1]
#: The picture has no use for links and buttons, and must fit the size that `index.html` declares.
STYLE = """
.top nav, .contents, .start, #demo-button, #demo-status, main > :not(.hero) { display: none !important; }
.top { position: absolute; top: 46px; zoom: 1.4; }
.hero { padding-top: 44px; }
.pitch { grid-row: 1 / 3; align-self: center; }
.boards { height: 452px; }
"""


def main(site: Path) -> None:
    """Fail the node on the first page, and save a screenshot of the healed cluster."""
    with server(site) as serving, sync_playwright() as playwright:
        threading.Thread(target=serving.serve_forever, daemon=True).start()
        browser = playwright.chromium.launch(executable_path=CHROMIUM, args=FLAGS)
        page = browser.new_page(viewport={"width": 1200, "height": 630})
        page.goto(f"http://127.0.0.1:{serving.server_port}/")
        page.click("#demo-button")
        page.locator("#demo[data-state=live]").get_by_text("are ready again").wait_for(timeout=180_000)
        page.add_style_tag(content=STYLE)
        page.wait_for_timeout(1500)
        page.screenshot(path=ROOT / "lite/start/preview.png")
        serving.shutdown()


if __name__ == "__main__":
    main(Path(sys.argv[1]) if sys.argv[1:] else ROOT / "dist/lite")
