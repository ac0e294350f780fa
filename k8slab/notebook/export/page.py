"""The HTML page of a replay, which holds the front end and the recording, and may load nothing else."""

from __future__ import annotations

import json
import re
import zlib
from base64 import b64decode, b64encode
from collections.abc import Iterator, Mapping
from functools import cache
from hashlib import sha256
from html import escape, unescape
from typing import Any

from k8slab.base.i18n import _, language
from k8slab.explain.views.theme import theme_css
from k8slab.notebook.export.masking import ReplayMask, mapped
from k8slab.widgets.frontend_bundles import REPLAY, bundle, module_message, style_text

_PAGE = """<!doctype html>
<html lang="{language}">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="{policy}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="{scheme}">
<meta name="generator" content="k8slab">
<title>{title}</title>
<link rel="icon" href="data:,">
</head>
<body>
<noscript>{no_script}</noscript>
<main data-unsupported="{unsupported}"></main>
<script type="text/plain" id="front-end">{front_end}</script>
<script type="text/plain" id="recording">{recording}</script>
<script type="module">{start}</script>
</body>
</html>
"""
#: Browsers enforce that the page makes no request, and runs only its own two scripts.
_POLICY = (
    "default-src 'none'; base-uri 'none'; form-action 'none'; img-src data:; style-src 'unsafe-inline'; script-src"
)
_JSON_STRING = re.compile(r'"(?:[^"\\]++|\\.)*+"')


def masked_page(title: str, recording: Mapping[str, Any], mask: ReplayMask) -> str:
    """Return the page of a recording without its secrets. Raises ExportError if one cannot be masked."""
    if mask.may_be_in(_json(recording)):
        recording = mapped(recording, cache(mask.swept))
    page = page_html(mask.typed(title), recording)
    mask.check(_texts_of(page))
    return page


def _texts_of(page: str) -> Iterator[str]:
    """Yield the strings that a finished page has from a lab: its title, and those in its compressed recording."""
    title, packed = re.findall(r'(?:<title>|id="recording">)([^<]*)', page)[:2]
    yield unescape(title)
    # The board's binary messages are strings in base64, which the search decodes.
    for string in dict.fromkeys(_JSON_STRING.findall(zlib.decompress(b64decode(packed)).decode())):
        yield json.loads(string) if "\\" in string else string[1:-1]


def page_html(title: str, recording: Mapping[str, Any]) -> str:
    """Return the page that plays a recording, in the current language."""
    start, (script, front_end) = bundle("replay-start"), _front_end(language())
    theme = recording["options"]["theme"]
    return _PAGE.format(
        language=language(),
        policy=" ".join((_POLICY, _source_hash(start), _source_hash(script))),
        scheme="light dark" if theme == "auto" else theme,
        title=escape(title),
        no_script=escape(_("This replay of a Kubernetes cluster needs JavaScript.")),
        unsupported=escape(_("This replay could not start. Open it in a newer browser, or export it again.")),
        front_end=front_end,
        recording=_packed(recording),
        start=start,
    )


@cache
def _front_end(_language: str) -> tuple[str, str]:
    """Return the script in a language, and the script packed together with its styles."""
    script = module_message(REPLAY)["text"]
    return script, _packed({"script": script, "css": style_text() + theme_css(".k8slab-replay")})


def _packed(data: Mapping[str, Any]) -> str:
    """Return JSON, compressed and in base64, so that no text of a user can end its element."""
    return b64encode(zlib.compress(_json(data).encode(), 9)).decode()


def _json(data: Mapping[str, Any]) -> str:
    return json.dumps(data, separators=(",", ":"), default=lambda binary: b64encode(binary).decode())


def _source_hash(script: str) -> str:
    return f"'sha256-{b64encode(sha256(script.encode()).digest()).decode()}'"
