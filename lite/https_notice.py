"""The notice that the site needs HTTPS, on each page through which a learner can enter it."""

from __future__ import annotations

from collections.abc import Iterable
from pathlib import Path

from k8slab.base.i18n import ENGLISH, _, using
from k8slab.explain.views.theme import FONT, colour
from lite.inline import add_script

_STYLE = (
    "position:fixed;inset:auto 0 0;z-index:9000;display:flex;flex-wrap:wrap;justify-content:center;align-items:center;"
    f"gap:8px 16px;padding:16px 24px;font:16px/1.4 {FONT};color-scheme:light;"
    f"color:{colour('on-light', 'light')};background:{colour('yellow', 'light')}"
)


def write(site: Path, apps: Iterable[str], languages: Iterable[str]) -> None:
    """Add the notice to the first pages and to the pages of these apps. `languages` are those besides English."""
    texts = {code: _texts(code) for code in (ENGLISH, *languages)}
    for page in (*site.glob("*.html"), *(site / app / "index.html" for app in apps)):
        add_script(page, "site-https-notice", {"style": _STYLE, "texts": texts})


def _texts(code: str) -> dict[str, str]:
    with using(code):
        return {
            "title": _("This site needs HTTPS."),
            "reason": _("Export and offline use need it. If the link fails, ask the site's owner to enable HTTPS."),
            "link": _("Open with HTTPS"),
            "dismiss": _("Dismiss"),
        }
